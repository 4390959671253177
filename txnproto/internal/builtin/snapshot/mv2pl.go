package snapshot

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// mixedMethod combines snapshot reads with locking (Bernstein, Hadzilacos and Goodman 1987, sec. 5.5):
//
//  1. A query (a declared read-only transaction) reads the snapshot of its start, without locks.
//  2. An updater runs strict two-phase locking on the latest versions.
//
// Updaters commit in a serial order, so each snapshot is a prefix of that order.
type mixedMethod struct{ mvcc.Engine }

func (c *mixedMethod) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind.Writes() && !c.Fence.Admits(tx) { // a leader change may have lost a read lock on the row
		return txnproto.Abort(txnproto.LeaderChange)
	}
	b := c.Start(tx, op)
	if tx.ReadOnly { // rule 1
		return c.Read(b, readSnapshot(&c.Engine, b))
	}
	return c.Lock(b) // rule 2
}

// OnLock lets an updater read the latest version.
func (c *mixedMethod) OnLock(b *mvcc.Branch) txnproto.Answer {
	b.Op.Snapshot = 0
	return txnproto.Granted
}

// OnPrepare votes to commit. Deadlock detection need not see the waits for this prepared writer: only
// queries wait for it outside the lock table, and they hold no locks.
func (c *mixedMethod) OnPrepare(b *mvcc.Branch) txnproto.Answer {
	c.MarkPrepared(b)
	return txnproto.Granted
}

func init() {
	locking := twoPhaseLocking()
	mvcc.Register(txnproto.Protocol{
		Name:          "mv2pl",
		Draws:         txnproto.DrawsReader | txnproto.DrawsCommit,
		Promise:       "serializable",
		RealTime:      true,
		FollowerReads: true,
		Help:          "multiversion 2PL: declared read-only transactions read an MVCC snapshot without locks; all others use strict 2PL",
		Source:        "Bernstein, Hadzilacos, Goodman 1987 (sec. 5.5)",
		Params:        locking.Params,
		Priorities:    true,
		Adapt:         locking.Adapt,
		Coarse:        locking.Coarse,
		Reads:         txnproto.ReadsDeclared,
		Writes:        txnproto.WritesDeferrable,
		TellReadOnly:  true,
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			c := &mixedMethod{}
			c.Init(h, c, rowLocks(p, locking.Params))
			return c
		},
	})
}
