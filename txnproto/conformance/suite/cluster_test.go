package suite

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

func init() {
	for _, p := range unsafeBamboos() {
		txnproto.Register(p)
	}
}

// unsafeBamboos returns variants of bamboo that declare a read-only optimization, none of which is safe
// with uncommitted data.
func unsafeBamboos() []*txnproto.Protocol {
	sound := *txnproto.MustProtocol("bamboo")
	drops, oneRound, locked := sound, sound, sound
	drops.Name, drops.DropReadOnly = "broken-bamboo-drops-readers", true
	oneRound.Name, oneRound.Reads = "broken-bamboo-one-round", txnproto.ReadsValidated
	locked.Name, locked.Reads = "broken-bamboo-skips-prepare", txnproto.ReadsLocked
	return []*txnproto.Protocol{&drops, &oneRound, &locked}
}

// simulate runs a protocol on the real cluster, with settings written as name=value.
func simulate(t *testing.T, protocol, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for _, setting := range strings.Fields("replication=quorum extend=none warmup=0s protocol=" + protocol + " " + settings) {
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
	return r
}

// TestClusterAgreesWithTheSuite: the shortcuts that the suite rejects violate isolation on the
// real cluster too, and a protocol that declares none is safe there.
func TestClusterAgreesWithTheSuite(t *testing.T) {
	const contended = "distribution=uniform keys=6 ops=2 read=0.6 update=0.4 clients=6 requests=1500 workload-param=op-think=exp:3ms"
	if r := simulate(t, "bamboo", contended); r.Verdict != reports.VerdictOK || r.Committed < 1500 {
		t.Errorf("%s, %d commits: %s", r.Verdict, r.Committed, r.Why)
	}
	for _, p := range unsafeBamboos() {
		if r := simulate(t, p.Name, contended); r.Verdict != reports.VerdictIsolation {
			t.Errorf("%s: verdict %s, want an isolation violation: %s", p.Name, r.Verdict, r.Why)
		} else {
			t.Logf("%s: %s", p.Name, r.Why)
		}
	}
}

// TestComputedCommitTimestampOnTheCluster: these runs are serializable only if every shard validates at the
// maximum of all lower bounds.
func TestComputedCommitTimestampOnTheCluster(t *testing.T) {
	const contended = "distribution=uniform keys=9 ops=3 read=0.6 update=0.2 rmw=0.2 clients=6 requests=300 "
	for _, settings := range []string{
		"commit=two-phase", "commit=parallel pipeline=true", "commit=coordinator-log logic=node",
		"replication=raft election-timeout=120ms rpc-timeout=60ms crash=n1@50ms+200ms",
	} {
		if r := simulate(t, "test-leases", contended+settings); r.Verdict != reports.VerdictOK || r.Committed < 300 {
			t.Errorf("%s: %s, %d commits: %s", settings, r.Verdict, r.Committed, r.Why)
		}
	}
}
