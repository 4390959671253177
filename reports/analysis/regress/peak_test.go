package regress

import (
	"math"
	"testing"

	"interleave/reports/result"
)

func point(clients int, throughput float64, p99 int64) result.LoadPoint {
	return result.LoadPoint{Clients: clients, Throughput: throughput, P99NS: p99}
}

func excluded(clients int) result.LoadPoint {
	return result.LoadPoint{Clients: clients, Throughput: 5000, Excluded: result.LoadCondition}
}

func TestErrorOfTheChoiceOfALoad(t *testing.T) {
	// From 10 to 40 clients, throughput grows with the square root of the load, and latency with its square.
	faster := peakAt(40, point(10, 500, 125), point(40, 1000, 2000))
	stoppedAt := func(clients int) edit { return peakAt(10, point(10, 490, 1), point(11, 500, 1), excluded(clients)) }
	for name, c := range map[string]struct {
		slower []*result.Result
		want   float64
	}{
		"shortfall":           {fiveSeeds(stoppedAt(41)), 0.02},
		"no curve":            {fiveSeeds(peakAt(10)), 0},
		"no chosen point":     {fiveSeeds(peakAt(10, point(11, 500, 1))), 0},
		"chosen but excluded": {fiveSeeds(peakAt(10, point(5, 1, 1), excluded(10)), p99(125)), 0},
		"fixed load":          {fiveSeeds(), 0},
		"another condition":   {fiveSeeds(stoppedAt(41), func(r *result.Result) { r.Peak.SubjectTo = "p99 < 1s" }), 0},
		"on the same curve":   {fiveSeeds(stoppedAt(40), p99(125)), 0.5},
		"half the latency":    {fiveSeeds(stoppedAt(40), p99(1000)), 1 - math.Sqrt(0.5)},
		"higher latency":      {fiveSeeds(stoppedAt(40), p99(3000)), 0},
		"latency is untested": {fiveSeeds(stoppedAt(40))[:1], 0.5},
	} {
		other := fiveSeeds(faster)[:len(c.slower)]
		expect(t, name, []float64{choiceError(zip(other, c.slower), true), choiceError(zip(c.slower, other), false)}, []float64{c.want, c.want})
	}
	// Each latency is known to ±10%, so the logarithm of their ratio may be this large.
	gap, noise := 2.306*math.Sqrt2*math.Log(1.1)/2.09302, withError(200/2.09302)
	expect(t, "uncertain latency", choiceError([]pair{{edited(faster, noise), edited(stoppedAt(40), noise)}}, true), 1-math.Exp(-gap/2))
}

func TestSlopesOfACurve(t *testing.T) {
	for from, want := range map[result.LoadPoint][]float64{
		point(15, 450, 225): {0.5, 1}, point(40, 100, 400): {1, 2}, point(41, 900, 400): {1, 0},
		point(15, 1000, 450): {0, 0.5}, point(15, 0, 225): {1, 0}, point(15, 450, 0): {1, 0},
	} {
		throughput, latency := slopesBelow(&result.Peak{Clients: 60, Curve: []result.LoadPoint{from, point(60, 900, 900)}}, 50)
		expect(t, from, []float64{throughput, latency}, want)
	}
}

func TestAllowanceReducesTheTestedLoss(t *testing.T) {
	for share, shift := range map[float64]float64{0: -50, 0.25: -25, 0.26: -24, 0.6: 0} {
		c := moved(rateMetric, 100, 50, 50, func(c *Change) { c.sustained = true })
		c.allowFor(share)
		expect(t, share, []any{c.shift, c.HalfWidth(), c.sustained, c.ExplainedByLoad()}, []any{shift, 2.2281 + 100*share, share == 0, share > 0.25})
	}
}

func TestWhatChangesAPeak(t *testing.T) {
	none := func(r *result.Result) { r.Peak.Shape = result.PeakNone }
	for i, c := range []struct {
		edit                 edit
		changed, moved, lost bool
	}{
		{rate(1), false, false, false},
		{peakAt(9), true, true, false},
		{none, true, false, true},
		{func(r *result.Result) { none(r); r.Verdict = result.VerdictIsolation }, true, false, false},
		{func(r *result.Result) { r.Peak.Limit = result.LimitStage }, true, false, false},
		{func(r *result.Result) { r.Peak.Resource = "cpu" }, true, false, false},
		{func(r *result.Result) { r.Peak = nil }, true, true, false},
	} {
		p := pair{edited(peakAt(8)), edited(peakAt(8), c.edit)}
		expect(t, i, []bool{loadChangeOf(p) != nil, p.loadMoved(), p.lostPeak(), p.followsPeak("warmup")}, []bool{c.changed, c.moved, c.lost, c.moved})
	}
	expect(t, "lost", kinds(compared(t, fiveSeeds(peakAt(8)), fiveSeeds(peakAt(8), none)).Findings), []FindingKind{NoPeak})
	expect(t, "never found", compared(t, fiveSeeds(peakAt(8), none), fiveSeeds(peakAt(8), none)).Worse(), false)
}
