package sqlgrammar

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

func (p *parser) typeNamed(name string) *nodes.TypeName {
	if p.mysql {
		return &nodes.TypeName{Names: path(MySQLTypes, name)}
	}
	return &nodes.TypeName{Names: path(SQLiteTypes, name)}
}

// typeName reads a type. Its modifiers are integers, or the labels of an ENUM or SET.
func (p *parser) typeName() *nodes.TypeName {
	var words []string
	if p.mysql {
		p.accept("national")
		if p.peek().kind != word {
			p.fail()
		}
		words = []string{p.oneOf("double precision", "character varying")}
		if words[0] == "" {
			words[0] = p.take().text
		}
	} else {
		for p.peek().kind == word && p.atName() && !p.at("generated") {
			words = append(words, p.take().text)
		}
	}
	var modifiers *nodes.List
	if words != nil && p.at("(") {
		modifiers = p.parenthesized(func() nodes.Node {
			if words[0] == "enum" || words[0] == "set" {
				return &nodes.String{Str: p.stringLiteral()}
			}
			return &nodes.Integer{Ival: p.integer()}
		})
	}
	if p.mysql {
		if p.oneOf("unsigned", "signed") == "unsigned" || p.at("zerofill") {
			words = append(words, "unsigned")
		}
		p.accept("zerofill")
	}
	t := p.typeNamed(strings.Join(words, " "))
	t.Typmods = modifiers
	return t
}

func (p *parser) columnDefinition() nodes.Node {
	n := &nodes.ColumnDef{Colname: p.name(), TypeName: p.typeName(), Constraints: list()}
	for {
		before := p.next
		if a := p.columnAttribute(); a != nil {
			n.Constraints.Items = append(n.Constraints.Items, a)
		}
		if p.next == before {
			return n
		}
	}
}

// columnAttribute consumes a column attribute, if there is one. It returns nil if there is none, or if the
// simulator ignores the attribute.
func (p *parser) columnAttribute() nodes.Node {
	k := &nodes.Constraint{}
	if p.accept("constraint") && !p.at("check") {
		k.Conname = p.name()
	}
	switch {
	case p.accept("not null"):
		k.Contype = nodes.CONSTR_NOTNULL
	case p.accept("null"):
		k.Contype = nodes.CONSTR_NULL
	case p.accept("default"):
		k.Contype, k.RawExpr = nodes.CONSTR_DEFAULT, p.defaultValue()
	case p.accept("primary key"), p.mysql && p.accept("key"):
		k.Contype = nodes.CONSTR_PRIMARY
		p.refuseAny("a column's PRIMARY KEY ", "desc")
		p.accept("asc")
	case p.accept("unique key", "unique"):
		k.Contype = nodes.CONSTR_UNIQUE
	case p.at("check"):
		return p.check(k.Conname)
	case p.at("references"):
		return p.references(k)
	case p.at("generated always as (", "as ("):
		p.refuse("a generated column")
	case p.mysql && p.accept("auto_increment"), !p.mysql && p.accept("autoincrement"):
		return &nodes.DefElem{Defname: AutoIncrement}
	case p.mysql:
		return p.mysqlAttribute()
	default:
		return p.collation()
	}
	p.noConflictClause()
	return k
}

func (p *parser) defaultValue() nodes.Node {
	if p.peek().kind == doubleQuoted {
		return stringConstant(p.stringLiteral())
	}
	if p.accept("-") {
		return negate(p.primary())
	}
	p.accept("+")
	return p.primary()
}

func (p *parser) mysqlAttribute() nodes.Node {
	p.refuseAny("a column that is ", "invisible")
	switch {
	case p.accept("on update"):
		return &nodes.DefElem{Defname: OnUpdate, Arg: p.primary()}
	case p.accept("binary"):
		return &nodes.DefElem{Defname: Collation, Arg: &nodes.String{Str: "binary"}}
	case p.accept("comment", "column_format", "storage"):
		p.label()
		return nil
	case p.accept("visible"):
		return nil
	}
	return p.collation()
}
