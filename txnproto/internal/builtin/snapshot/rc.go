package snapshot

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// readCommitted is multiversion read committed (Berenson et al. 1995, sec. 4.3):
//
//  1. Each statement reads a snapshot taken at its own start.
//  2. A write locks its row until the transaction ends, and applies to the latest committed version.
//     The first writer wins: the second waits, but does not abort.
type readCommitted struct{ mvcc.Engine }

func (c *readCommitted) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	b := c.Start(tx, op)
	if mvcc.IsRead(op) {
		return c.Read(b, c.statementSnapshot(op))
	}
	return c.Lock(b)
}

// statementSnapshot returns the snapshot of op's statement (rule 1). The client sends the snapshot if
// the statement has already taken one.
func (c *readCommitted) statementSnapshot(op *txnproto.Op) txnproto.Version {
	if op.Snapshot == 0 || op.Newest {
		return c.Latest()
	}
	return op.Snapshot
}

// OnLock applies the operation to the latest committed version (rule 2), which the lock keeps from
// changing.
func (c *readCommitted) OnLock(b *mvcc.Branch) txnproto.Answer {
	b.Op.Snapshot = 0
	return txnproto.Granted
}

func init() {
	mvcc.Register(txnproto.Protocol{
		Name:          "rc",
		Draws:         txnproto.DrawsStatement | txnproto.DrawsCommit,
		Promise:       "read-committed",
		FollowerReads: true,
		Anomalies:     []string{"read skew", "lost update", "write skew", "phantom"},
		Help:          "read committed (MVCC): each statement reads a new snapshot; writers lock rows and update the latest version",
		Source:        "Berenson et al. 1995 (sec. 4.3, Oracle Read Consistency)",
		Params:        deadlockParams(),
		Priorities:    true,
		Adapt:         twoPhaseLocking().Adapt,
		DropReadOnly:  true,
		Reads:         txnproto.ReadsFinal,
		Writes:        txnproto.WritesDeferrable,
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			c := &readCommitted{}
			c.Init(h, c, rowLocks(p, deadlockParams()))
			return c
		},
	})
}
