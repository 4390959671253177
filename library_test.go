package interleave_test

import (
	"errors"
	"runtime/metrics"
	"strings"
	"testing"
	"testing/synctest"

	"interleave/internal/kernel/vtime"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// These tests are here because those of package sim call sim.TuneProcess, which cannot be undone.

func shortRuns(t *testing.T, replication string) []spec.Run {
	t.Helper()
	settings := spec.New()
	for setting := range strings.FieldsSeq("protocol=2pl distribution=uniform warmup=10ms requests=300 extend=none replication=" + replication) {
		name, value, _ := strings.Cut(setting, "=")
		if err := settings.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := settings.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

type runtimeState struct{ procs, gcPercent, memoryLimit, forcedCollections uint64 }

func readMetric(name string) uint64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

func readRuntimeState() runtimeState {
	return runtimeState{
		readMetric("/sched/gomaxprocs:threads"), readMetric("/gc/gogc:percent"),
		readMetric("/gc/gomemlimit:bytes"), readMetric("/gc/cycles/forced:gc-cycles"),
	}
}

// A ballast or a reservation of memory would show as a forced collection.
func TestRunLeavesTheProcessAlone(t *testing.T) {
	before := readRuntimeState()
	for _, run := range shortRuns(t, "raft,quorum,none") {
		var during runtimeState
		final := func(txnproto.Workload, txnproto.View) { during = readRuntimeState() }
		if _, err := sim.Run(t.Context(), run, sim.Options{Final: final}); err != nil {
			t.Fatal(err)
		}
		if _, err := sim.Explain(t.Context(), run); err != nil {
			t.Fatal(err)
		}
		if after := readRuntimeState(); during != before || after != before {
			t.Errorf("%s: %+v before the run, %+v during it, %+v after it", run.Replication, before, during, after)
		}
	}
}

func TestRaftRunIsRefusedInABubble(t *testing.T) {
	run := shortRuns(t, "raft")[0]
	synctest.Test(t, func(t *testing.T) {
		if _, err := sim.Run(t.Context(), run, sim.Options{}); !errors.Is(err, vtime.ErrBusy) {
			t.Errorf("error is %v, want ErrBusy", err)
		}
	})
}
