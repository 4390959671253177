package sqlgrammar

import (
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

var (
	introducers = set(`_utf8 _utf8mb3 _utf8mb4 _latin1 _ascii _binary`)
	// keywordFunctions are reserved words that are also functions.
	keywordFunctions = set(`insert isnull left mod right`)
	intervalUnits    = set(`microsecond second minute hour day week month quarter year`)
	clocks           = map[string]nodes.SVFOp{
		"current_date": nodes.SVFOP_CURRENT_DATE, "current_time": nodes.SVFOP_CURRENT_TIME, "current_timestamp": nodes.SVFOP_CURRENT_TIMESTAMP,
		"localtime": nodes.SVFOP_LOCALTIMESTAMP, "localtimestamp": nodes.SVFOP_LOCALTIMESTAMP, // both are NOW() in MySQL
	}
)

func (p *parser) primary() nodes.Node {
	switch t := p.peek(); t.kind {
	case number:
		p.next++
		if n, err := strconv.ParseInt(t.text, 10, 64); err == nil {
			return integerConstant(n)
		}
		return &nodes.A_Const{Val: &nodes.Float{Fval: t.text}}
	case bits:
		n, err := strconv.ParseInt("0"+t.text, 2, 64)
		if err != nil {
			p.fail()
		}
		p.next++
		return integerConstant(n)
	case blob:
		return &nodes.TypeCast{Arg: stringConstant(p.take().text), TypeName: p.typeNamed("blob")}
	case variable:
		return &nodes.ColumnRef{Fields: path(p.take().text)}
	case text, doubleQuoted:
		if t.kind == text || p.isString() {
			return stringConstant(p.stringLiteral())
		}
	case symbol:
		return p.punctuated()
	case word:
		if n := p.keywordExpression(t.text); n != nil {
			return n
		}
		if p.match(t.text+" (") > 0 && (p.atName() || keywordFunctions[t.text]) {
			return p.function()
		}
	default:
	}
	return p.column()
}

// isString reports whether the next token, which is in double quotes, is a string rather than an identifier. MySQL
// reads it as a string. But if it names a column, it is read as an identifier, as in standard SQL, so that one
// script can run in all dialects.
func (p *parser) isString() bool {
	if next := p.ahead(1); !p.mysql || next.kind == symbol && next.text == "." {
		return false
	}
	if _, used := p.spellings[identifier{name: strings.ToLower(p.peek().text)}]; used && p.ANSIQuotes {
		return false
	}
	return p.catalog == nil || p.peek().text == "" || p.catalog.Spelling(p.peek().text, false) != p.peek().text
}

// stringLiteral reads a string. MySQL concatenates adjacent ones.
func (p *parser) stringLiteral() string {
	if k := p.peek().kind; k != text && k != doubleQuoted {
		p.fail()
	}
	parts := []string{p.take().text}
	for p.mysql && p.peek().kind == text {
		parts = append(parts, p.take().text)
	}
	return strings.Join(parts, "")
}

func (p *parser) punctuated() nodes.Node {
	switch {
	case p.at("?"):
		p.refuse("the parameter placeholder ?")
	case p.at("@@"):
		p.refuse("reading a system variable")
	case p.at("@"):
		p.refuse("a user variable")
	case p.atSubquery():
		return &nodes.SubLink{SubLinkType: int(nodes.EXPR_SUBLINK), Subselect: p.subquery()}
	}
	items := p.parenthesized(p.expression)
	if items.Len() == 1 {
		return items.Items[0]
	}
	return &nodes.RowExpr{Args: items, RowFormat: nodes.COERCE_IMPLICIT_CAST}
}

// keywordExpression reads an expression that starts with a keyword, such as CASE or CAST. If the keyword starts no
// such expression, it consumes nothing and returns nil.
func (p *parser) keywordExpression(keyword string) nodes.Node {
	if op, ok := clocks[keyword]; ok {
		return p.clock(op)
	}
	switch next := p.ahead(1).kind; {
	case p.accept("null"):
		return &nodes.A_Const{Isnull: true}
	case p.accept("true", "false"):
		return &nodes.A_Const{Val: &nodes.Boolean{Boolval: keyword == "true"}}
	case p.at("default ("):
		p.refuse("DEFAULT(column)")
	case p.accept("default"):
		return &nodes.SetToDefault{}
	case p.accept("case"):
		return p.caseExpression()
	case p.accept("exists"):
		return &nodes.SubLink{SubLinkType: int(nodes.EXISTS_SUBLINK), Subselect: p.subquery()}
	case p.accept("cast ("):
		return p.cast("as")
	case p.at("row ("):
		p.next++
		return &nodes.RowExpr{Args: p.parenthesized(p.expression)}
	case next == text && p.accept("date", "time", "timestamp"):
		return &nodes.TypeCast{Arg: stringConstant(p.stringLiteral()), TypeName: &nodes.TypeName{Names: path(keyword)}}
	case next == text && !introducers[keyword] && p.atName(): // PostgreSQL's type 'value'
		p.fail()
	case !p.mysql:
	case introducers[keyword] && (next == text || next == blob):
		p.next++
		return p.primary()
	case p.accept("convert ("):
		return p.cast(",")
	case p.accept("extract ("):
		unit := stringConstant(p.label())
		p.expect("from")
		x := p.expression()
		p.expect(")")
		return call("extract", unit, x)
	case p.accept("interval"):
		return p.interval()
	case p.upsert != nil && p.accept("values (", "value ("):
		column := p.name()
		p.expect(")")
		return &nodes.ColumnRef{Fields: path("excluded", column)}
	case p.at("binary"):
		p.refuse("operator BINARY")
	case p.at("match ("):
		p.refuse("full-text search")
	}
	return nil
}

func (p *parser) clock(op nodes.SVFOp) nodes.Node {
	p.next++
	f := &nodes.SQLValueFunction{Op: op, Typmod: -1}
	if !p.accept("( )") && op != nodes.SVFOP_CURRENT_DATE && p.accept("(") {
		f.Op, f.Typmod = op+1, int32(min(p.integer(), 6)) // op+1 is the variant of op that takes a precision
		p.expect(")")
	}
	return f
}

func (p *parser) integer() int64 {
	n, err := strconv.ParseInt(p.peek().text, 10, 64)
	if err != nil || p.peek().kind != number {
		p.fail()
	}
	p.next++
	return n
}

// interval returns INTERVAL n unit as a call of mysql_interval.
func (p *parser) interval() nodes.Node {
	amount, unit := p.expression(), p.peek()
	if first, _, compound := strings.Cut(unit.text, "_"); compound && intervalUnits[first] {
		p.refuse("the interval unit " + strings.ToUpper(unit.text))
	}
	if unit.kind != word || !intervalUnits[unit.text] {
		p.fail()
	}
	return call("mysql_interval", amount, stringConstant(p.take().text))
}

func (p *parser) caseExpression() nodes.Node {
	n := &nodes.CaseExpr{Args: list()}
	if !p.at("when") {
		n.Arg = p.expression()
	}
	for p.expect("when"); ; {
		when := &nodes.CaseWhen{Expr: p.expression()}
		p.expect("then")
		when.Result = p.expression()
		if n.Args.Items = append(n.Args.Items, when); !p.accept("when") {
			break
		}
	}
	if p.accept("else") {
		n.Defresult = p.expression()
	}
	p.expect("end")
	return n
}

func (p *parser) cast(separator string) nodes.Node {
	n := &nodes.TypeCast{Arg: p.expression()}
	p.refuseAny("CONVERT with ", "using")
	p.expect(separator)
	switch {
	case p.mysql && p.accept("signed integer", "signed int", "signed"):
		n.TypeName = p.typeNamed("bigint")
	case p.mysql && p.accept("unsigned integer", "unsigned int", "unsigned"):
		n.TypeName = p.typeNamed("unsigned")
	case p.mysql && p.at("char )"):
		p.next++
		n.TypeName = p.typeNamed("text")
	case p.mysql && p.at("binary"):
		p.refuse("a cast to BINARY")
	default:
		n.TypeName = p.typeName()
	}
	p.expect(")")
	return n
}

func (p *parser) function() nodes.Node {
	name := p.take().text
	f := &nodes.FuncCall{Funcname: path(name)}
	p.expect("(")
	if f.AggStar = p.accept("*"); !f.AggStar && !p.at(")") {
		f.AggDistinct = p.oneOf("distinct", "all") == "distinct"
		f.Args = p.commaList(p.expression)
	}
	p.refuseAny(name+" with ", "separator")
	p.expect(")")
	if p.at("over") {
		p.refuse("a window function")
	}
	switch {
	case f.Args == nil || f.AggDistinct:
	case name == "coalesce":
		return &nodes.CoalesceExpr{Args: f.Args}
	case name == "greatest":
		return &nodes.MinMaxExpr{Op: nodes.IS_GREATEST, Args: f.Args}
	case name == "least":
		return &nodes.MinMaxExpr{Op: nodes.IS_LEAST, Args: f.Args}
	case name == "nullif" && f.Args.Len() == 2:
		return operation(nodes.AEXPR_NULLIF, "=", f.Args.Items[0], f.Args.Items[1])
	case name == "trim":
		f.Funcname, f.FuncFormat = path("pg_catalog", "btrim"), int(nodes.COERCE_SQL_SYNTAX)
	}
	return f
}

func (p *parser) column() nodes.Node {
	parts := []string{p.name()}
	for len(parts) < 3 && p.accept(".") {
		if p.accept("*") {
			return &nodes.ColumnRef{Fields: list(append(path(parts...).Items, &nodes.A_Star{})...)}
		}
		parts = append(parts, p.anyName(false))
	}
	if p.upsert != nil {
		parts = p.upsertColumn(parts)
	}
	return &nodes.ColumnRef{Fields: path(parts...)}
}
