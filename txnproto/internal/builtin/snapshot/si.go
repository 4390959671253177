package snapshot

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// Snapshot isolation (Berenson et al. 1995, sec. 4.2)
//
//  1. Snapshot reads. A transaction reads the data committed before its start timestamp, and its own
//     writes. Reads take no locks.
//  2. Of two concurrent transactions that write the same row, at most one commits. The parameter
//     conflict selects one of two rules:
//     (a) First-committer-wins, as in the paper. Writes take no locks. At commit, a transaction aborts
//     if another has committed a write of one of its rows since its start timestamp.
//     (b) First-updater-wins, the default. A write locks its row, and aborts if another transaction has
//     committed a write of it since its start timestamp. So the second writer waits for the first, and
//     aborts if the first commits.

// readSnapshot returns the snapshot of a read, which is the start timestamp (rule 1). Only a constraint
// check (Op.Newest) reads the latest versions.
func readSnapshot(e *mvcc.Engine, b *mvcc.Branch) txnproto.Version {
	if b.Op.Newest {
		return e.Latest()
	}
	return startSnapshot(b.Tx)
}

func startSnapshot(tx *txnproto.Txn) txnproto.Version { return txnproto.Version(tx.TS) }

// firstCommitterWins is snapshot isolation that detects write-write conflicts at commit (rule 2a).
type firstCommitterWins struct {
	mvcc.Engine
	validator validator
}

func (c *firstCommitterWins) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if !op.Kind.Reads() { // a blind write
		return txnproto.Granted
	}
	b := c.Start(tx, op)
	if mvcc.IsRead(op) {
		return c.Read(b, readSnapshot(&c.Engine, b))
	}
	c.validator.noteLockingRead(tx, op)
	return c.Read(b, startSnapshot(tx))
}

// OnLock is never called, because no operation takes a row lock.
func (c *firstCommitterWins) OnLock(*mvcc.Branch) txnproto.Answer {
	panic("snapshot: a row lock under first-committer-wins")
}

// OnPrepare aborts if a concurrent transaction has committed a conflicting write (rule 2a).
func (c *firstCommitterWins) OnPrepare(b *mvcc.Branch) txnproto.Answer {
	v := c.validator.validate(b.Tx)
	if v.IsGranted() {
		c.validator.prepare(b)
	}
	return v
}

func (c *firstCommitterWins) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	// The locking reads of tx are removed first, because Engine.Finish validates its waiters again.
	c.validator.finish(tx, o)
	c.Engine.Finish(tx, o)
	// Engine.Finish does not update the fence if tx aborted after only blind writes, since it has no
	// Branch.
	c.Fence.Update()
}

func (c *firstCommitterWins) Recover(tx *txnproto.Txn) {
	c.Engine.Recover(tx)
	c.validator.publish(tx)
}

func (c *firstCommitterWins) RollbackTo(tx *txnproto.Txn, save int) {
	c.validator.reads.rollbackTo(tx, save)
	c.Engine.RollbackTo(tx, save)
}

// firstUpdaterWins is snapshot isolation that detects write-write conflicts with row locks (rule 2b).
type firstUpdaterWins struct{ mvcc.Engine }

func (c *firstUpdaterWins) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	b := c.Start(tx, op)
	if mvcc.IsRead(op) {
		return c.Read(b, readSnapshot(&c.Engine, b))
	}
	return c.lockForUpdate(b)
}

// lockForUpdate requests the row lock, or fails at once if a concurrent update has already committed.
func (c *firstUpdaterWins) lockForUpdate(b *mvcc.Branch) txnproto.Answer {
	if c.updatedSinceStart(b) {
		return txnproto.Refuse(txnproto.WriteConflict)
	}
	return c.Lock(b)
}

// OnLock fails the operation if a concurrent transaction has committed a write of the row (rule 2b).
func (c *firstUpdaterWins) OnLock(b *mvcc.Branch) txnproto.Answer {
	if c.updatedSinceStart(b) {
		return txnproto.Refuse(txnproto.WriteConflict)
	}
	b.Op.Snapshot = startSnapshot(b.Tx)
	return txnproto.Granted
}

// updatedSinceStart reports whether the row of b's operation has a version newer than its snapshot.
// FOR KEY SHARE only needs the row to exist.
func (c *firstUpdaterWins) updatedSinceStart(b *mvcc.Branch) bool {
	store, k := c.Host.Store(), b.Op.Key
	if b.Op.Strength == txnproto.ForKeyShare && store.Present(k) {
		return false
	}
	return store.Get(k).Version > startSnapshot(b.Tx)
}

var conflictParam = txnproto.Param{
	Name: "conflict", Kind: txnproto.ParamChoice, Default: "first-updater", Choices: []string{"first-updater", "first-committer"},
	Help: "winner of a write-write conflict: first-updater = writes lock their rows; first-committer = no row locks, writes are validated at commit",
}

func validatesAtCommit(p txnproto.Params) bool {
	return p.Choice(conflictParam.Name) == "first-committer"
}

// adaptToConflict returns the Protocol.Adapt of si or ssi. help is the description to use under
// first-committer-wins.
func adaptToConflict(help string) func(*txnproto.Protocol, txnproto.Params) {
	return func(p *txnproto.Protocol, params txnproto.Params) {
		twoPhaseLocking().Adapt(p, params)
		if validatesAtCommit(params) {
			p.Priorities = false // priorities only affect the choice of deadlock victims
			p.Help, p.DropReadOnly, p.WaitClauses, p.Writes = help, false, false, txnproto.WritesAtPrepare
		}
	}
}

func newSI(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	locks := rowLocks(p, deadlockParams())
	if validatesAtCommit(p) {
		c := &firstCommitterWins{}
		c.Init(h, c, locks)
		c.validator = newValidator(&c.Engine)
		return c
	}
	c := &firstUpdaterWins{}
	c.Init(h, c, locks)
	return c
}

func init() {
	mvcc.Register(txnproto.Protocol{
		Name:          "si",
		Draws:         txnproto.DrawsBegin | txnproto.DrawsCommit,
		Promise:       "snapshot",
		Anomalies:     []string{"write skew", "phantom"},
		Help:          "snapshot isolation (MVCC): a transaction reads a snapshot taken at its start; the first updater wins a write-write conflict",
		Source:        "Berenson et al. 1995 (sec. 4.2); across shards: Du, Elnikety, Zwaenepoel 2013",
		Departures:    []txnproto.Departure{firstCommitterAborts},
		ClockCommit:   true,
		FollowerReads: true,
		Params:        append(deadlockParams(), conflictParam),
		Priorities:    true,
		Adapt:         adaptToConflict("snapshot isolation (MVCC): a transaction reads a snapshot taken at its start; the first committer wins a write-write conflict"),
		DropReadOnly:  true,
		Reads:         txnproto.ReadsFinal,
		Writes:        txnproto.WritesDeferrable,
		New:           newSI,
	})
}

// firstCommitterAborts is a departure of conflict=first-committer, which alone aborts for this reason.
var firstCommitterAborts = txnproto.Departure{
	Text:    "also aborts on a conflict with a commit that may still fail",
	Cost:    func(run *txnproto.RunSummary) float64 { return run.CostOfAborts(run.Aborts[txnproto.Pending.String()]) },
	Applies: func(run *txnproto.RunSummary) bool { return run.Aborts[txnproto.Pending.String()] > 0 },
}
