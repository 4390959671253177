package external

import (
	"fmt"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// maxCallsInARow limits the timers, messages or wakeups that follow each other while no transaction advances.
const maxCallsInARow = 50_000

// controller is the txnproto.Controller of one shard. It keeps the waits, and leaves every decision to the child.
type controller struct {
	program *program
	child   *child
	id      uint64
	host    txnproto.Host
	tracer  *tracer // usually nil

	open    map[txnproto.TxnID]*branch
	waiting []*branch // in the order in which they began to wait
	current *branch   // the one that the host is asking about
	asked   *branch   // the one that the child is being asked about
	timers  map[uint64]event.Timer
	// unprompted counts the timers and messages since the last call for a transaction.
	unprompted int
	// watermark is the highest result of oldestTS. The child may have forgotten what older transactions need.
	watermark txnproto.Timestamp
}

var (
	_ txnproto.Recoverer = (*controller)(nil)
	_ txnproto.Timed     = (*controller)(nil)
	_ txnproto.Messenger = (*controller)(nil)
)

// branch is a transaction that the child knows.
type branch struct {
	tx       *txnproto.Txn
	op       *txnproto.Op // the latest request; nil for Prepare
	key      txnproto.Key // of the latest operation
	answer   txnproto.Answer
	blockers []txnproto.TxnID
	written  []txnproto.Key // by its granted operations, even those that then failed or were rolled back
	woken    bool
	prepared bool
}

func (b *branch) aborted() bool {
	_, aborted := b.answer.Aborted()
	return aborted
}

func newController(p *program, h txnproto.Host) *controller {
	return &controller{
		program: p, child: p.child, id: p.lastID, host: h, tracer: newTracer(p, h),
		open: map[txnproto.TxnID]*branch{}, timers: map[uint64]event.Timer{},
	}
}

// Access implements txnproto.Controller.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	return c.decide(tx, op)
}

// Prepare implements txnproto.Controller.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	if c.program.declared.has(methodPrepare) {
		return c.decide(tx, nil)
	}
	if b := c.open[tx.ID]; b != nil {
		b.prepared = true
	}
	return txnproto.Granted
}

// decide asks about a new request. The waiters that this wakes can change the answer, by killing or waking tx.
func (c *controller) decide(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	c.program.mu.Lock()
	defer c.program.mu.Unlock()
	if tx.TS < c.watermark && c.open[tx.ID] == nil { // Its client has given up, and the operation is late.
		return txnproto.Abort(txnproto.TSOrder)
	}
	b := c.branchOf(tx)
	if b.op = op; op != nil {
		b.key = op.Key
	}
	c.current, b.answer, c.unprompted = b, txnproto.Granted, 0
	c.ask(b, defaultChecks(b))
	if b.answer.IsWaiting() {
		c.countWait(b)
	}
	c.askWoken()
	c.current = nil
	return b.answer
}

// oldestTS is Host.OldestTS, but also covers the attempts that are open here although their clients have given up.
func (c *controller) oldestTS() txnproto.Timestamp {
	oldest := c.host.OldestTS()
	for _, b := range c.open { // order: a minimum
		if !b.prepared {
			oldest = min(oldest, b.tx.TS)
		}
	}
	c.watermark = max(c.watermark, oldest)
	return oldest
}

// defaultChecks is the cost of a request whose work the child does not count. As in the built-in protocols, it is a
// check for each operation, and another to validate it.
func defaultChecks(b *branch) uint64 {
	if b.op == nil {
		return uint64(b.tx.Ops)
	}
	return 1
}

// ask has the child answer the request of b, and passes the answer on unless the host is waiting for it.
func (c *controller) ask(b *branch, checks uint64) {
	c.asked, b.woken = b, false
	answer := c.exchange(call{method: methodOf(b.op), b: b, checks: checks})
	if c.asked = nil; !b.aborted() { // The child may have killed it.
		b.answer = answer
	}
	switch {
	case b.answer.IsWaiting():
		if !slices.Contains(c.waiting, b) {
			c.waiting = append(c.waiting, b)
		}
		if len(b.blockers) > 0 {
			c.host.Blocked(b.tx, b.key, b.blockers)
		}
		return
	case !b.answer.IsGranted():
	case b.op == nil:
		b.prepared = true
	default:
		if c.program.declared.snapshots {
			b.op.Snapshot = txnproto.Version(b.tx.TS)
		}
		if b.op.Kind.Writes() && b.tx.Put(b.key) == nil {
			b.written = append(b.written, b.key)
		}
	}
	if c.stopWaiting(b); b != c.current {
		c.host.Resolve(b.tx, b.answer)
	}
}

func methodOf(op *txnproto.Op) method {
	switch {
	case op == nil:
		return methodPrepare
	case op.Kind == txnproto.Scan:
		return methodScan
	default:
		return methodAccess
	}
}

// askWoken asks again about the waiters that have been woken, the longest waiting first.
func (c *controller) askWoken() {
	for n := 0; ; n++ {
		i := slices.IndexFunc(c.waiting, func(b *branch) bool { return b.woken })
		if i < 0 {
			return
		}
		if n == maxCallsInARow {
			c.failEndless(fmt.Sprintf("waiters have woken each other %d times in a row: wake one only if its answer can have changed", n))
		}
		c.ask(c.waiting[i], 0)
	}
}

func (c *controller) stopWaiting(b *branch) {
	if i := slices.Index(c.waiting, b); i >= 0 {
		c.waiting = slices.Delete(c.waiting, i, i+1)
	}
}

// countWait records the length of the queue that b has joined.
func (c *controller) countWait(b *branch) {
	length := 0
	for _, other := range c.waiting {
		if other.key == b.key {
			length++
		}
	}
	s := c.host.Stats()
	s.QueueCount, s.QueueSum, s.QueueMax = s.QueueCount+1, s.QueueSum+uint64(length), max(s.QueueMax, length)
}

// kill aborts b, and reports whether that was possible.
func (c *controller) kill(b *branch, reason txnproto.AbortReason) bool {
	switch {
	case b == nil:
		return false
	case b.aborted():
		return true
	case b.prepared:
		// Under buffered writes, it may wait on another shard for the transaction that wants to kill it.
		if host, ok := c.host.(txnproto.Wounder); ok && b.tx.Buffered && b != c.current {
			host.Wound(b.tx, reason)
		}
		return false
	case b != c.current && b != c.asked && !c.host.Kill(b.tx, reason): // The abort of the other two is their answer.
		return false
	}
	b.answer = c.abort(reason)
	c.stopWaiting(b)
	return true
}

func (c *controller) abort(reason txnproto.AbortReason) txnproto.Answer {
	if reason == txnproto.Deadlock {
		c.host.Stats().Deadlocks++
	}
	return txnproto.Abort(reason)
}

// Finish implements txnproto.Controller.
func (c *controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	b := c.open[tx.ID]
	if b == nil {
		return
	}
	delete(c.open, tx.ID)
	c.stopWaiting(b)
	for _, waiter := range c.waiting {
		waiter.woken = waiter.woken || slices.Contains(waiter.blockers, tx.ID)
	}
	c.unprompted = 0
	c.notify(call{method: methodFinish, b: b, outcome: outcome})
}

// Recover implements txnproto.Recoverer.
func (c *controller) Recover(tx *txnproto.Txn) {
	c.program.mu.Lock()
	b := c.branchOf(tx)
	c.program.mu.Unlock()
	b.prepared = true
	c.notify(call{method: methodRecover, b: b})
}

// Timer implements txnproto.Timed.
func (c *controller) Timer(id uint64) {
	c.notify(call{method: methodTimer, number: id})
}

// Receive implements txnproto.Messenger.
func (c *controller) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.notify(call{method: methodReceive, number: uint64(from), message: m.Txns})
}

// PeerReset implements txnproto.Messenger.
func (c *controller) PeerReset(shard txnproto.ShardID) {
	if c.program.declared.has(methodReset) {
		c.notify(call{method: methodReset, number: uint64(shard)})
	}
}

// notify makes a call that has no answer.
func (c *controller) notify(m call) {
	c.program.mu.Lock()
	defer c.program.mu.Unlock()
	if c.unprompted++; c.unprompted > maxCallsInARow {
		c.failEndless(fmt.Sprintf("%d timers and messages have followed each other while no transaction advanced: "+
			"repeat a timer only while one waits, and let it end that wait", maxCallsInARow))
	}
	switch m.method {
	case methodTimer:
		c.forgetTimer(m.number)
	case methodReceive:
		c.child.held -= sizeOfEvent(len(m.message))
	}
	c.exchange(m)
	c.askWoken()
}
