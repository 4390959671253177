package deterministic

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/deterministic/stages"
)

var (
	sequencedBatches = txnproto.RegisterCounter(txnproto.Counter{Name: "sequenced-batches", Help: "non-empty batches that the sequencers logged", Diagnostic: true})
	sequencedTxns    = txnproto.RegisterCounter(txnproto.Counter{Name: "sequenced", Help: "transactions in the sequencers' batches", Diagnostic: true})
)

// sequencer is one shard's part of the sequencing layer. Each epoch is in turn
//
//	open → closed → replicated → sent
//
// An empty epoch skips replication. Several epochs may be in replication at once, and they are
// sent in order. A transaction belongs to the epoch in which the sequencer's thread finishes with it.
type sequencer struct {
	host        txnproto.Host
	runner      txnproto.Runner // nil unless the host executes transactions
	local       localScheduler
	shard       txnproto.ShardID
	shards      txnproto.ShardID // the number of shards
	epochLength time.Duration
	incarnation uint64 // identifies this leader; higher than that of any earlier one

	queued    []queuedCaller // the thread finishes with them in a later epoch; oldest first
	open      txnproto.Batch // the batch being collected
	openEpoch uint64         // the epoch of open; valid only while open has transactions
	callers   []caller       // by Txn.Slot

	lastInUse  uint64 // the last epoch that any sequencer has announced; this one must close all up to it
	lastClosed uint64
	lastSent   uint64
	timerSet   bool

	unsent      []closedEpoch // oldest first
	freeBatches []*txnproto.Batch

	// These are scratch space, to avoid allocation.
	part    txnproto.Batch
	message txnproto.PeerMessage
}

// localScheduler is the scheduler on the sequencer's own shard, which needs no messages.
type localScheduler interface {
	receiveBatch(from txnproto.ShardID, epoch uint64, b *txnproto.Batch)
	schedule()
}

// closedEpoch is an epoch that accepts no more transactions.
type closedEpoch struct {
	epoch      uint64
	batch      *txnproto.Batch // nil stands for a run of empty epochs that ends with this one
	replicated bool
}

// caller is a Sequence operation that is waiting for its position in the order.
type caller struct {
	id txnproto.TxnID // 0 if the slot is unused
	tx *txnproto.Txn
	op *txnproto.Op
}

// queuedCaller is a caller that joins a batch at ready, unless it has withdrawn.
type queuedCaller struct {
	id    txnproto.TxnID
	slot  int
	ready event.Time
}

// The arguments of the sequencer's timers.
const (
	epochTimer uint64 = iota
	queueTimer
)

func newSequencer(h txnproto.Host, runner txnproto.Runner, local localScheduler, epochLength time.Duration) sequencer {
	return sequencer{
		host: h, runner: runner, local: local, shard: h.Shard(), shards: txnproto.ShardID(h.Shards()),
		epochLength: epochLength, incarnation: uint64(h.Now()) + 1,
	}
}

// epochAt returns the number of the epoch at time t. The first is 1.
func (s *sequencer) epochAt(t event.Time) uint64 { return uint64(t)/uint64(s.epochLength) + 1 }

func (s *sequencer) currentEpoch() uint64 { return s.epochAt(s.host.Now()) }

// add passes tx to the sequencer's thread. It joins the open batch at once if the thread finishes with it in the
// current epoch, and is queued otherwise.
func (s *sequencer) add(tx *txnproto.Txn, op *txnproto.Op) {
	*txnproto.BySlot(&s.callers, tx) = caller{tx.ID, tx, op}
	ready := s.host.Now()
	if turn := stages.Sequencer.Process(s.host, 0); turn.Work > 0 {
		tx.Turn, ready = turn, turn.Done
	}
	if len(s.queued) == 0 && s.epochAt(ready) == s.currentEpoch() {
		s.addToOpenBatch(tx)
		return
	}
	if s.queued = append(s.queued, queuedCaller{tx.ID, tx.Slot, ready}); len(s.queued) == 1 {
		s.awaitQueued()
	}
}

// awaitQueued sets a timer for the oldest queued transaction.
func (s *sequencer) awaitQueued() { s.host.After(s.queued[0].ready.Sub(s.host.Now()), queueTimer) }

// takeQueued adds the queued transactions of the current epoch to its batch.
func (s *sequencer) takeQueued() {
	for ; len(s.queued) > 0 && s.epochAt(s.queued[0].ready) <= s.currentEpoch(); s.queued = s.queued[1:] {
		if q := s.queued[0]; s.callers[q.slot].id == q.id {
			s.addToOpenBatch(s.callers[q.slot].tx)
		}
	}
	if len(s.queued) > 0 {
		s.awaitQueued()
	}
}

// addToOpenBatch appends tx to the batch of the current epoch.
func (s *sequencer) addToOpenBatch(tx *txnproto.Txn) {
	if len(s.open.Txns) == 0 {
		s.openEpoch = s.currentEpoch()
		s.announceEpoch()
	}
	s.open.Add(txnproto.BatchTxn{
		ID: tx.ID, Place: txnproto.NewPlace(s.openEpoch, s.shard, len(s.open.Txns)), Slot: int32(tx.Slot),
	}, tx.Claims)
}

// epochsAhead is how many future epochs a sequencer announces as in use under --logic node. In a busy
// system, all sequencers then close every epoch, as in the paper, without waiting for an announcement.
const epochsAhead = 100

// announceEpoch tells the other sequencers to close the current epoch too, unless it has been announced
// already. An idle sequencer closes no epochs by itself, but the schedulers need a batch from every
// sequencer, even an empty one.
func (s *sequencer) announceEpoch() {
	var ahead uint64
	if s.runner != nil {
		ahead = epochsAhead
	}
	if s.openEpoch+ahead/2 <= s.lastInUse {
		return
	}
	s.markInUse(s.openEpoch + ahead)
	for to := range s.shards {
		if to != s.shard {
			s.send(to, msgEpochInUse, 0, nil)
		}
	}
}

// markInUse ensures that the epochs up to the given one are closed when they end.
func (s *sequencer) markInUse(epoch uint64) {
	s.lastInUse = max(s.lastInUse, epoch)
	if s.lastInUse <= s.lastClosed || s.timerSet {
		return
	}
	end := event.Time(min(s.lastInUse, s.currentEpoch()) * uint64(s.epochLength))
	if end <= s.host.Now() {
		s.closeThrough(s.currentEpoch() - 1)
		return
	}
	s.timerSet = true
	s.host.After(end.Sub(s.host.Now()), epochTimer)
}

// endEpoch closes the epochs that have ended, and sets the timer again if any sequencer has announced
// a later epoch.
func (s *sequencer) endEpoch() {
	s.timerSet = false
	s.closeThrough(s.currentEpoch() - 1)
	s.markInUse(s.lastInUse)
}

// closeThrough closes the epochs up to the given one, and starts to replicate the open batch.
func (s *sequencer) closeThrough(epoch uint64) {
	if len(s.open.Txns) > 0 && s.openEpoch <= epoch {
		if b := s.takeOpenBatch(); len(b.Txns) > 0 {
			s.unsent = append(s.unsent, closedEpoch{epoch: s.openEpoch, batch: b})
			s.lastClosed = s.openEpoch
			sequencedBatches.Add(s.host.Stats(), 1)
			sequencedTxns.Add(s.host.Stats(), uint64(len(b.Txns)))
			s.host.Log(b)
		} else {
			s.freeBatches = append(s.freeBatches, b)
		}
	}
	if epoch > s.lastClosed {
		s.lastClosed = epoch
		s.unsent = append(s.unsent, closedEpoch{epoch: epoch, replicated: true})
	}
	s.sendReplicated()
}

// takeOpenBatch empties the open batch. It returns a batch of the transactions that have not aborted
// meanwhile, renumbered consecutively.
func (s *sequencer) takeOpenBatch() *txnproto.Batch {
	b := freelist.Record(&s.freeBatches)
	b.Reset()
	claims := s.open.Claims
	for _, t := range s.open.Txns {
		if t.ID != 0 {
			t.Place = txnproto.NewPlace(s.openEpoch, s.shard, len(b.Txns))
			b.Add(t, claims[:t.Claims])
		}
		claims = claims[t.Claims:]
	}
	s.open.Reset()
	return b
}

// batchReplicated records that the oldest batch in replication is durable.
func (s *sequencer) batchReplicated() {
	for i := range s.unsent {
		if !s.unsent[i].replicated {
			s.unsent[i].replicated = true
			break
		}
	}
	s.sendReplicated()
}

// sendReplicated sends the closed epochs in order, up to the first that is still in replication.
func (s *sequencer) sendReplicated() {
	n := 0
	for n < len(s.unsent) && s.unsent[n].replicated {
		s.sendEpoch(s.unsent[n])
		n++
	}
	if n > 0 {
		s.unsent = append(s.unsent[:0], s.unsent[n:]...)
		s.local.schedule()
	}
}

// sendEpoch sends every scheduler its part of the batch, and every client its position.
func (s *sequencer) sendEpoch(e closedEpoch) {
	s.lastSent = e.epoch
	for to := range s.shards {
		if part := s.partFor(to, e.batch); to == s.shard {
			s.local.receiveBatch(s.shard, e.epoch, part)
		} else {
			s.send(to, msgBatch, e.epoch, part)
		}
	}
	if e.batch == nil {
		return
	}
	for i := range e.batch.Txns {
		t := &e.batch.Txns[i]
		if c := &s.callers[t.Slot]; t.ID != 0 && c.id == t.ID {
			c.op.Value = txnproto.Value(t.Place)
			s.host.Resolve(c.tx, txnproto.Granted)
			*c = caller{}
		}
	}
	s.freeBatches = append(s.freeBatches, e.batch)
}

// partFor returns the transactions of b that involve a shard, with their read/write sets there. The
// result is nil if b is, and is valid until the next call.
func (s *sequencer) partFor(shard txnproto.ShardID, b *txnproto.Batch) *txnproto.Batch {
	if b == nil {
		return nil
	}
	s.part.Reset()
	rest := b.Claims
	for _, t := range b.Txns {
		claims := rest[:t.Claims] // sorted by shard
		rest = rest[t.Claims:]
		lo := 0
		for lo < len(claims) && claims[lo].Shard < shard {
			lo++
		}
		hi := lo
		for hi < len(claims) && claims[hi].Shard == shard {
			hi++
		}
		if t.ID != 0 && lo < hi {
			s.part.Add(t, claims[lo:hi])
		}
	}
	return &s.part
}

func (s *sequencer) send(to txnproto.ShardID, kind uint8, epoch uint64, b *txnproto.Batch) {
	s.message = txnproto.PeerMessage{Kind: kind, Args: header{s.incarnation, epoch, s.lastInUse}.encode(), Batch: b}
	if kind == msgBatch && b == nil { // a later empty epoch stands for this one too
		s.message.Period = s.epochLength
	}
	s.host.Send(to, &s.message)
}

// withdraw removes tx from its batch if it aborts before the batch is sent.
func (s *sequencer) withdraw(tx *txnproto.Txn) {
	if tx.Slot >= len(s.callers) || s.callers[tx.Slot].id != tx.ID {
		return
	}
	s.callers[tx.Slot] = caller{}
	drop := func(b *txnproto.Batch) {
		for i := range b.Txns {
			if b.Txns[i].ID == tx.ID {
				b.Txns[i].ID = 0
			}
		}
	}
	drop(&s.open)
	for _, e := range s.unsent {
		if e.batch != nil {
			drop(e.batch)
		}
	}
}

// start announces this leader to the other shards, and returns the first epoch that it will close.
func (s *sequencer) start() uint64 {
	first := s.currentEpoch()
	s.lastClosed, s.lastSent = first-1, first-1
	if s.runner != nil {
		// The previous leader may not have announced the epochs in the log.
		for to := range s.shards {
			if logged := s.runner.Undone(to); len(logged) > 0 {
				s.lastInUse = max(s.lastInUse, epochOf(&logged[len(logged)-1]))
			}
		}
	}
	for to := range s.shards {
		if to != s.shard {
			s.sendHello(to)
		}
	}
	return first
}

// sendHello starts the stream of batches to a shard after a leader change at either end. With
// --logic node, it first resends the logged batches that the shard may not have executed.
func (s *sequencer) sendHello(to txnproto.ShardID) {
	var logged []txnproto.Batch
	if s.runner != nil {
		logged = s.runner.Undone(to)
	}
	if len(logged) == 0 {
		s.send(to, msgHello, s.lastSent+1, nil)
		return
	}
	s.send(to, msgHello, epochOf(&logged[0]), nil)
	for i := range logged {
		s.send(to, msgBatch, epochOf(&logged[i]), &logged[i])
	}
	s.send(to, msgBatch, s.lastSent, nil)
}

// epochOf returns the epoch of a non-empty batch.
func epochOf(b *txnproto.Batch) uint64 { return b.Txns[0].Place.Epoch() }
