package sql

import "interleave/txnproto"

// Beginning is another way to begin a transaction.
type Beginning struct {
	Name, Words string
	Level       txnproto.Level // that it asks for; DefaultLevel: none
}

// databaseLocks are what begin immediate and begin exclusive lock, as SQLite has them.
var databaseLocks = map[string]txnproto.DatabaseLock{
	"immediate": txnproto.DatabaseToWrite, "exclusive": txnproto.DatabaseAlone,
}

// TakesSnapshot reports whether the statement begins a transaction with its snapshot. It wants to be
// run in a store, too.
func (s *execStatement) TakesSnapshot() bool { return s.Mode == "snapshot" }

// LocksDatabase reports whether the statement begins a transaction with a lock. It wants to be run
// in a store, then.
func (s *execStatement) LocksDatabase() bool {
	return databaseLocks[s.Mode] != txnproto.DatabaseAsNeeded
}
