package pgbench

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"interleave/internal/kernel/rng"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// expression is what \set and \if compute.
type expression func(*evaluation) sql.Value

// evaluation is what expressions are evaluated in.
type evaluation struct {
	variables []variable
	rand      *rng.Stream
}

// mistake is why a script cannot go on; see Script.
type mistake string

func mistakef(format string, args ...any) { panic(mistake(fmt.Sprintf(format, args...))) }

// asMistake converts the result of recover, and resumes any other panic.
func asMistake(recovered any) mistake {
	m, ok := recovered.(mistake)
	if !ok && recovered != nil {
		panic(recovered)
	}
	return m
}

// parser reads an expression of pgbench's: C's operators with SQL's words.
type parser struct {
	words []string
	names *names
}

var numberPattern = regexp.MustCompile(`^(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?`)

// wordsOf splits an expression into tokens. Expressions have no comments: 5 -- 3 is 8.
func wordsOf(text string) []string {
	var words []string
	for text = strings.TrimSpace(text); text != ""; {
		n := max(1, nameLength(text))
		switch c := text[0]; {
		case isDigit(c) || c == '.':
			n = max(1, len(numberPattern.FindString(text)))
		case c == ':':
			n += nameLength(text[1:])
		case len(text) > 1 && binding[text[:2]] > bindIs:
			n = 2
		}
		words, text = append(words, text[:n]), strings.TrimSpace(text[n:])
	}
	return words
}

// parseExpression reads text as a whole.
func parseExpression(text string, n *names) expression {
	if err := sqltext.CheckSize(strings.ReplaceAll(text, "-", "+")); err != nil { // -- is no comment here
		mistakef("%v", err)
	}
	if strings.Contains(text, "--") || strings.Contains(text, "/*") {
		defer hintAtComment()
	}
	p := &parser{words: wordsOf(text), names: n}
	e := p.binary(0)
	if len(p.words) > 0 {
		mistakef("syntax error at or near %q", p.words[0])
	}
	return e
}

func hintAtComment() {
	if m := asMistake(recover()); m != "" {
		mistakef("%s (an expression cannot contain a comment: put it on its own line)", m)
	}
}

func (p *parser) peek() string {
	if len(p.words) == 0 {
		return ""
	}
	return strings.ToLower(p.words[0])
}

func (p *parser) take(word string) bool {
	if p.peek() != word {
		return false
	}
	p.words = p.words[1:]
	return true
}

func (p *parser) need(word string) {
	if !p.take(word) {
		if len(p.words) == 0 {
			mistakef("syntax error at end of expression: want %q", word)
		}
		mistakef("syntax error at or near %q: want %q", p.words[0], word)
	}
}

// Precedence levels, the loosest first.
const (
	bindOr = iota + 1
	bindAnd
	bindNot
	bindIs
	bindComparison
	bindBitwise // also the prefix ~
	bindSum
	bindProduct
)

// binding is the precedence of the infix and postfix operators.
var binding = map[string]int{
	"or": bindOr, "and": bindAnd, "is": bindIs, "isnull": bindIs, "notnull": bindIs,
	"<": bindComparison, ">": bindComparison, "<=": bindComparison, ">=": bindComparison,
	"=": bindComparison, "<>": bindComparison, "!=": bindComparison,
	"|": bindBitwise, "#": bindBitwise, "&": bindBitwise, "<<": bindBitwise, ">>": bindBitwise,
	"+": bindSum, "-": bindSum, "*": bindProduct, "/": bindProduct, "%": bindProduct,
}

// binary reads an operand and the following operators that bind tighter than a level.
func (p *parser) binary(above int) expression {
	e := p.unary()
	for op := p.peek(); binding[op] > above; op = p.peek() {
		p.need(op)
		level := binding[op]
		if level == bindIs {
			e = p.test(op, e)
			continue
		}
		e = infix(op, e, p.binary(level))
		if level == bindComparison && binding[p.peek()] == level {
			mistakef("syntax error at or near %q: comparisons cannot be chained", p.peek())
		}
	}
	return e
}

// test reads IS NULL, IS TRUE and their variants. They do not convert: 1 IS TRUE is false.
func (p *parser) test(op string, x expression) expression {
	want, target := op != "notnull", sql.Value{}
	if op == "is" {
		want = !p.take("not")
		switch {
		case p.take("true"):
			target = sql.BoolValue(true)
		case p.take("false"):
			target = sql.BoolValue(false)
		default:
			p.need("null")
		}
	}
	return func(v *evaluation) sql.Value { return sql.BoolValue((x(v) == target) == want) }
}

func literal(v sql.Value) expression { return func(*evaluation) sql.Value { return v } }

func (p *parser) unary() expression {
	switch {
	case p.take("-"):
		if p.take("9223372036854775808") {
			return literal(sql.IntValue(math.MinInt64))
		}
		return infix("-", literal(sql.IntValue(0)), p.unary())
	case p.take("+"):
		return p.unary()
	case p.take("~"):
		return infix("#", literal(sql.IntValue(-1)), p.binary(bindBitwise))
	case p.take("not"):
		return negation(p.binary(bindNot))
	case p.take("("):
		e := p.binary(0)
		p.need(")")
		return e
	case p.take("case"):
		return p.caseOf()
	case len(p.words) == 0:
		mistakef("syntax error at end of expression")
	}
	word := p.words[0]
	p.words = p.words[1:]
	switch c := word[0]; {
	case isDigit(c) || c == '.':
		return literal(number(word))
	case c == ':' && len(word) > 1:
		return p.variable(word[1:])
	}
	switch name := strings.ToLower(word); {
	case name == "true" || name == "false":
		return literal(sql.BoolValue(name == "true"))
	case name == "null":
		return literal(sql.Value{})
	default:
		if nameLength(name) == 0 || !p.take("(") {
			mistakef("syntax error at or near %q: want a number, a :variable or a function call", word)
		}
		return p.call(name)
	}
}

func (p *parser) variable(name string) expression {
	at := p.names.of(name)
	return func(v *evaluation) sql.Value {
		if !v.variables[at].set {
			mistakef("undefined variable %q", name)
		}
		return operand(name, v.variables[at].value)
	}
}

func number(word string) sql.Value {
	if !strings.ContainsAny(word, ".eE") {
		n, err := strconv.ParseInt(word, 10, 64)
		if err != nil {
			mistakef("%s is out of range: want a 64-bit integer", sqltext.Excerpt(word))
		}
		return sql.IntValue(n)
	}
	x, err := strconv.ParseFloat(word, 64)
	mantissa, _, _ := strings.Cut(strings.ToLower(word), "e")
	if err != nil || x < minNormal && strings.Trim(mantissa, "0.") != "" {
		mistakef("%q is not a number in the range of a double", sqltext.Excerpt(word))
	}
	return sql.FloatValue(x)
}

func (p *parser) caseOf() expression {
	type branch struct{ cond, result expression }
	var branches []branch
	for p.take("when") {
		b := branch{cond: p.binary(0)}
		p.need("then")
		b.result = p.binary(0)
		branches = append(branches, b)
	}
	if branches == nil {
		p.need("when")
	}
	otherwise := func(*evaluation) sql.Value { return sql.Value{} }
	if p.take("else") {
		otherwise = p.binary(0)
	}
	p.need("end")
	return func(v *evaluation) sql.Value {
		for _, b := range branches {
			if truth(b.cond(v)) {
				return b.result(v)
			}
		}
		return otherwise(v)
	}
}
