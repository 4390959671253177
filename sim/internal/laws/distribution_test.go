package laws

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// A loggedRequest is put together from the attempts of a timeline, which does not depend on the collector.
type loggedRequest struct {
	class        txnproto.ClassID
	arrival, end int64
	attempts     int
	last         timeline.Ending
}

type requestLog map[txnproto.RequestID]loggedRequest

func (requestLog) Enough(_, _ event.Time) bool { return false }

func (l requestLog) Keep(a *timeline.Attempt) {
	arrival := l[a.Request].arrival
	if a.Number == 1 {
		arrival = int64(a.Begin) // A closed loop without admission control starts a request at once.
	}
	l[a.Request] = loggedRequest{a.Class, arrival, int64(a.End), a.Number, a.Ending}
}

// exactClass has the requests of one class in the window.
type exactClass struct {
	latencies, ages []int64 // of the committed and of the unfinished requests
	requests, late  int
}

func (l requestLog) class(name string, r spec.Run, res *result.Result) (k exactClass) {
	from, to := res.WarmupNS, res.WarmupNS+res.WindowNS
	for _, id := range slices.Sorted(maps.Keys(l)) {
		q := l[id]
		givenUp := q.last == timeline.Aborted && q.attempts == r.MaxAttempts && q.end <= to
		ended := givenUp || q.end <= to && (q.last == timeline.Committed || q.last == timeline.RolledBack)
		if name != metric.All && name != res.Classes[q.class].Name || ended && q.end < from || q.arrival > to {
			continue
		}
		age := q.end - q.arrival
		if !ended {
			age = to - q.arrival
			k.ages = append(k.ages, age)
		} else if q.last == timeline.Committed {
			k.latencies = append(k.latencies, age)
		}
		k.requests++
		if givenUp || age > res.Classes[q.class].Starvation.Threshold.AfterNS {
			k.late++
		}
	}
	slices.Sort(k.latencies)
	return k
}

func (t *trial) matchesRequests(r spec.Run) *result.Result {
	log := requestLog{}
	res := t.execute(r, sim.Options{Timeline: timeline.New(log)})
	t.matchesClass(r, res, metric.All, log.class(metric.All, r, res))
	for _, k := range res.Classes {
		exact := log.class(k.Name, r, res)
		t.matchesClass(r, res, k.Name, exact)
		if k.UnfinishedHistogram != percentile.Of(exact.ages...).Encode() {
			t.fail(fmt.Sprintf("the %d unfinished requests of %s do not have the ages %v", k.Unfinished, k.Name, exact.ages), r)
		}
	}
	return res
}

func (t *trial) matchesClass(r spec.Run, res *result.Result, class string, k exactClass) {
	n := len(k.latencies)
	for _, perMille := range []int{10, 70, 250, 500, 750, 900, 950, 975, 990, 995, 999} {
		got, defined := res.Measure(class, fmt.Sprintf("latency_p%v_ns", float64(perMille)/10))
		enough := n*min(perMille, 1000-perMille) >= 1000 || n > 0 && slices.Contains([]int{500, 900, 990, 999}, perMille)
		want := 0.0
		if enough {
			want = float64(k.latencies[(n*perMille+999)/1000-1])
		}
		if defined != enough || got < want || got > 1.001*want {
			t.fail(fmt.Sprintf("%s.p%v of %d commits is %v (defined: %v), want %v", class, float64(perMille)/10, n, got, defined, want), r)
		}
	}
	stored := res.MeasuredClass(class)
	got, _ := res.Measure(class, metric.LateOverall)
	if stored.Starvation.Censored { // The metric may be undefined, but the counts are exact.
		got = float64(stored.Starvation.Late) / float64(stored.Requests())
	}
	if got != float64(k.late)/float64(max(k.requests, 1)) {
		t.fail(fmt.Sprintf("%s.late is %v, want %d of %d", class, got, k.late, k.requests), r)
	}
	fewest := stored.GivenUp
	if r.StarvationAfter > 0 {
		fewest = uint64(k.late)
	}
	if stored.Starved < fewest || stored.Starved > uint64(k.late) {
		t.fail(fmt.Sprintf("%d requests of %s starved, want %d to %d", stored.Starved, class, fewest, k.late), r)
	}
}

func TestPercentilesAndStarvationMatchTheRequests(t *testing.T) {
	recomputedRuns, starving := suite.Choose(t, 4, 100), 0
	for n := range recomputedRuns {
		outcome := try(rng.Seed(*seed).Stream(fmt.Sprint("recomputed run ", n)), func(t *trial) {
			c := command{
				"protocol=" + pick(t, "2pl", "2pl-nowait", "2pl-woundwait", "to", "mvto", "occ", "silo", "si", "ssi", "calvin"),
				pick(t, "ops=3", "classes=short:9:ops=2;long:1:ops=12", "workload=smallbank"), "distribution=zipfian",
				pick(t, "keys=50", "keys=1000"), pick(t, "replication=none", "replication=quorum"), pick(t, "think=0s", "think=exp:2ms"),
				pick(t, "max-attempts=0", "max-attempts=4"), pick(t, "warmup=0s", "warmup=23ms"),
				fmt.Sprint("clients=", 2+t.random.Uint64n(20)), fmt.Sprintf("duration=%dms", 100+t.random.Uint64n(200)), fmt.Sprint("seed=", n),
				"logic=client", // The attempts of a stored procedure do not include the trip to its node.
			}
			c = c.with(pick(t, nil, []string{"starvation-after=8ms"}, []string{"starvation-after=30ms"})...)
			if t.matchesRequests(t.runs(c)[0]).StarvedCount > 0 {
				starving++
			}
		})
		if outcome != nil {
			t.Errorf("run %d: %v", n, outcome)
		}
	}
	t.Logf("requests starve in %d of %d runs", starving, recomputedRuns)
	if starving == 0 {
		t.Error("the starved share was not put to the test")
	}
}
