package main

import (
	"fmt"
	"testing"

	"interleave/reports"
)

func TestExplains(t *testing.T) {
	for _, c := range []struct {
		name        string
		throughputs [4][2]float64 // of each series, under two seeds
		shown       string
		holds       bool
	}{
		{"the lead vanishes", [4][2]float64{{30, 60}, {10, 20}, {10, 20}, {10, 20}}, "3.00\n1.00", true},
		{"the lead halves", [4][2]float64{{30, 30}, {10, 10}, {20, 20}, {10, 10}}, "3.00\n2.00", true},
		{"the lead stays under one seed", [4][2]float64{{30, 30}, {10, 10}, {5, 25}, {10, 10}}, "3.00\n1.50", false},
		{"there is no lead", [4][2]float64{{10, 10}, {10, 10}, {5, 5}, {10, 10}}, "1.00\n0.50", false},
	} {
		var all []series
		for _, x := range c.throughputs {
			all = append(all, series{results: []*reports.Result{{Throughput: x[0]}, {Throughput: x[1]}}})
		}
		if f := explains(throughput)(all); f.shown != c.shown || fmt.Sprintf("%.2f\n%.2f", f.with, f.without) != c.shown || f.holds != c.holds {
			t.Errorf("%s: got %+v, want %q and %v", c.name, f, c.shown, c.holds)
		}
	}
}
