package rank

import (
	"cmp"
	"slices"

	"interleave/internal/analysis/runset"
)

// Configuration is one combination of the values of the swept settings, with the variants that ran under it.
type Configuration struct {
	Values   []runset.Value // one for each of Comparison.Swept
	Variants []Variant
}

// Texts returns the values of the swept settings as text.
func (s *Configuration) Texts() (texts []string) {
	for _, v := range s.Values {
		texts = append(texts, v.Text)
	}
	return texts
}

// Variant returns the one with this name, or nil.
func (s *Configuration) Variant(name string) *Variant {
	for i := range s.Variants {
		if s.Variants[i].Name == name {
			return &s.Variants[i]
		}
	}
	return nil
}

// Unsteady reports whether any of the scene's figures is no sample of what would go on.
func (s Configuration) Unsteady() bool {
	return slices.ContainsFunc(s.Variants, func(c Variant) bool { return c.Unsteady() })
}

func (s Configuration) faulted() bool {
	return slices.ContainsFunc(s.Variants, func(c Variant) bool { return c.faulted() })
}

// ByRank returns the scene's contestants that promise serializable, or those that promise
// less, the best first and those that are not ranked last.
func (s *Configuration) ByRank(serializable bool) []Variant {
	var out []Variant
	for _, c := range s.Variants {
		if c.Serializable() == serializable {
			out = append(out, c)
		}
	}
	slices.SortStableFunc(out, func(x, y Variant) int {
		switch {
		case x.Ranked() == y.Ranked():
			return cmp.Compare(x.By.Sign()*y.Value.Mean, x.By.Sign()*x.Value.Mean)
		case x.Ranked():
			return -1
		default:
			return 1
		}
	})
	return out
}

// InRankOrder returns the serializable variants and then the weaker ones, each with the best first.
func (s *Configuration) InRankOrder() []Variant { return append(s.ByRank(true), s.ByRank(false)...) }

// Contenders are those that are set against each other where there is no room for all: who
// promises serializable or, where nobody does, everybody but the upper bound.
func (s *Configuration) Contenders() []Variant {
	if strong := s.ByRank(true); len(strong) > 0 {
		return strong
	}
	weak := s.ByRank(false)
	if others := slices.DeleteFunc(slices.Clone(weak), func(c Variant) bool { return c.UpperBound() }); len(others) > 0 {
		return others
	}
	return weak
}

// Best names the one of those that promise serializable that beats all others, or "".
func (s *Configuration) Best() string { return Winner(s.ByRank(true)) }

// Winner names the first, if there are others and it beats them all.
func Winner(all []Variant) string {
	if len(all) < 2 {
		return ""
	}
	for i := range all[1:] {
		if !all[0].Beats(&all[1+i]) {
			return ""
		}
	}
	return all[0].Name
}

// Leaders names those that promise serializable and that nobody beats, by more than chance
// explains, in the order of their names. It is nil where that is everybody, or not known.
func (s *Configuration) Leaders() []string {
	all := s.ByRank(true)
	if len(all) < 2 || !all[0].Value.Known() {
		return nil
	}
	var names []string
	for i := range all {
		if !all[0].Beats(&all[i]) {
			names = append(names, all[i].Name)
		}
	}
	if len(names) == len(all) {
		return nil
	}
	slices.Sort(names)
	return names
}

// Testable reports whether the best value has a confidence interval.
func (s *Configuration) Testable() bool { return s.Contenders()[0].Value.Known() }
