package mockhost

import (
	"fmt"
	"slices"

	"interleave/internal/base/protofile"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

// blame marks the first wrong decision in the log of calls, unless why is "".
type blame struct {
	call int
	why  string
}

func (d *Driver) blame(call int, format string, args ...any) {
	d.blamed = blame{call, fmt.Sprintf(format, args...)}
}

// lastCall returns the index of the latest call that matches, or -1.
func (d *Driver) lastCall(matches func(loggedCall) bool) int {
	for i, c := range slices.Backward(d.callLog) {
		if matches(c) {
			return i
		}
	}
	return -1
}

func (d *Driver) lastAnswer(txn txnproto.TxnID, shard txnproto.ShardID) int {
	return d.lastCall(func(c loggedCall) bool { return c.txn == txn && c.shard == shard && c.isAnswer() })
}

func (c *loggedCall) isAnswer() bool {
	return c.kind == callAccess || c.kind == callPrepare || c.kind == callResolve || c.kind == callKill
}

// A side is one transaction's part in a conflict.
type side struct {
	*Attempt
	writes bool
	// These are indexes in the log, or its length if there is no such call on the shard of the conflict.
	accessed, prepared, finished, recovered int
}

func (s side) did() string {
	if s.writes {
		return "written"
	}
	return "read"
}

func (d *Driver) sideOf(txn history.TxnID, k txnproto.Key, writes bool) side {
	none := len(d.callLog)
	s := side{Attempt: d.all[txn-1], writes: writes, accessed: none, prepared: none, finished: none, recovered: none}
	var request loggedCall
	for i, c := range d.callLog {
		if c.txn != s.ID || c.shard != d.ShardOf(k).id {
			continue
		}
		if c.kind == callAccess || c.kind == callPrepare {
			request = c
		}
		isTheAccess := request.key <= k && k < max(request.key+1, request.end) && (writes && request.op.Writes() || !writes && request.op.Reads())
		switch {
		case c.kind == callFinish:
			s.finished = i
		case c.kind == callRecover:
			s.recovered = i
		case !c.isAnswer() || !c.answer.IsGranted():
		case request.kind == callPrepare:
			s.prepared = i
		case isTheAccess:
			s.accessed = min(s.accessed, i)
		}
	}
	return s
}

// BlameCycle marks the first decision on a cycle of dependencies that breaks the rule of the protocol's family, which it
// infers from the declarations. It marks nothing if none does, as when a declaration is at fault.
func BlameCycle(d *Driver, cycle []history.Edge) {
	first := blame{call: len(d.callLog)}
	for _, edge := range cycle {
		k := txnproto.Key(edge.Key)
		from := d.sideOf(edge.From, k, edge.Kind == history.WW || edge.Kind == history.WR)
		to := d.sideOf(edge.To, k, edge.Kind != history.WR)
		if b := d.blameConflict(from, to, k); b.why != "" && b.call < first.call {
			first = b
		}
	}
	d.blamed = first
}

// blameConflict judges a conflict on k that orders from before to.
func (d *Driver) blameConflict(from, to side, k txnproto.Key) blame {
	p, file := d.Protocol, protofile.Named(d.Protocol.Name)
	earlier, later := from, to
	if to.accessed < from.accessed {
		earlier, later = to, from
	}
	decidesOnlyInAccess := file != nil && !file.Prepares
	isOrdering := p.Draws == txnproto.DrawsBegin && p.Reads != txnproto.ReadsLocked && p.Reads != txnproto.ReadsValidated
	switch {
	case p.Sequenced, p.Exposes():
		return blame{}
	case isOrdering:
		// Two writes may also be put in order when they prepare.
		if from.TS < to.TS || from.writes && to.writes && to.accessed < from.finished {
			return blame{}
		}
		return blame{later.accessed, fmt.Sprintf("%v has %s key %d, so this puts %v before the older %v", earlier.ID, earlier.did(), k, from.ID, to.ID)}
	case p.Reads == txnproto.ReadsLocked || p.Family == txnproto.FamilyLocking || decidesOnlyInAccess:
		if earlier.finished < later.accessed {
			return blame{}
		}
		return blame{later.accessed, earlier.holds(k, later.accessed)}
	}
	if earlier, later = from, to; to.prepared < from.prepared {
		earlier, later = to, from
	}
	switch {
	case later.prepared == len(d.callLog):
		return blame{}
	case later.prepared < earlier.finished:
		return blame{later.prepared, earlier.holds(k, later.prepared)}
	case later.ID == from.ID && !from.writes:
		return blame{later.prepared, fmt.Sprintf("%v has committed a newer version of key %d than %v has read", to.ID, k, from.ID)}
	default:
		return blame{}
	}
}

// holds says why s should still protect k at a call.
func (s side) holds(k txnproto.Key, call int) string {
	switch {
	case s.recovered < call:
		return fmt.Sprintf("%v has %s key %d, and the new leader has recovered it", s.ID, s.did(), k)
	case s.prepared < call:
		return fmt.Sprintf("%v has %s key %d and prepared, but has not finished", s.ID, s.did(), k)
	default:
		return fmt.Sprintf("%v has %s key %d, and has not finished", s.ID, s.did(), k)
	}
}
