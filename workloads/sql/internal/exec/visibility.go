package exec

import (
	"cmp"
	"slices"

	"github.com/pgplex/pgparser/nodes"
	"interleave/internal/base/keytree"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
)

// enter makes a WITH query or subquery the current one, and returns the previous one.
func (r *Reader) enter(node nodes.Node) nodes.Node {
	previous := r.current
	r.current = node
	return previous
}

// visibilityStore hides the writes of each part of a statement (the main statement, a WITH query or a
// subquery) from the other parts, as PostgreSQL does. A plain store shows a transaction all its own writes.
type visibilityStore struct {
	rowstore.StoreWrapper
	reader  *Reader
	scans   []plan.TableScan
	written keytree.Map[txnproto.Key, int64] // indexes into images
	images  []beforeImage
}

type beforeImage struct {
	row    txnproto.Row
	writer nodes.Node
}

// Try implements Store.
func (s *visibilityStore) Try(op txnproto.Op) *txnproto.Result {
	if op.Newest || op.Named != txnproto.NotNamed { // constraint checks see all writes
		return s.Store.Try(op)
	}
	var hidden []txnproto.Row
	s.written.Ascend(op.Key, func(k txnproto.Key, i int64) bool {
		before := s.images[i]
		within := k < max(op.End, op.Key+1)
		if within && before.writer != s.reader.current {
			hidden = append(hidden, before.row)
		}
		return within
	})
	switch {
	case hidden == nil && op.Kind.Writes():
		return s.write(op)
	case hidden == nil:
		return s.Store.Try(op)
	case op.Kind == txnproto.Read:
		return &txnproto.Result{Row: hidden[0]}
	case op.Kind == txnproto.Scan:
		return s.scan(op, hidden)
	}
	panic(diag.Refusal(-1, "locking or writing a row that another part of the same statement has written"))
}

// write runs a write. It first saves the old row, if another part of the statement may still read its table.
func (s *visibilityStore) write(op txnproto.Op) *txnproto.Result {
	r := s.reader
	pending := func(scan plan.TableScan) bool {
		done := r.results[scan.Owner] != nil && r.results[scan.Owner].Complete
		return scan.Table == r.db.Ranges[op.Key>>catalog.OffsetBits].Table && scan.Owner != r.current && !done
	}
	if _, saved := s.written.Get(op.Key); saved || !slices.ContainsFunc(s.scans, pending) {
		return s.Store.Try(op)
	}
	old := txnproto.Row{Key: op.Key}
	if op.Kind != txnproto.Insert {
		read := s.Store.Try(txnproto.Op{Kind: txnproto.Read, Key: op.Key, SQL: op.SQL & (txnproto.FromSQL | txnproto.TableRow | txnproto.IndexEntry)})
		if read.Refused != txnproto.NoReason {
			return read
		}
		old = read.Row
	}
	result := s.Store.Try(op)
	if result.Refused == txnproto.NoReason {
		s.written.Set(op.Key, int64(len(s.images)))
		s.images = append(s.images, beforeImage{old, r.current})
	}
	return result
}

// scan replaces the written rows of a range with their old versions.
func (s *visibilityStore) scan(op txnproto.Op, hidden []txnproto.Row) *txnproto.Result {
	op.Limit, op.SQL = 0, op.SQL&^(txnproto.Backward|txnproto.OmitPurged) // a limit would count the hidden inserts
	result := *s.Store.Try(op)
	result.Rows = slices.Concat(hidden, result.Rows)
	slices.SortStableFunc(result.Rows, func(a, b txnproto.Row) int { return cmp.Compare(a.Key, b.Key) })
	result.Rows = slices.CompactFunc(result.Rows, func(a, b txnproto.Row) bool { return a.Key == b.Key })
	return &result
}
