package tunereport

import (
	"testing"

	"interleave/reports/analysis/stats"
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
		{Best{Status: Unchanged, Discarded: &short}, TooLittleData},
		{Best{Status: Unchanged, Discarded: &rejected}, NoDetail},
		{Best{Status: Unstable, Tuned: rejected}, NoDetail},
		{Best{Status: NotSignificant, Default: short}, TooLittleData},
		{Best{Status: NotSignificant, Default: misses}, DefaultMisses},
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

func TestUpgradeDerivesLossesAndCorrectedEffects(t *testing.T) {
	effect := Effect{Seeds: 5, Change: map[string]stats.Interval{"m": {Mean: 3, Half: 2.776}}}
	r := Report{Metrics: []Metric{{Name: "m"}}, Best: []Best{{Protocol: "a", Lost: 0.0099}, {Protocol: "b", Lost: 0.01}, {Effects: []Effect{effect}}, {}}}
	r.upgrade()
	if len(r.Caveats) != 1 || r.Caveats[0].Side != "b" {
		t.Errorf("caveats %+v, want one from a loss of 1%%", r.Caveats)
	}
	// Student's t with 4 degrees of freedom is 2.776 at 0.05 and 4.315 at 0.0125, two-sided.
	if half := r.Best[2].Effects[0].Corrected["m"].Half; half < 4.31 || half > 4.32 {
		t.Errorf("half-width %v, want 4.315", half)
	}
}

func withMean(mean float64) Configuration {
	return Configuration{Metrics: map[string]stats.Interval{"m": {Mean: mean}}}
}

func TestUpgradeTiesSharesByTheirDifference(t *testing.T) {
	for unit, want := range map[string]bool{Share: true, Rate: false, Time: false, "": false} {
		r := Report{Metrics: []Metric{{Name: "m", Unit: unit}}}
		r.Best = []Best{{Protocol: "a", Tuned: withMean(1e-6)}, {Protocol: "b", Tuned: withMean(2e-6)}}
		r.Leads = []Lead{{First: "a", Second: "b"}}
		r.upgrade()
		if got := r.Leads[0].Reason == Tie; got != want {
			t.Errorf("unit %q: got %v", unit, got)
		}
	}
}

func TestGain(t *testing.T) {
	for _, c := range []struct {
		status     Status
		unit       string
		base, want float64
	}{{Improved, Time, 0.5, 0.5}, {Improved, Share, 0.5, 0.25}, {Improved, Time, 0, 0}, {NotSignificant, Time, 0.5, 0}} {
		b := Best{Status: c.status, Default: withMean(c.base), Change: &stats.Interval{Mean: -0.25}}
		if got := b.Gain(&Metric{Name: "m", Unit: c.unit}); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
