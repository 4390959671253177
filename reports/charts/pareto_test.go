package charts

import (
	"testing"

	"interleave/internal/render/tunereport"
)

func TestParetoFrontOmitsDominatedAndRejectedPoints(t *testing.T) {
	at := func(name string, throughput, p99 float64) tunereport.Point {
		return tunereport.Point{Settings: name, Means: map[string]float64{"throughput": throughput, "p99": p99}}
	}
	points := []tunereport.Point{at("c", 1, 1), at("x", 9, 8), {Settings: "rejected"}, at("a", 9, 7), at("y", 4, 3), at("b", 5, 3)}
	got := ""
	for _, p := range frontOf(points, &tunereport.Metric{Name: "throughput", Maximize: true}, &tunereport.Metric{Name: "p99"}) {
		got += p.Settings
	}
	if got != "abc" {
		t.Errorf("front %q, want abc", got)
	}
}
