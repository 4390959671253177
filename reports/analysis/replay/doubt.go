package replay

import (
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// Doubt lasts from a participant's yes vote until it learns the decision. It continues while the participant's shard
// has no leader, unless the next leader has nothing to restore. It then ends with the leadership, unresolved.
//
// A shard is in doubt a second time if its leader fails after it has learned the decision, and before it has logged it.
type Doubt struct {
	Txn         txnproto.TxnID
	Shard       txnproto.ShardID
	Coordinator txnproto.ShardID
	Span
	Holders []Holder // the participant's successive leaders
	Overdue bool     // one of them had to ask for the decision

	Outcome  txnproto.Outcome
	Released bool // see runevent.DoubtEnded

	// These are zero unless the doubt is Resolved.
	Resolver  Leadership    // the coordinator's leader that sent the decision
	DecidedAt time.Duration // when it sent it
	Presumed  bool          // it had no record of the attempt

	// Causes are the IDs of the faults that prolonged the doubt. There are none in an undisturbed commit.
	Causes []int
	// Election is set if the doubt outlasted its causes because one of the two shards had no leader yet.
	Election *Election
}

// Election lasts from the end of a fault until a shard that it left without a leader is served again.
type Election struct {
	Shard txnproto.ShardID
	Span
}

// Resolved reports whether the coordinator has ended the doubt.
func (d *Doubt) Resolved() bool { return d.Outcome != txnproto.Undecided || d.Released }

// Holder is an interval in which one leader has an in-doubt branch.
type Holder struct {
	runevent.DoubtBegan
	Span
}

func doubtKey(s txnproto.ShardID, txn txnproto.TxnID) branch {
	return branch{runevent.Replica{Shard: s}, txn}
}

// doubt returns the latest doubt of an attempt at a shard, or nil.
func (j *joiner) doubt(s txnproto.ShardID, txn txnproto.TxnID) *Doubt {
	if i, ok := j.doubting[doubtKey(s, txn)]; ok {
		return &j.Doubts[i]
	}
	return nil
}

func (j *joiner) beginDoubt(at time.Duration, f runevent.DoubtBegan) {
	d := j.doubt(f.Shard, f.Txn)
	if d == nil || d.Resolved() {
		j.doubting[doubtKey(f.Shard, f.Txn)] = len(j.Doubts)
		j.Doubts = append(j.Doubts, Doubt{Txn: f.Txn, Shard: f.Shard, Coordinator: f.Coordinator, Span: Span{at, Never}})
		d = &j.Doubts[len(j.Doubts)-1]
	}
	d.Holders = append(d.Holders, Holder{f, Span{at, Never}})
}

func (j *joiner) endDoubt(at time.Duration, f runevent.DoubtEnded) {
	// A paused leader can outlast its successors, so the holder need not be the latest, nor belong to the latest doubt.
	for i := j.doubting[doubtKey(f.Shard, f.Txn)]; i >= 0; i-- {
		d := &j.Doubts[i]
		h := slices.IndexFunc(d.Holders, func(h Holder) bool { return h.Replica == f.Replica && h.Txn == f.Txn && h.End == Never })
		if h < 0 {
			continue
		}
		if d.Holders[h].End = at; f.Outcome != txnproto.Undecided || f.Released {
			d.End, d.Outcome, d.Released, d.DecidedAt, d.Presumed = at, f.Outcome, f.Released, at-f.SentAgo, f.Presumed
			d.Resolver = j.leadershipAt(f.By, d.DecidedAt)
		}
		return
	}
}

// complete sets the fields of d that depend on later events.
func (in *Intervals) complete(d *Doubt, replicas [][]txnproto.NodeID) {
	if last := d.Holders[len(d.Holders)-1]; !d.Resolved() {
		d.End = Never
		if next := in.nextServing(d.Shard, last.Begin); next != Never {
			d.End = min(last.End, next)
		}
	}
	d.Causes = in.causes(d, replicas)
	for _, s := range []txnproto.ShardID{d.Coordinator, d.Shard} {
		if e := in.electionAfter(d, s, replicas[s]); e != nil && (d.Election == nil || e.End > d.Election.End) {
			d.Election = e
		}
	}
}

// electionAfter returns the election in a shard for which d still waited when its causes had ended, or nil.
func (in *Intervals) electionAfter(d *Doubt, s txnproto.ShardID, replicas []txnproto.NodeID) *Election {
	if len(d.Causes) == 0 {
		return nil
	}
	var healed time.Duration
	for _, id := range d.Causes {
		healed = max(healed, in.Faults[id].End)
	}
	hasLeader := slices.ContainsFunc(in.Leaderships, func(l Leadership) bool { return l.Shard == s && l.Serving <= healed && healed < l.End })
	served := in.nextServing(s, healed)
	if hasLeader || healed < d.Begin || served == Never || served > d.End {
		return nil
	}
	// A fault that strikes a shard without a leader is not among the causes, but its time is not the election's either.
	for _, f := range in.Faults {
		if f.End < served && f.strikes(replicas) {
			healed = max(healed, f.End)
		}
	}
	return &Election{s, Span{healed, served}}
}

// strikes reports whether f affects one of some nodes.
func (f Fault) strikes(nodes []txnproto.NodeID) bool {
	return slices.ContainsFunc(f.Nodes, func(n txnproto.NodeID) bool { return slices.Contains(nodes, n) })
}

// nextServing returns the first time after t at which a leader of a shard starts to serve, or Never.
func (in *Intervals) nextServing(s txnproto.ShardID, t time.Duration) time.Duration {
	next := Never
	for _, l := range in.Leaderships {
		if l.Shard == s && l.Serving > t {
			next = min(next, l.Serving)
		}
	}
	return next
}

// leadershipAt returns the latest leadership of a replica that had begun by time t.
func (in *Intervals) leadershipAt(r runevent.Replica, t time.Duration) Leadership {
	for _, l := range slices.Backward(in.Leaderships) {
		if l.Replica == r && l.Begin <= t {
			return l
		}
	}
	return Leadership{Replica: r}
}

// causes returns the faults that prolonged d. These are the faults that stopped or isolated a leader that d depended
// on. If there are none, but the decision was overdue or a leader was replaced, the cause is indirect, such as the loss
// of a majority. Any fault that affected a replica of the two shards since the attempt began then counts.
func (in *Intervals) causes(d *Doubt, replicas [][]txnproto.NodeID) []int {
	var direct, indirect []int
	sinceAttempt := d.Span
	if a := in.Attempt(d.Txn); a != nil {
		sinceAttempt.Begin = a.Begin
	}
	nodes := slices.Concat(replicas[d.Shard], replicas[d.Coordinator])
	for _, f := range in.Faults {
		if in.interrupts(f, d) {
			direct = append(direct, f.ID)
		}
		if f.overlaps(sinceAttempt) && (f.strikes(nodes) || f.Fault.B != nil) {
			indirect = append(indirect, f.ID)
		}
	}
	if len(direct) == 0 && (d.Overdue || d.Holders[len(d.Holders)-1].Restored) {
		return indirect
	}
	return direct
}

// interrupts reports whether f stopped or isolated the participant's or the coordinator's leader while d depended on it.
func (in *Intervals) interrupts(f Fault, d *Doubt) bool {
	isolates := f.Fault.Kind.Name == "partition" && f.Fault.B == nil
	if !isolates && !f.Fault.Kind.StopsNodes() && f.Fault.Kind.Name != "pause" {
		return false
	}
	undecided := d.Span // a decision that has been sent no longer depends on the coordinator, or on the links
	if d.Resolved() {
		undecided.End = d.DecidedAt
	}
	for _, h := range d.Holders {
		if slices.Contains(f.Nodes, h.Node) && f.overlaps(h.Span) && f.overlaps(d.Span) && (!isolates || f.overlaps(undecided)) {
			return true
		}
	}
	return f.overlaps(undecided) && slices.ContainsFunc(in.Leaderships, func(l Leadership) bool {
		return l.Shard == d.Coordinator && slices.Contains(f.Nodes, l.Node) && f.overlaps(l.Span) &&
			in.nextServing(l.Shard, min(l.Serving, l.End)) > d.Begin // it had not been replaced
	})
}
