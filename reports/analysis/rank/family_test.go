package rank

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// A noisyMap is a sweep of two protocols whose throughputs have a standard deviation of 5% of that of a.
type noisyMap struct {
	side, seeds int
	interval    float64 // the width of a run's own interval relative to the true one, or 0 if it has none
	lead        float64 // of b over a
}

// comparisons passes n maps to each. It only draws the values anew, since arranging the settings would take most of the time of a test.
func (m noisyMap) comparisons(n int, each func(*Comparison)) {
	const mean, deviation = 1000, 50
	half := m.interval * deviation * stats.Student95(19)
	if m.interval == 0 {
		half = stats.NoInterval
	}
	var runs []*result.Result
	for cell := range m.side * m.side {
		for _, protocol := range []string{"a", "b"} {
			runs = append(runs, seeds(fmt.Sprintf("%s ops=%d keys=%d", protocol, 1+cell/m.side, 1+cell%m.side), 1, make([]float64, m.seeds), within(half))...)
		}
	}
	random, c := rand.New(rand.NewPCG(1, 2)), compare(runs...)
	for range n {
		for _, r := range c.Results {
			r.Throughput = mean + deviation*random.NormFloat64()
			if r.Protocol() == "b" {
				r.Throughput += m.lead * mean
			}
		}
		c = c.Under(ByThroughput)
		c.formFamily()
		each(c)
	}
}

func wins(c *Comparison) (n int) {
	for _, s := range c.Conclusion().Standings {
		if s.Verdict() == Won {
			n++
		}
	}
	return n
}

func TestEqualProtocolsRarelyColourACell(t *testing.T) {
	maps := []noisyMap{
		{side: 4, seeds: 1, interval: 1},
		{side: 4, seeds: 2, interval: 1},
		{side: 4, seeds: 3},
		{side: 4, seeds: 3, interval: 0.2}, // as in runs that are too short
	}
	larger := []noisyMap{{side: 4, seeds: 5, interval: 1}, {side: 10, seeds: 3, interval: 1}}
	for _, m := range append(maps, suite.Choose(t, nil, larger)...) {
		corrected, uncorrected := 0, 0
		m.comparisons(100, func(c *Comparison) {
			corrected += min(wins(c), 1)
			c.setFamily(nil)
			uncorrected += min(wins(c), 1)
		})
		t.Logf("%+v: %d of 100 maps have a winner, and %d without the correction", m, corrected, uncorrected)
		if corrected > 5 || m.seeds > 1 && uncorrected < 20 {
			t.Error("want at most 5, and many more without the correction")
		}
	}
}

// A lead of 30% is 7.3 standard errors of the difference over three seeds. The uncorrected t-test finds 93% of such leads.
func TestMapsFindClearLeads(t *testing.T) {
	for _, m := range []noisyMap{{4, 3, 1, 0.3}, {10, 3, 1, 0.3}, {4, 5, 1, 0.2}, {4, 1, 1, 0.4}} {
		const maps = 10
		found := 0
		m.comparisons(maps, func(c *Comparison) { found += wins(c) })
		cells := maps * m.side * m.side
		if t.Logf("%+v: %d of %d cells have a winner", m, found, cells); 100*found < 85*cells {
			t.Error("want at least 85%")
		}
	}
}

// Each lead has a paired t of 8.7, which is significant by itself, but not as one of four.
func TestOnlySweepsOfSeveralSettingsAreCorrected(t *testing.T) {
	var runs []*result.Result
	for _, keys := range []int{1, 2} {
		for ops, sign := range []float64{1, -1} {
			at := fmt.Sprintf(" keys=%d ops=%d", keys, 1+ops)
			runs = slices.Concat(runs, seeds("a"+at, 1, []float64{100, 100, 100}, within(50)),
				seeds("b"+at, 1, []float64{100 + 8*sign, 100 + 10*sign, 100 + 12*sign}, within(50)))
		}
	}
	whole, line := compare(runs...), compare(runs[:12]...)
	want(t, "2 1", wins(line), len(line.Crossovers()))
	want(t, "0 0 0", wins(whole), len(whole.Crossovers()), wins(whole.Part(runs[:12])))
	want(t, "1 0", len(ConfirmedCrossovers(ByThroughput, runs[:12])), len(ConfirmedCrossovers(ByThroughput, runs)))
}
