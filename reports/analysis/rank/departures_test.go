package rank

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestDependsOn(t *testing.T) {
	const closed, open = `"ops":1`, `"rate":100`
	for name, c := range map[string]struct {
		effect   note.Effect
		cost     float64
		by       By
		settings string
		rivals   []float64 // the protocol with the departure has 100
		want     bool
	}{
		"unknown effect":               {"", 0, ByThroughput, closed, nil, true},
		"no rival":                     {note.Handicap, 1, ByThroughput, closed, nil, false},
		"leads despite a handicap":     {note.Handicap, 1, ByThroughput, closed, []float64{80}, false},
		"would catch up":               {note.Handicap, 0.2, ByThroughput, closed, []float64{124}, true},
		"would stay behind":            {note.Handicap, 0.2, ByThroughput, closed, []float64{130}, false},
		"would only gain second place": {note.Handicap, 0.2, ByThroughput, closed, []float64{200, 110}, false},
		"no winner":                    {note.Handicap, 0.5, ByThroughput, closed, []float64{101}, false},
		"would lead alone":             {note.Handicap, 0.03, ByThroughput, closed, []float64{99, 50}, true},
		"light load":                   {note.Handicap, 0.01, ByThroughput, closed, []float64{101, 50}, false},
		"serves all arrivals":          {note.Handicap, 0.5, ByThroughput, open, []float64{100, 50}, false},
		"longer tail":                  {note.Handicap, 0.01, ByP99, closed, []float64{50}, true},
		"shorter tail":                 {note.Handicap, 1, ByP99, closed, []float64{200}, false},
		"leads with an advantage":      {note.Advantage, 0, ByThroughput, closed, []float64{50}, true},
		"second with an advantage":     {note.Advantage, 0, ByThroughput, closed, []float64{120, 50}, false},
		"loses despite an advantage":   {note.Advantage, 0, ByThroughput, closed, []float64{120}, false},
	} {
		departure := finding.Note(finding.DesignDeparture, note.Args{Protocol: "occ", Detail: "differs", Effect: c.effect, Share: c.cost})
		runs := []*result.Result{fake.Point("occ", c.settings, 1, 100, 1)}
		runs[0].AddNotes(departure)
		for i, value := range c.rivals {
			runs = append(runs, fake.Point([]string{"to", "2pl"}[i], c.settings, 1, value, 1))
		}
		if got := Compare(c.by, runs).DependsOn(departure); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// With a batch of 2, occ would overtake its rival. The answer compares their best values, at which it would not.
func TestADepartureIsJudgedAtTheBestValues(t *testing.T) {
	departure := finding.Note(finding.DesignDeparture, note.Args{Protocol: "occ", Detail: "differs", Effect: note.Handicap, Share: 0.2})
	runs := []*result.Result{run("occ log-batch=2", 100), run("occ log-batch=4", 90), run("to log-batch=2", 110), run("to log-batch=4", 200)}
	runs[0].AddNotes(departure)
	want(t, "true false", compare(runs[0], runs[2]).DependsOn(departure), compare(runs...).DependsOn(departure))
}

func TestUnderFaultsADepartureMattersIfOnlyItsProtocolCollapses(t *testing.T) {
	departure := finding.Note(finding.DesignDeparture, note.Args{Protocol: "occ", Detail: "differs", Effect: note.Handicap, Share: 0.01})
	matters := func(own, rival result.Recovery) bool {
		runs := []*result.Result{run("occ", 100, faulted), run("to", 200, faulted)}
		runs[0].AddNotes(departure)
		runs[0].Availability.Verdict, runs[1].Availability.Verdict = own, rival
		return compare(runs...).DependsOn(departure)
	}
	want(t, "true false false false", matters(result.Collapsed, result.Recovered), matters(result.Collapsed, result.Collapsed),
		matters(result.Recovered, result.Collapsed), matters(result.Recovered, result.Recovered))
}
