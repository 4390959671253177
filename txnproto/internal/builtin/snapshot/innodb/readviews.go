package innodb

import (
	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/txnproto/internal/builtin/snapshot/mvcc"
)

// readViews holds the snapshots of the transactions on one shard.
type readViews struct {
	host   txnproto.Host
	bySlot []txnViews
}

// txnViews are the read views of one transaction. A view is 0 until it is created.
type txnViews struct {
	locked      bool // an operation has taken locks instead of using a view
	started     bool
	transaction txnproto.Version // at repeatable read and serializable
	statement   txnproto.Version // at read committed; see statementView
}

func (r *readViews) of(tx *txnproto.Txn) *txnViews { return txnproto.BySlot(&r.bySlot, tx) }

// start is called before each operation. With several shards, it sets a new branch's read view to the
// transaction's start timestamp, so that all shards use the same snapshot.
func (r *readViews) start(tx *txnproto.Txn) {
	if own := r.of(tx); !own.started {
		if own.started = true; r.host.Shards() > 1 {
			own.transaction = txnproto.Version(tx.TS)
		}
	}
}

// snapshot returns the snapshot of a consistent read, and creates the read view if there is none.
func (r *readViews) snapshot(b *mvcc.Branch, level txnproto.Level) txnproto.Version {
	current := b.Op.Snapshot // the statement's snapshot, if the client has taken one
	if current == 0 || b.Op.Newest {
		current = txnproto.Version(r.host.NewestTS())
	}
	switch own := r.of(b.Tx); {
	case b.Op.Newest:
		return current
	case level <= txnproto.ReadCommitted:
		return max(current, r.statementView(b))
	default:
		if own.transaction == 0 {
			own.transaction = current
		}
		return own.transaction
	}
}

// statementView returns the read view of a locking statement at read committed, or 0. The statement's
// first consistent read creates the view, possibly after a lock wait. With several shards the result is
// always 0, because they cannot agree on a view that is created so late.
func (r *readViews) statementView(b *mvcc.Branch) txnproto.Version {
	if !b.Op.Index.Has(indexop.HasView) || r.host.Shards() > 1 {
		return 0
	}
	own := r.of(b.Tx)
	if b.Op.Index.Has(indexop.OpensView) {
		own.statement = txnproto.Version(r.host.NewestTS())
	}
	return own.statement
}

// oldest returns the oldest snapshot that may still be read on this shard, which limits purge.
func (r *readViews) oldest() txnproto.Timestamp {
	if r.host.Shards() > 1 {
		return r.host.OldestTS()
	}
	oldest := r.host.NewestTS()
	for i := range r.bySlot {
		if view := r.bySlot[i].transaction; view != 0 {
			oldest = min(oldest, txnproto.Timestamp(view))
		}
	}
	return oldest
}
