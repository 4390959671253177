package plan

import (
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/catalog"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Query is a select that is ready to run.
type Query struct {
	Relations          []*Relation
	ConstantConditions []*expr.Expr // conditions on nothing in it
	Steps              []Step
	Conditions         []*expr.Expr // all conditions, for a row that has changed
	Bounds             []Bound      // of the conditions
	Residual           bool         // a condition on its rows is not equivalent to bounds
	Locks              map[int]*RowLock
	Output             []*expr.Expr
	Groups             []*expr.Expr
	Aggregates         []*expr.Aggregate
	Having             *expr.Expr
	Grouped            bool
	Sort               []SortKey
	ReadsIndexEnd      bool // it has MIN, MAX or ORDER BY … DESC with LIMIT on an indexed column
	PlainSort          bool // the sort keys are columns
	Planned            bool // by planQuery
	Backward           bool // likewise: the path is read in descending order
	Sorted             bool // rows come in order
	IsWriteSearch      bool // it finds the rows of an UPDATE or DELETE
	Advisory           bool // its select list takes advisory locks
	UnorderedLocks     bool // see locksUnordered
	Rescannable        bool // see mayRescan
	TopN               *topN
	Distinct           bool
	folders            []value.Folder // of the output, with distinct
	Limit              *expr.Expr
	Offset             *expr.Expr
	Values             [][]*expr.Expr // values (…), (…)
	Union              *Union         // yields the rows of its only part

	// Source, if set, yields rows that the statement computes only once.
	Source *RowSource
}

// RowSource is a result that a statement computes only once: a WITH query, or the distinct values of a
// semijoin's subquery.
type RowSource struct {
	CTE *CTE

	// If cte is nil, these describe the subquery.
	Node  nodes.Node
	Query *Query
	Fold  value.Folder
}

// Relation is one of the from clause: a table, generate_series, or a query in parentheses.
type Relation struct {
	Name        string
	Columns     []relationColumn
	Table       *catalog.Table
	Hint        func(*catalog.Index) bool // the indexes that a hint allows; nil: all
	Series      []*expr.Expr              // from, to and perhaps the step
	Query       *Query
	Derived     *DerivedTable // under InnoDB, of a query in parentheses
	Subquery    *Query        // of a hidden part
	UsedColumns uint64        // the set of columns read; all from MaxUsedColumn on count as that one
	Hidden      bool          // from * and from the user's names: see semiJoin
}

type relationColumn struct {
	name string
	Kind value.Kind
	from *expr.Expr // in a subquery, or nil
}

func (p *Relation) Column(name string) int {
	return slices.IndexFunc(p.Columns, func(c relationColumn) bool { return c.name == name })
}

// Step looks up the rows of one part.
type Step struct {
	Relation   int
	Path       *Path
	Candidates []*Path      // of a query on one table: see planQuery
	Arms       []*Path      // that can replace a scan: see armPaths
	On         []*expr.Expr // of an outer join: which rows belong together
	Outer      bool
	Filters    []*expr.Expr // what can be decided once it is known
}

// RowLock is what a select for update, or a change, does with the rows it has found.
type RowLock struct {
	Strength txnproto.Strength
	Wait     txnproto.WaitMode
}

// Op is the operation that reads a row and locks it.
func (l *RowLock) Op(k txnproto.Key) txnproto.Op {
	return txnproto.Op{Kind: txnproto.ReadForUpdate, Strength: l.Strength, Key: k, Wait: l.Wait}
}

type SortKey struct {
	By         *expr.Expr
	output     int // or by this column of the result; -1: by the expression
	Descending bool
	NullsFirst bool
}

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

func (q *Query) Column(i int) *expr.Expr {
	if q.Values != nil {
		return q.Values[0][i]
	}
	return q.Output[i]
}

// DistinctKey identifies a row of the result for DISTINCT.
func (q *Query) DistinctKey(row []value.Value) string {
	key := slices.Clone(row)
	for i, fold := range q.folders {
		key[i] = fold.Fold(key[i])
	}
	return value.RowKey(key)
}

// RoundQuotients is for a query whose rows go to the client or into a temporary table.
func (q *Query) RoundQuotients() {
	for i, e := range q.Output {
		q.Output[i] = e.WithoutGuardDigits()
	}
}
