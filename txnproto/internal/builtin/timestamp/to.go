package timestamp

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:     "to",
		Family:   "timestamp ordering",
		Draws:    txnproto.DrawsBegin,
		Promise:  "serializable",
		RealTime: true,
		Help:     "basic timestamp ordering (TO): an operation that violates timestamp order aborts; for recoverability, reads wait for older uncommitted writes",
		Source:   "Bernstein, Goodman 1981 (sec. 4); Bernstein, Hadzilacos, Goodman 1987 ch. 4",
		// R-ts outlives the reader, so a read needs no protection during the commit.
		DropReadOnly: true, Reads: txnproto.ReadsFinal, Writes: txnproto.WritesDeferrable,
		Latches: &txnproto.Latches{Access: true, Install: true},
		New:     func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newTO(h, basic{}) },
	})
}

// to is basic timestamp ordering with two-phase commit (Bernstein and Goodman 1981, sec. 4).
// For a transaction with timestamp TS and an item x:
//
//	read      Reject if TS < W-ts(x). Wait while x has an older prewrite.
//	          Then R-ts(x) := max(R-ts(x), TS).
//	prewrite  Reject if TS < R-ts(x) or TS < W-ts(x). Otherwise buffer it.
//	write     Wait while x has an older prewrite. Then W-ts(x) := TS.
//
// A program's write operation is the prewrite. The write itself, the paper's dm-write, is
// ordered in Prepare. A rejected operation aborts its transaction.
type to struct {
	host    txnproto.Host
	work    *txnproto.Work
	variant variant
	horizon txnproto.Timestamp // transactions up to this TS began before this leader took over

	items   items
	scanRTS keymap.RangeMax // the R-ts of scanned ranges, which covers absent keys too
	waits   waits
}

// variant is the part of timestamp ordering that differs between the protocols to, to-thomas and
// to-strict.
type variant interface {
	// wts returns W-ts(x).
	wts(s *items, x itemID) txnproto.Timestamp
	// checkWriteWrite synchronizes a prewrite of x with the other writes of x.
	checkWriteWrite(c *to, tx *txnproto.Txn, op *txnproto.Op, x itemID) txnproto.Answer
}

func newTO(h txnproto.Host, v variant) *to {
	return &to{host: h, work: &h.Stats().Work, variant: v, horizon: h.NewestTS(), items: newItems(), waits: newWaits(h)}
}

// Access applies the read rule, the prewrite rule or both. After a wait it runs again.
func (c *to) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if tx.TS <= c.horizon {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	c.work.Checks++
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate:
		return c.read(tx, op, c.items.ensure(op.Key))
	case txnproto.Write, txnproto.Delete:
		return c.prewrite(tx, op, c.items.ensure(op.Key))
	case txnproto.Modify, txnproto.Insert:
		x := c.items.ensure(op.Key)
		if answer := c.read(tx, op, x); !answer.IsGranted() {
			return answer
		}
		return c.prewrite(tx, op, x)
	case txnproto.Scan:
		return c.scan(tx, op)
	default:
		panic("timestamp: unknown operation")
	}
}

// read is the read rule. Reading one's own write conflicts with nothing.
func (c *to) read(tx *txnproto.Txn, op *txnproto.Op, x itemID) txnproto.Answer {
	if tx.Put(op.Key) != nil {
		return txnproto.Granted
	}
	if answer := c.checkRead(tx, op, x, op.Key); !answer.IsGranted() {
		return answer
	}
	item := c.items.at(x)
	item.rts = max(item.rts, tx.TS)
	return txnproto.Granted
}

// checkRead rejects a read of a value that a younger transaction has overwritten, and delays
// a read of one that an older transaction has yet to commit. k is the key of x.
func (c *to) checkRead(tx *txnproto.Txn, op *txnproto.Op, x itemID, k txnproto.Key) txnproto.Answer {
	if wts := c.variant.wts(&c.items, x); tx.TS < wts {
		return rejectBelowWTS(c.host, tx, k, wts)
	}
	if writer := c.items.olderPrewriter(x, tx.TS); writer != nil {
		return c.waits.waitFor(writer, tx, op, k)
	}
	return txnproto.Granted
}

// prewrite is the prewrite rule. Once a prewrite is accepted, its write cannot be rejected.
func (c *to) prewrite(tx *txnproto.Txn, op *txnproto.Op, x itemID) txnproto.Answer {
	k, deletes := op.Key, op.Kind == txnproto.Delete
	if c.items.hasPrewrite(x, tx.TS) {
		if deletes {
			c.items.markAbsent(k)
		}
		return txnproto.Granted
	}
	if rts := max(c.items.at(x).rts, c.scanRTS.At(k)); tx.TS < rts {
		return rejectBelowRTS(c.host, tx, k, rts)
	}
	if answer := c.variant.checkWriteWrite(c, tx, op, x); !answer.IsGranted() {
		return answer
	}
	c.items.addPrewrite(x, tx, k, deletes, c.host.Store())
	return txnproto.Granted
}

// basic is the variant for basic timestamp ordering, the protocol named "to".
type basic struct{}

// wts returns W-ts(x), which includes the writes of prepared transactions.
func (basic) wts(s *items, x itemID) txnproto.Timestamp { return s.preparedWTS(x) }

// checkWriteWrite rejects a prewrite if a younger transaction has written x.
func (basic) checkWriteWrite(c *to, tx *txnproto.Txn, op *txnproto.Op, x itemID) txnproto.Answer {
	if wts := c.items.preparedWTS(x); tx.TS < wts {
		return rejectBelowWTS(c.host, tx, op.Key, wts)
	}
	return txnproto.Granted
}

// scan applies the read rule to every item in the range. If all pass, it raises the range's R-ts.
func (c *to) scan(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Key >= op.End {
		return txnproto.Granted
	}
	store := c.host.Store()
	for k := op.Key; k < op.End; k++ {
		var ok bool
		if k, ok = c.items.nextKey(k, store); !ok || k >= op.End {
			break
		}
		x := c.items.find(k)
		if x == 0 {
			continue // it has no R-ts or W-ts, since it has not been accessed under this leader
		}
		c.work.Checks++
		if answer := c.checkRead(tx, op, x, k); !answer.IsGranted() {
			return answer
		}
		if op.SQL.Has(txnproto.OmitPurged) {
			c.items.purge(x, k, c.host)
		}
	}
	c.scanRTS.Raise(op.Key, op.End, tx.TS)
	return txnproto.Granted
}

// Prepare is the write rule. It waits until none of tx's items has an older prewrite, so that
// writes are installed in timestamp order. Then tx's writes count towards W-ts.
func (c *to) Prepare(tx *txnproto.Txn) txnproto.Answer {
	for p := range c.items.prewritesOf(tx) {
		c.work.Checks++
		if writer := c.items.writerOf(p.older); writer != nil {
			return c.waits.waitFor(writer, tx, nil, p.key)
		}
	}
	c.items.setPrepared(tx)
	return txnproto.Granted
}

// Finish removes tx's prewrites and retries the operations that waited for them. A commit makes
// W-ts permanent. After an abort, W-ts has its earlier value again.
func (c *to) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if o == txnproto.Committed {
		for p := range c.items.prewritesOf(tx) {
			if item := c.items.at(p.item); !skipIfObsolete(c.host, p, item) {
				item.committedWTS = p.ts
			}
		}
	}
	c.items.removePrewrites(tx, c.host.Store())
	c.waits.retry(c, tx)
}

// RollbackTo implements txnproto.Savepointer. It removes the prewrites that were undone, and
// leaves R-ts as it is.
func (c *to) RollbackTo(tx *txnproto.Txn, _ int) {
	if c.items.removeUndone(tx, c.host.Store()) {
		c.waits.retry(c, tx)
	}
}

// Recover implements txnproto.Recoverer. It restores the prewrites of an in-doubt transaction.
func (c *to) Recover(tx *txnproto.Txn) {
	for i := range tx.Puts {
		p := &tx.Puts[i]
		c.items.addPrewrite(c.items.ensure(p.Key), tx, p.Key, p.Deleted, c.host.Store())
	}
	c.items.setPrepared(tx)
}
