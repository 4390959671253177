package gate

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/settings"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// sample is a run of a system whose answers are known.
type sample struct {
	seed, clients int
	length        time.Duration
}

// settled judges a bound on the runs of a system, and returns the changes of the follow-up runs that it wanted.
func settled(t *testing.T, bound, spec string, given []string, system func(sample, *result.Result)) (Judgement, []string) {
	t.Helper()
	bounds, err := metric.Threshold.Parse(result.KnownMetrics(), bound)
	if err != nil {
		t.Fatal(err)
	}
	simulate := func(changes note.Changes) *result.Result {
		s := sample{seed: 1, clients: 100, length: 10 * time.Second}
		for _, c := range changes {
			switch c.Setting {
			case "seed":
				s.seed, _ = strconv.Atoi(c.Value)
			case "clients":
				s.clients, _ = strconv.Atoi(c.Value)
			case "duration":
				s.length, _ = time.ParseDuration(c.Value)
			}
		}
		r := run(spec+`,"max-virtual-time":"1h","max-open":10000,"seed":`+strconv.Itoa(s.seed), 10_000, 0)
		r.WindowNS, r.Resources.MessageCount = int64(s.length), uint64(s.length/time.Millisecond)
		system(s, r)
		return r.AskedFor(settings.Request{Given: given})
	}
	r := simulate(nil)
	var made []string
	for range 100 {
		j := Settle(bounds[0], r)
		if j.Wanted == nil {
			return j, made
		}
		for _, changes := range j.Wanted {
			r = r.WithFollowUp(result.FollowUp{Changes: changes, Result: simulate(changes)})
			made = append(made, changes.String())
		}
	}
	t.Fatalf("%s: the follow-up runs do not end: %v", bound, made)
	return Judgement{}, nil
}

// takes gives every request the same latency.
func takes(r *result.Result, ns int64) {
	r.Latency.MeanNS, r.Latency.P50NS, r.Latency.P99NS, r.Latency.MaxNS = ns, ns, ns, ns
	r.Classes[0].LatencyHistogram = percentile.Of(slices.Repeat([]int64{ns}, int(r.Committed))...).Encode()
}

func TestSettle(t *testing.T) {
	const automatic, openLoop = `,"extend":"both"`, `,"extend":"both","rate":100,"add-clients":true`
	// Only the first election is quick, or only the first is slow.
	election := func(first, others int64) func(sample, *result.Result) {
		return func(s sample, r *result.Result) {
			outageUntil(2000 * ms)(r)
			takes(r, others+int64(s.seed%2)*10*ms)
			if s.seed == 1 {
				takes(r, first)
			}
		}
	}
	scattered := func(s sample, r *result.Result) { takes(r, 100*ms+int64(s.seed%2)*1800*ms) }
	rareDeadlocks := func(s sample, r *result.Result) { r.Deadlocks = uint64(s.length / time.Minute) }
	// The half-width is 30% in the first run, and shrinks in longer ones.
	noisy := func(s sample, r *result.Result) {
		r.Throughput = 1000
		r.Confidence.Batches, r.Confidence.Throughput = 20, result.Interval{Mean: 1000, Half: 3000 / s.length.Seconds()}
	}
	drifts := func(latency func(sample) time.Duration) func(sample, *result.Result) {
		return func(s sample, r *result.Result) {
			trend(r)
			takes(r, int64(latency(s)))
		}
	}
	grows := drifts(func(s sample) time.Duration { return s.length / 100 })
	levelsOff := drifts(func(sample) time.Duration { return 100 * time.Millisecond })
	thrashes := func(s sample, r *result.Result) {
		r.Breakdown[wire.PartAdmission], r.Breakdown[wire.PartNetwork] = 1, 1
		takes(r, int64(s.clients)*ms)
	}
	for _, c := range []struct {
		name, bound, spec, given string
		system                   func(sample, *result.Result)
		want                     Verdict
		made                     string // the changes of the last follow-up run
	}{
		{"lucky election", "max<1200ms", "", "", election(1000*ms, 1600*ms), Missed, "--seed 5"},
		{"unlucky election", "max<2s", "", "", election(2400*ms, 900*ms), Met, "--seed 5"},
		{"given seed", "max<1200ms", "", "seed", election(1000*ms, 1600*ms), Met, ""},
		{"far from the bound", "max<5s", "", "", election(1000*ms, 1600*ms), Met, ""},
		{"event on another seed", "deadlocks<1", "", "", func(s sample, r *result.Result) {
			outageUntil(2000 * ms)(r)
			r.Deadlocks = uint64(s.seed / 3)
		}, Missed, "--seed 3"},
		{"event in a longer run", "deadlocks=0", automatic, "", rareDeadlocks, Missed, "--duration 1m30s"},
		{"rare event", "deadlocks/commit<0.00001", automatic, "", rareDeadlocks, Missed, "--duration 1m30s"},
		{"no event", "given_up=0", automatic, "", rareDeadlocks, Met, "--duration 1m30s"},
		{"no event, so no higher share", "abort_ratio<0.00001%", automatic, "", rareDeadlocks, Met, "--duration 4m30s"},
		{"property of a run", "unstable=0", automatic, "", rareDeadlocks, Met, ""},
		{"failed check on another seed", "max<1200ms", "", "", func(s sample, r *result.Result) {
			election(1000*ms, 1000*ms)(s, r)
			if s.seed == 2 {
				r.Verdict = result.VerdictIsolation
			}
		}, Missed, "--seed 3"},
		{"clear enough in the end", "max<1200ms", "", "", scattered, Met, "--seed 27"},
		{"never clear", "max<1050ms", "", "", scattered, Inconclusive, "--seed 27"},

		{"clear", "throughput>500", automatic, "", noisy, Met, ""},
		{"clearly missed", "throughput>2000", automatic, "", noisy, Missed, ""},
		{"near", "throughput>800", automatic, "", noisy, Met, "--duration 30s"},
		{"very near", "throughput>999", automatic, "", noisy, Met, "--duration 4m30s"},
		{"given length", "throughput>900", "", "duration", noisy, Met, "--seed 3"},
		{"given length and seed", "throughput>900", "", "duration seed", noisy, Met, ""},

		{"growing queue", "p99<500ms", openLoop, "", grows, Missed, "--clients 512 --add-clients false --duration 4m30s"},
		{"growing queue, distant bound", "p99<1h", openLoop, "", grows, Inconclusive, "--clients 512 --add-clients false --duration 4m30s"},
		{"false trend", "p99<500ms", openLoop, "", levelsOff, Met, "--clients 512 --add-clients false --duration 30s"},
		{"trend of given length", "p99<500ms", `,"rate":100`, "duration", levelsOff, Inconclusive, ""},
		{"few clients limit the concurrency", "max<400ms", openLoop, "seed", thrashes, Missed, "--clients 512 --add-clients false --duration 10s"},
		{"given clients", "max<400ms", `,"rate":100`, "seed clients", thrashes, Met, ""},
	} {
		j, made := settled(t, c.bound, c.spec, strings.Fields(c.given), c.system)
		if last := strings.Join(made[max(len(made)-1, 0):], ""); j.Verdict != c.want || last != c.made {
			t.Errorf("%s: verdict %d after %q, want %d after %q", c.name, j.Verdict, made, c.want, c.made)
		}
	}
}

// A report makes no follow-up runs.
func TestVerdictWithoutTheWantedRuns(t *testing.T) {
	r := run(`,"extend":"both","max-virtual-time":"1h"`, 10_000, 0, func(r *result.Result) {
		r.Throughput = 1000
		r.Confidence.Batches, r.Confidence.Throughput = 20, result.Interval{Mean: 1000, Half: 160}
	})
	// The throughput may be 760/s to 1,240/s.
	for bound, want := range map[string]Verdict{ // order: independent cases
		"throughput>900": Met, "throughput>950": Inconclusive, "throughput>1100": Missed, "deadlocks=0": Met, "deadlocks/commit<0.00001": Inconclusive,
	} {
		bounds, err := metric.Threshold.Parse(result.KnownMetrics(), bound)
		if err != nil {
			t.Fatal(err)
		}
		if j := Settle(bounds[0], r); j.Verdict != want || j.Wanted == nil {
			t.Errorf("%s: verdict %d, want %d; wanted runs: %v", bound, j.Verdict, want, j.Wanted)
		}
	}
}

func TestEveryClassOfAnOpenLoopSharesItsBacklog(t *testing.T) {
	for spec, want := range map[string]Verdict{ // order: independent cases
		`,"rate":200`: Missed, `,"rate":200,"admission-order":"priority"`: Met, "": Met,
	} {
		r := run(spec, 1000, 1000, growing, func(r *result.Result) { r.TurnedAway = 1 })
		fast := r.Classes[0]
		fast.Name, fast.Unfinished, fast.Starved, fast.UnfinishedHistogram, fast.Starvation = "fast", 0, 0, "", &result.Starvation{}
		r.Classes = append(r.Classes, fast)
		if got := judged(t, "fast.p90 < 1h", r); got != want {
			t.Errorf("%s: verdict %d, want %d", spec, got, want)
		}
	}
}
