package audit

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

func TestRecovery(t *testing.T) {
	type phase struct{ to, step int } // one completion every step
	two := func(first, second int) Disruptions {
		return Disruptions{Faults: append(crash(first, first+400).Faults, crash(second, second+400).Faults...)}
	}
	const never = -1
	for _, c := range []struct {
		name           string
		faults         Disruptions
		phases         []phase // after one completion a millisecond until 1 s
		time, degraded int
		at             []int
	}{
		{"no effect", crash(1000, 2000), []phase{{8000, 1}}, 0, 0, nil},
		{"outage", crash(1000, 2000), []phase{{2500, 1500}, {8000, 1}}, 1500, 0, []int{2500}},
		{"slowdown", slow(1000, 3000), []phase{{3000, 2}, {8000, 1}}, 2000, 2000, []int{3000}},
		{"outage, then half the throughput", crash(1000, 2000), []phase{{2000, 1000}, {4000, 2}, {8000, 1}}, 3000, 2000, []int{4000}},
		{"dip long after the fault", crash(1000, 2000), []phase{{2000, 1000}, {5000, 1}, {5400, 4}, {8000, 1}}, 1000, 0, []int{2000}},
		{"retransmissions", slow(1000, 8000), []phase{{1050, 50}, {6000, 1}, {6050, 50}, {8000, 1}}, 0, 0, nil},
		{"isolated drop in a long fault", slow(1000, 8000), []phase{{6000, 1}, {6300, 300}, {8000, 1}}, 300, 300, []int{6300}},
		{"never", crash(1000, 2000), []phase{{8000, 2}}, never, 7000, nil},
		{"separate faults", two(1000, 2000), []phase{{1500, 500}, {2000, 1}, {3000, 1000}, {8000, 1}}, 1000, 0, []int{1500, 3000}},
		{"second fault during the outage", two(1000, 1500), []phase{{3000, 2000}, {8000, 1}}, 2000, 0, []int{3000}},
	} {
		s, from := newScript(), 1000
		s.steady(0, 0, 0, from, 1)
		for _, p := range c.phases {
			s.steady(0, 0, from, p.to, p.step)
			from = p.to
		}
		outages, _ := s.Outages(c.faults, ms(8000))
		got := s.Recovery(Interval{0, ms(8000)}, c.faults, outages)
		near := func(d time.Duration, want int) bool { return (d - ms(want).Sub(0)).Abs() <= 3*time.Millisecond }
		if !got.Conclusive || math.Abs(got.Baseline-1000) > 2 || got.Recovered != (c.time != never) || got.LastingLoss == got.Recovered ||
			got.Recovered && !near(got.Time, c.time) || !near(got.Degraded, c.degraded) {
			t.Errorf("%s: %+v, want %d ms to recover and %d ms degraded", c.name, got, c.time, c.degraded)
		}
		if !slices.EqualFunc(got.At, c.at, func(at event.Time, want int) bool { return near(at.Sub(0), want) }) {
			t.Errorf("%s: recovered at %v, want %v ms", c.name, got.At, c.at)
		}
	}
}

// poisson returns a Service with 8 s of completions, in bursts that arrive at random.
func poisson(seed rng.Seed, burst int, rate func(event.Time) float64) *Service {
	s, random := NewService(1, 0), seed.Stream("completions")
	for at := event.Time(0); at < ms(8000); at = at.Add(time.Duration(-math.Log(1-random.Float64()) * float64(burst) / rate(at) * 1e9)) {
		for range burst {
			s.completions.add(at)
		}
	}
	return s
}

func TestRecoveryUnderNoise(t *testing.T) {
	const seeds = 10
	for _, c := range []struct {
		name                     string
		fault                    Disruptions
		burst                    int
		normal, during           float64
		leastDrops, leastNoDrops int
	}{
		{"harmless", slow(1000, 3000), 1, 300, 300, 0, seeds},
		{"harmless, with bursts", slow(1000, 3000), 20, 1000, 1000, 0, seeds / 2},
		{"harmless, after 30 completions", slow(100, 3000), 1, 300, 300, 0, 1},
		{"slowdown", slow(1000, 3000), 1, 1000, 500, seeds, 0},
		{"slowdown, with bursts", slow(2000, 4000), 10, 2000, 200, seeds - 2, 0},
	} {
		drops, noDrops, fault := 0, 0, c.fault.Faults[0]
		for seed := range rng.Seed(seeds) {
			got := poisson(seed, c.burst, func(t event.Time) float64 {
				if fault.contains(t) {
					return c.during
				}
				return c.normal
			}).Recovery(Interval{0, ms(8000)}, c.fault, nil)
			switch {
			case got.LastingLoss || got.Time > 0 && (c.leastDrops == 0 || (got.Time-fault.Length()).Abs() > 400*time.Millisecond):
				t.Errorf("%s, seed %d: %+v", c.name, seed, got)
			case got.Time > 0:
				drops++
			case got.Conclusive:
				noDrops++
			}
		}
		if drops < c.leastDrops || noDrops < c.leastNoDrops {
			t.Errorf("%s: a drop with %d seeds, none with %d", c.name, drops, noDrops)
		}
	}
}

// Under contention, throughput falls for a while after the start, with or without a fault.
func TestInitialTransientIsNoBaseline(t *testing.T) {
	s := poisson(1, 1, func(t event.Time) float64 { return 1000 + 2000*math.Exp(-t.Sub(0).Seconds()/0.1) })
	for at, conclusive := range map[int]bool{5: false, 200: false, 2000: true} {
		if got := s.Recovery(Interval{0, ms(8000)}, crash(at, at+1), nil); got.Conclusive != conclusive || got.Time > 0 || got.LastingLoss {
			t.Errorf("fault at %d ms: %+v", at, got)
		}
	}
}

// A drop that stays above RecoveredShare has no time to recover, but it has a size.
func TestShallowDrop(t *testing.T) {
	for step, want := range map[int]float64{3: 0, 4: 0.25} {
		s, faults := newScript(), slow(1200, 3600)
		s.steady(0, 0, 0, 1200, 3)
		s.steady(0, 0, 1200, 3600, step)
		s.steady(0, 0, 3600, 6000, 3)
		if got := s.Recovery(Interval{0, ms(6000)}, faults, nil); got.Time != 0 || math.Abs(got.Loss-want) > 0.01 {
			t.Errorf("%+v, want a loss of %v", got, want)
		}
	}
}
