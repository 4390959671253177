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

// BlameRefusal marks the latest answer that has blocked or aborted an attempt.
func BlameRefusal(d *Driver, a *Attempt, why string) {
	d.blame(d.lastCall(func(c loggedCall) bool { return c.txn == a.ID && c.isAnswer() && !c.answer.IsGranted() }), "%s", why)
}

// A side is one transaction's part in a conflict.
type side struct {
	*Attempt
	writes bool
	// These are indexes in the log, or its length if there is no such call on the shard of the conflict.
	accessed, prepared, finished, recovered int
	deposed                                 int // the first leader change after the access
}

func (s side) did() string {
	if s.writes {
		return "written"
	}
	return "read"
}

func (d *Driver) sideOf(txn history.TxnID, k txnproto.Key, writes bool) side {
	none := len(d.callLog)
	s := side{Attempt: d.all[txn-1], writes: writes, accessed: none, prepared: none, finished: none, recovered: none, deposed: none}
	var request loggedCall
	for i, c := range d.callLog {
		if c.shard != d.ShardOf(k).id {
			continue
		}
		if c.kind == callNewLeader && s.accessed < i {
			s.deposed = min(s.deposed, i)
		}
		if c.txn != s.ID {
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
	decidesOnlyInAccess := file != nil && !file.Prepares
	switch {
	case p.Sequenced, p.Exposes():
		return blame{}
	case p.Draws == txnproto.DrawsBegin && p.Reads != txnproto.ReadsLocked && p.Reads != txnproto.ReadsValidated:
		return blameOrdering(from, to, k)
	case p.Versioning == txnproto.VersionByCommit && p.Draws&txnproto.DrawsBegin != 0:
		return blameSnapshot(from, to, k, decidesOnlyInAccess)
	case p.Reads == txnproto.ReadsLocked || p.Family == txnproto.FamilyLocking || decidesOnlyInAccess:
		earlier, later := inOrder(from, to, to.accessed < from.accessed)
		return earlier.blameWhileOpen(later.accessed, k)
	default:
		return blameValidation(from, to, k)
	}
}

func inOrder(a, b side, swap bool) (earlier, later side) {
	if swap {
		return b, a
	}
	return a, b
}

// blameOrdering requires the order of the timestamps. Two writes may also be put in order when they prepare.
func blameOrdering(from, to side, k txnproto.Key) blame {
	if from.TS < to.TS || from.writes && to.writes && to.accessed < from.finished {
		return blame{}
	}
	earlier, later := inOrder(from, to, to.accessed < from.accessed)
	return blame{later.accessed, fmt.Sprintf("%v has %s key %d, so this puts %v before the older %v", earlier.ID, earlier.did(), k, from.ID, to.ID)}
}

// blameSnapshot requires that a read sees its snapshot, and that one of two concurrent writers aborts.
func blameSnapshot(from, to side, k txnproto.Key, decidesOnlyInAccess bool) blame {
	switch {
	case !from.writes && to.CommitTS < from.TS:
		return blame{from.accessed, fmt.Sprintf("%v has prepared a write of key %d that is in the snapshot of %v", to.ID, k, from.ID)}
	case !from.writes || !to.writes || from.CommitTS < to.TS:
		return blame{}
	case decidesOnlyInAccess:
		return blame{max(from.accessed, to.accessed), fmt.Sprintf("the concurrent %v and %v both write key %d", from.ID, to.ID, k)}
	default:
		return blame{max(from.prepared, to.prepared), fmt.Sprintf("the concurrent %v and %v both write key %d", from.ID, to.ID, k)}
	}
}

// blameValidation requires that a transaction prepares with current reads, and not beside a prepared rival.
func blameValidation(from, to side, k txnproto.Key) blame {
	earlier, later := inOrder(from, to, to.prepared < from.prepared)
	if later.prepared > earlier.finished && later.ID == from.ID && !from.writes {
		return blame{later.prepared, fmt.Sprintf("%v has committed a newer version of key %d than %v has read", to.ID, k, from.ID)}
	}
	return earlier.blameWhileOpen(later.prepared, k)
}

// blameWhileOpen blames a call if s should still protect k then. A new leader need not protect reads.
func (s side) blameWhileOpen(call int, k txnproto.Key) blame {
	if s.finished < call || !s.writes && s.deposed < call {
		return blame{}
	}
	return blame{call, s.holds(k, call)}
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
