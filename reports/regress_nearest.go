package reports

import (
	"math"
	"slices"
)

// configurations groups the runs that differ only in their seeds.
func configurations(settings []string, runs []*Result) (groups [][]*Result) {
	index := map[string]int{}
	for _, r := range runs {
		k := settingsKey(r, settings, "seed")
		if _, ok := index[k]; !ok {
			index[k], groups = len(groups), append(groups, nil)
		}
		groups[index[k]] = append(groups[index[k]], r)
	}
	return groups
}

// nearest returns the index of the first configuration that differs from r in the fewest settings.
func nearest(settings []string, candidates [][]*Result, r *Result) (index int) {
	least := math.MaxInt
	for i, runs := range candidates {
		distance := 0
		for _, n := range settings {
			if n != "seed" && runs[0].Setting(n) != r.Setting(n) {
				distance++
			}
		}
		if distance < least {
			index, least = i, distance
		}
	}
	return index
}

// pairSeeds pairs equal seeds, and then the others in order, as far as both sides have any.
func pairSeeds(old, new []*Result) []pair {
	groups, added := matchUp([]string{"seed"}, old, new)
	pairs, removed := groups[0].pairs, groups[0].missing
	for i := range min(len(removed), len(added)) {
		pairs = append(pairs, pair{removed[i], added[i]})
	}
	return pairs
}

// compareNearest is Compare for results whose settings or seeds need not match, as after an edit
// of a spec. Each new configuration is compared with the old one that differs from it in the
// fewest settings, and no run counts as missing. Each side must have a result.
func compareNearest(old, new []*Result, tolerance float64) *changeReport {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = printable(old), printable(new)
	settings := settingsOf(slices.Concat(old, new))
	candidates := configurations(settings, old)
	var groups []runGroup
	for _, runs := range configurations(settings, new) {
		i := nearest(settings, candidates, runs[0])
		chosen := candidates[i]
		groups = append(groups, runGroup{pairs: pairSeeds(chosen, runs)})
		// Moved to the end, it loses ties: the values of an edited list pair up in order.
		candidates = append(slices.Delete(candidates, i, i+1), chosen)
	}
	c := newChanges(old[0], new[0], tolerance)
	c.diffSettings(settings, tellApart(settings, new), groups, files)
	c.naming.protocol = nil // it may have changed for only some of the runs
	for _, g := range groups {
		c.runs = append(c.runs, g.pairs[0].new)
		c.compare(g.pairs)
	}
	c.judge()
	return c
}
