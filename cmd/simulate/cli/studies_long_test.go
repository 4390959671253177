//go:build long

package cli

import (
	"fmt"
	"math"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// outcome is the figures of a study.
type outcome struct {
	t *testing.T
	*overview.Overview
}

// entry is a protocol's under a setting, which titles name like this: "mpl 25".
func (o outcome) entry(protocol, under string) *overview.Entry {
	o.t.Helper()
	for i := range o.Scenes {
		if s := &o.Scenes[i]; s.Title == under || s.Title == under+" keys" {
			for j := range s.Entries {
				if s.Entries[j].Name == protocol {
					return o.steady(&s.Entries[j], under)
				}
			}
		}
	}
	o.t.Fatalf("there is no %s under %q", protocol, under)
	return nil
}

// steady returns e, and fails the test if a claim would rest on runs that the report doubts.
func (o outcome) steady(e *overview.Entry, under string) *overview.Entry {
	o.t.Helper()
	if e.Unsteady {
		o.t.Errorf("%s under %q is not in steady state: %s", e.Name, under, e.Runs[0].Notes)
	}
	return e
}

func (o outcome) rate(protocol, under string) float64 {
	o.t.Helper()
	return o.entry(protocol, under).Throughput.Mean
}

// p99 is that of a class, in milliseconds.
func (o outcome) p99(protocol, class string) float64 {
	o.t.Helper()
	return o.entry(protocol, "").Class(class).P99NS.Mean / 1e6
}

// change is how many times as much a protocol commits under one setting as under another.
func (o outcome) change(protocol, from, to string) float64 {
	o.t.Helper()
	return o.rate(protocol, to) / o.rate(protocol, from)
}

// peak is the most that a protocol commits under any setting whose title has this part.
func (o outcome) peak(protocol, part string) float64 {
	var best *overview.Entry
	for i := range o.Scenes {
		for j := range o.Scenes[i].Entries {
			if e := &o.Scenes[i].Entries[j]; e.Name == protocol && strings.Contains(o.Scenes[i].Title, part) {
				if best == nil || e.Throughput.Mean > best.Throughput.Mean {
					best = e
				}
			}
		}
	}
	if best == nil {
		o.t.Fatalf("there is no %s under %q", protocol, part)
	}
	return o.steady(best, part).Throughput.Mean
}

// least and most are over protocols.
func least(of func(protocol string) float64, protocols ...string) float64 {
	n := math.Inf(1)
	for _, p := range protocols {
		n = min(n, of(p))
	}
	return n
}

func most(of func(protocol string) float64, protocols ...string) float64 {
	return -least(func(p string) float64 { return -of(p) }, protocols...)
}

// claim is what an answer says, and between what the figure must be that it speaks of.
type claim struct {
	says     string
	from, to float64
	figure   func(o outcome) float64
}

var manyCore = []string{"2pl", "2pl-nowait", "2pl-waitdie", "to", "mvto", "occ"}

// checked is a set of claims from a study's answer, and the runs that support them.
type checked struct {
	study   string
	variant string // flags that the answer quotes; a --spec among them replaces the study's
	subset  string // flags that skip runs the claims do not need
	claims  []claim
}

// courseRatio is the throughput of a scheme in cmsc624, as a multiple of 1,000 txn/s.
func (o outcome) courseRatio(scheme, test, duration string) float64 {
	o.t.Helper()
	name := map[string]string{"occ": "occ retry=immediate", "mvto": "mvto retry=adaptive"}[scheme]
	if name == "" {
		name = "calvin epoch=1µs, locks=" + scheme + " retry=immediate"
	}
	return o.rate(name, "workload-param test="+test+", txn-time="+duration) / 1000
}

const (
	contendedWrites = "high-contention-read-write-10"
	courseSubset    = "--protocol calvin,occ,mvto --workload-param txn-time=1ms,mixed --workload-param " +
		"test=low-contention-read-write-5,high-contention-read-only-30,high-contention-mixed," + contendedWrites
)

// meanOf is the mean of a figure over a protocol's seeds.
func (o outcome) meanOf(protocol string, figure func(*reports.Result) float64) (mean float64) {
	o.t.Helper()
	runs := o.entry(protocol, "").Runs
	for _, r := range runs {
		mean += figure(r) / float64(len(runs))
	}
	return mean
}

// p999 is in milliseconds.
func (o outcome) p999(protocol string) float64 {
	o.t.Helper()
	return o.meanOf(protocol, func(r *reports.Result) float64 { return float64(r.Latency.P999NS) / 1e6 })
}

// ofSilo is a throughput in the study starvation, as a fraction of silo's with the fixed delay.
func (o outcome) ofSilo(protocol string) float64 {
	o.t.Helper()
	return o.rate(protocol, "") / o.rate("silo retry=fixed", "")
}

// bambooOver is bamboo's throughput in the study hot-row, as a multiple of another protocol's.
func (o outcome) bambooOver(protocol, position string) float64 {
	o.t.Helper()
	under := "workload-param position=" + position
	return o.rate("bamboo", under) / o.rate(protocol, under)
}

var studies = []checked{
	{"starvation", "", "", []claim{
		{"silo's 51 ms", 50, 53, func(o outcome) float64 { return o.p999("silo retry=fixed") }},
		{"to 9.5 ms", 9.3, 9.7, func(o outcome) float64 { return o.p999("polaris retry=fixed") }},
		{"about 6% less throughput", 0.92, 0.96, func(o outcome) float64 { return o.ofSilo("polaris retry=fixed") }},
		{"reaches 5.4 ms", 5.2, 5.6, func(o outcome) float64 { return o.p999("2pl-woundwait retry=fixed") }},
		{"for 35% less", 0.63, 0.67, func(o outcome) float64 { return o.ofSilo("2pl-woundwait retry=fixed") }},
		{"does not shorten silo's tail", 1, 1.5, func(o outcome) float64 { return o.p999("silo retry=exponential") / o.p999("silo retry=fixed") }},
		{"17% of its throughput", 0.81, 0.85, func(o outcome) float64 { return o.ofSilo("silo retry=exponential") }},
		{"lengthens the other two tails", 1.5, 3, func(o outcome) float64 {
			return least(func(p string) float64 { return o.p999(p+" retry=exponential") / o.p999(p+" retry=fixed") }, "polaris", "2pl-woundwait")
		}},
		{"under a tenth as many", 0, 0.1, func(o outcome) float64 {
			return o.entry("polaris retry=fixed", "").Starved.Mean / o.entry("silo retry=fixed", "").Starved.Mean
		}},
		{"more of them exceed", 1.5, 3, func(o outcome) float64 {
			late := func(protocol string) float64 {
				share, _ := metric.Mean(result.KnownMetrics().MustParse("late_overall"), o.entry(protocol+" retry=fixed", "").Runs)
				return share
			}
			return late("polaris") / late("silo")
		}},
	}},
	{"hot-row", "", "", []claim{
		{"15 times the throughput", 14.5, 15.5, func(o outcome) float64 { return o.bambooOver("2pl-woundwait", "0") }},
		{"1.2 times with it", 1.15, 1.25, func(o outcome) float64 { return o.bambooOver("2pl-woundwait", "1") }},
		{"within 6% of the upper bound", 0.94, 1, func(o outcome) float64 {
			return least(func(at string) float64 { return o.bambooOver("none (upper bound)", at) }, "0", "0.4", "0.8", "1")
		}},
		{"under 1%", 0, 0.01, func(o outcome) (widest float64) {
			for _, s := range o.Scenes {
				for _, e := range s.Entries {
					widest = max(widest, e.Throughput.Half/e.Throughput.Mean)
				}
			}
			return widest
		}},
	}},
	{"hot-row", "--fsync 50us", "--protocol 2pl-woundwait,bamboo", []claim{
		{"2.3 times with the row first", 2.25, 2.35, func(o outcome) float64 { return o.bambooOver("2pl-woundwait", "0") }},
	}},
	{"cmsc624", "", courseSubset, []claim{
		{"one transaction per duration", 0.99, 1.01, func(o outcome) float64 { return o.courseRatio("shard", contendedWrites, "1ms") }},
		{"and the others 8", 7.9, 8.1, func(o outcome) float64 {
			return least(func(s string) float64 { return o.courseRatio(s, "low-contention-read-write-5", "1ms") }, "exclusive", "shared", "occ", "mvto")
		}},
		{"is serial with 30 of 100 rows", 0.99, 1.01, func(o outcome) float64 {
			return o.courseRatio("exclusive", "high-contention-read-only-30", "1ms")
		}},
		{"OCC reaches 1.8 times", 1.75, 1.85, func(o outcome) float64 { return o.courseRatio("occ", contendedWrites, "1ms") }},
		{"locking 1.4", 1.35, 1.45, func(o outcome) float64 { return o.courseRatio("shared", contendedWrites, "1ms") }},
		{"no significant difference between them", 0, 1, func(o outcome) float64 {
			const scene = "workload-param test=" + contendedWrites + ", txn-time=mixed"
			a, b := o.entry("calvin epoch=1µs, locks=shared retry=immediate", scene).Throughput, o.entry("occ retry=immediate", scene).Throughput
			return max(a.Mean-b.Mean, b.Mean-a.Mean) / (a.Half + b.Half)
		}},
		{"MVCC is best", 1.5, 2.5, func(o outcome) float64 {
			rate := func(s string) float64 { return o.courseRatio(s, "high-contention-mixed", "1ms") }
			return rate("mvto") / most(rate, "shard", "exclusive", "shared", "occ")
		}},
	}},
	{"victims", "", "", []claim{
		{"about 120 ms under wound-wait", 111, 130, func(o outcome) float64 { return o.p99("2pl-woundwait", "long") }},
		{"at about 400 ms", 380, 420, func(o outcome) float64 { return o.p99("2pl victim=youngest", "long") }},
		{"youngest is the best victim policy", 0, 0.9, func(o outcome) float64 {
			return o.p99("2pl victim=youngest", "long") / least(func(p string) float64 { return o.p99("2pl victim="+p, "long") }, "oldest", "fewest-locks", "least-work", "spare-hit")
		}},
		{"oldest takes over 2 s", 2000, 4000, func(o outcome) float64 { return o.p99("2pl victim=oldest", "long") }},
	}},
	{"victims", "--spec limited --mpl 100 --protocol 2pl,2pl-woundwait --param 2pl.victim=youngest --param 2pl.victim=oldest", "", []claim{
		{"oldest doubles the p99 of youngest", 1.8, 2.3, func(o outcome) float64 {
			return o.entry("2pl victim=oldest", "").P99NS.Mean / o.entry("2pl victim=youngest", "").P99NS.Mean
		}},
		{"wound-wait has no advantage", 0.97, 1.2, func(o outcome) float64 {
			return o.entry("2pl-woundwait", "").P99NS.Mean / o.entry("2pl victim=youngest", "").P99NS.Mean
		}},
	}},
	{"backoff", "", "", []claim{
		{"a fixed 1 ms delay gives the highest throughput", 1, 2, func(o outcome) float64 {
			return o.rate("2pl-nowait retry=fixed", "cpus 1") / most(func(p string) float64 { return o.rate("2pl-nowait retry="+p, "cpus 1") }, "immediate", "exponential", "adaptive")
		}},
		{"a fixed 1 ms delay gives the highest throughput", 1, 2, func(o outcome) float64 {
			return o.rate("2pl-nowait retry=fixed", "cpus 4") / most(func(p string) float64 { return o.rate("2pl-nowait retry="+p, "cpus 4") }, "immediate", "exponential", "adaptive")
		}},
		{"immediate retry is worst with one CPU", 0, 1, func(o outcome) float64 {
			return o.rate("2pl-nowait retry=immediate", "cpus 1") / least(func(p string) float64 { return o.rate("2pl-nowait retry="+p, "cpus 1") }, "fixed", "exponential", "adaptive")
		}},
	}},
	{"backoff", "--spec infinite --protocol 2pl-nowait --mpl 100 --retry fixed,adaptive --backoff 100ms", "", []claim{
		{"more than doubles the throughput", 2, 3, func(o outcome) float64 {
			return o.rate("2pl-nowait retry=adaptive", "") / o.rate("2pl-nowait retry=fixed", "")
		}},
	}},
	{"infinite", "", "", []claim{
		{"Blocking is best up to a multiprogramming level of 25", 1, 2, func(o outcome) float64 {
			return least(func(p string) float64 { return o.rate("2pl", p) / max(o.rate("2pl-nowait", p), o.rate("occ", p)) }, "mpl 5", "mpl 10", "mpl 25")
		}},
		{"thrashes beyond 50", 0, 0.8, func(o outcome) float64 { return o.change("2pl", "mpl 50", "mpl 100") }},
		{"2pl-nowait levels off", 0.95, 1.05, func(o outcome) float64 { return o.change("2pl-nowait", "mpl 50", "mpl 200") }},
		{"At level 200, occ leads", 1, 2, func(o outcome) float64 {
			return o.peak("occ", "mpl 200") / max(o.peak("2pl", "mpl 200"), o.peak("2pl-nowait", "mpl 200"))
		}},
		{"with 55 txn/s", 54.5, 55.5, func(o outcome) float64 { return o.rate("occ", "mpl 200") }},
	}},
	{"infinite", "--protocol occ --retry immediate", "--mpl 200", []claim{
		{"it reaches 85", 84.5, 85.5, func(o outcome) float64 { return o.peak("occ", "") }},
	}},
	{"limited", "", "", []claim{
		{"Blocking is best at every multiprogramming level", 1, 2, func(o outcome) float64 {
			return least(func(p string) float64 { return o.rate("2pl", p) / max(o.rate("2pl-nowait", p), o.rate("occ", p)) }, "mpl 5", "mpl 10", "mpl 25", "mpl 50", "mpl 100", "mpl 200")
		}},
		{"all protocols lose throughput beyond 25", 0, 1, func(o outcome) float64 {
			return most(func(p string) float64 { return o.change(p, "mpl 25", "mpl 50") }, "2pl", "2pl-nowait", "occ")
		}},
		{"2pl-nowait with the delay has 3.5", 3.45, 3.55, func(o outcome) float64 { return o.rate("2pl-nowait", "mpl 200") }},
	}},
	{"limited", "--protocol 2pl,occ --retry immediate", "--mpl 200", []claim{
		{"fall below 3 txn/s at level 200", 1, 3, func(o outcome) float64 { return max(o.rate("2pl", ""), o.rate("occ", "")) }},
	}},
	{"interactive", "", "--workload-param write-think=1s --workload-param write-think=10s", []claim{
		{"With 1 s of internal think time blocking has the highest peak", 1, 2, func(o outcome) float64 {
			return o.peak("2pl", "think=1s") / max(o.peak("occ", "think=1s"), o.peak("2pl-nowait", "think=1s"))
		}},
		{"with 10 s occ leads", 1, 3, func(o outcome) float64 {
			return o.peak("occ", "think=10s") / max(o.peak("2pl", "think=10s"), o.peak("2pl-nowait", "think=10s"))
		}},
	}},
	{"interactive", "--workload-param write-think=exp:10s --think exp:21s", "--seed 1", []claim{
		{"occ also leads", 1, 3, func(o outcome) float64 {
			return o.peak("occ", "") / max(o.peak("2pl", ""), o.peak("2pl-nowait", ""))
		}},
	}},
	{"fake-restarts", "", "", []claim{
		{"2pl-nowait has five times the throughput", 4.5, 5.5, func(o outcome) float64 { return o.change("2pl-nowait", "fresh-keys false", "fresh-keys true") }},
		{"occ gains a quarter", 1.2, 1.3, func(o outcome) float64 { return o.change("occ", "fresh-keys false", "fresh-keys true") }},
		{"2pl a fifth", 1.15, 1.25, func(o outcome) float64 { return o.change("2pl", "fresh-keys false", "fresh-keys true") }},
	}},
	{"fake-restarts", "--retry adaptive --backoff-max 1000s", "", []claim{
		{"by 20 to 35%", 1.2, 1.25, func(o outcome) float64 {
			return least(func(p string) float64 { return o.change(p, "fresh-keys false", "fresh-keys true") }, "2pl", "2pl-nowait", "occ")
		}},
		{"by 20 to 35%", 1.3, 1.35, func(o outcome) float64 {
			return most(func(p string) float64 { return o.change(p, "fresh-keys false", "fresh-keys true") }, "2pl", "2pl-nowait", "occ")
		}},
	}},
	{"many-clients", "", "--clients 1,64", []claim{
		{"the speedup on 64 cores to between 14 and 24", 14, 15, func(o outcome) float64 {
			return least(func(p string) float64 { return o.change(p, "clients 1", "clients 64") }, manyCore...)
		}},
		{"the speedup on 64 cores to between 14 and 24", 23, 24, func(o outcome) float64 {
			return most(func(p string) float64 { return o.change(p, "clients 1", "clients 64") }, manyCore...)
		}},
	}},
	{"many-clients", "", "--protocol 2pl,2pl-nowait,2pl-waitdie --clients 64,256", []claim{
		{"2pl-nowait and 2pl-waitdie gain about 20%", 1.15, 1.25, changeOf("2pl-nowait", "clients 64", "clients 256")},
		{"2pl-nowait and 2pl-waitdie gain about 20%", 1.15, 1.25, changeOf("2pl-waitdie", "clients 64", "clients 256")},
		{"2pl loses a quarter", 0.72, 0.78, changeOf("2pl", "clients 64", "clients 256")},
	}},
	{"skew", "", "--theta 0,0.6,0.8 --seed 1", []claim{
		{"Up to theta 0.6, skew costs at most 6%", 0.94, 0.96, func(o outcome) float64 {
			return least(func(p string) float64 { return o.change(p, "zipfian 0", "zipfian 0.6") }, manyCore...)
		}},
		{"every protocol 60 to 80%", 0.2, 0.25, func(o outcome) float64 {
			return least(func(p string) float64 { return o.change(p, "zipfian 0", "zipfian 0.8") }, manyCore...)
		}},
		{"every protocol 60 to 80%", 0.35, 0.4, func(o outcome) float64 {
			return most(func(p string) float64 { return o.change(p, "zipfian 0", "zipfian 0.8") }, manyCore...)
		}},
	}},
	{"timeouts", "", "--param 2pl.lock-timeout=10us --param 2pl.lock-timeout=100us --param 2pl.lock-timeout=1ms", []claim{
		{"100 us, as in the paper", 1.05, 1.15, func(o outcome) float64 {
			return o.timeoutRate("100µs") / most(o.timeoutRate, "0", "10µs", "1ms")
		}},
		{"about 20% more throughput than a timeout of 0", 1.15, 1.25, func(o outcome) float64 { return o.timeoutRate("100µs") / o.timeoutRate("0") }},
		{"within 5% of the paper's plot", 0, 0.05, func(o outcome) float64 {
			return most(func(t string) float64 { return math.Abs(o.timeoutError(t)) }, "0", "10µs", "100µs")
		}},
		{"At 1 ms it is 37% too low", -0.375, -0.365, func(o outcome) float64 { return o.timeoutError("1ms") }},
		{"that timeout ranks last", 0, 0.9, func(o outcome) float64 {
			return o.timeoutRate("1ms") / least(o.timeoutRate, "0", "10µs", "100µs")
		}},
	}},
	{"timeouts", "--backoff 100us", "--protocol 2pl --param 2pl.lock-timeout=10us --param 2pl.lock-timeout=100us --seed 1", []claim{
		{"a timeout of 10 us beats one of 100 us", 1.1, 1.5, func(o outcome) float64 { return o.timeoutRate("10µs") / o.timeoutRate("100µs") }},
	}},
	{"geo", "", "--protocol slog,detock --workload-param multi-home=1", []claim{
		{"about 1.5 times as fast as slog", 1.4, 1.6, leadOver("detock", "slog")},
	}},
	{"geo", "", "--protocol calvin,detock --workload-param multi-home=0.25", []claim{
		{"leads from a share of 25% on", 1.1, 2, leadOver("calvin", "detock")},
	}},
	{"geo", "", "--protocol calvin,slog,cockroach --workload-param multi-home=0", []claim{
		{"over 3 times as fast as cockroach", 3, 3.7, leadOver("slog", "cockroach")},
		{"over 80% of the commits", 0.8, 0.9, func(o outcome) float64 {
			r := o.entry("calvin", "").Runs[0]
			return float64(r.Zones.Clients[0].Committed+r.Zones.Clients[1].Committed) / float64(r.Committed)
		}},
	}},
	{"geo", "--full-replication sync", "--protocol slog,cockroach --workload-param multi-home=0", []claim{
		{"by about a fifth", 1.12, 1.3, leadOver("slog", "cockroach")},
	}},
	{"gaia", "", "--clients 80 --requests 3000", []claim{
		{"detock is over twice as fast as calvin", 2, 2.6, leadOver("detock", "calvin")},
		{"slog about 1.6 times", 1.5, 1.75, leadOver("slog", "calvin")},
	}},
	{"gaia", "", "--clients 8000 --protocol calvin,slog --warmup 600ms --check=false", []claim{
		{"by about 1.4 times", 1.3, 1.5, leadOver("slog", "calvin")},
	}},
	{"tiga", "", "--protocol janus --theta 0.5", []claim{
		{"janus commits nearly all of the load", 0.97, 1.03, func(o outcome) float64 { return o.peak("janus", "") / 3200 }},
	}},
	{"distributed-distance", "", "--protocol 2pl-nowait,calvin --network 0s,10ms", []claim{
		{"90% of its throughput", 0.08, 0.11, changeOf("2pl-nowait", "network 0s", "network 10ms")},
		{"calvin about two thirds", 0.3, 0.36, changeOf("calvin", "network 0s", "network 10ms")},
		{"calvin leads even without a delay", 1.1, 1.4, calvinOver("network 0s", "2pl-nowait")},
	}},
	{"distributed-shards", "", "--protocol 2pl-nowait,mvto,calvin --workload-param txn-shards=1,2,8", []claim{
		{"halves the throughput of 2pl-nowait and mvto", 0.45, 0.56, changeOf("2pl-nowait", oneShard, twoShards)},
		{"halves the throughput of 2pl-nowait and mvto", 0.45, 0.56, changeOf("mvto", oneShard, twoShards)},
		{"leads with 2 servers per transaction", 1.2, 1.6, calvinOver(twoShards, "mvto")},
		{"leads with 2 servers per transaction", 1.2, 1.6, calvinOver(twoShards, "2pl-nowait")},
		{"With 8 it falls behind them", 0.7, 0.97, calvinOver(eightShards, "mvto")},
		{"With 8 it falls behind them", 0.7, 0.97, calvinOver(eightShards, "2pl-nowait")},
		{"all three about 70%", 0.25, 0.35, changeOf("mvto", oneShard, eightShards)},
		{"all three about 70%", 0.25, 0.35, changeOf("2pl-nowait", oneShard, eightShards)},
		{"all three about 70%", 0.25, 0.35, changeOf("calvin", oneShard, eightShards)},
	}},
	{"distributed-shards", "--cpu-message 0s", "--protocol 2pl-nowait,mvto,calvin --workload-param txn-shards=2 --seed 1", []claim{
		{"it trails both", 0.7, 0.95, calvinOver("", "mvto")},
		{"it trails both", 0.7, 0.95, calvinOver("", "2pl-nowait")},
	}},
	{"distributed-skew", "", "--protocol 2pl-nowait --theta 0,0.6", []claim{
		{"costs 2pl-nowait under 2%", 0.98, 1, changeOf("2pl-nowait", "zipfian 0", "zipfian 0.6")},
	}},
	{"distributed-skew", "", "--protocol calvin --theta 0,0.9", []claim{
		{"loses under 2% even at 0.9", 0.98, 1.02, changeOf("calvin", "zipfian 0", "zipfian 0.9")},
	}},
	{"distributed-writes", "", "--protocol 2pl-nowait,mvto,calvin --rmw 0,0.5", []claim{
		{"2pl-nowait about a third", 0.64, 0.7, changeOf("2pl-nowait", "rmw 0", "rmw 0.5")},
		{"mvto about half", 0.45, 0.55, changeOf("mvto", "rmw 0", "rmw 0.5")},
		{"calvin about 55%", 0.42, 0.48, changeOf("calvin", "rmw 0", "rmw 0.5")},
	}},
	{"distributed-servers", "", "--protocol 2pl-nowait,mvto,calvin --seed 1", []claim{
		{"no faster on two servers than on one", 0.9, 1, changeOf("2pl-nowait", "machines 1", "machines 2")},
		{"about 3.5 for calvin", 3.2, 3.8, changeOf("calvin", "machines 1", "machines 16")},
		{"4 for 2pl-nowait", 3.6, 4.4, changeOf("2pl-nowait", "machines 1", "machines 16")},
		{"5 for mvto", 4.5, 5.5, changeOf("mvto", "machines 1", "machines 16")},
	}},
}

const (
	oneShard    = "workload-param txn-shards=1"
	twoShards   = "workload-param txn-shards=2"
	eightShards = "workload-param txn-shards=8"
)

// calvinOver is the throughput of calvin under a setting, as a multiple of another protocol's.
func calvinOver(under, protocol string) func(outcome) float64 {
	return func(o outcome) float64 { return o.rate("calvin", under) / o.rate(protocol, under) }
}

func changeOf(protocol, from, to string) func(outcome) float64 {
	return func(o outcome) float64 { return o.change(protocol, from, to) }
}

// Throughput of DL_DETECT in thousand txn/s, read from the plots of Yu et al. 2014.
const yuWithoutSkew = 660

var yuByTimeout = map[string]float64{"0": 171, "10µs": 182, "100µs": 215, "1ms": 177}

// timeoutRate is the throughput at a lock timeout in the study timeouts.
func (o outcome) timeoutRate(timeout string) float64 {
	o.t.Helper()
	if timeout == "0" {
		return o.rate("2pl-nowait", "")
	}
	return o.rate("2pl detect=wait, detect-after=100µs, lock-timeout="+timeout+", victim=fewest-locks", "")
}

// timeoutError is the relative error of timeoutRate.
func (o outcome) timeoutError(timeout string) float64 {
	return o.timeoutRate(timeout)/1000/yuByTimeout[timeout] - 1
}

// checkYuTable checks the study's rows in the documented comparison with Yu et al.
func (o outcome) checkYuTable(study string) {
	check := func(paper, rate float64) {
		ours := math.Round(rate / 1000)
		o.mustBeDocumented(fmt.Sprintf("| %.0f | %.0f | %+.0f%% |", paper, ours, 100*(ours/paper-1)))
	}
	switch study {
	case "skew":
		check(yuWithoutSkew, o.rate("2pl", "zipfian 0"))
	case "timeouts":
		for timeout, paper := range yuByTimeout { // order: each is checked alone
			check(paper, o.timeoutRate(timeout))
		}
	}
}

func (o outcome) mustBeDocumented(text string) {
	o.t.Helper()
	doc, err := os.ReadFile("../../../docs/evidence/validation.md")
	if err != nil {
		o.t.Fatal(err)
	}
	if !strings.Contains(string(doc), text) {
		o.t.Errorf("docs/evidence/validation.md lacks %q", text)
	}
}

func runStudy(t *testing.T, flags string) outcome {
	t.Helper()
	t.Setenv(engineVariable, "shared") // for the workers
	out, errs, code := command(shared, "", strings.Fields(fmt.Sprintf("run --format json --jobs %d %s", runtime.NumCPU(), flags))...)
	if code != exitOK {
		t.Fatalf("exit %d: %s", code, errs)
	}
	results, err := reports.ReadJSON(strings.NewReader(out))
	if err != nil {
		t.Fatal(err)
	}
	return outcome{t, overview.New(results)}
}

// TestDistanceAtPublishedLoad checks that a 10 ms delay, which costs 90% of the throughput at
// the reduced scale, costs under 10% at the authors' load, through aborts. It uses a shortened run.
func TestDistanceAtPublishedLoad(t *testing.T) {
	o := runStudy(t, "--spec ../../../sim/spec/experiments/published/distributed-distance.yaml "+
		"--protocol 2pl-nowait --network 0s,10ms --warmup 3s --duration 6s")
	if got := o.change("2pl-nowait", "network 0s", "network 10ms"); got < 0.9 || got > 0.96 {
		t.Errorf("throughput at 10 ms is %.3f of that without delay, want 0.9 to 0.96", got)
	}
	near, far := o.entry("2pl-nowait", "network 0s").AbortRatio.Mean, o.entry("2pl-nowait", "network 10ms").AbortRatio.Mean
	if near > 0.005 || far < 0.1 {
		t.Errorf("abort rates are %.3f without delay and %.3f at 10 ms, want at most 0.005 and at least 0.1", near, far)
	}
}

// TestAnswersOfStudies: what the program says came out of a study is what comes out of it now.
func TestAnswersOfStudies(t *testing.T) {
	for _, name := range spec.Experiments() {
		if !slices.ContainsFunc(studies, func(c checked) bool { return c.study == name }) {
			t.Errorf("nothing is checked of the answer of %s", name)
		}
	}
	for _, c := range studies {
		t.Run(strings.TrimSpace(c.study+" "+c.variant), func(t *testing.T) {
			s := spec.New()
			if err := s.Load(c.study, spec.Experiment(c.study)); err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(s.Get("answer"), c.variant) {
				t.Errorf("the answer does not quote %q", c.variant)
			}
			flags := c.variant + " " + c.subset
			if !strings.HasPrefix(flags, "--spec ") {
				flags = "--spec " + c.study + " " + flags
			}
			o := runStudy(t, flags)
			if c.variant == "" {
				o.checkYuTable(c.study)
			}
			for _, claim := range c.claims {
				if !strings.Contains(s.Get("answer"), claim.says) {
					t.Errorf("the answer does not say %q any more", claim.says)
				}
				if got := claim.figure(o); got < claim.from || got > claim.to {
					t.Errorf("%q: the figure is %.4g, which is not between %v and %v", claim.says, got, claim.from, claim.to)
				}
			}
		})
	}
}

// leadOver compares the only configurations of two protocols, whose kinds of full replication may differ.
func leadOver(a, b string) func(outcome) float64 {
	return func(o outcome) float64 { return o.peak(a, "") / o.peak(b, "") }
}
