package optimistic

import (
	"slices"

	"interleave/txnproto"
)

// txnState is the state of an open transaction under silo, tictoc, occ-forward and occ-version.
type txnState struct {
	id    txnproto.TxnID
	tx    *txnproto.Txn
	began tick

	reads  []rowRead
	ranges []rangeRead

	// These are set while the transaction is prepared.
	prepared      bool
	protectsReads bool           // its read set may not be overwritten until it finishes
	structural    []txnproto.Key // the keys that it inserts or deletes
	writeEntries  entryID        // its write set in txnTable.writers
	readEntries   entryID        // its read set in txnTable.readers

	killed        bool    // occ-forward: aborted by another's validation; Finish will follow
	activeEntries entryID // occ-forward: its read set in occForward.activeReads

	// commitTS is TicToc's commit_ts, or a lower bound for it until the shards have agreed. It
	// is 0 in a recovered transaction.
	commitTS txnproto.Timestamp
}

// writeInScans returns the first key of writer's write set that lies in a range that t scanned.
func (t *txnState) writeInScans(writer *txnproto.Txn) (txnproto.Key, bool) {
	for i := range writer.Puts {
		for j := range t.ranges {
			if k := writer.Puts[i].Key; t.ranges[j].contains(k) {
				return k, true
			}
		}
	}
	return 0, false
}

// affectsRanges reports whether t scans, inserts or deletes, and so matters for phantom detection.
func (t *txnState) affectsRanges() bool { return len(t.ranges) > 0 || len(t.structural) > 0 }

// txnTable holds a shard's open transactions, and indexes the read and write sets of the prepared ones.
// An entry in writers is what Silo and TicToc call a write lock.
type txnTable struct {
	all       []txnState // by Txn.Slot
	readPhase slotList   // the transactions that have not passed validation
	now       tick       // advances when a prepared transaction finishes

	numPrepared int
	writers     keyIndex[int] // the write sets of prepared transactions
	readers     keyIndex[int] // the read sets of prepared multi-shard transactions
	rangeTxns   []int         // the slots of prepared transactions that scanned, insert or delete

	changes changeLog // inserts and deletes committed since the oldest read phase began
}

func newTxnTable() txnTable {
	return txnTable{readPhase: newSlotList(), writers: newKeyIndex[int](), readers: newKeyIndex[int]()}
}

// state returns tx's state. The first call for a transaction starts its read phase.
func (tt *txnTable) state(tx *txnproto.Txn) *txnState {
	t := txnproto.BySlot(&tt.all, tx)
	if t.id != tx.ID {
		t.id, t.tx, t.began = tx.ID, tx, tt.now
		tt.readPhase.add(tx.Slot)
	}
	return t
}

// locked reports whether a prepared transaction writes k.
func (tt *txnTable) locked(k txnproto.Key) bool { return tt.writers.contains(k) }

// writerOf returns the most recently prepared transaction that writes k, or nil.
func (tt *txnTable) writerOf(k txnproto.Key) *txnproto.Txn {
	for slot := range tt.writers.owners(k) {
		return tt.all[slot].tx
	}
	return nil
}

// writerIn returns a prepared transaction that writes a key in r, and that key, or nil.
func (tt *txnTable) writerIn(r keyRange) (*txnproto.Txn, txnproto.Key) {
	if tt.numPrepared == 0 {
		return nil, 0
	}
	for slot := range tt.all {
		t := &tt.all[slot]
		if !t.prepared {
			continue
		}
		for i := range t.tx.Puts {
			if k := t.tx.Puts[i].Key; r.contains(k) {
				return t.tx, k
			}
		}
	}
	return nil, 0
}

// prepare ends t's read phase. It locks the write set and, with protectReads, keeps others from
// overwriting the read set.
func (tt *txnTable) prepare(t *txnState, store txnproto.Store, protectReads bool) {
	slot := t.tx.Slot
	tt.readPhase.remove(slot)
	tt.numPrepared++
	t.prepared, t.protectsReads = true, protectReads
	for i := range t.tx.Puts {
		p := &t.tx.Puts[i]
		t.writeEntries = tt.writers.add(p.Key, slot, t.writeEntries)
		if p.Deleted || !store.Get(p.Key).Exists {
			t.structural = append(t.structural, p.Key)
		}
	}
	if protectReads {
		for i := range t.reads {
			t.readEntries = tt.readers.add(t.reads[i].key, slot, t.readEntries)
		}
	}
	if t.affectsRanges() {
		tt.rangeTxns = append(tt.rangeTxns, slot)
	}
}

// finish removes t, and clears its state for the next transaction in the slot.
func (tt *txnTable) finish(t *txnState, o txnproto.Outcome) {
	if t.prepared {
		tt.unlock(t, o)
	} else {
		tt.readPhase.remove(t.tx.Slot)
	}
	*t = txnState{reads: t.reads[:0], ranges: t.ranges[:0], structural: t.structural[:0]}
	horizon := tt.now
	if slot, ok := tt.readPhase.oldest(); ok {
		horizon = tt.all[slot].began
	}
	tt.changes.discardThrough(horizon)
}

// unlock undoes prepare. If t has committed, it logs t's inserts and deletes.
func (tt *txnTable) unlock(t *txnState, o txnproto.Outcome) {
	tt.writers.removeAll(t.writeEntries)
	tt.readers.removeAll(t.readEntries)
	if t.affectsRanges() {
		i := slices.Index(tt.rangeTxns, t.tx.Slot)
		tt.rangeTxns = slices.Delete(tt.rangeTxns, i, i+1)
	}
	tt.numPrepared--
	tt.now++
	if o == txnproto.Committed && !tt.readPhase.empty() {
		for _, k := range t.structural {
			tt.changes.add(change{key: k, at: tt.now, commitTS: t.commitTS})
		}
	}
}
