package deterministic

import (
	"fmt"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/deterministic/replica"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
	"interleave/txnproto/internal/builtin/deterministic/stages"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "calvin", Family: "deterministic", Promise: "strict-serializable",
		Help:         "Calvin: orders transactions before execution and grants locks on predeclared read/write sets in that order; deadlock-free, and conflicts abort only if an insert or delete invalidates a reconnaissance scan",
		Source:       "Thomson, Diamond, Weng, Ren, Shao, Abadi 2012; coordinator-log commit, for client-side logic: Stamos, Cristian 1990, 1993",
		Departures:   departures,
		DropReadOnly: true, Sequenced: true, CoordinatorLog: true, Reads: txnproto.ReadsLocked, OrdersGlobally: true,
		Defaults: map[string]string{"logic": "node", "log-writes": "async"},
		Avoids:   map[txnproto.Cost]string{txnproto.CostCommitCPU: "needs no commit request or decision for a stored procedure"},
		Stages:   []txnproto.Stage{stages.Sequencer, stages.Scheduler},
		Latches:  &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{{
			Name: "epoch", Kind: txnproto.ParamDuration, Default: "10ms",
			Min: float64(time.Microsecond), Max: float64(10 * time.Second),
			Help: "interval over which a sequencer batches transactions",
		}, {
			Name: "locks", Kind: txnproto.ParamChoice, Default: string(locktable.Shared), Choices: []string{string(locktable.Shared), string(locktable.Exclusive), string(locktable.WholeShard)},
			Help: "lock modes: shared = readers share row locks; exclusive = readers lock rows exclusively; shard = one exclusive lock per shard, so execution is serial",
		}},
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return newCalvin(h, p.Duration("epoch"), locktable.Mode(p.Choice("locks")))
		},
		NewReplica: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return replica.New(h.(commit.ReplicaHost), replica.Design{SingleLog: true, Epoch: p.Duration("epoch"), Locks: p.Choice("locks")})
		},
		Coarse: func(p txnproto.Params) int {
			if locktable.Mode(p.Choice("locks")) == locktable.WholeShard {
				return 1
			}
			return 0
		},
	})
}

// calvin is one shard's scheduler, together with its sequencer. Its methods follow a
// transaction through the paper's layers:
//
//  1. A sequencer adds the transaction to its batch of the current epoch.
//  2. When the epoch ends, the sequencer replicates the batch.
//  3. It then sends each scheduler the transactions that involve that scheduler's shard.
//  4. Each scheduler merges the batches of all sequencers into the global order.
//  5. It requests all of each transaction's locks in that order.
//  6. The transaction executes once it holds all its locks.
//  7. When it finishes, its locks are granted to the next transactions in order.
type calvin struct {
	host   txnproto.Host
	runner txnproto.Runner // the host, if it executes transactions itself (--logic node); otherwise nil

	sequencer sequencer
	order     globalOrder
	txns      txnTable
	locks     locktable.Table

	blockers []txnproto.TxnID // scratch space for reportWait
}

var (
	_ txnproto.Timed     = (*calvin)(nil)
	_ txnproto.Messenger = (*calvin)(nil)
	_ txnproto.Logger    = (*calvin)(nil)
	_ txnproto.Recoverer = (*calvin)(nil)
)

func newCalvin(h txnproto.Host, epochLength time.Duration, mode locktable.Mode) *calvin {
	c := &calvin{host: h, order: newGlobalOrder(h.Shards()), txns: newTxnTable(), locks: locktable.New(mode)}
	if r, ok := h.(txnproto.Runner); ok && r.Runs() {
		c.runner = r
	}
	c.sequencer = newSequencer(h, c.runner, c, epochLength)
	c.start()
	return c
}

// Access adds a transaction to the current batch (step 1), if op is a Sequence. Its position in the
// global order is the reply, in step 3. Any other operation is executed (step 6).
func (c *calvin) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind == txnproto.Sequence {
		c.sequencer.add(tx, op)
		return txnproto.Waiting
	}
	return c.execute(tx, op)
}

// Timer is step 2: the epoch has ended, and its batch goes to the shard's log. A second timer completes step 1 for
// the transactions that were still queued at the sequencer when their epoch ended.
func (c *calvin) Timer(timer uint64) {
	if timer == queueTimer {
		c.sequencer.takeQueued()
	} else {
		c.sequencer.endEpoch()
	}
}

// Logged is step 3: the oldest batch in flight is durable, and goes to the schedulers.
func (c *calvin) Logged() { c.sequencer.batchReplicated() }

// Receive handles a message from another shard's sequencer.
func (c *calvin) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	h := decodeHeader(m)
	if c.order.isDeposed(from, h.incarnation) {
		return
	}
	switch m.Kind {
	case msgHello:
		c.order.restart(from, h.incarnation, h.epoch)
		c.abortLost()
	case msgEpochInUse:
	case msgBatch:
		if !c.order.expects(from, h.incarnation, h.epoch) {
			return // the batch was meant for this shard's previous leader
		}
		c.receiveBatch(from, h.epoch, m.Batch)
	default:
		panic("deterministic: unknown message")
	}
	c.sequencer.markInUse(h.lastInUse)
	c.schedule()
}

// receiveBatch records that a sequencer's batch for an epoch has arrived, and queues its transactions
// for the global order (step 4). b holds the transactions that involve this shard, and may be nil if
// there are none.
func (c *calvin) receiveBatch(from txnproto.ShardID, epoch uint64, b *txnproto.Batch) {
	c.order.markReceived(from, epoch)
	if b != nil {
		c.enqueue(from, b)
	}
}

// enqueue queues a batch's transactions to be merged into the global order, except those that have
// already aborted.
func (c *calvin) enqueue(from txnproto.ShardID, b *txnproto.Batch) {
	claims := b.Claims
	for i := range b.Txns {
		t := &b.Txns[i]
		if !c.txns.takeTombstone(t.ID) {
			c.order.push(from, t.Place, c.txns.setQueued(t, claims[:t.Claims]))
		}
		claims = claims[t.Claims:]
	}
	if c.runner != nil {
		c.runner.Take(b)
	}
}

// schedule completes step 4. Once an epoch's batches have arrived from all sequencers, it passes
// their transactions to the lock manager in the global order.
func (c *calvin) schedule() {
	epoch, ok := c.order.completeEpoch()
	if !ok {
		return
	}
	for ref := c.order.pop(epoch); ref != 0; ref = c.order.pop(epoch) {
		c.requestLocks(ref)
	}
	if epoch > c.order.scheduled {
		c.order.scheduled = epoch
		c.abortLost()
	}
}

// requestLocks is step 5, deterministic locking. A transaction requests all its locks before any
// later one requests any, and the lock table grants them in the order requested.
func (c *calvin) requestLocks(ref txnRef) {
	t := c.txns.at(ref)
	if t.stage == cancelled {
		c.txns.remove(ref)
		return
	}
	t.stage = scheduled
	c.locks.Acquire(ref, t.claims)
	t.turn = stages.Scheduler.Process(c.host, len(t.claims))
	if c.locks.HoldsAll(ref) {
		c.resume(t)
	} else if t.op != nil {
		c.reportWait(ref)
	}
}

// execute is step 6. An operation waits until its transaction holds all its locks on this shard.
func (c *calvin) execute(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	ref := c.txns.find(tx.ID)
	if ref == 0 {
		switch {
		case tx.Place == 0: // it declared an empty read/write set, so it was never sequenced
			return txnproto.Abort(txnproto.Reconnaissance)
		case c.order.isLost(tx.Place):
			return txnproto.Abort(txnproto.LeaderChange)
		}
		ref = c.txns.addEarly(tx)
	}
	t := c.txns.at(ref)
	t.tx = tx
	if t.stage == scheduled && c.locks.HoldsAll(ref) {
		return c.grant(t, op)
	}
	t.op = op
	if t.stage == scheduled {
		c.reportWait(ref)
	}
	return txnproto.Waiting
}

// resume answers the waiting operation, if there is one, of a transaction that holds all its locks.
func (c *calvin) resume(t *txnState) {
	if op := t.op; op != nil {
		t.op = nil
		c.host.Resolve(t.tx, c.grant(t, op))
	}
}

// grant lets op run if the transaction's declared read/write set covers it. Otherwise the
// reconnaissance query was out of date, and the transaction restarts (OLLP).
func (c *calvin) grant(t *txnState, op *txnproto.Op) txnproto.Answer {
	if !t.claims.Cover(op, c.host.Store()) {
		return txnproto.Abort(txnproto.Reconnaissance)
	}
	t.tx.Turn = t.turn
	return txnproto.Granted
}

// Prepare always votes to commit. A transaction that has executed holds all its locks.
func (c *calvin) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

// Finish releases tx's locks and grants them to the next transactions (step 7). A transaction that
// aborts before it has requested locks is removed from the global order instead.
func (c *calvin) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	c.sequencer.withdraw(tx)
	ref := c.txns.find(tx.ID)
	if ref == 0 {
		c.ignoreInBatch(tx)
		return
	}
	switch c.txns.at(ref).stage {
	case scheduled:
		granted := c.locks.Release(ref)
		c.txns.remove(ref)
		for _, next := range granted {
			c.resume(c.txns.at(next))
		}
	case early:
		c.txns.remove(ref)
		c.ignoreInBatch(tx)
	case queued:
		c.txns.cancel(ref)
	case cancelled:
		panic(fmt.Sprintf("deterministic: at %v: %v finishes twice", c.host.Now(), tx.ID))
	default:
		panic("deterministic: unknown stage")
	}
}

// ignoreInBatch leaves a tombstone for a finished transaction whose batch may still arrive. The
// transaction is then skipped in that batch, and takes no locks.
func (c *calvin) ignoreInBatch(tx *txnproto.Txn) {
	if tx.Place == 0 || tx.Place.Epoch() > c.order.scheduled {
		c.txns.addTombstone(tx.ID, c.host.Now(), tombstoneTTL(c.sequencer.epochLength))
	}
}

// reportWait reports the first lock that a blocked transaction lacks, and its blockers, to the host.
func (c *calvin) reportWait(ref txnRef) {
	key, waiters, blockers := c.locks.FirstWait(ref)
	s := c.host.Stats()
	s.QueueCount++
	s.QueueSum += uint64(waiters)
	s.QueueMax = max(s.QueueMax, waiters)
	c.blockers = c.blockers[:0]
	for _, blocker := range blockers {
		c.blockers = append(c.blockers, c.txns.at(blocker).id)
	}
	t := c.txns.at(ref)
	if c.locks.Mode() == locktable.WholeShard && len(t.claims) > 0 {
		key = t.claims[0].Key // the lock on the whole shard has no row, so report the first declared key
	}
	c.host.Blocked(t.tx, key, c.blockers)
}

// The remaining methods handle leader changes; see "Leader changes" in doc.go.

// start initializes a new leader, whose sequencer begins at the current epoch. With --logic node, it
// also schedules the logged transactions that this shard may not have executed.
func (c *calvin) start() {
	shard := c.host.Shard()
	firstEpoch := c.sequencer.start()
	c.order.restart(shard, c.sequencer.incarnation, firstEpoch)
	if c.runner != nil {
		for _, b := range c.runner.Undone(shard) {
			c.enqueue(shard, &b)
		}
		c.schedule() // a single shard has no other sequencer to wait for
	}
}

// Recover implements txnproto.Recoverer. It reacquires the write locks of an in-doubt transaction,
// which is past its lock point and so needs no read locks.
func (c *calvin) Recover(tx *txnproto.Txn) {
	ref := c.txns.add(tx.ID)
	t := c.txns.at(ref)
	t.tx, t.stage = tx, scheduled
	for i := range tx.Puts {
		t.claims = append(t.claims, txnproto.Claim{Key: tx.Puts[i].Key, Shard: c.host.Shard(), Exclusive: true})
	}
	t.claims = txnproto.SortClaims(t.claims)
	if !c.locks.Restore(ref, t.claims) {
		panic("deterministic: two prepared transactions wrote one key: " + tx.ID.String())
	}
}

// PeerReset implements txnproto.Messenger. It tells a shard's new leader which batches to expect.
func (c *calvin) PeerReset(shard txnproto.ShardID) { c.sequencer.sendHello(shard) }

// abortLost aborts the transactions that wait for a batch that was lost in a leader change.
func (c *calvin) abortLost() {
	n := 0
	for _, ref := range c.txns.early {
		t := c.txns.at(ref)
		switch {
		case t.stage != early || t.op == nil: // it no longer waits for its batch
		case c.order.isLost(t.place):
			c.host.Resolve(t.tx, txnproto.Abort(txnproto.LeaderChange))
			t.op = nil
		default:
			c.txns.early[n] = ref
			n++
		}
	}
	c.txns.early = c.txns.early[:n]
}
