package changes

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// loadText says how the load of a configuration has changed, and what limits its peak if that has changed too.
func loadText(l *regress.LoadChange) string {
	was, is := l.Old.Peak, l.New.Peak
	if was == nil || is == nil {
		return loadOf(l.Old) + " → " + loadOf(l.New)
	}
	text := prose.Counted(runset.Clients(l.New), "client")
	if l.Moved() {
		text = strconv.Itoa(was.Clients) + " → " + text
	}
	if before, after := label.PeakLimit(was), label.PeakLimit(is); before != after {
		text += ", limit: " + prose.OrNone(before) + " → " + prose.OrNone(after)
	} else if was.Shape != is.Shape {
		text += ", " + string(was.Shape) + " → " + string(is.Shape)
	}
	return text
}

func loadOf(r *result.Result) string {
	if r.Peak == nil {
		return "a fixed load of " + prose.Counted(runset.Clients(r), "client")
	}
	return "a peak at " + prose.Counted(runset.Clients(r), "client")
}

// loadChanges names the configurations whose peak has changed, and says what that means for the tests. It names at most
// limit of them.
func (v View) loadChanges(limit int) []string {
	var items []string
	untested := false
	for _, c := range v.Changed {
		var facts []string
		if c.Load != nil {
			facts = append(facts, loadText(c.Load))
		}
		if clients := c.SharedLoad(); clients != "" {
			facts = append(facts, "all but throughput compared at the baseline's "+prose.Counted(clients, "client"))
		}
		if facts != nil {
			items = append(items, runName(&v.Naming, c.New[0])+": "+strings.Join(facts, ", "))
		}
		untested = untested || c.Changes[1].Assessment == regress.LoadsDiffer
	}
	if items == nil {
		return nil
	}
	if more := len(items) - limit; more > 0 {
		items = append(items[:limit], "and "+units.Count(uint64(more))+" more")
	}
	lines := []string{"PEAK CHANGED  " + strings.Join(items, "; ") + "."}
	if untested {
		lines = append(lines, "Latency, abort rate and starvation depend on the load, so they are not compared where it differs.")
	}
	return lines
}

// allowanceNote explains the part of a confidence interval that is due to the choice of the load, or returns "".
func (v View) allowanceNote() string {
	if !slices.ContainsFunc(v.Changed, func(c regress.ChangedConfiguration) bool { return c.Changes[0].Allowance > 0 }) {
		return ""
	}
	return "Where a peak moved, the CI of its throughput includes the uncertainty of its load."
}

// lostPeakText describes a run whose search found no eligible load.
func lostPeakText(r *result.Result) string {
	if r.Peak.SubjectTo == "" {
		return "no load is sustained"
	}
	return "no load meets " + r.Peak.SubjectTo
}
