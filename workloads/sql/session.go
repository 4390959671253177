package sql

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/base/freelist"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// Session is one connection's state. It is a value: a copy is a state to which one can go back,
// as when a transaction is run ahead, or again.
type Session struct {
	Dialect *Dialect
	// LastInsertID is the value of last_insert_id() and last_insert_rowid().
	LastInsertID int64

	db            *Database
	open          bool // begin has been said
	failed        bool // after an error
	worked        bool // the transaction has read or written
	onlyLocked    bool // but only with LOCK TABLE
	readOnly      bool
	manual        bool           // autocommit is off
	rowLimit      int64          // replaces maxExamined if higher
	unlimited     bool           // exempt from the row limits
	level         txnproto.Level // of this transaction
	next          txnproto.Level // of this or the next, where it does not say
	usual         txnproto.Level // of those that do not say
	inherited     txnproto.Level // usual, when the transaction began
	timeouts      timeouts
	usualTimeouts timeouts              // without SET LOCAL
	database      txnproto.DatabaseLock // that of begin immediate
	written       txnproto.Key          // a row that the transaction has changed, if it wrote any
	wrote         bool
	deferred      []keyEvent  // foreign-key checks for the commit
	saves         []savepoint // the oldest first
	bySave        bool        // the first of them has begun the transaction, and ends it
	engine        engineState
	initial       sessionSettings // when the transaction began
	rand          rng.Stream
	drawn         int
	draws         *[]drawn

	results map[nodes.Node]*cachedRows // of the current statement
	part    nodes.Node                 // its WITH query or subquery that is running; nil: the statement itself

	transactionTime, statementTime time.Duration // when they began
	clockFrozen                    bool
	firstInsertID                  int64 // of the current statement; see noteInsertID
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
	from *sequence
	n    int64
}

var defaultStream = rng.StreamOf(0, 0)

// NewSession returns a session outside of any transaction. rand is where random() draws from.
func (d *Database) NewSession(rand *rng.Stream) Session {
	s := Session{Dialect: Postgres, db: d, draws: new([]drawn), rand: defaultStream}
	if rand != nil {
		s.rand = *rand
	}
	return s
}

// Seed has random() draw from a stream.
func (s *Session) Seed(rand rng.Stream) { s.rand = rand }

// Open reports whether the session is in a transaction that begin has begun.
func (s *Session) Open() bool { return s.open }

// Autocommit reports whether a statement outside a transaction commits by itself.
func (s *Session) Autocommit() bool { return !s.manual }

// OnlyReads reports whether its transaction has declared that.
func (s *Session) OnlyReads() bool { return s.open && s.readOnly }

// Failed reports whether an error has ended the transaction, which is not rolled back yet.
func (s *Session) Failed() bool { return s.failed }

// Level is the isolation level that the session's transaction has asked for, which begins with a
// statement; nil: with a pause.
func (s *Session) Level(first *Statement) txnproto.Level {
	l := s.usual
	if s.open {
		l = s.inherited
	}
	for _, asked := range []txnproto.Level{s.next, s.level} {
		if asked != txnproto.DefaultLevel {
			l = asked
		}
	}
	if l == txnproto.Serializable && !s.open && !s.manual && s.Dialect.SetsNext && first != nil && first.OnlyReads() {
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
func (s *Session) Run(store Store, st *Statement, variable func(string) (Value, bool)) Answer {
	if variable == nil {
		variable = func(string) (Value, bool) { return Value{}, false }
	}
	if s.failed && st.Verb != RollsBack && st.Verb != Commits && st.Verb != RollsBackTo {
		return Answer{Err: s.Dialect.say(failedTransaction())}
	}
	if err := s.refuses(st); err != nil {
		return Answer{Err: err}
	}
	if s.statementTime = s.readClock(); !s.open {
		s.transactionTime, s.inherited, s.initial = s.statementTime, s.usual, s.settings()
		s.open = s.manual && (st.Verb == Saves || st.Verb == Works && len(st.tables) > 0)
	}
	r := freelist.Record(&s.db.idle)
	*r = running{Session: s, store: store, variable: variable, statement: st, answer: Answer{Tag: st.tag}}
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
	a.Err = s.Dialect.say(a.Err)
	s.db.idle = append(s.db.idle, r)
	return *a
}

// Ask prepares a statement and runs it, as a server does with one that it is sent as text. The
// statement is nil where it could not be prepared.
func (s *Session) Ask(store Store, text Source, variable func(string) (Value, bool)) (*Statement, Answer) {
	st, err := s.db.Prepare(text)
	if err == nil {
		return st, s.Run(store, st, variable)
	}
	a := Answer{Err: s.Dialect.unprepared(text, err)}
	switch {
	case s.failed && err.Code != SyntaxError:
		a.Err = failedTransaction()
	case s.open:
		s.fail(store)
	default:
		a.Ends = Rollback
	}
	a.Err = s.Dialect.say(a.Err)
	return nil, a
}

func (s *Session) refuses(st *Statement) *Error {
	return cmp.Or(st.namedLockRefusal(s.db.system.protocol), s.db.commentRefusal(st), cmp.Or(s.Dialect.refusals(&st.Source, st.deviations)...))
}

// fail handles an error in an open transaction. PostgreSQL aborts the innermost subtransaction at
// once, which releases its locks before the client rolls back to the savepoint.
func (s *Session) fail(store Store) {
	if s.failed || s.Dialect.KeepsTransaction {
		return
	}
	if s.failed = true; len(s.saves) > 0 {
		store.RollbackTo(savepointsOfSession + len(s.saves) - 1)
	}
}

// setAutocommit commits the open transaction if autocommit was off and is turned on.
func (s *Session) setAutocommit(r *running, on bool, a *Answer) {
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
func (s *Session) Aborted(r txnproto.AbortReason) *Error {
	s.restore(s.initial)
	s.over()
	return s.Dialect.say(AbortError(r))
}

func (s *Session) begin(r *running, st *Statement, a *Answer) {
	switch {
	case !s.open:
	case s.Dialect.Refuses:
		a.Err = errorf(ActiveTransaction, "cannot start a transaction within a transaction")
		return
	case s.Dialect.BeginCommits:
		a.Ends = Commit
		s.over()
		s.inherited = s.usual
	default: // PostgreSQL warns, and applies the modes
		s.setLevel(st, a)
		return
	}
	s.open, s.level = true, st.Level
	s.readOnly = st.readOnly != nil && *st.readOnly
	s.database = databaseLocks[st.Mode]
	var first txnproto.Op
	switch {
	case r.store == nil || a.Ends == Commit: // the first statement in the store does it
		return
	case st.LocksDatabase():
		first.Kind = txnproto.Begin
	case st.TakesSnapshot():
		first.Kind = txnproto.Read // of no row: each read would do
	default:
		return
	}
	if a.Err = r.alone(first); a.Err != nil {
		s.over()
		a.Ends, a.Tag = Rollback, ""
	}
}

// lockToCommit locks the whole database where a commit does.
func (r *running) lockToCommit() *Error {
	if !r.Dialect.CommitsLock || !r.wrote || r.store == nil {
		return nil
	}
	return r.alone(txnproto.Op{Kind: txnproto.Begin, Key: r.written, Database: txnproto.DatabaseToCommit})
}

// alone runs an operation that belongs to no other statement.
func (r *running) alone(op txnproto.Op) (err *Error) {
	defer catch(&err)
	r.do(op)
	return nil
}

func (s *Session) setLevel(st *Statement, a *Answer) {
	switch {
	case s.Dialect.SetsNext && st.Mode == "session":
		if s.usual = st.Level; !s.open {
			s.next = txnproto.DefaultLevel
		}
		return
	case s.Dialect.SetsNext && s.open:
		a.Err = errorf(ActiveTransaction, "Transaction characteristics can't be changed while a transaction is in progress")
		return
	case s.Dialect.SetsNext:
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

func (s *Session) end(r *running, st *Statement, a *Answer) {
	if !s.open {
		if s.Dialect.Refuses {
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
func (s *Session) commit(r *running, a *Answer) {
	s.open = s.Dialect.CommitsLock // set first, because an abort during the checks does not return
	if a.Err = r.enforceDeferred(s.deferred); a.Err == nil {
		a.Err = r.lockToCommit()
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
func (s *Session) over() {
	s.deferred = nil
	s.engine.endTransaction()
	s.timeouts = s.usualTimeouts
	s.open, s.failed, s.worked, s.readOnly, s.level, s.saves = false, false, false, false, txnproto.DefaultLevel, nil
	s.database, s.wrote, s.bySave, s.next = txnproto.DatabaseAsNeeded, false, false, txnproto.DefaultLevel
}

func (s *Session) savepoint(r *running, st *Statement, a *Answer) {
	switch {
	case s.open:
	case s.Dialect.SaveBegins && st.Verb == Saves:
		s.open, s.bySave = true, true
	case s.Dialect.BeginCommits && st.Verb == Saves:
		return
	default:
		a.Err = errorf(NoTransaction, "%s can only be used in transaction blocks", strings.ToUpper(strings.Fields(st.Text)[0]))
		return
	}
	if st.Verb == Saves {
		r.store.Savepoint(savepointsOfSession + len(s.saves))
		s.saves = append(s.saves[:len(s.saves):len(s.saves)], savepoint{st.name, len(s.deferred), !s.worked, s.settings()})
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
	r.store.RollbackTo(savepointsOfSession + at)
	if s.Dialect == InnoDB && s.saves[at].first && s.worked {
		r.restartEngine()
		s.worked = false
	}
	s.restore(s.saves[at].settings)
	s.saves, s.failed = s.saves[:at+1], false
	s.deferred = slices.Clip(s.deferred[:s.saves[at].deferred])
}
