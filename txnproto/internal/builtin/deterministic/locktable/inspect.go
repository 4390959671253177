package locktable

import (
	"cmp"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/engine/lockstate"
)

// Mode returns the mode that the table was created with.
func (t *Table) Mode() Mode { return t.mode }

// Len returns the number of locked keys and ranges.
func (t *Table) Len() int { return t.index.Len() + len(t.ranges) }

// FirstWait describes the first of o's requests that is not granted: its key, the number of waiters
// for that key, and the owners of the nearest conflicting requests ahead of it. The slice is valid
// until the next call. REQUIRES: !HoldsAll(o).
func (t *Table) FirstWait(o Ref) (key txnproto.Key, waiters int, blockers []Ref) {
	id := t.owners[o].first
	for t.requests[id].granted {
		id = t.requests[id].sibling
	}
	if id == 0 {
		panic("locktable: a waiting transaction already holds all its locks")
	}
	t.blockers = t.appendNearest(t.blockers[:0], &t.requests[id])
	q := &t.queues[t.requests[id].queue]
	return q.key, int(q.waiters), t.blockers
}

// Predecessors returns the owners of the nearest conflicting requests ahead of each of o's requests, possibly with
// duplicates. The slice is valid until the next call.
func (t *Table) Predecessors(o Ref) []Ref {
	t.blockers = t.blockers[:0]
	for id := t.owners[o].first; id != 0; id = t.requests[id].sibling {
		t.blockers = t.appendNearest(t.blockers, &t.requests[id])
	}
	return t.blockers
}

// appendNearest appends the readers directly ahead of an exclusive request or, if there are none, the nearest writer.
func (t *Table) appendNearest(owners []Ref, r *request) []Ref {
	before := len(owners)
	for p := r.prev; p != 0; p = t.requests[p].prev {
		switch ahead := &t.requests[p]; {
		case ahead.exclusive && len(owners) == before:
			return append(owners, ahead.owner)
		case ahead.exclusive:
			return owners
		case r.exclusive:
			owners = append(owners, ahead.owner)
		}
	}
	return owners
}

// WaitsOnlyFor reports whether the owners of all conflicting requests ahead of o's are in a set.
func (t *Table) WaitsOnlyFor(o Ref, inSet func(Ref) bool) bool {
	for id := t.owners[o].first; id != 0; id = t.requests[id].sibling {
		r := &t.requests[id]
		for p := r.prev; p != 0 && !r.granted; p = t.requests[p].prev {
			if ahead := &t.requests[p]; (r.exclusive || ahead.exclusive) && !inSet(ahead.owner) {
				return false
			}
		}
	}
	return true
}

// queued lists the requests for keys in key order, each queue from its head.
func (t *Table) queued(id func(Ref) txnproto.TxnID) (locks []txnproto.LockState) {
	var queues []*lockQueue
	t.index.Each(func(_ txnproto.Key, q int32) { queues = append(queues, &t.queues[q]) })
	slices.SortFunc(queues, func(x, y *lockQueue) int { return cmp.Compare(x.key, y.key) })
	for _, q := range queues {
		l := txnproto.LockState{Scope: txnproto.ScopeRow, Key: q.key}
		for r := q.head; r != 0; r = t.requests[r].next {
			if l.Mode = "S"; t.requests[r].exclusive {
				l.Mode = "X"
			}
			l.Txn, l.Waiting = id(t.requests[r].owner), l.Waiting || r == q.firstWaiter
			locks = append(locks, l)
		}
	}
	return locks
}

// Locks lists the requests for keys, and then the range locks.
func (t *Table) Locks(id func(Ref) txnproto.TxnID) []txnproto.LockState {
	locks := t.queued(id)
	for i := 0; t.mode == WholeShard && i < len(locks); i++ {
		locks[i].Scope = txnproto.ScopeTable
	}
	for _, r := range t.ranges {
		locks = append(locks, txnproto.LockState{Scope: txnproto.ScopeRange, Key: r.lo, End: r.hi, Txn: id(r.owner), Mode: "S"})
	}
	return locks
}

// Describe writes a line for each lock queue, and for each owner of range locks.
func (t *Table) Describe(b *strings.Builder, n *txnproto.Names, id func(Ref) txnproto.TxnID) {
	keys := n
	if t.mode == WholeShard {
		keys = &txnproto.Names{Txns: n.Txn, Keys: func(txnproto.Key) string { return "shard" }}
	}
	b.WriteString(lockstate.Format(keys, t.queued(id)))
	last := Ref(0)
	for _, r := range t.ranges {
		if r.owner != last {
			if last != 0 {
				b.WriteByte('\n')
			}
			b.WriteString("range locks of " + n.Txn(id(r.owner)) + ":")
			last = r.owner
		}
		b.WriteString(" " + n.Range(r.lo, r.hi))
	}
	if last != 0 {
		b.WriteByte('\n')
	}
}
