package schedule

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/kernel/event"
)

// Bounds on a schedule. What lies beyond them is no textbook case, and is refused
// by [New] and [Parse] with the bound in the error.
const (
	MaxOps     = 1000           // operations, or steps of an exercise
	MaxTime    = 24 * time.Hour // time of an operation, and of a wait
	MaxTouches = 4000           // items touched, one for each item of a scan's range; also initial values
	MaxTxns    = 64             // transactions
	MaxTxn     = 999999         // number in the name of a transaction
	MaxText    = 1 << 20        // bytes of a schedule
)

// Txn is a transaction's number as written: 1 in r1(x).
type Txn int32

// String returns the transaction as reports print it: T1.
func (t Txn) String() string { return "T" + strconv.Itoa(int(t)) }

// parseTxn reads a transaction's number.
func parseTxn(number string) (Txn, bool) {
	n, err := strconv.ParseInt(number, 10, 32)
	return Txn(n), err == nil && n <= MaxTxn
}

// JoinTxns returns the names of transactions with sep between them: T1 → T2 → T1.
func JoinTxns(txns []Txn, sep string) string {
	names := make([]string, len(txns))
	for i, t := range txns {
		names[i] = t.String()
	}
	return strings.Join(names, sep)
}

// Item names a data item: letters, digits and underscores, case kept.
type Item string

// CompareItems orders items as ranges take them: runs of digits by their number,
// all else by bytes, so that x9 comes before x10. It is zero only for equal items.
func CompareItems(a, b Item) int {
	x, y := string(a), string(b)
	for x != "" && y != "" {
		dx, dy := digits(x), digits(y)
		if dx == 0 || dy == 0 {
			if x[0] != y[0] {
				return cmp.Compare(x[0], y[0])
			}
			x, y = x[1:], y[1:]
			continue
		}
		nx, ny := strings.TrimLeft(x[:dx], "0"), strings.TrimLeft(y[:dy], "0")
		if c := cmp.Or(cmp.Compare(len(nx), len(ny)), cmp.Compare(nx, ny)); c != 0 {
			return c
		}
		x, y = x[dx:], y[dy:]
	}
	// 7 and 07 are different items: the bytes decide when the numbers do not.
	return cmp.Or(cmp.Compare(len(x), len(y)), cmp.Compare(a, b))
}

func digits(s string) int {
	n := 0
	for n < len(s) && s[n] >= '0' && s[n] <= '9' {
		n++
	}
	return n
}

// Kind is what an operation does.
type Kind uint8

// The operations, with the letter they are printed by.
const (
	Begin      Kind = iota // b1
	Read                   // r1(x); u1(x) with Lock ForUpdate
	Scan                   // r1[a..c]: every item from a to c, both included
	Write                  // w1(x)
	Insert                 // i1(x)
	Delete                 // d1(x)
	Savepoint              // s1(name)
	RollbackTo             // rb1(name): undo what was written since the savepoint, which stays
	Release                // rel1(name): forget the savepoint, keep what was written
	Commit                 // c1
	Abort                  // a1
	Compute                // let1(x=x-50), display1(x+y): local computation, which accesses no item
	numKinds
)

var kindNames = [numKinds]string{
	"begin", "read", "scan", "write", "insert", "delete", "savepoint", "rollback-to", "release", "commit", "abort", "compute",
}

// String returns the kind's name in JSON.
func (k Kind) String() string {
	if k >= numKinds {
		panic(fmt.Sprintf("schedule: unknown kind %d", uint8(k)))
	}
	return kindNames[k]
}

// Reads reports whether the operation reads items.
func (k Kind) Reads() bool { return k == Read || k == Scan }

// Writes reports whether the operation writes its item.
func (k Kind) Writes() bool { return k == Write || k == Insert || k == Delete }

// Ends reports whether the operation ends its transaction.
func (k Kind) Ends() bool { return k == Commit || k == Abort }

// LockClause is what a read asks of a lock manager beyond its kind.
type LockClause uint8

// The lock clauses.
const (
	Plain     LockClause = iota // what the protocol takes for a read
	ForShare                    // r1(x) share: a read lock kept like a write lock
	ForUpdate                   // u1(x), r1(x) u, r1(x) for update
)

// WaitClause is what an operation does when it would have to wait.
type WaitClause uint8

// The wait clauses.
const (
	Wait       WaitClause = iota // wait
	NoWait                       // fail at once
	SkipLocked                   // leave out the items that others have locked
	WaitFor                      // wait as long as Op.Timeout, then fail
)

// Op is one operation. Fields that its kind does not use are zero.
type Op struct {
	Kind      Kind
	Txn       Txn
	Item      Item // Read, Write, Insert, Delete; the first item of a Scan
	End       Item // Scan: the last item covered
	Savepoint string
	// Variable is the local variable that a Compute assigns, or that a Read sets besides the one
	// named after its item. A Compute without one displays its value.
	Variable Item
	// Value is what is written or computed; for a Read, the constant that the schedule says was
	// read. If it is nil, a write may take the variable named after its item; see [Workspace.Apply].
	Value   Expr
	Lock    LockClause
	Wait    WaitClause
	Timeout time.Duration // WaitFor
	At      event.Time    // when it is issued, in a timed schedule
}

func (op Op) accesses(item Item) bool {
	return op.Item == item || op.Kind == Scan && CompareItems(op.Item, item) <= 0 && CompareItems(item, op.End) <= 0
}

// Initial is one item's value before the schedule.
type Initial struct {
	Item  Item
	Value int64
}

// Schedule is a sequence of operations in the order in which they happened, or
// were asked for.
type Schedule struct {
	Name string // S in "S: r1(x)", or empty
	// TxnNames are the names of T1, T2 and so on in a text that names transactions by letters.
	TxnNames []string
	Initial  []Initial
	// Timestamps are nil, or declared for every transaction.
	Timestamps []Timestamp
	// InitialTimestamps are those of the items that do not start with 0. They require Timestamps.
	InitialTimestamps []ItemTimestamps
	Ops               []Op
	// Timed says that the operations' At were written; they never decrease.
	Timed bool
	// Title is the prose around the operations that ParseExercise has skipped, or empty.
	Title string
	// Unused has the other text that ParseExercise has skipped and that may matter, such as the remarks in a table.
	Unused []string
}

// OpError says which operation of a schedule is not allowed where it stands.
type OpError struct {
	Index int // from 0; -1 when the whole is refused
	Msg   string
}

// Error returns the operation's position, from 1, and what is wrong with it.
func (e *OpError) Error() string {
	if e.Index < 0 {
		return e.Msg
	}
	return fmt.Sprintf("operation %d: %s", e.Index+1, e.Msg)
}

// Txns returns the transactions in order of their numbers.
func (s *Schedule) Txns() []Txn {
	var out []Txn
	for _, op := range s.Ops {
		if !slices.Contains(out, op.Txn) {
			out = append(out, op.Txn)
		}
	}
	slices.Sort(out)
	return out
}

// Of returns the operations of one transaction in order: its program.
func (s *Schedule) Of(t Txn) []Op {
	var out []Op
	for _, op := range s.Ops {
		if op.Txn == t {
			out = append(out, op)
		}
	}
	return out
}

// Items returns the items that operations, initial values or initial timestamps name, in the order of
// ranges. The ends of a range count only when something else names them. Constants
// are not items.
func (s *Schedule) Items() []Item {
	var out []Item
	constants := s.constants()
	for _, in := range s.Initial {
		if !constants[in.Item] {
			out = append(out, in.Item)
		}
	}
	for _, in := range s.InitialTimestamps {
		out = append(out, in.Item)
	}
	for _, op := range s.Ops {
		if op.Item != "" && op.Kind != Scan {
			out = append(out, op.Item)
		}
	}
	slices.SortFunc(out, CompareItems)
	return slices.Compact(out)
}

// constants returns the initial values that occur in expressions and that no operation accesses,
// such as N in "N=5; r1(x) w1(x=x-N)".
func (s *Schedule) constants() map[Item]bool {
	used := map[Item]bool{}
	for _, op := range s.Ops {
		for _, t := range op.Value.atoms() {
			used[t.Item] = true
		}
	}
	constants := map[Item]bool{}
	for _, in := range s.Initial {
		constants[in.Item] = used[in.Item] && !slices.ContainsFunc(s.Ops, func(op Op) bool { return op.accesses(in.Item) })
	}
	return constants
}

// Completion is what is done with transactions that neither commit nor abort.
type Completion uint8

// The completions.
const (
	LeaveActive     Completion = iota // leave them as they are
	CommitAfterLast                   // commit each right after its last operation
	CommitAtEnd                       // commit them after all operations, in order of their last ones
)

// Completed returns a copy of s in which no transaction is active.
func (s *Schedule) Completed(how Completion) *Schedule {
	out := *s
	out.Ops = slices.Clone(s.Ops)
	if how == LeaveActive {
		return &out
	}
	last := map[Txn]int{}
	ended := map[Txn]bool{}
	for i, op := range s.Ops {
		last[op.Txn] = i
		ended[op.Txn] = ended[op.Txn] || op.Kind.Ends()
	}
	out.Ops = nil
	var late []Op
	for i, op := range s.Ops {
		out.Ops = append(out.Ops, op)
		if ended[op.Txn] || last[op.Txn] != i {
			continue
		}
		c := Op{Kind: Commit, Txn: op.Txn, At: op.At}
		switch how {
		case CommitAfterLast:
			out.Ops = append(out.Ops, c)
		case CommitAtEnd:
			c.At = s.Ops[len(s.Ops)-1].At
			late = append(late, c)
		default:
			panic(fmt.Sprintf("schedule: unknown completion %d", how))
		}
	}
	out.Ops = append(out.Ops, late...)
	return &out
}
