package rowstore

import (
	"interleave/internal/base/keytree"
	"interleave/txnproto"
)

// Memory is an in-memory Store for one transaction at a time. It refuses no operation except the insert of an
// existing key. A database keeps its initial rows in one.
type Memory struct {
	Rows       keytree.Map[txnproto.Key, txnproto.Value]
	Series     []Series                  // ranges of generated rows, in key order
	Overridden keytree.Set[txnproto.Key] // the generated rows that have been updated or deleted
	undo       []undoEntry
	savepoints map[int]int // the length of undo at each savepoint
	result     txnproto.Result
}

// Series is a range of generated rows. Their columns are computed from their keys, so they take no memory.
type Series struct {
	KeyRange
	Value txnproto.Value
}

// undoEntry is the state of a key before a write.
type undoEntry struct {
	key                 txnproto.Key
	value               txnproto.Value
	existed, overridden bool
}

// Try implements Store.
func (m *Memory) Try(op txnproto.Op) *txnproto.Result {
	r := &m.result
	*r = txnproto.Result{Row: txnproto.Row{Key: op.Key}, Rows: r.Rows[:0]}
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate:
		r.Row = m.Get(op.Key)
	case txnproto.Insert:
		if r.Row = m.Get(op.Key); r.Row.Exists {
			r.Refused = txnproto.Constraint
			return r
		}
		m.Set(op.Key, op.Value, true)
	case txnproto.Write:
		m.Set(op.Key, op.Value, true)
	case txnproto.Delete:
		m.Set(op.Key, 0, false)
	case txnproto.Scan:
		for k, ok := m.From(op.Key); ok && k < op.End; k, ok = m.From(k + 1) {
			r.Rows = append(r.Rows, m.Get(k))
			if len(r.Rows) == int(op.Limit) {
				break
			}
		}
	case txnproto.Begin, txnproto.LockShared: // locks are unnecessary without concurrent transactions
	default:
		panic("sql: unexpected operation: " + op.Kind.String())
	}
	return r
}

// Get returns the row with key k.
func (m *Memory) Get(k txnproto.Key) txnproto.Row {
	if v, ok := m.Rows.Get(k); ok {
		return txnproto.Row{Key: k, Value: v, Exists: true}
	}
	for _, s := range m.Series {
		if k >= s.First && k < s.End && !m.Overridden.Contains(k) {
			return txnproto.Row{Key: k, Value: s.Value, Exists: true}
		}
	}
	return txnproto.Row{Key: k}
}

// From returns the first key at or after k that has a row, and false if there is none.
func (m *Memory) From(k txnproto.Key) (txnproto.Key, bool) {
	best, found := txnproto.Key(0), false
	m.Rows.Ascend(k, func(at txnproto.Key, _ txnproto.Value) bool {
		best, found = at, true
		return false
	})
	for _, s := range m.Series {
		at := max(k, s.First)
		for at < s.End && m.Overridden.Contains(at) {
			at++
		}
		if at < s.End && (!found || at < best) {
			best, found = at, true
		}
	}
	return best, found
}

// Set writes a row, or deletes it if exists is false.
func (m *Memory) Set(k txnproto.Key, v txnproto.Value, exists bool) {
	old := undoEntry{key: k, overridden: m.Overridden.Contains(k)}
	old.value, old.existed = m.Rows.Get(k)
	m.undo = append(m.undo, old)
	if exists {
		m.Rows.Set(k, v)
	} else {
		m.Rows.Delete(k)
	}
	for _, s := range m.Series {
		if k >= s.First && k < s.End {
			m.Overridden.Insert(k)
		}
	}
}

// Savepoint implements Store.
func (m *Memory) Savepoint(name int) {
	if m.savepoints == nil {
		m.savepoints = map[int]int{}
	}
	m.savepoints[name] = len(m.undo)
}

// RollbackTo implements Store.
func (m *Memory) RollbackTo(name int) { m.undoTo(m.savepoints[name]) }

func (m *Memory) undoTo(mark int) {
	for i := len(m.undo) - 1; i >= mark; i-- {
		old := m.undo[i]
		if old.existed {
			m.Rows.Set(old.key, old.value)
		} else {
			m.Rows.Delete(old.key)
		}
		if !old.overridden {
			m.Overridden.Delete(old.key)
		}
	}
	m.undo = m.undo[:mark]
}

// End commits or rolls back the transaction.
func (m *Memory) End(commit bool) {
	if !commit {
		m.undoTo(0)
	}
	m.undo = m.undo[:0]
	clear(m.savepoints)
}

// CountGenerated returns the number of keys in a range that belong to a Series.
func (m *Memory) CountGenerated(keys KeyRange) (n int64) {
	for _, s := range m.Series {
		if first, end := max(s.First, keys.First), min(s.End, keys.End); first < end {
			n += int64(end - first)
		}
	}
	return n
}
