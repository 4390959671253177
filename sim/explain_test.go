package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/internal/base/layout"
	"interleave/reports/render/sequence"
	"interleave/sim"
	"interleave/sim/spec"
)

// explain expands space-separated settings into runs, and returns the runs with their sequence charts. It also checks
// the invariants of every chart.
func explain(t *testing.T, settings string) ([]spec.Run, []*sequence.Chart) {
	t.Helper()
	runs, err := sweepOf(t, settings).ExpandUncontended()
	if err != nil {
		t.Fatal(err)
	}
	charts, err := sim.ExplainAll(t.Context(), runs)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range charts {
		if n := c.Counts(); n.Network+n.Log+n.Wait+n.DataDisk+n.CPU != n.Latency {
			t.Errorf("%s: the critical path does not sum to the latency: %+v", c.Title, n)
		}
		for line := range strings.Lines(textOf(c)) {
			if layout.Width(line) > 80 {
				t.Errorf("%s: more than 80 columns: %s", c.Title, line)
			}
		}
	}
	return runs, charts
}

func textOf(c *sequence.Chart) string {
	var text strings.Builder
	_ = c.WriteText(&text, 80, false)
	return text.String()
}

// Explain must count the critical path of each commit protocol correctly. The expected values come from the section
// "Commit protocols" of docs/concepts/model.md.
func TestExplainCountsOfParts(t *testing.T) {
	delays := map[string][3]int{
		"immediate lease": {16, 14, 14}, "immediate read-index": {20, 18, 18},
		"buffered lease": {12, 10, 10}, "buffered read-index": {16, 14, 14},
	}
	commits := map[string]struct{ column, untilReply, untilRelease, entries int }{
		"two-phase": {0, 2, 2, 3}, "coordinator-log": {1, 1, 1, 2}, "parallel": {2, 1, 2, 4},
	}
	runs, charts := explain(t, onlyLinks+"replication=quorum protocol=occ "+
		"commit=two-phase,coordinator-log,parallel write-path=immediate,buffered read-path=lease,read-index")
	if len(runs) != 12 {
		t.Fatalf("%d runs, want 12", len(runs))
	}
	for i, run := range runs {
		n, err := sim.Explain(t.Context(), run)
		if err != nil {
			t.Fatal(err)
		}
		commit := commits[run.Commit]
		want := delays[run.WritePath+" "+run.ReadPath][commit.column]
		if n.Latency != time.Duration(want)*delay || int(2*n.RoundTrips)+2*n.LogWrites != want || n.Waits != 0 {
			t.Errorf("want %d message delays and no wait:\n%s", want, textOf(charts[i]))
		}
		if n.LogWrites != commit.untilReply || n.LogWritesToRelease != commit.untilRelease || n.LogEntries != commit.entries {
			t.Errorf("want log writes %+v:\n%s", commit, textOf(charts[i]))
		}
	}
}

// Explain must report how long each protocol holds its locks. The following times are in message delays from the
// start. The coordinator receives the read for update at 1, the write at 3 and the commit request at 9. Under
// two-phase commit, it decides at 15. Locks are held from the read under 2pl, from the write under timestamp ordering,
// and from the commit request under OCC.
func TestExplainLockTimes(t *testing.T) {
	want := map[string]time.Duration{"2pl": 14 * delay, "to": 12 * delay, "occ": 6 * delay}
	runs, charts := explain(t, onlyLinks+"replication=raft protocol=2pl,to,occ")
	for i, run := range runs {
		if n := charts[i].Counts(); n.LocksHeld != want[run.Protocol] || n.LocksBound || n.LogWrites != 2 {
			t.Errorf("want locks held for %v, and 2 log writes:\n%s", want[run.Protocol], textOf(charts[i]))
		}
	}
}

func TestExplainFollowsTimers(t *testing.T) {
	_, charts := explain(t, onlyLinks+"replication=quorum protocol=2pl workload-param=op-think=7ms")
	if n := charts[0].Counts(); n.Waits == 0 || n.Wait != time.Duration(n.Waits)*7*time.Millisecond || n.Latency != 16*delay+n.Wait {
		t.Errorf("want 16 message delays, and waits of 7 ms:\n%s", textOf(charts[0]))
	}
	// The only wait on the critical path is for the end of the request's epoch. The chart must omit the other
	// epochs, which the sequencers keep closing in the background.
	_, charts = explain(t, "replication=quorum protocol=calvin logic=node")
	if n := charts[0].Counts(); n.Waits != 1 || n.LogWrites != 1 || n.Messages > 10 {
		t.Errorf("want 1 wait, 1 log write and no background messages:\n%s", textOf(charts[0]))
	}
}

// The critical path must go through the most distant shard. The client and shard 1 are in Dallas. Shard 2 is in
// Washington, a round trip of 32 ms away. Shard 3 is in Tokyo, a round trip of 142 ms away.
func TestExplainFollowsTheSlowestBranch(t *testing.T) {
	_, charts := explain(t, "replication=none protocol=occ network=five-regions machines=5 "+
		"workload-param=txn-shards=3 update=1 write-path=buffered")
	if n := charts[0].Counts(); n.RoundTrips != 2 || n.Network < 141*time.Millisecond || n.Network > 143*time.Millisecond {
		t.Errorf("want a local round trip and one to Tokyo:\n%s", textOf(charts[0]))
	}
}

// The expected values are counted from the published descriptions of the systems; see txnproto/internal/builtin/systems/*/doc.go. The first
// three numbers of a case are the round trips, log writes and waits on the critical path. The fourth is the number
// of log writes until the last lock is released.
func TestExplainCountsOfSystems(t *testing.T) {
	const reads = 2
	for settings, want := range map[string][4]float64{
		"spanner clock-skew=50ms":            {reads + 1.5, 2, 1, 3},
		"percolator":                         {1 + reads + 3, 2, 0, 3},
		"percolator param=async-commit=true": {1 + reads + 2, 1, 0, 2},
		"cockroach":                          {reads + 1, 1, 0, 2},
		"cockroach param=one-phase=false":    {reads + 2 + 1, 1, 0, 2},
		"foundationdb":                       {2 + reads + 5, 1, 1, 0},
		"etcd":                               {2 + 1, 1, 0, 0},
	} {
		_, charts := explain(t, onlyLinks+"replication=quorum protocol="+settings)
		n := charts[0].Counts()
		if got := [4]float64{n.RoundTrips, float64(n.LogWrites), float64(n.Waits), float64(n.LogWritesToRelease)}; got != want || n.LocksBound {
			t.Errorf("%s: got %v, want %v:\n%s", settings, got, want, textOf(charts[0]))
		}
	}
}

// The sequence chart of a system must name its steps in that system's own terminology.
func TestExplainNamesSteps(t *testing.T) {
	_, charts := explain(t, "replication=quorum protocol=spanner,cockroach,foundationdb")
	for i, want := range []string{"wait: commit wait", "log: staging record", "wait: batching"} {
		if text := textOf(charts[i]); !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
}
