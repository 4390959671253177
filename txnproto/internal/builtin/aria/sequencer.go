package aria

import (
	"slices"

	"interleave/txnproto"
)

// phase is a step of a batch. All shards go through them together.
type phase uint8

const (
	recoveryPhase  phase = iota // after a leader change: waits for the prepared transactions
	executionPhase              // the batch admits new transactions
	sealedPhase                 // the batch admits no more transactions, but its members are still executing
	commitPhase
	fallbackPhase
)

// round identifies one phase of one batch.
type round struct {
	term   txnproto.Version // grows with each leader of the sequencer's shard
	number uint64
}

// command starts a phase.
type command struct {
	round  round
	phase  phase
	lastID txnproto.TxnID // the highest ID of an attempt that is admitted to the batch
	// list is sorted. It holds the batch's attempts for commitPhase, and its aborted requests for
	// fallbackPhase.
	list []txnproto.TxnID
}

// report tells the sequencer that a shard has completed a phase.
type report struct {
	round        round
	firstBlocked txnproto.TxnID   // the first attempt that waits for admission; 0: none
	list         []txnproto.TxnID // this shard's committing attempts, or its aborted requests
}

// sequencerShard is where the sequencer runs.
const sequencerShard txnproto.ShardID = 0

// sequencer forms the batches, and is the barrier between their phases.
type sequencer struct {
	host      txnproto.Host
	batchSize txnproto.TxnID
	broadcast func(command)

	current      command
	missing      int // the number of shards that have not completed the phase
	firstBlocked txnproto.TxnID
	list         []txnproto.TxnID
}

// recover abandons the current batch, whose state at some shard is lost.
func (s *sequencer) recover() {
	s.list = s.list[:0]
	s.start(recoveryPhase, s.newestID())
}

// newestID is the last attempt that has begun. Aria allocates no timestamps, so the host's newest
// timestamp is that attempt's ID.
func (s *sequencer) newestID() txnproto.TxnID { return txnproto.TxnID(s.host.NewestTS()) }

func (s *sequencer) start(p phase, lastID txnproto.TxnID) {
	s.current.round.number++
	s.current.phase, s.current.lastID, s.current.list = p, lastID, s.list
	s.missing, s.firstBlocked, s.list = s.host.Shards(), 0, s.list[:0]
	if p == executionPhase {
		s.missing = 1 // the first report from any shard seals the batch
	}
	s.broadcast(s.current)
}

func (s *sequencer) onReport(r report) {
	if r.round != s.current.round {
		return
	}
	s.list = append(s.list, r.list...)
	if s.firstBlocked == 0 || r.firstBlocked != 0 && r.firstBlocked < s.firstBlocked {
		s.firstBlocked = r.firstBlocked
	}
	if s.missing--; s.missing == 0 {
		slices.Sort(s.list)
		s.list = slices.Compact(s.list)
		s.startNext()
	}
}

func (s *sequencer) startNext() {
	switch done, lastID, n := s.current.phase, s.current.lastID, uint64(len(s.list)); {
	case done == executionPhase:
		s.start(sealedPhase, min(lastID, s.newestID()))
	case done == sealedPhase && n > 0:
		batches.Add(s.host.Stats(), 1)
		batchedTxns.Add(s.host.Stats(), n)
		s.start(commitPhase, lastID)
	case done == commitPhase && n > 0:
		fallbackTxns.Add(s.host.Stats(), n)
		s.start(fallbackPhase, lastID)
	default:
		// The next batch starts at the first waiting attempt. Those with lower IDs may have ended
		// without joining a batch.
		s.start(executionPhase, max(lastID+1, s.firstBlocked)+s.batchSize-1)
	}
}
