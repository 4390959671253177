package stepwise

import (
	"math/big"
	"time"

	"interleave/internal/kernel/event"
	"interleave/sim/stepwise/textbook"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// StepEvent is what happened in a step of an executed schedule.
type StepEvent string

// The events.
const (
	StepBegun      StepEvent = "begun"       // the transaction began
	StepGranted    StepEvent = "granted"     // the operation was performed
	StepWaits      StepEvent = "waits"       // the operation has blocked
	StepCommitted  StepEvent = "committed"   // the commit took effect
	StepRolledBack StepEvent = "rolled back" // by the program itself
	StepAborted    StepEvent = "aborted"     // by the protocol
	StepMarked     StepEvent = "marked"      // a savepoint was set or released, or rolled back to
	StepPlaced     StepEvent = "placed"      // the transaction has received its position in the global order
	StepComputed   StepEvent = "computed"    // a local computation
)

// Step is one event of an executed schedule. Steps are in the order in which the events happened at the controller,
// so an operation that blocks has one step for its wait and another for its result.
type Step struct {
	// Number is the operation's position in the schedule, from 1, in the first step of that operation. Later steps have
	// none, even in later attempts, so it is unique.
	Number  int          `json:"number,omitempty"`
	At      event.Time   `json:"at_ns"`       // the virtual time
	Txn     schedule.Txn `json:"transaction"` // the transaction that takes the step
	Attempt int          `json:"attempt"`     // the number of its attempt, from 1
	Op      string       `json:"op"`          // the operation as text
	Event   StepEvent    `json:"event"`       // what has happened
	// Late is set if the operation has resumed after a wait. An earlier step then has its number.
	Late bool `json:"late,omitempty"`
	// Waited is the duration of the wait, in a step that ends one.
	Waited time.Duration `json:"waited_ns,omitempty"`
	// Reads are the values that a granted operation has read.
	Reads []ItemRead `json:"reads,omitempty"`
	// Wrote is the value of a granted write, if it is a known integer.
	Wrote *int64 `json:"wrote,omitempty"`
	// Result is the value of a computation, or a written value that is not an integer.
	Result string `json:"result,omitempty"`
	// Timestamp is the timestamp of an attempt that begins, on the same scale as in "transactions".
	Timestamp uint64 `json:"timestamp,omitempty"`
	// Comparison has the timestamps that decided a wait, an abort or a skipped write.
	Comparison string         `json:"comparison,omitempty"`
	For        []schedule.Txn `json:"for,omitempty"`  // the blockers of a wait
	Over       string         `json:"over,omitempty"` // the item in conflict, or the gap after the last item
	// Place is the transaction's position in the global order, from 1, in the step that assigns it.
	Place  int    `json:"place,omitempty"`
	Reason string `json:"reason,omitempty"` // the cause of an abort
	By     string `json:"by,omitempty"`     // the transaction that has caused it, if that is known
	// Why is the mechanism behind the step, under a system such as "spanner".
	Why string `json:"why,omitempty"`
	// Skipped are the items whose writes a commit has ignored under the Thomas write rule.
	Skipped []schedule.Item `json:"skipped,omitempty"`
	// State is the protocol's state after all effects of the operation. With --explain, the last step of each operation
	// has it if it has changed.
	State []string `json:"state,omitempty"`

	op          int                  // index of the operation in the schedule, or -1
	source      *schedule.Op         // that operation; nil for a step that has none, such as a predeclared lock
	reason      txnproto.AbortReason // Reason is its name
	attempt     txnproto.TxnID
	first       uint64              // the timestamp of the transaction's first attempt, in a begin
	value       *big.Rat            // of a granted write, or of a computation
	answer      bool                // an abort that answers the operation at once
	overGap     bool                // Over is the gap after the last item, and not an item of that name
	claim       trace.Action        // what By did to Over, if it was the first committer
	by          *schedule.Txn       // By is its name
	lock        trace.Op            // the predeclared lock that Op names
	cycle       []schedule.Txn      // the deadlock that a wait closes, or that an abort breaks
	waitsBefore []schedule.WaitEdge // the waits-for graph before an abort by the protocol, with Options.State
	comparisons []trace.Comparison  // Comparison is their text
	state       *trace.State        // with Options.State
	savepoint   int                 // of a rollback to a savepoint: the index of the operation that has set it
	private     bool                // another transaction accesses the item of this write before the commit makes it visible
	unseen      []string            // why this read does not return the last write, for each item to which that applies
	wounds      []schedule.Txn      // the members of For that this lock request aborted, under wound-wait
}

// abortStep returns the step of an abort by the protocol.
func abortStep(reason txnproto.AbortReason) Step {
	return Step{Event: StepAborted, Reason: reason.String(), reason: reason}
}

// Values of ItemRead.State and schedule.ItemValue.State. They are part of the JSON format.
const (
	stateKnown   = trace.Known
	stateAbsent  = trace.Absent
	stateSkipped = trace.Skipped
)

// The values of ItemRead.From that are not transactions. They are part of the JSON format.
const (
	sourceInitial = "initial"
	sourceOwn     = tracefmt.OwnWrite
)

// endOfKeys is Step.Over for a lock on the gap after the last item.
const endOfKeys = "end"

// ItemRead is the value that a read has returned for one item.
type ItemRead struct {
	Item schedule.Item `json:"item"` // the item
	// State is "known", "fraction", "unknown", "absent", or "skipped" (by SKIP LOCKED).
	State string `json:"state"`
	Value int64  `json:"value"` // the integer, if the state is "known"
	// Fraction is a value that is not an integer.
	Fraction string `json:"fraction,omitempty"`
	// From is the writer of the value: a transaction, "initial" or "own".
	From string `json:"from"`

	from    *schedule.Txn  // nil for the initial value
	writer  int            // client, or fromInitial
	attempt txnproto.TxnID // of the writer, or 0 for the initial value
	version txnproto.Version
}

// Txn is the outcome of one transaction of an executed schedule.
type Txn struct {
	Txn schedule.Txn `json:"transaction"` // the transaction
	// Timestamp is that of its last attempt, or of its first if the protocol uses it as an age. It is
	// the declared one if the protocol uses that, and 0 if the transaction never began or runs under a
	// system that does not order transactions by age.
	Timestamp uint64 `json:"timestamp"`
	Attempts  int    `json:"attempts"`         // the number of its attempts
	Outcome   string `json:"outcome"`          // "committed", "rolled back", "aborted" or "waiting"
	Reason    string `json:"reason,omitempty"` // the reason for its abort
	// NotRun are its operations in the input that were not reached.
	NotRun []string `json:"not_run,omitempty"`

	committed       bool
	skipsAssignment bool // an operation in NotRun assigns to a variable
}

// Result is a schedule as a protocol executed it.
type Result struct {
	Protocol     string            `json:"protocol"`        // the name of the protocol
	Param        map[string]string `json:"param,omitempty"` // the parameters that were given
	Help         string            `json:"-"`
	Input        string            `json:"schedule"`     // the schedule that was submitted
	Transactions []Txn             `json:"transactions"` // the outcome of each transaction
	Steps        []Step            `json:"steps"`        // the events with their times, and with reasons and states as text
	// Trace has the same steps with typed decisions, reasons and states.
	Trace []trace.Step `json:"trace"`
	// TimestampUse is what timestamps decide under the protocol, if anything.
	TimestampUse TimestampUse `json:"timestamp_use,omitempty"`
	// Textbook is the run of textbook timestamp ordering, if the protocol is one of its variants and decides
	// differently.
	Textbook *Textbook `json:"textbook,omitempty"`
	// Stuck is set if the run has stalled: transactions are blocked, and no event can resume them.
	Stuck bool `json:"stuck"`
	// Starves is set if a transaction was aborted as the younger one although it is older, and the protocol does so again
	// and again.
	Starves bool `json:"starves,omitempty"`
	// Final are the committed values at the end.
	Final []schedule.ItemValue `json:"final_values"`
	// Executed is a single-version schedule that is view equivalent to the run. Its writes are either where they were
	// granted, or at the commits that installed them. It is nil if neither placement is view equivalent.
	Executed *schedule.Schedule `json:"-"`
	// ExecutedText is the text of a single-version schedule that is view equivalent to the run, if one was found.
	ExecutedText string `json:"executed,omitempty"`
	// Deferred is set if the writes of that schedule are at the commits.
	Deferred bool `json:"writes_at_commit,omitempty"`
	// AsWritten is set if that schedule is the one that was submitted, with its implicit commits.
	AsWritten bool `json:"-"`
	// Class is the classification of that schedule.
	Class *schedule.Classification `json:"classification,omitempty"`
	// Waits is the waits-for graph when it had the most edges.
	Waits     schedule.WaitsFor `json:"waits_for"`
	Promised  string            `json:"promised"`            // the isolation level that the protocol guarantees
	Found     string            `json:"found"`               // the level that was observed
	Kept      bool              `json:"kept"`                // whether the checker has found no anomaly that the guarantee forbids
	Anomalies [][]string        `json:"anomalies,omitempty"` // the anomalies, each with a line for each edge of its cycle
	Server    string            `json:"server,omitempty"`    // the server that the protocol models, and how to select another
	Notes     []string          `json:"notes,omitempty"`     // remarks on the run
	// AnomalyNames has the usual name of each of Anomalies, such as write skew.
	AnomalyNames []string `json:"-"`

	unwoken  []schedule.WaitEdge // if Stuck, the waits whose blockers have all ended
	schedule *schedule.Schedule
	book     *textbook.Result // nil unless textbooks have rules for the protocol
}

// AbortsOlder reports whether wait-die or wound-wait has aborted a transaction although a younger one had begun.
func (r *Result) AbortsOlder() bool {
	first := map[schedule.Txn]uint64{}
	var youngest uint64
	for i := range r.Steps {
		s := &r.Steps[i]
		if s.Event == StepBegun && s.Attempt == 1 {
			first[s.Txn], youngest = s.Timestamp, max(youngest, s.Timestamp)
		}
		if byAge := s.reason == txnproto.WaitDie || s.reason == txnproto.Wounded; byAge && first[s.Txn] < youngest {
			return true
		}
	}
	return false
}

// ScheduleText returns the schedule as it was given to Run.
func (r *Result) ScheduleText() *schedule.Schedule { return r.schedule }
