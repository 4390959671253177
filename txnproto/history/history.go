package history

import (
	"cmp"
	"strconv"
)

// TxnID identifies one attempt of a transaction. Ids must be unique. Checking is faster if they are
// dense and increase in the order in which the attempts began.
type TxnID uint64

// String returns the id as explanations print it: T17.
func (t TxnID) String() string { return "T" + strconv.FormatUint(uint64(t), 10) }

// RequestID identifies a client's request across all its attempts, of which at most one may commit.
// 0 means that there is no request.
type RequestID uint64

// Key identifies a row. A scan covers a range of keys.
type Key uint64

// Version identifies a version of a key. The numeric order of a key's versions is its version order,
// and 0 is the initial state. Versions are below 2^63.
type Version uint64

// ShardID identifies the shard that answered a scan or installed versions.
type ShardID int32

// AllShards is the ShardID of a scan that covers the keys of all shards in its range. It is also the
// ShardID of an install whose shard is not specified.
const AllShards ShardID = -1

// Time is a point in virtual time, in nanoseconds since the start of the run.
type Time int64

// Read is an item read: a key and the version that was read.
type Read struct {
	Key     Key
	Version Version
}

// Scan is a predicate read of the keys Lo ≤ k < Hi. If several shards answered a scan, it is recorded as
// one Scan for each shard. Each of these covers only the keys of its shard.
type Scan struct {
	Lo, Hi Key
	// Shard is the shard that answered the scan, or AllShards if Seen covers the keys of all shards in the range.
	Shard ShardID
	// Seen lists the keys whose version was not 0, tombstones included, in key
	// order. A key in the range that is not listed was seen at version 0.
	Seen []Read
}

// Write is an installed version of a key.
type Write struct {
	Key       Key
	Version   Version
	Tombstone bool // the version is a deletion
	// Value is the value written. The checker ignores it; it is recorded only for the history file.
	Value int64
}

// WritesUnknown is the value of Commit.Writes when the number of versions is not known.
const WritesUnknown = -1

// Commit describes an attempt that committed.
type Commit struct {
	Txn        TxnID
	Request    RequestID
	Client     uint32
	Class      uint16
	Begin, End Time
	// Level is the transaction's own isolation level. If it is NoLevel, Options.Promised applies.
	Level Level
	// Writes is how many versions the attempt installs on all shards together, or
	// WritesUnknown. The checker compares it with what was installed.
	Writes int
	Reads  []Read // in program order
	Scans  []Scan
}

// Sink receives the records of a history in order of virtual time. The arguments are
// valid only during the call.
type Sink interface {
	// Commit records an attempt that committed, with what it read.
	Commit(c *Commit)
	// Abort records an attempt that aborted after it had installed versions.
	Abort(txn TxnID)
	// Install records the versions that a shard installed for txn. It may be called before or
	// after the commit or abort of txn.
	Install(txn TxnID, shard ShardID, writes []Write)
	// MarkUnfinished records that the run stopped while transactions were committing. Versions
	// of committed transactions may then be missing, and so may the outcomes of transactions
	// whose versions were installed and read. Neither is reported as an anomaly.
	MarkUnfinished()
}

func byKey(a, b Read) int { return cmp.Compare(a.Key, b.Key) }
