package replica

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
	"interleave/txnproto/internal/builtin/deterministic/stages"
)

// scheduler requests locks in the order of each home's log. Each home has its own lock table, because a range lock
// covers only the rows of the home whose log requested it.
type scheduler struct {
	s     *Shard
	tasks map[txnproto.TxnID]*task
	byRef []*task // the first is not used
	free  []locktable.Ref
	locks []*locktable.Table // by home; nil until it is used

	resolved []*component

	// These are scratch space.
	claims []txnproto.Claim
	homes  []commit.Region
	ids    []txnproto.TxnID
}

// component has the unfinished tasks of a resolved deadlock, in the order in which they execute.
type component struct{ tasks []*task }

// taskOf returns a transaction's task. Another partition's rows can arrive before any entry.
func (c *scheduler) taskOf(id txnproto.TxnID) *task {
	t := c.tasks[id]
	if t != nil {
		return t
	}
	t = &task{s: c.s, id: id}
	if n := len(c.free); n > 0 {
		t.ref, c.free = c.free[n-1], c.free[:n-1]
	} else {
		t.ref, c.byRef = locktable.Ref(len(c.byRef)), append(c.byRef, nil)
	}
	c.tasks[id], c.byRef[t.ref] = t, t
	return t
}

// schedule requests the locks of each entry of a log. A transaction starts with its last entry.
func (c *scheduler) schedule(l *logged) {
	s := c.s
	if c.locks[l.home] == nil {
		c.locks[l.home] = new(locktable.New(cmp.Or(locktable.Mode(s.design.Locks), locktable.Shared)))
	}
	locks := c.locks[l.home]
	for i := range l.Batch {
		e := &l.Batch[i]
		t := c.taskOf(e.Tx.ID)
		t.txn, t.part = e.Txn, e.partOf(s.Partition)
		claims := c.claimsOfHome(t.part, l.home)
		locks.Acquire(t.ref, claims)
		t.turn = stages.Scheduler.Process(s.Host, len(claims))
		t.entries++
		last := t.entries == len(t.part.homes)
		if s.design.Requested != nil {
			s.design.Requested(e.Txn, c.idsOf(locks.Predecessors(t.ref)), last)
		}
		if last {
			t.start(e)
		}
	}
}

func (c *scheduler) claimsOfHome(p *part, home commit.Region) []txnproto.Claim {
	if len(p.homes) == 1 {
		return p.claims
	}
	c.claims = c.claims[:0]
	for i := range p.claims {
		if c.homes = c.s.appendHomes(c.homes[:0], &p.claims[i]); slices.Contains(c.homes, home) {
			c.claims = append(c.claims, p.claims[i])
		}
	}
	return c.claims
}

// idsOf returns the transactions of refs, each once. The slice is valid until the next call.
func (c *scheduler) idsOf(refs []locktable.Ref) []txnproto.TxnID {
	c.ids = c.ids[:0]
	for _, ref := range refs {
		c.ids = append(c.ids, c.byRef[ref].id)
	}
	slices.Sort(c.ids)
	return slices.Compact(c.ids)
}

// mayRun reports whether a task that has all its entries may read its rows.
func (c *scheduler) mayRun(t *task) bool {
	if t.component != nil && t.component.tasks[0] != t {
		return false
	}
	inComponent := func(other locktable.Ref) bool { return c.byRef[other].component == t.component }
	return !slices.ContainsFunc(t.part.homes, func(home commit.Region) bool {
		locks := c.locks[home]
		return !locks.HoldsAll(t.ref) && (t.component == nil || !locks.WaitsOnlyFor(t.ref, inComponent))
	})
}

// Access implements txnproto.Controller. The only operation is a task's request for all its locks.
func (c *scheduler) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	t := c.tasks[tx.ID]
	if tx.Turn = t.turn; c.mayRun(t) {
		return txnproto.Granted
	}
	t.waiting = tx
	for _, home := range t.part.homes {
		if locks := c.locks[home]; !locks.HoldsAll(t.ref) {
			key, waiters, blockers := locks.FirstWait(t.ref)
			stats := c.s.Host.Stats()
			stats.QueueCount, stats.QueueSum, stats.QueueMax = stats.QueueCount+1, stats.QueueSum+uint64(waiters), max(stats.QueueMax, waiters)
			if locks.Mode() == locktable.WholeShard {
				key = t.part.claims[0].Key
			}
			c.s.Host.Blocked(tx, key, c.idsOf(blockers))
			break
		}
	}
	return txnproto.Waiting
}

// Finish implements txnproto.Controller. An attempt that aborts before it is submitted has no task.
func (c *scheduler) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	t := c.tasks[tx.ID]
	if t == nil || !t.ended {
		return
	}
	var granted []locktable.Ref
	for _, home := range t.part.homes {
		granted = append(granted, c.locks[home].Release(t.ref)...)
	}
	delete(c.tasks, t.id)
	c.byRef[t.ref], c.free = nil, append(c.free, t.ref)
	if t.component != nil {
		t.component.tasks = t.component.tasks[1:]
	}
	for _, ref := range granted {
		c.wake(c.byRef[ref])
	}
	c.resolved = slices.DeleteFunc(c.resolved, func(r *component) bool { return len(r.tasks) == 0 })
	for _, r := range c.resolved {
		c.wake(r.tasks[0])
	}
}

// wake lets a task read its rows, if it waits for that and may.
func (c *scheduler) wake(t *task) {
	switch {
	case t.waiting != nil && c.mayRun(t):
		c.s.Host.Resolve(t.waiting, txnproto.Granted)
		t.waiting = nil
	case t.mustReadAgain() && c.mayRun(t):
		t.read()
	}
}

// Resolve ends a deadlock: its transactions execute one after another in the given order, each once it waits only for
// the others. Every partition that has one of them must make the same call. REQUIRES: they have all their entries.
func (c *scheduler) Resolve(order []txnproto.TxnID) {
	r := &component{}
	for _, id := range order {
		if t := c.tasks[id]; t != nil {
			t.component, r.tasks = r, append(r.tasks, t)
		}
	}
	if r.tasks != nil {
		c.resolved = append(c.resolved, r)
		c.wake(r.tasks[0])
	}
}

// HoldsLocks implements txnproto.LockReporter.
func (c *scheduler) HoldsLocks() bool {
	return slices.ContainsFunc(c.locks, func(t *locktable.Table) bool { return t != nil && t.Len() > 0 })
}
