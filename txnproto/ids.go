package txnproto

import "strconv"

// TxnID identifies one attempt of a transaction. IDs are consecutive in start order over the whole
// run; 0 means no transaction.
type TxnID uint64

// String returns the id as reports print it: T17.
func (t TxnID) String() string { return "T" + strconv.FormatUint(uint64(t), 10) }

// RequestID identifies a logical transaction across all its attempts. IDs are consecutive from 1 in
// order of arrival.
type RequestID uint64

// ClientID identifies a client session, which runs one attempt at a time. Numbered from 0.
type ClientID int32

// ClassID identifies a transaction class of the workload, such as short or audit. Numbered from 0.
type ClassID uint8

// NodeID identifies a server. Numbered from 0.
type NodeID int32

// String returns the node's name: n1 for node 0.
func (n NodeID) String() string { return "n" + strconv.Itoa(int(n)+1) }

// ShardID identifies a partition of the keys, with its own replicated log. Numbered from 0.
type ShardID int32

// String returns the shard's name: s1 for shard 0.
func (s ShardID) String() string { return "s" + strconv.Itoa(int(s)+1) }

// Timestamp orders transactions: a smaller one is older. Timestamps are unique in a run and below
// 2^63. Protocol.Draws says when they are allocated.
type Timestamp uint64

// Key identifies a row. Keys are totally ordered, and a scan covers an interval of them.
type Key uint64

// Value is the content of a row. Its simulated size in messages and on disk is Workload.ValueBytes.
type Value int64

// Version orders the versions of one key. 0 is the initial state of the database. See [Versioning].
type Version uint64
