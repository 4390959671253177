package sqlgrammar

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"
	pg "github.com/pgplex/pgparser/parser"
)

// upsert holds the names that ON DUPLICATE KEY UPDATE can use.
type upsert struct {
	table, alias string            // the qualifiers of the existing row and of the new row
	columns      map[string]string // maps each column alias of the new row to its column
}

func (p *parser) insert(with *nodes.WithClause) nodes.Node {
	p.Replace = p.expect("insert", "replace") == "replace"
	if p.mysql {
		p.refuseAny("INSERT ", "low_priority", "high_priority", "delayed")
		p.Ignore = !p.Replace && p.accept("ignore")
	} else if !p.Replace && p.accept("or") {
		p.refuseAny("INSERT OR ", "rollback", "fail")
		action := p.expect("ignore", "replace", "abort")
		p.Ignore, p.Replace = action == "ignore", action == "replace"
	}
	if !p.accept("into") && !p.mysql {
		p.fail()
	}
	n := &nodes.InsertStmt{Relation: p.table(), WithClause: with}
	if p.accept("as") {
		n.Relation.Alias = &nodes.Alias{Aliasname: p.tableName()}
	}
	if !(p.mysql && p.accept("( )")) && p.at("(") && !p.atSubquery() {
		n.Cols = p.parenthesized(func() nodes.Node { return &nodes.ResTarget{Name: p.targetColumn(n.Relation)} })
	}
	p.insertedRows(n)
	if p.mysql && !p.Replace {
		p.onDuplicateKey(n)
	}
	if p.OnDuplicate == nil && p.at("on conflict") {
		if p.Ignore || p.Replace {
			p.refuse("ON CONFLICT together with IGNORE or REPLACE")
		}
		n.OnConflictClause = p.onConflict(n.Relation)
	}
	n.ReturningList = p.returning()
	return n
}

func (p *parser) insertedRows(n *nodes.InsertStmt) {
	switch {
	case n.Cols == nil && (p.accept("default values") || p.mysql && p.accept("values ( )", "value ( )")):
		if p.at(",") {
			p.refuse("a list of several empty rows")
		}
	case p.accept("values"), p.mysql && p.accept("value"):
		n.SelectStmt = &nodes.SelectStmt{ValuesLists: p.commaList(func() nodes.Node {
			p.accept("row")
			return p.parenthesized(p.insertedValue)
		})}
	case p.mysql && n.Cols == nil && p.accept("set"):
		row := list()
		n.Cols = p.commaList(func() nodes.Node {
			column := &nodes.ResTarget{Name: p.targetColumn(n.Relation)}
			p.expect("=", ":=")
			row.Items = append(row.Items, p.insertedValue())
			return column
		})
		n.SelectStmt = &nodes.SelectStmt{ValuesLists: list(row)}
	default:
		n.SelectStmt = p.query(p.with())
	}
}

// insertedValue is expression, with a shortcut for the literals that make up most of a dump.
func (p *parser) insertedValue() nodes.Node {
	if t, next := p.peek(), p.ahead(1); (t.kind == number || t.kind == text) && next.kind == symbol && (next.text == "," || next.text == ")") {
		return p.primary()
	}
	return p.expression()
}

func (p *parser) onDuplicateKey(n *nodes.InsertStmt) {
	names := &upsert{table: n.Relation.Relname, columns: map[string]string{}}
	if p.accept("as") {
		if names.alias = p.tableName(); p.at("(") {
			if n.Cols == nil {
				p.refuse("a list of column aliases without a list of columns")
			}
			aliases := p.nameList()
			if aliases.Len() != n.Cols.Len() {
				p.fail()
			}
			for i, alias := range aliases.Items {
				names.columns[alias.(*nodes.String).Str] = n.Cols.Items[i].(*nodes.ResTarget).Name
			}
		}
	}
	if p.Ignore && p.at("on duplicate") {
		p.refuse("INSERT IGNORE with ON DUPLICATE KEY UPDATE")
	}
	if p.accept("on duplicate key update") {
		p.upsert = names
		p.OnDuplicate = p.assignments(n.Relation)
		p.upsert = nil
	}
}

// upsertColumn qualifies a column with its table, or with "excluded" for the new row.
func (p *parser) upsertColumn(parts []string) []string {
	u, name := p.upsert, parts[len(parts)-1]
	inserted, aliased := u.columns[name]
	switch {
	case aliased && (len(parts) == 1 || parts[0] == u.alias):
		return []string{"excluded", inserted}
	case len(parts) == 1 || parts[len(parts)-2] == u.table:
		return []string{u.table, name}
	case !strings.EqualFold(parts[0], u.alias):
		p.next--
		p.refuse("a column of another table in the update of an upsert")
	}
	return []string{"excluded", name}
}

func (p *parser) onConflict(table *nodes.RangeVar) *nodes.OnConflictClause {
	p.expect("on conflict")
	n := &nodes.OnConflictClause{Action: pg.ONCONFLICT_NOTHING}
	if p.at("(") {
		n.Infer = &nodes.InferClause{IndexElems: p.parenthesized(func() nodes.Node { return &nodes.IndexElem{Name: p.name()} })}
		n.Infer.WhereClause = p.where()
	}
	if p.expect("do nothing", "do update set") == "do nothing" {
		return n
	}
	n.Action = pg.ONCONFLICT_UPDATE
	if !p.mysql { // in SQLite, an unqualified column refers to the existing row
		p.upsert = &upsert{table: table.Relname, alias: "excluded"}
		if table.Alias != nil {
			p.upsert.table = table.Alias.Aliasname
		}
	}
	n.TargetList = p.assignments(table)
	n.WhereClause = p.where()
	p.upsert = nil
	return n
}

// targetColumn reads a column that is written. MySQL allows the table's name or alias as a qualifier.
func (p *parser) targetColumn(table *nodes.RangeVar) string {
	name := p.name()
	if p.mysql && (name == table.Relname || table.Alias != nil && name == table.Alias.Aliasname) && p.accept(".") {
		return p.anyName(false)
	}
	return name
}

func (p *parser) assignments(table *nodes.RangeVar) *nodes.List {
	var assigned []string
	return p.commaList(func() nodes.Node {
		a := &nodes.ResTarget{Name: p.targetColumn(table)}
		if slices.Contains(assigned, a.Name) {
			p.next--
			p.refuse("assigning a column twice")
		}
		assigned = append(assigned, a.Name)
		p.expect("=", ":=")
		a.Val = p.expression()
		return a
	})
}

func (p *parser) returning() *nodes.List {
	if p.accept("returning") {
		return p.commaList(p.target)
	}
	return nil
}

func (p *parser) update(with *nodes.WithClause) nodes.Node {
	p.expect("update")
	p.refuseAny("UPDATE ", "low_priority", "ignore", "or ignore", "or replace", "or rollback", "or fail")
	p.accept("or abort")
	n := &nodes.UpdateStmt{Relation: p.aliasedTable(), WithClause: with}
	if p.at(",", "straight_join") || p.at(joinWords...) {
		p.refuse("a multiple-table UPDATE")
	}
	p.expect("set")
	n.TargetList = p.assignments(n.Relation)
	if p.accept("from") {
		n.FromClause = p.commaList(p.joined)
	}
	n.WhereClause = p.where()
	n.ReturningList = p.writeTail(n.FromClause == nil)
	return n
}

func (p *parser) delete(with *nodes.WithClause) nodes.Node {
	p.expect("delete")
	p.refuseAny("DELETE ", "low_priority", "quick", "ignore")
	if p.atName() {
		p.refuse("a multiple-table DELETE")
	}
	p.expect("from")
	n := &nodes.DeleteStmt{Relation: p.aliasedTable(), WithClause: with}
	n.WhereClause = p.where()
	n.ReturningList = p.writeTail(true)
	return n
}

// writeTail reads the ORDER BY, LIMIT and RETURNING clauses of an UPDATE or DELETE. SQLite puts RETURNING before
// the other two, and MariaDB after them.
func (p *parser) writeTail(oneTable bool) (returning *nodes.List) {
	returning = p.returning()
	if !oneTable {
		return returning
	}
	if p.Sort = p.orderBy(); p.accept("limit") {
		p.Limit = p.expression()
	}
	if returning == nil {
		returning = p.returning()
	}
	return returning
}
