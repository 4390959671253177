package sql

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/sql/sqlshape"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// PostgreSQL locks the rows of a statement one at a time, as its plan yields them: in the order of
// an index, of the heap or of a hash table. Only ORDER BY on a unique key determines that order.

// locksUnordered reports whether q can wait for several rows in an order that it leaves open.
func (q *query) locksUnordered() bool {
	if q.limit != nil && q.offset == nil && q.limit.isConstant() && equal(q.limit.eval(nil), IntValue(1)) {
		return false
	}
	waits, lockedInOrder, allInOrder := q.advisory, !q.advisory || len(q.sort) > 0, true
	for i := range q.steps {
		s := &q.steps[i]
		sorted := s.path != nil && q.sortsByKey(s, i == 0)
		allInOrder = allInOrder && (sorted || s.path != nil && s.path.single())
		if l := q.locks[s.part]; l != nil && l.wait == txnproto.WaitBlock {
			waits, lockedInOrder = true, lockedInOrder && sorted
		}
	}
	return waits && !lockedInOrder && !allInOrder
}

// sortsByKey reports whether ORDER BY covers a unique key of a step's table. In the first step, a
// column that the path fixes at one value need not be named.
func (q *query) sortsByKey(s *step, first bool) bool {
	t := s.path.table
	open := func(at int) bool {
		if i := slices.Index(s.path.index.columns, at); first && i >= 0 && i < len(s.path.equal) && len(s.path.equal[i]) == 1 {
			return s.path.equal[i][0] == isNull
		}
		return !slices.ContainsFunc(q.sort, func(by sorting) bool { return by.by.parts == 1<<s.part && by.by.origin == &t.columns[at].attribute })
	}
	covered := func(x *index) bool {
		return x.unique && x.where == nil && len(x.columns) > 0 && !slices.ContainsFunc(x.columns, open)
	}
	return covered(&t.key) || slices.ContainsFunc(t.indexes, covered)
}

// orderingKey returns the columns of the primary key, or else of a unique key without nulls.
func (t *table) orderingKey() []int {
	for _, x := range slices.Concat([]*index{&t.key}, t.indexes) {
		nullable := slices.ContainsFunc(x.columns, func(at int) bool { return !t.columns[at].notNull })
		if x.unique && x.where == nil && len(x.columns) > 0 && !nullable {
			return x.columns
		}
	}
	return nil
}

// lockOrder lists the sort keys to add for the rows that q locks. It returns "" if a table has no key.
func (q *query) lockOrder(quote func(name string) string) string {
	var keys []string
	for at, p := range q.parts {
		if q.locks[at] == nil {
			continue
		}
		key, qualifier := p.table.orderingKey(), ""
		if key == nil {
			return ""
		}
		if slices.ContainsFunc(q.parts, func(o *part) bool { return o != p && !o.hidden }) {
			qualifier = quote(p.name) + "."
		}
		for _, i := range key {
			column := &p.table.columns[i].attribute
			if !slices.ContainsFunc(q.sort, func(s sorting) bool { return s.by.parts == 1<<at && s.by.origin == column }) {
				keys = append(keys, qualifier+quote(column.name))
			}
		}
	}
	return strings.Join(keys, ", ")
}

// LockOrder returns the ORDER BY keys that would make a query, UPDATE or DELETE lock its rows in the
// same order under every plan, and the lock mode of a write. It returns "" if the statement needs no
// such keys, or its table has none. quote writes an identifier as SQL.
func (s *execStatement) LockOrder(quote func(name string) string) (keys string, mode txnproto.Strength) {
	switch m := s.change; {
	case s.query != nil && s.query.unordered:
		return s.query.lockOrder(quote), 0
	case m != nil && m.query != nil && m.query.changes && m.query.unordered:
		return m.query.lockOrder(quote), m.query.locks[0].strength
	default:
		return "", 0
	}
}

// lockSite is a part of a statement that locks rows in an order that depends on the plan.
type lockSite interface {
	// orderingAdvice says how to determine the order.
	orderingAdvice() string
}

func (q *query) orderingAdvice() string {
	keys := q.lockOrder(sqlshape.Identifier)
	switch {
	case q.advisory && len(q.locks) == 0:
		return "order it by the key of its advisory locks"
	case keys == "":
		return "give the table a primary key, and lock the rows in its order"
	case q.changes:
		mode := "UPDATE"
		if q.locks[0].strength == txnproto.ForNoKeyUpdate {
			mode = "NO KEY UPDATE"
		}
		return fmt.Sprintf("lock them first with SELECT … ORDER BY %s FOR %s", keys, mode)
	case len(q.sort) > 0:
		return "add " + keys + " to its ORDER BY"
	default:
		return "add ORDER BY " + keys
	}
}

func (m *changing) orderingAdvice() string {
	return "order its query by the keys that it inserts into " + m.table.name
}

func (f *reference) orderingAdvice() string {
	return "lock the referencing rows of " + f.from.name + " first, ordered by a unique key"
}

// insertsUnordered reports whether an insert takes its rows from tables, in no specified order.
func (m *changing) insertsUnordered() bool {
	q := m.query
	return len(q.sort) == 0 && slices.ContainsFunc(q.parts, func(p *part) bool { return p.table != nil })
}

// maxOrders bounds the lock orders that a replay tries for one statement.
const maxOrders = 8

// distinctOrders is how many other orders are tried for n rows.
func distinctOrders(n int) int {
	if n <= 2 {
		return 1
	}
	return min(n, maxOrders)
}

// reorder puts rows in the order in which they are to be locked. An adverse plan shuffles them. Order
// 0 of a replay reverses them, and the others rotate them, so that different rows come first.
func reorder[T *frame | line | []Value | txnproto.Row](r *run, rows []T) {
	switch log, n := &r.db.plans, len(rows); {
	case n < 2 || !r.engine.ReordersLocks():
	case log.adverse && !r.follows(otherLockOrder):
		log.shuffles++
		random := rng.StreamOf(log.shuffles, uint64(n))
		for i := n - 1; i > 0; i-- {
			j := random.Uint64n(uint64(i + 1))
			rows[i], rows[j] = rows[j], rows[i]
		}
	case log.chosen.variant == 0:
		slices.Reverse(rows)
		log.variants = max(log.variants, distinctOrders(n))
	default:
		first := log.chosen.variant * n / distinctOrders(n) % n
		copy(rows, slices.Concat(rows[first:], rows[:first]))
		log.variants = max(log.variants, distinctOrders(n))
	}
}
