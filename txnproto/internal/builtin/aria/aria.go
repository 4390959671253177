package aria

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// This file has Aria's rules for one batch. The controller decides when each applies.

// txn is a transaction's branch at one shard.
type txn struct {
	tx *txnproto.Txn // nil: the entry is free
	sets
	progress
}

// sets are a transaction's read set and write set at one shard.
type sets struct {
	tid      tid
	request  txnproto.RequestID
	accesses []access
}

// access is one operation's entry in the read set, the write set, or both.
type access struct {
	span
	read, write bool
}

// tid orders the transactions of a batch. A retry keeps the age of its first attempt, so aborted
// transactions come first in their next batch, in their former order.
type tid struct {
	age     txnproto.Timestamp
	attempt txnproto.TxnID
}

func (a tid) compare(b tid) int {
	return cmp.Or(cmp.Compare(a.age, b.age), cmp.Compare(a.attempt, b.attempt))
}

// Execution phase

// accessOf returns what op adds to the read and write sets of tx. The host reads the snapshot, and
// buffers the write.
func accessOf(tx *txnproto.Txn, op *txnproto.Op) access {
	if op.Kind == txnproto.Scan {
		return access{span: span{op.Key, op.End}, read: true}
	}
	return access{rowSpan(op.Key), op.Kind.Reads() && tx.Put(op.Key) == nil, op.Kind.Writes()}
}

// readOnly reports whether t is known to write at no shard. Such a transaction is serialized at the
// start of its batch, so it needs neither reservations nor checks.
func (t *txn) readOnly() bool { return len(t.tx.Puts) == 0 && (t.tx.ReadOnly || t.tx.Alone) }

// reserve makes the read and write reservations of t. Each row keeps the smallest TID of either kind.
func reserve(table *reservations, t *sets) {
	for _, a := range t.accesses {
		if a.read {
			table.reserveRead(a.span, t.tid)
		}
		if a.write {
			table.reserveWrite(a.lo, t.tid)
		}
	}
}

// Commit phase

// dependency is a conflict with a transaction of the batch that has a smaller TID, whether or not
// that one commits.
type dependency struct {
	found bool
	key   txnproto.Key
}

// dependencies are those of one transaction at one shard.
type dependencies struct {
	waw dependency // write after write
	raw dependency // read after write: its snapshot does not include that write
	war dependency // write after read
}

// analyze finds the dependencies of t, once the whole batch has made its reservations.
func analyze(table *reservations, t *sets) (d dependencies) {
	for _, a := range t.accesses {
		if a.read && !d.raw.found {
			d.raw = table.earlierWriter(a.span, t.tid)
		}
		if a.write && !d.waw.found {
			d.waw = table.earlierWriter(a.span, t.tid)
		}
		if a.write && !d.war.found {
			d.war = table.earlierReader(a.lo, t.tid)
		}
	}
	return d
}

// decide is the commit rule. Without reordering, a transaction commits if it has neither a WAW nor a
// RAW dependency, and the batch is serialized in TID order. With reordering, one that has a RAW
// dependency is serialized before that writer, which is safe unless it also has a WAR dependency.
func (d *dependencies) decide(reordering bool) txnproto.Answer {
	switch {
	case d.waw.found:
		return txnproto.AbortOver(abortWAW, d.waw.key)
	case d.raw.found && !reordering:
		return txnproto.AbortOver(abortRAW, d.raw.key)
	case d.raw.found && d.war.found:
		return txnproto.AbortOver(abortRAWAndWAR, d.raw.key)
	default:
		return txnproto.Granted
	}
}

// The elements of a vote. A transaction can have its RAW dependency at one shard, and its WAR
// dependency at another.
const voteRAW, voteWAR = 0, 1

func (d *dependencies) vote() (v txnproto.Vote) {
	if d.raw.found {
		v[voteRAW] = 1
	}
	if d.war.found {
		v[voteWAR] = 1
	}
	return v
}

// mergeDependencies merges the votes of all shards, and aborts a transaction that has both a RAW and a
// WAR dependency.
func mergeDependencies(sum, vote txnproto.Vote) (txnproto.Vote, txnproto.AbortReason) {
	sum[voteRAW] |= vote[voteRAW]
	sum[voteWAR] |= vote[voteWAR]
	if sum[voteRAW] != 0 && sum[voteWAR] != 0 {
		return sum, abortRAWAndWAR
	}
	return sum, txnproto.NoReason
}

// Fallback phase

// rerun is a transaction that has aborted in the commit phase. Its read and write sets are known from
// the execution phase, so it can run again as in Calvin.
type rerun struct {
	sets
	branch *txn          // the client's retry, once it has reached this shard
	turn   txnproto.Turn // when the single-threaded lock manager has processed its requests
	lockRequest
}

// scheduleReruns requests the locks of each rerun, in TID order. Each waits only for smaller TIDs, at
// every shard, so there is no deadlock.
func scheduleReruns(host txnproto.Host, reruns []*rerun) {
	slices.SortFunc(reruns, func(a, b *rerun) int { return a.tid.compare(b.tid) })
	var locks lockQueues
	for _, r := range reruns {
		r.turn = host.InTurn(len(r.accesses))
		for _, a := range r.accesses {
			if a.write {
				locks.requestExclusive(r, a.lo)
			} else {
				locks.requestShared(r, a.span)
			}
		}
	}
}

// covers reports whether r has locked what a needs. If not, its read or write set has changed: it
// aborts, and joins the next batch.
func (r *rerun) covers(a access) bool {
	return slices.ContainsFunc(r.accesses, func(locked access) bool {
		return locked.lo <= a.lo && a.hi <= locked.hi && (locked.write || !a.write)
	})
}
