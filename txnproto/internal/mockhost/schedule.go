package mockhost

import (
	"slices"

	"interleave/txnproto"
)

// A Schedule is a run on a cluster in which every freedom of the engine is a step of its own. It is plain data, so it
// can be drawn at random, shrunk, printed and read again. See Execution.
type Schedule struct {
	Shards   int
	Buffered bool // writes are sent with the prepare
	ReadOnly bool // programs that only read declare so
	// Steps also has the programs: that of a transaction consists of its steps of the kind StepOp.
	Steps []Step
}

// ScheduleKeys is the number of keys in a Schedule. Those from presentKeys on have no row at first.
const ScheduleKeys, presentKeys = 6, 4

// StepKind is what happens in a Step.
type StepKind uint8

// The kinds. Those up to StepAbort are the textbook's, and those up to StepFinish concern one transaction.
const (
	StepOp      StepKind = iota // the next operation arrives; one may do so even after its attempt has aborted
	StepBegin                   // the attempt draws its timestamp, which it otherwise does at its first operation
	StepCommit                  // all remaining steps of the commit, as far as none waits
	StepAbort                   // StepAbandon, and StepFinish on all shards
	StepRetry                   // StepBegin, for the next attempt of an aborted one
	StepAbandon                 // the client or the coordinator gives up, which no shard knows yet
	StepDecide                  // the coordinator has all votes
	StepFlush                   // the next buffered write reaches the shard's controller
	StepPrepare
	StepInstall // the writes on the shard become readable
	StepFinish
	StepLeader  // the shard gets a new leader
	StepDeliver // the next message from the shard to another arrives
	StepTick    // the clock advances to the next timer
	NumStepKinds
)

// A Step is one event of a Schedule.
type Step struct {
	Kind      StepKind
	Txn       int // from 1, or 0 for none
	Earlier   int // the transaction that a StepRetry retries
	Shard, To txnproto.ShardID
	Op        txnproto.Op
}

// Has reports whether the schedule has a step of a kind.
func (s Schedule) Has(kind StepKind) bool {
	return slices.ContainsFunc(s.Steps, func(step Step) bool { return step.Kind == kind })
}

// renumbered numbers the transactions in the order of their first steps, as the driver does.
func (s Schedule) renumbered() Schedule {
	numbers := map[int]int{0: 0}
	s.Steps = slices.Clone(s.Steps)
	for i := range s.Steps {
		step := &s.Steps[i]
		if _, ok := numbers[step.Txn]; !ok {
			numbers[step.Txn] = len(numbers)
		}
		step.Txn, step.Earlier = numbers[step.Txn], numbers[step.Earlier]
	}
	return s
}
