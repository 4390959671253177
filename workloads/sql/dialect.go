package sql

import (
	"strconv"

	"interleave/internal/base/registry"
	"interleave/txnproto"
)

// Dialect is how systems differ in what they make of the same statements.
type Dialect struct {
	Name string
	// KeepsTransaction says that an error undoes its statement only. Otherwise everything is
	// refused after it until the transaction is rolled back, or a part of it.
	KeepsTransaction bool
	// ReadsFirst says that an update looks at a row before it locks it, and leaves one alone that
	// is not what it looks for. Otherwise rows are locked as they are read by their keys.
	ReadsFirst bool
	// LocksRanges says that statements which lock rows lock all that they read on the way, with the
	// gaps between. Otherwise they lock the rows that they have found.
	LocksRanges bool
	// SetsNext says that set transaction, outside of one, is about the next, and set session
	// transaction about all that follow.
	SetsNext bool
	// CommitsLock says that a commit locks the whole database, and where it cannot, leaves the
	// transaction as it is.
	CommitsLock bool
	// Begin inside of a transaction, and commit and rollback outside: PostgreSQL warns, and goes on.
	// With Refuses they are errors, with BeginCommits such a begin commits the one before, and a
	// savepoint outside is none.
	Refuses, BeginCommits bool
	// SaveBegins says that a savepoint outside of a transaction begins one, which ends when it is
	// released.
	SaveBegins bool
	// CountsTruth says that true is 1 and false is 0, as there is no type of its own for them.
	CountsTruth bool
	// errors are what it calls those that it has other words for.
	errors map[Code]Error
}

// Postgres is the dialect of PostgreSQL.
var Postgres = &Dialect{Name: "postgres"}

// SQLite is that of SQLite, with the names of its result codes.
var SQLite = &Dialect{
	Name: "sqlite", KeepsTransaction: true, CommitsLock: true, Refuses: true, SaveBegins: true, CountsTruth: true,
	errors: map[Code]Error{
		LockNotAvailable:    {Code: SQLiteBusy, Text: "database is locked"},
		DeadlockDetected:    {Code: SQLiteBusy, Text: "database is locked"},
		SerializationError:  {Code: SQLiteBusySnapshot, Text: "database is locked"},
		NotNullViolation:    {Code: "SQLITE_CONSTRAINT"},
		ForeignKeyViolation: {Code: "SQLITE_CONSTRAINT"},
		UniqueViolation:     {Code: "SQLITE_CONSTRAINT"},
		CheckViolation:      {Code: "SQLITE_CONSTRAINT"},
		ActiveTransaction:   {Code: "SQLITE_ERROR"},
		NoTransaction:       {Code: "SQLITE_ERROR"},
		NoSavepoint:         {Code: "SQLITE_ERROR"},
		SyntaxError:         {Code: "SQLITE_ERROR"},
		UndefinedTable:      {Code: "SQLITE_ERROR"},
		UndefinedColumn:     {Code: "SQLITE_ERROR"},
	},
}

// InnoDB is that of MySQL and MariaDB, with the numbers of their errors.
var InnoDB = &Dialect{
	Name: "innodb", KeepsTransaction: true, LocksRanges: true, SetsNext: true, BeginCommits: true, CountsTruth: true,
	errors: map[Code]Error{
		LockNotAvailable:    {Code: LockWaitTimeout, Text: "Lock wait timeout exceeded; try restarting transaction"},
		DeadlockDetected:    {Code: LockDeadlock, Text: "Deadlock found when trying to get lock; try restarting transaction"},
		SerializationError:  {Code: RecordChanged, Text: "Record has changed since last read"},
		ActiveTransaction:   {Code: "1568"},
		NotNullViolation:    {Code: "1048"},
		ForeignKeyViolation: {Code: "23000"}, // 1451 or 1452
		UniqueViolation:     {Code: "1062"},
		CheckViolation:      {Code: "4025"}, // 3819 in MySQL
		SyntaxError:         {Code: "1064"},
		UndefinedTable:      {Code: "1146"},
		UndefinedColumn:     {Code: "1054"},
		CardinalityWrong:    {Code: "1242"},
		NoSavepoint:         {Code: "1305"},
		NoTransaction:       {Code: "1305"},
		ReadOnlyTransaction: {Code: "1792"},
	},
}

// isSystem reports whether a protocol is the built-in model of d's system, with its parameters.
func (d *Dialect) isSystem(protocol string) bool {
	return registry.Is(registry.Protocol, protocol, d.Name)
}

// DialectOf returns the dialect of the system that a protocol is named after, and PostgreSQL's for
// the others.
func DialectOf(protocol string) *Dialect {
	for _, d := range []*Dialect{SQLite, InnoDB} {
		if d.isSystem(protocol) {
			return d
		}
	}
	return Postgres
}

// Beginning is another way to begin a transaction.
type Beginning struct {
	Name, Words string
	Level       txnproto.Level // that it asks for; DefaultLevel: none
}

// Stricter are the ways to begin a transaction at a stricter level than the usual one, on the system
// that a protocol is named after.
func (d *Dialect) Stricter(protocol string) []Beginning {
	switch {
	case protocol != d.Name:
		return nil
	case d == SQLite:
		return []Beginning{{"begin immediate", "begin immediate", txnproto.DefaultLevel}}
	case d == InnoDB:
		return []Beginning{{"serializable, with retry", "set transaction isolation level serializable; begin", txnproto.Serializable}}
	default:
		return []Beginning{
			{"repeatable read, with retry", "begin isolation level repeatable read", txnproto.RepeatableRead},
			{"serializable, with retry", "begin isolation level serializable", txnproto.Serializable},
		}
	}
}

// Text is a value as the system shows it.
func (d *Dialect) Text(v Value) string {
	switch {
	case v.IsNull():
		return "null"
	case v.kind == Bool && d.CountsTruth:
		return strconv.FormatInt(v.n, 10)
	default:
		return v.String()
	}
}

// say returns the error as the system has it.
func (d *Dialect) say(err *Error) *Error {
	if err == nil {
		return nil
	}
	own, ok := d.errors[err.Code]
	if !ok && d.system() != onPostgres && err.Code.dependsOnTyping() {
		return d.uncertain(err)
	}
	if !ok {
		return err
	}
	if own.Text == "" {
		own.Text = err.Text
	}
	own.At = err.At
	return &own
}

// databaseLocks are what begin immediate and begin exclusive lock, as SQLite has them.
var databaseLocks = map[string]txnproto.DatabaseLock{
	"immediate": txnproto.DatabaseToWrite, "exclusive": txnproto.DatabaseAlone,
}

// TakesSnapshot reports whether the statement begins a transaction with its snapshot. It wants to be
// run in a store, too.
func (s *Statement) TakesSnapshot() bool { return s.Mode == "snapshot" }

// LocksDatabase reports whether the statement begins a transaction with a lock. It wants to be run
// in a store, then.
func (s *Statement) LocksDatabase() bool { return databaseLocks[s.Mode] != txnproto.DatabaseAsNeeded }
