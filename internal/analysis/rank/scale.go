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

// Span returns adjacent values of one swept setting, if the standings are exactly the configurations that have them.
// Otherwise it returns nil. REQUIRES: there is a standing.
func (c *Comparison) Span(standings []Standing) []dimension.Value {
	for axis := range c.Swept {
		absent := func(v dimension.Value) bool {
			return !slices.ContainsFunc(standings, func(s Standing) bool { return s.Values[axis] == v })
		}
		for _, scale := range c.scales(axis) {
			span := slices.DeleteFunc(slices.Clone(scale), absent)
			inside := slices.DeleteFunc(c.Points(), func(p dimension.Point) bool { return !slices.Contains(span, p[axis]) })
			outside := slices.ContainsFunc(standings, func(s Standing) bool { return !slices.Contains(span, s.Values[axis]) })
			if !outside && len(inside) == len(standings) && slices.Equal(span, scale[slices.Index(scale, span[0]):][:len(span)]) {
				return span
			}
		}
	}
	return nil
}
