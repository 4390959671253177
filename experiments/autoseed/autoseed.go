// Package autoseed implements --seed auto, which adds seeds to a sweep only where the winner of its metric is open. Package
// rank has the sequential test, and says what is open.
//
// Invariant: the added runs depend only on the spec and on the results so far, as in package search. A caller that stores
// results can therefore resume the sweep.
package autoseed

import (
	"slices"

	"interleave/experiments/followup"
	"interleave/experiments/htmlreport"
	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/sim/pool/seeds"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// Complete adds seeds to the first runs of s, which have the given results, until no more would help. It returns all runs and
// their results, in the order of seeds.Possible. If execute fails, it returns the error too, and the results of the last batch
// may be nil.
func Complete(s *spec.Spec, first []spec.Run, results []*reports.Result, execute func([]spec.Run) ([]*reports.Result, error)) ([]spec.Run, []*reports.Result, error) {
	if !s.HasAutoSeeds() {
		return followup.ForOutages(first, results, execute)
	}
	possible := seeds.Possible(first)
	added := map[int]*reports.Result{} // by the index in possible
	for i, r := range results {
		added[i] = r
	}
	runs := first
	for {
		wanted, err := Wanted(s, runs, results)
		if err != nil || len(wanted) == 0 {
			return runs, results, err
		}
		var batch []spec.Run
		var indexes []int
		for i := range possible {
			if _, has := added[i]; !has && int(possible[i].Seed) <= wanted[seeds.Key(possible[i])] {
				batch, indexes = append(batch, possible[i]), append(indexes, i)
			}
		}
		done, err := execute(batch)
		done = append(done, make([]*reports.Result, len(batch)-len(done))...)
		for n, i := range indexes {
			added[i] = done[n]
		}
		runs, results = nil, nil
		for i := range possible {
			if r, has := added[i]; has {
				runs, results = append(runs, possible[i]), append(results, r)
			}
		}
		if err != nil || slices.Contains(done, nil) {
			return runs, results, err
		}
	}
}

// Wanted returns the number of seeds that each row should have next, by its seeds.Key, if that is more than it has.
func Wanted(s *spec.Spec, runs []spec.Run, results []*reports.Result) (map[string]int, error) {
	var by rank.By
	if name := s.Get("metric"); name != "" {
		var err error
		if by, err = rank.Parse(name, results); err != nil {
			return nil, exit.Badf("metric: %w", err)
		}
	}
	keys := map[string]string{} // by command
	for i, r := range results {
		keys[r.Command] = seeds.Key(runs[i])
	}
	view, _ := rank.NewView(by, store.NameRows(s, results), htmlreport.Layout(s)) // It is usable even with an error.
	wanted := map[string]int{}
	if view.JudgedByFaults() {
		return wanted, nil
	}
	for i := range view.Configurations {
		open := view.Configurations[i].Standing().Open()
		for _, v := range open {
			// A pair is tested on its common seeds, so the best contender needs as many as any other.
			n := rank.NextSeeds(min(len(v.Runs), len(open[0].Runs)))
			for _, each := range []rank.Variant{v, open[0]} {
				if key := keys[each.Runs[0].Command]; v.Name != open[0].Name && n > len(each.Runs) {
					wanted[key] = max(wanted[key], n)
				}
			}
		}
	}
	return wanted, nil
}
