// Package seeds groups the runs that differ only in their seed. Such runs are repetitions of one configuration.
package seeds

import (
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
)

// Key returns a text that is equal for runs that differ only in their seed.
func Key(r spec.Run) string {
	r.Seed = 0
	return r.Identity()
}

// Group returns the runs of each configuration. The groups are in the order of their first runs.
func Group(runs []spec.Run) (groups [][]spec.Run) {
	index := map[string]int{}
	for _, r := range runs {
		key := Key(r)
		if _, known := index[key]; !known {
			index[key], groups = len(groups), append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], r)
	}
	return groups
}

// outageSeeds is the number of seeds whose mean a comparison shows if its rows have had unequal elections.
const outageSeeds = 5

// Possible returns all runs that may be added to the first ones, after those. That is the order of their results.
//
// REQUIRES: spec.Spec.MayAddSeeds holds for the runs.
func Possible(first []spec.Run) []spec.Run {
	all := slices.Clone(first)
	for _, row := range Group(first) {
		last := rng.Seed(settingtable.MostSeeds)
		if len(row) == 1 { // Automatic seeds begin with several, so this is the default seed.
			last = outageSeeds
		}
		for seed := rng.Seed(len(row) + 1); seed <= last; seed++ {
			all = append(all, spec.OnSeed(&row[0], seed))
		}
	}
	return all
}
