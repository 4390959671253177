// Package timelines records the runs of a link for display as timelines, with one row for each client. The Watch view
// of the web UI presents what it records.
package timelines

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/spec"
)

// MaxRuns is the number of timelines beyond which a browser becomes slow.
const MaxRuns = 50

// CheckCount returns an error if there are too many runs to show a timeline of each.
func CheckCount(runs []spec.Run) error {
	if len(runs) > MaxRuns {
		return fmt.Errorf("link: the settings expand to %d runs: want at most %d timelines", len(runs), MaxRuns)
	}
	return nil
}

// NeedChart reports whether the runs of a spec are better shown as a chart than as timelines: they are many, sweep a
// number or ask for peak load.
func NeedChart(s *spec.Spec, runs []spec.Run) bool {
	if slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak }) {
		return true // Only the Experiment view searches for peak load.
	}
	return len(runs) > MaxRuns || len(runs) > 1 && slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool {
		numeric := f.Kind == spec.KindWhole || f.Kind == spec.KindNumber || f.Kind == spec.KindDuration || f.Kind == spec.KindDist
		return numeric && (len(s.Texts(f.Name)) > 1 || f.Kind != spec.KindDist && strings.Contains(s.Get(f.Name), ","))
	})
}

// Theta returns the Zipfian skew of a run's keys, which is 0 if they are uniform.
func Theta(run *spec.Run) string {
	if theta := run.Get("theta"); theta != "" && run.Get("distribution") != "uniform" {
		return theta
	}
	return "0"
}
