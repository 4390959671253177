package eventrun_test

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// The properties of a recording. Each is checked on what package replay shows of it.

// samePast checks that two recordings have the same events before time t.
func samePast(a, b *runevent.Recording, t time.Duration) error {
	before := func(r *runevent.Recording) []runevent.Event {
		n, _ := slices.BinarySearchFunc(r.Events, t, func(e runevent.Event, t time.Duration) int { return int(e.At - t) })
		return r.Events[:n]
	}
	x, y := before(a), before(b)
	for i := range min(len(x), len(y)) {
		if !reflect.DeepEqual(x[i], y[i]) {
			return fmt.Errorf("the past before %v differs: %#v, or %#v", t, x[i], y[i])
		}
	}
	if len(x) != len(y) {
		return fmt.Errorf("the past before %v differs: %d or %d events", t, len(x), len(y))
	}
	return nil
}

// oneLeaderPerTerm checks that no term has two leaders, and that only a term's leader serves in it.
func oneLeaderPerTerm(r *runevent.Recording) error {
	type term struct {
		shard txnproto.ShardID
		term  uint64
	}
	leaders := map[term]txnproto.NodeID{}
	for _, l := range replay.IntervalsOf(r).Leaderships {
		if other, ok := leaders[term{l.Shard, l.Term}]; ok {
			return fmt.Errorf("term %d of %v has two leaders: %v and %v", l.Term, l.Shard, other, l.Node)
		}
		leaders[term{l.Shard, l.Term}] = l.Node
	}
	state := replay.NewState(r.Cluster)
	for _, e := range r.Events {
		state.Apply(e.Fact)
		if f, ok := e.Fact.(runevent.ServingBegan); ok {
			if s := state.Of(f.Replica); s.Role != runevent.Leader || s.Term != f.Term {
				return fmt.Errorf("at %v: %v serves in term %d as the %s of term %d", e.At, f.Replica, f.Term, s.Role, s.Term)
			}
		}
	}
	return nil
}

// entryAt returns the entry that a replica shows at an index.
func entryAt(r *replay.ReplicaState, index uint64) (runevent.Entry, bool) {
	if len(r.Log) == 0 || index < r.Log[0].Index || index > r.Last {
		return runevent.Entry{}, false
	}
	return r.Log[index-r.Log[0].Index], true
}

// committedEntries returns, by shard, the entries that any replica shows as committed. It checks that all replicas agree
// on them, that a majority had synced each, and that none is removed, unless a crash loses an unsynced copy.
func committedEntries(r *runevent.Recording) ([][]runevent.Entry, error) {
	state, committed := replay.NewState(r.Cluster), make([][]runevent.Entry, len(r.Replicas))
	for _, e := range r.Events {
		switch f := e.Fact.(type) {
		case runevent.EntryAppended:
			if s := state.Of(f.Replica); f.Entry.Index != s.Last+1 {
				return nil, fmt.Errorf("at %v: %v appends entry %d after %d", e.At, f.Replica, f.Entry.Index, s.Last)
			}
		case runevent.LogTruncated:
			if s := state.Of(f.Replica); f.Last < s.Committed && (!f.Crashed || f.Last < s.Synced) {
				return nil, fmt.Errorf("at %v: %v removes the committed entry %d", e.At, f.Replica, f.Last+1)
			}
		case runevent.CommitAdvanced:
			s, known := state.Of(f.Replica), &committed[f.Shard]
			for index := max(s.Committed, s.Last-uint64(len(s.Log))) + 1; index <= f.Index; index++ {
				entry, ok := entryAt(s, index)
				if index > uint64(len(*known)) {
					if n := syncedCopies(state.Replicas[f.Shard], entry); ok && n <= len(r.Replicas[f.Shard])/2 {
						return nil, fmt.Errorf("at %v: %v commits %v, which only %d replicas have synced", e.At, f.Replica, entry, n)
					}
					*known = append(*known, entry)
				}
				if want := (*known)[index-1]; !ok || entry != want {
					return nil, fmt.Errorf("at %v: %v shows %v in place of the committed entry %v", e.At, f.Replica, entry, want)
				}
			}
		}
		state.Apply(e.Fact)
	}
	return committed, nil
}

func syncedCopies(replicas []replay.ReplicaState, e runevent.Entry) (n int) {
	for i := range replicas {
		if own, _ := entryAt(&replicas[i], e.Index); own == e && replicas[i].Synced >= e.Index {
			n++
		}
	}
	return n
}

// outcomes is a history.Sink that keeps, for each committed attempt, whether it wrote.
type outcomes struct{ committed, wrote map[txnproto.TxnID]bool }

func (o outcomes) Commit(c *history.Commit) { o.committed[txnproto.TxnID(c.Txn)] = true }
func (o outcomes) Abort(history.TxnID)      {}
func (o outcomes) MarkUnfinished()          {}

func (o outcomes) Install(txn history.TxnID, _ history.ShardID, _ []history.Write) {
	o.wrote[txnproto.TxnID(txn)] = true
}

func readOutcomes(file []byte) (outcomes, error) {
	o := outcomes{map[txnproto.TxnID]bool{}, map[txnproto.TxnID]bool{}}
	reader, err := history.NewReader(bytes.NewReader(file))
	if err != nil {
		return o, err
	}
	return o, reader.ReadAll(o)
}

// sameOutcomes checks the outcomes that clients, participants and logs show against the history of a finished run.
func sameOutcomes(r *runevent.Recording, logs [][]runevent.Entry, want outcomes) error {
	in, commits := replay.IntervalsOf(r), 0
	for _, a := range in.Attempts {
		if (a.Outcome == txnproto.Committed) != want.committed[a.Txn] {
			return fmt.Errorf("the client of %v is shown the outcome %v, unlike the history", a.Txn, a.Outcome)
		}
		if a.Outcome == txnproto.Committed {
			commits++
		}
	}
	if commits != len(want.committed) {
		return fmt.Errorf("%d commits are shown, and the history has %d", commits, len(want.committed))
	}
	for _, d := range in.Doubts {
		if d.Outcome != txnproto.Undecided && (d.Outcome == txnproto.Committed) != want.committed[d.Txn] {
			return fmt.Errorf("%v is shown the outcome %v for %v, unlike the history", d.Shard, d.Outcome, d.Txn)
		}
	}
	decided := map[txnproto.TxnID]bool{}
	for _, e := range slices.Concat(logs...) {
		if e.Kind == runevent.EntryCommit || e.Kind == runevent.EntryFinish || e.Kind == runevent.EntryInstall {
			if decided[e.Txn] = true; !want.committed[e.Txn] {
				return fmt.Errorf("a log shows the outcome %v, unlike the history", e)
			}
		}
	}
	for _, a := range in.Attempts {
		if want.committed[a.Txn] && want.wrote[a.Txn] && !decided[a.Txn] {
			return fmt.Errorf("no log shows the outcome of %v, unlike the history", a.Txn)
		}
	}
	return nil
}

// wellFormed checks what a drawing of a finished run relies on.
func wellFormed(r *runevent.Recording) error {
	in, state := replay.IntervalsOf(r), replay.NewState(r.Cluster)
	for _, e := range r.Events {
		state.Apply(e.Fact)
		m, ok := e.Fact.(runevent.MessageSent)
		if !ok {
			continue
		}
		for _, end := range []runevent.Endpoint{m.From, m.To} {
			if end.Shard >= 0 && state.Of(end.Replica) == nil {
				return fmt.Errorf("at %v: %+v names a replica that does not exist", e.At, m)
			}
		}
		if m.Kind == runevent.Decision || m.Kind == runevent.OutcomeReply && !m.Redirect && m.Outcome != txnproto.Undecided {
			if !state.Of(m.From.Replica).Serving {
				return fmt.Errorf("at %v: %+v comes from a replica that does not serve", e.At, m)
			}
		}
	}
	for _, m := range in.Messages {
		if m.End < m.Begin || m.End == replay.Never && m.Begin < r.End-time.Second {
			return fmt.Errorf("a message does not end after it begins: %+v", m)
		}
	}
	for _, w := range in.Waits {
		if w.End == replay.Never {
			return fmt.Errorf("a wait does not end: %+v", w)
		}
	}
	for _, d := range in.Doubts {
		if d.End == replay.Never || d.Resolved() && (d.Resolver.Term == 0 || d.Resolver.Shard != d.Coordinator) {
			return fmt.Errorf("a doubt is not resolved by its coordinator: %+v", d)
		}
	}
	return nil
}
