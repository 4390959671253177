package tunereport

import (
	"slices"
	"testing"

	"interleave/internal/analysis/stats"
)

func TestParetoFrontOmitsDominatedAndRejectedPoints(t *testing.T) {
	at := func(name string, throughput, p99 float64) Point {
		return Point{Settings: name, Means: map[string]float64{"throughput": throughput, "p99": p99}}
	}
	points := []Point{at("c", 1, 1), at("x", 9, 8), {Settings: "rejected"}, at("a", 9, 7), at("y", 4, 3), at("b", 5, 3)}
	got := ""
	for _, p := range Front(points, &Metric{Name: "throughput", Maximize: true}, &Metric{Name: "p99"}) {
		got += p.Settings
	}
	if got != "abc" {
		t.Errorf("front %q, want abc", got)
	}
}

func TestClassesOfStatuses(t *testing.T) {
	type classes struct{ gained, acceptable, failed, valid bool }
	for s, want := range map[Status]classes{
		Improved: {true, true, false, true}, Feasible: {true, true, false, true},
		NotSignificant: {false, true, false, true}, Unchanged: {false, true, false, true},
		Infeasible: {false, false, true, true}, Unstable: {false, false, true, true},
		Inconclusive: {valid: true}, "": {},
	} {
		if got := (classes{s.Gained(), s.Acceptable(), s.Failed(), s.Valid()}); got != want {
			t.Errorf("%q: got %+v, want %+v", s, got, want)
		}
	}
}

func TestDetailRefinesTheStatus(t *testing.T) {
	rejected, short := Configuration{Rejected: "unstable"}, Configuration{Rejected: "unstable", TooShort: true}
	misses, meets := Configuration{Checks: []Check{{}}}, Configuration{Checks: []Check{{Met: true}}}
	for _, c := range []struct {
		search Best
		want   Detail
	}{
		{Best{Status: Unstable, Tuned: short}, TooLittleData},
		{Best{Status: Unstable, Tuned: rejected}, NoDetail},
		{Best{Status: NotSignificant, Default: short}, TooLittleData},
		{Best{Status: NotSignificant, Default: misses}, DefaultMayBeFeasible},
		{Best{Status: NotSignificant, Default: meets}, NoDetail},
		{Best{Status: Feasible, Default: rejected}, Stabilized},
		{Best{Status: Feasible, Default: short}, NoDetail},
		{Best{Status: Feasible, Default: misses}, NoDetail},
	} {
		if got := c.search.Detail(); got != c.want {
			t.Errorf("%+v: got %v, want %v", c.search, got, c.want)
		}
	}
}

func TestHarmfulEffects(t *testing.T) {
	for _, c := range []struct {
		change      float64
		maximize    bool
		constraints []string
		want        bool
	}{
		{-1.01, true, nil, true},
		{-1, true, nil, false},
		{1.01, true, nil, false},
		{1.01, false, nil, true},
		{-1.01, true, []string{"p99<1s"}, false},
	} {
		r := Report{Metrics: []Metric{{Name: "m", Maximize: c.maximize}}, Constraints: c.constraints}
		if got := r.Harmful(&Effect{Change: map[string]stats.Interval{"m": {Mean: c.change, Half: 1}}}); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestLostRequestsMatterFromOnePercent(t *testing.T) {
	if (&Best{Lost: 0.0099}).LosesRequests() || !(&Best{Lost: 0.01}).LosesRequests() {
		t.Error("the threshold is not 1%")
	}
}

func withMean(mean float64) Configuration {
	return Configuration{Metrics: map[string]stats.Interval{"m": {Mean: mean}}}
}

func TestSharesTieByTheirDifference(t *testing.T) {
	for unit, want := range map[string]bool{Share: true, Rate: false, Time: false, "": false} {
		r := Report{Metrics: []Metric{{Name: "m", Unit: unit}}}
		if got := r.Tied(&Best{Tuned: withMean(1e-6)}, &Best{Tuned: withMean(2e-6)}); got != want {
			t.Errorf("unit %q: got %v", unit, got)
		}
	}
}

func TestGains(t *testing.T) {
	for _, c := range []struct {
		unit string
		base float64
		want []float64
	}{{Time, 0.5, []float64{0.5}}, {Share, 0.5, []float64{0.25}}, {Time, 0, nil}} {
		searches := []*Best{{Status: NotSignificant}, {Status: Improved, Default: withMean(c.base), Change: &stats.Interval{Mean: -0.25}}}
		if got := Gains(searches, &Metric{Name: "m", Unit: c.unit}); !slices.Equal(got, c.want) {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
