package snapshot

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
	"interleave/txnproto/internal/builtin/snapshot/ssi"
)

// Serializable snapshot isolation (Cahill, Röhm and Fekete 2008; Ports and Grittner 2012)
//
// SSI is snapshot isolation (si.go) with a tracker of rw-antidependencies. This file says when the
// tracker is called. Its rules are in internal/ssi/ssi.go, under these numbers, because the protocol
// postgres uses them too:
//
//	read    1  take a SIREAD lock; outConflict to the writer of a newer version
//	write   2  inConflict from each concurrent holder of a SIREAD lock
//	both    3  abort a pivot, subject to the commit ordering and read-only optimizations
//	read    4  if the pivot has committed, abort the reader
//	commit  3  again, over the conflicts on all shards
//	        5  keep the SIREAD locks until all concurrent transactions have ended
//
// Every read uses the start snapshot. A constraint check need not read past it, because SSI detects
// the conflict.

// ssiFirstUpdater is SSI on top of first-updater-wins.
type ssiFirstUpdater struct {
	firstUpdaterWins
	SSI *ssi.Tracker
}

func (c *ssiFirstUpdater) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if !c.Fence.Admits(tx) {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	b := c.Start(tx, op)
	c.SSI.Track(tx)
	if mvcc.IsRead(op) {
		return c.Read(b, startSnapshot(tx))
	}
	return c.lockForUpdate(b)
}

func (c *ssiFirstUpdater) OnRead(b *mvcc.Branch) txnproto.Answer { return c.SSI.Read(b) }

func (c *ssiFirstUpdater) OnLock(b *mvcc.Branch) txnproto.Answer {
	if v := c.firstUpdaterWins.OnLock(b); !v.IsGranted() {
		return v
	}
	if !b.Op.Kind.Writes() || c.FindsDuplicate(b) {
		return c.SSI.Read(b)
	}
	return c.SSI.Write(b)
}

// OnPrepare attaches the branch's rw-antidependencies to its vote. The coordinator then checks for a
// dangerous structure, in ssi.Agree.
func (c *ssiFirstUpdater) OnPrepare(b *mvcc.Branch) txnproto.Answer {
	if v := c.SSI.AwaitTurn(b); !v.IsGranted() {
		return v
	}
	c.Engine.OnPrepare(b)
	c.SSI.Vote(b)
	return txnproto.Granted
}

func (c *ssiFirstUpdater) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	c.SSI.Finish(tx, o)
	c.Engine.Finish(tx, o)
}

func (c *ssiFirstUpdater) Describe(n *txnproto.Names) string {
	return c.Engine.Describe(n) + c.SSI.Describe(n)
}

// ssiFirstCommitter is SSI on top of first-committer-wins. The rw-antidependencies of its writes are
// found at commit.
type ssiFirstCommitter struct {
	firstCommitterWins
	SSI *ssi.Tracker
}

func (c *ssiFirstCommitter) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if !op.Kind.Reads() { // a blind write
		return txnproto.Granted
	}
	if !c.Fence.Admits(tx) {
		return txnproto.Abort(txnproto.LeaderChange)
	}
	b := c.Start(tx, op)
	c.SSI.Track(tx)
	c.validator.noteLockingRead(tx, op)
	return c.Read(b, startSnapshot(tx))
}

func (c *ssiFirstCommitter) OnRead(b *mvcc.Branch) txnproto.Answer { return c.SSI.Read(b) }

func (c *ssiFirstCommitter) OnPrepare(b *mvcc.Branch) txnproto.Answer {
	tx := b.Tx
	c.SSI.Track(tx)
	if v := c.validator.validate(tx); !v.IsGranted() {
		return v
	}
	for i := range tx.Puts {
		if v, reader := c.SSI.RecordWrite(tx, tx.Puts[i].Key); v.IsWaiting() {
			return c.validator.await(tx, reader.Tx, tx.Puts[i].Key)
		} else if !v.IsGranted() {
			return v
		}
	}
	if v := c.SSI.AwaitTurn(b); !v.IsGranted() {
		return v
	}
	c.validator.prepare(b)
	c.SSI.Vote(b)
	return txnproto.Granted
}

func (c *ssiFirstCommitter) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	c.SSI.Finish(tx, o)
	c.firstCommitterWins.Finish(tx, o)
}

func (c *ssiFirstCommitter) Describe(n *txnproto.Names) string {
	return c.Engine.Describe(n) + c.SSI.Describe(n)
}

func newSSI(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	locks := rowLocks(p, deadlockParams())
	if validatesAtCommit(p) {
		c := &ssiFirstCommitter{}
		c.Init(h, c, locks)
		c.validator, c.SSI = newValidator(&c.Engine), ssi.New(&c.Engine, nil)
		return c
	}
	c := &ssiFirstUpdater{}
	c.Init(h, c, locks)
	c.SSI = ssi.New(&c.Engine, nil)
	return c
}

func init() {
	mvcc.Register(txnproto.Protocol{
		Name:    "ssi",
		Draws:   txnproto.DrawsBegin | txnproto.DrawsCommit,
		Promise: "serializable",
		Help:    "serializable snapshot isolation (SSI): MVCC that also aborts on a dangerous structure of two consecutive read-write antidependencies",
		Source:  "Cahill, Röhm, Fekete 2008; Ports, Grittner 2012 (sec. 3.2, 5.4)",
		Departures: []txnproto.Departure{{
			Text:    "waits for conflicting commits to finish; the paper does not",
			Cost:    txnproto.ConflictCost,
			Applies: func(run *txnproto.RunSummary) bool { return run.Shards > 1 && run.LockWaits > 0 },
		}, firstCommitterAborts},
		Params:       append(deadlockParams(), conflictParam),
		Priorities:   true,
		Adapt:        adaptToConflict("serializable snapshot isolation (SSI): the first committer wins a write-write conflict, and a dangerous structure of two consecutive read-write antidependencies also aborts"),
		TellReadOnly: true,
		Reads:        txnproto.ReadsFinal,
		Writes:       txnproto.WritesDeferrable,
		Agree:        ssi.Agree,
		New:          newSSI,
	})
}
