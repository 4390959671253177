package percolator

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking"

	// It registers si and 2pl.
	_ "interleave/txnproto/internal/builtin/snapshot"
)

// lockWaitTimeout is the default of TiDB's innodb_lock_wait_timeout.
const lockWaitTimeout = "50s"

// pessimisticLocks is a controller with row locks and distributed deadlock detection.
type pessimisticLocks interface {
	txnproto.Controller
	txnproto.Recoverer
	txnproto.Savepointer
	txnproto.Timed
	txnproto.Messenger
}

// newPessimisticLocks returns the controller of 2pl if writes are buffered. The client then locks each key
// once, so a rollback to a savepoint must release none. Otherwise it is that of si, which also checks for write
// conflicts. Both keep their locks in the leader's memory.
func newPessimisticLocks(h txnproto.Host, buffered bool) pessimisticLocks {
	name, given := "si", map[string]string{}
	if buffered {
		name, given = "2pl", map[string]string{"lock-timeout": lockWaitTimeout, "savepoint-locks": "keep"}
	}
	p := txnproto.BuiltinProtocol(name)
	params, err := txnproto.NewParams(p.Name, p.Params, given)
	if err != nil {
		panic("percolator: " + err.Error())
	}
	locks := p.New(h, params)
	if buffered {
		locking.GrantOldestFirst(locks)
	}
	return locks.(pessimisticLocks)
}

// acquire requests the pessimistic lock of op's row. With buffered writes, op.Snapshot is the client's
// for_update_ts.
func (c *mvcc) acquire(own *lock, op *txnproto.Op) txnproto.Answer {
	if c.retries && c.deletesMissingRow(own, op) {
		return txnproto.Abort(txnproto.WriteConflict)
	}
	if own.acquiring = true; !op.Kind.Writes() {
		own.forUpdate = append(own.forUpdate, op.Key)
	}
	if c.buffered && op.Kind == txnproto.ReadForUpdate {
		own.request, op.Strength = op, txnproto.ForUpdate // the client may write the row without asking again
	}
	return c.checkLocked(own, c.pessimistic.Access(own.tx, op))
}

// deletesMissingRow reports whether op deletes a row that own may have found by a scan, and that another
// transaction has deleted since. An application sees that no row was affected, and searches again. A program
// gets no such result, so its attempt must abort, or two Deliveries of TPC-C would deliver the same order.
func (c *mvcc) deletesMissingRow(own *lock, op *txnproto.Op) bool {
	if op.Kind != txnproto.Delete || !own.scanned {
		return false
	}
	row := c.Store().Get(op.Key)
	return !row.Exists && row.Version > txnproto.Version(own.tx.TS)
}

// Resolve intercepts the end of every wait on its way to the host.
func (c *mvcc) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	c.Host.Resolve(tx, c.checkLocked(c.lockOf(tx), v))
}

// checkLocked completes own's lock request, to which the lock manager has answered v. A row that is newer
// than for_update_ts is a write conflict. Under statement retry it is locked and read all the same.
func (c *mvcc) checkLocked(own *lock, v txnproto.Answer) txnproto.Answer {
	op := own.request
	if op == nil || v.IsWaiting() {
		return v
	}
	own.request = nil
	switch latest := c.Store().Get(op.Key).Version; {
	case !v.IsGranted() || op.Skip:
		own.result.missed = append(own.result.missed, op.Key)
	case latest <= op.Snapshot:
	case c.retries:
		op.Snapshot, own.result.conflict = latest, true
		lockedWithConflict.Add(c.Stats(), 1)
	default:
		return txnproto.Abort(txnproto.WriteConflict)
	}
	return v
}

// The other methods forward to the pessimistic locks. A prewritten lock is restored by store.TakeOver.

func (c *mvcc) Recover(tx *txnproto.Txn) {
	if c.pessimistic != nil {
		c.pessimistic.Recover(tx)
	}
}

func (c *mvcc) RollbackTo(tx *txnproto.Txn, save int) {
	if c.pessimistic != nil {
		c.pessimistic.RollbackTo(tx, save)
	}
}

func (c *mvcc) PeerReset(s txnproto.ShardID) {
	if c.pessimistic != nil {
		c.pessimistic.PeerReset(s)
	}
}

func (c *mvcc) Timer(arg uint64) { c.pessimistic.Timer(arg) }

func (c *mvcc) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	c.pessimistic.Receive(from, m)
}
