package shardlog

import (
	"interleave/nodes/runevent"
	"interleave/txnproto"
)

// EventKind returns what the events of a run call an entry in the log of shard s.
func EventKind(e *Entry, s txnproto.ShardID) runevent.EntryKind {
	switch e.Kind {
	case EntryNoop:
		return runevent.EntryNoop
	case EntryCommit, EntryCommitAll:
		return runevent.EntryCommit
	case EntryPrepare:
		if e.Coordinator == s {
			return runevent.EntryStaging
		}
		return runevent.EntryPrepare
	case EntryFinish:
		if e.Outcome == txnproto.Aborted {
			return runevent.EntryAbort
		}
		return runevent.EntryFinish
	case EntryInstall, EntryRan:
		return runevent.EntryInstall
	case EntryBatch:
		return runevent.EntryBatch
	case EntryKeep, EntryClose:
		return runevent.EntryOther
	default:
		panic("nodes: unknown entry kind")
	}
}
