package laws

import (
	"fmt"
	"math"
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

func nullChange(t *trial) {
	r := t.runs(pick(t, t.draw, t.draw, t.saturated)())[0]
	pick(t, harmlessFault, harmlessFault, idleFailureDetection, negligibleLoss, negligibleSkew, unreachedLimit)(t, r)
}

// onRaft returns r on hashicorp/raft, and with a fixed duration.
func (t *trial) onRaft(r spec.Run) spec.Run {
	t.exempt(r.Length().FiniteRequests() > 0 || r.Workload == "queue", "a finite workload cannot fill a fixed duration")
	r = t.vary(r, "replication=raft", "retry-buffer=0", fmt.Sprint("replicas=", min(r.Replicas, r.Machines)))
	const longest = 20 * time.Second // heartbeats cost CPU time in proportion to the duration
	return t.vary(r, fmt.Sprint("duration=", min(time.Duration(t.measure(r).WindowNS), longest)))
}

func harmlessFault(t *trial, r spec.Run) {
	r = t.onRaft(r)
	at := r.Duration / pick[time.Duration](t, 2, 100)
	briefly := fmt.Sprintf("@%v+%v", at, r.Duration/1000)
	faults := []string{"slow-disk=1.1:n1" + briefly, "delay=1µs:n1" + briefly, fmt.Sprint("delay=1ns:all@", at)}
	if r.Design().HasOracle() {
		faults = append(faults, "slow-disk=1.1:oracle"+briefly) // which adds standbys
	}
	runs := t.sweep(r, "fault=none", "fault="+pick(t, faults...))
	t.agree("a harmless fault", runs[0], runs[1], 1)
}

// idleFailureDetection compares a run that has a harmless plan with an ordinary one. The baseline of a plan would hide a
// storm of needless retries, because it has them too.
func idleFailureDetection(t *trial, r spec.Run) {
	r = t.onRaft(r)
	t.exempt(r.Loss > 0, "a retransmission can outlast a timeout, and keepalives reveal a lost packet sooner")
	const tail = math.MaxUint64 / 10_000
	latency, err := rng.ParseDist(r.Network)
	t.exempt(err == nil && max(latency.At(tail), latency.At(math.MaxUint64-tail)) > r.Faults().Timeouts().RPC/4, "a message in the tail of the network's latency outlasts a timeout")
	// If messages can be lost, a read-only participant of a transaction that writes must acknowledge the decision. Where
	// messages limit the throughput, the law therefore needs transactions that write on all of their shards, or on none.
	res := t.measure(r)
	messagesLimit := slices.ContainsFunc(res.Resources.Stations, busyWithMessages)
	if messagesLimit && messages(res, wire.MsgDecide) > messages(res, wire.MsgAck) {
		r = t.vary(r, pick(t, "rmw=1", "read=1"))
	}
	regions, _ := r.Geography().Copies()
	t.exempt(messagesLimit && regions != nil, "a reply can be lost, so a replica also sends each outcome to the shard that took the request")
	// A Raft leader closes its pipeline to a follower that has not answered in half an election timeout, even if the
	// follower is merely busy. No wait within the run is longer than the run.
	timeout := max(10*time.Second, 2*r.Duration)
	t.agree("failure detection", r, t.vary(r, fmt.Sprint("election-timeout=", timeout), fmt.Sprintf("fault=slow-disk=1.1:n1@%v+1µs", r.Duration/2)), 1)
}

func messages(res *result.Result, kind wire.MsgKind) uint64 {
	for _, m := range res.Resources.Messages {
		if m.Kind == kind.String() {
			return m.Count
		}
	}
	return 0
}

// busyWithMessages reports whether a station spends over a fifth of the time on the messages of transactions.
func busyWithMessages(s result.Station) bool {
	return s.Use != nil && s.Utilisation*s.Use.Messages > 0.2
}

func negligibleLoss(t *trial, r spec.Run) {
	r = t.vary(r, "loss=0")
	t.agree("a loss of 1e-9", r, t.vary(r, "loss=1e-9"), 1)
}

func negligibleSkew(t *trial, r spec.Run) {
	r = t.vary(r, "timestamps=clock", "clock-skew=0s")
	t.agree("a clock skew of 1 ns", r, t.vary(r, "clock-skew=1ns"), 1)
}

func unreachedLimit(t *trial, r spec.Run) {
	r = t.vary(r, "mpl=0")
	t.agree("an mpl above the number of clients", r, t.vary(r, fmt.Sprint("mpl=", r.Clients+1)), 1)
}
