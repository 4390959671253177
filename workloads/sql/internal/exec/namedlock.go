package exec

import (
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
)

// Table and advisory locks are locks on keys beyond all tables and indexes. The protocol's lock table
// therefore finds deadlocks between them and row locks.
const namedKeys = txnproto.Key(catalog.MaxRanges) << catalog.OffsetBits

// namedLocks assigns keys to the table locks and advisory locks of a database.
type namedLocks struct {
	keys  map[string]txnproto.Key
	names []string // the display name of each key, in key order
	// Weakest has an entry for each table that some LOCK TABLE names. The entry is the weakest table lock of a query
	// or write that conflicts with such a LOCK TABLE. Weaker locks, and locks on other tables, could never block and
	// are not taken.
	Weakest map[*catalog.Table]txnproto.NamedLock
}

// key returns the key of a lock, given its name for display.
func (n *namedLocks) key(name string) txnproto.Key {
	k, ok := n.keys[name]
	if !ok {
		if n.keys == nil {
			n.keys = map[string]txnproto.Key{}
		}
		k = namedKeys + txnproto.Key(len(n.names))
		n.keys[name], n.names = k, append(n.names, name)
	}
	return k
}

func (n *namedLocks) name(k txnproto.Key) (string, bool) {
	if k < namedKeys || k-namedKeys >= txnproto.Key(len(n.names)) {
		return "", false
	}
	return n.names[k-namedKeys], true
}

func (n *namedLocks) Op(name string, mode txnproto.NamedLock) txnproto.Op {
	return txnproto.Op{Kind: txnproto.LockShared, LockOnly: true, Named: mode, Key: n.key(name)}
}

// TakesNamedLock reports whether the statement is LOCK TABLE or takes an advisory lock. Only the
// protocol postgres runs these.
func (s *Statement) TakesNamedLock() bool { return s.NamedLock != "" }

// NamedLockRefusal returns an error if the statement takes a table or advisory lock that protocol p does not support.
// Otherwise it returns nil.
func (s *Statement) NamedLockRefusal(p *txnproto.Protocol, server Dialect) *diag.Error {
	if s.TakesNamedLock() && p != nil && !RulesOf(server).NamedLocks {
		word, _, _ := strings.Cut(s.NamedLock, " ")
		return diag.Refusal(diag.Find(s.Text, word), "under a protocol other than postgres, "+s.NamedLock)
	}
	return nil
}

// LockTableTag is the command tag of LOCK TABLE.
const LockTableTag = "LOCK TABLE"
