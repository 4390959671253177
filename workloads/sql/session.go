package sql

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/freelist"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// execSession is the state of one connection. It is a value: assigning an earlier copy returns the session
// to that state, which is how a transaction is run ahead or retried.
type execSession struct {
	db        *execDatabase
	dialect   execDialect
	options   sessionOptions
	rowLimit  int64 // rows that one statement may examine
	unlimited bool  // results are exempt from the memory limit

	settings sessionSettings
	initial  sessionSettings // at the start of the transaction
	manual   bool            // autocommit is off

	open       bool // a transaction block is open
	failed     bool // an error has aborted the transaction
	worked     bool // the transaction has run a query, a write or LOCK TABLE
	onlyLocked bool // it has run only LOCK TABLE
	readOnly   bool

	level     txnproto.Level // requested for this transaction
	next      txnproto.Level // set by SET TRANSACTION outside a transaction
	inherited txnproto.Level // the session's default at the start of the transaction

	database txnproto.DatabaseLock // requested by BEGIN IMMEDIATE or EXCLUSIVE
	written  txnproto.Key          // a row that the transaction has changed, if wrote is set
	wrote    bool
	deferred []keyEvent  // foreign-key checks that are due at commit
	saves    []savepoint // oldest first
	bySave   bool        // the first savepoint began the transaction, and its release commits
	txn      txnState

	LastInsertID int64
	rand         rng.Stream
	draws        *[]drawn // shared by all copies of the session
	drawn        int      // how many of draws this copy has used

	transactionTime, statementTime time.Duration // their start times
	clockFrozen                    bool
}

// sessionOptions are the rules of transaction control that a client can choose. The type Dialect of
// package workloads/sql documents them.
type sessionOptions struct {
	KeepsTransaction, ReadsFirst, LocksRanges, SetsNext, CommitsLock, Refuses, BeginCommits, SaveBegins bool
}

// txnState is the state that engines keep until a transaction ends. It is part of the session so that
// copies include it.
type txnState struct {
	locked     []txnproto.Key // rows that the transaction has locked
	hidden     []txnproto.Row // rows of its snapshot that its own inserts hide
	dirtyPages bool           // it has modified a database page
}

type savepoint struct {
	name     string
	deferred int  // length of Session.deferred when it was set
	first    bool // no statement came before it
	settings sessionSettings
}

// drawn is a number that the session has taken from a sequence. A transaction that is run again
// gets the same.
type drawn struct {
	from counter
	n    int64
}

var defaultStream = rng.StreamOf(0, 0)

// NewSession returns a session outside of any transaction. rand is where random() draws from.
func (d *execDatabase) NewSession(rand *rng.Stream) execSession {
	s := execSession{db: d, dialect: d.defaultDialect, rowLimit: maxExamined, draws: new([]drawn), rand: defaultStream}
	if rand != nil {
		s.rand = *rand
	}
	return s
}

// Seed has random() draw from a stream.
func (s *execSession) Seed(rand rng.Stream) { s.rand = rand }

// Open reports whether the session is in a transaction that begin has begun.
func (s *execSession) Open() bool { return s.open }

// Autocommit reports whether a statement outside a transaction commits by itself.
func (s *execSession) Autocommit() bool { return !s.manual }

// OnlyReads reports whether its transaction has declared that.
func (s *execSession) OnlyReads() bool { return s.open && s.readOnly }

// Failed reports whether an error has ended the transaction, which is not rolled back yet.
func (s *execSession) Failed() bool { return s.failed }

// Level is the isolation level that the session's transaction has asked for, which begins with a
// statement; nil: with a pause.
func (s *execSession) Level(first *execStatement) txnproto.Level {
	l := s.settings.usual
	if s.open {
		l = s.inherited
	}
	for _, asked := range []txnproto.Level{s.next, s.level} {
		if asked != txnproto.DefaultLevel {
			l = asked
		}
	}
	if l == txnproto.Serializable && !s.open && !s.manual && s.options.SetsNext && first != nil && first.OnlyReads() {
		return txnproto.RepeatableRead // a query by itself is serializable without locks
	}
	return l
}

// Names of savepoints in the store, below those of the session's own.
const (
	savepointOfStatement = iota
	savepointOfRow
	savepointsOfSession
)

// Run runs one statement in store, which is the session's transaction: the one that is open or,
// outside of any, a new one for this statement alone. Statements that only concern the session
// (Begins, SetsLevel, Sets) do not look at store. variable gives the value of a script's :name.
//
// What the store itself does not survive, such as a deadlock under most protocols, does not come
// back here: the caller says so with Aborted.
func (s *execSession) Run(store Store, st *execStatement, variable func(string) (Value, bool)) Answer {

	if s.failed && st.Verb != RollsBack && st.Verb != Commits && st.Verb != RollsBackTo {
		return Answer{Err: translate(s.dialect, failedTransaction())}
	}
	if err := s.refuses(st); err != nil {
		return Answer{Err: err}
	}
	if s.statementTime = s.readClock(); !s.open {
		s.transactionTime, s.inherited, s.initial = s.statementTime, s.settings.usual, s.settings
		s.open = s.manual && (st.Verb == Saves || st.Verb == Works && len(st.tables) > 0)
	}
	r := freelist.Record(&s.db.idle)
	r.start(s, store, st, variable)
	r.answer = Answer{Tag: st.tag}
	a := &r.answer
	switch st.Verb {
	case Begins:
		s.begin(r, st, a)
	case SetsLevel:
		s.setLevel(st, a)
	case Commits, RollsBack:
		s.end(r, st, a)
	case Saves, Releases, RollsBackTo:
		s.savepoint(r, st, a)
	default:
		s.work(r, st, a)
	}
	if st.autocommit != nil {
		s.setAutocommit(r, *st.autocommit, a)
	}
	if a.Err != nil && a.Ends == GoesOn && s.open {
		s.fail(store)
	}
	a.Err = translate(s.dialect, a.Err)
	s.db.idle = append(s.db.idle, r)
	return *a
}

// ask prepares a statement and runs it, as a server does with a statement that it receives as text. The
// statement is nil if it could not be prepared.
func (d *frontDatabase) ask(s *execSession, store Store, text Source, variable func(string) (Value, bool)) (*execStatement, Answer) {
	st, err := d.Prepare(text)
	if err != nil {
		return nil, s.reject(store, text, err)
	}
	return st, s.Run(store, st, variable)
}

// reject answers a statement that could not be prepared. The error aborts the transaction like any other.
func (s *execSession) reject(store Store, text Source, err *Error) Answer {
	a := Answer{Err: unprepared(s.dialect, text, err)}
	switch {
	case s.failed && err.Code != SyntaxError:
		a.Err = failedTransaction()
	case s.open:
		s.fail(store)
	default:
		a.Ends = Rollback
	}
	a.Err = translate(s.dialect, a.Err)
	return a
}

func (s *execSession) refuses(st *execStatement) *Error {
	return cmp.Or(st.namedLockRefusal(s.db.protocol, s.db.protocolDialect), s.db.commentRefusal(st), cmp.Or(s.dialect.Identity().refusals(&st.Source, st.deviations)...))
}

// fail handles an error in an open transaction. PostgreSQL aborts the innermost subtransaction at
// once, which releases its locks before the client rolls back to the savepoint.
func (s *execSession) fail(store Store) {
	if s.failed || s.options.KeepsTransaction {
		return
	}
	if s.failed = true; len(s.saves) > 0 {
		store.RollbackTo(savepointsOfSession + len(s.saves) - 1)
	}
}

// clearFailure lets a transaction continue after an error.
func (s *execSession) clearFailure() { s.failed = false }

// setAutocommit commits the open transaction if autocommit was off and is turned on.
func (s *execSession) setAutocommit(r *executor, on bool, a *Answer) {
	commits := on && s.manual && s.open
	if s.manual = !on; commits {
		s.commit(r, a)
	}
}

func failedTransaction() *Error {
	return errorf(FailedTransaction, "current transaction is aborted, commands ignored until end of transaction block")
}

// Aborted tells the session that its transaction is gone in the middle of a statement, and
// returns the error that the client sees.
func (s *execSession) Aborted(r txnproto.AbortReason) *Error {
	s.restore(s.initial)
	s.over()
	return translate(s.dialect, AbortError(r))
}

func (s *execSession) begin(r *executor, st *execStatement, a *Answer) {
	switch {
	case !s.open:
	case s.options.Refuses:
		a.Err = errorf(ActiveTransaction, "cannot start a transaction within a transaction")
		return
	case s.options.BeginCommits:
		a.Ends = Commit
		s.over()
		s.inherited = s.settings.usual
	default: // PostgreSQL warns, and applies the modes
		s.setLevel(st, a)
		return
	}
	s.open, s.level = true, st.Level
	s.readOnly = st.readOnly != nil && *st.readOnly
	s.database = databaseLocks[st.Mode]
	var first txnproto.Op
	switch {
	case r.access.store == nil || a.Ends == Commit: // the first statement in the store does it
		return
	case st.LocksDatabase():
		first.Kind = txnproto.Begin
	case st.TakesSnapshot():
		first.Kind = txnproto.Read // of no row: each read would do
	default:
		return
	}
	if a.Err = r.access.alone(first); a.Err != nil {
		s.over()
		a.Ends, a.Tag = Rollback, ""
	}
}

// lockToCommit locks the whole database where a commit does.
func (a *accessor) lockToCommit() *Error {
	if !a.run.session.options.CommitsLock || !a.run.session.wrote || a.store == nil {
		return nil
	}
	return a.alone(txnproto.Op{Kind: txnproto.Begin, Key: a.run.session.written, Database: txnproto.DatabaseToCommit})
}

// alone runs an operation that belongs to no other statement.
func (a *accessor) alone(op txnproto.Op) (err *Error) {
	defer catch(&err)
	a.do(op)
	return nil
}

func (s *execSession) setLevel(st *execStatement, a *Answer) {
	switch {
	case s.options.SetsNext && st.Mode == "session":
		if s.settings.usual = st.Level; !s.open {
			s.next = txnproto.DefaultLevel
		}
		return
	case s.options.SetsNext && s.open:
		a.Err = errorf(ActiveTransaction, "Transaction characteristics can't be changed while a transaction is in progress")
		return
	case s.options.SetsNext:
		s.next = st.Level
		return
	case !s.open:
		return // likewise
	}
	if s.worked && st.Level != txnproto.DefaultLevel && st.Level != cmp.Or(s.Level(nil), txnproto.ReadCommitted) {
		a.Err = errorf(ActiveTransaction, "SET TRANSACTION ISOLATION LEVEL must be called before any query")
		if s.onlyLocked {
			a.Err = refusal(-1, "changing the isolation level after LOCK TABLE")
		}
		return
	}
	if s.worked && s.readOnly && st.readOnly != nil && !*st.readOnly {
		a.Err = errorf(ActiveTransaction, "transaction read-write mode must be set before any query")
		return
	}
	if st.Level != txnproto.DefaultLevel {
		s.level = st.Level
	}
	if st.readOnly != nil {
		s.readOnly = *st.readOnly
	}
}

func (s *execSession) end(r *executor, st *execStatement, a *Answer) {
	if !s.open {
		if s.options.Refuses {
			a.Err = errorf(NoTransaction, "cannot %s - no transaction is active", strings.ToLower(st.tag))
		}
		return
	}
	if st.Verb == Commits && !s.failed {
		s.commit(r, a)
		return
	}
	a.Ends, a.Tag = Rollback, "ROLLBACK"
	s.restore(s.initial)
	s.over()
}

// commit runs the deferred checks. A failed commit ends the transaction, except in SQLite.
func (s *execSession) commit(r *executor, a *Answer) {
	s.open = s.options.CommitsLock // set first, because an abort during the checks does not return
	if a.Err = r.keys.enforceDeferred(s.deferred); a.Err == nil {
		a.Err = r.access.lockToCommit()
	}
	switch {
	case a.Err == nil:
		a.Ends = Commit
	case s.open:
		a.Tag = ""
		return
	default:
		a.Ends, a.Tag = Rollback, ""
		s.restore(s.initial)
	}
	s.over()
}

// over forgets the transaction.
func (s *execSession) over() {
	s.deferred = nil
	s.txn = txnState{}
	s.settings.timeouts, s.settings.scans = s.settings.usualTimeouts, s.settings.usualScans
	s.open, s.failed, s.worked, s.readOnly, s.level, s.saves = false, false, false, false, txnproto.DefaultLevel, nil
	s.database, s.wrote, s.bySave, s.next = txnproto.DatabaseAsNeeded, false, false, txnproto.DefaultLevel
}

func (s *execSession) savepoint(r *executor, st *execStatement, a *Answer) {
	switch {
	case s.open:
	case s.options.SaveBegins && st.Verb == Saves:
		s.open, s.bySave = true, true
	case s.options.BeginCommits && st.Verb == Saves:
		return
	default:
		a.Err = errorf(NoTransaction, "%s can only be used in transaction blocks", strings.ToUpper(strings.Fields(st.Text)[0]))
		return
	}
	if st.Verb == Saves {
		r.access.store.Savepoint(savepointsOfSession + len(s.saves))
		s.saves = append(s.saves[:len(s.saves):len(s.saves)], savepoint{st.name, len(s.deferred), !s.worked, s.settings})
		return
	}
	at := len(s.saves) - 1
	for at >= 0 && s.saves[at].name != st.name {
		at--
	}
	if at < 0 {
		a.Err = errorf(NoSavepoint, "savepoint %q does not exist", st.name)
		return
	}
	if st.Verb == Releases {
		if at == 0 && s.bySave {
			s.commit(r, a)
			return
		}
		s.saves = s.saves[:at]
		return
	}
	r.access.store.RollbackTo(savepointsOfSession + at)
	if s.saves[at].first && s.worked && r.run.engine.RestartTransaction() {
		s.worked = false
	}
	s.restore(s.saves[at].settings)
	s.saves, s.failed = s.saves[:at+1], false
	s.deferred = slices.Clip(s.deferred[:s.saves[at].deferred])
}
