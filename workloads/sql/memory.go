package sql

import (
	"time"

	"github.com/tidwall/btree"

	"interleave/txnproto"
)

// Store is where a statement runs: a transaction of some database. workloads.Tx is one.
type Store interface {
	// Try runs one operation. Where that is refused, the transaction lives on.
	Try(op txnproto.Op) *txnproto.Result
	// Savepoint sets the savepoint of that name, RollbackTo undoes what was done since.
	Savepoint(name int)
	RollbackTo(name int)
}

// Memory is a store for one transaction at a time, which is never refused anything but what
// is there already. It holds the rows of the start, and tests.
type memoryStore struct {
	rows   btree.Map[txnproto.Key, txnproto.Value]
	series []series                // rows that take no memory, in order of their keys
	gone   btree.Set[txnproto.Key] // rows of series that have been changed or deleted
	undo   []change
	saves  map[int]int // by name, how long undo was then
	found  txnproto.Result
}

// series is rows whose columns follow from their keys.
type series struct {
	interval
	word txnproto.Value
}

// change is what a row was.
type change struct {
	key         txnproto.Key
	value       txnproto.Value
	there, gone bool
}

// Try implements Store.
func (m *memoryStore) Try(op txnproto.Op) *txnproto.Result {
	r := &m.found
	*r = txnproto.Result{Row: txnproto.Row{Key: op.Key}, Rows: r.Rows[:0]}
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate:
		r.Row = m.Get(op.Key)
	case txnproto.Insert:
		if r.Row = m.Get(op.Key); r.Row.Exists {
			r.Refused = txnproto.Constraint
			return r
		}
		m.set(op.Key, op.Value, true)
	case txnproto.Write:
		m.set(op.Key, op.Value, true)
	case txnproto.Delete:
		m.set(op.Key, 0, false)
	case txnproto.Scan:
		for k, ok := m.From(op.Key); ok && k < op.End; k, ok = m.From(k + 1) {
			r.Rows = append(r.Rows, m.Get(k))
			if len(r.Rows) == int(op.Limit) {
				break
			}
		}
	case txnproto.Begin, txnproto.LockShared: // there is nobody to lock out
	default:
		panic("sql: unexpected operation: " + op.Kind.String())
	}
	return r
}

// Get returns the row of k.
func (m *memoryStore) Get(k txnproto.Key) txnproto.Row {
	if v, ok := m.rows.Get(k); ok {
		return txnproto.Row{Key: k, Value: v, Exists: true}
	}
	for _, s := range m.series {
		if k >= s.first && k < s.end && !m.gone.Contains(k) {
			return txnproto.Row{Key: k, Value: s.word, Exists: true}
		}
	}
	return txnproto.Row{Key: k}
}

// From returns the first key from k on that holds a row, and false where there is none.
func (m *memoryStore) From(k txnproto.Key) (txnproto.Key, bool) {
	best, found := txnproto.Key(0), false
	m.rows.Ascend(k, func(at txnproto.Key, _ txnproto.Value) bool {
		best, found = at, true
		return false
	})
	for _, s := range m.series {
		at := max(k, s.first)
		for at < s.end && m.gone.Contains(at) {
			at++
		}
		if at < s.end && (!found || at < best) {
			best, found = at, true
		}
	}
	return best, found
}

func (m *memoryStore) set(k txnproto.Key, v txnproto.Value, there bool) {
	old := change{key: k, gone: m.gone.Contains(k)}
	old.value, old.there = m.rows.Get(k)
	m.undo = append(m.undo, old)
	if there {
		m.rows.Set(k, v)
	} else {
		m.rows.Delete(k)
	}
	for _, s := range m.series {
		if k >= s.first && k < s.end {
			m.gone.Insert(k)
		}
	}
}

// Savepoint implements Store.
func (m *memoryStore) Savepoint(name int) {
	if m.saves == nil {
		m.saves = map[int]int{}
	}
	m.saves[name] = len(m.undo)
}

// RollbackTo implements Store.
func (m *memoryStore) RollbackTo(name int) { m.undoTo(m.saves[name]) }

func (m *memoryStore) undoTo(mark int) {
	for i := len(m.undo) - 1; i >= mark; i-- {
		old := m.undo[i]
		if old.there {
			m.rows.Set(old.key, old.value)
		} else {
			m.rows.Delete(old.key)
		}
		if !old.gone {
			m.gone.Delete(old.key)
		}
	}
	m.undo = m.undo[:mark]
}

// End ends the transaction; without commit, nothing of it stays.
func (m *memoryStore) End(commit bool) {
	if !commit {
		m.undoTo(0)
	}
	m.undo = m.undo[:0]
	clear(m.saves)
}

// storeWrapper is embedded by stores that intercept a statement's operations.
type storeWrapper struct{ Store }

// Think forwards pg_sleep.
func (s storeWrapper) Think(d time.Duration) { think(s.Store, d) }
