package sqlgrammar

import (
	"cmp"
	"slices"

	"github.com/pgplex/pgparser/nodes"
)

// atSubquery reports whether the parenthesis ahead encloses a query. In ((select …) + 1) it does not.
func (p *parser) atSubquery() bool {
	opened := 0
	for p.ahead(opened).is("(") {
		opened++
	}
	if t := p.ahead(opened); opened == 0 || !t.is("select") && !t.is("with") {
		return false
	}
	for i, depth := opened, opened; opened > 1 && p.ahead(i).kind != end; i++ {
		if t := p.ahead(i); t.is("(") {
			depth++
		} else if t.is(")") {
			depth--
		}
		if next := p.ahead(i + 1); depth < opened {
			if opened--; !next.is(")") && !slices.ContainsFunc([]string{"union", "intersect", "except"}, next.is) {
				return false
			}
		}
	}
	return true
}

func (p *parser) subquery() *nodes.SelectStmt {
	outer := p.upsert
	p.upsert = nil // in a subquery, column names refer to its own tables first
	p.expect("(")
	q := p.query(p.with())
	p.expect(")")
	p.upsert = outer
	return q
}

func (p *parser) with() *nodes.WithClause {
	if !p.accept("with") {
		return nil
	}
	w := &nodes.WithClause{Recursive: p.accept("recursive")}
	w.Ctes = p.commaList(func() nodes.Node {
		cte := &nodes.CommonTableExpr{Ctename: p.tableName()}
		if p.at("(") {
			cte.Aliascolnames = p.nameList()
		}
		p.expect("as")
		cte.Ctequery = p.subquery()
		return cte
	})
	return w
}

// query reads a query with its set operations. A locking clause after the last operand is attached to the whole
// query.
func (p *parser) query(with *nodes.WithClause) *nodes.SelectStmt {
	q, enclosed := p.arm()
	combined := false
	for p.at("union", "intersect", "except") {
		q, combined = &nodes.SelectStmt{Op: setOperations[p.take().text], Larg: q}, true
		if q.All = p.accept("all"); !q.All && p.mysql {
			p.accept("distinct")
		}
		q.Rarg, enclosed = p.arm()
	}
	if enclosed && !combined && (with != nil && q.WithClause != nil || p.at("order by", "limit") && (q.SortClause != nil || q.LimitCount != nil)) {
		p.refuse("repeating a clause outside a query's parentheses")
	}
	q.WithClause = cmp.Or(with, q.WithClause)
	p.refuseAny("", "window")
	q.SortClause = cmp.Or(p.orderBy(), q.SortClause)
	if p.accept("limit") {
		if q.LimitCount = p.expression(); p.accept(",") {
			q.LimitOffset, q.LimitCount = q.LimitCount, p.expression()
		} else if p.accept("offset") {
			q.LimitOffset = p.expression()
		}
	}
	if !enclosed {
		q.LockingClause = p.locking()
	} else if combined && p.at("for", "lock") { // MariaDB rejects it
		p.refuse("a locking clause after the parentheses of a UNION")
	}
	p.refuseAny("SELECT ", "into")
	return q
}

var setOperations = map[string]nodes.SetOperation{"union": nodes.SETOP_UNION, "intersect": nodes.SETOP_INTERSECT, "except": nodes.SETOP_EXCEPT}

// arm reads one operand of a set operation: a query in parentheses, or a SELECT up to and including its HAVING
// clause.
func (p *parser) arm() (q *nodes.SelectStmt, enclosed bool) {
	if p.at("(") {
		return p.subquery(), true
	}
	p.expect("select")
	q = &nodes.SelectStmt{}
	p.selectOptions(q)
	q.TargetList = p.commaList(p.target)
	p.refuseAny("SELECT ", "into")
	if p.accept("from") && !(p.mysql && p.accept("dual")) {
		q.FromClause = p.commaList(p.joined)
	}
	q.WhereClause = p.where()
	if p.accept("group by") {
		q.GroupClause = p.commaList(p.expression)
		p.refuseAny("", "with rollup")
	}
	if p.accept("having") {
		q.HavingClause = p.expression()
	}
	return q, false
}

func (p *parser) selectOptions(q *nodes.SelectStmt) {
	for {
		switch {
		case p.accept("distinct"), p.mysql && p.accept("distinctrow"):
			q.DistinctClause = list(nil)
		case p.accept("all"), p.mysql && p.accept("sql_no_cache", "sql_cache"):
		default:
			if p.mysql {
				p.refuseAny("SELECT ", "high_priority", "straight_join", "sql_calc_found_rows", "sql_buffer_result", "sql_small_result", "sql_big_result")
			}
			return
		}
	}
}

func (p *parser) target() nodes.Node {
	if p.accept("*") {
		return &nodes.ResTarget{Val: &nodes.ColumnRef{Fields: list(&nodes.A_Star{})}}
	}
	t := &nodes.ResTarget{Val: p.expression()}
	switch explicit := p.accept("as"); {
	case p.peek().kind == text:
		t.Name = p.spell(false)
	case explicit:
		t.Name = p.anyName(false)
	case p.atAlias():
		t.Name = p.name()
	}
	return t
}

func (p *parser) atAlias() bool {
	return p.atName() && (p.peek().kind != word || !notAliases[p.peek().text])
}

func (p *parser) alias() *nodes.Alias {
	if p.accept("as") || p.atAlias() {
		return &nodes.Alias{Aliasname: p.tableName()}
	}
	return nil
}

func (p *parser) where() nodes.Node {
	if p.accept("where") {
		return p.expression()
	}
	return nil
}

func (p *parser) orderBy() *nodes.List {
	if !p.accept("order by") {
		return nil
	}
	return p.commaList(func() nodes.Node {
		by := &nodes.SortBy{Node: p.expression(), SortbyDir: p.direction()}
		switch p.oneOf("nulls first", "nulls last") {
		case "nulls first":
			by.SortbyNulls = nodes.SORTBY_NULLS_FIRST
		case "nulls last":
			by.SortbyNulls = nodes.SORTBY_NULLS_LAST
		}
		return by
	})
}

func (p *parser) direction() nodes.SortByDir {
	switch p.oneOf("asc", "desc") {
	case "asc":
		return nodes.SORTBY_ASC
	case "desc":
		return nodes.SORTBY_DESC
	}
	return nodes.SORTBY_DEFAULT
}

func (p *parser) locking() *nodes.List {
	var clauses *nodes.List
	for {
		l := &nodes.LockingClause{Strength: int(nodes.LCS_FORSHARE)}
		switch p.oneOf("for update", "for share", "lock in share mode") {
		case "":
			return clauses
		case "for update":
			l.Strength = int(nodes.LCS_FORUPDATE)
		case "lock in share mode":
			p.Mode = "share"
		}
		if p.accept("of") {
			l.LockedRels = p.commaList(func() nodes.Node { return p.table() })
		}
		p.refuseAny("a locking clause with ", "wait")
		switch p.oneOf("nowait", "skip locked") {
		case "nowait":
			l.WaitPolicy = int(nodes.LockWaitError)
		case "skip locked":
			l.WaitPolicy = int(nodes.LockWaitSkip)
		}
		if clauses == nil {
			clauses = list()
		}
		clauses.Items = append(clauses.Items, l)
	}
}

var joinWords = []string{"join", "inner join", "cross join", "left join", "left outer join"}

func (p *parser) joined() nodes.Node {
	left := p.source()
	for {
		p.refuseAny("a join with ", "natural", "right", "full", "straight_join")
		j := &nodes.JoinExpr{Larg: left}
		if p.at("left") {
			j.Jointype = nodes.JOIN_LEFT
		}
		if !p.accept(joinWords...) {
			return left
		}
		j.Rarg = p.source()
		if p.accept("using") {
			j.UsingClause = p.nameList()
		} else if p.accept("on") {
			j.Quals = p.expression()
		} else if j.Jointype == nodes.JOIN_LEFT {
			p.fail()
		}
		left = j
	}
}

func (p *parser) source() nodes.Node {
	if p.atSubquery() {
		return &nodes.RangeSubselect{Subquery: p.subquery(), Alias: p.alias()}
	}
	if p.accept("(") {
		inner := p.joined()
		p.expect(")")
		return inner
	}
	return p.aliasedTable()
}

func (p *parser) aliasedTable() *nodes.RangeVar {
	t := p.table()
	t.Alias = p.alias()
	for {
		hint, ok := p.indexHint()
		if !ok {
			return t
		}
		if p.Hints == nil {
			p.Hints = map[*nodes.RangeVar][]IndexHint{}
		}
		p.Hints[t] = append(p.Hints[t], hint)
	}
}

func (p *parser) indexHint() (hint IndexHint, ok bool) {
	if !p.mysql {
		if p.accept("indexed by") {
			return IndexHint{Indexes: []string{p.label()}}, true
		}
		return IndexHint{Indexes: []string{"primary"}}, p.accept("not indexed") // NOT INDEXED still uses the rowid
	}
	verb := p.oneOf("use", "force", "ignore")
	if verb == "" {
		return hint, false
	}
	p.expect("index", "key")
	p.accept("for join")
	p.refuseAny("an index hint ", "for order by", "for group by")
	if hint.Ignore = verb == "ignore"; verb == "use" && p.accept("( )") {
		return hint, true
	}
	p.parenthesized(func() nodes.Node {
		hint.Indexes = append(hint.Indexes, p.label())
		return nil
	})
	return hint, true
}
