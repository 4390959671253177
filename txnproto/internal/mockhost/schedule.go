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
	Skewed   bool // timestamps come from clocks, and so in no order
	// Pipelined lets the operations of a transaction on different shards run at once.
	Pipelined bool
	// Coarse lets any two operations on a shard conflict, as they may under locks on pages.
	Coarse bool
	// Delays lets a request wait for a timer although nothing blocks it, as under a protocol that postpones or polls.
	Delays bool
	// Steps also has the programs: that of a transaction consists of its steps of the kind StepOp.
	Steps []Step
}

// A Schedule has at least minKeys keys, and at most maxKeys. Those that are drawn have at most drawnKeys.
const minKeys, drawnKeys, maxKeys = 6, 64, 256

// isAbsent reports whether a key has no row at first.
func isAbsent(k txnproto.Key) bool { return k == 3 || k == 4 }

// keys returns the number of keys.
func (s Schedule) keys() txnproto.Key {
	var needed txnproto.Key
	for _, step := range s.Steps {
		needed = max(needed, step.Op.Key+1, step.Op.End)
	}
	if needed <= minKeys {
		return minKeys
	}
	return max(needed, drawnKeys)
}

// isUndo reports whether an operation of a Schedule rolls back to a savepoint. It undoes the last Op.Value operations.
func isUndo(op txnproto.Op) bool { return op.Kind == txnproto.RollbackTo }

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
	StepTick    // the clock advances to the next timer, or by idleTick if there is none
	NumStepKinds
)

// StepKinds is a set of kinds.
type StepKinds uint32

// AllSteps has every kind.
const AllSteps StepKinds = 1<<NumStepKinds - 1

// Has reports whether the set has a kind.
func (set StepKinds) Has(kind StepKind) bool { return set&(1<<kind) != 0 }

// Without returns the set without some kinds.
func (set StepKinds) Without(kinds ...StepKind) StepKinds {
	for _, kind := range kinds {
		set &^= 1 << kind
	}
	return set
}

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

// txns returns the highest number of a transaction.
func (s Schedule) txns() (n int) {
	for _, step := range s.Steps {
		n = max(n, step.Txn)
	}
	return n
}

// isDisjoint reports whether a transaction has no reason to conflict with any other.
func (s Schedule) isDisjoint(txn int) bool {
	own, others := map[txnproto.Key]bool{}, map[txnproto.Key]bool{}
	for _, step := range s.Steps {
		switch k := step.Op.Key; {
		case step.Kind != StepOp:
		case !onlyConcernsItsRow(step.Op.Kind, k), step.Txn == txn && others[k], step.Txn != txn && own[k]:
			return false
		case step.Txn == txn:
			own[k] = true
		default:
			others[k] = true
		}
	}
	return true
}
