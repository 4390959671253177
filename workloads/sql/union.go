package sql

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// union is a sequence of queries, its arms, joined by UNION or UNION ALL. It is the only row source
// of a query, which applies the ORDER BY and LIMIT of the whole.
type union struct {
	arms     []*query
	distinct int // how many of the first arms have their duplicates removed
	columns  []unionColumn
	filtered bool // it is in FROM, and the outer query has a condition on it
}

// union compiles a UNION, whose WITH clause is already visible.
func (c *queryCompiler) union(n *nodes.SelectStmt) (*query, []string) {
	u := &union{}
	var heads []string
	for i, tree := range c.unionArms(n, u) {
		arm, own := c.nested(c.binder.scope.around).query(tree)
		arm.roundQuotients()
		if u.arms = append(u.arms, arm); i == 0 {
			heads = own
		} else if len(own) != len(heads) {
			c.fail(c.db.rules.Union.ColumnCountError, "union", "each UNION query must have the same number of columns")
		}
	}
	rows := &part{name: "union\x00"} // no statement can contain it
	for i, name := range heads {
		col := c.unionColumn(u.arms, i)
		u.columns, rows.columns = append(u.columns, col), append(rows.columns, partColumn{name, col.result.kind, col.result})
	}
	q := &query{union: u, parts: []*part{rows}, steps: []step{{part: c.addPart(rows)}}}
	for i := range heads {
		q.output = append(q.output, c.binder.column(c.binder.scope, 0, 0, i))
	}
	for _, item := range items(n.SortClause) {
		by := item.(*nodes.SortBy)
		q.sort = append(q.sort, c.sorting(by, c.unionSortKey(q, by.Node)))
	}
	if c.limitOf(q, n); u.distinct > 0 && q.sort == nil && (q.limit != nil || q.offset != nil) {
		c.caveat(onPostgres|onSQLite, "which rows LIMIT or OFFSET takes from a UNION depends on the plan; add ORDER BY")
	}
	c.checkQuery(q)
	return q, heads
}

// unionArms returns the arms of n from left to right, and sets u.distinct. An arm is itself a union
// if its parentheses matter.
func (c *queryCompiler) unionArms(n *nodes.SelectStmt, u *union) (arms []*nodes.SelectStmt) {
	left := n
	for ; left == n || left.Op == nodes.SETOP_UNION && !hasOwnClauses(left); left = left.Larg {
		if arms = append(arms, left.Rarg); u.distinct > 0 {
			u.distinct++
		} else if !left.All {
			u.distinct = 2
		}
	}
	arms = append(arms, left)
	slices.Reverse(arms)
	for i, arm := range arms {
		own := *arm // a tree may be compiled again
		if i == len(arms)-1 && n.LockingClause != nil {
			own.LockingClause = n.LockingClause // MySQL locks only there
		}
		if own.LockingClause != nil && c.db.rules.Union.RejectsLocking {
			c.fail(NotSupported, "for", sqltext.LockWithUnion)
		}
		if own.LockingClause != nil {
			c.refuseUnder(onSQLite, "for", "a locking clause in a UNION")
		}
		if c.db.rules.Union.DropsArmOrder && own.LimitCount == nil && own.LimitOffset == nil {
			own.SortClause = nil // the server drops it
		}
		arms[i] = &own
	}
	if c.db.rules.Union.LacksParentheses && sqltext.OutlineOf(c.Text).Has("^ (", "( ( select", "union (", "union all (") {
		c.caveat(onSQLite, "a UNION of queries in parentheses is accepted here, but is not valid in the sqlite dialect")
	}
	return arms
}

func hasOwnClauses(n *nodes.SelectStmt) bool {
	return n.WithClause != nil || n.SortClause != nil || n.LimitCount != nil || n.LimitOffset != nil || n.LockingClause != nil
}

// unionSortKey compiles a position or the name of a result column. MySQL also accepts expressions.
func (c *queryCompiler) unionSortKey(q *query, key nodes.Node) *expression {
	if k, ok := key.(*nodes.A_Const); ok {
		if at, ok := k.Val.(*nodes.Integer); ok {
			if at.Ival < 1 || int(at.Ival) > len(q.output) {
				c.fail("42P10", strconv.FormatInt(at.Ival, 10), "position %d is not in select list", at.Ival)
			}
			return q.output[at.Ival-1]
		}
	}
	ref, plain := key.(*nodes.ColumnRef)
	if plain && ref.Fields.Len() == 1 {
		name := lastName(ref.Fields)
		named := func(e *expression) bool { return e.name == name }
		if at := slices.IndexFunc(q.output, named); at >= 0 {
			if slices.ContainsFunc(q.output[at+1:], named) {
				c.fail(AmbiguousColumn, name, "ORDER BY %q is ambiguous", name)
			}
			return q.output[at]
		}
	}
	c.refuseUnder(onSQLite, "order", "ordering a UNION by other than a position or a column name of its first query")
	if plain && ref.Fields.Len() > 1 {
		c.refuseUnder(onInnoDB, "order", "ordering a UNION by a qualified column")
	}
	e := c.exprs.expression(key)
	if c.db.rules.Union.RejectsSortExpressions {
		c.fail(NotSupported, "order", sqltext.UnionOrder)
	}
	return e
}

// unionColumn says how the arms' values become those of one column.
type unionColumn struct {
	kind  Kind     // Null: they stay as they are
	scale int      // the fewest decimal places; MySQL pads to those of the widest arm
	time  timeType // to convert to, if any
	fold  folder

	result *expression // has only the type and collation
}

// unionColumn resolves the type of column i.
func (c *queryCompiler) unionColumn(arms []*query, i int) (col unionColumn) {
	var result *expression
	var values []*expression
	for at, arm := range arms {
		e := c.build.asNumber(arm.column(i))
		if values = append(values, e); at == 0 {
			result = e
		} else {
			result = c.unionType(result, e)
		}
		if c.build.semantics.PadsDecimals {
			col.scale = max(col.scale, e.decimals())
		}
	}
	for _, e := range values {
		if e.literal && result.kind != Text {
			e.literalAs(result.kind) // for its error
		}
		if result.collation = max(result.collation, e.collation); result.textType() != "" && e.needsConversion(result.textType()) {
			c.build.keptAsText(result.textType())
		}
	}
	if col.fold = c.build.folder(values...); !c.build.semantics.DynamicTyping {
		col.kind, col.time = result.kind, result.timeType().exact()
	}
	col.result, result.places = result, col.scale
	return col
}

// unionType returns an expression that has only the common type of two arms' columns. Like
// PostgreSQL, it resolves two untyped values as text, whatever follows them.
func (c *queryCompiler) unionType(a, b *expression) *expression {
	strict := c.db.rules.Union.StrictTypes
	untyped := func(e *expression) bool { return e.kind == Null || e.literal && strict }
	e := &expression{name: a.name, kind: max(a.kind, b.kind)}
	switch {
	case strict && (a.null || a.literal) && (b.null || b.literal):
		e.kind = Text
	case untyped(a) && !untyped(b):
		e.kind = b.kind
		e.inheritType(b)
	case untyped(b):
		e.kind = a.kind
		e.inheritType(a)
	case a.timeType().kind != notTime && b.timeType().kind != notTime:
		e.inheritType(widestTime(a, b))
	case a.kind == b.kind && a.textType() == b.textType():
		e.inheritType(a)
	case a.kind.isNumber() && b.kind.isNumber():
	case strict && (a.kind != b.kind || a.textType() == "" && a.origin != nil || b.textType() == "" && b.origin != nil):
		c.fail(DatatypeMismatch, "union", "UNION types %s and %s cannot be matched", cmp.Or(a.textType(), a.kind.String()), cmp.Or(b.textType(), b.kind.String()))
	default: // the result is text
		c.refuseIf(strict || e.kind != Text || a.kind != b.kind && c.build.semantics.DynamicTyping || a.textType() == blobType || b.textType() == blobType,
			"union", "a UNION column of mixed types")
	}
	return e
}

func (col *unionColumn) convert(v Value) Value {
	if v.kind == Text || v.kind < col.kind { // a variable may be of a wider kind
		v = convert(v, cmp.Or(col.kind, v.kind), col.kind.String())
	}
	return col.time.convert(v.padded(col.scale))
}

// noteUnions marks the unions in the FROM clause of q on which it has conditions.
func (q *query) noteUnions() {
	for _, s := range q.steps {
		if from := q.parts[s.part].query; from != nil && from.union != nil {
			from.union.filtered = from.union.filtered || from.limit == nil && len(s.filters)+len(s.on) > 0
		}
	}
}

// unionRows yields the rows, and reports false when yield has. wanted is as for running.query. Whether
// LIMIT saves reads and locks depends on the server:
//
//	PostgreSQL, SQLite  stop early, but first read all arms of which they remove duplicates
//	MySQL               stops early
//	MariaDB             reads all arms
func (r *reader) unionRows(u *union, around *frame, wanted int, yield func([]Value) bool) bool {
	buffered, sorts := r.run.engine.UnionBuffer(u)
	var rows [][]Value
	var held heldRows
	seen, more := map[string]int{}, true
	for i := 0; more && i < len(u.arms); i++ {
		enough := wanted
		if i < max(buffered, u.distinct) {
			enough = 0
		}
		r.query(u.arms[i], around, enough, func(f *frame, row []Value) bool {
			if row = u.convert(row); i < max(buffered, u.distinct) {
				held.hold(f, row)
			}
			if i < u.distinct {
				key := u.key(row)
				if at, ok := seen[key]; ok {
					if r.run.rules.UnionKeepsLast {
						rows[at] = row
					}
					return true
				}
				seen[key] = len(rows)
			}
			if i < buffered {
				rows = append(rows, row)
			} else {
				more = yield(row)
			}
			return more
		})
		if i == buffered-1 {
			if sorts {
				slices.SortStableFunc(rows, func(a, b []Value) int { return u.compare(a, b, r.run.semantics.NullsSortFirst) })
			}
			more = !slices.ContainsFunc(rows, func(row []Value) bool { return !yield(row) })
		}
	}
	return more
}

// narrowed applies bounds on the union's columns to each arm that compares their values alike.
func (u *union) narrowed(bounds []bound, f *frame) *union {
	narrow := *u
	narrow.arms = nil
	for _, arm := range u.arms {
		narrow.arms = append(narrow.arms, arm.narrowed(slices.DeleteFunc(slices.Clone(bounds), func(b bound) bool {
			own, all := arm.column(b.column), u.columns[b.column].result
			return own.kind != all.kind || own.collation != all.collation || own.textType() != all.textType()
		}), f))
	}
	return &narrow
}

func (u *union) convert(row []Value) []Value {
	converted := make([]Value, len(row))
	for i, v := range row {
		converted[i] = u.columns[i].convert(v)
	}
	return converted
}

// key is the same for rows that are duplicates: nulls are equal, and so are 1 and 1.0.
func (u *union) key(row []Value) string {
	key := make([]Value, len(row))
	for i, v := range row {
		switch key[i] = u.columns[i].fold.apply(v); {
		case v.kind == Interval:
			key[i] = IntValue(v.length())
		case v.kind == Numeric && scaleOf(v) > 0:
			key[i] = TextValue(strings.TrimSuffix(strings.TrimRight(v.String(), "0"), "."))
		case v.kind.isNumber():
			key[i] = TextValue(v.String())
		}
	}
	return joined(key)
}

// compare gives the order in which PostgreSQL and SQLite return distinct rows if they sort them.
func (u *union) compare(a, b []Value, nullFirst bool) int {
	for i, col := range u.columns {
		if c := (sorting{nullFirst: nullFirst}).compare(col.fold.apply(a[i]), col.fold.apply(b[i])); c != 0 {
			return c
		}
	}
	return 0
}
