// Package render presents the answers of package course as text, as diagrams and as JSON. Its subpackage tracefmt
// renders single steps.
package render

import (
	"strings"

	"interleave/course"
	"interleave/course/exercise"
	"interleave/course/sessions"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/textbook"
	"interleave/txnproto/schedule"
)

// Text returns the report of simulate schedule, with the marks of layout.Styled.
func Text(a *course.Answer) string {
	style := layout.StylerFor(&layout.Styled{})
	switch {
	case a.Classification != nil:
		return scheduleText(a)
	case a.Exercise != nil:
		return a.Exercise.Report(style)
	case a.Script != nil:
		return sessionsText(a)
	default:
		return RepCRec(a.Tests, style)
	}
}

// scheduleJSON is the released JSON form of the answer to an ordinary schedule.
type scheduleJSON struct {
	Classification *schedule.Classification `json:"classification"`     // the classes and anomalies of the schedule as written
	Textbook       []*textbook.Result       `json:"textbook,omitempty"` // a run for each selected variant of the textbook rules
	Runs           []*stepwise.Result       `json:"runs"`               // a run for each simulated protocol
	RepCRec        []testJSON               `json:"repcrec,omitempty"`  // an entry for each RepCRec test and protocol
}

// JSON returns the value whose encoding is the released JSON form of an answer.
func JSON(a *course.Answer) any {
	switch {
	case a.Classification != nil:
		return scheduleJSON{a.Classification, a.Textbook, append([]*stepwise.Result{}, a.Simulated...), testsJSON(a.Tests)}
	case a.Exercise != nil:
		return map[string]*exercise.Answer{"exercise": a.Exercise}
	case a.Script != nil:
		return map[string][][]*sessions.Result{"protocols": a.Interleavings}
	default:
		return map[string][]testJSON{"repcrec": testsJSON(a.Tests)}
	}
}

// Notes returns the notes of an answer, each on lines of its own that begin with prefix.
func Notes(a *course.Answer, prefix string) string {
	var all strings.Builder
	for _, n := range a.Notes {
		if !n.Long {
			all.WriteString(prefix + "note: " + input.Printable(n.Text) + "\n")
			continue
		}
		var text layout.Text
		text.Wrap(prefix, "note: "+n.Text)
		text.Lines("", n.Detail)
		all.WriteString(text.String())
	}
	return all.String()
}

// scheduleText shows each run step by step if the user has named protocols, and otherwise the classification. Several runs are then
// summarized, the textbook's first.
func scheduleText(a *course.Answer) string {
	detail := a.Request.Named()
	var text layout.Styled // Writing to memory cannot fail.
	several := len(a.Simulated) > 1 || len(a.Simulated) == 1 && a.CommitBit != nil
	endSection := func() {
		if several {
			text.WriteString("\n")
		}
	}
	if !detail {
		text.WriteString(a.Classification.Report())
		endSection()
	}
	if detail && a.CommitBit != nil {
		text.WriteString(a.CommitBit.Report(layout.StylerFor(&text)))
		endSection()
	}
	for i := 0; detail && i < len(a.Simulated); i++ {
		_ = a.Simulated[i].WriteReport(&text)
		endSection()
	}
	if !several {
		return text.String()
	}
	hint := " (--protocol NAME shows each step)"
	if detail {
		hint = ""
	}
	if a.Textbook != nil {
		text.WriteString("Timestamp ordering by the textbook's rules" + hint + "\n" + textbook.Summaries(a.Textbook) + "\n")
	}
	if a.Textbook != nil || !detail {
		text.WriteString("Outcome by protocol" + hint + "\n")
	}
	_ = stepwise.WriteTable(&text, a.Simulated)
	return text.String()
}
