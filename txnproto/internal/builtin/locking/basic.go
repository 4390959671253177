package locking

import (
	"fmt"
	"slices"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "2pl-basic", Family: family, Promise: "read-uncommitted", Anomalies: []string{"aborted read"},
		Help:       "basic (non-strict) 2PL: releases locks before commit, allowing dirty reads and cascading aborts",
		Source:     "Bernstein, Hadzilacos, Goodman 1987 ch. 3.2 (basic 2PL), ch. 1.2 and 2.4 (recoverability)",
		Params:     slices.Concat([]txnproto.Param{recoverableParam}, detectionParams, []txnproto.Param{param.Granting()}),
		Latches:    &txnproto.Latches{Access: true, Install: true, Release: true},
		Versioning: txnproto.VersionByExposure, WaitClauses: true, Priorities: true, Adapt: adaptToDetection,
		Reads: txnproto.ReadsValidated, // writes become visible to dirty reads only after the lock point
		PromiseWith: func(p txnproto.Params) string {
			if p.Bool("recoverable") {
				return "serializable"
			}
			return "read-uncommitted"
		},
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller { return newBasic(h, p) },
	})
}

var recoverableParam = txnproto.Param{
	Name: "recoverable", Kind: txnproto.ParamBool, Default: "false",
	Help: "delay a commit until the transactions it read from have committed, which guarantees serializability; " +
		"if false, a committed transaction may have read aborted data",
}

var dirtyReads = counter("dirty-reads", "reads of uncommitted writes", txnproto.NoDirection)

// basic is basic two-phase locking (Bernstein, Hadzilacos and Goodman 1987, ch. 3.2), which is not
// strict. Its growing phase and deadlock detection are those of 2pl.
//
//  1. Early release. From its lock point on, a transaction releases each lock that it no longer needs,
//     and the rest when it prepares. Others can then read and overwrite its uncommitted writes. See Shrink.
//  2. Dirty reads. A transaction that reads such a write depends on the writer. See readDirty.
//  3. Cascading aborts. If the writer aborts, its readers abort too. See Finish.
//  4. Recoverability. With recoverable=true, a commit waits until the writers that it depends on have
//     committed. See Prepare.
//
// Transactions are still serialized by their lock points, but an abort can now affect others:
//
//	w1(x) r2(x) w2(y) r3(y) a1     T2 must abort, and then T3
//	w1(x) r2(x) c2 a1              T2 has committed an aborted read: not recoverable
//
// An overwrite creates no dependency. The textbook undoes writes by restoring before images, which must
// be done in the right order. Here each write is a version, and an aborted version is simply dropped.
type basic struct {
	*twoPhase
	recoverable bool
	dirty       dirtyWrites
	deps        readsFrom
}

func newBasic(h txnproto.Host, p txnproto.Params) *basic {
	locks := lockmgr.New(h)
	locks.SelectGranting(p)
	c := &basic{
		twoPhase:    newTwoPhase(locks, newDetection(locks, p), defaultOptions),
		recoverable: p.Bool("recoverable"), deps: readsFrom{host: h},
	}
	c.fastPath = false
	locks.Keys.Dirty = &c.dirty
	return c
}

// Shrink is early lock release (rule 1). ahead lists the operations that tx has yet to run, and Shrink
// releases every lock that they do not need. tx's writes of the unlocked rows become visible to dirty
// reads. It implements txnproto.Exposer.
func (c *basic) Shrink(tx *txnproto.Txn, ahead []txnproto.Op) {
	c.locks.Release.If(c.locks.Txn(tx), func(k txnproto.Key) bool {
		if slices.ContainsFunc(ahead, func(op txnproto.Op) bool { return op.Key == k || op.Kind == txnproto.Scan }) {
			return false // a scan may need any lock
		}
		if p := tx.Put(k); p != nil && p.Version == 0 {
			c.expose(tx, p)
		}
		return true
	})
	c.locks.Settle()
}

// expose makes tx's uncommitted write p visible to dirty reads, and gives it its version number. The
// versions of a row are ordered by these numbers, whichever transaction commits first.
func (c *basic) expose(tx *txnproto.Txn, p *txnproto.Put) {
	if p.Version == 0 {
		p.Version = c.locks.Host.NewVersion()
	}
	writer := c.deps.node(tx)
	writer.writes = append(writer.writes, c.dirty.add(writer, p))
}

// See returns the newest version of k, committed or not (rule 2). It implements txnproto.Exposer.
func (c *basic) See(tx *txnproto.Txn, k txnproto.Key) txnproto.Row {
	row := c.locks.Host.Store().Get(k)
	if w := c.dirty.newerThan(k, row.Version); w != nil {
		return c.readDirty(tx, w)
	}
	return row
}

// SeeRange merges the uncommitted versions in [lo, hi) into rows. It implements txnproto.Exposer.
func (c *basic) SeeRange(tx *txnproto.Txn, lo, hi txnproto.Key, rows []txnproto.Row) []txnproto.Row {
	at := 0
	for k, _, ok := c.dirty.keys.Ceil(lo); ok && k < hi; k, _, ok = c.dirty.keys.Ceil(k + 1) {
		if tx.Put(k) != nil {
			continue
		}
		for at < len(rows) && rows[at].Key < k {
			at++
		}
		if at < len(rows) && rows[at].Key == k {
			if w := c.dirty.newerThan(k, rows[at].Version); w != nil {
				rows[at] = c.readDirty(tx, w)
			}
		} else if w := c.dirty.newerThan(k, 0); w != nil {
			rows = slices.Insert(rows, at, c.readDirty(tx, w))
		}
	}
	return rows
}

func (c *basic) readDirty(tx *txnproto.Txn, w *dirtyWrite) txnproto.Row {
	host := c.locks.Host
	c.locks.Txn(tx) // so that Finish finds it
	reader := c.deps.node(tx)
	if reader == w.writer {
		panic(fmt.Sprintf("locking: at %v: shard %v: %v reads its own exposed write of key %d", host.Now(), host.Shard(), tx.ID, w.row.Key))
	}
	w.read = true
	dirtyReads.Add(host.Stats(), 1)
	reader.readFrom(w.writer, w.row.Key)
	return w.row
}

// Seen reports whether another transaction has read a write of tx. It implements txnproto.Exposer.
func (c *basic) Seen(tx *txnproto.Txn) bool {
	n := c.deps.lookup(tx)
	return n != nil && slices.ContainsFunc(n.writes, func(w *dirtyWrite) bool { return w.read })
}

// Prepare releases tx's remaining locks and, if commits are recoverable, waits for the writers that tx
// has read from (rule 4). This wait cannot deadlock: tx holds no locks, and these writers passed their
// lock points before it did.
func (c *basic) Prepare(tx *txnproto.Txn) txnproto.Answer {
	c.Shrink(tx, nil)
	if !c.recoverable {
		return txnproto.Granted
	}
	return c.deps.awaitWriters(c.deps.node(tx))
}

// Finish removes tx's uncommitted versions, aborts its readers if it aborted (rule 3), and releases its locks.
func (c *basic) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t := c.locks.Lookup(tx)
	if t == nil {
		return
	}
	c.locks.CancelWait(t)
	if n := c.deps.lookup(tx); n != nil {
		committed := outcome == txnproto.Committed
		for _, w := range n.writes {
			if committed {
				c.dirty.remove(w) // the store has it now
			} else {
				c.undo(w)
			}
		}
		c.deps.finish(n, committed)
	}
	c.twoPhase.Finish(tx, outcome)
}

// undo drops an aborted version. If that removes or restores its key, the adjacent gaps are merged or
// split, together with other transactions' locks on them.
func (c *basic) undo(w *dirtyWrite) {
	keys, k := &c.locks.Keys, w.row.Key
	before := keys.Present(k)
	c.dirty.remove(w)
	switch after := keys.Present(k); {
	case before && !after:
		keys.Removed(k)
	case !before && after:
		keys.Restored(k)
	}
}

// RollbackTo also drops the dependencies of the reads that it undoes.
func (c *basic) RollbackTo(tx *txnproto.Txn, savepoint int) {
	if n := c.deps.lookup(tx); n != nil {
		n.forgetReadsSince(savepoint)
	}
	c.twoPhase.RollbackTo(tx, savepoint)
}

// Recover restores the uncommitted versions of a prepared transaction after a leader change. It needs
// no locks, having released them in Prepare.
func (c *basic) Recover(tx *txnproto.Txn) {
	c.locks.Txn(tx) // so that Finish finds it
	for i := range tx.Puts {
		c.expose(tx, &tx.Puts[i])
	}
}

// Describe implements txnproto.Describer.
func (c *basic) Describe(n *txnproto.Names) string {
	return c.twoPhase.Describe(n) + c.dirty.describe(n) + c.deps.describe(n)
}

// String formats the lock table, the uncommitted versions and the dependencies.
func (c *basic) String() string { return c.Describe(nil) }
