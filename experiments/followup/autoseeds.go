package followup

import (
	"slices"

	"interleave/experiments/htmlreport"
	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/result/note"
	"interleave/sim/pool/seeds"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// ForRanking adds the seeds of [WantedSeeds] to the first runs of s, which have the given results. REQUIRES: s.MayAddSeeds(first).
//
// The added runs are ranked like the first ones, so it returns them all, with their results, in the order of seeds.Possible. If
// execute fails, it returns the error too, and the results of the last batch may be nil.
func ForRanking(s *spec.Spec, first []spec.Run, results []*reports.Result, execute Executor) ([]spec.Run, []*reports.Result, error) {
	// The added seeds of a row are follow-up runs of its first run, until they are listed beside it.
	firstOf := map[string]int{} // by row
	for i := range slices.Backward(first) {
		firstOf[seeds.Key(first[i])] = i
	}
	var requests []request
	for _, run := range seeds.Possible(first)[len(first):] {
		requests = append(requests, request{firstOf[seeds.Key(run)], note.Changes{}.Set("seed", run.Get("seed")), run})
	}
	listed := func(followed []*reports.Result) ([]spec.Run, []*reports.Result) {
		runs, all := slices.Clone(first), slices.Clone(results)
		for _, w := range requests {
			for _, f := range followed[w.of].FollowUps {
				if slices.Equal(f.Changes, w.changes) {
					runs, all = append(runs, w.run), append(all, f.Result)
				}
			}
		}
		return runs, all
	}
	bare := make([]*reports.Result, len(results)) // A stored result may have follow-up runs on other seeds for a bound.
	for i, r := range results {
		bare[i] = new(*r)
		bare[i].FollowUps = nil
	}
	followed, err := complete(bare, func(followed []*reports.Result) (missing []request, _ error) {
		runs, all := listed(followed)
		wanted, err := WantedSeeds(s, runs, all)
		for _, w := range requests {
			if int(w.run.Seed) <= wanted[seeds.Key(w.run)] && followed[w.of].FollowUp(w.changes) == nil {
				missing = append(missing, w)
			}
		}
		return missing, err
	}, execute)
	runs, all := listed(followed)
	return runs, all, err
}

// WantedSeeds returns the number of seeds that each row should have next, by its seeds.Key, if that is more than it has.
// With --seed auto, those are the rows whose lead in the metric is open; package rank has the sequential test. A comparison on the
// default seed wants all possible seeds if its rows have had unequal elections.
func WantedSeeds(s *spec.Spec, runs []spec.Run, results []*reports.Result) (map[string]int, error) {
	wanted := map[string]int{}
	if !s.HasAutoSeeds() {
		if len(seeds.Group(runs)) == len(runs) && !hadEqualElections(results) {
			for _, run := range seeds.Possible(runs) {
				wanted[seeds.Key(run)] = int(run.Seed)
			}
		}
		return wanted, nil
	}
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
