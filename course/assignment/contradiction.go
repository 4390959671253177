package assignment

import (
	"fmt"
	"slices"

	"interleave/sim/stepwise"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/engine/calltrace"
)

// MarkContradiction sets Wrong in the call that contradicts the expectation, if the property is a schedule and has failed for
// that reason. The result and the calls are those of a replay of that schedule. REQUIRES: the replay is not stuck.
func (a *Assignment) MarkContradiction(property string, r *stepwise.Result, calls []*calltrace.Call) {
	for i, c := range a.Cases {
		if caseName(i) != property {
			continue
		}
		unmet, _ := c.expected.unmet(r)
		last := -1 // A choice is open until its last fact is contradicted.
		for _, f := range unmet {
			last = max(last, f.contradictedBy(r, calls))
		}
		if last >= 0 {
			calls[last].Wrong = fmt.Sprint("the assignment expects that ", unmet)
		}
	}
}

// contradictedBy returns the index of the call that contradicts a fact, or -1. REQUIRES: the fact does not hold.
func (f fact) contradictedBy(r *stepwise.Result, calls []*calltrace.Call) int {
	name := f.txn.String()
	var grants, blocks []int
	end, last := -1, -1
	for i, c := range calls {
		isOwn := c.TxnName == name
		if isOwn {
			last = i
		}
		switch {
		case end >= 0:
		case slices.Contains(c.Killed, name):
			end = i
		case !isOwn || c.Answer == nil:
		case c.Answer.IsWaiting():
			blocks = append(blocks, i)
		case c.Answer.IsGranted() && c.Method != "prepare":
			grants = append(grants, i)
		default: // It aborts, or may commit.
			end = i
		}
	}
	if end < 0 {
		end = last
	}
	if f.kind == waits && f.negated && blocks != nil {
		return blocks[0]
	}
	if n := f.contradictingGrant(r.Trace); n >= 0 && n < len(grants) {
		return grants[n]
	}
	return end
}

// contradictingGrant returns the index among the transaction's grants of the one that contradicts the fact, or -1. That is the last
// read of the item, or for a missing wait the first operation that conflicts with an open transaction.
func (f fact) contradictingGrant(steps []trace.Step) int {
	var open []trace.Step // the grants of the others
	found, n := -1, 0
	for _, s := range steps {
		conflicts := func(other trace.Step) bool {
			return slices.Equal(other.Op.Items, s.Op.Items) && (other.Op.Action.Writes() || s.Op.Action.Writes())
		}
		switch {
		case s.Decision == trace.Committed || s.Decision == trace.Aborted || s.Decision == trace.RolledBack:
			open = slices.DeleteFunc(open, func(other trace.Step) bool { return other.Txn == s.Txn })
		case s.Decision != trace.Granted:
		case s.Txn != f.txn:
			open = append(open, s)
		case f.kind == waits && slices.ContainsFunc(open, conflicts):
			return n
		default:
			if slices.ContainsFunc(s.Reads, func(v trace.Value) bool { return v.Item == f.item }) {
				found = n
			}
			n++
		}
	}
	return found
}
