package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqlshape"
)

// PostgreSQL locks the rows of a statement one at a time, as its plan yields them: in the order of
// an index, of the heap or of a hash table. Only ORDER BY on a unique key determines that order.

// locksUnordered reports whether q can wait for several row locks in an unspecified order.
func (q *Query) locksUnordered() bool {
	if q.Limit != nil && q.Offset == nil && q.Limit.IsConstant() && value.Equal(q.Limit.Eval(nil), value.NewInt(1)) {
		return false
	}
	waits, lockedInOrder, allInOrder := q.Advisory, !q.Advisory || len(q.Sort) > 0, true
	for i := range q.Steps {
		s := &q.Steps[i]
		sorted := s.Path != nil && q.sortsByKey(s, i == 0)
		allInOrder = allInOrder && (sorted || s.Path != nil && s.Path.IsSingleRow())
		if l := q.Locks[s.Relation]; l != nil && l.Wait == txnproto.WaitBlock {
			waits, lockedInOrder = true, lockedInOrder && sorted
		}
	}
	return waits && !lockedInOrder && !allInOrder
}

// sortsByKey reports whether ORDER BY covers a unique key of a step's table. For the first step of the join, ORDER BY
// may omit a key column that the path restricts to one value.
func (q *Query) sortsByKey(s *Step, first bool) bool {
	t := s.Path.Table
	open := func(at int) bool {
		if i := slices.Index(s.Path.Index.Columns, at); first && i >= 0 && i < len(s.Path.Equal) && len(s.Path.Equal[i]) == 1 {
			return s.Path.Equal[i][0] == NullKey
		}
		return !slices.ContainsFunc(q.Sort, func(by SortKey) bool {
			return by.By.Relations == 1<<s.Relation && by.By.Origin == &t.Columns[at].Attribute
		})
	}
	covered := func(x *catalog.Index) bool {
		return x.Unique && x.Where == nil && len(x.Columns) > 0 && !slices.ContainsFunc(x.Columns, open)
	}
	return covered(&t.Key) || slices.ContainsFunc(t.Indexes, covered)
}

// orderingKey returns the columns of the primary key, or else of a unique key on NOT NULL columns.
func orderingKey(t *catalog.Table) []int {
	for _, x := range slices.Concat([]*catalog.Index{&t.Key}, t.Indexes) {
		nullable := slices.ContainsFunc(x.Columns, func(at int) bool { return !t.Columns[at].NotNull })
		if x.Unique && x.Where == nil && len(x.Columns) > 0 && !nullable {
			return x.Columns
		}
	}
	return nil
}

// LockOrder returns the keys to add to ORDER BY so that q locks its rows in a fixed order. It returns "" if a locked
// table has neither a primary key nor a unique key on NOT NULL columns.
func (q *Query) LockOrder(quote func(name string) string) string {
	var keys []string
	for at, p := range q.Relations {
		if q.Locks[at] == nil {
			continue
		}
		key, qualifier := orderingKey(p.Table), ""
		if key == nil {
			return ""
		}
		if slices.ContainsFunc(q.Relations, func(o *Relation) bool { return o != p && !o.Hidden }) {
			qualifier = quote(p.Name) + "."
		}
		for _, i := range key {
			column := &p.Table.Columns[i].Attribute
			if !slices.ContainsFunc(q.Sort, func(s SortKey) bool { return s.By.Relations == 1<<at && s.By.Origin == column }) {
				keys = append(keys, qualifier+quote(column.Name))
			}
		}
	}
	return strings.Join(keys, ", ")
}

// OrderingAdvice tells the user how to make the query lock its rows in a fixed order.
func (q *Query) OrderingAdvice() string {
	keys := q.LockOrder(sqlshape.Identifier)
	switch {
	case q.Advisory && len(q.Locks) == 0:
		return "order it by the key of its advisory locks"
	case keys == "":
		return "give the table a primary key, and lock the rows in its order"
	case q.IsWriteSearch:
		mode := "UPDATE"
		if q.Locks[0].Strength == txnproto.ForNoKeyUpdate {
			mode = "NO KEY UPDATE"
		}
		return fmt.Sprintf("lock them first with SELECT … ORDER BY %s FOR %s", keys, mode)
	case len(q.Sort) > 0:
		return "add " + keys + " to its ORDER BY"
	default:
		return "add ORDER BY " + keys
	}
}

// OrderingAdvice tells the user how to make an INSERT … SELECT insert its rows in a fixed order.
func (m *Write) OrderingAdvice() string {
	return "order its query by the keys that it inserts into " + m.Table.Name
}

// InsertsUnordered reports whether an insert takes its rows from tables, in no specified order.
func (m *Write) InsertsUnordered() bool {
	q := m.Query
	return len(q.Sort) == 0 && slices.ContainsFunc(q.Relations, func(p *Relation) bool { return p.Table != nil })
}

// PostgreSQL turns the subquery of IN or EXISTS, or a subquery in FROM, into a join. As the inner side of a nested
// loop, the subquery runs again for each outer row. If it locks rows, each run skips the rows that the statement has
// already changed, so the statement can change more rows than the subquery's LIMIT:
//
//	update jobs set taken = true
//	where id in (select id from jobs where not taken limit 1 for update skip locked)
//
// A WITH query with a locking clause and an uncorrelated scalar subquery always run once.

// mayRescan reports whether PostgreSQL may run the subquery q repeatedly, as described above.
func (c *Compiler) mayRescan(q *Query) bool {
	switch owner := c.owner.(type) {
	case *nodes.CommonTableExpr:
		if _, reads := owner.Ctequery.(*nodes.SelectStmt); reads {
			return false
		}
	case *nodes.SubLink:
		if nodes.SubLinkType(owner.SubLinkType) == nodes.EXPR_SUBLINK {
			return false
		}
	}
	for at, p := range q.Relations {
		if q.Limit != nil && q.Locks[at] != nil && p.Table == c.target {
			return true
		}
	}
	return false
}

// A LIMIT without a total order takes the rows that the plan yields first. The simulator yields them in key
// order. On the server, a sequential scan and the equal entries of an index follow the heap order, in which an
// update moves a row to the end.

// LimitsUnordered reports whether q has a LIMIT, but no ORDER BY that determines which rows of its first table are
// returned.
func (q *Query) LimitsUnordered() bool {
	if q.Limit == nil || q.Grouped || len(q.Steps) == 0 || q.Steps[0].Path == nil {
		return false
	}
	return !q.Steps[0].Path.IsSingleRow() && !q.sortsByKey(&q.Steps[0], true)
}
