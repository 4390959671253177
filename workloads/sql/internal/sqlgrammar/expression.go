package sqlgrammar

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// Operator precedence levels, from lowest to highest.
const (
	levelOr = iota + 1
	levelAnd
	levelNot
	levelEquality
	levelRelation
	levelBitOr
	levelBitAnd
	levelShift
	levelSum
	levelProduct
	levelConcat
	levelUnary
)

// The binary and postfix operators. "not" stands for NOT IN, NOT LIKE and NOT BETWEEN. MySQL's || is a
// logical OR by default; it stays an operator here, which the compiler refuses.
var (
	mysqlLevels = levels(map[int]string{
		levelOr: "or", levelAnd: "and &&", levelEquality: "= <=> <> != < <= > >= is", levelRelation: "in like between not",
		levelBitOr: "| ||", levelBitAnd: "&", levelShift: "<< >>", levelSum: "+ -", levelProduct: "* / % div mod",
	})
	sqliteLevels = levels(map[int]string{
		levelOr: "or", levelAnd: "and", levelEquality: "= == <> != is in like between not isnull notnull", levelRelation: "< <= > >=",
		levelShift: "& | << >>", levelSum: "+ -", levelProduct: "* / %", levelConcat: "||",
	})
	synonyms = map[string]string{"!=": "<>", "==": "=", "mod": "%"}
)

func levels(operators map[int]string) map[string]int {
	m := map[string]int{}
	for level := levelOr; level < levelUnary; level++ {
		for op := range strings.FieldsSeq(operators[level]) {
			m[op] = level
		}
	}
	return m
}

func (p *parser) expression() nodes.Node {
	if n := p.resuming(func() nodes.Node { return p.operand(levelOr) }, clauseWords); n != nil {
		return n
	}
	return &nodes.A_Const{Isnull: true}
}

// operand reads an expression whose operators have at least the given level.
func (p *parser) operand(least int) nodes.Node {
	left := p.prefixed(least)
	for {
		t := p.peek()
		if t.kind != word && t.kind != symbol || t.text == "," || t.text == ")" {
			return left
		}
		p.refuseAny("operator ", "xor", "regexp", "rlike", "glob", "match", "not regexp", "not rlike", "not glob", "sounds like", "member of")
		if p.accept("collate") {
			left = &nodes.CollateClause{Arg: left, Collname: path(p.label())}
			continue
		}
		level := sqliteLevels[t.text]
		if p.mysql {
			p.refuseAny("operator ", "^", "->", "->>", ":=")
			level = mysqlLevels[t.text]
		}
		if level < least {
			return left
		}
		p.next++
		left = p.infix(left, t.text, level)
	}
}

func (p *parser) prefixed(least int) nodes.Node {
	switch {
	case least <= levelNot && p.accept("not"):
		return not(p.operand(levelNot))
	case p.mysql && p.accept("!"):
		return not(p.operand(levelUnary))
	case p.accept("+"):
		return p.operand(levelUnary)
	case p.accept("-"):
		return negate(p.operand(levelUnary))
	case p.accept("~"):
		return operation(nodes.AEXPR_OP, "~", nil, p.operand(levelUnary))
	}
	return p.primary()
}

func (p *parser) infix(left nodes.Node, op string, level int) nodes.Node {
	switch op {
	case "or":
		return join(nodes.OR_EXPR, left, p.operand(level+1))
	case "and", "&&":
		return join(nodes.AND_EXPR, left, p.operand(level+1))
	case "is":
		return p.isTest(left)
	case "isnull":
		return &nodes.NullTest{Arg: left, Nulltesttype: nodes.IS_NULL}
	case "notnull":
		return &nodes.NullTest{Arg: left, Nulltesttype: nodes.IS_NOT_NULL}
	case "not":
		return p.predicate(left, p.expect("in", "like", "between"), true, level)
	case "in", "like", "between":
		return p.predicate(left, op, false, level)
	case "<=>":
		return operation(nodes.AEXPR_NOT_DISTINCT, "=", left, p.operand(level+1))
	case "div":
		return call("div", left, p.operand(level+1))
	}
	if synonym, ok := synonyms[op]; ok {
		op = synonym
	}
	if quantifier := p.oneOf("any", "some", "all"); quantifier != "" {
		link := &nodes.SubLink{SubLinkType: int(nodes.ANY_SUBLINK), Testexpr: left, OperName: path(op), Subselect: p.subquery()}
		if quantifier == "all" {
			link.SubLinkType = int(nodes.ALL_SUBLINK)
		}
		return link
	}
	return operation(nodes.AEXPR_OP, op, left, p.operand(level+1))
}

func choose[T any](negated bool, plain, negative T) T {
	if negated {
		return negative
	}
	return plain
}

func (p *parser) isTest(x nodes.Node) nodes.Node {
	negated := p.accept("not")
	switch p.oneOf("null", "true", "false", "unknown", "distinct from") {
	case "null":
		return &nodes.NullTest{Arg: x, Nulltesttype: choose(negated, nodes.IS_NULL, nodes.IS_NOT_NULL)}
	case "true":
		return &nodes.BooleanTest{Arg: x, Booltesttype: choose(negated, nodes.IS_TRUE, nodes.IS_NOT_TRUE)}
	case "false":
		return &nodes.BooleanTest{Arg: x, Booltesttype: choose(negated, nodes.IS_FALSE, nodes.IS_NOT_FALSE)}
	case "unknown":
		return &nodes.BooleanTest{Arg: x, Booltesttype: choose(negated, nodes.IS_UNKNOWN, nodes.IS_NOT_UNKNOWN)}
	case "distinct from":
		negated = !negated
	default:
		if p.mysql {
			p.fail()
		}
	}
	return operation(choose(negated, nodes.AEXPR_NOT_DISTINCT, nodes.AEXPR_DISTINCT), "=", x, p.operand(levelRelation))
}

// predicate reads the rest of IN, LIKE or BETWEEN.
func (p *parser) predicate(x nodes.Node, op string, negated bool, level int) nodes.Node {
	switch {
	case op == "between":
		low := p.operand(level + 1)
		p.expect("and")
		ends := list(low, p.operand(levelRelation))
		return operation(choose(negated, nodes.AEXPR_BETWEEN, nodes.AEXPR_NOT_BETWEEN), choose(negated, "BETWEEN", "NOT BETWEEN"), x, ends)
	case op == "like":
		pattern := p.operand(level + 1)
		if p.accept("escape") {
			pattern = &nodes.FuncCall{Funcname: path("pg_catalog", "like_escape"), Args: list(pattern, p.operand(level+1))}
		}
		return operation(nodes.AEXPR_LIKE, choose(negated, "~~", "!~~"), x, pattern)
	case p.atSubquery():
		var link nodes.Node = &nodes.SubLink{SubLinkType: int(nodes.ANY_SUBLINK), Testexpr: x, Subselect: p.subquery()}
		return choose(negated, link, not(link))
	}
	return operation(nodes.AEXPR_IN, choose(negated, "=", "<>"), x, p.parenthesized(p.expression))
}

func operation(kind nodes.A_Expr_Kind, op string, left, right nodes.Node) nodes.Node {
	return &nodes.A_Expr{Kind: kind, Name: path(op), Lexpr: left, Rexpr: right}
}

func call(name string, args ...nodes.Node) nodes.Node {
	return &nodes.FuncCall{Funcname: path(name), Args: list(args...)}
}

func not(x nodes.Node) nodes.Node { return &nodes.BoolExpr{Boolop: nodes.NOT_EXPR, Args: list(x)} }

func join(op nodes.BoolExprType, left, right nodes.Node) nodes.Node {
	return &nodes.BoolExpr{Boolop: op, Args: list(left, right)}
}

func negate(x nodes.Node) nodes.Node {
	if k, ok := x.(*nodes.A_Const); ok {
		switch v := k.Val.(type) {
		case *nodes.Integer:
			v.Ival = -v.Ival
			return k
		case *nodes.Float:
			v.Fval = strings.TrimPrefix("-"+v.Fval, "--")
			return k
		}
	}
	return operation(nodes.AEXPR_OP, "-", nil, x)
}
