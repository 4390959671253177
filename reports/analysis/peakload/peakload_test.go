package peakload

import (
	"testing"

	"interleave/reports/result"
)

func TestConditionHasAbsoluteBounds(t *testing.T) {
	for text, want := range map[string]bool{"": true, "p99 < 50ms": true, "throughput > 90% of best": false, "starved < 2": false} {
		if c, err := ParseCondition(text); (err == nil) != want || want && c.String() != text {
			t.Errorf("%q: %v, %v", text, c, err)
		}
	}
}

func TestRisesBeyond(t *testing.T) {
	for _, c := range []struct {
		chosen int
		curve  [][2]int // clients and throughput
		want   bool
	}{
		{11, [][2]int{{8, 768}, {11, 818}, {12, 812}, {16, 830}}, false},
		{11, [][2]int{{8, 768}, {11, 818}, {12, 812}, {16, 850}}, true},
		{1000, [][2]int{{512, 512}, {1000, 1000}, {1024, 1024}}, true},
		{1000, [][2]int{{512, 998}, {1000, 1000}, {1024, 1024}}, false},
	} {
		p := &result.Peak{Clients: c.chosen}
		for _, point := range c.curve {
			p.Curve = append(p.Curve, result.LoadPoint{Clients: point[0], Throughput: float64(point[1])})
		}
		if got := RisesBeyond(p); got != c.want {
			t.Errorf("%v at %d clients: got %v", c.curve, c.chosen, got)
		}
	}
}
