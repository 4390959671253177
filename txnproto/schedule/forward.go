// Package schedule parses schedules in the notations of the textbooks, and classifies them: serial,
// serializable, recoverable, producible by locking or by timestamps, and which anomalies they show.
//
//	s, err := schedule.Parse("r1(x) w2(x) w1(x) c1 c2")
//	c := schedule.Classify(s, schedule.Options{})
//	fmt.Println(c.Finding(schedule.ViewSerializable).Holds)
//
// The types are aliases. [interleave/internal/course/schedule] documents their fields and methods, and the
// model behind the findings.
package schedule

import (
	"math/big"

	"interleave/internal/course/schedule"
	"interleave/internal/course/schedule/notation"
)

// Classify says what a schedule is, taken as it stands: see the package comment for
// the model. It panics on a schedule that New or Parse would refuse.
func Classify(s *Schedule, opt Options) *Classification { return schedule.Classify(s, opt) }

// ParseExercise is [Parse] with the further notations of docs/reference/schedules.md:
// transactions that are named by letters, lock requests and validation steps. A text that Parse accepts has the same
// meaning here.
//
// A lock or validation exercise is not a Schedule. For one, only the second result is set, in the
// internal form that simulate schedule runs. Otherwise that result is nil.
func ParseExercise(text string) (*Schedule, *notation.Exercise, error) {
	return schedule.ParseExercise(text)
}

// ParseSource is like [ParseExercise], and also returns the place of each of the schedule's operations in the text.
func ParseSource(text string) (*Schedule, *notation.Exercise, []notation.Span, error) {
	return schedule.ParseSource(text)
}

// Parse reads a schedule in the notation of docs/reference/schedules.md, which [Schedule.String] also
// produces. The error is a *SyntaxError that points at the first token that does not fit.
//
// # Alternative notations
//
// Typographic spaces, minus signs and mathematical italics are accepted, and so are these forms:
//
//	brackets, subscripts   r1[x]  r1x  r₁(x)  r_1(x)  r_{1}(x)  r 1 (x)  R 1 x
//	full words             st1  read1(x)  commit1  com1  co1  ab1  savepoint1(p)  rollback1(p)  release1(p)
//	named transaction      R(T1,x)  W(T1,x,5)  T1 READ x  T1,R,x  begin(T1)  COMMIT T1
//	transaction prefix     T1: R(A), W(A) T2: R(A)    Transaction 1: R(A)
//	named schedule         S: r1(x)    S 3: r1(x)    S = <r1(x)>    Schedule 1: r1(x)
//	steps numbered from 1  1. r1(x) 2. w2(x)    (1) r1(x)    one per line, t1: r2(x)
//	LaTeX                  $r_1(x)\, w_{2}[x]$, font commands, tabular
//	Markdown               backquotes, **, <br>
//	headers (ignored)      Transactions: T1, T2    Items: x, y    TRANS:  DATA:  bare counts and lists
//	definitions            T1: r(x) w(x) above a line S: …; only their values and computations are used
//
// # Ambiguous input
//
//   - Without brackets, the item is the longest name: r1xc1 reads xc1. r1xr2y is rejected.
//   - An initial value needs its =. "A 100" and A100 are rejected if A is an item.
//   - Explicit locks, such as X1(A), sl1(A) and lock-S(A), are read only by [ParseExercise]. A savepoint
//     s1(A) that is followed by an access to A looks like a shared lock. It is rejected if it is unused, or
//     released before any write; write sp1(A).
//   - An operation has one item. w1(A,B) is rejected if B is an item; write w1(A=B) or two writes.
//   - Numbered lines that each interleave several transactions may be separate exercises, and are rejected.
//   - --> before an operation is an arrow, and -- between bars is an empty cell. Other dashes that could hide
//     operations are rejected.
//
// # Tables
//
// These layouts and headers are recognized:
//
//	column per transaction       T1, Transaction 1, Txn T1; Transaction A and TA are T1, and B is T2
//	step numbers or times first  Time | T1 | T2 above rows 1 or t1
//	values or remarks last       T1 | T2 | A | B; numbers above the first operation are initial values,
//	                             and the rest is ignored
//	row per transaction          time | t1 | t2, or time | 1 | 2, above rows T1 and T2
//	one column of operations     Step | Transaction | Operation
//
// Step numbers must increase. Transactions may share a row only if all but one merely begin or compute.
// Tabs separate cells if the rows have as many cells as the first, as when they are copied from a spreadsheet.
// A table is rejected if the order or transaction of an operation is ambiguous: for
// example, "T1: r(x) w(x)" directly above "T2: r(x) w(x)", or a column table that has lost all its indentation.
// Lines that do not form a table are read in sequence.
//
// # Timestamps
//
// Missing, equal and contradictory timestamps are rejected. They are declared in these ways:
//
//	anywhere                        TS(T1)=3  ts(1) = 3  timestamp(T1)=3  T1 (TS=3)  Timestamps: T1=3, T2=8
//	before the first read or write  TS1=3  T1=3  T1: 3  T1(3)
//	in a table                      a row of numbers directly below the transactions' names
//	order only, numbered from 1     TS(T2) < TS(T1)    T2 < T1
//	transaction numbers             TS(Ti)=i
//
// T1=3 is an initial value after init, or if the schedule accesses items with such names. RTS(A)=7 and
// WTS(A)=5, before the first access, are the initial timestamps of an item. Unless other timestamps are
// declared, those of the transactions are then their numbers. If all initial timestamps are 0, start events
// such as b1 take precedence over the numbers.
//
// # Computations
//
// A computation belongs to its column, row, "T1:" prefix or "(T1)" suffix. In "r1(A) A := A-50 w1(A)" it
// belongs to the transaction that has its operands, uses its result and is next to it. If that is ambiguous,
// it is rejected. The canonical forms have a transaction number: let1(A=A-50), let1(t=r(A)) and display1(A).
func Parse(text string) (*Schedule, error) { return schedule.Parse(text) }

// JoinTxns returns the names of transactions with sep between them: T1 → T2 → T1.
func JoinTxns(txns []Txn, sep string) string { return schedule.JoinTxns(txns, sep) }

// CompareItems orders items as ranges take them: runs of digits by their number,
// all else by bytes, so that x9 comes before x10. It is zero only for equal items.
func CompareItems(a, b Item) int { return schedule.CompareItems(a, b) }

// ShortName is an operation's text without the number of its transaction, as it stands
// in the transaction's own column: r(x) for r1(x), commit for c1. Text that is no
// operation of t comes back as it is.
func ShortName(op string, t Txn) string { return schedule.ShortName(op, t) }

// New makes a schedule of operations, such as those a protocol has executed.
// The error is an *OpError: an operation of a transaction that has ended, a begin
// that is not the first, an unknown savepoint, a name no item can have, times that
// go back, or a bound that is passed.
func New(initial []Initial, ops []Op) (*Schedule, error) { return schedule.New(initial, ops) }

// NewItemValue describes an item that exists and has a value of a [Workspace].
func NewItemValue(item Item, v *big.Rat) ItemValue { return schedule.NewItemValue(item, v) }

// NewWaitsFor returns the graph of the given edges.
func NewWaitsFor(edges []WaitEdge) WaitsFor { return schedule.NewWaitsFor(edges) }

// Code names an anomaly or phenomenon.
type Code = schedule.Code

// The codes of Berenson, Bernstein, Gray, Melton, O'Neil and O'Neil, "A critique of
// ANSI SQL isolation levels", SIGMOD 1995: A where something has gone wrong, P for the
// broad reading that a lock would have to prevent; and of Adya, Liskov and O'Neil,
// "Generalized isolation level definitions", ICDE 2000.
const (
	P0      = schedule.P0      // dirty write
	P1      = schedule.P1      // dirty read, broad: the writer has not ended
	A1      = schedule.A1      // dirty read: what was read is undone later
	A2      = schedule.A2      // non-repeatable read
	A3      = schedule.A3      // phantom
	P4      = schedule.P4      // lost update
	A5A     = schedule.A5A     // read skew
	A5B     = schedule.A5B     // write skew
	P2      = schedule.P2      // fuzzy read, broad
	P3      = schedule.P3      // phantom, broad
	G0      = schedule.G0      // cycle of ww
	G1a     = schedule.G1a     // aborted read
	G1b     = schedule.G1b     // intermediate read
	G1c     = schedule.G1c     // cycle of ww and wr with a wr
	GSingle = schedule.GSingle // cycle with one rw
	G2Item  = schedule.G2Item  // cycle with several rw, on items
	G2      = schedule.G2      // the same with a predicate rw
)

// Group tells anomalies from phenomena in the broad sense and from Adya's.
type Group = schedule.Group

// The groups.
const (
	Named = schedule.Named // the anomalies by their usual names
	Broad = schedule.Broad // what locks would have to prevent, harm done or not
	Adya  = schedule.Adya  // cycles and reads in Adya's terms
)

// Anomaly is one finding, with the operations that make it.
type Anomaly = schedule.Anomaly

// Options say how a schedule is classified. The zero value serves.
type Options = schedule.Options

// Classification is what Classify found. Its field names in JSON are stable.
type Classification = schedule.Classification

// TxnStatus is a transaction and how it ended.
type TxnStatus = schedule.TxnStatus

// Expr is a sum of terms.
type Expr = schedule.Expr

// Term is a variable, a number or a product, added or subtracted. It is a number if it has
// neither Item nor Product.
type Term = schedule.Term

// Product is a product or a quotient. With one factor, it is a sum in parentheses.
type Product = schedule.Product

// Factor is one operand of a product.
type Factor = schedule.Factor

// Truth is the answer to one question about a schedule.
type Truth = schedule.Truth

// The answers.
const (
	No      = schedule.No
	Yes     = schedule.Yes
	Unknown = schedule.Unknown // the search is beyond its bound
)

// Class is a set of schedules that the theory has a name for.
type Class = schedule.Class

// The classes.
const (
	Serial                  = schedule.Serial
	ConflictSerializable    = schedule.ConflictSerializable
	ViewSerializable        = schedule.ViewSerializable
	FinalStateSerializable  = schedule.FinalStateSerializable
	Recoverable             = schedule.Recoverable
	Cascadeless             = schedule.Cascadeless
	Strict                  = schedule.Strict
	Rigorous                = schedule.Rigorous
	CommitOrdered           = schedule.CommitOrdered
	TwoPhaseLocking         = schedule.TwoPhaseLocking
	StrictTwoPhaseLocking   = schedule.StrictTwoPhaseLocking
	RigorousTwoPhaseLocking = schedule.RigorousTwoPhaseLocking
	TimestampOrdering       = schedule.TimestampOrdering
	ThomasWriteRule         = schedule.ThomasWriteRule
)

// Finding says whether a schedule is in a class, and which operations decide it.
type Finding = schedule.Finding

// Dependency is how one operation bears on a later one.
type Dependency = schedule.Dependency

// The dependencies, by the kinds of the earlier and the later operation.
const (
	WriteRead  = schedule.WriteRead
	ReadWrite  = schedule.ReadWrite
	WriteWrite = schedule.WriteWrite
)

// Conflict is a pair of conflicting operations of two transactions.
type Conflict = schedule.Conflict

// Step is an operation's place in the schedule, from 1, and its name.
type Step = schedule.Step

// Edge says that From comes before To in every equivalent serial order.
type Edge = schedule.Edge

// Graph is the precedence graph of the projection.
type Graph = schedule.Graph

// Orders are serial orders equivalent to a schedule.
type Orders = schedule.Orders

// Bounds on a schedule. What lies beyond them is no textbook case, and is refused
// by [New] and [Parse] with the bound in the error.
const (
	MaxOps     = schedule.MaxOps     // operations, or steps of an exercise
	MaxTime    = schedule.MaxTime    // time of an operation, and of a wait
	MaxTouches = schedule.MaxTouches // items touched, one for each item of a scan's range; also initial values
	MaxTxns    = schedule.MaxTxns    // transactions
	MaxTxn     = schedule.MaxTxn     // number in the name of a transaction
	MaxText    = schedule.MaxText    // bytes of a schedule
)

// Txn is a transaction's number as written: 1 in r1(x).
type Txn = schedule.Txn

// Item names a data item: letters, digits and underscores, case kept.
type Item = schedule.Item

// Kind is what an operation does.
type Kind = schedule.Kind

// The operations, with the letter they are printed by.
const (
	Begin      = schedule.Begin      // b1
	Read       = schedule.Read       // r1(x); u1(x) with Lock ForUpdate
	Scan       = schedule.Scan       // r1[a..c]: every item from a to c, both included
	Write      = schedule.Write      // w1(x)
	Insert     = schedule.Insert     // i1(x)
	Delete     = schedule.Delete     // d1(x)
	Savepoint  = schedule.Savepoint  // s1(name)
	RollbackTo = schedule.RollbackTo // rb1(name): undo what was written since the savepoint, which stays
	Release    = schedule.Release    // rel1(name): forget the savepoint, keep what was written
	Commit     = schedule.Commit     // c1
	Abort      = schedule.Abort      // a1
	Compute    = schedule.Compute    // let1(x=x-50), display1(x+y): local computation, which accesses no item
)

// LockClause is what a read asks of a lock manager beyond its kind.
type LockClause = schedule.LockClause

// The lock clauses.
const (
	Plain     = schedule.Plain     // what the protocol takes for a read
	ForShare  = schedule.ForShare  // r1(x) share: a read lock kept like a write lock
	ForUpdate = schedule.ForUpdate // u1(x), r1(x) u, r1(x) for update
)

// WaitClause is what an operation does when it would have to wait.
type WaitClause = schedule.WaitClause

// The wait clauses.
const (
	Wait       = schedule.Wait       // wait
	NoWait     = schedule.NoWait     // fail at once
	SkipLocked = schedule.SkipLocked // leave out the items that others have locked
	WaitFor    = schedule.WaitFor    // wait as long as Op.Timeout, then fail
)

// Op is one operation. Fields that its kind does not use are zero.
type Op = schedule.Op

// Initial is one item's value before the schedule.
type Initial = schedule.Initial

// Schedule is a sequence of operations in the order in which they happened, or
// were asked for.
type Schedule = schedule.Schedule

// OpError says which operation of a schedule is not allowed where it stands.
type OpError = schedule.OpError

// Completion is what is done with transactions that neither commit nor abort.
type Completion = schedule.Completion

// The completions.
const (
	LeaveActive     = schedule.LeaveActive     // leave them as they are
	CommitAfterLast = schedule.CommitAfterLast // commit each right after its last operation
	CommitAtEnd     = schedule.CommitAtEnd     // commit them after all operations, in order of their last ones
)

// SyntaxError says what in a text is no schedule, and where.
type SyntaxError = schedule.SyntaxError

// Timestamp is the timestamp of a transaction. The smaller one is the older.
type Timestamp = schedule.Timestamp

// TimestampTrace is a run of textbook timestamp ordering, which never waits and sets an item's
// write timestamp at the write.
type TimestampTrace = schedule.TimestampTrace

// TimestampOutcome is what textbook timestamp ordering does with an operation.
type TimestampOutcome = schedule.TimestampOutcome

// The outcomes.
const (
	OpAccepted = schedule.OpAccepted
	OpIgnored  = schedule.OpIgnored  // by the Thomas write rule
	OpRejected = schedule.OpRejected // its transaction is rolled back
	OpNotRun   = schedule.OpNotRun   // its transaction has been rolled back
	OpDelayed  = schedule.OpDelayed  // it still waits at the end, which only strict rules allow
)

// TimestampStep is one operation of a TimestampTrace.
type TimestampStep = schedule.TimestampStep

// ItemTimestamps are the read and write timestamps of an item.
type ItemTimestamps = schedule.ItemTimestamps

// ItemValue is an item's value after the schedule.
type ItemValue = schedule.ItemValue

// Bounds of the searches over serial orders. Beyond them the finding is Unknown.
const (
	// MaxViewTxns limits the transactions of a schedule whose view serializability is decided. Time and memory grow as
	// 2^n.
	MaxViewTxns = schedule.MaxViewTxns
	// MaxFinalStateTxns limits the transactions of a schedule whose final-state serializability is decided. Time grows
	// as n!.
	MaxFinalStateTxns = schedule.MaxFinalStateTxns
)

// WaitEdge says that From waits for To.
type WaitEdge = schedule.WaitEdge

// WaitsFor is a waits-for graph: who waits for whom at some moment.
type WaitsFor = schedule.WaitsFor

// Workspace holds the local variables of one transaction. A read sets the variable that is named
// after its item, and so does a write. Values are exact rational numbers; nil is unknown.
type Workspace = schedule.Workspace
