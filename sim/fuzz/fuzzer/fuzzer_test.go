package fuzzer

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
	_ "interleave/txnproto/broken"
)

// verdicts is an engine that simulates nothing.
func verdicts(of func(r *spec.Run) reports.Verdict) pool.Engine {
	return func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
		return &reports.Result{Command: r.Command(), Verdict: of(&r), Why: "it broke at " + r.Duration.String()}, nil
	}
}

func searchWith(e pool.Engine, protocol string, runs int) Search {
	return Search{
		Space: Space{Seed: 1, Protocols: []string{protocol}}, First: 1, Step: 1, Last: runs,
		Parallel: 1, NewExecutor: func() pool.Executor { return e },
	}
}

func mustRun(ctx context.Context, t *testing.T, s Search) *Report {
	t.Helper()
	r, err := s.Run(ctx)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestShrinkingWithoutFaults has a bug that needs 100 requests, or 20 with one seed.
func TestShrinkingWithoutFaults(t *testing.T) {
	s := searchWith(verdicts(func(r *spec.Run) reports.Verdict {
		if r.Requests >= 100 || r.Seed == 2 && r.Requests >= 20 {
			return reports.VerdictIsolation
		}
		return reports.VerdictOK
	}), "2pl", 1)
	s.FaultFree = true
	r := mustRun(t.Context(), t, s)
	run, err := r.Shrunk.c.Run()
	if err != nil || run.Requests > 22 || run.Seed != 2 || run.Clients != 1 || !strings.Contains(r.String(), "case 1, without faults, shrunk in") {
		t.Errorf("%v\n%v", err, r)
	}
}

// TestShrinkingTriesOtherSeeds has a bug that needs a long pause and two shards, and that only
// one other seed shows once the other faults are gone.
func TestShrinkingTriesOtherSeeds(t *testing.T) {
	engine := verdicts(func(r *spec.Run) reports.Verdict {
		plan, _ := r.Faults().Plan()
		pause := slices.ContainsFunc(plan, func(f fault.Fault) bool { return f.Kind.Name == "pause" && f.Duration >= 100*time.Millisecond })
		if pause && r.Shards >= 2 && (len(plan) == 3 || r.Seed == 4) {
			return reports.VerdictIsolation
		}
		return reports.VerdictOK
	})
	c := caseOf(t, "protocol=2pl shards=4 cpus=2", "crash:n1@0s+1s,pause:n2+n3@1s+800ms,partition:n3@1s+1s")
	s := shrinker{judge: judge{engine, defaultTimeout}, best: &Failure{Kind: "isolation", c: c}, progress: func(int, *Failure) {}}
	s.shrink(t.Context())
	const want = "simulate run --protocol 2pl --distribution uniform --ops 1 --clients 1 --shards 2 --fault pause:n2@1s+100ms --duration 6.1s --warmup 0s --seed 4"
	if s.best.Command != want {
		t.Errorf("got  %s\nwant %s", s.best.Command, want)
	}
}

func TestShrinkingDropsResets(t *testing.T) {
	if got := weakerFault(caseOf(t, "protocol=2pl", "kill:n1@1s"), 0); len(got) != 1 || got[0].plan.String() != "crash:n1@1s" {
		t.Errorf("got %v, want only crash:n1@1s", got)
	}
}

func TestLackOfProgress(t *testing.T) {
	const ok, livelocked, unrecovered = reports.VerdictOK, reports.VerdictLivelocked, reports.VerdictUnrecovered
	for _, c := range []struct {
		first, longer, control reports.Verdict
		failure                reports.Verdict
		excuse                 excuse
	}{
		{livelocked, livelocked, livelocked, "", contention},
		{livelocked, livelocked, ok, livelocked, noExcuse},
		{livelocked, ok, ok, "", slowRecovery},
		{livelocked, reports.VerdictInvariant, livelocked, reports.VerdictInvariant, noExcuse},
		{livelocked, unrecovered, livelocked, unrecovered, noExcuse},
		{unrecovered, ok, livelocked, unrecovered, noExcuse},
		{reports.VerdictDeadlocked, reports.VerdictDeadlocked, livelocked, reports.VerdictDeadlocked, noExcuse},
	} {
		engine := verdicts(func(r *spec.Run) reports.Verdict {
			switch {
			case isAlone(r):
				return ok
			case !r.Faults().Any():
				return c.control
			case r.Duration > 10*time.Second:
				return c.longer
			}
			return c.first
		})
		o, err := judge{engine, defaultTimeout}.try(t.Context(), caseOf(t, "protocol=2pl", "crash:n1@0s+1s"))
		var failure reports.Verdict
		if o.failure != nil {
			failure = reports.Verdict(o.failure.Kind)
		}
		if err != nil || failure != c.failure || o.excuse != c.excuse {
			t.Errorf("%v: got %q, excuse %d, %v", c, failure, o.excuse, err)
		}
	}
}

// The measurement stalls, a livelock follows the healing, and only an open loop shows it without faults.
func TestLivelockAfterAStallIsContention(t *testing.T) {
	for verdict, want := range map[reports.Verdict]excuse{reports.VerdictLivelocked: contention, reports.VerdictStalled: noExcuse} {
		engine := pool.Engine(func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
			switch {
			case r.Faults().Any():
				progress := result.Check{Name: "progress", Status: result.CheckFailed, Verdict: verdict}
				return &reports.Result{Verdict: reports.VerdictStalled, Why: "no leader", Checks: []result.Check{progress}}, nil
			case r.Rate > 0:
				return &reports.Result{Verdict: reports.VerdictLivelocked}, nil
			}
			return &reports.Result{Verdict: reports.VerdictOK}, nil
		})
		o, err := judge{engine, defaultTimeout}.try(t.Context(), caseOf(t, "protocol=to rate=100", "pause:n1+n2@0s"))
		if err != nil || o.excuse != want || (o.failure == nil) != (want == contention) {
			t.Errorf("%s: excuse %d, failure %v, %v", verdict, o.excuse, o.failure, err)
		}
	}
}

// isAlone reports whether r is the control run of judge.alone.
func isAlone(r *spec.Run) bool { return r.Clients == 1 && !r.Faults().Any() }

func TestProtocolThatNeverCommitsFails(t *testing.T) {
	// With a deadline, the case itself makes progress by giving up.
	for _, verdict := range []reports.Verdict{reports.VerdictLivelocked, reports.VerdictOK} {
		engine := verdicts(func(r *spec.Run) reports.Verdict {
			if isAlone(r) && r.Deadline == "" {
				return reports.VerdictLivelocked
			}
			return verdict
		})
		o, err := judge{engine, defaultTimeout}.try(t.Context(), caseOf(t, "protocol=2pl requests=100 deadline=1s", "none"))
		if err != nil || o.failure == nil || !strings.Contains(o.failure.Command, "--clients 1") {
			t.Errorf("%s: failure %v, %v", verdict, o.failure, err)
		}
	}
}

func TestTransactionThatOutlastsALimitIsNoBug(t *testing.T) {
	const settings = "protocol=foundationdb distribution=uniform replication=quorum network=10ms ops=10 read=1 param=lifetime=100ms clients=3 requests=20 backoff=1s"
	o, err := judge{pool.Engine(sim.Run), defaultTimeout}.try(t.Context(), caseOf(t, settings, "none"))
	if err != nil || o.failure != nil || o.result.Verdict != reports.VerdictLivelocked {
		t.Errorf("failure %v, error %v: want a livelock that is excused", o.failure, err)
	}
}

func TestLackOfProgressWithoutFaults(t *testing.T) {
	for verdict, want := range map[reports.Verdict]excuse{
		reports.VerdictLivelocked: contention, reports.VerdictVirtualTimeBound: contention,
		reports.VerdictStalled: noExcuse, reports.VerdictDeadlocked: noExcuse,
	} {
		engine := verdicts(func(r *spec.Run) reports.Verdict {
			if isAlone(r) {
				return reports.VerdictOK
			}
			return verdict
		})
		o, err := judge{engine, defaultTimeout}.try(t.Context(), caseOf(t, "protocol=2pl requests=100", "none"))
		if err != nil || o.excuse != want || (o.failure == nil) != (want == contention) {
			t.Errorf("%s: excuse %d, failure %v, %v", verdict, o.excuse, o.failure, err)
		}
	}
}

func TestStallIsExcusedOnlyWhereProgressIsNotRequired(t *testing.T) {
	for reason, want := range map[result.SkipReason]excuse{result.SkipFaultsPreventProgress: disconnected, result.SkipInconclusive: noExcuse} {
		engine := pool.Engine(func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
			if isAlone(&r) {
				return &reports.Result{Verdict: reports.VerdictOK}, nil
			}
			check := result.Check{Name: "progress", Status: result.CheckSkipped, Reason: reason}
			return &reports.Result{Verdict: reports.VerdictStalled, Checks: []result.Check{check}}, nil
		})
		o, err := judge{engine, defaultTimeout}.try(t.Context(), caseOf(t, "protocol=2pl", "pause:n1@0s"))
		if err != nil || o.excuse != want || (o.failure == nil) != (want == disconnected) {
			t.Errorf("%s: excuse %d, failure %v, %v", reason, o.excuse, o.failure, err)
		}
	}
}

func TestRunsWithoutResult(t *testing.T) {
	for want, engine := range map[string]pool.Engine{
		"panic: case 1, without faults, shrunk": func(context.Context, spec.Run, sim.Options) (*reports.Result, error) { panic("lost a lock") },
		"error: case 1, without faults, shrunk": func(context.Context, spec.Run, sim.Options) (*reports.Result, error) { return nil, errors.New("no") },
		"hang: 1 run": func(ctx context.Context, _ spec.Run, _ sim.Options) (*reports.Result, error) {
			<-ctx.Done()
			return &reports.Result{Verdict: reports.VerdictCutShort}, sim.ErrInterrupted
		},
	} {
		s := searchWith(engine, "2pl", 5)
		s.FaultFree = true
		if strings.HasPrefix(want, kindHang) {
			s.Timeout = time.Nanosecond
		}
		if r := mustRun(t.Context(), t, s); r.Runs != 1 || !strings.Contains(r.String(), "FAILED  "+want) {
			t.Errorf("want %q in\n%v", want, r)
		}
	}
}

func TestReportDoesNotDependOnParallelism(t *testing.T) {
	s := searchWith(verdicts(func(r *spec.Run) reports.Verdict {
		return []reports.Verdict{reports.VerdictOK, reports.VerdictLaw, reports.VerdictInvariant}[r.Seed%3]
	}), "occ", 6)
	s.KeepGoing = true
	serial := mustRun(t.Context(), t, s)
	s.Parallel = 4
	if parallel := mustRun(t.Context(), t, s); parallel.String() != serial.String() || serial.Runs != 6 || len(serial.groups()) != 2 {
		t.Errorf("%v\n%v", serial, parallel)
	}
}

func TestInterruptedSearchKeepsItsCounts(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	runs := 0
	var last rng.Seed
	r := mustRun(ctx, t, searchWith(verdicts(func(r *spec.Run) reports.Verdict {
		if r.Seed != last { // A case without faults runs twice, on the model and on the library.
			runs, last = runs+1, r.Seed
		}
		if runs <= 3 {
			return reports.VerdictOK
		}
		cancel()
		return reports.VerdictCutShort
	}), "occ", 0))
	if r.Runs != 3 || len(r.Failures) > 0 {
		t.Error(r)
	}
}

// A scan of 100 rows of 1,000 bytes takes 5 ms at 20 MB/s.
func TestRepliesFitInTheRPCTimeout(t *testing.T) {
	for timeout, valid := range map[string]bool{"2ms": false, "8ms": true} {
		if _, err := caseOf(t, "protocol=2pl bandwidth=20MB rpc-timeout="+timeout, "crash:n1@0s+1s").Run(); (err == nil) != valid {
			t.Errorf("RPC timeout %s: %v", timeout, err)
		}
	}
}
