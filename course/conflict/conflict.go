// Package conflict turns a wait or an abort of a run into a textbook schedule that shows it.
//
//	attempts of a timeline ─ Find ─► candidates ─ Reproduce ─► schedule
//
// A schedule runs on one node, where a commit takes no time, so the recorded order of operations need not lead to the
// same conflict. Reproduce therefore executes each schedule, and returns only one in which the conflict does occur.
package conflict

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/timeline"
	"interleave/txnproto"
)

// Candidates are the conflicts of one timeline, the preferred one first.
type Candidates struct {
	Protocol  string
	Conflicts []Candidate
	// Selected reports that the user has selected a conflict.
	Selected bool
}

// A Candidate is a wait or an abort, with a group of transactions that may explain it. A conflict can have several
// candidates, with different groups.
type Candidate struct {
	// Txns[0] waited or aborted. If it waited, then it did so for Txns[1].
	Txns []Txn
	// Reason is the name of the reason for an abort, and "" for a wait.
	Reason string
	Waited time.Duration
	// Key is the key in conflict. It is 0 for an abort that did not record one.
	Key Key
	// KeyNames has the run's name of each Key.
	KeyNames []string
	// Assumed reports that the operations are not those of the run, which does not record them for stored procedures.
	Assumed bool
	// Substitute reports that the user has selected another conflict.
	Substitute bool
}

// A Key numbers the keys of a candidate from 1.
type Key int

// A Txn is an attempt, reduced to the keys on which it conflicts with others of its candidate.
type Txn struct {
	Client txnproto.ClientID
	// Seniority orders the transactions of a candidate by their timestamps, from 0 for the oldest.
	Seniority int
	Ops       []Op
	Aborted   bool

	Begin event.Time
	// CommitRequest is when the request to commit reached its shard, or End if there was none.
	CommitRequest event.Time
	End           event.Time
}

// An Op is an access to a row, with the time at which it reached its shard.
type Op struct {
	Access Access
	Key    Key
	At     event.Time
}

// Access is the kind of an Op.
type Access int

// The kinds of access.
const (
	noAccess Access = iota // the step does not concern one row
	read
	readForUpdate
	write
	modify // reads and writes in one step
)

func accessOf(s timeline.Step) Access {
	if s.Commit {
		return noAccess
	}
	switch s.Op {
	case txnproto.Read, txnproto.LockShared:
		return read
	case txnproto.ReadForUpdate, txnproto.LockExclusive:
		return readForUpdate
	case txnproto.Write, txnproto.Insert, txnproto.Delete:
		return write
	case txnproto.Modify:
		return modify
	case txnproto.Scan, txnproto.RollbackTo, txnproto.Sequence, txnproto.Reconnoitre, txnproto.Begin:
		return noAccess
	default:
		panic("conflict: unknown operation " + s.Op.String())
	}
}
