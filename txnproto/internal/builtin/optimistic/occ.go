package optimistic

import (
	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:         "occ",
		Family:       "optimistic",
		Promise:      "serializable",
		RealTime:     true,
		Help:         "optimistic concurrency control (OCC) with serial backward validation: a transaction aborts if a row in its read set has been overwritten",
		Source:       "Kung, Robinson 1981",
		Departures:   []txnproto.Departure{sharding},
		DropReadOnly: false, // a read-only participant must protect its reads; see "Sharding" in doc.go
		Reads:        txnproto.ReadsValidated,
		Writes:       txnproto.WritesAtPrepare,
		Avoids:       map[txnproto.Cost]string{txnproto.CostCheckCPU: "validates only the read set on a single shard"},
		Latches:      &txnproto.Latches{Access: true, Install: true},
		New:          func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newOCC(h) },
	})
}

// occ is Kung and Robinson's serial validation (ACM TODS 6(2), 1981, sec. 4):
//
//	tbegin      start tn := tnc
//	read phase  record the read set; the host buffers the write set
//	validation  finish tn := tnc. Abort if the write set of a transaction numbered
//	            start tn+1 to finish tn intersects the read set. Otherwise tn := ++tnc.
//	write phase the host installs the write set through the shard's log
//
// Here the write phase is outside the critical section, and tn is assigned before it. So start tn
// counts only finished transactions, and a sharded database also validates the write set and may wait
// for a prepared transaction. See "Kung and Robinson" and "Sharding" in doc.go.
type occ struct {
	host    txnproto.Host
	work    *txnproto.Work
	sharded bool

	txns      []occTxn // by Txn.Slot
	readPhase slotList // the transactions that have not passed validation
	history   history  // tnc, and the write sets of those that have

	waits        waitlist.List
	reservations reservations
}

func newOCC(h txnproto.Host) *occ {
	return &occ{
		host: h, work: &h.Stats().Work, sharded: h.Shards() > 1,
		readPhase: newSlotList(), history: newHistory(), waits: waitlist.New(h), reservations: newReservations(),
	}
}

// Begin implements txnproto.Beginner.
func (c *occ) Begin(tx *txnproto.Txn) { c.state(tx) }

// state returns tx's state. The first call for a transaction is the paper's tbegin.
func (c *occ) state(tx *txnproto.Txn) *occTxn {
	t := txnproto.BySlot(&c.txns, tx)
	if t.id != tx.ID {
		t.id, t.tx = tx.ID, tx
		// Transaction numbers are assigned before the write phase, so tnc may count writes that are not
		// yet visible.
		t.startTN, t.began = c.history.finishedTN(), c.history.now
		c.readPhase.add(tx.Slot)
	}
	return t
}

// Access is the read phase. It adds to the read set and never blocks.
func (c *occ) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.state(tx)
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate, txnproto.Modify, txnproto.Insert:
		if tx.Put(op.Key) == nil { // reading its own write needs no validation
			t.addRead(op.Key, c.history.now)
		}
	case txnproto.Scan:
		if op.Key < op.End {
			t.addScan(keyRange{op.Key, op.End}, c.history.now)
		}
	case txnproto.Write, txnproto.Delete:
	default:
		panic("optimistic: unknown operation")
	}
	return txnproto.Granted
}

// Prepare is the validation phase. A transaction that had to wait repeats it from the start.
func (c *occ) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.state(tx)
	c.reservations.cancel(tx)
	v := validation{tx: tx, policy: noWait}
	if c.sharded {
		v.policy = waitDie
	}
	c.checkReadSet(t, &v)
	if c.sharded && !v.failed() {
		c.checkWriteSet(t, &v)
	}
	switch {
	case v.failed():
		return v.abort
	case v.waitFor != nil:
		c.reservations.noteWait(t.accessSets)
		return c.waits.Wait(tx, nil, v.waitFor, v.waitKey)
	}
	if k, ok := c.reservations.conflict(t.accessSets); ok {
		return txnproto.AbortOver(txnproto.Pending, k)
	}
	c.assignTN(t)
	return txnproto.Granted
}

// checkReadSet is the paper's test: no transaction numbered from start tn+1 to finish tn
// has written a key that t read. Single keys are looked up in an index of the write sets.
func (c *occ) checkReadSet(t *occTxn, v *validation) {
	for i, k := range t.reads {
		c.work.Checks++
		for tn := range c.history.writers.owners(k) {
			if v.failed() {
				break
			}
			c.work.Steps++
			if w := c.history.at(tn); tn > t.startTN && t.overlaps(w) && !t.sawOwnClient(w, t.readAt[i]) {
				c.conflict(v, w, k)
			}
		}
	}
	if len(t.ranges) == 0 {
		return
	}
	// A scan reads every key of its range, present or not, which prevents phantoms.
	finishTN := c.history.tnc
	for tn := max(t.startTN+1, c.history.first); tn <= finishTN && !v.failed(); tn++ {
		w := c.history.at(tn)
		if !t.overlaps(w) {
			continue
		}
		for k := range c.history.writers.keys(w.writes) {
			c.work.Steps++
			if t.scanMissed(w, k) {
				c.conflict(v, w, k)
				break
			}
		}
	}
}

// checkWriteSet tests that no prepared transaction has written or read a key that t writes.
// Serial validation needs it only across shards; see "Sharding" in doc.go. On a single shard
// the history holds no read sets, so this tests for write-write conflicts only.
func (c *occ) checkWriteSet(t *occTxn, v *validation) {
	for i := range t.tx.Puts {
		k := t.tx.Puts[i].Key
		c.work.Checks++
		for tn := range c.history.writers.owners(k) {
			if v.failed() {
				break
			}
			c.work.Steps++
			if w := c.history.at(tn); w.prepared() {
				c.conflict(v, w, k)
			}
		}
		for tn := range c.history.readers.owners(k) {
			if v.failed() {
				break
			}
			c.conflict(v, c.history.at(tn), k)
		}
	}
	if len(t.tx.Puts) == 0 || c.history.scanners == 0 {
		return
	}
	for tn := c.history.finishedTN() + 1; tn <= c.history.tnc && !v.failed(); tn++ {
		if r := c.history.at(tn); r.prepared() && r.scanned {
			if k, ok := writeIn(t.tx, c.txns[r.slot].ranges); ok {
				c.conflict(v, r, k)
			}
		}
	}
}

// conflict records a conflict on k. One with a committed transaction fails the validation.
// A prepared transaction may still abort, so the conflict policy decides whether to wait.
func (c *occ) conflict(v *validation, other *validatedTxn, k txnproto.Key) {
	if other.prepared() {
		v.conflict(c.txns[other.slot].tx, k)
	} else {
		v.fail(txnproto.Validation, k)
	}
}

// assignTN gives a valid transaction the next transaction number. Its write phase follows.
func (c *occ) assignTN(t *occTxn) {
	c.readPhase.remove(t.tx.Slot)
	t.tn = c.history.add(t.accessSets, c.sharded)
}

// Finish follows the write phase or an abort. The transactions that waited for tx validate again.
func (c *occ) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if tx.Slot >= len(c.txns) || c.txns[tx.Slot].id != tx.ID {
		return
	}
	t := &c.txns[tx.Slot]
	c.reservations.cancel(tx)
	if t.tn == 0 {
		c.readPhase.remove(tx.Slot)
	} else {
		c.history.finish(t.tn, o)
	}
	t.reset()
	c.history.discardThrough(c.minStartTN())
	for _, w := range oldestFirst(c.waits.Release(tx)) {
		if answer := c.Prepare(w.Tx); !answer.IsWaiting() {
			c.host.Resolve(w.Tx, answer)
		}
	}
}

// minStartTN returns the lowest start tn of any current or future read phase. No validation
// needs the write sets up to it.
func (c *occ) minStartTN() txnNumber {
	if slot, ok := c.readPhase.oldest(); ok {
		return c.txns[slot].startTN
	}
	return c.history.finishedTN()
}

// Recover implements txnproto.Recoverer. An in-doubt transaction has already passed validation.
func (c *occ) Recover(tx *txnproto.Txn) { c.assignTN(c.state(tx)) }
