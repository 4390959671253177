package txnproto

// ReadRule selects how read-only transactions and participants commit. By default, every shard that
// a transaction has read runs Prepare, and none calls Finish before all have voted. The other rules,
// and Protocol.DropReadOnly, save messages.
//
// None of them is safe if a transaction can read from one that goes on to acquire locks, as under
// early lock release:
//
//	w1(x) r2(x) r2(y)   x and y are on different shards
//	T2 prepares         it waits for T1 at x, and releases y
//	w1(y) c1 c2         T2 has seen half of T1
type ReadRule uint8

// The rules.
const (
	// ReadsAsked calls Prepare on every shard that was read. No branch finishes before all have
	// prepared, unless DropReadOnly is set. It is safe for every protocol.
	ReadsAsked ReadRule = iota
	// ReadsTimed commits a read-only transaction in one round, in which all shards validate at the same
	// timestamp, the maximum of their Txn.ReadsAt. It is safe if Prepare validates at Txn.ReadsAt.
	ReadsTimed
	// ReadsLocked commits a single-shard read-only transaction without Prepare, at its last read,
	// which is its lock point. Multi-shard transactions follow ReadsValidated. It is safe if reads
	// hold locks and see only committed data.
	ReadsLocked
	// ReadsFinal commits a read-only transaction at its last read, without Prepare. Unless
	// Protocol.Agree is set, the read-only participants of a read-write transaction also skip the
	// commit protocol. It is safe if nothing can invalidate a read.
	ReadsFinal
	// ReadsDeclared is ReadsFinal for declared read-only transactions, and otherwise ReadsLocked. It is
	// safe if each kind of transaction meets the condition of its rule.
	ReadsDeclared
	// ReadsValidated commits a read-only transaction in one round: each branch finishes as soon as it
	// has prepared, although others may still wait in Prepare. It is safe if Prepare confirms that the
	// rows read were committed and have not changed since. It has no effect if Agree is set.
	ReadsValidated
)

// WriteRule says whether a protocol supports --write-path buffered. Under that setting, Access gets
// each Write and Delete just before Prepare, when the attempt's other branches may already have
// prepared. A Modify or Insert arrives as a ReadForUpdate and a later Write.
type WriteRule uint8

// The rules.
const (
	// WritesImmediate, the default, does not support buffered writes.
	WritesImmediate WriteRule = iota
	// WritesDeferrable allows buffered writes, although Access may block or abort them. Each shard gets
	// its writes just before Prepare, so one branch can be prepared while another still waits for a write
	// (Txn.Buffered). That is safe only if waits for a prepared branch cannot cause an undetected
	// deadlock. Wait-die and timestamp ordering meet that condition. A deadlock detector must see these
	// waits, and wound-wait needs [Wounder]. DropReadOnly is ignored in such a run, because a prepared
	// transaction may not have reached its lock point.
	WritesDeferrable
	// WritesAtPrepare allows buffered writes. It is safe if Access grants every Write and Delete without
	// looking at it. The round trip of an immediate write is then pure overhead.
	WritesAtPrepare
)
