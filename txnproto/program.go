package txnproto

import "time"

// Step is the kind of a program's next action.
type Step uint8

// The steps.
const (
	StepOp         Step = iota // run Action.Op
	StepOps                    // run a batch of independent operations, Action.Ops
	StepThink                  // pause inside the transaction
	StepCommit                 // commit
	StepRollback               // roll back, by the application's own decision
	StepSavepoint              // set savepoint Action.Savepoint
	StepRollbackTo             // roll back to savepoint Action.Savepoint, which remains set
	StepTalk                   // a round trip to the client between two statements; see Conductor
)

// Action is a program's next step, filled in by Program.Next.
type Action struct {
	Op Op // for StepOp
	// Ops, for StepOps, are single-row operations. Those for one shard are sent in one message.
	// Result.Rows has their rows in the same order. The slice may be reused in the next call of Next.
	Ops   []Op
	Think time.Duration // for StepThink
	// Idle, for StepThink, says that the client holds no snapshot during the pause. The rows that others delete
	// meanwhile then do not slow their scans.
	Idle bool
	// Savepoint identifies the savepoint of StepSavepoint and StepRollbackTo. Setting it again moves it.
	Savepoint int
}

// Program is the logic of one request, a state machine that the session drives:
//
//	Start(1, false); Next(zero) → op; Next(result) → op; …; Next(result) → StepCommit
//
// After an abort, the session calls Start again. A program is used by one session at a
// time. It must depend only on the results of its operations, so that every protocol
// gets the same requests.
type Program interface {
	// Class returns the transaction class under which the request is reported.
	Class() ClassID
	// Start begins attempt number attempt (1 for the first). With fresh, a retry
	// draws new keys; otherwise it repeats the first attempt's.
	Start(attempt int, fresh bool)
	// Next receives the result of the last operation (nil at the start and after StepThink) and
	// fills in the next action.
	Next(last *Result, a *Action) Step
}

// Conductor is a program that controls its own transactions, as a SQL script does. A request may
// consist of several transactions or autocommit statements, each with its own isolation level. The
// program learns the outcome of each and decides whether to retry:
//
//	Start(1, false); Next … StepCommit; Ended(committed) → AfterAnother
//	Start(1, false); Next …             Ended(aborted)   → AfterRetry
//	Start(2, false); Next … StepCommit; Ended(committed) → AfterEnd
//
// StepTalk marks the boundary between two statements. If transaction logic runs at the nodes, it costs
// a round trip to the client. The outcome of a transaction is always sent to the client.
//
// Ended is not called for a transaction that is abandoned at its request's deadline.
type Conductor interface {
	Program
	// Level returns the isolation level of the current transaction.
	Level() Level
	// Ended receives the outcome of the current transaction.
	Ended(e End) After
}

// End is the outcome of a Conductor's transaction.
type End struct {
	Outcome Outcome
	Reason  AbortReason // of an abort; NoReason if the program rolled back
	// Last is set if the retry limit or the deadline has been reached. AfterRetry then abandons the request.
	Last bool
}

// After is what a Conductor does after a transaction.
type After uint8

// The choices.
const (
	AfterEnd     After = iota // complete the request
	AfterAnother              // start the next transaction
	AfterRetry                // retry this transaction, after the backoff
)

// Level is the SQL isolation level that a transaction requests. Protocol.Levels maps it to the level
// that is guaranteed.
type Level uint8

// The levels.
const (
	DefaultLevel Level = iota // the protocol's default; see Protocol.Promised
	ReadUncommitted
	ReadCommitted
	RepeatableRead
	Serializable
	NumLevels
)

var sqlLevelNames = [NumLevels]string{"default", "read uncommitted", "read committed", "repeatable read", "serializable"}

// String returns the level's name in SQL.
func (l Level) String() string { return sqlLevelNames[l] }

// Declarer is implemented by programs that predeclare their read/write set; see Protocol.Declares
// and Protocol.Sequenced.
type Declarer interface {
	// Declare appends the operations of the current attempt, in any order. Op.Value is ignored. A
	// program may declare more than it executes.
	Declare(ops []Op) []Op
}

// KeyDecider is implemented by programs that are not Declarers, but know which of their reads decide what else they
// access. Only those need reconnaissance under Protocol.Declares and Protocol.Sequenced. In other programs, all do.
type KeyDecider interface {
	// DecidesKeys reports whether the key of a later operation may depend on the result of op, which belongs to the
	// step that Next has just returned.
	DecidesKeys(op *Op) bool
}

// Pipeliner is implemented by workloads whose programs can batch independent operations. After a
// call of Pipeline, they do so with StepOps.
type Pipeliner interface{ Pipeline() }

// Reader is implemented by programs that are not Declarers but know whether they are read-only.
// Other programs count as read-write.
type Reader interface{ OnlyReads() bool }

// Pauser is implemented by programs that add a pause to the client's next think time.
type Pauser interface{ PauseAfter() time.Duration }

// Foreteller is implemented by programs that can predict their remaining operations. Early lock
// release needs that to find the lock point; see Exposer.
type Foreteller interface {
	// Ahead appends, in any order, every operation that may follow the one that Next has just
	// returned. If the program may roll back to a savepoint, it appends a RollbackTo, but not the
	// operations after that. Op.Value is ignored.
	Ahead(ops []Op) []Op
}

// Separable is implemented by programs whose shards need not exchange rows, because no write depends on another row.
type Separable interface {
	// Pieces appends the operations of the current attempt, with their values. It reports false instead if the attempt
	// pauses or rolls back.
	Pieces(ops []Op) (_ []Op, ok bool)
}
