package regress

import (
	"testing"

	"interleave/reports/analysis/settings"
	"interleave/reports/result"
)

// varying returns five runs, in which set gets the factors 0.6, 0.8, 1, 1.2 and 1.4, times scale. Reversed, they pair up with
// other factors, as if a change had altered every random draw.
func varying(scale float64, reversed bool, set func(r *result.Result, factor float64)) []*result.Result {
	runs := fiveSeeds()
	for i, r := range runs {
		if reversed {
			i = 4 - i
		}
		set(r, scale*(0.6+0.2*float64(i)))
	}
	return runs
}

func TestWhichNoisyLossesAreDismissed(t *testing.T) {
	tail := func(r *result.Result, x float64) { r.Latency.P99NS = int64(2000 * x) }
	latency := func(r *result.Result, x float64) { tail(r, x); r.Latency.MeanNS = int64(1000 * x) }
	steadyMedian := func(r *result.Result, x float64) { latency(r, x); r.Latency.P50NS = 500 }
	throughput := func(r *result.Result, x float64) { r.Throughput = 1000 / x }
	for name, c := range map[string]struct {
		set          func(*result.Result, float64)
		inconclusive bool
	}{
		"only the tail is noisy":  {tail, false},
		"the mean is noisy too":   {latency, true},
		"the median is steady":    {steadyMedian, false},
		"the throughput is noisy": {throughput, true},
	} {
		rep := compared(t, varying(1, false, c.set), varying(1.15, true, c.set))
		expect(t, name, []bool{rep.Worse(), rep.Inconclusive()}, []bool{false, c.inconclusive})
	}
	for seeds, want := range map[int]bool{2: true, 3: false} {
		old, new := varying(1, false, tail)[:seeds], varying(1.15, false, tail)[:seeds]
		new[0].Latency, new[1].Latency = new[1].Latency, new[0].Latency
		expect(t, seeds, compared(t, old, new).Inconclusive(), want)
	}
}

func TestTheMedianShowsWhatANoisyMeanHides(t *testing.T) {
	side := func(median int64) func(*result.Result, float64) {
		return func(r *result.Result, x float64) { r.Latency.MeanNS, r.Latency.P50NS = int64(1000*x), median }
	}
	old, new := varying(1, false, side(500)), varying(1.2, true, side(600))
	expect(t, "assessments", outcomes(compared(t, old, new)), map[string]Assessment{"mean latency": TooFewSeeds, "p50 latency": Regression})

	tolerance, _ := ParseTolerance("mean=30%")
	expect(t, "its tolerance", tolerance.Of(medianLatency), 0.3)
}

func TestOneElectionDecidesNothing(t *testing.T) {
	elected := func(ns int64) edit {
		return crashed(result.Availability{Failovers: []result.Failover{{DurationNS: ns}}})
	}
	old, luckier := fiveSeeds(elected(2e9)), fiveSeeds(elected(1e9), rate(1100))
	for seeds, want := range map[int]bool{1: true, 5: false} {
		expect(t, seeds, compared(t, old[:seeds], luckier[:seeds]).Inconclusive(), want)
	}
	expect(t, "identical runs", compared(t, old[:1], old[:1]).Inconclusive(), false)
}

func TestWhenAnotherVersionMayBeTheCause(t *testing.T) {
	run := func(version, fsync string, throughput float64, given ...string) *result.Result {
		r := plainRun("protocol 2pl fsync " + fsync)
		withError(1)(r)
		r.Version, r.Throughput = version, throughput
		r.Record = &settings.Record{Given: given}
		return r
	}
	old := []*result.Result{run("0.11.0", "1ms", 1000)}
	regressed, inconclusive := []bool{true, false}, []bool{false, true}
	for name, c := range map[string]struct {
		new  *result.Result
		want []bool
	}{
		"an edit":           {run("0.13.0", "2ms", 900, "fsync"), regressed},
		"another default":   {run("0.13.0", "2ms", 900), inconclusive},
		"the same settings": {run("0.13.0", "1ms", 900, "fsync"), inconclusive},
		"a patch release":   {run("0.11.1", "1ms", 900), regressed},
		"a tolerated loss":  {run("0.13.0", "1ms", 960), []bool{false, false}},
	} {
		rep := compared(t, old, []*result.Result{c.new})
		expect(t, name, []bool{rep.Worse(), rep.Inconclusive()}, c.want)
	}
}
