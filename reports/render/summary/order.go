package summary

import (
	"cmp"
	"slices"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
)

// This file orders, labels and samples the rows and the columns of tables.

// skewFirst moves the parts of a table that have uniform keys to its end, if a skew was chosen for the others. Uniform keys
// are then only the baseline. Only the runs decide this, since a report may have no spec.
func skewFirst[T any](parts []T, runOf func(T) *result.Result) []T {
	if !slices.ContainsFunc(parts, func(p T) bool { return runOf(p).Settings().WasGiven("theta") }) {
		return parts
	}
	return moveLast(parts, func(p T) bool { return runOf(p).Setting("distribution") == "uniform" })
}

// moveLast returns the elements for which isLast is false, and then the others, each in their order.
func moveLast[T any](all []T, isLast func(T) bool) []T {
	var first, last []T
	for _, x := range all {
		if isLast(x) {
			last = append(last, x)
		} else {
			first = append(first, x)
		}
	}
	return append(first, last...)
}

// indexes returns the numbers from 0 to n-1.
func indexes(n int) (all []int) {
	for i := range n {
		all = append(all, i)
	}
	return all
}

// configurationsBySkew returns the indexes of the configurations, in the order of skewFirst.
func configurationsBySkew(c *rank.Comparison) []int {
	return skewFirst(indexes(len(c.Configurations)), func(i int) *result.Result { return firstRun(c.Configurations[i]) })
}

func firstRun(conf rank.Configuration) *result.Result { return conf.Variants[0].Runs[0] }

// panelsOf returns the panels along an axis, in the order of skewFirst.
func panelsOf(c *rank.Comparison, x dimension.Axis) []dimension.Panel {
	return skewFirst(x.Panels(c.Points()), func(p dimension.Panel) *result.Result { return firstRun(c.Configurations[p.Members[0]]) })
}

// columnAxis returns the axis of a table's columns: that of the charts or, if they have none, the last swept dimension.
func columnAxis(c *rank.Comparison, x dimension.Axis) dimension.Axis {
	if swept := c.Configurations[0].Values; x.Setting == "" && len(swept) > 0 {
		x.Dimension = swept[len(swept)-1].Dimension()
	}
	x.Discrete = x.Setting != ""
	return x
}

// longestAxis returns the axis of a table's columns if the user has chosen none.
func (s *sheet) longestAxis() dimension.Axis {
	x, _ := dimension.Longest(s.Points(), dimension.Dimension{})
	return columnAxis(s.Comparison, x)
}

// axis returns the name of a swept setting and the labels of its values. Zipfian distributions are
// labelled by their theta. The runs to which the setting does not apply have no value.
func axis(values []dimension.Value) (setting string, labels []string) {
	zipfian := !slices.ContainsFunc(values, func(v dimension.Value) bool { return !v.Zipfian() })
	for _, v := range values {
		if zipfian {
			setting, labels = "theta", append(labels, v.Keys.Theta)
		} else {
			setting, labels = v.Dimension().Name(), append(labels, cmp.Or(v.Label(), "n/a"))
		}
	}
	return setting, labels
}

// chooseRows chooses the variants for a table whose number of rows is limited to most, and orders them by their
// rank in the last configuration. If all variants fit, those weaker than serializable follow the serializable
// ones. Otherwise it keeps only serializable variants, if there are any, and prefers those that are best in some
// configuration.
func chooseRows(c *rank.Comparison, standings []rank.Standing, most int) []rank.Variant {
	last := &c.Configurations[len(c.Configurations)-1]
	strong, weak := last.ByRank(true), last.ByRank(false)
	for _, v := range c.AbsentFrom(last) {
		if v.Serializable() {
			strong = append(strong, v)
		} else {
			weak = append(weak, v)
		}
	}
	if len(strong)+len(weak) <= most {
		return append(strong, weak...)
	}
	if len(strong) == 0 {
		strong = weak
	}
	var best []string
	for _, s := range standings {
		best = append(best, s.Best())
	}
	for i := len(strong) - 1; i >= 0 && len(strong) > most; i-- {
		if !slices.Contains(best, strong[i].Name) {
			strong = slices.Delete(strong, i, i+1)
		}
	}
	return strong[:min(len(strong), most)]
}

// sampledAround selects n of the values of a swept setting, and returns them in order. It takes the first and
// the last value, then the values on both sides of as many crossovers as fit, and then values from the middle of
// the widest remaining gaps.
func sampledAround[T any](all []T, n int, crossovers []rank.Crossover, head int, value func(T) dimension.Value) []T {
	if len(all) <= n {
		return all
	}
	kept := []int{0, len(all) - 1}
	for _, c := range crossovers {
		if c.Axis != head {
			continue
		}
		with := slices.Clone(kept)
		for _, conf := range []*rank.Configuration{c.From, c.To} {
			with = append(with, slices.IndexFunc(all, func(x T) bool { return value(x) == conf.Values[head] }))
		}
		slices.Sort(with)
		if with = slices.Compact(with); len(with) <= n {
			kept = with
		}
	}
	if len(kept) == 2 {
		return layout.Sampled(all, n)
	}
	for len(kept) < n {
		widest := 1
		for i := range kept[1:] {
			if kept[i+1]-kept[i] > kept[widest]-kept[widest-1] {
				widest = i + 1
			}
		}
		kept = slices.Insert(kept, widest, (kept[widest-1]+kept[widest])/2)
	}
	sample := make([]T, n)
	for i, at := range kept {
		sample[i] = all[at]
	}
	return sample
}
