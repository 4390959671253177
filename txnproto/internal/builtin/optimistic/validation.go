package optimistic

import (
	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

// validator is the part of OCC that differs between Silo, TicToc, forward validation and the
// version column.
type validator interface {
	// read is the read phase: it adds op to t's read set. If it blocks, it is called again
	// when the blocking transaction finishes.
	read(t *txnState, op *txnproto.Op) txnproto.Answer
	// validate is the validation phase. It records any conflict in v.
	validate(t *txnState, v *validation)
	// onPrepared is called when t has passed validation, or has been recovered.
	onPrepared(t *txnState)
	// onFinish is called when t commits or aborts, before its locks are released.
	onFinish(t *txnState, o txnproto.Outcome)
}

// controller implements txnproto.Controller for a validator. It takes transactions through
// their phases, and blocks and resumes them. Each validator embeds it.
type controller struct {
	host      txnproto.Host
	work      *txnproto.Work
	validator validator
	sharded   bool

	lockWrites   bool // two prepared transactions may not write the same key
	protectReads bool // the read set of a prepared multi-shard transaction may not be overwritten

	txns         txnTable
	waits        waitlist.List
	reservations reservations

	// These are scratch space, to avoid allocation.
	validation validation
	sets       accessSets
}

func newController(h txnproto.Host, v validator) controller {
	sharded := h.Shards() > 1
	return controller{
		host: h, work: &h.Stats().Work, validator: v, sharded: sharded, lockWrites: true, protectReads: sharded,
		txns: newTxnTable(), waits: waitlist.New(h), reservations: newReservations(),
	}
}

// Access runs one operation of the read phase.
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	return c.validator.read(c.txns.state(tx), op)
}

// waitIfLocked blocks t if op reads a key that a prepared transaction writes, and reports whether
// it did. This cannot deadlock, since no transaction waits for one in its read phase.
func (c *controller) waitIfLocked(t *txnState, op *txnproto.Op) bool {
	var writer *txnproto.Txn
	k := op.Key
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate, txnproto.Modify, txnproto.Insert:
		if t.tx.Put(k) == nil {
			writer = c.txns.writerOf(k)
		}
	case txnproto.Scan:
		writer, k = c.txns.writerIn(keyRange{op.Key, op.End})
	default:
	}
	if writer != nil {
		c.waits.Wait(t.tx, op, writer, k)
	}
	return writer != nil
}

// addToReadSet records what op reads. For a scan, that is the range and every row in it.
func (c *controller) addToReadSet(t *txnState, op *txnproto.Op) {
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate, txnproto.Modify, txnproto.Insert:
		c.addRow(t, op.Key)
	case txnproto.Scan:
		if op.Key >= op.End {
			return
		}
		t.ranges = append(t.ranges, rangeRead{keyRange: keyRange{op.Key, op.End}, at: c.txns.now})
		store := c.host.Store()
		for k, ok := store.NextKey(op.Key); ok && k < op.End; k, ok = store.NextKey(k + 1) {
			c.addRow(t, k)
		}
	case txnproto.Write, txnproto.Delete:
	default:
		panic("optimistic: unknown operation")
	}
}

// addRow adds the current version of k to t's read set, unless t reads its own write.
func (c *controller) addRow(t *txnState, k txnproto.Key) {
	if t.tx.Put(k) == nil {
		t.reads = append(t.reads, rowRead{key: k, version: c.host.Store().Get(k).Version})
	}
}

// Prepare runs the validation phase. A transaction that had to wait repeats it from the start.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.txns.state(tx)
	c.reservations.cancel(tx)
	v := &c.validation
	*v = validation{tx: tx, policy: alwaysWait}
	if c.sharded {
		v.policy = waitDie // tx may already be prepared on another shard
	}
	c.validator.validate(t, v)
	switch {
	case v.failed():
		return v.abort
	case v.waitFor != nil:
		if c.sharded {
			c.reservations.noteWait(c.setsToReserve(t))
		}
		return c.waits.Wait(tx, nil, v.waitFor, v.waitKey)
	}
	if !c.reservations.empty() {
		if k, ok := c.reservations.conflict(c.setsToReserve(t)); ok {
			return txnproto.AbortOver(txnproto.Pending, k)
		}
	}
	c.setPrepared(t)
	return txnproto.Granted
}

// checkWriteSet reports whether t can lock its write set: no prepared transaction has locked one
// of its keys, or protects it as part of a read set. Otherwise v says whether t waits or aborts.
// The locks are acquired by setPrepared, in the same event, if the rest of the validation passes.
func (c *controller) checkWriteSet(t *txnState, v *validation) bool {
	for i := range t.tx.Puts {
		k := t.tx.Puts[i].Key
		c.work.Checks++
		if c.lockWrites {
			c.conflictWithAll(v, &c.txns.writers, k)
		}
		if c.protectReads {
			c.conflictWithAll(v, &c.txns.readers, k)
		}
	}
	for _, slot := range c.txns.rangeTxns {
		if scanner := &c.txns.all[slot]; scanner.protectsReads && !v.failed() {
			if k, ok := scanner.writeInScans(t.tx); ok {
				v.conflict(scanner.tx, k)
			}
		}
	}
	return !v.failed() && v.waitFor == nil
}

// conflictWithAll records a conflict with each prepared transaction that has k in the index x.
func (c *controller) conflictWithAll(v *validation, x *keyIndex[int], k txnproto.Key) {
	for slot := range x.owners(k) {
		if v.failed() {
			break
		}
		v.conflict(c.txns.all[slot].tx, k)
	}
}

// setsToReserve returns t's write set, and its read set if the protocol protects reads. The
// result is valid until the next call.
func (c *controller) setsToReserve(t *txnState) accessSets {
	s := &c.sets
	s.tx, s.reads, s.ranges = t.tx, s.reads[:0], s.ranges[:0]
	if c.protectReads {
		for i := range t.reads {
			s.reads = append(s.reads, t.reads[i].key)
		}
		for i := range t.ranges {
			s.ranges = append(s.ranges, t.ranges[i].keyRange)
		}
	}
	return *s
}

// setPrepared locks t's write set. It also keeps others from overwriting the read set, unless t commits
// in one phase, where validation is the commit decision.
func (c *controller) setPrepared(t *txnState) {
	c.txns.prepare(t, c.host.Store(), c.protectReads && !t.tx.Alone)
	c.validator.onPrepared(t)
}

// Finish follows the write phase or an abort. It releases tx's locks and resumes its waiters.
func (c *controller) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if tx.Slot >= len(c.txns.all) || c.txns.all[tx.Slot].id != tx.ID {
		return
	}
	t := &c.txns.all[tx.Slot]
	c.reservations.cancel(tx)
	c.validator.onFinish(t, o)
	c.txns.finish(t, o)
	for _, w := range oldestFirst(c.waits.Release(tx)) {
		c.resume(w)
	}
}

// resume retries a waiter's read or validation.
func (c *controller) resume(w waitlist.Waiter) {
	if c.txns.all[w.Tx.Slot].killed {
		return
	}
	var answer txnproto.Answer
	if w.Op != nil {
		answer = c.Access(w.Tx, w.Op)
	} else {
		answer = c.Prepare(w.Tx)
	}
	if !answer.IsWaiting() {
		c.host.Resolve(w.Tx, answer)
	}
}

// Recover implements txnproto.Recoverer. It locks the write set of an in-doubt transaction again.
func (c *controller) Recover(tx *txnproto.Txn) { c.setPrepared(c.txns.state(tx)) }
