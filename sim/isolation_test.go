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
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// sameIsolation compares the online check of s with the check of its complete history, which writing a
// history file forces. It returns the result of the online check, and whether that check needed a replay.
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

// onRestart returns a progress callback that calls f when the count decreases, which shows that a replay
// has begun.
func onRestart(f func()) func(done, total int64) {
	last := int64(0)
	return func(done, _ int64) {
		if done < last {
			f()
		}
		last = done
	}
}

// compareOnlineCheck covers all protocols, the deliberately broken ones included.
func compareOnlineCheck(t *testing.T, workloads ...[]string) {
	violations := 0
	for _, p := range txnproto.Protocols() {
		if strings.HasPrefix(p.Name, "broken-data-") { // wrong rows make programs panic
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

// staleSnapshots returns a run with slow clocks and rare conflicts. Its first stale read occurs after the
// online check has discarded the version that it reads.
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
	if !errors.Is(err, sim.ErrInterrupted) || res.Verdict != reports.VerdictCutShort || res.Isolation.Found != reports.Unchecked {
		t.Errorf("error %v, verdict %s, found %s", err, res.Verdict, res.Isolation.Found)
	}
}
