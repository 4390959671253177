package regress

import (
	"math"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// configurations groups the runs that differ only in their seeds.
func configurations(settings []string, runs []*result.Result) (groups [][]*result.Result) {
	index := map[string]int{}
	for _, r := range runs {
		k := runset.Key(r, settings, "seed")
		if _, ok := index[k]; !ok {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], r)
	}
	return groups
}

// IsLength reports whether a setting only says how many requests a run measures.
func IsLength(setting string) bool {
	return slices.Contains(settingtable.RequestCount, setting)
}

// nearest returns the index of the first configuration that differs from r in the fewest settings.
func nearest(settings []string, candidates [][]*result.Result, r *result.Result) (index int) {
	least := math.MaxInt
	for i, runs := range candidates {
		distance := 0
		for _, n := range settings {
			switch {
			case n == "seed", result.SameSetting(runs[0], r, n), pair{runs[0], r}.followsPeak(n):
			case IsLength(n): // the length of a run only breaks ties
				distance++
			default:
				distance += len(settings)
			}
		}
		if distance < least {
			index, least = i, distance
		}
	}
	return index
}

// pairSeeds pairs the runs that have equal seeds. It then pairs the remaining runs in order, until one side has
// none left.
func pairSeeds(old, new []*result.Result) []pair {
	groups, added := pairRuns([]string{"seed"}, old, new)
	pairs, removed := groups[0].pairs, groups[0].missing
	for i := range min(len(removed), len(added)) {
		pairs = append(pairs, pair{removed[i], added[i]})
	}
	return pairs
}

// CompareNearest is like Compare, for results whose settings or seeds need not match, as after an edit of a
// spec. Each new configuration is compared with the old one that differs from it in the fewest settings, and no
// run counts as missing. Neither old nor new may be empty.
func CompareNearest(old, new []*result.Result, tolerance Tolerance) *Report {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = prepare(old, new), prepare(new, old)
	settings := result.SettingNames(slices.Concat(old, new))
	candidates := configurations(settings, old)
	var groups []runGroup
	for _, runs := range configurations(settings, new) {
		i := nearest(settings, candidates, runs[0])
		chosen := candidates[i]
		groups = append(groups, runGroup{pairs: pairSeeds(chosen, runs)})
		// The chosen candidate moves to the end and loses later ties, so the values of an edited list
		// pair up in order.
		candidates = append(slices.Delete(candidates, i, i+1), chosen)
	}
	rep := newReport(old[0], new[0], tolerance)
	rep.diffSettings(settings, runset.Distinguishing(settings, new), groups, files)
	rep.Naming.Protocol = nil // it may have changed for only some of the runs
	paired := map[*result.Result]bool{}
	for _, g := range groups {
		rep.Runs = append(rep.Runs, g.pairs[0].new)
		rep.compare(g.pairs)
		for _, p := range g.pairs {
			paired[p.old] = true
		}
	}
	rep.Unpaired = slices.DeleteFunc(slices.Clone(old), func(r *result.Result) bool { return paired[r] })
	rep.assess()
	return rep
}
