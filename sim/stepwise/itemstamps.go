package stepwise

import (
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
)

// timestampPresetter is implemented by the controllers that keep a read and a write timestamp for each item.
type timestampPresetter interface {
	PresetTimestamps(k txnproto.Key, rts, wts txnproto.Timestamp)
}

// preset gives the controller the initial timestamps of the items.
func (s *stamps) preset(c txnproto.Controller) {
	p, ok := txnproto.As[timestampPresetter](c)
	if !ok || s.r.input.InitialTimestamps == nil {
		return
	}
	s.initialWTS = map[txnproto.Key]txnproto.Timestamp{}
	for _, in := range s.r.input.InitialTimestamps {
		k := s.r.workload.key(in.Item)
		p.PresetTimestamps(k, txnproto.Timestamp(in.Read), txnproto.Timestamp(in.Write))
		s.initialWTS[k], s.newest = txnproto.Timestamp(in.Write), max(s.newest, in.Read, in.Write)
	}
}

// access calls the controller. It also applies the two rules that depend on the write timestamp of
// an initial version, which the store does not know.
func (s *stamps) access(c txnproto.Controller, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if s.initialWTS == nil {
		return c.Access(tx, op)
	}
	versioning := s.r.protocol.Versioning
	for k := op.Key; versioning.KeepsOld() && k < max(op.End, op.Key+1); k++ {
		if wts := s.initialWTS[k]; tx.TS < wts {
			s.compareItem(tx.ID, k, wts, trace.WTS)
			note := fmt.Sprintf("The initial version of %s is its oldest, so an older transaction that accesses it aborts.", s.r.workload.name(k))
			if !slices.Contains(s.r.result.Notes, note) {
				s.r.result.Notes = append(s.r.result.Notes, note)
			}
			return txnproto.Abort(txnproto.TSOrder)
		}
	}
	answer := c.Access(tx, op)
	if wts := s.initialWTS[op.Key]; versioning == txnproto.VersionByAge && answer.IsGranted() && op.Kind.Writes() && tx.TS < wts {
		op.Skip = true // the Thomas write rule
		if item := s.r.workload.items[op.Key]; !slices.Contains(s.r.skipped[tx.ID], item) {
			s.r.skipped[tx.ID] = append(s.r.skipped[tx.ID], item)
			s.compareItem(tx.ID, op.Key, wts, trace.WTS)
		}
	}
	return answer
}
