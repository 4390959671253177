package host

import (
	"fmt"
	"slices"

	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// commitLog translates between a commit protocol's records and the shard's log entries. It
// implements commit.Log and commit.State.
type commitLog struct{ h *Host }

// entryKinds is indexed by commit.Effect.
var entryKinds = [...]shardlog.EntryKind{
	commit.Stage: shardlog.EntryPrepare, commit.Finish: shardlog.EntryFinish, commit.Commit: shardlog.EntryCommit,
	commit.Install: shardlog.EntryInstall, commit.Keep: shardlog.EntryKeep,
}

// effects is indexed by the kind of entry.
var effects = [...]commit.Effect{
	shardlog.EntryPrepare: commit.Stage, shardlog.EntryFinish: commit.Finish, shardlog.EntryCommit: commit.Commit, shardlog.EntryCommitAll: commit.Commit,
	shardlog.EntryInstall: commit.Install, shardlog.EntryKeep: commit.Keep,
}

// EffectOf returns the effect of the records that an entry of kind k holds, or 0.
func EffectOf(k shardlog.EntryKind) commit.Effect {
	if int(k) >= len(effects) {
		return 0
	}
	return effects[k]
}

func (l *commitLog) entry(r *commit.Record) *shardlog.Entry {
	h := l.h
	h.c.commit.checkRecord(r)
	e := h.proposer.newEntry(entryKinds[r.Effect], &r.Tx)
	e.Outcome, e.Coordinator, e.Extends = r.Outcome, r.Coordinator, r.Extends
	e.Puts = append(e.Puts, r.Puts...)
	if r.Effect == commit.Install && (h.node.Data != nil || h.c.cfg.ChargeInstalls) {
		if b := h.branches.of(&r.Tx); !b.alive() || len(b.tx.Puts) == 0 { // else the branch is charged
			h.cpu.chargeInstall(&r.Tx, r.Puts)
		}
	}
	if len(r.Shards) > 0 {
		e.Participants = append(e.Participants, r.Shards...)
	}
	if len(r.Data)+len(r.Guards) > 0 {
		e.Data, e.Guards = append(e.Data, r.Data...), append(e.Guards, r.Guards...)
	}
	for _, puts := range r.Remote {
		e.Kind = shardlog.EntryCommitAll
		e.Remote, e.Remotes = append(e.Remote, puts...), append(e.Remotes, int32(len(puts)))
	}
	return e
}

// Append implements commit.Log.
func (l *commitLog) Append(r *commit.Record) {
	e := l.entry(r)
	if r.Unforced {
		l.h.proposer.proposeUnforced(e, r.MaxDelay)
		return
	}
	if co := l.h.coordinations.awaitedByClient(e.Txn); co != nil {
		co.latency.onAppend(l.h)
	}
	l.h.proposer.propose(e)
}

// Apply implements commit.Log.
func (l *commitLog) Apply(r *commit.Record) {
	if r.Effect != commit.Install && (r.Effect != commit.Finish || r.Outcome != txnproto.Committed) {
		panic(l.h.c.commit.misuse(&r.Tx, "Apply needs an Install record, or a Finish with the outcome committed; use Append"))
	}
	if r.Effect == commit.Finish && l.h.machine.Prepared.Get(r.Tx.ID) == nil {
		if b := l.h.branches.of(&r.Tx); b.alive() && len(b.tx.Puts) > 0 {
			panic(l.h.c.commit.misuse(&r.Tx, "Apply of a Finish without a durable Stage record would lose the writes"))
		}
	}
	e := l.entry(r)
	if l.h.machine.RunAhead(e); r.Unforced {
		l.h.proposer.proposeUnforced(e, r.MaxDelay)
	} else {
		l.h.proposer.propose(e)
	}
}

// Forget implements commit.Log.
func (l *commitLog) Forget(txn txnproto.TxnID) { l.h.proposer.forgetLater(txn) }

// onApplied accounts for a record's log write and reports it to the role.
func (l *commitLog) onApplied(a *shardlog.Applied) {
	h, e, r := l.h, a.Entry, &l.h.c.commit.logged
	shardlog.CopyInfo(e, &r.Tx)
	r.Effect, r.Outcome, r.Coordinator, r.Data = effects[e.Kind], e.Outcome, e.Coordinator, e.Data
	if co := h.coordinations.awaitedByClient(e.Txn); co != nil {
		co.latency.onLogged(h, a)
	}
	if len(e.Guards) > 0 && e.Outcome == txnproto.Aborted {
		l.Holds(e.Txn, e.Guards) // reports the conflict
	}
	switch b := h.branches.of(&r.Tx); {
	case b.alive():
		b.disk += a.DiskShare
	case r.Effect == commit.Commit && r.Outcome != txnproto.Aborted || r.Outcome == txnproto.Committed:
		h.node.Work.UsefulDisk += a.DiskShare
	case r.Effect != commit.Stage:
		h.node.Work.WastedDisk += a.DiskShare
	}
	h.role.Logged(r)
}

// kept returns the table of the records with an effect.
func (l *commitLog) kept(e commit.Effect) *shardlog.TxnTable[shardlog.Record] {
	switch m := l.h.machine; e {
	case commit.Stage:
		return &m.Prepared
	case commit.Commit:
		return &m.Decided
	case commit.Keep:
		return &m.Kept
	default:
		panic(fmt.Sprintf("nodes: commit protocol %s: only Stage, Commit and Keep records are kept", l.h.c.commit.Name))
	}
}

// Records implements commit.State.
func (l *commitLog) Records(e commit.Effect) []commit.Record {
	records := slices.Grow([]commit.Record(nil), l.kept(e).Len())
	for _, r := range shardlog.ByTxn(l.kept(e)) {
		records = append(records, keptRecord(e, r))
	}
	return records
}

// Record implements commit.State.
func (l *commitLog) Record(e commit.Effect, txn txnproto.TxnID) (commit.Record, bool) {
	if r := l.kept(e).Get(txn); r != nil {
		return keptRecord(e, r), true
	}
	return commit.Record{}, false
}

func keptRecord(e commit.Effect, r *shardlog.Record) commit.Record {
	return commit.Record{
		Effect: e, Outcome: r.Outcome, Tx: r.Info, Coordinator: r.Coordinator,
		Shards: r.Participants, Puts: r.Puts, Remote: r.RemotePuts(), Data: r.Data(),
	}
}

// Committed implements commit.State.
func (l *commitLog) Committed(tx *txnproto.Info) bool {
	return l.h.machine.Committed(tx.Client, tx.Request, tx.ID)
}

// Holds implements commit.State.
func (l *commitLog) Holds(txn txnproto.TxnID, guards []commit.Guard) bool {
	key, violated := l.h.machine.Violation(guards)
	if waits := l.h.c.cfg.Waits; violated && waits != nil {
		waits.Conflicted(l.h.shard, txn, key)
	}
	return !violated
}

// Installed implements commit.State.
func (l *commitLog) Installed(tx *txnproto.Info) bool {
	return l.h.machine.HasCarried(tx.Client, tx.ID)
}

// Watermark implements commit.State.
func (l *commitLog) Watermark() txnproto.Version { return storage.Watermark(l.h.machine.Store) }

// Applying implements commit.State.
func (l *commitLog) Applying(txn txnproto.TxnID) bool { return l.h.machine.Ahead.Get(txn) != nil }
