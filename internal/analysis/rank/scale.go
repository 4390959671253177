package rank

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/runset"
)

// UnlimitedAtZero lists the settings for which 0 means unlimited, and therefore sorts above every other value.
var UnlimitedAtZero = []string{"mpl", "max-attempts", "per-client", "bandwidth", "disk-bandwidth", "cpus", "data-disks"}

// Unlimited reports whether the value removes the limit that its setting imposes.
func Unlimited(value runset.Value) bool {
	p := value.Position()
	return p.Number != "" && p.Magnitude == 0 && slices.Contains(UnlimitedAtZero, value.Setting)
}

// position returns the position of a setting's value on a numeric scale. ok is false if the value is not
// numeric, or is the rate 0, which selects a closed loop.
func position(value runset.Value) (v runset.Position, ok bool) {
	if v = value.Position(); Unlimited(value) {
		v.Magnitude = math.Inf(1)
	}
	closedLoop := value.Setting == "rate" && v.Magnitude == 0
	return v, v.Number != "" && !closedLoop
}

// scales returns the values of the swept setting with this index. Numeric values that can be compared, such as the
// Zipfian distributions, form one scale, in ascending order. Every other value is a scale of its own.
func (c *Comparison) scales(axis int) (all [][]runset.Value) {
	for i := range c.Configurations {
		value := c.Configurations[i].Values[axis]
		p, numeric := position(value)
		at := slices.IndexFunc(all, func(scale []runset.Value) bool {
			first, ordered := position(scale[0])
			return scale[0] == value || numeric && ordered && first.Prefix == p.Prefix
		})
		switch {
		case at < 0:
			all = append(all, []runset.Value{value})
		case !slices.Contains(all[at], value):
			all[at] = append(all[at], value)
		}
	}
	for _, scale := range all {
		slices.SortStableFunc(scale, func(x, y runset.Value) int {
			p, _ := position(x)
			q, _ := position(y)
			return cmp.Compare(p.Magnitude, q.Magnitude)
		})
	}
	return all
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
	Values []runset.Value
	Scale  []runset.Value // all values of its scale; a value that is not numeric is alone on its scale
}

// Region is a set of configurations. It has an entry for each swept setting, with the ranges in which that setting's
// value lies. Of several settings, it omits those that it does not need to restrict.
type Region [][]Range

// Region returns the region that has exactly the configurations of the standings. ok is false if there is none, which
// takes two or more swept settings.
func (c *Comparison) Region(standings []Standing) (region Region, ok bool) {
	allowed := make([]map[runset.Value]bool, len(c.Swept)) // nil allows every value
	for axis := range allowed {
		allowed[axis] = map[runset.Value]bool{}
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
func (c *Comparison) countWithin(allowed []map[runset.Value]bool) (n int) {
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
func (c *Comparison) ranges(axis int, values map[runset.Value]bool) (all []Range) {
	for _, scale := range c.scales(axis) {
		for i, value := range scale {
			switch {
			case !values[value]:
			case i > 0 && values[scale[i-1]]:
				all[len(all)-1].Values = append(all[len(all)-1].Values, value)
			default:
				all = append(all, Range{[]runset.Value{value}, scale})
			}
		}
	}
	return all
}
