// Package scheduleinput decides what kind of input a text is, and which protocols can run it. The command simulate
// schedule and the web UI share these decisions, so that they read a text in the same way.
package scheduleinput

import (
	"slices"

	"interleave/internal/course/run/repcrec"
	"interleave/internal/course/run/sessions"
	"interleave/internal/course/run/textbook"
	"interleave/internal/engine/execmode"
	"interleave/txnproto"
)

// Kind is a kind of input.
type Kind int

// The kinds.
const (
	Textbook Kind = iota // a schedule or an exercise, which schedule.ParseExercise reads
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

// Options are the choices of the user that affect how a text is read.
type Options struct {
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
func Detect(text string, opt Options) Reading {
	resemblance := repcrec.Other
	if opt.Rules == RepCRecRules {
		resemblance = repcrec.Certain
	} else if opt.Rules != TextbookRules {
		resemblance = repcrec.Detect(text)
	}
	otherProtocol := slices.ContainsFunc(opt.Protocols, func(p string) bool { return !slices.Contains(repcrec.Protocols(), p) })
	switch {
	case resemblance == repcrec.Certain:
		return Reading{Kind: RepCRec}
	case resemblance == repcrec.Ambiguous && !opt.NeedsTextbook && !otherProtocol:
		return Reading{Kind: RepCRec, Ambiguous: true}
	case sessions.Recognises(text):
		return Reading{Kind: Sessions, Ambiguous: resemblance != repcrec.Other}
	default:
		return Reading{Kind: Textbook, Ambiguous: resemblance != repcrec.Other}
	}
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

// ScheduleProtocols returns the simulated protocols, and the rules that only textbooks have. A schedule also runs under
// the production systems, but only on request.
func ScheduleProtocols() []string {
	var names []string
	for _, p := range txnproto.Protocols() {
		names = append(names, p.Name)
	}
	return slices.Insert(names, slices.Index(names, "to-thomas")+1, textbook.CommitBit)
}

// SessionProtocols returns the protocols that support interactive transactions. The first is the default.
func SessionProtocols() []string {
	names := []string{"postgres"}
	for _, p := range txnproto.Protocols() {
		if !execmode.Of(p).NeedsAccessSet() && p.Name != names[0] {
			names = append(names, p.Name)
		}
	}
	return names
}
