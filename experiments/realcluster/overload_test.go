package realcluster_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/experiments/measure"
	"interleave/experiments/realcluster/load"
	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// These tests run the clients against fake servers on the clock of testing/synctest, so their times are exact.

const ms = time.Millisecond

// lateTimers expire that much too late.
type lateTimers time.Duration

func (late lateTimers) After(d time.Duration) <-chan struct{} {
	over := make(chan struct{})
	time.AfterFunc(d+time.Duration(late), func() { close(over) })
	return over
}

// A server returns the length and the outcome of an attempt, given the number in progress. Like a commit, such an attempt
// cannot be abandoned.
type server func(c *load.Client, running int) (time.Duration, error)

func commitsAfter(d time.Duration) server {
	return func(*load.Client, int) (time.Duration, error) { return d, nil }
}

var errConflict = &load.AbortError{Reason: txnproto.NoWait}

func fakeRun(settings string) *spec.Run {
	s := spec.New()
	for setting := range strings.FieldsSeq("protocol=2pl replication=quorum warmup=0s " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		must(0, s.Set(name, value))
	}
	return &must(measure.Expand(s, false))[0]
}

func served(t *testing.T, settings string, late time.Duration, attempt server) *result.Result {
	return servedUnlessStalled(t, settings, late, 0, attempt)
}

func servedUnlessStalled(t *testing.T, settings string, late, stallTimeout time.Duration, attempt server) (r *result.Result) {
	plan, config, err := measure.Plan(fakeRun(settings))
	must(0, err)
	config.StallTimeout = stallTimeout
	synctest.Test(t, func(t *testing.T) {
		l := load.NewLoop(t.Context(), config, must(plan.NewDatabase()).Workload, plan.Seed, plan.Clients, lateTimers(late))
		running := 0
		l.Measure(load.Driver{Fail: func(err error) { panic(err) }, Serve: func(c *load.Client) error {
			for c.NextAttempt() {
				running++
				length, outcome := attempt(c, running)
				l.Unlocked(func() { time.Sleep(length) })
				running--
				must(c.EndAttempt(outcome, 1))
			}
			return nil
		}})
		r = l.Wait()
	})
	return r
}

func near(t *testing.T, what string, got, want, tolerance float64) {
	t.Helper()
	if math.Abs(got-want) > tolerance*want {
		t.Errorf("%s is %v, want %v", what, got, want)
	}
}

// The only request outlasts the window, and the run waits to see whether it completes.
func TestStallAfterTheWindow(t *testing.T) {
	for length, want := range map[time.Duration]result.Verdict{1900 * ms: result.VerdictOK, 2300 * ms: result.VerdictStalled} {
		if r := servedUnlessStalled(t, "clients=1 duration=1s", 0, 2*time.Second, commitsAfter(length)); r.Verdict != want {
			t.Errorf("a request of %v: verdict %s (%s), want %s", length, r.Verdict, r.Why, want)
		}
	}
}

func TestArrivalsAreThoseOfTheSimulation(t *testing.T) {
	const settings = "rate=200 ops=1 seed=7 duration=2s fault=surge=2.5:clients@1500ms,surge:clients@500ms+300ms"
	want := must(sim.Run(t.Context(), *fakeRun(settings), sim.Options{}))
	for _, late := range []time.Duration{0, 50 * ms} {
		got := served(t, settings+" clients=100", late, commitsAfter(ms))
		if len(want.OverTime.Arrivals) == 0 || !slices.Equal(got.OverTime.Arrivals, want.OverTime.Arrivals) {
			t.Errorf("%v late: the arrivals are\n%v, want\n%v", late, got.OverTime.Arrivals, want.OverTime.Arrivals)
		}
		if !slices.Equal(got.Availability.Faults, want.Availability.Faults) {
			t.Errorf("the faults are %v, want %v", got.Availability.Faults, want.Availability.Faults)
		}
		// An arrival waits for about half of a late timer, and its latency includes that.
		lateness := float64(got.Measured.ArrivalLatenessNS)
		near(t, "the lateness", lateness, float64(late/2), 0.15)
		near(t, "the latency", float64(got.Latency.MeanNS), lateness+float64(ms), 0.02)
	}
}

func TestOpenLoopAgreesWithQueueingTheory(t *testing.T) {
	// In an M/D/1 queue at half its capacity, the mean wait is half a service time.
	for _, limit := range []string{"clients=1", "clients=3 mpl=1"} {
		r := served(t, "rate=50 duration=200s "+limit, 0, commitsAfter(10*ms))
		near(t, limit+": the latency", float64(r.Latency.MeanNS), float64(15*ms), 0.03)
	}
	// By Erlang's loss formula, two servers reject 40% of a load of two erlangs.
	r := served(t, "rate=200 duration=50s max-open=2", 0, commitsAfter(10*ms))
	near(t, "the rejected share", float64(r.TurnedAway)/float64(r.TurnedAway+r.Committed), 0.4, 0.03)
	if r = served(t, "rate=200 duration=1s clients=2 max-open=30", 0, commitsAfter(time.Hour)); r.Unfinished != 30 {
		t.Errorf("%d requests are unfinished, want 30", r.Unfinished)
	}
}

func TestAdmissionOrders(t *testing.T) {
	for _, limit := range []string{"clients=1", "clients=100 mpl=1"} {
		// By Cobham's formula, two equal classes at a load of 0.6 wait for 3 ms / 0.7 and 3 ms / (0.7 × 0.4).
		r := served(t, "rate=60 duration=300s classes=a:1:ops=1;b:1:ops=1 priority=a=1 admission-order=priority "+limit, 0, commitsAfter(10*ms))
		near(t, limit+": the latency of a", float64(r.Classes[0].Latency.MeanNS), (10+3/0.7)*1e6, 0.05)
		near(t, limit+": the latency of b", float64(r.Classes[1].Latency.MeanNS), (10+3/0.28)*1e6, 0.05)
		r = served(t, "rate=200 duration=10s deadline=300ms admission-order=lifo "+limit, 0, commitsAfter(10*ms))
		near(t, limit+": the goodput", *r.Goodput, 100, 0.02)
	}
}

// paced starts a request every 50 ms, and retries once after 5 ms.
type paced struct{ due event.Time }

func (p *paced) Backoff(a *policy.Ended) (time.Duration, bool) { return 5 * ms, a.Attempt < 2 }

func (p *paced) Next(q policy.Queue) *policy.Request {
	if q.Now() < p.due {
		q.WakeAfter(p.due.Sub(q.Now()))
		return nil
	}
	p.due = q.Now().Add(50 * ms)
	return q.First()
}

func init() {
	policy.Register(&policy.Policy{
		Name: "paced", NewAdmission: func(policy.Env) policy.Admission { return &paced{} }, NewRetry: func(policy.Env) policy.Retry { return &paced{} },
	})
	policy.Register(&policy.Policy{Name: "never", NewAdmission: func(policy.Env) policy.Admission { return &paced{event.Never} }})
}

func TestRegisteredPolicies(t *testing.T) {
	for _, loop := range []string{"clients=3", "rate=100"} {
		near(t, loop, served(t, "duration=10s admission-order=paced "+loop, 0, commitsAfter(ms)).Throughput, 20, 0.01)
		if r := served(t, "duration=1s deadline=10ms admission-order=never "+loop, 0, nil); r.Verdict != result.VerdictStalled || !strings.Contains(r.Why, "policy never") {
			t.Errorf("%s: verdict %s (%s)", loop, r.Verdict, r.Why)
		}
	}
	r := served(t, "duration=10s clients=1 retry=paced", 0, func(*load.Client, int) (time.Duration, error) { return 10 * ms, errConflict })
	near(t, "the requests given up", float64(r.GivenUp), 400, 0.01)
}

// A request takes two attempts of 10 ms, with a backoff of 20 ms between them.
func TestSlotDuringBackoff(t *testing.T) {
	for keep, want := range map[bool]float64{false: 100, true: 50} {
		settings := fmt.Sprint("clients=8 mpl=2 duration=10s retry=fixed backoff=20ms jitter=0 mpl-keep=", keep)
		r := served(t, settings, 0, func(c *load.Client, running int) (time.Duration, error) {
			if running > 2 {
				t.Errorf("%d attempts run at once", running)
			}
			if c.Tx.Attempt == 1 {
				return 10 * ms, errConflict
			}
			return 10 * ms, nil
		})
		near(t, settings+": the throughput", r.Throughput, want, 0.01)
	}
}

func TestDeadlineInAClosedLoop(t *testing.T) {
	abortsAfter := func(d time.Duration) server {
		return func(*load.Client, int) (time.Duration, error) { return d, errConflict }
	}
	for name, c := range map[string]struct {
		settings string
		server   server
		want     result.Misses
	}{
		"in time":     {"", commitsAfter(99 * ms), result.Misses{}},
		"late commit": {"", commitsAfter(200 * ms), result.Misses{Committed: 5}},
		"late abort":  {"", abortsAfter(200 * ms), result.Misses{Abandoned: 5}},
		"backoff":     {"retry=fixed backoff=1s jitter=0", abortsAfter(ms), result.Misses{Abandoned: 10}},
		"admission":   {"clients=3 mpl=1", commitsAfter(time.Hour), result.Misses{Abandoned: 20, Unfinished: 1}},
	} {
		got := *served(t, "clients=1 deadline=100ms duration=1050ms "+c.settings, 0, c.server).Misses
		got.DeadlineNS = 0
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

// The only session is stuck, and each transfer expires behind audits that have no deadline.
func TestQueuedRequestHasTheDeadlineOfItsClass(t *testing.T) {
	const settings = "workload=bank workload-param=audit=0.5 rate=1000 clients=1 "
	early := served(t, settings+"duration=900ms", 0, commitsAfter(0)).Classes[0].Committed
	r := served(t, settings+"duration=1s deadline=transfer=100ms", 0, func(c *load.Client, _ int) (time.Duration, error) {
		if c.Tx.Class == 0 {
			early--
		}
		return time.Hour, nil
	})
	if transfers, audits := r.Classes[0].GivenUp, r.Classes[1].GivenUp; transfers != early || audits != 0 {
		t.Errorf("%d transfers and %d audits were abandoned, want %d and 0", transfers, audits, early)
	}
}

func TestVerdictAfterASurge(t *testing.T) {
	const settings = "rate=200 clients=100 duration=20s fault=surge=4:clients@4s+2s "
	// Four attempts at a time give 400 commits per second, and a hundred give 100.
	thrashing := func(_ *load.Client, running int) (time.Duration, error) {
		return max(10*ms, time.Duration(running*running)*ms/10), nil
	}
	if r := served(t, settings, 0, thrashing); r.RecoveryVerdict() != result.Collapsed {
		t.Errorf("without a limit, the verdict is %q", r.RecoveryVerdict())
	}
	// The surge leaves a backlog of 800, which drains at 200 per second.
	recovery, _ := result.RecoveryMetric.Lookup(served(t, settings+"mpl=4", 0, thrashing))
	near(t, "the time to recover", recovery, float64(6*time.Second), 0.1)
}
