package charts

import (
	"math"
	"testing"

	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestPhaseSeriesAreMeansOverSeeds(t *testing.T) {
	runs := []*result.Result{fake.Phased("2pl", 1, 900, 100), fake.Phased("2pl", 2, 1000, 200), fake.Phased("2pl", 3, 1100, 300)}
	s := New(overview.New(runs))
	v := &s.confs[0].Variants[0]
	const half = 248.4 // t(0.975, 2) × 100 / √3
	points := phaseThroughput.points(v)
	if len(points) != 4 {
		t.Fatalf("%d points, want 4", len(points))
	}
	for i, want := range []float64{1000, 1000, 200, 200} {
		p := points[i]
		if p.x != 25e7+5e8*float64(i) || p.y != want || math.Abs(p.interval.High-want-half) > 0.5 {
			t.Errorf("step %d: %+v, want %v ± %v", i, p, want, half)
		}
	}
	if p := phaseAborts.points(v); p[0].y != 0 || p[1].y != 0.5 {
		t.Errorf("abort rates %v and %v, want 0 and 0.5", p[0].y, p[1].y)
	}
	if g := s.OverTime(); len(g) != 1 || len(g[0].Charts) != 3 || len(g[0].Data.Rows) != 4 {
		t.Errorf("want three charts and four rows: %+v", g)
	}
}

func TestPhaseSeriesEndWithTheShortestRun(t *testing.T) {
	stalled := fake.Phased("2pl", 2, 1000, 200)
	stalled.Phases[1].OverTime = result.OverTime{}
	s := New(overview.New([]*result.Result{fake.Phased("2pl", 1, 900, 100), stalled}))
	if points := phaseThroughput.points(&s.confs[0].Variants[0]); len(points) != 2 || points[0].y != 950 {
		t.Errorf("%+v, want two points at 950", points)
	}
}
