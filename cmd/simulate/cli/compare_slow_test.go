//go:build slow

package cli

import (
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

const (
	mostSeeds   = 5   // on a side of a comparison
	comparisons = 300 // for each figure
)

// TestAlarms measures how often a comparison does not pass although only the seeds differ, and
// how often it detects a real change. The comparisons draw their seeds from pools of runs. The
// sizes of the changes were chosen for asynchronous log writes.
func TestAlarms(t *testing.T) {
	const (
		steady = "replication=quorum warmup=100ms "
		short  = steady + "protocol=2pl,occ distribution=uniform,zipfian requests=300 "
		quiet  = steady + "protocol=2pl distribution=uniform ops=2 requests=6000 "
		crash  = "protocol=2pl distribution=uniform clients=2 shards=1 ops=2 fsync=10ms duration=8s fault=crash:leader0@1s+6s "
	)
	pools := map[string]runPool{}
	var all outcomes
	for _, c := range []struct {
		name, settings string
		seeds          int
	}{
		{"uncontended", quiet, 60},
		{"contended", steady + "protocol=occ distribution=zipfian keys=1000 ops=4 requests=3000", 60},
		{"uncontended, crash", crash, 60},
		{"contended, crash", "protocol=2pl distribution=zipfian keys=200 ops=4 clients=6 fsync=10ms duration=6s fault=crash:n1@1s+3s", 60},
		{"four short runs", short, 60},
	} {
		pools[c.name] = newRunPool(t, c.seeds, c.settings)
		for _, seeds := range []int{1, 3, mostSeeds} {
			o := pools[c.name].compare(t, pools[c.name], seeds, false)
			t.Logf("no change, %-18s  seeds %d: %3d regression, %3d inconclusive of %d", c.name, seeds, o.regression, o.inconclusive, o.total)
			all = outcomes{all.regression + o.regression, all.inconclusive + o.inconclusive, all.total + o.total}
		}
	}
	t.Logf("no change, in all: %d regression, %d inconclusive of %d", all.regression, all.inconclusive, all.total)
	if all.regression+all.inconclusive > all.total/100 {
		t.Error("want at most 1% of both together")
	}

	p99 := func(r *reports.Result) float64 { return float64(r.Latency.P99NS) }
	outage := func(r *reports.Result) float64 { return float64(r.Availability.UnavailableNS) }
	throughput := func(r *reports.Result) float64 { return r.Throughput }
	for _, c := range []struct {
		name, baseline, settings string
		metric                   func(*reports.Result) float64
		low, high                float64 // of the metric's ratio
		confirmedFrom            int     // seeds that report a regression nine times in ten
		flaggedFrom              int     // seeds that do not pass nine times in ten, if both sides share them
	}{
		{"p99 latency", "uncontended", quiet + "fsync=empirical:500us*200,9500us", p99, 1.9, 2.1, mostSeeds, 1},
		{"outage", "uncontended, crash", crash + "election-timeout=2s", outage, 1.9, 2.1, mostSeeds, 1},
		{"throughput", "four short runs", short + "fsync=lognormal:550us,0.3", throughput, 0.92, 0.96, mostSeeds, mostSeeds},
		{"throughput", "four short runs", short + "fsync=lognormal:650us,0.3", throughput, 0.8, 0.86, 1, 1},
	} {
		changed := newRunPool(t, 30, c.settings)
		old := pools[c.baseline][:len(changed)]
		ratio := changed.sum(c.metric) / old.sum(c.metric)
		if ratio < c.low || ratio > c.high {
			t.Errorf("%s changes by a factor of %.2f, want %v to %v", c.name, ratio, c.low, c.high)
		}
		for _, seeds := range []int{1, mostSeeds} {
			same, other := old.compare(t, changed, seeds, true), old.compare(t, changed, seeds, false)
			t.Logf("%-11s × %.2f, seeds %d: same seeds %3d regression, %3d inconclusive; other seeds %3d, %3d of %d",
				c.name, ratio, seeds, same.regression, same.inconclusive, other.regression, other.inconclusive, comparisons)
			const most = comparisons * 9 / 10
			if seeds >= c.confirmedFrom && same.regression < most || seeds >= c.flaggedFrom && same.regression+same.inconclusive < most {
				t.Error("want a power of 90%")
			}
		}
	}
}

// outcomes counts comparisons by their verdict.
type outcomes struct{ regression, inconclusive, total int }

// runPool holds the runs of many seeds. Each is stored under every name from seed 1 to mostSeeds,
// because a comparison pairs runs by seed.
type runPool [][mostSeeds][]*reports.Result

func newRunPool(t *testing.T, seeds int, settings string) runPool {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("check=false log-writes=async " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	results := make(runPool, seeds)
	for i := range results {
		for _, r := range runs {
			r.Seed = rng.Seed(i + 1)
			result, err := sim.Run(t.Context(), r, sim.Options{})
			if err != nil {
				t.Fatal(err)
			}
			for as := range mostSeeds {
				r.Seed = rng.Seed(as + 1)
				renamed := *result
				if renamed.Spec, err = json.Marshal(r); err != nil {
					t.Fatal(err)
				}
				results[i][as] = append(results[i][as], &renamed)
			}
		}
	}
	return results
}

// compare repeatedly compares random seeds of p with the same or with other seeds of new.
func (p runPool) compare(t *testing.T, new runPool, seeds int, same bool) (o outcomes) {
	t.Helper()
	draw := rand.New(rand.NewPCG(1, 2))
	for ; o.total < comparisons; o.total++ {
		order := draw.Perm(len(p))
		others := order[seeds:]
		if same {
			others = order
		}
		changes, err := reports.Compare(p.sample(order[:seeds]), new.sample(others[:seeds]), 0.05)
		switch {
		case err != nil:
			t.Fatal(err)
		case changes.Worse:
			o.regression++
		case changes.Inconclusive:
			o.inconclusive++
		}
	}
	return o
}

// sample returns the results of some seeds, under the names of the first ones.
func (p runPool) sample(seeds []int) (out []*reports.Result) {
	for as, s := range seeds {
		out = append(out, p[s][as]...)
	}
	return out
}

// sum adds up a metric of the first configuration.
func (p runPool) sum(metric func(*reports.Result) float64) (sum float64) {
	for i := range p {
		sum += metric(p[i][0][0])
	}
	return sum
}
