package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// WaitObserver hears of every wait that a controller imposed, when it is over, and of
// the keys over which attempts could not commit.
type WaitObserver interface {
	// Waited reports that an operation of txn on key waited for d.
	Waited(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key, d time.Duration)
	// WaitedForPlace reports that txn waited d from begin on at its sequencer, until its
	// epoch was over. No key, and nobody, was in its way.
	WaitedForPlace(shard txnproto.ShardID, txn txnproto.TxnID, begin event.Time, d time.Duration)
	// Conflicted reports that an attempt that asked to commit is aborted over key; one
	// on several shards may be so on each of them.
	Conflicted(shard txnproto.ShardID, txn txnproto.TxnID, key txnproto.Key)
}

// BlockObserver hears whom a transaction waits for as the wait begins; see
// txnproto.Host.Blocked. A WaitObserver hears of its end, unless the transaction is aborted
// rather than let wait.
type BlockObserver interface {
	Blocked(shard txnproto.ShardID, tx *txnproto.Info, key txnproto.Key, on []txnproto.TxnID, now event.Time)
}

// InstallRecorder hears of every version that becomes part of a shard's committed
// state, and of those that others have seen and that never do.
type InstallRecorder interface {
	// Installed hears of each version once, and in log order within a shard.
	Installed(shard txnproto.ShardID, index uint64, txn txnproto.TxnID, puts []txnproto.Put)
	// TakenBack hears of the writes of an aborted attempt that others have seen: those of
	// puts that have a version. Only protocols that expose writes have any.
	TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put)
}

// UnlockedSearchNote is the caveat for a result if SearchedUnlocked is true.
const UnlockedSearchNote = "two-phase locking searches for LIMIT … SKIP LOCKED rows without locks, " +
	"so the isolation check covers only the rows that it then locks"

// SearchedUnlocked reports whether a controller has let a search for SKIP LOCKED run without its
// usual locks. Such a search is not in the history.
func (c *Cluster) SearchedUnlocked() bool { return c.shared.SearchedUnlocked }

// InsertedAmongPurged reports whether a row may have been inserted into a range that a scan has
// omitted. The history then lacks that scan's dependency on the insert.
func (c *Cluster) InsertedAmongPurged() bool {
	return c.shared.Purges.Omitted && c.shared.Purges.Refilled
}

// WroteAcrossPurge reports whether a transaction has committed a write, although scans had omitted rows that were deleted
// after it began. The history lacks the dependencies of those scans on the deletions, which could close a cycle through it.
func (c *Cluster) WroteAcrossPurge() bool {
	// Without timestamps, a transaction's start cannot be compared with a version.
	return c.shared.Purges.Omitted && c.shared.Purges.Outlived && c.cfg.Protocol.Draws != 0
}
