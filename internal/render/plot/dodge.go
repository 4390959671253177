package plot

import (
	"cmp"
	"slices"
)

// Dodge separates markers of the given size that lie at the given positions on one straight line. It returns how far
// each moves at a right angle to that line. Those that overlap stand side by side, in their order and within room.
func Dodge(positions []float64, size, room float64) []float64 {
	offsets, order := make([]float64, len(positions)), make([]int, len(positions))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(i, j int) int { return cmp.Compare(positions[i], positions[j]) })
	for len(order) > 0 {
		n := 1
		for n < len(order) && positions[order[n]]-positions[order[n-1]] < size {
			n++
		}
		step := min(size, room/float64(n))
		for place, i := range slices.Sorted(slices.Values(order[:n])) {
			offsets[i] = step * float64(2*place-n+1) / 2
		}
		order = order[n:]
	}
	return offsets
}
