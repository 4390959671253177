package rank

import (
	"testing"

	"interleave/internal/base/note"
	"interleave/internal/testutil/fake"
	"interleave/reports/result"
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
		"unknown effect":             {"", 0, ByThroughput, closed, nil, true},
		"no rival":                   {note.Handicap, 1, ByThroughput, closed, nil, false},
		"leads despite a handicap":   {note.Handicap, 1, ByThroughput, closed, []float64{80}, false},
		"would catch up":             {note.Handicap, 0.2, ByThroughput, closed, []float64{124}, true},
		"would stay behind":          {note.Handicap, 0.2, ByThroughput, closed, []float64{130}, false},
		"would gain second place":    {note.Handicap, 0.2, ByThroughput, closed, []float64{200, 110}, true},
		"would keep second place":    {note.Handicap, 0.2, ByThroughput, closed, []float64{200, 99}, false},
		"would lead alone":           {note.Handicap, 0.03, ByThroughput, closed, []float64{99}, true},
		"light load":                 {note.Handicap, 0.01, ByThroughput, closed, []float64{101}, false},
		"serves all arrivals":        {note.Handicap, 0.5, ByThroughput, open, []float64{100}, false},
		"longer tail":                {note.Handicap, 0.01, ByP99, closed, []float64{50}, true},
		"shorter tail":               {note.Handicap, 1, ByP99, closed, []float64{200}, false},
		"leads with an advantage":    {note.Advantage, 0, ByThroughput, closed, []float64{50}, true},
		"loses despite an advantage": {note.Advantage, 0, ByThroughput, closed, []float64{120}, false},
	} {
		departure := note.DesignDeparture.With(note.Args{Protocol: "occ", Detail: "differs", Effect: c.effect, Share: c.cost})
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
