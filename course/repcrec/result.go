package repcrec

import (
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

// A Result is one test under one protocol.
type Result struct {
	Test     string // empty for a file's only test, if it has no heading
	Protocol string
	Trace    []trace.Step
	// Names has the name of each transaction that the test mentions. That of NoTxn is empty.
	Names        trace.Names
	Transactions []Outcome // oldest first
	Final        []trace.Site
	Changed      []string // the final values of the variables that were written
	Serializable bool     // the history checker's verdict
	Anomalies    []string
	Notes        []string
}

// NoTxn is the transaction of an instruction that has none, such as fail(2).
const NoTxn schedule.Txn = 0

// An Outcome is the state of a transaction after the last instruction.
type Outcome struct {
	Txn    schedule.Txn
	Status trace.Status // committed, aborted, blocked or active
	Cause  trace.Cause  // of an abort or a wait
	Text   string
}

// Title names the version of the assignment under which the test has run.
func (r *Result) Title() string {
	switch r.Protocol {
	case locking:
		return "RepCRec with strict 2PL, deadlock detection and snapshot readers"
	case lockingWaitDie:
		return "RepCRec with strict 2PL, wait-die and snapshot readers"
	default:
		return "RepCRec with SSI and first committer wins"
	}
}
