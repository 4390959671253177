//go:build long

package cli

import (
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

const (
	mostSeeds   = 5   // on a side of a comparison
	comparisons = 300 // for each figure
)

// TestAlarms measures how often a comparison does not pass although only the seeds differ, and
// how often it detects a real change. The comparisons draw their seeds from pools of runs.
func TestAlarms(t *testing.T) {
	const (
		steady = "replication=quorum warmup=100ms "
		short  = steady + "protocol=2pl,occ distribution=uniform,zipfian requests=300 "
		quiet  = steady + "protocol=2pl distribution=uniform ops=2 requests=6000 "
		zones  = "replication=quorum distribution=uniform ops=4 leaders=hub warmup=1500ms requests=1500 clients=8 client-zones=hub:7+far:1 "
		near   = "network=rtt:hub=0.3/60;far=60/0.3 "
		crash  = "protocol=2pl distribution=uniform clients=2 shards=1 ops=2 fsync=10ms duration=8s fault=crash:leader0@1s+6s "
	)
	pools := map[string]runPool{}
	var all [mostSeeds + 1]outcomes // by the number of seeds
	for _, c := range []struct {
		name, settings string
		seeds          int
	}{
		{"uncontended", quiet, 60},
		{"contended", steady + "protocol=occ distribution=zipfian keys=1000 ops=4 requests=3000", 60},
		{"uncontended, crash", crash, 60},
		{"contended, crash", "protocol=2pl distribution=zipfian keys=200 ops=4 clients=6 fsync=10ms duration=6s fault=crash:n1@1s+3s", 60},
		{"four short runs", short, 60},
		{"a small zone", zones + near + "protocol=2pl", 60},
		{"a starving zone", zones + near + "protocol=occ keys=5000", 60},
	} {
		pools[c.name] = newRunPool(t, c.seeds, c.settings)
		for _, seeds := range []int{1, 3, mostSeeds} {
			for _, how := range []pairing{redrawn, unpaired} {
				o := pools[c.name].compare(t, pools[c.name], seeds, how)
				t.Logf("no change, %-18s  %-8s seeds %d: %3d regression, %3d inconclusive of %d", c.name, how, seeds, o.regression, o.inconclusive, o.total)
				all[seeds] = outcomes{all[seeds].regression + o.regression, all[seeds].inconclusive + o.inconclusive, all[seeds].total + o.total}
			}
		}
	}
	for _, seeds := range []int{1, 3, mostSeeds} {
		o := all[seeds]
		t.Logf("no change, in all, seeds %d: %d regression, %d inconclusive of %d", seeds, o.regression, o.inconclusive, o.total)
		// Fewer seeds often cannot dismiss a loss.
		if o.regression > o.total/100 || seeds == mostSeeds && o.inconclusive > o.total/50 {
			t.Error("want at most 1% of regressions and, with five seeds, 2% of inconclusive comparisons")
		}
	}

	// A loss just above the tolerance is detected with 90% power only under asynchronous log writes.
	const async, beyond = short + "log-writes=async ", mostSeeds + 1
	pools["async"] = newRunPool(t, 30, async)
	p99 := func(r *reports.Result) float64 { return float64(r.Latency.P99NS) }
	outage := func(r *reports.Result) float64 { return float64(r.Availability.UnavailableNS) }
	farP99 := func(r *reports.Result) float64 { return float64(r.MeasuredClass("zone:far").Latency.P99NS) }
	throughput := func(r *reports.Result) float64 { return r.Throughput }
	for _, c := range []struct {
		name, baseline, settings string
		metric                   func(*reports.Result) float64
		low, high                float64 // of the metric's ratio
		confirmedFrom            int     // seeds that report a regression nine times in ten
		flaggedFrom              int     // seeds that do not pass nine times in ten, if both sides share them
	}{
		{"p99 latency", "uncontended", quiet + "fsync=empirical:500us*200,16000us", p99, 1.9, 2.1, mostSeeds, 1},
		{"zone's p99", "a small zone", zones + "protocol=2pl network=rtt:hub=0.3/150;far=150/0.3", farP99, 1.5, 3, mostSeeds, 1},
		{"outage", "uncontended, crash", crash + "election-timeout=2s", outage, 1.9, 2.1, mostSeeds, 1},
		{"throughput", "four short runs", short + "fsync=lognormal:550us,0.3", throughput, 0.92, 0.96, beyond, beyond},
		{"async", "async", async + "fsync=lognormal:550us,0.3", throughput, 0.92, 0.96, mostSeeds, mostSeeds},
		{"throughput", "four short runs", short + "fsync=lognormal:650us,0.3", throughput, 0.8, 0.86, 1, 1},
	} {
		changed := newRunPool(t, 30, c.settings)
		old := pools[c.baseline][:len(changed)]
		ratio := changed.sum(c.metric) / old.sum(c.metric)
		if ratio < c.low || ratio > c.high {
			t.Errorf("%s changes by a factor of %.2f, want %v to %v", c.name, ratio, c.low, c.high)
		}
		for _, seeds := range []int{1, mostSeeds} {
			same, other, apart := old.compare(t, changed, seeds, paired), old.compare(t, changed, seeds, redrawn), old.compare(t, changed, seeds, unpaired)
			t.Logf("%-11s × %.2f, seeds %d: paired %3d regression, %3d inconclusive; redrawn %3d, %3d; unpaired %3d, %3d of %d", c.name, ratio, seeds,
				same.regression, same.inconclusive, other.regression, other.inconclusive, apart.regression, apart.inconclusive, comparisons)
			const most = comparisons * 9 / 10
			if seeds >= c.confirmedFrom && same.regression < most || seeds >= c.flaggedFrom && same.regression+same.inconclusive < most {
				t.Error("want a power of 90%")
			}
		}
	}
}

// outcomes counts comparisons by their verdict.
type outcomes struct{ regression, inconclusive, total int }

// pairing says how the seeds of two sides are related.
type pairing int

const (
	paired   pairing = iota // they are the same
	redrawn                 // they have the same names, but other random draws, as after a refactoring
	unpaired                // they differ
)

func (p pairing) String() string { return []string{"paired", "redrawn", "unpaired"}[p] }

// runPool holds the runs of many seeds. Each is stored under every name that the seeds of a comparison
// may have, because it pairs runs by those.
type runPool [][2 * mostSeeds][]*reports.Result

func newRunPool(t *testing.T, seeds int, settings string) runPool {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("check=false " + settings) {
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
			for as := range results[i] {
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
func (p runPool) compare(t *testing.T, new runPool, seeds int, how pairing) (o outcomes) {
	t.Helper()
	draw := rand.New(rand.NewPCG(1, 2))
	for ; o.total < comparisons; o.total++ {
		order := draw.Perm(len(p))
		others, firstName := order[seeds:], 0
		if how == paired {
			others = order
		} else if how == unpaired {
			firstName = seeds
		}
		changes, err := reports.Compare(p.sample(order[:seeds], 0), new.sample(others[:seeds], firstName), 0.05)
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

// sample returns the results of some seeds, under consecutive names from the index firstName on.
func (p runPool) sample(seeds []int, firstName int) (out []*reports.Result) {
	for as, s := range seeds {
		out = append(out, p[s][firstName+as]...)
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
