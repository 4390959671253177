package storage

import (
	"github.com/tidwall/btree"

	"interleave/txnproto"
)

// Memory is a store for one transaction at a time, which is never refused anything but what
// is there already. It holds the rows of the start, and tests.
type Memory struct {
	Rows       btree.Map[txnproto.Key, txnproto.Value]
	Series     []Series                // rows that take no memory, in order of their keys
	Overridden btree.Set[txnproto.Key] // rows of series that have been changed or deleted
	undo       []undoEntry
	savepoints map[int]int // by name, how long undo was then
	result     txnproto.Result
}

// Series is rows whose columns follow from their keys.
type Series struct {
	KeyRange
	Value txnproto.Value
}

// undoEntry is what a row was.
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
	case txnproto.Begin, txnproto.LockShared: // there is nobody to lock out
	default:
		panic("sql: unexpected operation: " + op.Kind.String())
	}
	return r
}

// Get returns the row of k.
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

// From returns the first key from k on that holds a row, and false where there is none.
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

// End ends the transaction; without commit, nothing of it stays.
func (m *Memory) End(commit bool) {
	if !commit {
		m.undoTo(0)
	}
	m.undo = m.undo[:0]
	clear(m.savepoints)
}

// CountGenerated counts the keys in an interval that belong to series.
func (m *Memory) CountGenerated(keys KeyRange) (n int64) {
	for _, s := range m.Series {
		if first, end := max(s.First, keys.First), min(s.End, keys.End); first < end {
			n += int64(end - first)
		}
	}
	return n
}
