package labs

import (
	"fmt"
	"slices"
	"strings"

	"interleave/course/labs/labreport"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// Report returns the verdict, the tables and the explanation for the outcomes of Play.
func (l *Lab) Report(all []Outcome) *labreport.Report {
	r := &labreport.Report{Notes: notes(all), Explanation: splitParagraphs(l.Why), Provenance: l.provenance(all)}
	var decisive []condition
	if l.Predict != nil {
		if holding := l.Predict.holding(all); len(holding) == 1 {
			answer := &l.Predict.Answers[holding[0]]
			r.Answer, r.Verdict, decisive = &holding[0], answer.Verdict, answer.conditions
		} else {
			r.Notes = append(r.Notes, fmt.Sprintf("Note: there is no verdict, because %d answers of the prediction hold.", len(holding)))
		}
	}
	if l.Brief {
		r.Tables = append(r.Tables, l.briefTable(all, decisive))
	}
	for _, t := range l.tables(all) {
		r.Tables = append(r.Tables, resultTable(t, all, decisive))
	}
	if l.LockMatrix {
		r.Tables = append(r.Tables, lockMatrix())
	}
	return r
}

// splitParagraphs divides text at its blank lines, and puts each paragraph on one line.
func splitParagraphs(text string) []string {
	var all []string
	for p := range strings.SplitSeq(text, "\n\n") {
		if p = oneLine(p); p != "" {
			all = append(all, p)
		}
	}
	return all
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// notes lists the runs that did not end normally, and then the modelled servers, what the cases' SQL uses but the
// simulator does not model, and notes on their settings.
func notes(all []Outcome) []string {
	var lines []string
	add := func(line string) {
		if line != "" && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	for i := range all {
		add(all[i].warning())
	}
	for i := range all {
		if all[i].Server != "" {
			add(finding.Note(finding.ModelledServer, note.Args{Detail: all[i].Server}).Text)
		}
		if r := all[i].result; r != nil {
			for _, c := range r.caveats {
				add("Note: " + c + ".")
			}
		}
	}
	return lines
}

// warning reports a run that did not end normally, which its table row may not reveal.
func (o *Outcome) warning() string {
	if r := o.result; r != nil && r.run != nil && r.run.Verdict != reports.VerdictOK {
		return "Warning (" + o.title() + "): " + r.run.Why
	}
	return ""
}

// provenance says where the measured values come from.
func (l *Lab) provenance(all []Outcome) string {
	switch {
	case l.Source == "":
		return ""
	case l.Brief && !slices.ContainsFunc(all, func(o Outcome) bool { return o.Text != o.Measured }):
		return "All results match " + l.Source + "."
	default:
		return "Results are simulated, except for the reference values measured on " + l.Source + "."
	}
}
