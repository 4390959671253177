package rank

import (
	"slices"

	"interleave/reports/analysis/dimension"
)

// Along returns the values of the swept dimension with this index, in the order of their scales.
func (c *Comparison) Along(axis int) []dimension.Value {
	var values []dimension.Value
	for i := range c.Configurations {
		values = append(values, c.Configurations[i].Values[axis])
	}
	return slices.Concat(dimension.Scales(values)...)
}

// places returns the index in Along of each value of each configuration.
func (c *Comparison) places() [][]int {
	places := make([][]int, len(c.Configurations))
	for axis := range c.Swept {
		values := c.Along(axis)
		for i := range places {
			places[i] = append(places[i], slices.Index(values, c.Configurations[i].Values[axis]))
		}
	}
	return places
}

// Ascending returns the indexes of the configurations, ordered by the scales of the swept settings.
func (c *Comparison) Ascending() []int {
	order, places := make([]int, len(c.Configurations)), c.places()
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int { return slices.Compare(places[i], places[j]) })
	return order
}
