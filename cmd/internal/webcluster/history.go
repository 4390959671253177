package webcluster

import (
	"context"
	"fmt"
	"slices"
	"time"

	"interleave/experiments/eventrun"
	"interleave/nodes/runevent"
	"interleave/reports"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// maxEvents keeps a View below a few megabytes.
const maxEvents = 100_000

// A history is a run up to the end of its measurement, indexed by transaction. It omits the drain, in which faults heal
// whatever their plan says.
type history struct {
	*runevent.Recording
	*replay.Intervals
	result *reports.Result
	// locks says that the controller holds locks on a transaction's writes until its outcome is known.
	locks bool
	// latency is the median time that a message between a client and a shard takes.
	latency time.Duration
	byTxn   map[txnproto.TxnID]*transaction
}

func (r *request) record(ctx context.Context) (*history, error) {
	recording, result, err := eventrun.Record(ctx, r.run, maxEvents)
	if err != nil {
		return nil, err
	}
	isInDrain := func(e runevent.Event) bool {
		_, heals := e.Fact.(runevent.FaultEnded)
		return e.At > recording.End || heals && e.At == recording.End
	}
	if drain := slices.IndexFunc(recording.Events, isInDrain); drain >= 0 {
		recording.Events, recording.LimitReached = recording.Events[:drain], false
	}
	if r.run.Workload == "bank" {
		recording.KeyName = func(k txnproto.Key) string { return fmt.Sprint("account ", uint64(k)) }
	}
	h := &history{Recording: recording, Intervals: replay.IntervalsOf(recording), result: result, locks: holdsLocks(&r.run)}
	h.latency = medianLatency(h.Messages)
	h.indexTransactions()
	return h, nil
}

func medianLatency(messages []replay.Message) time.Duration {
	var all []time.Duration
	for i := range messages {
		if m := &messages[i]; (m.From.Client >= 0 || m.To.Client >= 0) && m.Loss == "" && m.End != replay.Never && m.End > m.Begin {
			all = append(all, m.End-m.Begin)
		}
	}
	if len(all) == 0 {
		return time.Millisecond
	}
	slices.Sort(all)
	return all[len(all)/2]
}

func (h *history) indexTransactions() {
	h.byTxn = map[txnproto.TxnID]*transaction{}
	for i := range h.Attempts {
		h.byTxn[h.Attempts[i].Txn] = &transaction{history: h, Attempt: &h.Attempts[i]}
	}
	for i := range h.Messages {
		if t := h.byTxn[h.Messages[i].Txn]; t != nil {
			t.messages = append(t.messages, &h.Messages[i])
		}
	}
	for i := range h.Doubts {
		if t := h.byTxn[h.Doubts[i].Txn]; t != nil {
			t.doubts = append(t.doubts, &h.Doubts[i])
		}
	}
	for _, r := range recordsOf(h.Recording) {
		if t := h.byTxn[r.Txn]; t != nil {
			t.records = append(t.records, r)
		}
	}
}

// transaction returns nil if there is no such attempt.
func (h *history) transaction(txn txnproto.TxnID) *transaction { return h.byTxn[txn] }

// span limits s to the run. What has not ended by then still holds at the run's last instant.
func (h *history) span(s replay.Span) Span {
	return Span{max(s.Begin, 0), min(s.End, h.Recording.End+1)}
}

func (h *history) majority(s txnproto.ShardID) int { return len(h.Replicas[s])/2 + 1 }

// leadershipAt returns the leadership in which a replica serves at a time, or nil.
func (h *history) leadershipAt(r runevent.Replica, at time.Duration) *replay.Leadership {
	return find(h.Leaderships, func(l *replay.Leadership) bool { return l.Replica == r && l.Serving <= at && at < l.End })
}

// faultAt returns a fault of the given kind that is in effect on a node, or nil.
func (h *history) faultAt(n txnproto.NodeID, kind string, at time.Duration) *replay.Fault {
	return find(h.Faults, func(f *replay.Fault) bool {
		return f.Fault.Kind.Name == kind && slices.Contains(f.Nodes, n) && f.Begin <= at && at < f.End
	})
}

// appendsOf returns the messages in which the leader that logged a record sent it to its followers.
func (h *history) appendsOf(r *record) (all []*replay.Message) {
	for i := range h.Messages {
		if m := &h.Messages[i]; m.From.Replica == r.Replica && m.Term == r.Term && r.isIn(m) {
			all = append(all, m)
		}
	}
	return all
}

// lastArrival returns the matching message that a replica received last, up to a time, or nil.
func (h *history) lastArrival(to runevent.Replica, by time.Duration, matches func(*replay.Message) bool) (last *replay.Message) {
	for i := range h.Messages {
		m := &h.Messages[i]
		if m.To.Replica == to && m.Loss == "" && m.End <= by && matches(m) && (last == nil || m.End >= last.End) {
			last = m
		}
	}
	return last
}

// find returns the first matching element, or nil.
func find[E any](all []E, matches func(*E) bool) *E {
	for i := range all {
		if matches(&all[i]) {
			return &all[i]
		}
	}
	return nil
}

// first is find for a list of pointers.
func first[E any](all []*E, matches func(*E) bool) *E {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return nil
}
