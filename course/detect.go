package course

import (
	"slices"

	"interleave/course/repcrec"
	"interleave/course/sessions"
	"interleave/txnproto/schedule"
)

// Kind is a kind of input.
type Kind int

// The kinds.
const (
	Textbook Kind = iota // a schedule or an exercise
	Sessions             // SQL sessions
	RepCRec              // a RepCRec test
)

// Rules chooses between the two readings of a text such as begin(T1) W(T1,x2,5) end(T1).
type Rules string

// The rules. Any other value lets the text decide.
const (
	RepCRecRules  Rules = "repcrec"
	TextbookRules Rules = "textbook"
)

// Hints are the choices of the user that affect how a text is read.
type Hints struct {
	Rules     Rules
	Protocols []string // empty if the user has named none
	// NeedsTextbook is set if the user has chosen an option that RepCRec tests do not support.
	NeedsTextbook bool
}

// Reading is how a text is read.
type Reading struct {
	Kind Kind
	// Ambiguous is set if a RepCRec test is also a textbook schedule, or if other input resembles a RepCRec test.
	// The user should then be told which reading was used.
	Ambiguous bool
}

// Detect returns the reading of a text, which may still have syntax errors.
func Detect(text string, hints Hints) Reading {
	resemblance := repcrec.Other
	if hints.Rules == RepCRecRules {
		resemblance = repcrec.Certain
	} else if hints.Rules != TextbookRules {
		resemblance = repcrec.Detect(text)
	}
	otherProtocol := slices.ContainsFunc(hints.Protocols, func(p string) bool { return !slices.Contains(repcrec.Protocols(), p) })
	switch {
	case resemblance == repcrec.Certain:
		return Reading{Kind: RepCRec}
	case resemblance == repcrec.Ambiguous && !hints.NeedsTextbook && !otherProtocol:
		return Reading{Kind: RepCRec, Ambiguous: true}
	case sessions.Recognises(text) && !onlyResemblesSQL(text):
		return Reading{Kind: Sessions, Ambiguous: resemblance != repcrec.Other}
	default:
		return Reading{Kind: Textbook, Ambiguous: resemblance != repcrec.Other}
	}
}

// onlyResemblesSQL reports whether a text is a textbook schedule below a title such as "Update anomaly", or a recovery
// log that begins with a record such as BEGIN T1. The parser of schedules has the error message for a log.
func onlyResemblesSQL(text string) bool {
	s, exercise, _, err := schedule.ParseExercise(text)
	if err != nil {
		return schedule.IsRecoveryLog(err) && !sessions.UsesTables(text)
	}
	if exercise != nil {
		return exercise.Title != ""
	}
	return s.Title != "" && len(s.Items()) > 0
}

// Note tells a user without flags how an ambiguous text was read. It is empty for any other text.
func (r Reading) Note() string {
	switch {
	case !r.Ambiguous:
		return ""
	case r.Kind == RepCRec:
		return "Read as a RepCRec test, with its sites and initial values. For a textbook schedule, write r1(x) w2(x) c1 c2."
	default:
		return "Read as a textbook schedule, without RepCRec's sites and initial values. A RepCRec test has a begin for " +
			"every transaction, has only its own instructions on x1 to x20, and runs under 2pl, 2pl-waitdie or ssi."
	}
}
