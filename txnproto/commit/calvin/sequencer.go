package calvin

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// sequencer keeps the inputs that this shard has accepted, until they are settled.
type sequencer struct {
	env      commit.ExecutorEnv
	proposed [][]input // batches on their way to the log, oldest first
	// unsettled are logged, and in order. Messages carry parts of it, so no element is overwritten.
	unsettled []*input
	settled   txnproto.Place   // every input below it is settled
	finished  []txnproto.Place // by shard: it has finished every input below this
	clients   []submissions
	scratch   []byte
}

// submissions is what a sequencer knows of one client.
type submissions struct {
	admitted txnproto.TxnID // the newest in this term
	logged   *input         // the newest; nil: none, or it was settled under an earlier leader
	// fenced is the newest attempt that may be reported as aborted. A later leader needs no fence,
	// because an input names the term that it is for.
	fenced txnproto.TxnID
}

// newSequencer recovers the unsettled inputs from the notes of the logged batches.
func newSequencer(env commit.ExecutorEnv, notes []commit.Note) *sequencer {
	s := &sequencer{env: env, finished: make([]txnproto.Place, env.Shards())}
	for _, n := range notes {
		s.settled = max(s.settled, n.Floor)
	}
	for _, n := range notes {
		b, submitted := decodeBatch(n.Data)
		inputs := newInputs(&b, submitted)
		for i := range inputs {
			if inputs[i].place >= s.settled {
				s.add(&inputs[i])
			}
		}
	}
	return s
}

func (s *sequencer) add(in *input) {
	s.unsettled = append(s.unsettled, in)
	byClient(&s.clients, in.Tx.Client).logged = in
}

// Admit implements commit.Intake.
func (s *sequencer) Admit(tx *txnproto.Info) bool {
	c := byClient(&s.clients, tx.Client)
	if tx.ID <= c.fenced {
		return false
	}
	c.admitted = tx.ID
	return true
}

// InProgress reports whether the input of tx is logged and not yet settled, so that its client should keep waiting.
func (s *sequencer) InProgress(tx *txnproto.Info) bool {
	in := byClient(&s.clients, tx.Client).logged
	return in != nil && in.Tx.ID == tx.ID && in.place >= s.settled
}

// propose returns the note from which a later leader recovers a batch.
func (s *sequencer) propose(b *txnproto.Batch, submitted []commit.Input) commit.Note {
	s.proposed = append(s.proposed, newInputs(b, submitted))
	s.scratch = appendBatch(s.scratch[:0], b, submitted)
	return commit.Note{Place: b.Txns[len(b.Txns)-1].Place, Floor: s.settled, Data: s.scratch}
}

// BatchLogged implements commit.Intake.
func (s *sequencer) BatchLogged(submitted []commit.Input) {
	inputs := s.proposed[0]
	s.proposed = slices.Delete(s.proposed, 0, 1)
	for i := range inputs {
		inputs[i].Input = submitted[i]
		s.add(&inputs[i])
	}
}

// inputsOf returns the inputs from the first of b to its last. REQUIRES: they are unsettled.
func (s *sequencer) inputsOf(b *txnproto.Batch) []*input {
	search := func(t txnproto.BatchTxn) int {
		at, _ := slices.BinarySearchFunc(s.unsettled, t.Place, func(in *input, p txnproto.Place) int { return cmp.Compare(in.place, p) })
		return at
	}
	return s.unsettled[search(b.Txns[0]) : search(b.Txns[len(b.Txns)-1])+1]
}

// Undone implements commit.Scheduler.
func (s *sequencer) Undone(shard txnproto.ShardID) []txnproto.Batch {
	var batches []txnproto.Batch
	epoch := uint64(0)
	for _, in := range s.unsettled {
		i := in.indexOf(shard)
		if i < 0 {
			continue
		}
		if e := in.place.Epoch(); e != epoch {
			epoch, batches = e, append(batches, txnproto.Batch{})
		}
		batches[len(batches)-1].Add(txnproto.BatchTxn{ID: in.Tx.ID, Place: in.place}, in.parts[i].claims)
	}
	return batches
}

// onFinished records a participant's mark, and settles the inputs that have waited for it.
func (s *sequencer) onFinished(shard txnproto.ShardID, below txnproto.Place) {
	if below <= s.finished[shard] {
		return
	}
	s.finished[shard] = below
	for len(s.unsettled) > 0 {
		in := s.unsettled[0]
		for i := range in.parts {
			if p := &in.parts[i]; p.active && s.finished[p.shard] <= in.place {
				s.settled = in.place
				return
			}
		}
		s.settled, s.unsettled = in.place+1, s.unsettled[1:]
		s.env.Discard(in.Tx.ID)
	}
}
