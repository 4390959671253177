package stepwise

import (
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// nameFirstCommitter adds the winner and the item to the step of a commit that has lost a
// write-write conflict. Only validation at commit names a key in such an answer.
func (r *execution) nameFirstCommitter(s *Step, loser *txnproto.Txn, v txnproto.Answer) {
	key, known := v.Over()
	if reason, _ := v.Aborted(); !known || reason != txnproto.WriteConflict {
		return
	}
	s.Over = r.workload.name(key)
	began := slices.IndexFunc(r.result.Steps, func(t Step) bool { return t.attempt == loser.ID })
	for _, t := range r.result.Steps[began:] {
		if t.Event != StepCommitted {
			continue
		}
		if slices.Contains(r.installs[t.attempt], key) {
			s.By, s.by = t.Txn.String(), &t.Txn
			s.claim = trace.Write
			return
		}
		if s.By == "" && len(r.installs[t.attempt]) > 0 && r.readsForUpdate(t.attempt, r.workload.items[key]) {
			s.By, s.by = t.Txn.String(), &t.Txn
			s.claim = trace.Lock
		}
	}
}

// readsForUpdate reports whether an attempt has read an item FOR UPDATE.
func (r *execution) readsForUpdate(attempt txnproto.TxnID, it schedule.Item) bool {
	return slices.ContainsFunc(r.result.Steps, func(s Step) bool {
		return s.attempt == attempt && s.op >= 0 && r.input.Ops[s.op].Lock == schedule.ForUpdate &&
			slices.ContainsFunc(s.Reads, func(x ItemRead) bool { return x.Item == it })
	})
}
