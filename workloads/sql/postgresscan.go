package sql

import (
	"cmp"
	"math"

	"interleave/txnproto"
)

// PostgreSQL reads rows at the statement's snapshot and locks only those that satisfy the condition,
// in the order of the scan.

// contents returns the flag for what a key holds.
func (d *catalogDB) contents(k txnproto.Key) txnproto.SQLFlags {
	if d.ranges[k>>placeBits].index == nil {
		return txnproto.TableRow
	}
	return txnproto.IndexEntry
}

// SearchFlags describe a lookup by an index's columns.
func (en *pgEngine) SearchFlags(x *index) txnproto.SQLFlags {
	if x.primary() && en.ScansSequentially(x.table) {
		return txnproto.SeqScan | txnproto.TableRow
	}
	return txnproto.IndexScan | en.db.contents(x.start())
}

// ScanPath is partRows for PostgreSQL.
func (en *pgEngine) ScanPath(q *query, s *step, p *path, f *frame, wanted int, next func(rows int64) bool) bool {
	lock := q.locks[s.part]
	if lock != nil && len(q.steps) == 1 && p.single() && p.index.primary() && len(s.filters) == len(p.equal) && en.run.session.txn.hidden == nil {
		// The key is the whole condition, so one operation can both read and lock.
		keys, ok := p.key(f)
		if !ok {
			return true
		}
		op := lock.op(keys.first)
		op.SQL = en.SearchFlags(p.index)
		row := en.access.do(op).Row
		if !row.Exists {
			return true
		}
		f.found[s.part], f.rows[s.part] = foundAt(&row, true), en.db.columnsOf(p.table, &row)
		return next(1)
	}
	var rows int64
	return en.scanPostgres(p, f, wanted, lock != nil || en.run.writes, func(row *txnproto.Row) bool {
		f.found[s.part], f.rows[s.part] = foundAt(row, false), en.db.columnsOf(p.table, row)
		if rows == 0 && p.unbounded() {
			rows = en.access.scanned
		}
		return next(max(rows, 1))
	})
}

// scanPostgres yields a path's rows without locking them. With physical, their order is the heap's
// where the index does not determine it.
func (en *pgEngine) scanPostgres(p *path, f *frame, wanted int, physical bool, yield func(*txnproto.Row) bool) bool {
	op := txnproto.Op{Kind: txnproto.Scan, SQL: en.SearchFlags(p.index)}
	if p.sequential() {
		op.SQL = txnproto.SeqScan | txnproto.TableRow
	}
	var order func(a, b txnproto.Row) int
	switch {
	case !physical || wanted > 0 || p.ordered:
	case p.sequential():
		order = func(a, b txnproto.Row) int { return cmp.Compare(heapPosition(a.Value), heapPosition(b.Value)) }
	case !p.index.unique:
		order = func(a, b txnproto.Row) int { return en.db.entryOrder(a, b) }
	}
	each := yield
	if !p.index.primary() {
		each = func(entry *txnproto.Row) bool {
			row := en.access.do(txnproto.Op{Kind: txnproto.Read, Key: txnproto.Key(entry.Value), SQL: txnproto.TableRow}).Row
			if hidden, ok := en.access.hiddenBy(&row); ok && !entry.Own {
				row = hidden
			}
			return !row.Exists || yield(&row)
		}
	}
	lookups, found := 0, 0
	if !p.sequential() && !p.single() && wanted == 0 && en.mayScan() {
		uncounted := each
		each = func(row *txnproto.Row) bool {
			found++
			return uncounted(row)
		}
		defer func() { en.noteSearch(p.table, lookups, found) }()
	}
	return en.access.eachInterval(p, f, wanted, func(keys interval, wanted int) bool {
		if lookups++; !keys.one() {
			scan := op
			scan.SQL |= p.direction()
			return en.access.scan(scan, keys, wanted, order, each)
		}
		row := en.access.do(txnproto.Op{Kind: txnproto.Read, Key: keys.first, SQL: op.SQL}).Row
		if hidden, ok := en.access.hiddenBy(&row); ok && !each(&hidden) {
			return false
		}
		return !row.Exists || each(&row)
	})
}

// heapPosition orders row versions as a heap without free space does: as they were written.
// Generated rows come first.
func heapPosition(word txnproto.Value) txnproto.Value { return max(word, 0) }

// entryOrder orders the equal entries of a non-unique index by the heap position that they point to.
func (d *catalogDB) entryOrder(a, b txnproto.Row) int {
	age := func(entry *txnproto.Row) (txnproto.Version, txnproto.Value) {
		switch {
		case entry.Own:
			return math.MaxUint64, 0
		case entry.Version == 0:
			return 0, heapPosition(d.Initial(txnproto.Key(entry.Value)))
		default:
			return entry.Version, 0
		}
	}
	if c := cmp.Compare(a.Key>>rowBits, b.Key>>rowBits); c != 0 {
		return c
	}
	versionA, positionA := age(&a)
	versionB, positionB := age(&b)
	return cmp.Or(cmp.Compare(versionA, versionB), cmp.Compare(positionA, positionB))
}

// LockRow locks a row that the statement has read, and returns its current version.
func (en *pgEngine) LockRow(lock *locking, was *found) txnproto.Row {
	op := lock.op(was.key)

	op.SQL, op.Value = txnproto.Recheck, was.word
	row := en.access.do(op).Row
	if hidden, ok := en.access.hiddenBy(&row); ok && hidden.Value == was.word {
		en.lockHidden(op)
	}
	for tries := 0; !row.Exists && !row.Own && tries < maxMoves; tries++ {
		key, moved := en.movedTo(was)
		if !moved {
			break
		}
		op = lock.op(key)
		op.Newest = true
		row = en.access.do(op).Row
	}
	return row
}
