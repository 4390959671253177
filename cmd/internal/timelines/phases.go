package timelines

import (
	"context"
	"slices"
	"time"

	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
)

// Phases names the phases that all runs measure, if their workload changes over time.
func Phases(runs []spec.Run) []string {
	names := runs[0].Timetable().Measured(runs[0].Warmup)
	for i := range runs {
		t := runs[i].Timetable()
		measured := t.Measured(runs[i].Warmup)
		names = slices.DeleteFunc(names, func(name string) bool { return len(t.Periods) < 2 || !slices.Contains(measured, name) })
	}
	return names
}

// RunsDuring returns the runs with the settings of a phase, or of each phase if the name is "".
func RunsDuring(runs []spec.Run, phase string) (all []spec.Run) {
	for _, r := range runs {
		if !r.HasPhases() {
			all = append(all, r)
		}
		for _, p := range r.Timetable().Periods {
			if phase == "" || p.Name == phase {
				all = append(all, p.Run)
			}
		}
	}
	return all
}

// recordPhase is Record for one phase. The timeline begins in its middle, when the change that began it has settled.
func recordPhase(ctx context.Context, run *spec.Run, phase string, transactions int, progress func(done, total int64)) (*Recording, error) {
	var from, to time.Duration
	for _, p := range run.Timetable().Periods {
		if p.Name == phase {
			from, to = (max(p.From, run.Warmup)+p.To)/2, p.To
		}
	}
	r := newRecording(run, from, to-from)
	var err error
	if r.Result, err = sim.Run(ctx, *run, sim.Options{Timeline: timeline.New(keeper{r, false}), Progress: progress}); err != nil {
		return nil, err
	}
	r.Shorten(r.suitableSpan(transactions))
	return r, nil
}
