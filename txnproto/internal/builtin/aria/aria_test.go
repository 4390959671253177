package aria_test

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/schedule"
)

// TestCommitRule takes its expected outcomes from the conditions of commit_transactions
// in the authors' AriaExecutor.h.
func TestCommitRule(t *testing.T) {
	const none = ""
	for _, c := range []struct{ name, schedule, inOrder, reordered string }{
		{"WAW", "w1(x=1) w2(x=2) c1 c2", "T2 waw", "T2 waw"},
		{"the TID decides, not the first commit request", "w1(x=1) w2(x=2) c2 c1", "T2 waw", "T2 waw"},
		{"WAR", "r1(x) w1(y=x) w2(x=5) c2 c1", none, none},
		{"RAW", "r1(x) w1(y=x) r2(y) w2(z=y) c1 c2", "T2 raw", none},
		{"RAW and WAR", "r1(x) w1(y=x) r2(z) w2(x=z) r3(y) w3(z=y) c1 c2 c3", "T3 raw", "T3 raw-and-war"},
		{"a read-only transaction is not checked", "w1(x=5) r2(x) c1 c2", none, none},
		{"nor does it reserve", "r1(z) w2(y=5) r3(y) w3(z=y) c1 c2 c3", "T3 raw", none},
		{"an aborted transaction's reservation counts", "w1(x=5) w2(x=6) w2(y=6) w3(y=7) c1 c2 c3", "T2 waw, T3 waw", "T2 waw, T3 waw"},
		{"phantom", "r1[a..b] r2[a..b] i1(a=1) i2(b=1) c1 c2", "T2 raw", "T2 raw-and-war"},
	} {
		for _, reordering := range []string{"false", "true"} {
			r, want := play(t, "x=1 y=2 z=3; "+c.schedule, map[string]string{"reordering": reordering}, false), c.inOrder
			if reordering == "true" {
				want = c.reordered
			}
			var got []string
			for _, txn := range r.Transactions {
				if txn.Outcome != "committed" {
					got = append(got, txn.Txn.String()+" "+txn.Reason)
				}
			}
			if strings.Join(got, ", ") != want {
				t.Errorf("%s, reordering %s: aborts %q, want %q", c.name, reordering, got, want)
			}
		}
	}
}

func TestBatches(t *testing.T) {
	for _, c := range []struct {
		name, schedule string
		params         map[string]string
		want           string
	}{
		{"a batch reads one snapshot", "r1(x) w1(y=x) r2(z) c1 r2(y) w2(z=y) c2", nil, "T1; no aborts; x=1, y=1, z=2"},
		{"a sealed batch admits nobody", "w1(x=5) r2(z) c1 r3(x) c2 w3(y=x) c3", nil, "T1, T3; no aborts; x=5, y=5, z=3"},
		{"nor does a full one", "w1(x=5) w2(x=6) c1 c2", map[string]string{"batch-size": "1"}, "T2; no aborts; x=6, y=2, z=3"},
		{"a straggler joins the next batch", "0ms: r1(y) w2(x=5) c2\n2s: w1(x=y) c1", nil, "T2; no aborts; x=2, y=2, z=3"},
		{"unless its reads are stale", "0ms: r1(x) w2(x=5) c2\n2s: w1(y=x) c1", nil, "T2; T1 aborted (validation); x=5, y=2, z=3"},
	} {
		if r := play(t, "x=1 y=2 z=3\n"+c.schedule, c.params, false); r.Brief() != c.want+"; strict-serializable" {
			t.Errorf("%s: %s, want %s", c.name, r.Brief(), c.want)
		}
	}
}

// Four increments of one row take four batches. The fallback commits them all in the first.
func TestFallbackRerunsOnce(t *testing.T) {
	const text = "x=0; r1(x) r2(x) r3(x) r4(x) w1(x=x+1) w2(x=x+1) w3(x=x+1) w4(x=x+1) c1 c2 c3 c4"
	r := play(t, text, map[string]string{"fallback": "true"}, true)
	for i, txn := range r.Transactions {
		if txn.Outcome != "committed" || txn.Attempts != min(i+1, 2) {
			t.Errorf("%v: %s after %d attempts\n%s", txn.Txn, txn.Outcome, txn.Attempts, r.Report())
		}
	}
	if r.Final[0].Value != 4 {
		t.Errorf("x = %d, want 4", r.Final[0].Value)
	}
}

// T2 has its RAW dependency at one shard, and its WAR dependency at the other.
func TestDependenciesOfAllShardsCount(t *testing.T) {
	c := controltest.Config{Protocol: txnproto.MustProtocol("aria"), Shards: 2, Keys: 2, Present: []txnproto.Key{0, 1}}
	states, _ := controltest.Play(c, []string{"t1 read 0", "t2 read 1", "t1 update 1", "t2 update 0", "t1 commit", "t2 commit"})
	if got, want := states[len(states)-1], "t1 committed, t2 raw-and-war"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestRandomRuns covers the parameters quickly; see TestConformance.
func TestRandomRuns(t *testing.T) {
	for _, params := range []map[string]string{
		{"reordering": "false", "batch-size": "3"}, {"fallback": "true"}, {"fallback": "true", "timeout": "2ms"},
	} {
		_, err := conformance.RunLoad(conformance.Load{
			Config:  controltest.Config{Protocol: txnproto.MustProtocol("aria"), Params: params, Shards: 3, Keys: 12, Seed: 1},
			Clients: 8, Requests: 40, Ops: 4, LeaderChanges: 3,
		})
		if err != nil {
			t.Fatalf("%v: %v", params, err)
		}
	}
}

// A rerun with other keys aborts at one shard. The others must not wait for it until the timeout.
func TestFallbackWithChangedSets(t *testing.T) {
	r := measure(t, "protocol=aria param=fallback=true param=timeout=10s retry=immediate fresh-keys=true theta=0.99 requests=200")
	if r.Aborts["reconnaissance"] == 0 || r.Latency.MaxNS > 1e9 {
		t.Errorf("aborts %v, longest latency %d ns", r.Aborts, r.Latency.MaxNS)
	}
}

func TestReorderingRaisesTheCommitRate(t *testing.T) {
	const skewed = "protocol=aria retry=immediate theta=0.65 clients=64 read=0.8 rmw=0.2 requests=1000 param=reordering="
	with, without := measure(t, skewed+"true"), measure(t, skewed+"false")
	if with.AbortRatio > 0.6*without.AbortRatio {
		t.Errorf("abort rate %.3f with reordering, and %.3f without", with.AbortRatio, without.AbortRatio)
	}
}

func TestFallbackHelpsUnderHighContention(t *testing.T) {
	const contended = "protocol=aria retry=immediate theta=0.99 clients=128 requests=200 param=fallback="
	with, without := measure(t, contended+"true"), measure(t, contended+"false")
	if with.Throughput < 1.2*without.Throughput {
		t.Errorf("throughput %.0f with the fallback, and %.0f without", with.Throughput, without.Throughput)
	}
}

// play runs a schedule on one shard, and checks its isolation.
func play(t *testing.T, text string, params map[string]string, retry bool) *stepwise.Result {
	t.Helper()
	s, err := schedule.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := stepwise.Run("aria", params, s, stepwise.Options{Retry: retry, Explain: true})
	if err != nil {
		t.Fatal(err)
	}
	if !r.Kept || r.Stuck {
		t.Fatal(r.Report())
	}
	return r
}

// measure returns the result of a short run on the cluster.
func measure(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("replication=quorum distribution=zipfian warmup=20ms extend=none " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}
