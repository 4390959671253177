package stepwise

import (
	"math/big"
	"time"

	"interleave/internal/course/render/tracefmt"
	"interleave/internal/course/run/textbook"
	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
	"interleave/sim/event"
	"interleave/txnproto"
)

// StepEvent is what happened in a step of an executed schedule.
type StepEvent string

// The events.
const (
	StepBegun      StepEvent = "begun"       // the transaction began
	StepGranted    StepEvent = "granted"     // the operation was done
	StepWaits      StepEvent = "waits"       // it has to wait
	StepCommitted  StepEvent = "committed"   // the commit took effect
	StepRolledBack StepEvent = "rolled back" // by the program itself
	StepAborted    StepEvent = "aborted"     // by the protocol
	StepMarked     StepEvent = "marked"      // a savepoint was set or released, or rolled back to
	StepPlaced     StepEvent = "placed"      // it has got its place in the global order
	StepComputed   StepEvent = "computed"    // a local computation
)

// Step is one step of an executed schedule, in the order of what happened at the
// controller.
type Step struct {
	// Number is the operation's place in the schedule, from 1, when the step is what came
	// of its being submitted for the first time; 0 for what came later, further attempts
	// included, or is no operation of the schedule. So no two steps have the same.
	Number  int          `json:"number,omitempty"`
	At      event.Time   `json:"at_ns"`
	Txn     schedule.Txn `json:"transaction"`
	Attempt int          `json:"attempt"`
	Op      string       `json:"op"`
	Event   StepEvent    `json:"event"`
	// Late says that the operation had waited: its Number is in an earlier step.
	Late bool `json:"late,omitempty"`
	// Waited is for how long, in a step that ends a wait.
	Waited time.Duration `json:"waited_ns,omitempty"`
	// Reads is what a granted operation found.
	Reads []ItemRead `json:"reads,omitempty"`
	// Wrote is what a granted write leaves, when the schedule says.
	Wrote *int64 `json:"wrote,omitempty"`
	// Result is the value of a computation, or a written value that is not an integer.
	Result string `json:"result,omitempty"`
	// Timestamp is the attempt's, in a begin; see Txn.Timestamp.
	Timestamp uint64 `json:"timestamp,omitempty"`
	// Comparison gives the timestamps that decided a wait, an abort or a skipped write.
	Comparison string `json:"comparison,omitempty"`
	// For and Over say on whom a wait is, and for what: an item, or a range's end.
	For  []schedule.Txn `json:"for,omitempty"`
	Over string         `json:"over,omitempty"`
	// Place is its number in the global order, from 1, in a step that gives it.
	Place int `json:"place,omitempty"`
	// Reason is why it was aborted, By in whose favour, where one asked for it.
	Reason string `json:"reason,omitempty"`
	By     string `json:"by,omitempty"`
	// Why names the mechanism behind the step, under a system such as spanner.
	Why string `json:"why,omitempty"`
	// Skipped are the items whose writes a commit left out, by Thomas's rule.
	Skipped []schedule.Item `json:"skipped,omitempty"`
	// State is the controller's after everything that the operation set going, with
	// Options.Explain, at the last step of each operation.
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

// ItemRead is what a read found of an item.
type ItemRead struct {
	Item schedule.Item `json:"item"`
	// State is known, fraction, unknown, absent, or skipped (SKIP LOCKED).
	State string `json:"state"`
	Value int64  `json:"value"`
	// Fraction is a value that is not an integer.
	Fraction string `json:"fraction,omitempty"`
	// From is who wrote what was read: a transaction, or "initial", or "own".
	From string `json:"from"`

	from    *schedule.Txn  // nil for the initial value
	writer  int            // client, or fromInitial
	attempt txnproto.TxnID // of the writer; 0: none
}

// Txn is how a transaction of an executed schedule fared.
type Txn struct {
	Txn schedule.Txn `json:"transaction"`
	// Timestamp is that of its last attempt, or of its first if the protocol uses it as an age. It is
	// the declared one if the protocol uses that, and 0 if the transaction never began or runs under a
	// system that does not order transactions by age.
	Timestamp uint64 `json:"timestamp"`
	Attempts  int    `json:"attempts"`
	Outcome   string `json:"outcome"` // committed, rolled back, aborted, waiting
	Reason    string `json:"reason,omitempty"`
	// NotRun are its operations in the input that were not reached.
	NotRun []string `json:"not_run,omitempty"`

	committed       bool
	skipsAssignment bool // an operation in NotRun assigns to a variable
}

// Result is a schedule as a protocol executed it.
type Result struct {
	Protocol     string            `json:"protocol"`
	Param        map[string]string `json:"param,omitempty"`
	Help         string            `json:"-"`
	Input        string            `json:"schedule"`
	Transactions []Txn             `json:"transactions"`
	Steps        []Step            `json:"steps"`
	// Trace has the same steps with typed decisions, reasons and states; see docs/reference/schedule-json.md.
	Trace []trace.Step `json:"trace"`
	// TimestampUse is what timestamps decide under the protocol: order, age, victim or nothing.
	TimestampUse TimestampUse `json:"timestamp_use,omitempty"`
	// Textbook is the run of textbook timestamp ordering, if the protocol is one of its variants
	// and Steps differ from it.
	Textbook *Textbook `json:"textbook,omitempty"`
	// Stuck says that transactions wait and nothing is left to happen.
	Stuck bool `json:"stuck"`
	// Final are the committed values at the end.
	Final []schedule.ItemValue `json:"final_values"`
	// Executed is what was done, as a schedule with one version of each item; writes stand
	// where they were granted or, where only that agrees with what was read, at the
	// commit that installed them. Nil when reads went to older versions than any such
	// order explains.
	Executed *schedule.Schedule `json:"-"`
	// ExecutedText is Executed in text.
	ExecutedText string `json:"executed,omitempty"`
	// Deferred says that the writes of Executed stand at the commits.
	Deferred bool `json:"writes_at_commit,omitempty"`
	// Class is Executed classified.
	Class *schedule.Classification `json:"classification,omitempty"`
	// Waits is the waits-for graph when it had the most edges.
	Waits schedule.WaitsFor `json:"waits_for"`
	// Promised and Found are isolation levels; Kept says that the promised one was kept,
	// judged from the versions that were read and written.
	Promised  string     `json:"promised"`
	Found     string     `json:"found"`
	Kept      bool       `json:"kept"`
	Anomalies [][]string `json:"anomalies,omitempty"` // each with its cycle, a line an edge
	Server    string     `json:"server,omitempty"`    // that the protocol models, and how to select another
	Notes     []string   `json:"notes,omitempty"`
	// AnomalyNames has the usual name of each of Anomalies, such as write skew.
	// It is part of the simulator's implementation.
	AnomalyNames []string `json:"-"`

	unwoken  []schedule.WaitEdge // if Stuck, the waits whose blockers have all ended
	schedule *schedule.Schedule
	book     *textbook.Result // nil unless textbooks have rules for the protocol
}

// ScheduleText returns the schedule as it was given to Run.
func (r *Result) ScheduleText() *schedule.Schedule { return r.schedule }
