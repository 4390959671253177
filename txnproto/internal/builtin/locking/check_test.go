package locking

import (
	"errors"
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/locking/lockmode"
)

// strictPart returns the twoPhase that every controller of this package is or embeds.
func strictPart(c txnproto.Controller) *twoPhase {
	return c.(interface{ self() *twoPhase }).self()
}

func (c *twoPhase) self() *twoPhase { return c }

// global returns the distributed deadlock detection of c, or nil.
func (c *twoPhase) global() deadlock.Global {
	if d, ok := c.locks.Policy.(*detection); ok {
		return d.global
	}
	return nil
}

// check verifies the invariants of the lock manager and of the central detector.
func (c *twoPhase) check() error {
	m := c.locks
	if !m.Settled() {
		return errors.New("work is left after the call")
	}
	entries, keys := m.Table.Entries(), map[*lockmgr.Txn][]txnproto.Key{}
	for _, e := range entries {
		if err := checkEntry(&m.Table, e); err != nil {
			return fmt.Errorf("key %d: %w\n%v", e.Key, err, c)
		}
		for _, r := range slices.AppendSeq(slices.Collect(e.Holders()), e.Waiters()) {
			if err := c.checkIntention(r); err != nil {
				return err
			}
			if !slices.Contains(keys[r.Txn], e.Key) { // An upgrade both holds and waits.
				keys[r.Txn] = append(keys[r.Txn], e.Key)
			}
		}
	}
	if len(entries) != m.Table.Len() {
		return fmt.Errorf("%d entries, %d in the index", len(entries), m.Table.Len())
	}
	for _, t := range m.Table.Txns {
		unlisted := func(k txnproto.Key) bool { return !slices.Contains(t.Keys, k) }
		if len(t.Keys) != len(keys[t]) || slices.ContainsFunc(keys[t], unlisted) {
			return fmt.Errorf("%v lists the keys %v, but has requests on %v", t.ID, t.Keys, keys[t])
		}
		if t.HasWait() && !t.Waiting() {
			return fmt.Errorf("%v waits for a lock that it holds", t.ID)
		}
	}
	if central, ok := c.global().(*deadlock.Centralized); ok {
		_, err := central.Verify(nil)
		return err
	}
	return nil
}

// checkEntry verifies that the lists and groups of e agree, that its holders are compatible, and that
// no waiter could be granted.
func checkEntry(table *lockmgr.Table, e *lockmgr.Entry) error {
	var held, ahead lockmgr.Group
	for r := range e.Holders() {
		held.Add(r.Held)
		if r.Entry != e || r.Held == (Lock{}) || r.Held.Gap == IX || r.Held.Gap == SIX {
			return fmt.Errorf("%v holds %v", r.Txn.ID, r.Held)
		}
		for h := range e.Holders() {
			if h != r && lockmgr.Conflict(h.Held, r.Held) {
				return fmt.Errorf("%v and %v hold %v and %v", r.Txn.ID, h.Txn.ID, r.Held, h.Held)
			}
		}
		if table.Held(r.Txn, e.Key) != r.Held {
			return fmt.Errorf("the lock of %v is not found", r.Txn.ID)
		}
	}
	if held != e.Held {
		return fmt.Errorf("the holders have %v, but the group is %v", held, e.Held)
	}
	var previous *lockmgr.Request
	waiters := 0
	for r := range e.Waiters() {
		waiters++
		if !mayFollow(table, previous, r) {
			return fmt.Errorf("%v is misplaced in the queue", r.Txn.ID)
		}
		previous = r
		if e.Held.AllowsExcept(r.Held, r.Want) && (r.Upgrade || ahead.Allows(r.Want)) {
			return fmt.Errorf("%v waits for %v and could be granted", r.Txn.ID, r.Want)
		}
		if len(r.AppendBlockers(nil)) == 0 {
			return fmt.Errorf("%v has no blocker", r.Txn.ID)
		}
		ahead.Add(r.Want)
	}
	if waiters != e.QueueLen() || ahead != e.Wanted() {
		return fmt.Errorf("%d waiters want %v, but the entry records %d and %v", waiters, ahead, e.QueueLen(), e.Wanted())
	}
	if waiters == 0 && held == (lockmgr.Group{}) {
		return errors.New("an unused entry is kept")
	}
	return nil
}

// mayFollow reports whether r may wait directly behind previous, which is nil at the head of the queue.
func mayFollow(table *lockmgr.Table, previous, r *lockmgr.Request) bool {
	if table.Precedes != nil {
		return !r.Upgrade && (previous == nil || table.Precedes(previous.Txn, r.Txn))
	}
	return r.Upgrade == (r.Held != Lock{}) && (!r.Upgrade || previous == nil || previous.Upgrade)
}

// checkIntention verifies that a row or gap lock is under the table lock that it needs.
func (c *twoPhase) checkIntention(r *lockmgr.Request) error {
	k := r.Entry.Key
	if c.granularity == granularityRow || k == lockmgr.TableKey {
		return nil
	}
	if c.granularity == granularityTable {
		return fmt.Errorf("%v has a lock at %d below the table", r.Txn.ID, k)
	}
	need, have, l := IS, c.hierarchy.tableMode(r.Txn), lockmgr.JoinLocks(r.Held, r.Want)
	if l.Row == U || l.Row == X {
		need = IX
	}
	if lockmode.Join(have, need) != have {
		return fmt.Errorf("%v has %v at %d and %v on the table", r.Txn.ID, l, k, have)
	}
	return nil
}

// checkEmpty verifies that a controller has released everything at the end of a run.
func checkEmpty(controller txnproto.Controller) error {
	c := strictPart(controller)
	if controller.(txnproto.LockReporter).HoldsLocks() || c.locks.Keys.Uncommitted() != 0 {
		return fmt.Errorf("%d uncommitted keys and these locks are left: %v", c.locks.Keys.Uncommitted(), controller)
	}
	if probes, ok := c.global().(*deadlock.EdgeChasing); ok && probes.Waiters() != 0 {
		return fmt.Errorf("edge chasing has %d waiters left", probes.Waiters())
	}
	return nil
}
