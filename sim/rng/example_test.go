package rng_test

import (
	"fmt"
	"slices"

	"interleave/sim/rng"
)

// A transaction gets different keys, however skewed their distribution is.
func ExampleDistinct() {
	skewed, err := rng.NewChooser("zipfian", 4, map[string]float64{"theta": 3})
	if err != nil {
		panic(err)
	}
	var distinct rng.Distinct
	keys, err := distinct.Draw(nil, skewed, rng.Seed(1).Stream("keys"), 4)
	slices.Sort(keys)
	fmt.Println(keys, err)
	// Output: [0 1 2 3] <nil>
}
