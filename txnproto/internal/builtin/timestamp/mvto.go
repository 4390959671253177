package timestamp

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:         "mvto",
		Family:       "timestamp ordering",
		Promise:      "serializable",
		RealTime:     true,
		Help:         "multiversion timestamp ordering (MVCC): a read returns the version current at its timestamp, waiting if that is uncommitted; only writes can violate timestamp order",
		Source:       "Reed 1978, 1983; Bernstein, Goodman 1983",
		Versioning:   txnproto.VersionByBegin,
		Draws:        txnproto.DrawsBegin,
		DropReadOnly: true, Reads: txnproto.ReadsFinal, Writes: txnproto.WritesDeferrable,
		Latches: &txnproto.Latches{Access: true, Install: true},
		New:     func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return newMVTO(h) },
	})
}

// mvto is Reed's multiversion timestamp ordering. Each write creates a version whose W-ts is the
// writer's timestamp, and each version has its own R-ts. For a transaction with timestamp TS, let
// v be the version of x with the highest W-ts below TS:
//
//	read   Wait while v is uncommitted. Then R-ts(v) := max(R-ts(v), TS), and return v.
//	write  Reject if TS < R-ts(v): a younger transaction has read v, and should have read
//	       this write instead. Otherwise create an uncommitted version after v.
//
// Reads are never rejected, and writes never wait.
type mvto struct {
	host    txnproto.Host
	work    *txnproto.Work
	horizon txnproto.Timestamp // transactions up to this TS began before this leader took over

	versions versions
	scanRTS  keymap.RangeMax // the R-ts of scanned ranges, which covers all their versions
	waits    waits
}

func newMVTO(h txnproto.Host) *mvto {
	horizon := h.NewestTS()
	return &mvto{host: h, work: &h.Stats().Work, horizon: horizon, versions: newVersions(horizon), waits: newWaits(h)}
}

// Access applies the read rule, the write rule or both. After a wait it runs again.
func (c *mvto) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	c.versions.open(tx)
	if tx.TS <= c.horizon {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	c.work.Checks++
	op.Snapshot = txnproto.Version(tx.TS) // the host reads the value as of TS
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate:
		return c.read(tx, op)
	case txnproto.Write, txnproto.Delete:
		return c.write(tx, op.Key)
	case txnproto.Modify, txnproto.Insert:
		if answer := c.read(tx, op); !answer.IsGranted() {
			return answer
		}
		return c.write(tx, op.Key)
	case txnproto.Scan:
		return c.scan(tx, op)
	default:
		panic("timestamp: unknown operation")
	}
}

// read is the read rule. Reading one's own write conflicts with nothing.
func (c *mvto) read(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if tx.Put(op.Key) != nil {
		return txnproto.Granted
	}
	x := c.versions.ensure(op.Key)
	v := c.versions.latestBefore(x, tx.TS)
	if writer := c.versions.uncommittedWriter(v); writer != nil {
		return c.waits.waitFor(writer, tx, op, op.Key)
	}
	rts := c.versions.rts(x, v)
	*rts = max(*rts, tx.TS)
	return txnproto.Granted
}

// write is the write rule. A transaction's writes of one key share a version.
func (c *mvto) write(tx *txnproto.Txn, k txnproto.Key) txnproto.Answer {
	x := c.versions.ensure(k)
	if c.versions.hasUncommitted(x, tx.TS) {
		return txnproto.Granted
	}
	v := c.versions.latestBefore(x, tx.TS)
	if rts := max(*c.versions.rts(x, v), c.scanRTS.At(k)); tx.TS < rts {
		return rejectBelowRTS(c.host, tx, k, rts)
	}
	c.versions.create(x, tx, k)
	return txnproto.Granted
}

// scan waits until every version that it would read is committed, then raises the range's R-ts.
func (c *mvto) scan(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Key >= op.End {
		return txnproto.Granted
	}
	keys := &c.versions.uncommittedKeys
	for k, x, ok := keys.Ceil(op.Key); ok && k < op.End; k, x, ok = keys.Ceil(k + 1) {
		c.work.Steps++
		v := c.versions.latestBefore(x, tx.TS)
		if writer := c.versions.uncommittedWriter(v); writer != nil && tx.Put(k) == nil {
			return c.waits.waitFor(writer, tx, op, k)
		}
	}
	c.scanRTS.Raise(op.Key, op.End, tx.TS)
	return txnproto.Granted
}

// Prepare always votes to commit. Each version already has its position in the version order.
func (c *mvto) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

// Finish commits or discards tx's versions, and retries the reads that waited for them.
func (c *mvto) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	c.versions.finish(tx, o, c.host)
	c.waits.retry(c, tx)
}

// RollbackTo implements txnproto.Savepointer. It discards the versions that were undone, and
// leaves R-ts as it is.
func (c *mvto) RollbackTo(tx *txnproto.Txn, _ int) {
	if c.versions.discardUndone(tx) {
		c.waits.retry(c, tx)
	}
}

// Recover implements txnproto.Recoverer. It restores the versions of an in-doubt transaction.
func (c *mvto) Recover(tx *txnproto.Txn) {
	c.versions.open(tx)
	for i := range tx.Puts {
		k := tx.Puts[i].Key
		c.versions.create(c.versions.ensure(k), tx, k)
	}
}
