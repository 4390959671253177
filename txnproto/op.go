package txnproto

import (
	"time"

	"interleave/txnproto/indexop"
)

// OpKind is the type of an operation.
type OpKind uint8

// The operations. Every controller receives those from Read through Scan. The others are opt-in.
const (
	Read          OpKind = iota // read one row
	ReadForUpdate               // read one row with the intent to write it
	Write                       // blind write of one row, present or not
	Modify                      // atomic read-modify-write: add Op.Value to one row
	Insert                      // add one row; aborts with Constraint if it is present
	Delete                      // remove one row
	Scan                        // read every row with Key <= key < End
	LockShared                  // lock a predeclared row for reading, and read it; see Protocol.Declares, Op.LockOnly
	LockExclusive               // lock a predeclared row for writing, and read it
	RollbackTo                  // roll back to savepoint Op.Value; bypasses Access, see Savepointer
	Sequence                    // request a position in the global order; see Protocol.Sequenced
	Reconnoitre                 // reconnaissance scan, to predict a read/write set; bypasses the controller
	Begin                       // explicit BEGIN on the shard of Key; normally bypasses Access, see Beginner, DatabaseLock
	NumOpKinds
)

var opNames = [NumOpKinds]string{
	"read", "read-for-update", "update", "rmw", "insert", "delete", "scan", "lock-shared", "lock-exclusive", "rollback-to",
	"sequence", "reconnoitre", "begin",
}

// String returns the operation's name in reports.
func (k OpKind) String() string { return opNames[k] }

// Sets of kinds, with a bit for each. A switch would compile to an unpredictable indirect jump.
const (
	readKinds  = 1<<Read | 1<<ReadForUpdate | 1<<Modify | 1<<Insert | 1<<Scan | 1<<LockShared | 1<<LockExclusive | 1<<Reconnoitre
	writeKinds = 1<<Write | 1<<Modify | 1<<Insert | 1<<Delete
)

// Reads reports whether the operation's effect depends on the row's old state.
func (k OpKind) Reads() bool { return uint32(readKinds)&(1<<(k%32)) != 0 }

// Writes reports whether the operation installs a new version at commit.
func (k OpKind) Writes() bool { return uint32(writeKinds)&(1<<(k%32)) != 0 }

// Op is one operation of a transaction. Most controllers need only Kind, Key and End; the other
// fields serve SQL and optional features. A scan over several shards reaches the controller of each,
// and covers that shard's rows of [Key, End).
type Op struct {
	Kind OpKind
	// Strength is the row-lock mode of a ReadForUpdate, as in SQL's locking clauses. A protocol that
	// lacks the mode uses the next stronger one. SQL also sets it on Insert and Delete, to request the
	// modelled database's duplicate check and its handling of deleted rows: ForShare for an insert with
	// ON CONFLICT, and otherwise ForUpdate.
	Strength Strength
	// Database is the database-level lock that the operation requests.
	Database DatabaseLock
	// Wait selects blocking, NOWAIT or SKIP LOCKED; see Protocol.WaitClauses.
	Wait WaitMode
	// Skip is set by the controller if SKIP LOCKED (WaitSkip) finds the row locked. It grants the
	// operation, and the host omits the row.
	Skip bool
	// Try is set if the program handles a failure of the operation; see Refuse and Result.Refused.
	// Otherwise a failure aborts the attempt.
	Try bool
	// Beside is set if the transaction has concurrent operations on other shards, which may also block.
	Beside bool
	// Newest reads the latest committed version instead of the statement's snapshot. Constraint
	// checks use it.
	Newest bool
	// LockOnly makes LockShared and LockExclusive take the lock without reading the row, as before a
	// blind write. Only the lock costs CPU time.
	LockOnly bool
	// Named is the mode of a table or advisory lock, whose target is Key. Such an operation is a
	// LockShared with LockOnly. An explicit LOCK TABLE also sets Newest, because it takes no snapshot.
	Named NamedLock
	// SQL describes the physical access of a SQL statement.
	SQL SQLFlags
	// Index is the access path of a SQL statement, on which InnoDB's locks depend.
	Index indexop.Access
	// Limit is the number of rows that the program needs from the start of a scan, or 0 for all. It
	// may get a few more. Each shard runs such a scan in pieces, the first of which ends at the last
	// row that it expects to need, so that the controller protects no more of the range than necessary.
	Limit uint32
	// DeadlockTimeoutMs, when not 0, overrides the deadlock_timeout of the protocol postgres.
	DeadlockTimeoutMs uint32

	Key Key
	End Key // exclusive upper bound of a Scan
	// Value is the new value of a Write or Insert, or the increment of a Modify. For Sequence, the
	// controller sets it to the Place. For a scan with a Limit, the host moves End and saves the
	// requested end here.
	Value Value

	// Timeout, when not 0, bounds a wait; the attempt then aborts with LockTimeout.
	Timeout time.Duration

	// Snapshot is set by a multiversion controller when it grants a read. The host then reads the
	// latest version that is at most Snapshot; 0 means the latest committed one. With statement-level
	// snapshots (DrawsStatement), the client presets it if the statement already has one: in a SQL
	// script (Conductor), or in a scan that has visited other shards.
	Snapshot Version
}

// LocksRange reports whether the operation locks a key range without reading it.
func (op *Op) LocksRange() bool { return op.Kind == LockShared && op.End != 0 }

// OnlyLocks reports whether the operation takes a lock and returns no rows.
func (op *Op) OnlyLocks() bool { return op.LockOnly || op.LocksRange() }

// Strength is the row-lock mode of a ReadForUpdate.
type Strength uint8

// The row-lock modes of the PostgreSQL manual, sec. 13.3.2. No mode blocks a snapshot read.
const (
	ForAnyUpdate   Strength = iota // the protocol's default; ForUpdate if it has all four modes
	ForKeyShare                    // blocks deletes, key updates and ForUpdate
	ForShare                       // blocks all writes, ForNoKeyUpdate and ForUpdate
	ForNoKeyUpdate                 // blocks all writes, and all modes except ForKeyShare
	ForUpdate                      // blocks all writes and all modes
)

// DatabaseLock is a lock on the whole database. Only protocols with LocksDatabase use it; their
// Access also receives a Begin that requests one.
type DatabaseLock uint8

// The requests, in SQLite's terms.
const (
	DatabaseAsNeeded DatabaseLock = iota // BEGIN DEFERRED: only the lock that the operation needs
	DatabaseToWrite                      // BEGIN IMMEDIATE: the write lock; set on every operation of a writing statement
	DatabaseAlone                        // BEGIN EXCLUSIVE: also excludes readers
	DatabaseToCommit                     // the lock that COMMIT needs, requested first so that a busy COMMIT can be retried
)

// WaitMode is what an operation does if its row is locked.
type WaitMode uint8

// The modes.
const (
	WaitBlock WaitMode = iota // wait
	WaitNot                   // NOWAIT: abort with CannotLock
	WaitSkip                  // SKIP LOCKED: omit the row
)

// Row is the version of a row that an operation read.
type Row struct {
	Key     Key
	Value   Value
	Version Version
	Exists  bool // false: never inserted, or deleted
	Own     bool // the transaction's own uncommitted write
	Dirty   bool // another transaction's uncommitted write
	Skipped bool // omitted by WaitSkip; its content is unknown
	// Purged marks a placeholder in the result of a scan with OmitPurged. It replaces a run of purged
	// tombstones. Key is the start of their key range, and Value its end.
	Purged bool
}

// Result is the reply that a program gets to an operation.
type Result struct {
	// Row is the row read. For Write and Delete, only its key is set.
	Row Row
	// Rows are the rows of a scan in key order, including tombstones (Exists is false), which a
	// program skips. They are valid until the next operation.
	Rows []Row
	// Refused is the reason why an operation with Try failed. For a constraint violation, Row is the
	// conflicting row, marked Skipped if it is invisible to the transaction. In a batch (StepOps), the
	// operations before the failed one were executed and have their rows, and the later ones were not.
	Refused AbortReason
}

// Put is an entry of a transaction's write set: the uncommitted new state of one row.
type Put struct {
	Key     Key
	Value   Value
	Deleted bool
	Version Version // assigned when the write is installed, or when it becomes visible to dirty reads
}
