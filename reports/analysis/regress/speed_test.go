package regress

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"interleave/reports/result"
)

// TestSpeedOnBusyMachines draws times as a busy machine has them: they vary by a tenth, and
// one process in twenty takes half as long again. It also shows which slowdown is found nine
// times in ten.
func TestSpeedOnBusyMachines(t *testing.T) {
	draw := rand.New(rand.NewPCG(1, 2))
	processes := func(seconds float64) []time.Duration {
		all := make([]time.Duration, 20)
		for i := range all {
			x := seconds * math.Exp(draw.NormFloat64()*0.07)
			if draw.IntN(20) == 0 {
				x *= 1.5
			}
			all[i] = time.Duration(x * float64(time.Second))
		}
		return all
	}
	for _, c := range []struct {
		factor      float64
		least, most int
	}{{1, 0, 10}, {1.05, 0, 100}, {1.1, 0, 700}, {1.18, 900, 1000}} {
		slower := 0
		for range 1000 {
			if s := MeasureSpeed(processes(1), processes(c.factor), nil, nil); s.Slower() {
				slower++
			}
		}
		t.Logf("%v times the time: found %d times in 1000", c.factor, slower)
		if slower < c.least || slower > c.most {
			t.Errorf("%v times the time: found %d times in 1000, want %d to %d", c.factor, slower, c.least, c.most)
		}
	}
}

func TestSlowerAtEachThreshold(t *testing.T) {
	for s, want := range map[Speed]bool{
		{Factor: 1.1, Low: 1.01, known: true}: true, {Factor: 1.09, Low: 1.01, known: true}: false, {Factor: 1.5, Low: 1, known: true}: false,
		{Factor: 3, Low: 2.01, Pairs: 3}: true, {Factor: 3, Low: 2, Pairs: 3}: false, {Factor: 3, Low: 2.01, Pairs: 2}: false,
	} {
		same, other := &Report{}, &Report{Versions: [2]string{"0.6", "0.7"}}
		same.AddSpeed(s, "")
		other.AddSpeed(s, "")
		expect(t, s, []any{same.Worse(), other.Worse(), len(same.Runs)}, []any{want, false, 1})
	}
}

func TestSpeedOfKnownTimes(t *testing.T) {
	events := func(n uint64, values string) []*result.Result {
		return fiveSeeds(func(r *result.Result) { r.Wall, r.ValueDigest = &result.Wall{Events: n}, values })
	}
	s := MeasureSpeed([]time.Duration{10, 20, 30}, []time.Duration{10, 40, 120}, events(10, "a"), events(30, "b"))
	expect(t, "speed", []any{int(s.Old), int(s.New), s.Factor, s.Low, s.High, s.Pairs, s.Events, s.Same}, []any{20, 40, 2.0, 1.0, 4.0, 3, 3.0, false})
	// All signs agree with a probability of 1/128 in seven pairs, and of 1/256 in eight.
	for pairs, want := range map[int]bool{7: false, 8: true} {
		s := MeasureSpeed(make([]time.Duration, pairs), make([]time.Duration, pairs), fiveSeeds(), events(1, ""))
		expect(t, pairs, []any{s.HasInterval(), s.Factor, s.Events, s.Same}, []any{want, 1.0, 0.0, true})
	}
	expect(t, "other events", sameRun(edited(), edited(starving(0.1))), false)
}
