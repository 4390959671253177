package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// Query is the plan of a SELECT, or of the search of an UPDATE or DELETE.
type Query struct {
	Relations          []*Relation
	ConstantConditions []*expr.Expr // the conditions that depend on none of its relations
	Steps              []Step
	Conditions         []*expr.Expr // all conditions, to recheck a row that has changed
	Bounds             []Bound      // the bounds that the conditions imply
	Residual           bool         // the bounds do not fully express some condition on the rows
	Locks              map[int]*RowLock
	Output             []*expr.Expr
	Groups             []*expr.Expr
	Aggregates         []*expr.Aggregate
	Having             *expr.Expr
	Grouped            bool
	Sort               []SortKey
	ReadsIndexEnd      bool // the query has MIN, MAX or ORDER BY … DESC LIMIT on an indexed column
	PlainSort          bool // all sort keys are plain columns
	Planned            bool // an engine has chosen the access paths at run time
	Backward           bool // the engine reads the first path in descending order
	Sorted             bool // the first path yields the rows in sort order
	IsWriteSearch      bool // the query finds the rows of an UPDATE or DELETE
	Advisory           bool // the select list takes advisory locks
	UnorderedLocks     bool // the query locks rows in an unspecified order
	Rescannable        bool // PostgreSQL may run this locking subquery repeatedly; see mayRescan
	TopN               *topN
	Distinct           bool
	folders            []value.Folder // the collation of each output column, for DISTINCT
	Limit              *expr.Expr
	Offset             *expr.Expr
	Values             [][]*expr.Expr // the rows of a VALUES list
	Union              *Union         // if set, the union supplies the rows of the query's only relation

	// Source, if set, yields rows that the statement computes only once.
	Source *RowSource
}

// RowSource is a result that a statement computes only once: a WITH query, or the distinct values of a
// semijoin's subquery.
type RowSource struct {
	CTE *CTE

	// If CTE is nil, these describe the subquery.
	Node  nodes.Node
	Query *Query
	Fold  value.Folder
}

// Relation is an item of the FROM clause: a table, generate_series or a subquery.
type Relation struct {
	Name        string
	Columns     []relationColumn
	Table       *catalog.Table
	Hint        func(*catalog.Index) bool // reports whether the index hints allow an index; nil allows all
	Series      []*expr.Expr              // the start, stop and optional step of generate_series
	Query       *Query
	Derived     *DerivedTable // set for a subquery if the dialect merges derived tables
	Subquery    *Query        // the original subquery of a hidden relation
	UsedColumns uint64        // the bit set of the columns read; see catalog.MaxUsedColumn
	Hidden      bool          // semiJoin added the relation; neither * nor a name can refer to it
}

type relationColumn struct {
	name string
	Kind value.Kind
	from *expr.Expr // the subquery's expression for the column, or nil
}

// Column returns the position of the named column, or -1.
func (p *Relation) Column(name string) int {
	return slices.IndexFunc(p.Columns, func(c relationColumn) bool { return c.name == name })
}

// Step is one level of a nested-loop join. It reads the rows of one relation.
type Step struct {
	Relation   int
	Path       *Path
	Candidates []*Path      // all usable paths, if the query has one table
	Bounds     []Bound      // the bounds from which Path was chosen
	Known      uint64       // the bit set of the relations of the preceding steps
	Arms       []*Path      // the index searches that can replace a sequential scan; see armPaths
	On         []*expr.Expr // the join condition of an outer join
	Outer      bool
	Filters    []*expr.Expr // the conditions that can be tested once this relation's row is known
}

// RowLock is the lock that a locking clause or a write takes on each row that it finds.
type RowLock struct {
	Strength txnproto.Strength
	Wait     txnproto.WaitMode
}

// Op returns the operation that reads and locks a row.
func (l *RowLock) Op(k txnproto.Key) txnproto.Op {
	return txnproto.Op{Kind: txnproto.ReadForUpdate, Strength: l.Strength, Key: k, Wait: l.Wait}
}

// SortKey is an item of ORDER BY.
type SortKey struct {
	By         *expr.Expr
	Descending bool
	NullsFirst bool
}

// Compare returns -1, 0 or 1 as x sorts before, with or after y.
func (s SortKey) Compare(x, y value.Value) int {
	switch {
	case x.IsNull() && y.IsNull():
		return 0
	case x.IsNull() || y.IsNull():
		if x.IsNull() == s.NullsFirst {
			return -1
		}
		return 1
	case s.Descending:
		return value.Compare(y, x)
	default:
		return value.Compare(x, y)
	}
}

func (q *Query) kind(i int) value.Kind { return q.Column(i).Kind }

// Column returns the expression of result column i. For VALUES, it returns the first expression that is not the
// constant NULL, if there is one.
func (q *Query) Column(i int) *expr.Expr {
	if q.Values != nil {
		return q.Values[max(slices.IndexFunc(q.Values, func(row []*expr.Expr) bool { return !row[i].IsNullLiteral }), 0)][i]
	}
	return q.Output[i]
}

// WithBounds returns a copy of q that has only the given bounds, and whose first step uses the best path for them.
func (q *Query) WithBounds(bounds []Bound) *Query {
	planned := *q
	planned.Bounds, planned.Residual, planned.Steps, planned.TopN = bounds, true, slices.Clone(q.Steps), nil
	s := &planned.Steps[0]
	if s.Path != nil {
		s.Path, _ = BestPath(q.Relations[s.Relation], s.Relation, bounds, 0)
	}
	if s.Candidates != nil {
		s.Candidates = CandidatePaths(q.Relations[s.Relation], s.Relation, bounds, 0)
	}
	if q.PlainSort {
		planned.useIndexOrder(q.Limit != nil)
	}
	return &planned
}

// DistinctKey returns a key that is equal for rows that DISTINCT treats as duplicates.
func (q *Query) DistinctKey(row []value.Value) string {
	key := slices.Clone(row)
	for i, fold := range q.folders {
		key[i] = fold.Fold(key[i])
	}
	return value.RowKey(key)
}

// RoundQuotients rounds the output to its displayed scale, which drops the extra (guard) digits of a division. MySQL
// does so when rows go to the client or into a temporary table.
func (q *Query) RoundQuotients() {
	for i, e := range q.Output {
		q.Output[i] = e.WithoutGuardDigits()
	}
}
