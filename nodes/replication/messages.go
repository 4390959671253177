package replication

import (
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// The sizes and keys of messages, which Raft and its model share. The network derives a message's
// latency from its key and its link.

const (
	appendHeaderBytes  = 96 // the size of a message without entries
	internalEntryBytes = 24 // the size of a library-internal entry, on disk and in messages
	varBytes           = 32 // the size of a term or a vote on disk
)

// rowsOf returns the number of rows that e carries.
func rowsOf(e *shardlog.Entry) int { return len(e.Puts) + len(e.Remote) }

// callKind is the type of an RPC. Calls that one input causes to one peer are sent in this order.
type callKind uint8

const (
	callVote callKind = iota
	callPreVote
	callTimeoutNow
	callAppend
	callSnapshot
)

// callKey returns the key of a request that follows repeats equal ones. That of its response is one more.
func callKey(shard txnproto.ShardID, kind callKind, term, index, repeats uint64) uint64 {
	return rng.Hash(rng.Hash(rng.Hash(uint64(shard)<<8|uint64(kind), term), index), repeats)
}

type packetKind uint8

const (
	packetRequest packetKind = iota
	packetResponse
	packetHeartbeat
	packetHeartbeatReply
	packetPreVote
	packetPreVoteReply
	packetChunk // of a snapshot
	packetTimeoutNow
)

// datagramKey returns the key of a heartbeat or a pre-vote. sender counts the replicas of all shards.
func datagramKey(sender int, kind packetKind, now event.Time) uint64 {
	return rng.Hash(uint64(sender)<<8|uint64(kind), uint64(now))
}
