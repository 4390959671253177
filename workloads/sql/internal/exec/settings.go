package exec

import (
	"time"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
)

// sessionSettings holds the settings that SET can change.
type sessionSettings struct {
	DefaultLevel              txnproto.Level
	Timeouts, sessionTimeouts Timeouts
	Scans, SessionScans       ScanSettings
	ForeignKeys               Toggle // SQLite's PRAGMA foreign_keys
	// deferredKeys has the modes that SET CONSTRAINTS has chosen in this transaction.
	deferredKeys map[*catalog.ForeignKey]bool
}

// defers reports whether the checks of a foreign key wait for the commit.
func (s *Session) defers(f *catalog.ForeignKey) bool {
	if deferred, ok := s.Settings.deferredKeys[f]; ok {
		return deferred
	}
	return f.Deferred
}

// restore undoes SET on a rollback, if the dialect's settings are transactional.
func (s *Session) restore(to sessionSettings) {
	if s.Dialect.ExecutionRules().TransactionalSettings {
		s.Settings = to
	}
}

// Timeouts are a session's settings for lock waits. Zero selects the protocol's parameter.
type Timeouts struct {
	Lock       time.Duration
	DeadlockMs uint32
}

// Apply sets the timeouts of an operation.
func (t Timeouts) Apply(op *txnproto.Op) { op.Timeout, op.DeadlockTimeoutMs = t.Lock, t.DeadlockMs }

// SetTimeouts applies a change for the session or, if local, until the transaction ends.
func (s *Session) SetTimeouts(local bool, change func(*Timeouts)) {
	if !local {
		change(&s.Settings.sessionTimeouts)
	}
	if !local || s.open {
		change(&s.Settings.Timeouts)
	}
}

// Toggle is a session's value of a Boolean setting.
type Toggle uint8

// The values of a Toggle. Unset selects the protocol's parameter.
const (
	Unset Toggle = iota
	On
	Off
)

// ScanSettings are a session's values of enable_indexscan and enable_seqscan.
type ScanSettings struct{ Index, Sequential Toggle }
