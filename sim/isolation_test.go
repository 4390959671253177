package sim_test

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// sameIsolation runs s twice, and compares the online isolation check with a check of the complete history. Setting
// Options.History forces the complete check. sameIsolation returns the result of the run with the online check, and
// whether that check needed a replay of the run.
func sameIsolation(t *testing.T, s spec.Run) (res *reports.Result, replayed bool) {
	t.Helper()
	want, err := sim.Run(t.Context(), s, sim.Options{History: io.Discard})
	if err != nil {
		t.Fatal(err)
	}
	var restarted atomic.Bool
	res, err = sim.Run(t.Context(), s, sim.Options{Progress: onRestart(func() { restarted.Store(true) })})
	if err != nil {
		t.Fatal(err)
	}
	g, w := &res.Isolation, &want.Isolation
	if res.Verdict != want.Verdict || res.Digest != want.Digest || g.Found != w.Found || g.Transactions != w.Transactions ||
		!g.Exact || (len(g.Anomalies) == 0) != (len(w.Anomalies) == 0) {
		t.Errorf("%s\nonline: %s %+v\nwhole:  %s %+v", res.Command, res.Verdict, *g, want.Verdict, *w)
	}
	return res, restarted.Load()
}

// onRestart returns a callback for Options.Progress that calls f when the count of work done decreases. A decrease
// shows that a replay of the run has begun.
func onRestart(f func()) func(done, total int64) {
	last := int64(0)
	return func(done, _ int64) {
		if done < last {
			f()
		}
		last = done
	}
}

// compareOnlineCheck calls sameIsolation for each protocol on each workload. It includes the protocols that
// deliberately violate isolation.
func compareOnlineCheck(t *testing.T, workloads ...[]string) {
	violations := 0
	for _, p := range txnproto.Protocols() {
		// These protocols return wrong rows, which make programs panic.
		if strings.HasPrefix(p.Name, "broken-data-") {
			continue
		}
		for _, w := range workloads {
			s := specOf(t, slices.Concat([]string{"protocol=" + p.Name, "replication=quorum", "clients=8", "warmup=0s", "check-window=4"}, w)...)[0]
			if res, _ := sameIsolation(t, s); res.Verdict == reports.VerdictIsolation {
				violations++
			}
		}
	}
	if violations < 10 {
		t.Errorf("only %d runs violate their isolation level", violations)
	}
}

// staleSnapshots returns a run with slow clocks and rare conflicts. The run's first stale read returns a version
// that the online isolation check has already discarded.
func staleSnapshots(t *testing.T) spec.Run {
	return specOf(t, "protocol=mvto", "timestamps=clock", "clock-skew=1s", "replication=quorum", "distribution=uniform",
		"keys=5000", "ops=2", "clients=4", "warmup=0s", "duration=2s", "check-window=1")[0]
}

func TestReadOfDiscardedVersionReplaysTheRun(t *testing.T) {
	if res, replayed := sameIsolation(t, staleSnapshots(t)); !replayed || res.Verdict != reports.VerdictOK {
		t.Errorf("replayed: %v, verdict %s (%s)", replayed, res.Verdict, res.Why)
	}
}

func TestInterruptedReplayIsNotAVerdict(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	res, err := sim.Run(ctx, staleSnapshots(t), sim.Options{Progress: onRestart(cancel)})
	if !errors.Is(err, sim.ErrInterrupted) || res.Verdict != reports.VerdictCutShort || res.Isolation.Found != result.Unchecked {
		t.Errorf("error %v, verdict %s, found %s", err, res.Verdict, res.Isolation.Found)
	}
}
