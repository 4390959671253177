package stepwise

import (
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// TimestampUse is what the timestamps of transactions decide under a protocol. Snapshots and
// commit timestamps are not among these: they follow the order of operations.
type TimestampUse string

// The uses.
const (
	TimestampsUnused TimestampUse = ""
	// TimestampsOrder is the serialization order. A restart gets a timestamp above all others.
	TimestampsOrder TimestampUse = "order"
	// TimestampsAge is the age that decides who waits and who aborts. A restart keeps its timestamp.
	TimestampsAge TimestampUse = "age"
	// TimestampsChooseVictim is the age by which a deadlock's victim is chosen. A restart keeps it.
	TimestampsChooseVictim TimestampUse = "victim"
)

// stamps gives attempts their timestamps, and explains what these decide. It implements
// clienthook.Stamper.
type stamps struct {
	r        *execution
	use      TimestampUse
	policy   string // of victim selection
	declared bool   // the schedule declares timestamps, and the protocol uses them
	newest   uint64 // the highest timestamp that is declared or was given to a restart

	initialWTS map[txnproto.Key]txnproto.Timestamp // nil unless the controller has initial timestamps

	of          map[txnproto.TxnID]uint64
	comparisons map[txnproto.TxnID][]trace.Comparison // for the step that ends the attempt
}

func newStamps(r *execution, params txnproto.Params) *stamps {
	s := &stamps{r: r, of: map[txnproto.TxnID]uint64{}, comparisons: map[txnproto.TxnID][]trace.Comparison{}}
	switch p := r.protocol; {
	case p.Draws == txnproto.DrawsBegin:
		s.use = TimestampsOrder
	case p.Draws&txnproto.DrawsFirst != 0:
		s.use = TimestampsAge
	case slices.ContainsFunc(p.Params, func(d txnproto.Param) bool { return d.Name == "victim" && slices.Contains(d.Choices, "youngest") }):
		s.use, s.policy = TimestampsChooseVictim, params.Choice("victim")
	}
	for _, ts := range r.input.Timestamps {
		s.declared = s.use != TimestampsUnused
		s.newest = max(s.newest, ts.Value)
	}
	r.result.TimestampUse = s.use
	return s
}

// begin returns the timestamp of p's new attempt.
func (s *stamps) begin(p *program) uint64 {
	switch {
	case p.attempt > 1 && (s.use == TimestampsAge || s.use == TimestampsChooseVictim):
		s.of[p.id] = s.of[p.first]
	case !s.declared:
		s.of[p.id] = uint64(p.id)
	case p.attempt > 1:
		s.newest++
		s.of[p.id] = s.newest
	default:
		s.of[p.id] = s.r.input.Timestamp(p.txn)
	}
	return s.of[p.id]
}

// Stamp implements clienthook.Stamper.
func (s *stamps) Stamp(tx *txnproto.Info) {
	if !s.declared {
		return
	}
	tx.FirstTS = txnproto.Timestamp(s.of[s.r.owner[tx.ID].first])
	if s.use == TimestampsOrder {
		tx.TS = txnproto.Timestamp(s.of[tx.ID])
	}
}

// Oldest implements clienthook.Stamper. Under timestamp ordering no version is collected, because an older
// transaction may yet begin, and because an exercise asks for all versions.
func (s *stamps) Oldest(drawn txnproto.Timestamp) txnproto.Timestamp {
	if s.use == TimestampsOrder {
		return 0
	}
	return drawn
}

func (s *stamps) stamp(id txnproto.TxnID) trace.Stamp {
	return trace.TimestampOf(s.r.owner[id].txn, s.of[id])
}

// relation compares the timestamp of an attempt with those of others.
func (s *stamps) relation(id txnproto.TxnID, others ...txnproto.TxnID) (all []trace.Comparison) {
	for _, other := range others {
		all = append(all, trace.Comparison{Left: s.stamp(id), Right: s.stamp(other)})
	}
	return all
}

// compare records that an attempt ends because of its age relative to others.
func (s *stamps) compare(id txnproto.TxnID, others ...txnproto.TxnID) {
	s.comparisons[id] = s.relation(id, others...)
}

// compareItem records that an attempt is older than the read or write timestamp of an item.
func (s *stamps) compareItem(id txnproto.TxnID, k txnproto.Key, ts txnproto.Timestamp, kind trace.StampKind) {
	item := trace.Stamp{Kind: kind, Item: s.r.states.item(k), Value: uint64(ts)}
	s.comparisons[id] = append(s.comparisons[id], trace.Comparison{Left: s.stamp(id), Right: item})
}

// TooLate is called by the timestamp-ordering protocols.
func (h *tracedHost) TooLate(tx *txnproto.Txn, k txnproto.Key, ts txnproto.Timestamp, read bool) {
	kind := trace.WTS
	if read {
		kind = trace.RTS
	}
	h.r.stamps.compareItem(tx.ID, k, ts, kind)
}

// Dies is called by wait-die.
func (h *tracedHost) Dies(tx, older *txnproto.Txn) { h.r.stamps.compare(tx.ID, older.ID) }

// victim records the comparison with the other members of a cycle of which p is the youngest, or
// the oldest, according to the policy.
func (s *stamps) victim(p *program) {
	if s.policy != "youngest" && s.policy != "oldest" {
		return
	}
	paths := map[schedule.Txn][]txnproto.TxnID{p.txn: nil}
	for queue := []schedule.Txn{p.txn}; len(queue) > 0; queue = queue[1:] {
		for _, edge := range s.r.waits.edges {
			next := s.attemptOf(edge.To)
			_, seen := paths[edge.To]
			outranksVictim := (s.of[next] < s.of[p.id]) == (s.policy == "youngest")
			switch {
			case edge.From != queue[0]:
			case edge.To == p.txn:
				s.compare(p.id, paths[edge.From]...)
				return
			case !seen && outranksVictim:
				paths[edge.To] = append(slices.Clip(paths[edge.From]), next)
				queue = append(queue, edge.To)
			}
		}
	}
}

// attemptOf returns the latest attempt of a transaction.
func (s *stamps) attemptOf(t schedule.Txn) txnproto.TxnID {
	return s.r.programs[slices.IndexFunc(s.r.programs, func(p *program) bool { return p.txn == t })].id
}

// explain adds the timestamps to the finished steps, and notes where declared ones have no effect.
func (s *stamps) explain() {
	out := s.r.result
	ignored := s.use == TimestampsUnused && s.r.input.Timestamps != nil
	running := map[schedule.Txn]txnproto.TxnID{}
	for i := range out.Steps {
		step := &out.Steps[i]
		switch {
		case step.Event == StepBegun && !ignored:
			running[step.Txn] = step.attempt
			step.Timestamp, step.first = s.of[step.attempt], s.of[s.r.owner[step.attempt].first]
		case step.Event == StepWaits && (s.use == TimestampsOrder || s.use == TimestampsAge):
			var others []txnproto.TxnID
			for _, t := range step.For {
				others = append(others, running[t])
			}
			step.comparisons = s.relation(step.attempt, others...)
		case step.Event == StepAborted, step.Event == StepCommitted:
			step.comparisons = s.comparisons[step.attempt]
		}
		step.Comparison = trace.List(step.comparisons)
	}
	if s.r.input.InitialTimestamps != nil && s.initialWTS == nil && !ignored {
		out.Notes = append(out.Notes, fmt.Sprintf("The initial timestamps of the items have no effect under %s.", s.r.protocol.Name))
	}
	switch p := s.r.protocol; {
	case ignored:
		out.Notes = append(out.Notes, fmt.Sprintf("The declared timestamps have no effect under %s, which does not order transactions by age.", p.Name))
	case s.declared && s.use == TimestampsChooseVictim && p.Versioning.KeepsOld():
		out.Notes = append(out.Notes, "Snapshots follow the order of operations, not the declared timestamps.")
	}
}

// executed returns the timestamps of the last attempts, if they were declared.
func (s *stamps) executed() []schedule.Timestamp {
	if !s.declared {
		return nil
	}
	var out []schedule.Timestamp
	for _, p := range s.r.programs {
		out = append(out, schedule.Timestamp{Txn: p.txn, Value: s.of[p.id]})
	}
	return out
}
