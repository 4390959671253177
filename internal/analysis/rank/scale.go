package rank

import (
	"slices"

	"interleave/internal/analysis/dimension"
)

// scales returns the ordered values of the swept dimension with this index.
func (c *Comparison) scales(axis int) [][]dimension.Value {
	var values []dimension.Value
	for i := range c.Configurations {
		values = append(values, c.Configurations[i].Values[axis])
	}
	return dimension.Scales(values)
}

// ascending returns the indexes of the configurations, ordered by the scales of the swept settings.
func (c *Comparison) ascending() []int {
	order, places := make([]int, len(c.Configurations)), make([][]int, len(c.Configurations))
	for i := range order {
		order[i] = i
	}
	for axis := range c.Swept {
		values := slices.Concat(c.scales(axis)...)
		for i := range places {
			places[i] = append(places[i], slices.Index(values, c.Configurations[i].Values[axis]))
		}
	}
	slices.SortStableFunc(order, func(i, j int) int { return slices.Compare(places[i], places[j]) })
	return order
}

// Range is a sequence of adjacent values of a swept setting.
type Range struct {
	Values []dimension.Value
	Scale  []dimension.Value // all values of its scale; a value that is not numeric is alone on its scale
}

// Region is a set of configurations. It has an entry for each swept setting, with the ranges in which that setting's
// value lies. Of several settings, it omits those that it does not need to restrict.
type Region [][]Range

// Region returns the region that has exactly the configurations of the standings. ok is false if there is none, which
// takes two or more swept settings.
func (c *Comparison) Region(standings []Standing) (region Region, ok bool) {
	allowed := make([]map[dimension.Value]bool, len(c.Swept)) // nil allows every value
	for axis := range allowed {
		allowed[axis] = map[dimension.Value]bool{}
		for _, s := range standings {
			allowed[axis][s.Values[axis]] = true
		}
	}
	if c.countWithin(allowed) != len(standings) {
		return nil, false
	}
	// A setting can follow from an earlier one, as the number of keys does from the workload. Keep the earlier one.
	for axis, values := range slices.Backward(allowed) {
		if allowed[axis] = nil; len(allowed) == 1 || c.countWithin(allowed) != len(standings) {
			allowed[axis], region = values, slices.Insert(region, 0, c.ranges(axis, values))
		}
	}
	return region, true
}

// countWithin counts the configurations whose values are all allowed.
func (c *Comparison) countWithin(allowed []map[dimension.Value]bool) (n int) {
	for i := range c.Configurations {
		within := true
		for axis, value := range c.Configurations[i].Values {
			within = within && (allowed[axis] == nil || allowed[axis][value])
		}
		if within {
			n++
		}
	}
	return n
}

// ranges merges the adjacent ones among some values of a swept setting.
func (c *Comparison) ranges(axis int, values map[dimension.Value]bool) (all []Range) {
	for _, scale := range c.scales(axis) {
		for i, value := range scale {
			switch {
			case !values[value]:
			case i > 0 && values[scale[i-1]]:
				all[len(all)-1].Values = append(all[len(all)-1].Values, value)
			default:
				all = append(all, Range{[]dimension.Value{value}, scale})
			}
		}
	}
	return all
}
