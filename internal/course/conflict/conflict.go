// Package conflict turns a wait or an abort of a run into a textbook schedule that shows it.
//
// There are two steps, because the web UI takes them in different builds of the simulator:
//
//	attempts of a timeline ─ Find ─► candidates ─ Reproduce ─► schedule
//
// A schedule runs on one node, where a commit takes no time, so the recorded order of operations need not lead to the
// same conflict. Reproduce therefore executes each schedule, and returns only one in which the conflict does occur.
package conflict

import (
	"time"

	"interleave/reports/timeline"
	"interleave/sim/event"
	"interleave/txnproto"
)

// Candidates are the conflicts of one timeline, the preferred one first.
type Candidates struct {
	Protocol  string      `json:"protocol"`
	Conflicts []Candidate `json:"conflicts"`
	// Selected reports that the user has selected a conflict.
	Selected bool `json:"selected"`
}

// A Candidate is a wait or an abort, with a group of transactions that may explain it. A conflict can have several
// candidates, with different groups.
type Candidate struct {
	// Txns[0] waited or aborted. If it waited, then it did so for Txns[1].
	Txns []Txn `json:"txns"`
	// Reason is the name of the reason for an abort, and "" for a wait.
	Reason string        `json:"reason"`
	Waited time.Duration `json:"waited"`
	// Key is the key in conflict. It is 0 for an abort that did not record one.
	Key Key `json:"key"`
	// KeyNames has the run's name of each Key.
	KeyNames []string `json:"keyNames"`
	// Assumed reports that the operations are not those of the run, which does not record them for stored procedures.
	Assumed bool `json:"assumed"`
	// Substitute reports that the user has selected another conflict.
	Substitute bool `json:"substitute"`
}

// A Key numbers the keys of a candidate from 1. The keys of a run are too large for JavaScript.
type Key int

// A Txn is an attempt, reduced to the keys on which it conflicts with others of its candidate.
type Txn struct {
	Client txnproto.ClientID `json:"client"`
	// Seniority orders the transactions of a candidate by their timestamps, from 0 for the oldest.
	Seniority int  `json:"seniority"`
	Ops       []Op `json:"ops"`
	Aborted   bool `json:"aborted"`

	Begin event.Time `json:"begin"`
	// CommitRequest is when the request to commit reached its shard, or End if there was none.
	CommitRequest event.Time `json:"commitRequest"`
	End           event.Time `json:"end"`
}

// An Op is an access to a row, with the time at which it reached its shard.
type Op struct {
	Access Access     `json:"access"`
	Key    Key        `json:"key"`
	At     event.Time `json:"at"`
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
