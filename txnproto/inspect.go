package txnproto

// Inspector is implemented by a controller that reports its locks, timestamps and versions as values.
// simulate schedule prints them in JSON.
type Inspector interface {
	// Inspect appends the controller's state to s, in an order that depends only on that state. It may be
	// called from within Host.Blocked, and must change nothing.
	Inspect(s *State)
}

// State is what an Inspector reports.
type State struct {
	// Locks lists the entries of one lock together, with its waiters in queue order.
	Locks []LockState
	Rows  []RowState
}

// LockScope is the kind of object that a lock protects.
type LockScope string

// The scopes.
const (
	ScopeRow   LockScope = "item"        // the row Key, and the gap before it
	ScopeRange LockScope = "range"       // the keys in [Key, End)
	ScopeEnd   LockScope = "end"         // the gap after the last row
	ScopeTable LockScope = "table"       // all rows
	ScopeTxn   LockScope = "transaction" // the transaction whose ID is Key, for others to await its end
)

// LockState is a lock that a transaction holds or waits for.
type LockState struct {
	Scope    LockScope
	Key, End Key
	Txn      TxnID
	// Mode and Gap are abbreviations such as S or IX. One of them may be empty.
	Mode, Gap string
	Waiting   bool
}

// RowState has the timestamps of a row. A multiversion protocol reports one for each version, oldest first.
type RowState struct {
	Key      Key
	RTS, WTS Timestamp
	// Uncommitted are the open transactions that have written the row or version.
	Uncommitted []TxnID
}
