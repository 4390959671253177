package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
)

const fastTimeouts = "replication=raft distribution=uniform warmup=0s election-timeout=100ms rpc-timeout=20ms "

// lapsing is no-wait 2PL with a deliberate stall. From 300 ms to 16 s of virtual time it rejects every operation with
// the abort reason LeaderChange, whether or not a fault is active.
type lapsing struct {
	txnproto.Wrapper
	host txnproto.Host
}

func init() {
	sound := txnproto.MustProtocol("2pl-nowait")
	p := *sound
	p.Name = "lapsing"
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		return lapsing{txnproto.Wrapper{Controller: sound.New(h, params)}, h}
	}
	txnproto.Register(&p)
}

func (l lapsing) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if now := l.host.Now().Sub(0); 300*time.Millisecond < now && now < 16*time.Second {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	return l.Controller.Access(tx, op)
}

func TestProgressIsRequiredUnderFaults(t *testing.T) {
	for plan, want := range map[string]reports.Verdict{
		// Transactions still commit just after the fault starts, and the measurement ends before the stall begins.
		// The check after the measurement must find the stall.
		"client-death:c0@100ms duration=200ms": reports.VerdictUnrecovered,
		// The stall is over when the fault heals. The run must still fail, because the partition of one node does
		// not explain the stall.
		"partition:n1@0s+17s duration=18s": reports.VerdictUnrecovered,
		// If the fault leaves no majority, the same stall is not a failure.
		"partition:nodes/nodes@0s+17s duration=18s": reports.VerdictOK,
	} {
		r := runFaulty(t, "protocol=lapsing shards=1 clients=2 ops=1 think=50ms distribution=uniform warmup=0s election-timeout=200ms rpc-timeout=100ms replication=raft fault="+plan)
		if r.Verdict != want || want != reports.VerdictOK && !strings.Contains(r.Why, "is stuck") {
			t.Errorf("%s: %s (%s): %s", plan, r.Verdict, statuses(r), r.Why)
		}
	}
}

func TestProgressUnderUnhealedFaults(t *testing.T) {
	for settings, skipped := range map[string]string{
		"fault=pause:leader0@100ms,client-death:c0@100ms":             "",
		"fault=client-death:c0+c1@100ms think=0s rate=300 max-open=2": "",
		"fault=one-way:nodes/leader0@100ms logic=node":                "",
		"fault=bridge:n2@100ms shards=1 logic=node":                   "",
		"fault=partition:leader0/clients@100ms":                       "not required, since the clients are cut off from n1, which can lead s1",
	} {
		r := runFaulty(t, fastTimeouts+"protocol=2pl clients=3 ops=2 think=10ms duration=600ms "+settings)
		want := result.Check{Name: "progress", Status: result.CheckPassed}
		if skipped != "" {
			want.Status, want.Reason, want.Detail = result.CheckSkipped, result.SkipFaultsPreventProgress, skipped
		}
		if got := r.Checks[len(r.Checks)-1]; got != want {
			t.Errorf("%s: %+v; %s", settings, got, r.Why)
		}
	}
}

// TestDeadClientDoesNotBlockNewLeader kills clients that spend most of their time committing, and then crashes a
// leader. Under these protocols, a new leader serves requests only once every attempt from before the failover has
// ended. The attempts of the dead clients must not delay the new leader.
func TestDeadClientDoesNotBlockNewLeader(t *testing.T) {
	for _, protocol := range []string{"ssi", "mv2pl", "innodb", "postgres param=default_transaction_isolation=serializable"} {
		r := runFaulty(t, fastTimeouts+"clients=6 keys=30 ops=2 update=0.7 fsync=5ms duration=900ms "+
			"fault=client-death:c0+c1@100ms,client-death:c2+c3@100ms+600ms,crash:leader0@200ms+100ms protocol="+protocol)
		mustBeOK(t, r)
		if d := time.Duration(r.Availability.UnavailableNS); statuses(r) != "" || d > 300*time.Millisecond {
			t.Errorf("%s: unavailable for %v (%s), but an election takes at most 200ms", protocol, d, statuses(r))
		}
	}
}

// The death of a client is not an outage, even if no other client uses its shard.
func TestDeadClientIsNoOutage(t *testing.T) {
	for _, logic := range []string{"client", "node"} {
		r := runFaulty(t, fastTimeouts+"protocol=2pl clients=3 ops=2 workload-param=txn-shards=1 fsync=5ms duration=600ms fault=client-death:c0@100ms logic="+logic)
		if mustBeOK(t, r); statuses(r) != "" || r.Availability.UnavailableNS != 0 {
			t.Errorf("logic %s: %s, %+v", logic, statuses(r), r.Availability)
		}
	}
}

func TestDeathOfAllClientsIsDegradedTime(t *testing.T) {
	a := runFaulty(t, fastTimeouts+"protocol=2pl clients=2 ops=2 duration=800ms fault=client-death:c0+c1@300ms+300ms").Availability
	if a.UnavailableNS != 0 || a.DegradedNS == nil || *a.DegradedNS < 290e6 || *a.DegradedNS > 400e6 {
		t.Errorf("%+v", a)
	}
}

// Slow disks stall the run during the measurement. The progress check must fail, although the cluster recovers when
// the disks become fast again after the measurement.
func TestStalledRunDoesNotPassProgress(t *testing.T) {
	r := runFaulty(t, "protocol=2pl distribution=uniform ops=2 clients=4 think=10ms fault=slow-disk=10000:nodes@500ms duration=15s warmup=600ms")
	if r.Verdict != reports.VerdictStalled || statuses(r) != "progress failed" {
		t.Errorf("%s (%s): %s", r.Verdict, statuses(r), r.Why)
	}
}

// A node is cut off while it executes stored procedures. Once there is a new leader, the run must commit about as
// many transactions as a run with interactive transactions, which do not depend on a particular node.
func TestCutOffNodeHandsRequestsBack(t *testing.T) {
	const settings = fastTimeouts + "protocol=2pl ops=2 clients=6 think=15ms duration=1500ms fault=partition:n1/nodes@100ms+2s "
	for _, variant := range firstCases(t, 1, []string{"", "max-attempts=1", "protocol=calvin logic=client"}) {
		client, node := runFaulty(t, settings+variant), runFaulty(t, settings+variant+" logic=node")
		if mustBeOK(t, node); float64(node.Committed) < 0.9*float64(client.Committed) {
			t.Errorf("%s: %d commits at the nodes, %d at the clients", variant, node.Committed, client.Committed)
		}
	}
}

// Under calvin, attempts that wait for a lost batch must abort with the reason "leader-change". Shard 1's leader
// sequences one request from each client, and fails before shard 2 receives the batches with those requests. All
// clients then wait at shard 2, so no new request arrives that would close an epoch there and end the waits.
func TestLostBatchEndsItsWaits(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=calvin", "logic=client", "param=calvin.epoch=20ms", "workload=queue", "keys=8", "clients=3", "think=exp:77ms",
		"shards=2", "network=exp:1ms", "fault=bridge:n3@166ms,one-way:leader0/n3@809ms+100ms", "election-timeout=200ms",
		"rpc-timeout=40ms", "duration=1.909s", "seed=349659")[0])
	if r.Verdict != reports.VerdictOK || r.Aborts["leader-change"] == 0 {
		t.Errorf("got %s (%s) with aborts %v, want ok after aborts for the leader change", r.Verdict, r.Why, r.Aborts)
	}
}

// A run must reach a final state even if it loses a leader at the end, while the simulator waits for the replicas to
// catch up. Here lost heartbeats make the leader's lease expire. Each shard has only two replicas, so the lease
// expires as soon as the single follower stops responding.
func TestLeaderLostWhileSettling(t *testing.T) {
	mustBeOK(t, runSettings(t, "protocol=foundationdb distribution=sequential keys=30 ops=2 clients=7 think=exp:170ms mpl=1 backoff-max=500ms "+
		"replicas=2 network=exp:20ms loss=0.1 loss-recovery=timeout fsync=0s disk-bandwidth=50MB fault=loss=0.03:service=commit-proxy1@7.256s+1ms "+
		"lease=250ms rpc-timeout=200ms duration=12.257s warmup=0s seed=7"))
}

// Node n4 is cut off from the leader. Several of the client's keepalives to n4 are in flight when the client moves
// its request to another node. The replies to those keepalives must not make the client return to n4.
func TestLateKeepaliveDoesNotRestoreCutOffNode(t *testing.T) {
	mustBeOK(t, runSettings(t, "protocol=2pl shards=1 distribution=uniform keys=100 ops=1 clients=4 logic=node rate=1416 max-open=20 "+
		"backoff-max=20ms machines=5 network=three-zones client-zones=tokyo-3 fault=one-way:leader0/zone=tokyo-1@112ms "+
		"election-timeout=20ms rpc-timeout=4ms duration=212ms warmup=0s seed=955247"))
}

// The run must pass its checks even if the same write is undone twice. The leader of shard 1 aborts a prepared
// transaction whose write another transaction has read. The leader fails before it has logged the abort, so the next
// leader undoes the write again.
func TestWriteUndoneByTwoLeaders(t *testing.T) {
	mustBeOK(t, runOne(t, specOf(t, strings.Fields("protocol=bamboo workload=bank distribution=uniform keys=8 clients=12 think=exp:68ms backoff-max=25ms shards=2 "+
		"read-path=read-index network=rtt:a=0.1/1;b=1/0.1 client-zones=a fsync=uniform:0s,7.5ms fault=crash:leader1@280ms+83ms,crash:zone=a@388ms+1ms "+
		"election-timeout=50ms rpc-timeout=50ms duration=839ms warmup=0s seed=10")...)[0]))
}

// A reply of 50 rows takes 500 ms on this link, so a scan times out in every attempt, with or without the fault.
func TestRepliesThatOutlastTheRPCTimeoutAreNamed(t *testing.T) {
	const settings = "protocol=2pl mix=e distribution=uniform bandwidth=100KB clients=2 shards=1 fault=pause:n3@100ms+10ms duration=3s warmup=0s "
	r := runOne(t, specOf(t, strings.Fields(settings)...)[0])
	if !r.Verdict.NoProgress() || !strings.Contains(r.Why, "try a longer --rpc-timeout") {
		t.Errorf("%s: %s", r.Verdict, r.Why)
	}
	mustBeOK(t, runOne(t, specOf(t, strings.Fields(settings+"rpc-timeout=10s")...)[0]))
}
