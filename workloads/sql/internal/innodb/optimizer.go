package innodb

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
)

// optimizer chooses the access paths of locking reads, by the current contents of their tables.
type optimizer struct {
	run    *exec.Run
	db     *exec.Database
	access *exec.Accessor
	reader *exec.Reader
	server *server
	engine *engine
}

// On a small table, a few rows can change InnoDB's choice of access path, and the path decides what a statement
// locks. So a locking statement on such a table counts the entries in each usable range, as the optimizer does, and
// applies the thresholds that EXPLAIN shows on MariaDB 10.11 and MySQL 9.6.

// smallTable is the maximum number of initial rows for which paths are chosen by counting.
const smallTable = 100

// planQuery returns q with the access path for the current contents of its table.
func (o *optimizer) planQuery(q *plan.Query, f *expr.Frame) *plan.Query {
	if q.Planned || len(q.Steps) == 0 || !o.run.Simulated || o.engine.lockFor(q, 0) == nil {
		return q
	}
	if q = o.planSubqueries(q, f); len(q.Steps) > 1 || q.Steps[0].Path == nil {
		return q
	}
	return o.choosePath(q, f)
}

// choosePath chooses the access path for a locking read of one table.
func (o *optimizer) choosePath(q *plan.Query, f *expr.Frame) *plan.Query {
	s := q.Steps[0]
	best := s.Path
	free := q.Relations[0].Hint == nil
	if free && o.db.HasAtMost(best.Table, smallTable) && !(q.Sorted && q.Limit != nil && !best.Index.Primary()) {
		best = o.cheapestPath(q, f)
	} else if !o.db.HasAtMost(best.Table, smallTable) {
		best = o.chooseIndex(q)
	}
	if free && best.Index.Primary() && !q.IsWriteSearch {
		best = o.coveringScan(q, best, f)
	}
	planned := *q
	s.Path, planned.Planned = best, true
	planned.Steps, planned.Sorted = []plan.Step{s}, q.PlainSort && best.SortedBy(q.Sort, 0)
	if len(q.Sort) > 0 && !needsSort(q) {
		planned.Sort = nil
	}
	planIndexEnd(&planned)
	return &planned
}

// coveringScan returns a full scan of a covering index for q if the optimizer prefers that to p, and otherwise p. p
// is a path in the primary key. On a table of a few rows, the full scan replaces even a range or several lookups.
func (o *optimizer) coveringScan(q *plan.Query, p *plan.Path, f *expr.Frame) *plan.Path {
	t, used := p.Table, q.Relations[0].UsedColumns
	scan := &plan.Path{Table: t, Index: coveringIndex(t, used)}
	switch {
	case scan.Index != nil && !needsSort(q):
		if p.Score() == 0 {
			return scan
		}
	case hasColumns(&t.Key, used) && (o.server.mysql || !needsSort(q)) && p.Score() > 0:
		scan.Index = &t.Key
	default:
		return p
	}
	most := 0
	switch lookups := len(p.KeyRanges(f)); {
	case o.server.mysql && (lookups > 1 || p.HasRange()):
		most = 4
	case !o.server.mysql && lookups > 1:
		most = 3 * lookups
	}
	if most > 0 && o.db.HasAtMost(t, smallTable) && o.count(scan, f) <= most {
		return scan
	}
	return p
}

// needsSort reports whether q has a sort key that no equality condition makes constant.
func needsSort(q *plan.Query) bool {
	return slices.ContainsFunc(q.Sort, func(s plan.SortKey) bool {
		at := columnOf(q.Relations[0], s.By)
		return !slices.ContainsFunc(q.Bounds, func(b plan.Bound) bool { return b.Column == at && b.Op == "=" && len(b.Values) == 1 && b.IsConstant() })
	})
}

// followsOrder reports whether reading p forwards or backwards yields the rows in q's ORDER BY order.
func followsOrder(q *plan.Query, p *plan.Path) bool {
	reversed := reversedSort(q)
	return q.PlainSort && p.SortedBy(q.Sort, 0) || reversed != nil && p.SortedBy(reversed, 0)
}

// cheapestPath returns the range with the fewest entries, or a scan of the table if that is cheaper.
func (o *optimizer) cheapestPath(q *plan.Query, f *expr.Frame) *plan.Path {
	best := q.Steps[0].Path
	usable := slices.DeleteFunc(slices.Clone(q.Steps[0].Candidates), func(p *plan.Path) bool { return p.Score() == 0 })
	if len(usable) == 0 || best.IsUniqueLookup() && (!q.IsWriteSearch || best.Index.Primary() || o.server.mysql) || len(usable) == 1 && (best.IsUniqueLookup() || best.Index.Primary()) {
		return best
	}
	slices.SortStableFunc(usable, func(a, b *plan.Path) int { return keyClass(a.Index) - keyClass(b.Index) })
	entries := smallTable + 1
	for _, p := range usable {
		n := max(o.count(p, f), 1)
		if p.Index.Primary() {
			n = (n + 2) / 3 // the clustered index needs no row lookups
		}
		if n < entries || n == entries && len(p.Index.Columns) < len(best.Index.Columns) && !best.Index.Primary() && !o.server.mysql {
			best, entries = p, n
		}
	}
	if best.Index.Primary() || entries > smallTable || entries < 2 && len(q.Sort) == 0 || isCovering(best.Index, q.Relations[0].UsedColumns) && !q.IsWriteSearch {
		return best
	}
	all := &plan.Path{Table: best.Table, Index: &best.Table.Key}
	if rows := o.count(all, f); rows <= smallTable && o.prefersScan(q, f, best, entries, rows) {
		return all
	}
	return best
}

// prefersScan reports whether the optimizer scans the whole table instead of reading path p. entries is the number of
// index entries on p, and rows is the number of rows in the table.
func (o *optimizer) prefersScan(q *plan.Query, f *expr.Frame, p *plan.Path, entries, rows int) bool {
	ranged := p.HasRange()
	all := plan.Path{Table: p.Table, Index: &p.Table.Key}
	if q.Limit != nil && followsOrder(q, p) {
		return false
	}
	if followsOrder(q, &all) { // the scan saves the sort, and with a limit it may end early
		_, most := o.reader.OffsetAndLimit(q, f)
		switch {
		case most >= 0 && entries*(entries+1) > rows*most:
			return true
		case o.server.mysql && ranged && (rows <= 4 || most >= 0 && rows <= 6 || 2*entries > rows):
			return true
		}
	}
	if o.server.mysql {
		return 7*entries > 2*(rows+21) && (ranged || q.IsWriteSearch)
	}
	return 6*entries > rows+14
}

// count returns the number of entries on a path. It may stop counting once it exceeds smallTable. Like the
// optimizer's index dive, it takes no locks, and includes the entries that uncommitted transactions have inserted or
// deleted.
func (o *optimizer) count(p *plan.Path, f *expr.Frame) (n int) {
	o.access.EachRange(p, f, 0, func(keys rowstore.KeyRange, _ int) bool {
		op := txnproto.Op{Kind: txnproto.Scan, Key: keys.First, End: keys.End, Limit: smallTable + 1, Newest: true, SQL: txnproto.Dirty}
		for _, row := range o.access.Do(op).Rows {
			if row.Exists || (row.Dirty || row.Own) && !p.IsUnbounded() {
				n++
			}
		}
		return n <= smallTable
	})
	return n
}

// coveringIndex returns the narrowest secondary index that has the columns, or nil.
func coveringIndex(t *catalog.Table, columns uint64) (best *catalog.Index) {
	for _, x := range t.Indexes {
		if x.Where == nil && isCovering(x, columns) && (best == nil || len(x.Columns) < len(best.Columns)) {
			best = x
		}
	}
	return best
}

// keyClass returns the rank of an index in the server's ordering: 0 for a unique index on NOT NULL columns, 1 for any
// other unique index, and 2 for a non-unique index.
func keyClass(x *catalog.Index) int {
	switch {
	case !x.Unique:
		return 2
	case slices.ContainsFunc(x.Columns, func(at int) bool { return !x.Table.Columns[at].NotNull }):
		return 1
	default:
		return 0
	}
}

// On a table that is too large for counting, InnoDB chooses among several usable indexes by statistics that
// are not modelled. Each index leads to different locks, taken in a different order.

// chooseIndex records the other indexes that the server could use for q. In a replay with another index (see
// UsePlan), it returns the path of one of them. Otherwise it returns q's own path.
func (o *optimizer) chooseIndex(q *plan.Query) *plan.Path {
	best, plans := q.Steps[0].Path, &o.db.Plans
	if best.IsUniqueLookup() || len(q.Steps[0].Candidates) < 2 {
		return best
	}
	others := slices.DeleteFunc(slices.Clone(q.Steps[0].Candidates), func(p *plan.Path) bool {
		return !slices.ContainsFunc(searchedColumns(p), func(at int) bool { return !slices.Contains(searchedColumns(best), at) })
	})
	if len(others) == 0 {
		return best
	}
	if o.run.Replays(exec.OtherIndex) {
		return others[plans.PickVariant(len(others))]
	}
	plans.Add(exec.OtherIndex, o.run.Statement.Source, true, func() (string, string) {
		var names []string
		for _, p := range others {
			names = append(names, p.Index.Name)
		}
		return "with another index", fmt.Sprintf(`"%s" is assumed to search index %s. The server may choose %s instead, `+
			"and lock other records: name the index with FORCE INDEX", exec.Excerpt(o.run.Statement), best.Index.Name, strings.Join(names, " or "))
	})
	return best
}

// searchedColumns returns the columns that a path constrains.
func searchedColumns(p *plan.Path) []int {
	if p.Low != nil || p.High != nil {
		return p.Index.Columns[:len(p.Equal)+1]
	}
	return p.Index.Columns[:len(p.Equal)]
}
