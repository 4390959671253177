package stepwise

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/schedule"
)

// explainUnseenWrites marks the steps at which the run departs from the written schedule without a wait or an abort.
//
// Most protocols keep a write private until the commit. That matters only if another transaction accesses the item
// meanwhile, which a lock would prevent, so only such writes are marked. A read that does not return the item's last
// write gets the reason.
func (r *execution) explainUnseenWrites() {
	var writes []*Step // granted and not undone, oldest first
	committed := map[txnproto.TxnID]bool{}
	isPrivate := !execmode.ReleasesEarly(r.protocol)
	for i := range r.result.Steps {
		s := &r.result.Steps[i]
		// meet marks the uncommitted writes of an item that s does not see, and reports whether there are any.
		meet := func(item schedule.Item, seen txnproto.TxnID) (met bool) {
			for _, w := range writes {
				if w.source.Item == item && w.attempt != s.attempt && w.attempt != seen && !committed[w.attempt] && isPrivate {
					w.private, met = true, true
				}
			}
			return met
		}
		switch {
		case s.Event == StepCommitted:
			committed[s.attempt] = true
		case s.ends():
			writes = slices.DeleteFunc(writes, func(w *Step) bool { return w.attempt == s.attempt })
		case s.Event == StepMarked && s.source.Kind == schedule.RollbackTo:
			writes = slices.DeleteFunc(writes, func(w *Step) bool { return w.attempt == s.attempt && w.op > s.savepoint })
		case s.Event == StepGranted && s.source != nil && s.source.Kind.Writes():
			s.private = meet(s.source.Item, s.attempt)
			writes = append(writes, s)
		}
		for _, x := range s.Reads {
			if x.State == stateSkipped {
				continue
			}
			meet(x.Item, x.attempt)
			for _, w := range slices.Backward(writes) {
				if w.source.Item != x.Item {
					continue
				}
				if w.attempt != x.attempt {
					s.unseen = append(s.unseen, fmt.Sprintf("%v's write of %s %s", w.Txn, x.Item, r.whyUnseen(s, x, w, committed[w.attempt])))
				}
				break
			}
		}
	}
}

// whyUnseen returns a predicate that says why the step read has returned x instead of an earlier step's write.
func (r *execution) whyUnseen(read *Step, x ItemRead, write *Step, committed bool) string {
	byTimestamp, stampOf := r.stamps.use == TimestampsOrder, r.stamps.of
	superseded := committed && r.versions[installedWrite{write.attempt, r.workload.key(x.Item)}] < x.version
	switch {
	case x.From == sourceOwn:
		return "does not replace its own"
	case (byTimestamp || execmode.ReleasesEarly(r.protocol)) && stampOf[write.attempt] > stampOf[read.attempt]:
		return "has a later timestamp"
	case superseded, byTimestamp && stampOf[write.attempt] < stampOf[x.attempt]:
		return "is ordered before that of " + x.From
	case committed:
		return "was committed after its snapshot"
	default:
		return "is still private"
	}
}
