package aria

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// controller takes one shard through the phases of each batch.
type controller struct {
	host                    txnproto.Host
	reordering, useFallback bool
	timeout                 time.Duration

	barrier      barrier
	branches     branches
	reservations reservations
	fallback     fallback

	phase     phase
	wantsSeal bool             // a branch waits for the end of the execution phase
	list      []txnproto.TxnID // the IDs to send to the sequencer at the end of this phase
	aborted   []sets           // the read/write sets of branches that have aborted since the batch was sealed
	timer     event.Timer
	timing    bool

	hasStragglers bool
	overwritten   keymap.Ordered[struct{}] // the rows written by the current batch, if it has stragglers
}

func newController(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	c := &controller{host: h, reordering: p.Bool("reordering"), useFallback: p.Bool("fallback"), timeout: p.Duration("timeout")}
	c.branches.host, c.reservations.work = h, &h.Stats().Work
	c.fallback = fallback{host: h, branches: &c.branches, barrier: &c.barrier, expected: map[txnproto.RequestID]*rerun{}}
	c.barrier.init(h, p.Int("batch-size"))
	return c
}

// Access grants op at once if tx belongs to a batch in its execution phase.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.branches.beginCall(tx)
	if t.killed != txnproto.NoReason {
		c.branches.answer(t, txnproto.Abort(t.killed))
	} else {
		t.blocked = op
		c.admit(t)
		c.advance()
	}
	return c.branches.endCall()
}

// admit answers the blocked operation of t, if the current phase allows it.
func (c *controller) admit(t *txn) {
	switch {
	case c.phase == fallbackPhase:
		c.fallback.access(t)
	case c.phase != executionPhase && c.phase != sealedPhase:
	case t.tx.ID > c.barrier.lastID:
		c.wantsSeal = true
	default:
		c.host.Stats().Checks++ // the CPU cost of the reservation
		t.accesses = append(t.accesses, accessOf(t.tx, t.blocked))
		c.branches.await(t, c.phase == sealedPhase)
		c.branches.answer(t, txnproto.Granted)
	}
}

// Prepare ends the execution of tx, which then waits for the commit phase.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.branches.beginCall(tx)
	t.committing = true
	switch {
	case t.killed != txnproto.NoReason:
		c.branches.answer(t, txnproto.Abort(t.killed))
	case t.inFallback || !t.executed():
		c.branches.answer(t, txnproto.Granted)
	default:
		// The checks of a batch run in parallel, so each transaction is charged for its own.
		if !t.readOnly() {
			c.host.Stats().Checks += uint64(len(t.accesses))
		}
		if t.batched {
			c.vote(t)
		} else {
			c.wantsSeal = true
			c.branches.await(t, false)
		}
		c.advance()
	}
	return c.branches.endCall()
}

func (c *controller) vote(t *txn) {
	t.tx.Vote = t.deps.vote()
	c.branches.answer(t, t.deps.decide(c.reordering))
}

// Finish implements txnproto.Controller.
func (c *controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t := c.branches.entry(tx)
	if outcome == txnproto.Committed && c.hasStragglers {
		for i := range tx.Puts {
			c.overwritten.Set(tx.Puts[i].Key, struct{}{})
		}
	}
	switch {
	case c.phase == fallbackPhase && t.inFallback:
		c.fallback.finish(t, outcome)
		c.restartTimer()
	case outcome == txnproto.Aborted && t.executed() && !t.readOnly() && (c.phase == sealedPhase || c.phase == commitPhase):
		c.keepSets(t)
		if t.batched && c.useFallback {
			c.list = append(c.list, txnproto.TxnID(tx.Request))
		}
	}
	c.branches.remove(t)
	c.advance()
}

// keepSets saves the read and write sets of the aborted t. It swaps slices to avoid allocation.
func (c *controller) keepSets(t *txn) {
	n := len(c.aborted)
	c.aborted = slices.Grow(c.aborted, 1)[:n+1]
	c.aborted[n], t.sets = t.sets, c.aborted[n]
}

// Recover implements txnproto.Recoverer. No batch starts until tx has ended.
func (c *controller) Recover(tx *txnproto.Txn) { c.branches.entry(tx).prepared = true }

// Receive implements txnproto.Messenger.
func (c *controller) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	if cancelled := c.barrier.receive(from, m); cancelled != 0 {
		c.fallback.cancel(cancelled, txnproto.Reconnaissance)
	}
	c.advance()
}

// PeerReset implements txnproto.Messenger.
func (c *controller) PeerReset(txnproto.ShardID) {
	if s := c.barrier.sequencer; s != nil {
		s.recover()
		c.advance()
	}
}

// Timer implements txnproto.Timed. It ends a phase whose clients have timed out.
func (c *controller) Timer(uint64) {
	if c.timing = false; c.phase == fallbackPhase {
		c.fallback.cancelAll()
	} else {
		c.report()
	}
	c.advance()
}

func (c *controller) restartTimer() {
	c.stopTimer()
	if !c.barrier.reported {
		c.timer, c.timing = c.host.After(c.timeout, 0), true
	}
}

func (c *controller) stopTimer() {
	if c.timing {
		c.host.Cancel(c.timer)
		c.timing = false
	}
}

// advance starts the phases that the sequencer commands, and reports those that are complete.
func (c *controller) advance() {
	for {
		switch {
		case c.barrier.fresh:
			c.barrier.fresh = false
			c.start(&c.barrier.command)
		case !c.barrier.reported && c.complete():
			c.report()
		default:
			return
		}
	}
}

func (c *controller) complete() bool {
	if c.phase == executionPhase {
		return c.wantsSeal
	}
	return c.branches.awaited == 0 && c.fallback.open == 0
}

func (c *controller) report() {
	c.stopTimer()
	if c.phase == sealedPhase {
		for t := range c.branches.all() {
			if t.committing {
				c.list = append(c.list, t.tx.ID)
			}
		}
	}
	c.barrier.report(c.branches.firstBlocked(), c.list)
}

func (c *controller) start(cmd *command) {
	c.stopTimer()
	c.phase, c.list = cmd.phase, c.list[:0]
	switch cmd.phase {
	case recoveryPhase:
		c.startRecovery()
	case executionPhase:
		c.startExecution()
	case sealedPhase:
		for t := range c.branches.all() {
			c.branches.await(t, t.executed() && !t.committing && t.tx.ID <= cmd.lastID)
		}
		c.restartTimer()
	case commitPhase:
		c.startCommit(cmd.list)
	case fallbackPhase:
		c.fallback.start(cmd.list, c.aborted)
		c.admitAll()
		c.restartTimer()
	default:
		panic("aria: unknown phase")
	}
}

// startRecovery aborts the transactions that have executed but not prepared. Some shards may have
// missed the last command, so they cannot agree on the batch of such a transaction.
func (c *controller) startRecovery() {
	c.fallback.reset()
	for t := range c.branches.all() {
		if t.executed() || t.prepared || t.inFallback {
			c.branches.await(t, true)
			c.branches.kill(t, txnproto.LeaderChange)
		}
	}
}

// startExecution opens a batch. A straggler from the previous batch joins it, unless that batch has
// overwritten its read set.
func (c *controller) startExecution() {
	c.fallback.reset()
	c.wantsSeal, c.aborted = false, c.aborted[:0]
	for t := range c.branches.all() {
		c.branches.await(t, false)
		if slices.ContainsFunc(t.accesses, c.isStale) {
			c.branches.kill(t, txnproto.Validation)
		}
		c.wantsSeal = c.wantsSeal || t.committing
	}
	c.hasStragglers = false
	deleteAll(&c.overwritten)
	c.admitAll()
}

func (c *controller) isStale(a access) bool {
	c.host.Stats().Checks++
	k, _, ok := c.overwritten.Ceil(a.lo)
	return a.read && ok && k < a.hi
}

func (c *controller) admitAll() {
	for t := range c.branches.all() {
		if t.blocked != nil {
			c.admit(t)
		}
	}
}

// startCommit makes the batch's reservations and finds its dependencies. A transaction is in the batch
// if it has asked any shard to commit, so its read and write sets are complete even if that request has
// yet to arrive here.
func (c *controller) startCommit(batch []txnproto.TxnID) {
	c.reservations.clear()
	for t := range c.branches.all() {
		_, listed := slices.BinarySearch(batch, t.tx.ID)
		t.batched = listed && t.executed()
		c.branches.await(t, t.batched)
		switch {
		case t.batched && !t.readOnly():
			reserve(&c.reservations, &t.sets)
		case !t.batched && t.executed():
			c.hasStragglers = true
			stragglers.Add(c.host.Stats(), 1)
		}
	}
	// Another shard may abort a transaction before this one starts the commit phase. Its reservations
	// still count, so that outcomes do not depend on message timing.
	for i := range c.aborted {
		if _, listed := slices.BinarySearch(batch, c.aborted[i].tid.attempt); listed {
			reserve(&c.reservations, &c.aborted[i])
		}
	}
	for t := range c.branches.all() {
		if t.batched && !t.readOnly() {
			t.deps = analyze(&c.reservations, &t.sets)
		}
		if t.batched && t.committing {
			c.vote(t)
		}
	}
}
