package webcluster

import (
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// A record is the life of one log entry of a transaction. A time is replay.Never if the run ends first.
type record struct {
	runevent.Replica // the leader that logs it
	runevent.Entry   // without an index and a term, unless it was appended

	proposed, appended time.Duration
	copies             []nodeEvent // the appends of other replicas
	deletions          []nodeEvent // of those that conflict with a later leader's log

	// committed is when a leader first knew that it was committed.
	committed     time.Duration
	committedBy   runevent.Replica
	committedTerm uint64
}

type nodeEvent struct {
	node txnproto.NodeID
	at   time.Duration
}

func (r *record) isCommitted() bool { return r.committed != replay.Never }

// isIn reports whether m is an Append of the record's shard that covers its index.
func (r *record) isIn(m *replay.Message) bool {
	return m.Kind == runevent.Append && m.From.Shard == r.Shard && r.Index > 0 && m.First <= r.Index && r.Index <= m.Last
}

// recordsOf returns the records of all transactions, in the order in which they were proposed.
func recordsOf(recording *runevent.Recording) (all []*record) {
	type position struct {
		shard       txnproto.ShardID
		index, term uint64
	}
	appended := map[position]*record{}
	proposed := map[runevent.Replica][]*record{}
	state := replay.NewState(recording.Cluster)
	// each visits the records in a replica's log after an index.
	each := func(r runevent.Replica, after uint64, visit func(*record)) {
		for _, entry := range slices.Backward(state.Of(r).Log) {
			if entry.Index <= after {
				break
			}
			if rec := appended[position{r.Shard, entry.Index, entry.Term}]; rec != nil {
				visit(rec)
			}
		}
	}
	for _, e := range recording.Events {
		switch f := e.Fact.(type) {
		case runevent.EntryProposed:
			r := &record{Replica: f.Replica, Entry: runevent.Entry{Kind: f.Kind, Txn: f.Txn}, proposed: e.At, appended: replay.Never, committed: replay.Never}
			all, proposed[f.Replica] = append(all, r), append(proposed[f.Replica], r)
		case runevent.ServingBegan:
			delete(proposed, f.Replica) // They ended with its earlier leadership.
		case runevent.EntryAppended:
			at := position{f.Shard, f.Entry.Index, f.Entry.Term}
			i := slices.IndexFunc(proposed[f.Replica], func(r *record) bool { return r.Txn == f.Entry.Txn && r.Kind == f.Entry.Kind })
			if r := appended[at]; r != nil {
				r.copies = append(r.copies, nodeEvent{f.Node, e.At})
			} else if i >= 0 {
				r = proposed[f.Replica][i]
				r.Entry, r.appended, appended[at] = f.Entry, e.At, r
				proposed[f.Replica] = slices.Delete(proposed[f.Replica], i, i+1)
			}
		case runevent.CommitAdvanced:
			each(f.Replica, state.Of(f.Replica).Committed, func(r *record) {
				if r.Index <= f.Index && !r.isCommitted() {
					r.committed, r.committedBy, r.committedTerm = e.At, f.Replica, state.Of(f.Replica).Term
				}
			})
		case runevent.LogTruncated:
			if !f.Crashed {
				each(f.Replica, f.Last, func(r *record) { r.deletions = append(r.deletions, nodeEvent{f.Node, e.At}) })
			}
		}
		state.Apply(e.Fact)
	}
	return all
}
