package runevent

import "interleave/txnproto"

// Role is a replica's state in Raft.
type Role string

// The roles.
const (
	Down         Role = "down"
	Follower     Role = "follower"
	PreCandidate Role = "pre-candidate" // a follower that asks for pre-votes
	Candidate    Role = "candidate"
	Leader       Role = "leader" // it has won the election; see ServingBegan
)

// NoNode stands for a missing node.
const NoNode txnproto.NodeID = -1

// RoleChanged reports a replica's new role, term or vote. The term and the vote of a replica that is Down are those on
// its disk.
type RoleChanged struct {
	Replica
	Role     Role
	Term     uint64
	VotedFor txnproto.NodeID // in Term, or NoNode
}

// EntryKind is the type of a log entry.
type EntryKind string

// The kinds of entries.
const (
	EntryConfiguration EntryKind = "configuration" // the members of the group, at index 1
	EntryNoop          EntryKind = "no-op"         // carries a new leader's term, or the commit index
	EntryPrepare       EntryKind = "prepare"       // a participant's writes, before its vote
	EntryStaging       EntryKind = "staging"       // the coordinator's record under parallel commit
	EntryCommit        EntryKind = "commit"        // the decision, or a commit on one shard
	EntryFinish        EntryKind = "finish"        // a participant has carried out the commit
	EntryAbort         EntryKind = "abort"         // removes a staging record
	EntryInstall       EntryKind = "install"       // a participant's writes, after a decision in the coordinator's log
	EntryBatch         EntryKind = "batch"         // a sequencer's batch
	EntryOther         EntryKind = "record"
)

// Entry is an entry of a Raft log.
type Entry struct {
	Index, Term uint64
	Kind        EntryKind
	Txn         txnproto.TxnID // 0 if it is about no attempt
}

// EntryProposed reports that a leader starts to log a record. Unless the leader syncs in parallel, the entry is
// appended only when it is on the leader's disk, so a crash can lose it before it has an index.
type EntryProposed struct {
	Replica
	Kind EntryKind
	Txn  txnproto.TxnID
}

// EntryAppended reports that an entry is at the end of a replica's log.
type EntryAppended struct {
	Replica
	Entry Entry
}

// LogTruncated reports that a replica's log has lost the entries after Last. Its synced and committed entries then end
// at Last or earlier.
type LogTruncated struct {
	Replica
	Last    uint64
	Crashed bool // they were not synced; otherwise they conflict with the leader's
}

// SnapshotInstalled reports that a leader's snapshot has replaced a replica's log, which now ends at Last.
type SnapshotInstalled struct {
	Replica
	Last uint64
}

// LogSynced reports that a replica's log is on its disk up to Index.
type LogSynced struct {
	Replica
	Index uint64
}

// CommitAdvanced reports that a replica knows its log to be committed up to Index. Raft does not store the commit
// index, so a replica that restarts or steps down learns it again. That is reported only beyond the earlier Index.
type CommitAdvanced struct {
	Replica
	Index uint64
}

func (RoleChanged) fact()       {}
func (EntryProposed) fact()     {}
func (EntryAppended) fact()     {}
func (LogTruncated) fact()      {}
func (SnapshotInstalled) fact() {}
func (LogSynced) fact()         {}
func (CommitAdvanced) fact()    {}
