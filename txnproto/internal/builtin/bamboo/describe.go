package bamboo

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Describe implements txnproto.Describer: the lock entries, range locks and commit semaphores.
func (c *controller) Describe(n *txnproto.Names) string {
	var b strings.Builder
	for e := c.table.next(0); e != nil; e = c.table.next(e.key + 1) {
		var retired, owner, waiters []string
		for _, l := range e.holders {
			if l.retired {
				retired = append(retired, l.describe(n))
			} else {
				owner = append(owner, l.describe(n))
			}
		}
		for _, l := range e.waiters {
			waiters = append(waiters, l.describe(n))
		}
		fmt.Fprintf(&b, "%s: retired %v, owner %v, waiters %v\n", n.Key(e.key), retired, owner, waiters)
	}
	for _, r := range c.table.ranges {
		fmt.Fprintf(&b, "%s: retired [%s:S]\n", n.Range(r.lo, r.hi), n.Txn(r.txn.ID))
	}
	for _, t := range c.txns {
		if t != nil && t.commitSemaphore > 0 {
			fmt.Fprintf(&b, "%s: commit semaphore %d\n", n.Txn(t.ID), t.commitSemaphore)
		}
	}
	return b.String()
}

// Inspect implements txnproto.Inspector. A retired lock is listed as held.
func (c *controller) Inspect(s *txnproto.State) {
	for e := c.table.next(0); e != nil; e = c.table.next(e.key + 1) {
		for i, l := range slices.Concat(e.holders, e.waiters) {
			s.Locks = append(s.Locks, txnproto.LockState{Scope: txnproto.ScopeRow, Key: e.key, Txn: l.txn.ID, Mode: l.modeName(), Waiting: i >= len(e.holders)})
		}
	}
	for _, r := range c.table.ranges {
		s.Locks = append(s.Locks, txnproto.LockState{Scope: txnproto.ScopeRange, Key: r.lo, End: r.hi, Txn: r.txn.ID, Mode: "S"})
	}
}

func (l *lock) describe(n *txnproto.Names) string { return n.Txn(l.txn.ID) + ":" + l.modeName() }

func (l *lock) modeName() string {
	if l.mode == exclusive {
		return "X"
	}
	return "S"
}

// String formats the state for scripted tests.
func (c *controller) String() string { return c.Describe(nil) }

// Leftover implements conformance.Leaker.
func (c *controller) Leftover() string { return c.String() }
