package realcluster_test

import (
	"errors"
	"maps"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/experiments/measure"
	"interleave/experiments/realcluster"
	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/node"
	"interleave/experiments/realcluster/transport"
	_ "interleave/internal/testutil/ballast"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	_ "interleave/txnproto/broken"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var key = must(transport.NewKey(transport.NewSecret()))

// patience replaces the limits of real time that are not the subject of a test, so that a busy machine cannot reach them.
const patience = 4 * time.Minute

// The interval between keepalives is a fraction of this limit, and also bounds the writing of a last message.
func init() { transport.MaxSilence = 10 * patience }

// nodeOf returns the options of a node that joins c.
func nodeOf(c *realcluster.Cluster, dir string) node.Options {
	return node.Options{Address: c.Address().String(), Key: key, Dir: dir, StopLimit: patience}
}

// newCluster returns three nodes within this process, where the race detector sees them.
func newCluster(t *testing.T) *realcluster.Cluster {
	dir := t.TempDir()
	c := must(realcluster.Listen(t.Context(), "127.0.0.1:0", key, realcluster.Options{Nodes: 3}))
	var nodes sync.WaitGroup
	for range 3 {
		nodes.Go(func() { node.Join(t.Context(), nodeOf(c, dir)) })
	}
	t.Cleanup(func() {
		c.Close(nil)
		nodes.Wait()
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("the nodes have left %v", left)
		}
	})
	if err := c.Await(); err != nil {
		t.Fatal(err)
	}
	return c
}

// runOf returns a short run without delays.
func runOf(settings string) *spec.Run {
	s := spec.New()
	for setting := range strings.FieldsSeq("failure-detection=true election-timeout=" + patience.String() + " warmup=0s requests=100 clients=8 " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		must(0, s.Set(name, value))
	}
	return &must(measure.Expand(s, false))[0]
}

func planOf(settings string) (*transport.Plan, load.Config) {
	plan, config, err := measure.Plan(runOf(settings))
	must(0, err)
	config.StallTimeout = patience
	return plan, config
}

func measured(t testing.TB, c *realcluster.Cluster, settings string) *result.Result {
	t.Helper()
	r, err := c.Run(planOf(settings))
	if err != nil {
		t.Fatalf("%s: %v", settings, err)
	}
	return r
}

func passing(t testing.TB, c *realcluster.Cluster, settings string) *result.Result {
	t.Helper()
	r := measured(t, c, settings)
	if r.Verdict != result.VerdictOK || r.Committed == 0 || r.Isolation.Transactions < r.Committed {
		t.Errorf("%s: %s (%s) with %d commits, of which %d were checked", settings, r.Verdict, r.Why, r.Committed, r.Isolation.Transactions)
	}
	return r
}

func messages(r *result.Result) map[string]uint64 {
	counts := map[string]uint64{}
	for _, m := range r.Resources.Messages {
		counts[m.Kind] = m.Count
	}
	return counts
}

// With presumed abort, each further participant that writes costs four messages and two log entries.
func TestCostOfTwoPhaseCommit(t *testing.T) {
	r := passing(t, newCluster(t), "protocol=2pl clients=1 requests=10 keys=3 ops=3 update=1 network=100us fsync=100us")
	want := map[string]uint64{"op": 30, "reply": 30, "commit": 10, "outcome": 10, "prepare": 20, "vote": 20, "decide": 20, "ack": 20}
	if got := messages(r); !maps.Equal(got, want) || r.Resources.LogEntries != 50 {
		t.Errorf("messages %v and %d entries, want %v and 50", got, r.Resources.LogEntries, want)
	}
	var passed []string
	for _, check := range r.Checks {
		if check.Status == result.CheckPassed {
			passed = append(passed, check.Name)
		}
	}
	if got := strings.Join(passed, " "); got != "isolation writes exactly-once atomicity durability reads replicas invariant" {
		t.Errorf("passed %s", got)
	}
}

const everyOperation = "keys=100 ops=4 read=0.4 update=0.15 rmw=0.2 scan=0.15 insert=0.1"

// sameMessages requires that one client sends the messages of the simulated one.
func sameMessages(t *testing.T, c *realcluster.Cluster, settings string) {
	t.Helper()
	settings += " clients=1 requests=20"
	got := messages(passing(t, c, settings))
	run := runOf(settings)
	run.FailureDetection, run.ElectionTimeout = false, 0
	want := messages(must(sim.Run(t.Context(), *run, sim.Options{})))
	// The simulation stops counting at the last outcome, before the two participants have acknowledged it.
	if got["ack"] > want["ack"] && got["ack"] <= want["ack"]+2 {
		want["ack"] = got["ack"]
	}
	delete(want, "append")
	delete(want, "append-reply")
	if !maps.Equal(got, want) {
		t.Errorf("%s:\n measured %v\nsimulated %v", settings, got, want)
	}
}

func TestCells(t *testing.T) {
	c := newCluster(t)
	for _, settings := range []string{
		"protocol=2pl-basic network=uniform:0s,200us " + everyOperation,
		"protocol=occ workload=bank pipeline=true shards=4",
		"protocol=si workload=smallbank replicas=1",
	} {
		sameMessages(t, c, settings)
		passing(t, c, settings+" requests=40")
	}
}

func TestBrokenProtocolIsCaught(t *testing.T) {
	r := measured(t, newCluster(t), "protocol=broken-occ-skips-read-set keys=4 ops=2 rmw=1 replicas=1 start-spread=1ns")
	if r.Verdict != result.VerdictIsolation || len(r.Isolation.Anomalies) == 0 {
		t.Errorf("verdict %s (%s)", r.Verdict, r.Why)
	}
}

// faulty answers every Access with the result of a function.
type faulty func() txnproto.Answer

func (f faulty) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return f() }
func (faulty) Prepare(*txnproto.Txn) txnproto.Answer                { return txnproto.Granted }
func (faulty) Finish(*txnproto.Txn, txnproto.Outcome)               {}

// greeter writes to the other shards as soon as it exists, and grants nothing before they have all written to it.
type greeter struct {
	faulty
	missing int
}

func newGreeter(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
	g := &greeter{missing: h.Shards() - 1}
	g.faulty = func() txnproto.Answer {
		if g.missing > 0 {
			return txnproto.Abort(txnproto.NoWait)
		}
		return txnproto.Granted
	}
	for shard := range txnproto.ShardID(h.Shards()) {
		if shard != h.Shard() {
			h.Send(shard, &txnproto.PeerMessage{})
		}
	}
	return g
}

func (g *greeter) Receive(txnproto.ShardID, *txnproto.PeerMessage) { g.missing-- }
func (g *greeter) PeerReset(txnproto.ShardID)                      {}

func TestControllerMaySendAtOnce(t *testing.T) {
	passing(t, newCluster(t), "protocol=faulty-greets shards=6 replicas=1 clients=1 requests=5")
}

// undecided never validates the first client's transactions at one shard. If aborts is set, the other shards refuse them.
type undecided struct {
	faulty
	shard  txnproto.ShardID
	aborts bool
}

func (u undecided) Prepare(tx *txnproto.Txn) txnproto.Answer {
	switch {
	case tx.Client == 0 && u.shard == 0:
		return txnproto.Waiting
	case tx.Client == 0 && u.aborts:
		return txnproto.Abort(txnproto.Validation)
	default:
		return txnproto.Granted
	}
}

func TestStuckCommitIsAVerdict(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	for _, settings := range []string{
		"protocol=faulty-undecided clients=1 update=1", // The whole run stalls.
		"protocol=faulty-undecided clients=2 read=1",   // The other client completes the window.
		"protocol=faulty-forgotten clients=2 read=1",   // No client waits for the stuck branch.
	} {
		// Without a retry, no pause of the machine can turn the stall into a livelock.
		plan, config := planOf("replicas=1 start-spread=1ns keys=3 ops=3 backoff=1h backoff-max=1h " + settings)
		config.StallTimeout = 500 * time.Millisecond
		if r := must(c.Run(plan, config)); r.Verdict != result.VerdictStalled {
			t.Errorf("%s: verdict %s (%s)", settings, r.Verdict, r.Why)
		}
	}
	passing(t, c, "protocol=2pl replicas=1 requests=10")
}

func init() {
	for name, aborts := range map[string]bool{"faulty-undecided": false, "faulty-forgotten": true} {
		txnproto.Register(&txnproto.Protocol{
			Name: name, Family: "test", Promise: "serializable", Help: "for tests", Source: "none", Reads: txnproto.ReadsValidated,
			New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
				return undecided{func() txnproto.Answer { return txnproto.Granted }, h.Shard(), aborts}
			},
		})
	}
	txnproto.Register(&txnproto.Protocol{Name: "faulty-greets", Family: "test", Promise: "serializable", Help: "for tests", Source: "none", New: newGreeter})
	for name, f := range map[string]faulty{
		"faulty-waits":  func() txnproto.Answer { return txnproto.Waiting },
		"faulty-panics": func() txnproto.Answer { panic("a bug in the controller") },
	} {
		txnproto.Register(&txnproto.Protocol{
			Name: name, Family: "test", Promise: "serializable", Help: "for tests", Source: "none",
			New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return f },
		})
	}
}

func TestFaultyControllerEndsTheRun(t *testing.T) {
	c := newCluster(t)
	plan, config := planOf("protocol=faulty-waits replicas=1")
	config.StallTimeout = 100 * time.Millisecond
	if r := must(c.Run(plan, config)); r.Verdict != result.VerdictStalled {
		t.Errorf("verdict %s (%s)", r.Verdict, r.Why)
	}
	if _, err := c.Run(planOf("protocol=faulty-panics replicas=1")); err == nil || !regexp.MustCompile(`panic in .*\(cluster_test.go:\d+\):\s+a bug in the controller$`).MatchString(err.Error()) {
		t.Errorf("got %v", err)
	}
}

// Without the aborts, the blocked branches would outlast the run, which would then have stalled.
func TestDeadlineEndsBlockedBranches(t *testing.T) {
	r := measured(t, newCluster(t), "protocol=faulty-waits replicas=1 deadline=20ms requests=16")
	if r.Verdict != result.VerdictOK || r.Misses.Abandoned != 16 || messages(r)["abort"] != messages(r)["op"] {
		t.Errorf("verdict %s (%s), misses %+v, messages %v", r.Verdict, r.Why, r.Misses, messages(r))
	}
}

func TestAttemptTimeoutEndsBlockedBranches(t *testing.T) {
	r := measured(t, newCluster(t), "protocol=faulty-waits replicas=1 clients=1 attempt-timeout=5ms max-attempts=3 requests=4")
	if r.Verdict != result.VerdictOK || r.GivenUp != 4 || r.Aborts["attempt-timeout"] != 12 || messages(r)["abort"] != messages(r)["op"] {
		t.Errorf("verdict %s (%s), %d given up, aborts %v, messages %v", r.Verdict, r.Why, r.GivenUp, r.Aborts, messages(r))
	}
}

// With one slot, the requests run in the order of their arrival, whatever their timing is.
func TestOpenLoopHasTheSimulatedPrograms(t *testing.T) {
	const settings = "protocol=2pl replicas=1 rate=1000 max-open=1000000 mpl=1 requests=40 workload=tpcc"
	got := passing(t, newCluster(t), settings)
	run := runOf(settings)
	run.FailureDetection, run.ElectionTimeout = false, 0
	for i, want := range must(sim.Run(t.Context(), *run, sim.Options{})).Classes {
		if k := got.Classes[i]; k.Committed != want.Committed || k.OpsMean != want.OpsMean {
			t.Errorf("%s: %d commits of %v operations, want %d of %v", k.Name, k.Committed, k.OpsMean, want.Committed, want.OpsMean)
		}
	}
}

func TestShortWindowIsNoStall(t *testing.T) {
	plan, config := planOf("protocol=2pl replicas=1 network=5ms")
	config.Duration, config.Requests = 20*time.Millisecond, 0
	if r := must(newCluster(t).Run(plan, config)); r.Verdict != result.VerdictOK {
		t.Errorf("verdict %s (%s)", r.Verdict, r.Why)
	}
}

func TestNodesAreRefused(t *testing.T) {
	c := newCluster(t)
	join := func(key *transport.Key, build string) error {
		o := nodeOf(c, t.TempDir())
		o.Key, o.Build = key, build
		return node.Join(t.Context(), o)
	}
	if err := join(must(transport.NewKey(transport.NewSecret())), ""); !errors.Is(err, transport.ErrWrongKey) {
		t.Errorf("a wrong key gives %v", err)
	}
	for build, want := range map[string]string{"other": `its build is "other"`, "": "it needs no more nodes"} {
		if err := join(key, build); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if err := c.Await(); err != nil {
		t.Errorf("a refused node has ended the measurement: %v", err)
	}
}
