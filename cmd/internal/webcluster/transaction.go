package webcluster

import (
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// A transaction is one attempt with everything that the run's events say about it.
type transaction struct {
	*history
	*replay.Attempt
	messages []*replay.Message
	doubts   []*replay.Doubt
	records  []*record
}

// life lasts until the client and all participants know the outcome.
func (t *transaction) life() Span {
	s := t.Attempt.Span
	for _, d := range t.doubts {
		s.End = max(s.End, d.End)
	}
	return t.span(s)
}

// shards returns those that it accesses, in order of first access.
func (t *transaction) shards() (all []txnproto.ShardID) {
	for _, a := range t.Accesses {
		if !slices.Contains(all, a.Shard) {
			all = append(all, a.Shard)
		}
	}
	return all
}

// record returns the coordinator's first record of one of the given kinds, or nil.
func (t *transaction) record(kinds ...runevent.EntryKind) *record {
	return first(t.records, func(r *record) bool { return r.Shard == t.Coordinator && slices.Contains(kinds, r.Kind) })
}

// decision returns the record on which the coordinator's commit rests, or nil.
func (t *transaction) decision() *record {
	return t.record(runevent.EntryStaging, runevent.EntryCommit)
}

// outcome is known once the client, the coordinator's log or a participant with writes has it.
func (t *transaction) outcome() txnproto.Outcome {
	if t.Outcome != txnproto.Undecided {
		return t.Outcome
	}
	if slices.ContainsFunc(t.records, func(r *record) bool { return r.Kind == runevent.EntryCommit && r.isCommitted() }) {
		return txnproto.Committed
	}
	if d := first(t.doubts, func(d *replay.Doubt) bool { return d.Outcome != txnproto.Undecided && len(d.Holders[0].Writes) > 0 }); d != nil {
		return d.Outcome
	}
	return txnproto.Undecided
}

// prolongedDoubt returns the longest doubt that a fault has prolonged, or nil.
func (t *transaction) prolongedDoubt() (longest *replay.Doubt) {
	for _, d := range t.doubts {
		if len(d.Causes) > 0 && (longest == nil || t.span(d.Span).length() > t.span(longest.Span).length()) {
			longest = d
		}
	}
	return longest
}

// coordination returns the leadership that received the request to commit, or nil.
func (t *transaction) coordination() *replay.Leadership {
	for _, m := range t.messages {
		if m.Kind == runevent.CommitRequest && m.Loss == "" && m.To.Shard == t.Coordinator {
			if l := t.leadershipAt(m.To.Replica, m.End); l != nil {
				return l
			}
		}
	}
	return nil
}

// successor returns the first later leadership of a shard that serves, or nil.
func (h *history) successor(old *replay.Leadership) *replay.Leadership {
	return find(h.Leaderships, func(l *replay.Leadership) bool {
		return l.Shard == old.Shard && l.Term > old.Term && l.Serving != replay.Never
	})
}

// coordinatorFault returns the first fault that struck the coordinator's node, and no other, during the commit. It returns
// nil if there is none.
func (t *transaction) coordinatorFault() *replay.Fault {
	l := t.coordination()
	if l == nil {
		return nil
	}
	during := Span{t.CommitAt, min(t.life().To, l.End-1) + 2}
	return find(t.Faults, func(f *replay.Fault) bool {
		return slices.Equal(f.Nodes, []txnproto.NodeID{l.Node}) && during.contains(f.Begin)
	})
}

// isStruckBy reports whether a fault can affect a replica of one of the transaction's shards.
func (t *transaction) isStruckBy(f *replay.Fault) bool {
	return len(f.Nodes) == 0 || f.Fault.B != nil || slices.ContainsFunc(t.shards(), func(s txnproto.ShardID) bool {
		return slices.ContainsFunc(f.Nodes, func(n txnproto.NodeID) bool { return slices.Contains(t.Replicas[s], n) })
	})
}

// doubtAt returns the doubt that a replica holds at a time, or nil.
func (t *transaction) doubtAt(r runevent.Replica, at time.Duration) *replay.Doubt {
	return first(t.doubts, func(d *replay.Doubt) bool {
		return slices.ContainsFunc(d.Holders, func(h replay.Holder) bool { return h.Replica == r && h.Begin <= at && at <= h.End })
	})
}
