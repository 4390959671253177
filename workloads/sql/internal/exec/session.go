package exec

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Session is the state of one connection. It is a value: assigning an earlier copy returns the session to that state.
// This is how a transaction is retried, or run in advance to predict its keys.
type Session struct {
	db        *Database
	Dialect   Dialect
	Options   SessionOptions
	RowLimit  int64 // rows that one statement may examine
	Unlimited bool  // results are exempt from the memory limit

	Settings        sessionSettings
	initialSettings sessionSettings // the settings at the start of the transaction
	autocommitOff   bool            // autocommit is off

	open       bool // a transaction block is open
	failed     bool // an error has aborted the transaction
	hasRun     bool // the transaction has run a query, a write or LOCK TABLE
	onlyLocked bool // the transaction has run only LOCK TABLE or SET CONSTRAINTS
	readOnly   bool

	level          txnproto.Level // requested for this transaction
	nextLevel      txnproto.Level // set by SET TRANSACTION outside a transaction
	inheritedLevel txnproto.Level // the session's default at the start of the transaction

	databaseLock     txnproto.DatabaseLock // requested by BEGIN IMMEDIATE or EXCLUSIVE
	writtenKey       txnproto.Key          // a row that the transaction has changed, if wrote is set
	wrote            bool
	deferred         []KeyEvent  // foreign-key checks that are due at commit
	savepoints       []savepoint // oldest first
	begunBySavepoint bool        // a SAVEPOINT began the transaction, so releasing it commits
	Txn              txnState

	LastInsertID int64
	rand         rng.Stream
	draws        *[]drawnValue // the sequence values taken so far; shared by all copies of the session
	drawsUsed    int           // the number of entries in draws that this copy has used

	transactionTime, statementTime time.Duration // the start times of the transaction and the statement
	clockFrozen                    bool
}

// SessionOptions are the rules of transaction control in which dialects differ.
type SessionOptions struct {
	// KeepsTransaction makes an error roll back only its statement. Otherwise all statements fail until
	// the transaction is rolled back, entirely or to a savepoint.
	KeepsTransaction bool
	// LocksRanges makes a locking statement lock every record that it reads, and the gaps between them.
	// Otherwise it locks only the rows that match.
	LocksRanges bool
	// SetsNext makes SET TRANSACTION outside a transaction apply to the next one, and SET SESSION
	// TRANSACTION to all later ones.
	SetsNext bool
	// CommitsLock makes a commit lock the whole database. If it cannot, the transaction stays open.
	CommitsLock bool
	// Refuses makes BEGIN inside a transaction an error, and likewise COMMIT and ROLLBACK outside one.
	// BeginCommits makes such a BEGIN commit the open transaction, and ignores SAVEPOINT outside one.
	// With neither, the session continues, as PostgreSQL does after a warning.
	Refuses, BeginCommits bool
	// SaveBegins makes SAVEPOINT outside a transaction begin one, which commits when it is released.
	SaveBegins bool
}

// txnState is the state that engines keep until a transaction ends. It is part of the session so that
// copies include it.
type txnState struct {
	Locked     []txnproto.Key // rows that the transaction has locked
	Hidden     []txnproto.Row // rows of its snapshot that its own inserts hide
	dirtyPages bool           // the transaction has modified a database page
	hasID      bool           // it has locked or written a row
}

type savepoint struct {
	name     string
	deferred []KeyEvent // Session.deferred when the savepoint was set
	first    bool       // the savepoint precedes the transaction's first query or write
	settings sessionSettings
}

// drawnValue is a number that the session has taken from a sequence. A transaction that is retried gets the
// same number again.
type drawnValue struct {
	from expr.Counter
	n    int64
}

var defaultStream = rng.StreamOf(0, 0)

// NewSession returns a session outside any transaction. rand, if not nil, is the stream that random() draws
// from.
func (d *Database) NewSession(rand *rng.Stream) Session {
	s := Session{db: d, Dialect: d.defaultDialect, RowLimit: rowstore.MaxExamined, draws: new([]drawnValue), rand: defaultStream}
	if rand != nil {
		s.rand = *rand
	}
	return s
}

// Seed sets the stream that random() draws from.
func (s *Session) Seed(rand rng.Stream) { s.rand = rand }

// Open reports whether the session is in a transaction block.
func (s *Session) Open() bool { return s.open }

// HoldsSnapshot reports whether the session, between two statements, keeps a server from removing dead rows. At read
// committed it has no snapshot then. But once it has locked or written a row, its transaction ID has the same effect.
func (s *Session) HoldsSnapshot() bool {
	p := s.db.Protocol
	return s.open && s.hasRun && (s.Txn.hasID || p == nil || p.PromisedTo(s.Level(nil), s.db.Params) != "read-committed")
}

// Autocommit reports whether a statement outside a transaction commits by itself.
func (s *Session) Autocommit() bool { return !s.autocommitOff }

// OnlyReads reports whether the open transaction was declared READ ONLY.
func (s *Session) OnlyReads() bool { return s.open && s.readOnly }

// Failed reports whether an error has aborted the transaction, and the client has not yet rolled it back.
func (s *Session) Failed() bool { return s.failed }

// Level returns the isolation level that the session requests for its transaction. first is the transaction's first
// statement, or nil if the transaction begins with think time.
func (s *Session) Level(first *Statement) txnproto.Level {
	l := s.Settings.DefaultLevel
	if s.open {
		l = s.inheritedLevel
	}
	for _, asked := range []txnproto.Level{s.nextLevel, s.level} {
		if asked != txnproto.DefaultLevel {
			l = asked
		}
	}
	if l == txnproto.Serializable && !s.open && !s.autocommitOff && s.Options.SetsNext && first != nil && first.OnlyReads() {
		return txnproto.RepeatableRead // a single autocommit query is serializable without locks
	}
	return l
}

// The store names savepoints by number. These numbers are for internal savepoints, and the user's start at
// firstUserSavepoint.
const (
	statementSavepoint = iota
	RowSavepoint
	firstUserSavepoint
)

// Run runs one statement. store is the session's open transaction or, if it has none, a new transaction for
// this statement alone. variable gives the value of a script's :name, and may be nil.
//
// If the protocol aborts the store's transaction, as most do on a deadlock, Run does not return. The caller
// then reports the abort with Aborted.
func (s *Session) Run(store rowstore.Store, st *Statement, variable func(string) (value.Value, bool)) Answer {
	if s.failed && st.Verb != RollsBack && st.Verb != Commits && st.Verb != RollsBackTo {
		return Answer{Err: Translate(s.Dialect, failedTransaction())}
	}
	if err := s.refusal(st); err != nil {
		return Answer{Err: err}
	}
	if s.statementTime = s.readClock(); !s.open {
		s.transactionTime, s.inheritedLevel, s.initialSettings = s.statementTime, s.Settings.DefaultLevel, s.Settings
		s.open = s.autocommitOff && (st.Verb == Saves || st.Verb == Works && len(st.Tables) > 0)
	}
	x := freelist.Record(&s.db.idle)
	x.start(s, store, st, variable)
	x.answer = Answer{Tag: st.Tag}
	a := &x.answer
	switch st.Verb {
	case Begins:
		s.begin(x, st, a)
	case SetsLevel:
		s.setLevel(st, a)
	case Commits, RollsBack:
		s.end(x, st, a)
	case Saves, Releases, RollsBackTo:
		s.savepoint(x, st, a)
	default:
		s.runInTransaction(x, st, a)
	}
	if st.Autocommit != nil {
		s.setAutocommit(x, *st.Autocommit, a)
	}
	if a.Err != nil && a.Ends == GoesOn && s.open {
		s.fail(store)
	}
	a.Err = Translate(s.Dialect, a.Err)
	s.db.idle = append(s.db.idle, x)
	return *a
}

// Reject returns the result of a statement that could not be prepared. The error aborts the transaction like any
// other.
func (s *Session) Reject(store rowstore.Store, text diag.Source, err *diag.Error) Answer {
	a := Answer{Err: PrepareError(s.Dialect, text, err)}
	switch {
	case s.failed && err.Code != diag.SyntaxError:
		a.Err = failedTransaction()
	case s.open:
		s.fail(store)
	default:
		a.Ends = Rollback
	}
	a.Err = Translate(s.Dialect, a.Err)
	return a
}

func (s *Session) refusal(st *Statement) *diag.Error {
	return cmp.Or(st.NamedLockRefusal(s.db.Protocol, s.db.protocolDialect), s.db.commentRefusal(st), cmp.Or(s.Dialect.Identity().Refusals(&st.Source, st.Deviations)...))
}

// fail handles an error in an open transaction. PostgreSQL aborts the innermost subtransaction at
// once, which releases its locks before the client rolls back to the savepoint.
func (s *Session) fail(store rowstore.Store) {
	if s.failed || s.Options.KeepsTransaction {
		return
	}
	if s.failed = true; len(s.savepoints) > 0 {
		store.RollbackTo(firstUserSavepoint + len(s.savepoints) - 1)
	}
}

// ClearFailure lets a transaction continue after an error.
func (s *Session) ClearFailure() { s.failed = false }

// setAutocommit commits the open transaction if autocommit was off and is turned on.
func (s *Session) setAutocommit(x *Executor, on bool, a *Answer) {
	commits := on && s.autocommitOff && s.open
	if s.autocommitOff = !on; commits {
		s.commit(x, a)
	}
}

func failedTransaction() *diag.Error {
	return diag.Errorf(diag.FailedTransaction, "current transaction is aborted, commands ignored until end of transaction block")
}

// Aborted tells the session that the protocol has aborted its transaction during a statement. It returns the
// error that the client sees.
func (s *Session) Aborted(r txnproto.AbortReason) *diag.Error {
	s.restore(s.initialSettings)
	s.endTransaction()
	return Translate(s.Dialect, diag.AbortError(r))
}

func (s *Session) begin(x *Executor, st *Statement, a *Answer) {
	switch {
	case !s.open:
	case s.Options.Refuses:
		a.Err = diag.Errorf(diag.ActiveTransaction, "cannot start a transaction within a transaction")
		return
	case s.Options.BeginCommits:
		a.Ends = Commit
		s.endTransaction()
		s.inheritedLevel = s.Settings.DefaultLevel
	default: // PostgreSQL warns, and applies the modes
		s.setLevel(st, a)
		return
	}
	s.open, s.level = true, st.Level
	s.readOnly = st.ReadOnly != nil && *st.ReadOnly
	s.databaseLock = databaseLocks[st.Mode]
	var first txnproto.Op
	switch {
	case x.Access.Store == nil || a.Ends == Commit: // the transaction's first operation will take the lock or snapshot
		return
	case st.LocksDatabase():
		first.Kind = txnproto.Begin
	case st.TakesSnapshot():
		first.Kind = txnproto.Read // any read takes the snapshot, so the key does not matter
	default:
		return
	}
	if a.Err = x.Access.doAlone(first); a.Err != nil {
		s.endTransaction()
		a.Ends, a.Tag = Rollback, ""
	}
}

func (s *Session) setLevel(st *Statement, a *Answer) {
	switch {
	case s.Options.SetsNext && st.Mode == "session":
		if s.Settings.DefaultLevel = st.Level; !s.open {
			s.nextLevel = txnproto.DefaultLevel
		}
		return
	case s.Options.SetsNext && s.open:
		a.Err = diag.Errorf(diag.ActiveTransaction, "Transaction characteristics can't be changed while a transaction is in progress")
		return
	case s.Options.SetsNext:
		s.nextLevel = st.Level
		return
	case !s.open:
		return // PostgreSQL only warns
	}
	if s.hasRun && st.Level != txnproto.DefaultLevel && st.Level != cmp.Or(s.Level(nil), txnproto.ReadCommitted) {
		a.Err = diag.Errorf(diag.ActiveTransaction, "SET TRANSACTION ISOLATION LEVEL must be called before any query")
		if s.onlyLocked {
			a.Err = diag.Refusal(-1, "changing the isolation level after LOCK TABLE or SET CONSTRAINTS")
		}
		return
	}
	if s.hasRun && s.readOnly && st.ReadOnly != nil && !*st.ReadOnly {
		a.Err = diag.Errorf(diag.ActiveTransaction, "transaction read-write mode must be set before any query")
		return
	}
	if st.Level != txnproto.DefaultLevel {
		s.level = st.Level
	}
	if st.ReadOnly != nil {
		s.readOnly = *st.ReadOnly
	}
}

func (s *Session) end(x *Executor, st *Statement, a *Answer) {
	if !s.open {
		if s.Options.Refuses {
			a.Err = diag.Errorf(diag.NoTransaction, "cannot %s - no transaction is active", strings.ToLower(st.Tag))
		}
		return
	}
	if st.Verb == Commits && !s.failed {
		s.commit(x, a)
		return
	}
	a.Ends, a.Tag = Rollback, "ROLLBACK"
	s.restore(s.initialSettings)
	s.endTransaction()
}

// commit runs the deferred checks. A failed commit ends the transaction, except in SQLite.
func (s *Session) commit(x *Executor, a *Answer) {
	s.open = s.Options.CommitsLock // set first, because an abort during the checks does not return
	if a.Err = x.Keys.enforceDeferred(s.deferred); a.Err == nil {
		a.Err = x.Access.lockToCommit()
	}
	switch {
	case a.Err == nil:
		a.Ends = Commit
	case s.open:
		a.Tag = ""
		return
	default:
		a.Ends, a.Tag = Rollback, ""
		s.restore(s.initialSettings)
	}
	s.endTransaction()
}

// endTransaction resets the state of the transaction.
func (s *Session) endTransaction() {
	s.deferred, s.Settings.deferredKeys = nil, nil
	s.Txn = txnState{}
	s.Settings.Timeouts, s.Settings.Scans = s.Settings.sessionTimeouts, s.Settings.SessionScans
	s.open, s.failed, s.hasRun, s.readOnly, s.level, s.savepoints = false, false, false, false, txnproto.DefaultLevel, nil
	s.databaseLock, s.wrote, s.begunBySavepoint, s.nextLevel = txnproto.DatabaseAsNeeded, false, false, txnproto.DefaultLevel
}

func (s *Session) savepoint(x *Executor, st *Statement, a *Answer) {
	switch {
	case s.open:
	case s.Options.SaveBegins && st.Verb == Saves:
		s.open, s.begunBySavepoint = true, true
	case s.Options.BeginCommits && st.Verb == Saves:
		return
	default:
		a.Err = diag.Errorf(diag.NoTransaction, "%s can only be used in transaction blocks", strings.ToUpper(strings.Fields(st.Text)[0]))
		return
	}
	if st.Verb == Saves {
		x.Access.Store.Savepoint(firstUserSavepoint + len(s.savepoints))
		s.savepoints = append(s.savepoints[:len(s.savepoints):len(s.savepoints)], savepoint{st.Savepoint, slices.Clip(s.deferred), !s.hasRun, s.Settings})
		return
	}
	at := len(s.savepoints) - 1
	for at >= 0 && s.savepoints[at].name != st.Savepoint {
		at--
	}
	if at < 0 {
		a.Err = diag.Errorf(diag.NoSavepoint, "savepoint %q does not exist", st.Savepoint)
		return
	}
	if st.Verb == Releases {
		if at == 0 && s.begunBySavepoint {
			s.commit(x, a)
			return
		}
		s.savepoints = s.savepoints[:at]
		return
	}
	x.Access.Store.RollbackTo(firstUserSavepoint + at)
	if s.savepoints[at].first && s.hasRun && x.Run.engine.RestartTransaction() {
		s.hasRun = false
	}
	s.restore(s.savepoints[at].settings)
	s.savepoints, s.failed = s.savepoints[:at+1], false
	s.deferred = s.savepoints[at].deferred
}

// Lost is like Aborted, but for an interactive client, which must end its transaction block itself. In a dialect
// where an error aborts the transaction, an open block stays open, in the failed state, until the client rolls it
// back.
func (s *Session) Lost(r txnproto.AbortReason) *diag.Error {
	if !s.open || s.Options.KeepsTransaction {
		return s.Aborted(r)
	}
	s.failed, s.savepoints = true, nil
	return Translate(s.Dialect, diag.AbortError(r))
}

// Revivable reports whether a failed transaction can continue from a savepoint.
func (s *Session) Revivable() bool { return len(s.savepoints) > 0 }

// FreezeClock fixes the time that the session reads. Some protocols run a transaction once in advance, to predict its
// keys, and both runs must read the same time.
func (s *Session) FreezeClock(elapsed time.Duration) {
	s.statementTime, s.clockFrozen = elapsed, true
}

func (s *Session) readClock() time.Duration {
	if s.clockFrozen || s.db.Clock.Elapsed == nil {
		return s.statementTime
	}
	return s.db.Clock.Elapsed()
}

// NextValue returns the next number of a sequence. A rollback does not return numbers to the sequence, and a
// retried transaction gets the same numbers again.
func (s *Session) NextValue(q expr.Counter) int64 {
	if s.readOnly {
		diag.Raise(diag.ReadOnlyTransaction, "cannot execute nextval() in a read-only transaction")
	}
	if s.drawsUsed < len(*s.draws) && (*s.draws)[s.drawsUsed].from == q {
		s.drawsUsed++
		return (*s.draws)[s.drawsUsed-1].n
	}
	n := q.Next()
	*s.draws = append((*s.draws)[:s.drawsUsed], drawnValue{q, n})
	s.drawsUsed++
	return n
}
