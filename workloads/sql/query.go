package sql

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// part is one of the from clause: a table, generate_series, or a query in parentheses.
type part struct {
	name     string
	columns  []partColumn
	table    *table
	hint     func(*index) bool // the indexes that a hint allows; nil: all
	series   []*expression     // from, to and perhaps the step
	query    *query
	derived  *derivedTable // under InnoDB, of a query in parentheses
	subquery *query        // of a hidden part
	used     uint64        // the set of columns read; all from maxUsedColumn on count as that one
	hidden   bool          // from * and from the user's names: see semiJoin
}

const maxUsedColumn = 63

type partColumn struct {
	name string
	kind Kind
	from *expression // in a subquery, or nil
}

func (p *part) column(name string) int {
	return slices.IndexFunc(p.columns, func(c partColumn) bool { return c.name == name })
}

// step looks up the rows of one part.
type step struct {
	part       int
	path       *path
	candidates []*path       // of a query on one table: see innodbPlan
	arms       []*path       // that can replace a scan: see armPaths
	on         []*expression // of an outer join: which rows belong together
	outer      bool
	filters    []*expression // what can be decided once it is known
}

// locking is what a select for update, or a change, does with the rows it has found.
type locking struct {
	strength txnproto.Strength
	wait     txnproto.WaitMode
}

// op is the operation that reads a row and locks it.
func (l *locking) op(k txnproto.Key) txnproto.Op {
	return txnproto.Op{Kind: txnproto.ReadForUpdate, Strength: l.strength, Key: k, Wait: l.wait}
}

// query is a select that is ready to run.
type query struct {
	parts         []*part
	first         []*expression // conditions on nothing in it
	steps         []step
	all           []*expression // all conditions, for a row that has changed
	bounds        []bound       // of the conditions
	residual      bool          // a condition on its rows is not equivalent to bounds
	locks         map[int]*locking
	output        []*expression
	groups        []*expression
	aggregates    []*aggregate
	having        *expression
	grouped       bool
	sort          []sorting
	needsIndexEnd bool // it has MIN, MAX or ORDER BY … DESC with LIMIT on an indexed column
	plainSort     bool // the sort keys are columns
	planned       bool // by innodbPlan
	backward      bool // likewise: the path is read in descending order
	sorted        bool // rows come in order
	changes       bool // it finds the rows of an UPDATE or DELETE
	advisory      bool // its select list takes advisory locks
	unordered     bool // see locksUnordered
	rescannable   bool // see mayRescan
	topN          *topN
	distinct      bool
	folders       []folder // of the output, with distinct
	limit         *expression
	offset        *expression
	values        [][]*expression // values (…), (…)
	union         *union          // yields the rows of its only part

	// source, if set, yields rows that the statement computes only once.
	source *rowSource
}

// rowSource is a result that a statement computes only once: a WITH query, or the distinct values of a
// semijoin's subquery.
type rowSource struct {
	cte *cte

	// If cte is nil, these describe the subquery.
	node  nodes.Node
	query *query
	fold  folder
}

type sorting struct {
	by        *expression
	output    int // or by this column of the result; -1: by the expression
	down      bool
	nullFirst bool
}

// join is one in the from clause.
type join struct {
	on    []nodes.Node
	outer bool
	at    int // the part that it adds
}

// from makes the from clause ready.
func (c *queryCompiler) from(l *nodes.List) []join {
	var joins []join
	if l != nil {
		for _, n := range l.Items {
			joins = append(joins, c.fromItem(n)...)
		}
	}
	return joins
}

func (c *queryCompiler) fromItem(n nodes.Node) []join {
	if len(c.binder.scope.parts) >= maxFromItems {
		c.beyond("from", fmt.Sprintf("a FROM clause with more than %d tables", maxFromItems))
	}
	switch n := n.(type) {
	case *nodes.RangeVar:
		if e := c.cteNamed(n); e != nil {
			return []join{{at: c.addCTE(e, n)}}
		}
		return []join{{at: c.addTable(n)}}
	case *nodes.JoinExpr:
		return c.joinOf(n)
	case *nodes.RangeFunction:
		return []join{{at: c.addFunction(n)}}
	case *nodes.RangeSubselect:
		reads := c.subqueryReads()
		q, heads := c.nested(c.binder.scope.around).query(n.Subquery.(*nodes.SelectStmt))
		p := &part{name: n.Alias.Aliasname, query: q, derived: c.derive(n, q, reads)}
		p.columns = c.derivedColumns(p.name, q, heads, n.Alias.Colnames)
		c.binder.scope.parts = append(c.binder.scope.parts, p)
		return []join{{at: len(c.binder.scope.parts) - 1}}
	}
	c.beyond("from", "this kind of FROM clause")
	return nil
}

// derivedColumns describes the result of q as the columns of a FROM item.
func (c *queryCompiler) derivedColumns(item string, q *query, heads []string, aliases *nodes.List) []partColumn {
	if aliases.Len() > len(heads) {
		c.fail(InvalidConflict, item, "%q has %d columns available but %d columns specified", item, len(heads), aliases.Len())
	}
	if q != nil && (q.grouped || q.limit != nil || len(q.parts) == 0) { // MySQL merges other queries into the outer one
		q.roundQuotients()
	}
	columns := make([]partColumn, len(heads))
	for i, name := range heads {
		if i < aliases.Len() {
			name = names(aliases)[i]
		}
		columns[i] = partColumn{name, q.kind(i), q.column(i)}
	}
	return columns
}

func (q *query) kind(i int) Kind { return q.column(i).kind }

func (q *query) column(i int) *expression {
	if q.values != nil {
		return q.values[0][i]
	}
	return q.output[i]
}

func (r *resolver) tableNamed(n *nodes.RangeVar) *table {
	t := r.db.table(n.Relname)
	if t == nil {
		r.fail(UndefinedTable, n.Relname, "relation %q does not exist", n.Relname)
	}
	return t
}

func (c *queryCompiler) addTable(n *nodes.RangeVar) int {
	t := c.lookup.tableNamed(n)
	c.uses(t, txnproto.AccessShare)
	c.noteScan(t)
	c.noteSubqueryRead(t, n)
	t.references++
	p := &part{name: t.name, table: t, hint: c.indexHint(n, t)}
	if n.Alias != nil {
		p.name = n.Alias.Aliasname
	}
	for i := range t.columns {
		p.columns = append(p.columns, partColumn{t.columns[i].name, t.columns[i].typ.kind, nil})
	}
	return c.addPart(p)
}

func (c *queryCompiler) addPart(p *part) int {
	if slices.ContainsFunc(c.binder.scope.parts, func(other *part) bool { return other.name == p.name }) {
		c.fail("42712", p.name, "table name %q specified more than once", p.name)
	}
	c.binder.scope.parts = append(c.binder.scope.parts, p)
	return len(c.binder.scope.parts) - 1
}

func (c *queryCompiler) addFunction(n *nodes.RangeFunction) int {
	column := ""
	call, ok := n.Functions.Items[0].(*nodes.List).Items[0].(*nodes.FuncCall)
	if ok {
		column = lastName(call.Funcname)
	}
	unnest := column == "unnest" && call.Args.Len() == 1
	if !unnest && (column != "generate_series" || call.Args.Len() < 2 || call.Args.Len() > 3) {
		c.beyond("from", "a function in FROM other than generate_series or unnest")
	}
	p := &part{name: column}
	if n.Alias != nil {
		p.name, column = n.Alias.Aliasname, n.Alias.Aliasname
		if n.Alias.Colnames.Len() > 0 {
			column = names(n.Alias.Colnames)[0]
		}
	}
	if unnest {
		return c.addUnnest(p, column, call.Args.Items[0])
	}
	for _, a := range c.exprs.list(call.Args) {
		if a.parts != 0 {
			c.beyond("generate_series", "generate_series over another table's columns")
		}
		p.series = append(p.series, typed(a, fixed(IntValue(0)))[0])
	}
	p.columns = []partColumn{{column, Int, nil}}
	return c.addPart(p)
}

func (c *queryCompiler) joinOf(n *nodes.JoinExpr) []join {
	joins := c.fromItem(n.Larg)
	before := len(c.binder.scope.parts)
	right := c.fromItem(n.Rarg)
	if len(right) > 1 {
		c.beyond("join", "a parenthesized join")
	}
	j := &right[0]
	j.outer = n.Jointype == nodes.JOIN_LEFT
	if n.Quals != nil {
		j.on = conjuncts(n.Quals)
	}
	if n.UsingClause != nil {
		for _, name := range names(n.UsingClause) {
			at := slices.IndexFunc(c.binder.scope.parts[:before], func(p *part) bool { return p.column(name) >= 0 })
			if at < 0 || c.binder.scope.parts[before].column(name) < 0 {
				c.fail(UndefinedColumn, name, "column %q specified in USING clause does not exist in both tables", name)
			}
			j.on = append(j.on, equality(qualified(c.binder.scope.parts[at].name, name), qualified(c.binder.scope.parts[before].name, name)))
		}
	}
	return append(joins, right...)
}

func qualified(table, column string) nodes.Node {
	return &nodes.ColumnRef{Fields: &nodes.List{Items: []nodes.Node{&nodes.String{Str: table}, &nodes.String{Str: column}}}}
}

func equality(a, b nodes.Node) nodes.Node {
	return &nodes.A_Expr{Name: &nodes.List{Items: []nodes.Node{&nodes.String{Str: "="}}}, Lexpr: a, Rexpr: b}
}

// conjuncts are the conditions that must all be true for n to be.
func conjuncts(n nodes.Node) []nodes.Node {
	if b, ok := n.(*nodes.BoolExpr); ok && b.Boolop == nodes.AND_EXPR {
		var all []nodes.Node
		for _, a := range b.Args.Items {
			all = append(all, conjuncts(a)...)
		}
		return all
	}
	if n == nil {
		return nil
	}
	return []nodes.Node{n}
}

// plan decides in which order the parts are looked up, and how.
func (c *joinPlanner) plan(q *query, joins []join, where nodes.Node) {
	conditions := conjuncts(where)
	for i := range conditions {
		joins, conditions[i] = c.queries.semiJoin(joins, conditions[i])
	}
	q.parts = c.binder.scope.parts
	var bounds []bound
	var outer uint64
	for _, j := range joins {
		if j.outer {
			outer |= 1 << j.at
		} else {
			conditions = append(conditions, j.on...)
		}
	}
	var locking []*expression // PostgreSQL tests cheaper conditions first
	for _, n := range conditions {
		calls := c.build.advisory.calls()
		e, before := c.exprs.condition(n), len(bounds)
		if c.build.advisory.calls() > calls {
			locking = append(locking, e)
		} else {
			q.all = append(q.all, e)
		}
		for _, b := range c.bounds(n) {
			if outer&(1<<b.part) == 0 {
				bounds = append(bounds, b)
			}
		}
		q.residual = q.residual || (e.parts != 0 || e.outside) && (len(bounds) == before || !isComparison(n))
	}
	q.all, q.bounds = append(q.all, locking...), bounds
	var known uint64
	left := slices.Clone(joins)
	for len(left) > 0 {
		next, best, most := 0, (*path)(nil), -1
		for i, j := range left {
			p := q.parts[j.at]
			if j.outer && i > 0 || slices.ContainsFunc(left[:i], func(j join) bool { return j.outer }) {
				break // an outer join has its place
			}
			own := bounds
			if j.outer {
				own = nil
				for _, n := range j.on {
					own = append(own, c.bounds(n)...)
				}
			}
			w, score := (*path)(nil), 60
			if p.table != nil {
				w, score = pathTo(p, j.at, own, known)
			}
			if score > most {
				next, best, most = i, w, score
			}
		}
		j := left[next]
		left = slices.Delete(left, next, next+1)
		known |= 1 << j.at
		s := step{part: j.at, path: best, outer: j.outer}
		if best != nil && best.score() == 0 {
			if !j.outer {
				s.arms = c.armPaths(j.at, conditions, known&^(1<<j.at))
			}
			if s.arms == nil {
				c.checkTableScan(j.at, conditions)
			}
		}
		if len(joins) == 1 && best != nil {
			s.candidates = pathsTo(q.parts[j.at], j.at, bounds, 0)
		}
		if j.outer {
			for _, n := range j.on {
				s.on = append(s.on, c.exprs.condition(n))
			}
		}
		q.steps = append(q.steps, s)
	}
	for _, e := range q.all {
		if e.parts == 0 {
			q.first = append(q.first, e)
			continue
		}
		known = 0
		for i := range q.steps {
			if known |= 1 << q.steps[i].part; e.parts&^known == 0 {
				q.steps[i].filters = append(q.steps[i].filters, e)
				break
			}
		}
	}
	q.noteUnions()
}

// query makes a select ready. It also returns the names of its columns.
func (c *queryCompiler) query(n *nodes.SelectStmt) (*query, []string) {
	if c.with(n.WithClause); n.Op == nodes.SETOP_UNION {
		return c.union(n)
	}
	q := &query{}
	if n.ValuesLists != nil {
		var heads []string
		for i, l := range n.ValuesLists.Items {
			q.values = append(q.values, c.exprs.list(l.(*nodes.List)))
			if len(q.values[i]) != len(q.values[0]) {
				c.fail(SyntaxError, "values", "VALUES lists must all be the same length")
			}
		}
		c.build.checkValues(q.values)
		for i := range q.values[0] {
			heads = append(heads, "column"+strconv.Itoa(i+1))
		}
		return q, heads
	}
	c.planner.plan(q, c.from(n.FromClause), n.WhereClause)
	groupNodes := c.groupNodes(n)
	for _, g := range groupNodes {
		q.groups = append(q.groups, c.build.folded(c.exprs.expression(g).shown()))
	}
	q.grouped = len(q.groups) > 0
	c.binder.aggregates = &q.aggregates
	advisoryCalls := c.build.advisory.calls()
	heads := c.targets(q, n.TargetList, groupNodes)
	q.advisory = c.build.advisory.calls() > advisoryCalls
	if n.HavingClause != nil {
		q.having, q.grouped = c.exprs.condition(n.HavingClause), true
	}
	c.order(q, n, heads, groupNodes)
	c.binder.aggregates = nil
	q.grouped = q.grouped || len(q.aggregates) > 0
	if q.grouped && c.binder.loose && len(q.groups) == 0 {
		c.fail(GroupingError, c.binder.looseName, "column %q must appear in the GROUP BY clause or be used in an aggregate function", c.binder.looseName)
	}
	if n.DistinctClause != nil {
		q.distinct = true
		q.roundQuotients()
		for _, e := range q.output {
			q.folders = append(q.folders, c.build.folder(e))
		}
	}
	c.limitOf(q, n)
	c.lockingOf(q, n)
	c.checkQuery(q)
	return q, heads
}

func (c *queryCompiler) limitOf(q *query, n *nodes.SelectStmt) {
	if n.LimitCount != nil {
		q.limit = c.exprs.expression(n.LimitCount)
	}
	if n.LimitOffset != nil {
		q.offset = c.exprs.expression(n.LimitOffset)
	}
}

// groupNodes are the trees of the group by clause, with names and numbers of the select list
// resolved.
func (c *queryCompiler) groupNodes(n *nodes.SelectStmt) []nodes.Node {
	if n.GroupClause == nil {
		return nil
	}
	var all []nodes.Node
	for _, g := range n.GroupClause.Items {
		all = append(all, c.listed(n, g, true))
	}
	return all
}

// listed returns what g stands for where it is a number or, not a column of a table, a name
// in the select list.
func (c *queryCompiler) listed(n *nodes.SelectStmt, g nodes.Node, columnsFirst bool) nodes.Node {
	if k, ok := g.(*nodes.A_Const); ok {
		if i, ok := k.Val.(*nodes.Integer); ok {
			if i.Ival < 1 || int(i.Ival) > n.TargetList.Len() {
				c.fail("42P10", strconv.FormatInt(i.Ival, 10), "position %d is not in select list", i.Ival)
			}
			return n.TargetList.Items[i.Ival-1].(*nodes.ResTarget).Val
		}
	}
	ref, ok := g.(*nodes.ColumnRef)
	if !ok || ref.Fields.Len() != 1 {
		return g
	}
	name := names(ref.Fields)
	if len(name) == 0 || columnsFirst && slices.ContainsFunc(c.binder.scope.parts, func(p *part) bool { return p.column(name[0]) >= 0 }) {
		return g
	}
	for _, t := range items(n.TargetList) {
		if t := t.(*nodes.ResTarget); t.Name == name[0] {
			return t.Val
		}
	}
	return g
}

// targets makes the select list ready, or what a change returns.
func (c *queryCompiler) targets(q *query, l *nodes.List, groups []nodes.Node) []string {
	var heads []string
	if l == nil {
		return nil
	}
	for _, n := range l.Items {
		t := n.(*nodes.ResTarget)
		if ref, ok := t.Val.(*nodes.ColumnRef); ok {
			if _, all := ref.Fields.Items[ref.Fields.Len()-1].(*nodes.A_Star); all {
				of := names(ref.Fields)
				found := false
				for at, p := range c.binder.scope.parts {
					if p.hidden || len(of) > 0 && of[0] != p.name {
						continue
					}
					found = true
					for i := range p.columns {
						q.output = append(q.output, c.binder.column(c.binder.scope, 0, at, i))
						heads = append(heads, p.columns[i].name)
					}
				}
				if !found {
					c.fail(SyntaxError, "*", "* does not match any table in the FROM clause")
				}
				continue
			}
		}
		e := c.binder.inGroups(t.Val, groups)
		q.output = append(q.output, e)
		if t.Name != "" {
			heads = append(heads, t.Name)
		} else {
			heads = append(heads, e.name)
		}
	}
	return heads
}

// inGroups makes an expression ready that may be one of the group by clause.
func (c *binder) inGroups(n nodes.Node, groups []nodes.Node) *expression {
	if slices.ContainsFunc(groups, func(g nodes.Node) bool { return reflect.DeepEqual(g, n) }) {
		c.inside = true
		defer func() { c.inside = false }()
		return c.exprs.expression(n)
	}
	loose := c.loose
	e := c.exprs.expression(n)
	if len(groups) > 0 && c.loose && !loose {
		c.fail(GroupingError, c.looseName, "column %q must appear in the GROUP BY clause as a plain column or be used in an aggregate function", c.looseName)
	}
	return e
}

// order makes the order by clause ready.
func (c *queryCompiler) order(q *query, n *nodes.SelectStmt, heads []string, groups []nodes.Node) {
	if n.SortClause == nil {
		return
	}
	for _, i := range n.SortClause.Items {
		by := i.(*nodes.SortBy)
		q.sort = append(q.sort, c.sorting(by, c.binder.inGroups(c.listed(n, by.Node, false), groups)))
	}
	if len(q.steps) == 0 || q.grouped || len(q.aggregates) > 0 {
		return
	}
	for i, item := range n.SortClause.Items {
		if _, ok := c.listed(n, item.(*nodes.SortBy).Node, false).(*nodes.ColumnRef); !ok || q.sort[i].by.origin == nil {
			return
		}
	}
	q.useIndexOrder(n.LimitCount != nil)
	if n.LimitCount != nil && !q.sorted {
		q.findTopN()
	}
}

func (c *queryCompiler) sorting(by *nodes.SortBy, key *expression) sorting {
	s := sorting{by: c.build.folded(key.shown()), output: -1, down: by.SortbyDir == nodes.SORTBY_DESC}
	s.nullFirst = s.down != c.build.semantics.NullsSortFirst
	switch by.SortbyNulls {
	case nodes.SORTBY_NULLS_FIRST:
		s.nullFirst = true
	case nodes.SORTBY_NULLS_LAST:
		s.nullFirst = false
	default:
	}
	return s
}

// lockingOf makes for update and its like ready.
func (c *queryCompiler) lockingOf(q *query, n *nodes.SelectStmt) {
	if n.LockingClause == nil {
		return
	}
	if (q.grouped || q.distinct) && !c.db.rules.LocksAggregates {
		c.fail(NotSupported, "for", sqltext.LockWithAggregate)
	}
	q.locks = map[int]*locking{}
	if c.prepared != nil {
		c.prepared.locksRows = true
	}
	for _, i := range n.LockingClause.Items {
		l := i.(*nodes.LockingClause)
		lock := &locking{strength: txnproto.Strength(l.Strength)}
		switch nodes.LockWaitPolicy(l.WaitPolicy) {
		case nodes.LockWaitSkip:
			lock.wait = txnproto.WaitSkip
		case nodes.LockWaitError:
			lock.wait = txnproto.WaitNot
			if c.prepared != nil {
				c.prepared.noWait = true
			}
		default:
		}
		if l.LockedRels == nil {
			for at, p := range q.parts {
				if p.table != nil {
					q.locks[at] = lock
					c.uses(p.table, txnproto.RowShare)
				}
			}
			continue
		}
		for _, r := range l.LockedRels.Items {
			name := r.(*nodes.RangeVar).Relname
			at := slices.IndexFunc(q.parts, func(p *part) bool { return p.name == name })
			c.refuseIf(at >= 0 && q.parts[at].query != nil, name, "a locking clause on a WITH query")
			if at < 0 || q.parts[at].table == nil {
				c.fail(UndefinedTable, name, "relation %q in FOR UPDATE clause not found in FROM clause", name)
			}
			q.locks[at] = lock
			c.uses(q.parts[at].table, txnproto.RowShare)
		}
	}
}
