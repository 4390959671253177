package host

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// deferBehindOlder postpones operation m and reports true if it may conflict with an older
// attempt of the same client. The client knows that attempt's outcome, but m has overtaken the
// commit decision or the abort. Waiting for it gives the client read-your-writes, and keeps it
// from blocking on or aborting because of itself. If the older attempt is still blocked in validation,
// see abandonedValidations.
func (t *branchTable) deferBehindOlder(m *wire.Message) bool {
	h := t.h
	for b := t.newestOf(m.Tx.Client); b != nil; b = t.olderThan(b) {
		if b.tx.ID < m.Tx.ID && b.state != branchDead && !b.retained && (h.c.commit.UnloggedWrites || t.mayEscalate(b, m) || b.mayOverlapAny(m)) {
			b.deferOp(m, h.Now())
			h.abandoned.check(b)
			return true
		}
	}
	return false
}

// mayEscalate reports whether b or m's attempt has enough operations here to conflict on rows
// that it did not access; see txnproto.Protocol.Coarse.
func (t *branchTable) mayEscalate(b *branch, m *wire.Message) bool {
	threshold := t.h.c.coarse
	if threshold == 0 {
		return false
	}
	most := b.tx.Ops
	if m.Slot >= 0 {
		ops := 1
		if m.Several {
			ops = len(m.Ops)
		}
		most = max(most, t.slots[m.Slot].tx.Ops+ops)
	}
	return most >= threshold
}

// mayOverlapAny is mayOverlap for all operations of m.
func (b *branch) mayOverlapAny(m *wire.Message) bool {
	if !m.Several {
		return b.mayOverlap(&m.Op)
	}
	for i := range m.Ops {
		if b.mayOverlap(&m.Ops[i]) {
			return true
		}
	}
	return false
}

// mayOverlap reports whether op may access what the branch has accessed. Inserts, deletes and
// scans also affect neighbouring rows, so they always count as overlapping.
func (b *branch) mayOverlap(op *txnproto.Op) bool {
	if b.state == branchServing || b.state == branchWaitingOp {
		return true // its current operation is not recorded yet
	}
	switch op.Kind {
	case txnproto.Insert, txnproto.Delete, txnproto.Scan, txnproto.Reconnoitre:
		return true
	default:
	}
	if b.ranges {
		return true
	}
	s := spanOf(op)
	return slices.ContainsFunc(b.accessed, s.contains) || b.extra != nil && slices.ContainsFunc(b.extra.lockedRanges, s.overlaps)
}

// resumeDeferred reschedules the operations that wait for b. Their wait counts as commit
// latency if b was prepared, and otherwise as the network latency of its abort message.
func (t *branchTable) resumeDeferred(b *branch) {
	part := wire.PartNetwork
	if b.state == branchPrepared {
		part = wire.PartCommit
	}
	for _, o := range b.takeDeferred() {
		o.m.Parts[part] += t.h.Now().Sub(o.since)
		t.h.lead.Redeliver(0, o.m)
	}
}
