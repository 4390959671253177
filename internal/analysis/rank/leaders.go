package rank

import (
	"cmp"
	"slices"
)

// Span is neighbouring scenes of one outcome.
type Span struct {
	Leaders        []string // see scene.leaders
	Configurations []*Configuration
}

// Ascending returns the scenes, sorted by value if only one setting is swept.
func (a *Comparison) Ascending() []*Configuration {
	var all []*Configuration
	for i := range a.Configurations {
		all = append(all, &a.Configurations[i])
	}
	if len(a.Swept) != 1 {
		return all
	}
	firstSeen := map[string]int{}
	for i, s := range slices.Backward(all) {
		firstSeen[s.Values[0].Position().Prefix] = i
	}
	slices.SortStableFunc(all, func(s, t *Configuration) int {
		x, y := s.Values[0].Position(), t.Values[0].Position()
		return cmp.Or(firstSeen[x.Prefix]-firstSeen[y.Prefix], cmp.Compare(x.Magnitude, y.Magnitude))
	})
	return all
}

// Spans divides the scenes. Where a group leads, others may be level with it in some
// scenes of the stretch, but one of the group has the best value in each.
func (a *Comparison) Spans() []Span {
	within := func(few, many []string, scenes ...*Configuration) bool {
		return len(few) > 1 && !slices.ContainsFunc(few, func(n string) bool { return !slices.Contains(many, n) }) &&
			!slices.ContainsFunc(scenes, func(s *Configuration) bool { return !slices.Contains(few, s.ByRank(true)[0].Name) })
	}
	var all []Span
	for i, s := range a.Ascending() {
		leaders := s.Leaders()
		if i > 0 {
			last := &all[len(all)-1]
			if within(leaders, last.Leaders, last.Configurations...) {
				last.Leaders = leaders
			}
			if slices.Equal(leaders, last.Leaders) || within(last.Leaders, leaders, s) {
				last.Configurations = append(last.Configurations, s)
				continue
			}
		}
		all = append(all, Span{leaders, []*Configuration{s}})
	}
	return all
}
