package reports

import (
	"cmp"
	"slices"
)

// stretch is neighbouring scenes of one outcome.
type stretch struct {
	leaders []string // see scene.leaders
	of      []*scene
}

// ascending returns the scenes, sorted by value if only one setting is swept.
func (a *answer) ascending() []*scene {
	var all []*scene
	for i := range a.scenes {
		all = append(all, &a.scenes[i])
	}
	if len(a.heads) != 1 {
		return all
	}
	firstSeen := map[string]int{}
	for i, s := range slices.Backward(all) {
		firstSeen[s.label[0].scale().prefix] = i
	}
	slices.SortStableFunc(all, func(s, t *scene) int {
		x, y := s.label[0].scale(), t.label[0].scale()
		return cmp.Or(firstSeen[x.prefix]-firstSeen[y.prefix], cmp.Compare(x.magnitude, y.magnitude))
	})
	return all
}

// stretches divides the scenes. Where a group leads, others may be level with it in some
// scenes of the stretch, but one of the group has the best value in each.
func (a *answer) stretches() []stretch {
	within := func(few, many []string, scenes ...*scene) bool {
		return len(few) > 1 && !slices.ContainsFunc(few, func(n string) bool { return !slices.Contains(many, n) }) &&
			!slices.ContainsFunc(scenes, func(s *scene) bool { return !slices.Contains(few, s.byRank(true)[0].name) })
	}
	var all []stretch
	for i, s := range a.ascending() {
		leaders := s.leaders()
		if i > 0 {
			last := &all[len(all)-1]
			if within(leaders, last.leaders, last.of...) {
				last.leaders = leaders
			}
			if slices.Equal(leaders, last.leaders) || within(last.leaders, leaders, s) {
				last.of = append(last.of, s)
				continue
			}
		}
		all = append(all, stretch{leaders, []*scene{s}})
	}
	return all
}
