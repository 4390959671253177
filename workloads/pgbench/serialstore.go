package pgbench

import (
	"cmp"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
)

// serialStore runs one transaction at a time. It copies initial rows on first access, so its cost
// does not depend on the size of the database.
type serialStore struct {
	db           *sql.Database
	rows, copied sql.Memory       // they roll back together
	work         int              // operations and scanned rows
	scans        []*sql.Statement // one per table, prepared on first use

	inserted map[txnproto.Key]bool // by the current transaction
	trace    lockTrace             // of the current transaction
	traces   []lockTrace           // of earlier ones with several locks
	acquired int                   // how many rows have been locked so far, except by foreign keys

	// Since the last call of track:
	read     []txnproto.Key
	locked   []txnproto.Key // written or locked, in order
	replaced []txnproto.Row // the before-image of each write
}

func (s *serialStore) track() { s.read, s.locked, s.replaced = nil, nil, nil }

// Try implements sql.Store.
func (s *serialStore) Try(op txnproto.Op) *txnproto.Result {
	switch op.Kind {
	case txnproto.Begin:
	case txnproto.Scan:
		found := 0
		for k, ok := s.db.From(op.Key); ok && k < op.End && (op.Limit == 0 || found < int(op.Limit)); k, ok = s.db.From(k + 1) {
			if s.load(k).Exists {
				found++
			}
		}
	case txnproto.Read:
		s.load(op.Key)
	case txnproto.ReadForUpdate:
		s.load(op.Key)
		s.locked = append(s.locked, op.Key)
		s.noteLock(&op)
	default:
		s.inserted[op.Key] = s.inserted[op.Key] || op.Kind == txnproto.Insert
		s.replaced, s.locked = append(s.replaced, s.load(op.Key)), append(s.locked, op.Key)
	}
	return s.rows.Try(op)
}

// noteLock records the lock on a row that other transactions can see.
func (s *serialStore) noteLock(op *txnproto.Op) {
	if !s.rows.Get(op.Key).Exists || s.inserted[op.Key] {
		return
	}
	if op.Strength != txnproto.ForKeyShare && s.trace.strongest[op.Key] <= txnproto.ForKeyShare {
		s.acquired++
	}
	s.trace.add(rowLock{op.Key, cmp.Or(op.Strength, txnproto.ForUpdate), op.Wait == txnproto.WaitBlock})
}

func (s *serialStore) load(k txnproto.Key) txnproto.Row {
	s.work++
	s.read = append(s.read, k)
	if !s.copied.Get(k).Exists {
		put(&s.copied, txnproto.Row{Key: k, Exists: true})
		if at, ok := s.db.From(k); ok && at == k {
			put(&s.rows, txnproto.Row{Key: k, Value: s.db.Initial(k), Exists: true})
		}
	}
	return s.rows.Get(k)
}

func put(m *sql.Memory, row txnproto.Row) {
	if row.Exists {
		m.Try(txnproto.Op{Kind: txnproto.Write, Key: row.Key, Value: row.Value})
	}
}

// Savepoint implements sql.Store.
func (s *serialStore) Savepoint(name int) {
	s.rows.Savepoint(name)
	s.copied.Savepoint(name)
}

// RollbackTo implements sql.Store.
func (s *serialStore) RollbackTo(name int) {
	s.rows.RollbackTo(name)
	s.copied.RollbackTo(name)
}

func (s *serialStore) end(commit bool) {
	s.rows.End(commit)
	s.copied.End(commit)
	if len(s.trace.order) > 1 {
		s.traces = append(s.traces, s.trace)
	}
	s.trace = lockTrace{}
	clear(s.inserted)
}

// changes describes the tracked writes by the old and new contents of their rows. Keys are not
// comparable between databases, because text values are numbered in order of first use.
func (s *serialStore) changes() []string {
	var before, after sql.Memory
	seen := map[txnproto.Key]bool{}
	for _, old := range s.replaced {
		if now := s.load(old.Key); !seen[old.Key] && (now.Exists != old.Exists || now.Value != old.Value) {
			put(&before, old)
			put(&after, now)
		}
		seen[old.Key] = true
	}
	return append(s.describe("-", &before), s.describe("+", &after)...)
}

func (s *serialStore) describe(sign string, rows *sql.Memory) (lines []string) {
	if s.scans == nil {
		for _, t := range s.db.Tables(&sql.Memory{}) {
			scan, _ := s.db.Prepare(sql.Source{Text: "select * from " + sqlshape.Identifier(t.Name)}) // Tables has just run it
			s.scans = append(s.scans, scan)
		}
	}
	for _, scan := range s.scans {
		for _, row := range s.db.Audit(rows, scan, nil).Rows {
			lines = append(lines, sign+scan.Text+tuple(row))
		}
	}
	slices.Sort(lines)
	return lines
}

func tuple(row []sql.Value) string {
	var cells []string
	for _, v := range row {
		cells = append(cells, v.Literal())
	}
	return "(" + strings.Join(cells, ", ") + ")"
}
