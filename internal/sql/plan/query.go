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
	Parts         []*Part
	First         []*expr.Expression // conditions on nothing in it
	Steps         []Step
	All           []*expr.Expression // all conditions, for a row that has changed
	Bounds        []Bound            // of the conditions
	Residual      bool               // a condition on its rows is not equivalent to bounds
	Locks         map[int]*Locking
	Output        []*expr.Expression
	Groups        []*expr.Expression
	Aggregates    []*expr.Aggregate
	Having        *expr.Expression
	Grouped       bool
	Sort          []Sorting
	NeedsIndexEnd bool // it has MIN, MAX or ORDER BY … DESC with LIMIT on an indexed column
	PlainSort     bool // the sort keys are columns
	Planned       bool // by innodbPlan
	Backward      bool // likewise: the path is read in descending order
	Sorted        bool // rows come in order
	Changes       bool // it finds the rows of an UPDATE or DELETE
	Advisory      bool // its select list takes advisory locks
	Unordered     bool // see locksUnordered
	Rescannable   bool // see mayRescan
	TopN          *topN
	Distinct      bool
	folders       []value.Folder // of the output, with distinct
	Limit         *expr.Expression
	Offset        *expr.Expression
	Values        [][]*expr.Expression // values (…), (…)
	Union         *Union               // yields the rows of its only part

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

// Part is one of the from clause: a table, generate_series, or a query in parentheses.
type Part struct {
	Name     string
	Columns  []partColumn
	Table    *catalog.Table
	Hint     func(*catalog.Index) bool // the indexes that a hint allows; nil: all
	Series   []*expr.Expression        // from, to and perhaps the step
	Query    *Query
	Derived  *DerivedTable // under InnoDB, of a query in parentheses
	Subquery *Query        // of a hidden part
	Used     uint64        // the set of columns read; all from MaxUsedColumn on count as that one
	Hidden   bool          // from * and from the user's names: see semiJoin
}

type partColumn struct {
	name string
	Kind value.Kind
	from *expr.Expression // in a subquery, or nil
}

func (p *Part) Column(name string) int {
	return slices.IndexFunc(p.Columns, func(c partColumn) bool { return c.name == name })
}

// Step looks up the rows of one part.
type Step struct {
	Part       int
	Path       *Path
	Candidates []*Path            // of a query on one table: see innodbPlan
	Arms       []*Path            // that can replace a scan: see armPaths
	On         []*expr.Expression // of an outer join: which rows belong together
	Outer      bool
	Filters    []*expr.Expression // what can be decided once it is known
}

// Locking is what a select for update, or a change, does with the rows it has found.
type Locking struct {
	Strength txnproto.Strength
	Wait     txnproto.WaitMode
}

// Op is the operation that reads a row and locks it.
func (l *Locking) Op(k txnproto.Key) txnproto.Op {
	return txnproto.Op{Kind: txnproto.ReadForUpdate, Strength: l.Strength, Key: k, Wait: l.Wait}
}

type Sorting struct {
	By        *expr.Expression
	output    int // or by this column of the result; -1: by the expression
	Down      bool
	NullFirst bool
}

func (s Sorting) Compare(x, y value.Value) int {
	switch {
	case x.IsNull() && y.IsNull():
		return 0
	case x.IsNull() || y.IsNull():
		if x.IsNull() == s.NullFirst {
			return -1
		}
		return 1
	case s.Down:
		return value.Order(y, x)
	default:
		return value.Order(x, y)
	}
}

func (q *Query) kind(i int) value.Kind { return q.Column(i).Kind }

func (q *Query) Column(i int) *expr.Expression {
	if q.Values != nil {
		return q.Values[0][i]
	}
	return q.Output[i]
}

// DistinctKey identifies a row of the result for DISTINCT.
func (q *Query) DistinctKey(row []value.Value) string {
	key := slices.Clone(row)
	for i, fold := range q.folders {
		key[i] = fold.Apply(key[i])
	}
	return value.Joined(key)
}

// RoundQuotients is for a query whose rows go to the client or into a temporary table.
func (q *Query) RoundQuotients() {
	for i, e := range q.Output {
		q.Output[i] = e.Shown()
	}
}
