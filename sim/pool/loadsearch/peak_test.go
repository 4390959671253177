package loadsearch

import (
	"math"
	"math/rand/v2"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// model is a system whose throughput is known exactly. A negative throughput stands for a livelock.
type model func(clients float64) float64

// repairman is the machine-repairman model, solved by mean value analysis.
func repairman(service, think float64) model {
	return func(clients float64) (x float64) {
		queue := 0.0
		for n := 1.0; n <= clients; n++ {
			response := service * (1 + queue)
			x = n / (think + response)
			queue = x * response
		}
		return x
	}
}

// usl is Gunther's universal scalability law, which peaks at sqrt((1-sigma)/kappa) clients.
func usl(sigma, kappa float64) model {
	return func(n float64) float64 { return 100 * n / (1 + sigma*(n-1) + kappa*n*(n-1)) }
}

func peakRun(t *testing.T, settings ...string) *spec.Run {
	t.Helper()
	return &expand(t, settings...)[0]
}

func specOf(t *testing.T, settings ...string) *spec.Spec {
	t.Helper()
	s := spec.New()
	settings = append([]string{"protocol", "2pl", "distribution", "uniform", "clients", "peak"}, settings...)
	for i := 0; i < len(settings); i += 2 {
		if err := s.Set(settings[i], settings[i+1]); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func expand(t *testing.T, settings ...string) []spec.Run {
	t.Helper()
	runs, err := specOf(t, settings...).Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

// search finds the peak of a model whose runs have a relative standard deviation of noise. Latency follows Little's law.
func search(t *testing.T, r *spec.Run, m model, noise float64, seed uint64) (result.Peak, int) {
	t.Helper()
	p, err := NewPeak(r)
	if err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(seed, 1))
	err = Run([]*Search{&p.Search}, func(runs []spec.Run, _ int) (results []*result.Result, _ error) {
		for _, run := range runs {
			res := &result.Result{Verdict: result.VerdictLivelocked, Aborts: map[string]uint64{"deadlock": 1}}
			if x := m(float64(run.Clients)); x >= 0 {
				x *= 1 + noise*random.NormFloat64()
				res = &result.Result{Verdict: result.VerdictOK, Throughput: x, Committed: 2500}
				res.Latency.MeanNS = int64(1e9 * float64(run.Clients) / x)
				res.Latency.P99NS = res.Latency.MeanNS
				if res.Breakdown[wire.PartNetwork] = 1; noise > 0.02 {
					res.Breakdown[wire.PartLockWait] = 4
				}
			}
			results = append(results, res)
		}
		return results, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return p.Outcome(), len(p.Results())
}

func TestPeakOfKnownCurves(t *testing.T) {
	cliff := func(n float64) float64 { return math.Copysign(100*n, 90-n) }
	for i, c := range []struct {
		name      string
		model     model
		subjectTo string
		best      float64 // the highest eligible throughput
		from, to  int     // bounds of the chosen load, without noise
		shape     result.PeakShape
	}{
		{"sharp knee", func(n float64) float64 { return min(100*n, 30_000) }, "", 30_000, 294, 375, result.PeakPlateau},
		{"queueing", repairman(0.001, 0.02), "", 1000, 27, 45, result.PeakPlateau},
		{"thrashing", usl(0.02, 0.0004), "", usl(0.02, 0.0004)(49.5), 35, 60, result.PeakThrashing},
		{"best alone", usl(2, 0.1), "", 100, 1, 1, result.PeakThrashing},
		{"livelock", cliff, "", 9000, 86, 90, result.PeakThrashing},
		{"condition", usl(0.01, 0), "p99 < 15ms", usl(0.01, 0)(50), 47, 50, result.PeakBounded},
		{"loose condition", repairman(0.001, 0.02), "p99 < 100ms", 1000, 27, 45, result.PeakPlateau},
		{"condition on throughput", repairman(0.001, 0.02), "throughput > 500", 1000, 27, 45, result.PeakPlateau},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := peakRun(t)
			r.SubjectTo = c.subjectTo
			peak, runs := search(t, r, c.model, 0, 0)
			budget := 60
			if c.model(MaxLoad/100) < 0 {
				budget += enduranceCommits / 2500
			}
			if peak.Clients < c.from || peak.Clients > c.to || peak.Shape != c.shape || runs > budget {
				t.Errorf("%s at %d clients after %d runs: want %s at %d to %d", peak.Shape, peak.Clients, runs, c.shape, c.from, c.to)
			}
			if !suite.Samples(t, 6, i+4) {
				return
			}
			// The noise is that of a short run under heavy contention. It costs a margin at the bound of a condition.
			const trials = 20
			loss := 0.05
			if c.shape == result.PeakBounded {
				loss = 0.1
			}
			misses := 0
			for seed := range uint64(trials) {
				if peak, _ := search(t, r, c.model, 0.035, seed); c.model(float64(peak.Clients)) < (1-loss)*c.best {
					misses++
				}
			}
			if misses > 1 {
				t.Errorf("%d of %d noisy searches lose over %.0f%%", misses, trials, 100*loss)
			}
		})
	}
}

func TestTransientIsNoPeak(t *testing.T) {
	level := func(load int, throughput float64, truncated bool) estimate {
		return estimate{load: load, seeds: 4, commits: enoughCommits, throughput: throughput, stdErr: 5, truncated: truncated}
	}
	all := estimates{level(64, 1000, false), level(128, 1050, false), level(256, 1100, false), level(512, 1180, true)}
	if best := all[all.best()].load; all.rises() || best != 256 {
		t.Errorf("the best load is %d, and the search goes on: %v; want 256, and an end", best, all.rises())
	}
	if all[3].throughput = 2000; !all.rises() {
		t.Error("the search ends although throughput has nearly doubled")
	}
}

func TestNoPeak(t *testing.T) {
	linear := func(n float64) float64 { return 100 * n }
	for _, c := range []struct {
		name    string
		run     *spec.Run
		model   model
		noise   float64
		shape   result.PeakShape
		clients int
	}{
		{"nothing limits", peakRun(t), linear, 0, result.PeakRising, unlimitedLoad},
		{"conflicts may limit", peakRun(t), linear, 0.021, result.PeakRising, 65_536},
		{"always livelocked", peakRun(t), func(float64) float64 { return -1 }, 0, result.PeakNone, 1},
		{"impossible condition", peakRun(t, "subject-to", "p99 < 1ms"), repairman(0.001, 0.02), 0, result.PeakNone, 1},
	} {
		if peak, _ := search(t, c.run, c.model, c.noise, 1); peak.Shape != c.shape || peak.Clients != c.clients {
			t.Errorf("%s: %s at %d clients: want %s at %d", c.name, peak.Shape, peak.Clients, c.shape, c.clients)
		}
	}
}

func TestEveryZoneHasItsShareOfClients(t *testing.T) {
	peak, _ := search(t, peakRun(t, "network", "five-regions"), usl(0.01, 0.0001), 0, 0)
	for _, p := range peak.Curve {
		if p.Clients%5 != 0 {
			t.Errorf("%d clients in five zones", p.Clients)
		}
	}
}

func TestSearchIgnoresSeedAndLength(t *testing.T) {
	key := func(settings ...string) string {
		p, err := NewPeak(peakRun(t, settings...))
		if err != nil {
			t.Fatal(err)
		}
		return p.Key()
	}
	for _, same := range [][]string{{"seed", "2..9"}, {"requests", "50"}, {"duration", "3s"}, {"precision", "5%"}, {"extend", "none"}} {
		if key(same...) != key() {
			t.Errorf("%v changes the search: %s", same, key(same...))
		}
	}
	for _, other := range [][]string{{"cpus", "1"}, {"subject-to", "p99 < 1s"}} {
		if key(other...) == key() {
			t.Errorf("%v does not change the search", other)
		}
	}
}
