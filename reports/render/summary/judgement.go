package summary

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// This file words the value that a threshold has judged, with its evidence, and with the reason for a verdict that the value does not explain.

func anySetting(string) bool { return true }

func judgedValue(t metric.Comparison, j regress.Judgement, mayChange func(setting string) bool) message.Message {
	r := j.Decisive
	if o := r.Outcome(); o != 0 && j.Verdict != gate.Met && slices.Contains([]string{"unsteady", "unstable", "overloaded", "collapsed"}, t.Metric.Name) {
		return message.Text("the outcome is " + o.Kind() + describeEvidence(j))
	}
	text := t.Metric.FormatUndefined()
	if j.Defined {
		text = formatBeside(t, j)
	} else if j.Finding != "" {
		return message.Text("no value: " + describeFinding(j) + describeEvidence(j))
	}
	text += describeEvidence(j)
	switch {
	case j.Finding == finding.Failed && r != j.Run:
		text += ", but that run has the verdict " + string(r.Verdict) + ": " + r.Command
	case j.Finding != "" && j.Bias == 0:
		text += ", but that is not valid: " + describeFinding(j)
	case j.Wanted != nil && j.Verdict == gate.Inconclusive:
		text += ", but only follow-up runs can confirm that; simulate run makes them if it is given the condition"
	case j.Noisy && !math.IsInf(j.High, 1):
		text += ", but the true value may be " + formatValue(t.Metric, j.Low) + " to " + formatValue(t.Metric, j.High)
	case j.OverBudget:
		text += ", but further runs may differ, and would exceed their budget"
	case j.Verdict == gate.Inconclusive:
		return message.Sprintf("%s, but a longer run may give more%v", text, adviseLongerRun(j.Run, mayChange))
	case j.Bias.Has(gate.EndedTooSoon):
		text += ", but that leaves out unfinished requests which are already too old (oldest: " + units.Time(r.OldestNS) + ")"
	case j.Bias != 0:
		text += ", but that is too low: " + runtext.Biased(t.Metric, r, j.Bias)
	}
	return message.Text(text)
}

// formatBeside formats a value that stands beside its bound. It adds the exact value if rounding makes the two look equal, and
// names the class whose value it is.
func formatBeside(t metric.Comparison, j regress.Judgement) string {
	text := formatValue(t.Metric, j.Value)
	if j.Value != t.Bound && text == formatValue(t.Metric, t.Bound) {
		exact := units.Exact(j.Value)
		if t.Metric.Unit == metric.Time {
			exact = units.Exact(math.Round(j.Value)) + " ns"
		}
		text += " (" + exact + ")"
	}
	if worst := runset.WorstClassIn(t.Metric, []*result.Result{j.Decisive}); worst != "" && !j.IsMean {
		text += " of class " + worst
	}
	return text
}

// formatValue is like Metric.Format, but gives the digits of a small share, which a reader must compare with its bound.
func formatValue(m metric.Metric, v float64) string {
	text := m.Format(v)
	if m.Unit == metric.Share && strings.HasPrefix(text, "<") {
		return strconv.FormatFloat(100*v, 'f', 1-int(math.Floor(math.Log10(100*v))), 64) + "%"
	}
	return text
}

// describeEvidence says which follow-up runs gave the value, since the table has another. It returns "" if none did.
func describeEvidence(j regress.Judgement) string {
	var parts []string
	if seed := j.Decisive.Settings().Seed; j.IsMean {
		parts = append(parts, "mean of "+units.Plural(len(j.Runs), "seed"))
	} else if seed != j.Run.Settings().Seed {
		parts = append(parts, "seed "+j.Decisive.Setting("seed"))
	}
	if j.Duration > 0 {
		parts = append(parts, "run for "+units.Time(int64(j.Duration)))
	}
	if j.Clients > 0 {
		parts = append(parts, units.Plural(j.Clients, "client"))
	}
	if parts == nil {
		return ""
	}
	return " (follow-up: " + strings.Join(parts, ", ") + ")"
}

// describeFinding names the finding that invalidates a value, and the classes that never ran if that is the finding.
func describeFinding(j regress.Judgement) string {
	if j.Finding != finding.NeverRan {
		return finding.Mark(j.Finding)
	}
	var classes []string
	for _, c := range caveat.Of(caveat.Side{Runs: []*result.Result{j.Decisive}}).Only(finding.NeverRan) {
		classes = append(classes, c.Group)
	}
	return "class " + prose.JoinAnd(classes) + " never ran"
}

// adviseLongerRun says how to let follow-up runs be longer than r, if the user can. The advice begins with a semicolon.
func adviseLongerRun(r *result.Result, mayChange func(setting string) bool) message.Message {
	var changes note.Changes
	for _, name := range gate.LengthSettings {
		if r.Settings().WasGiven(name) {
			changes = changes.Omit(name)
		}
	}
	isLocked := func(c note.Change) bool { return !mayChange(c.Setting) }
	switch {
	case r.Phases != nil && mayChange("phases"):
		return message.Text("; lengthen the last phase")
	case r.Phases != nil, r.Measured != nil, changes == nil, slices.ContainsFunc(changes, isLocked):
		return message.Text("")
	default:
		return message.Sprintf("; %v", changes.Advise("run"))
	}
}
