package reports

import (
	"cmp"
	"slices"
)

// scene is one combination of the values of the swept settings, with the variants that ran under it.
type scene struct {
	label       []sweptSetting // one for each of Comparison.Swept
	contestants []contestant
}

// texts returns the values of the swept settings as text.
func (s *scene) texts() (texts []string) {
	for _, v := range s.label {
		texts = append(texts, v.Text)
	}
	return texts
}

// contestant returns the one with this name, or nil.
func (s *scene) contestant(name string) *contestant {
	for i := range s.contestants {
		if s.contestants[i].name == name {
			return &s.contestants[i]
		}
	}
	return nil
}

// unsteady reports whether any of the scene's figures is no sample of what would go on.
func (s scene) unsteady() bool {
	return slices.ContainsFunc(s.contestants, func(c contestant) bool { return c.unsteady() })
}

func (s scene) faulted() bool {
	return slices.ContainsFunc(s.contestants, func(c contestant) bool { return c.faulted() })
}

// byRank returns the scene's contestants that promise serializable, or those that promise
// less, the best first and those that are not ranked last.
func (s *scene) byRank(serializable bool) []contestant {
	var out []contestant
	for _, c := range s.contestants {
		if c.serializable() == serializable {
			out = append(out, c)
		}
	}
	slices.SortStableFunc(out, func(x, y contestant) int {
		switch {
		case x.ranked() == y.ranked():
			return cmp.Compare(x.by.sign()*y.value.Mean, x.by.sign()*x.value.Mean)
		case x.ranked():
			return -1
		default:
			return 1
		}
	})
	return out
}

// inRankOrder returns the serializable variants and then the weaker ones, each with the best first.
func (s *scene) inRankOrder() []contestant { return append(s.byRank(true), s.byRank(false)...) }

// rivals are those that are set against each other where there is no room for all: who
// promises serializable or, where nobody does, everybody but the upper bound.
func (s *scene) rivals() []contestant {
	if strong := s.byRank(true); len(strong) > 0 {
		return strong
	}
	weak := s.byRank(false)
	if others := slices.DeleteFunc(slices.Clone(weak), func(c contestant) bool { return c.upperBound() }); len(others) > 0 {
		return others
	}
	return weak
}

// best names the one of those that promise serializable that beats all others, or "".
func (s *scene) best() string { return winner(s.byRank(true)) }

// winner names the first, if there are others and it beats them all.
func winner(all []contestant) string {
	if len(all) < 2 {
		return ""
	}
	for i := range all[1:] {
		if !all[0].beats(&all[1+i]) {
			return ""
		}
	}
	return all[0].name
}

// leaders names those that promise serializable and that nobody beats, by more than chance
// explains, in the order of their names. It is nil where that is everybody, or not known.
func (s *scene) leaders() []string {
	all := s.byRank(true)
	if len(all) < 2 || !all[0].value.Known() {
		return nil
	}
	var names []string
	for i := range all {
		if !all[0].beats(&all[i]) {
			names = append(names, all[i].name)
		}
	}
	if len(names) == len(all) {
		return nil
	}
	slices.Sort(names)
	return names
}

// testable reports whether the best value has a confidence interval.
func (s *scene) testable() bool { return s.rivals()[0].value.Known() }
