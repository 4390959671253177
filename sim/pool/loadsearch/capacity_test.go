package loadsearch

import (
	"math/rand/v2"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/sim/spec"
)

func TestStepNearTheCapacity(t *testing.T) {
	next := func(curve string) []probe { return peakRule{1}.next(curveOf(curve)) }
	want(t, "[{400 1}]", next("100:300,busy=0.3 200:600,busy=0.6"))
	want(t, "[{320 1}]", next("100:400,busy=0.4 200:800,busy=0.8"))
	want(t, "[{250 1}]", next("100:500,busy=0.5 200:1000,busy=1"))
	want(t, "[{400 1}] [{400 1}]", next("100:500 200:1000"), next("200:1000,busy=1"))
	doubles := func(all estimates) bool { return all.step() == 2 }
	boundary(t, doubles, "100:500,busy=0.5 200:?,busy=1", "1031", "1029")
	boundary(t, doubles, "100:500,busy=0.5 200:1000,busy=1,commits=?", "2499", "2500")

	one, five := peakRule{1}.above, peakRule{5}.above
	want(t, "2 3 124 130 512 1300", one(1, 1.25), one(2, 1.25), one(99, 1.25), one(100, 1.25), one(256, 2), one(1024, 1.25))
	want(t, "10 15 800", five(5, 1.25), five(10, 1.25), five(640, 1.25))
	all := curveOf("10:100 30:200 40:500")
	want(t, "150 100 0", all.below(2), all.below(4), all.below(5))
}

func TestWhenTheCapacityIsReached(t *testing.T) {
	reached := estimates.atCapacity
	boundary(t, reached, "50:500,busy=0.5 100:1000,busy=1 ?:1000,busy=1", "125", "124")
	boundary(t, reached, "100:?,busy=0.98 200:1000,busy=1", "981", "979")
	boundary(t, reached, "100:1000,busy=0.9 200:1000,busy=?", "0.971", "0.97")
	boundary(t, reached, "100:1000,busy=1 200:1000,busy=1,error=?", "29", "31")
	boundary(t, reached, "100:1000,busy=1 200:1000,busy=1,commits=?", "5000", "4999")
	// The capacity has risen by 2%, and may do so again.
	boundary(t, reached, "100:1000,busy=1 200:1020,busy=?", "1", "0.99")
	boundary(t, reached, "100:1000,busy=1? 200:1000,busy=1,out=condition", "", ",out=condition")
	boundary(t, func(all estimates) bool { return all.levelAbove(1) }, "50:500,busy=0.5 100:1000,busy=1 125:1000,out=condition?", ",busy=1", "")
	boundary(t, func(all estimates) bool { return all.mayHidePeak(1, 2) }, "50:500 100:900,busy=? 200:1000,busy=1", "0.87", "0.88")
}

// searchOnCPU searches a model in which a commit takes demand seconds of a CPU, and whose runs have 0.8% of noise. It
// returns the true throughput at the chosen load, and the sum of the loads of all runs, with which their cost grows. If blind
// is set, the search cannot predict the capacity, because it does not see the utilization.
func searchOnCPU(t *testing.T, m, demand model, blind bool, seed uint64) (found, cost float64) {
	t.Helper()
	p, err := NewPeak(peakRun(t))
	if err != nil {
		t.Fatal(err)
	}
	if blind {
		p.next = func() []probe {
			all := p.estimates()
			for i := range all {
				all[i].utilization = 0
			}
			return p.rule.next(all.upToFailure())
		}
	}
	// Valid runs would take most of the test's time.
	p.runAt = func(load, i int) (spec.Run, error) { return spec.Run{Clients: load, Seed: rng.Seed(i + 1)}, nil }
	err = Run([]*Search{&p.Search}, executing(func(r spec.Run) *result.Result {
		n := float64(r.Clients)
		cost += n
		noise := 0.008 * rand.New(rand.NewPCG(seed, uint64(r.Seed)*uint64(r.Clients))).NormFloat64()
		res, busy := measured(m(n)*(1+noise), 6000), m(n)*demand(n)
		if busy >= runset.SaturatedUtilization {
			res = measured(res.Throughput, 6000, finding.CPUSaturated)
		}
		res.Resources.Stations = []result.Station{{Kind: result.StationCPU, Utilisation: busy}}
		return res
	}))
	if err != nil {
		t.Fatal(err)
	}
	return m(float64(p.Outcome().Clients)), cost
}

func TestPeakThatAResourceLimits(t *testing.T) {
	fixed := func(float64) float64 { return 0.001 }
	batched := func(n float64) float64 { return 0.001 + 0.01/n }
	// A tenth of the clients use another CPU, which saturates only at ten times the load.
	first, second := repairman(0.001, 0.1), func(n float64) float64 { return min(n, 1000) }
	for _, c := range []struct {
		name          string
		model, demand model
		best          float64
		cost          float64 // the most, relative to that of a blind search
	}{
		{"queueing", repairman(0.001, 0.25), fixed, 1000, 0.8},
		{"sharp knee", func(n float64) float64 { return min(3*n, 1000) }, fixed, 1000, 0.8},
		{"always busy with batches", func(n float64) float64 { return 1 / batched(n) }, batched, 1000, 1},
		{"two groups of clients", func(n float64) float64 { return first(n) + second(n) }, func(n float64) float64 {
			return 0.001 * first(n) / (first(n) + second(n))
		}, 2000, 1},
		{"thrashing before saturation", usl(0.02, 0.0004), func(float64) float64 { return 0.0005 }, usl(0.02, 0.0004)(49.5), 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			const trials = 20
			var found, cost, blindFound, blindCost float64
			for seed := range uint64(trials) {
				x, n := searchOnCPU(t, c.model, c.demand, false, seed)
				found, cost = found+x/trials, cost+n
				x, n = searchOnCPU(t, c.model, c.demand, true, seed)
				blindFound, blindCost = blindFound+x/trials, blindCost+n
			}
			if found < 0.95*c.best || found < 0.99*blindFound {
				t.Errorf("a mean of %.0f/s: want within 5%% of %.0f/s, and within 1%% of a blind search's %.0f/s", found, c.best, blindFound)
			}
			if cost > c.cost*blindCost {
				t.Errorf("the runs cost %.2f times those of a blind search: want at most %v", cost/blindCost, c.cost)
			}
		})
	}
}
