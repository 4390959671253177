package regress

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
)

func TestALowerThresholdIsNoRegression(t *testing.T) {
	over := func(after, rare int64) edit {
		return func(r *result.Result) { r.Starvation.Threshold = &result.Threshold{AfterNS: after, RareDelayNS: rare} }
	}
	for _, c := range []struct {
		name string
		old  edit
		want Assessment
	}{
		{"an inflated threshold", over(3200, 0), DefinitionsDiffer},
		{"no rare delays", over(213, 0), Regression},
		{"the same threshold", over(213, 3200), Regression},
	} {
		rep := compared(t, fiveSeeds(c.old), fiveSeeds(over(213, 3200), starving(0.3)))
		expect(t, c.name, outcomes(rep)["starved share"], c.want)
		expect(t, c.name, rep.Inconclusive(), false)
	}
}

func TestFewerVictimsThatWaitLongerAreATradeOff(t *testing.T) {
	waiting := func(mean, p999, slowest int64) edit {
		return func(r *result.Result) {
			r.Latency.P999NS = p999
			r.Starvation = &result.Starvation{RestartsNS: mean * int64(r.StarvedCount), SlowestNS: slowest}
		}
	}
	for _, c := range []struct {
		name string
		new  edit
		want Assessment
	}{
		{"a longer backoff", waiting(3100, 11000, 23000), TradeOff},
		{"unfinished victims", waiting(3100, 1000, 23000), TradeOff},
		{"the mildest cases are cured", waiting(1500, 2000, 3000), Improvement},
		{"one outlier", waiting(1100, 2000, 9000), Improvement},
	} {
		rep := compared(t, fiveSeeds(starving(0.065), waiting(670, 2000, 3000)), fiveSeeds(starving(0.018), c.new))
		expect(t, c.name, outcomes(rep)["starved share"], c.want)
		expect(t, c.name, rep.Changed[0].Caveats.Has(finding.TradeOff), c.want == TradeOff)
		expect(t, c.name, len(rep.Findings), 0)
	}
}
