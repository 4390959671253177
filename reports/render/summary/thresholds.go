package summary

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/caveattext"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// maxMissesListed is the maximum number of runs that are named for one threshold.
const maxMissesListed = 20

// CheckThresholds tests comparisons that every run must meet, and describes the
// outcome in lines of at most width columns. A run misses a threshold if its value is undefined. The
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
	misses, runs := check.Misses, units.Quantity(uint64(check.Checked+absent), "run", "runs")
	heading, verdict := "MISSED  ", gate.Missed
	if len(misses) == 0 {
		// The runs that are only in doubt because others are missing need no line.
		misses = slices.DeleteFunc(check.Doubts, func(m regress.Miss) bool { return m.Reason == gate.Reason{Finding: gate.Incomplete} })
		heading, verdict = "INCONCLUSIVE  ", gate.Inconclusive
	}
	if len(misses)+absent == 0 {
		if check.Unsteady > 0 {
			runs += " (" + units.Count(uint64(check.Unsteady)) + " not in steady state)"
		}
		return w.Wrap("met     " + t.String() + " in " + runs), gate.Met
	}
	text = w.Wrap(heading + t.String() + " in " + units.Count(uint64(len(misses)+absent)) + " of " + runs)
	line := func(s string) { text += "  " + prose.Wrap(s, w.Width-2, "    ") + "\n" }
	for _, m := range misses[:min(len(misses), maxMissesListed)] {
		line(w.Name(m.Run) + ": " + missedValue(t, m, verdict))
	}
	if more := len(misses) - maxMissesListed; more > 0 {
		line("and " + units.Count(uint64(more)) + " more" + map[gate.Verdict]string{gate.Missed: ", closer to the threshold"}[verdict])
	}
	if absent > 0 {
		line(units.Quantity(uint64(absent), "run", "runs") + " without a result")
	}
	return text, verdict
}

// missedValue formats the value of a run that misses a threshold. It adds the exact value if rounding
// makes it look like the bound.
func missedValue(t metric.Comparison, m regress.Miss, verdict gate.Verdict) string {
	if o := m.Run.Outcome(); o != 0 && slices.Contains([]string{"unsteady", "unstable", "overloaded", "collapsed"}, t.Metric.Name) {
		return "the outcome is " + o.Kind()
	}
	if !m.Defined {
		return t.Metric.FormatUndefined()
	}
	v := m.Value
	text := t.Metric.Format(v)
	switch {
	case m.Finding == string(caveat.OneSeed):
		return text + ", but that can double by chance; use --seed 1..5"
	case m.Finding != "" && m.Bias == 0:
		return text + ", but that is not valid: " + caveattext.MarkOf(m.Finding)
	case verdict == gate.Inconclusive:
		return text + ", but a longer run may give more; " + longerRun(m.Run)
	case m.Bias.Has(gate.EndedTooSoon):
		return text + ", but that leaves out unfinished requests which are already too old (oldest: " + units.Time(m.Run.OldestNS) + ")"
	case m.Bias != 0:
		return runtext.Biased(t.Metric, m.Run, m.Bias)
	}
	if v == t.Bound || text != t.Metric.Format(t.Bound) {
		return text
	}
	exact := units.Exact(v)
	if t.Metric.Unit == metric.Time {
		exact += " ns"
	}
	return text + " (" + exact + ")"
}

// longerRun says how to get a run that can decide a threshold.
func longerRun(r *result.Result) string {
	if remedy := steady.Of(r).Remedy; remedy != nil {
		return remedy.Advise("use").String()
	}
	if r.Phases != nil {
		return "lengthen the last phase"
	}
	return "run for longer"
}
