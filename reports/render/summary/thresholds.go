package summary

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// maxMissesListed is the maximum number of runs that are named for one threshold.
const maxMissesListed = 20

// CheckThresholds tests comparisons that every run must meet, and describes the
// outcome in lines of at most width columns. A run misses a threshold if its value is undefined, unless its class never ran. The
// outcome is at best inconclusive if runs are missing. Availability metrics apply only to runs with a fault plan. The prediction
// of a measured run is not tested.
func CheckThresholds(thresholds metric.Conjunction, results []*result.Result, width int) (text string, verdict gate.Verdict) {
	results, cut := result.Finished(result.WithLosses(result.Printable(runset.WithoutPredictions(results))))
	if len(results) == 0 {
		return "MISSED  " + thresholds.String() + ": no run finished\n", gate.Missed
	}
	w := &runtext.Writer{Set: runset.New(results), Printer: prose.Printer{Width: max(width, layout.ScreenWidth)}}
	for _, t := range thresholds {
		lines, v := thresholdLines(w, t, max(len(cut), results[0].MissingRuns()))
		text, verdict = text+lines, max(verdict, v)
	}
	return text, verdict
}

// thresholdLines describes the outcome of one threshold. absent is the number of runs without a result.
func thresholdLines(w *runtext.Writer, t metric.Comparison, absent int) (text string, verdict gate.Verdict) {
	check := regress.CheckThreshold(t, w.Results)
	misses, runs := check.Misses, units.Quantity(uint64(check.Checked()+absent), "run", "runs")
	heading, verdict := "MISSED  ", gate.Missed
	if len(misses) == 0 {
		// The runs that are only in doubt because others are missing need no line.
		misses = slices.DeleteFunc(check.Doubts, func(m regress.Judgement) bool { return m.Reason == gate.Reason{Finding: finding.Incomplete} })
		heading, verdict = "INCONCLUSIVE  ", gate.Inconclusive
	}
	if len(misses)+absent == 0 {
		if check.Unsteady > 0 {
			runs += " (" + units.Count(uint64(check.Unsteady)) + " not in steady state)"
		}
		if len(check.Met) > 1 {
			runs += ", at worst"
		}
		if check.Met != nil {
			runs += ": " + judgedValue(t, check.Met[0], anySetting).String()
		}
		return w.Wrap("met     " + t.String() + " in " + runs), gate.Met
	}
	text = w.Wrap(heading + t.String() + " in " + units.Count(uint64(len(misses)+absent)) + " of " + runs)
	line := func(s string) { text += "  " + prose.Wrap(s, w.Width-2, "    ") + "\n" }
	for _, m := range misses[:min(len(misses), maxMissesListed)] {
		line(w.Name(m.Run) + ": " + judgedValue(t, m, anySetting).String())
	}
	if more := len(misses) - maxMissesListed; more > 0 {
		line("and " + units.Count(uint64(more)) + " more" + map[gate.Verdict]string{gate.Missed: ", closer to the threshold"}[verdict])
	}
	if absent > 0 {
		line(units.Quantity(uint64(absent), "run", "runs") + " without a result")
	}
	return text, verdict
}

// RunVerdict says whether one run meets all of some thresholds, in the words of CheckThresholds.
type RunVerdict struct {
	Verdict gate.Verdict
	// Values names the metrics of the thresholds that have this verdict. Each has its value, and the reason if that alone does not decide.
	Values message.Message
}

// JudgeRuns is like CheckThresholds, but returns a verdict for each run. Its advice names only the settings that the user may change.
func JudgeRuns(thresholds metric.Conjunction, results []*result.Result, mayChange func(setting string) bool) []RunVerdict {
	results = result.WithLosses(result.Printable(results))
	verdicts := make([]RunVerdict, len(results))
	for _, t := range thresholds {
		check := regress.CheckThreshold(t, results)
		for i, r := range results {
			j, v := check.Of(r), &verdicts[i]
			value := message.Sprintf("%s: %v", t.Metric.Title(), judgedValue(t, j, mayChange))
			if j.Verdict > v.Verdict || v.Values == nil {
				*v = RunVerdict{j.Verdict, value}
			} else if j.Verdict == v.Verdict {
				v.Values = message.Sprintf("%v; %v", v.Values, value)
			}
		}
	}
	return verdicts
}
