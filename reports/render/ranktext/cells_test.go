package ranktext

import (
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestIntervalOfAShareEndsAtAHundredPercent(t *testing.T) {
	for want, rates := range map[string][]float64{ // order: independent cases
		"(0% to 100.0%)":    {0.3, 0.6},
		"(77.3% to 100.0%)": {0.89, 0.91},
		"±12.7 pp":          {0.49, 0.51},
	} {
		var runs []*result.Result
		for seed, rate := range rates {
			runs = append(runs, fake.WithMetrics("occ", `"ops":1`, seed, [4]float64{100, rate, 1e7, 0}, 0.01))
		}
		if got := prose.Breakable(IntervalText(rank.NewVariant("occ", rank.ByAbortRate, runs))); got != want {
			t.Errorf("abort rates of %v have the interval %s, want %s", rates, got, want)
		}
	}
}
