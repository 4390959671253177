package pgbench

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/sqltext"
	"interleave/sim/rng"
	"interleave/workloads/sql"
)

// expression is what \set and \if compute.
type expression func(*evaluation) sql.Value

// evaluation is what expressions are evaluated in.
type evaluation struct {
	variables []variable
	rand      *rng.Stream
}

// variable is one of a script's; one that was never set has no value.
type variable struct {
	value sql.Value
	set   bool
}

// mistake is why a script cannot go on; see Script.
type mistake string

func mistakef(format string, args ...any) { panic(mistake(fmt.Sprintf(format, args...))) }

// parser reads an expression of pgbench's: C's operators with SQL's words.
type parser struct {
	words []string
	names *names
}

const maxVariables = 10_000

// names gives variables their places.
type names struct{ list []string }

func (n *names) of(name string) int {
	at := slices.Index(n.list, name)
	if at < 0 {
		if len(n.list) == maxVariables {
			mistakef("more than the limit of %d variables", maxVariables)
		}
		n.list = append(n.list, name)
		at = len(n.list) - 1
	}
	return at
}

// wordsOf divides the text of an expression.
func wordsOf(text string) []string {
	var words []string
	letter := func(c byte) bool {
		return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
	}
	for i := 0; i < len(text); {
		n := 1
		switch c := text[i]; {
		case c == ' ' || c == '\t' || c == '\n' || c == '\r':
			i++
			continue
		case c >= '0' && c <= '9' || c == '.':
			for i+n < len(text) && (letter(text[i+n]) || text[i+n] == '.' || (text[i+n] == '-' || text[i+n] == '+') && strings.ContainsRune("eE", rune(text[i+n-1]))) {
				n++
			}
		case letter(c) || c == ':':
			for i+n < len(text) && letter(text[i+n]) {
				n++
			}
		case i+1 < len(text) && slices.Contains([]string{"<=", ">=", "<>", "!=", "<<", ">>"}, text[i:i+2]):
			n = 2
		}
		words = append(words, text[i:i+n])
		i += n
	}
	return words
}

// parseExpression reads text as a whole.
func parseExpression(text string, n *names) expression {
	if err := sqltext.CheckSize(strings.ReplaceAll(text, "-", "+")); err != nil { // -- is no comment here
		mistakef("%v", err)
	}
	p := &parser{words: wordsOf(text), names: n}
	e := p.binary(0)
	if len(p.words) > 0 {
		mistakef("syntax error at or near %q", p.words[0])
	}
	return e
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

// precedence is that of operators, the loosest first.
var precedence = [][]string{
	{"or"}, {"and"}, {"not"}, {"is", "isnull", "notnull"}, {"<", ">", "<=", ">=", "=", "<>", "!="}, {"|", "#", "&", "<<", ">>"}, {"+", "-"}, {"*", "/", "%"},
}

const levelOfNot = 2

// binary reads operators from a level of precedence on.
func (p *parser) binary(level int) expression {
	if level == len(precedence) {
		return p.unary()
	}
	if level == levelOfNot {
		if p.take("not") {
			x := p.binary(level)
			return func(v *evaluation) sql.Value { return sql.BoolValue(!truth(x(v))) }
		}
		return p.binary(level + 1)
	}
	a := p.binary(level + 1)
	for slices.Contains(precedence[level], p.peek()) {
		op := p.peek()
		p.words = p.words[1:]
		if op == "is" || op == "isnull" || op == "notnull" {
			a = p.test(op, a)
			continue
		}
		x, y := a, p.binary(level+1)
		switch op {
		case "or":
			a = func(v *evaluation) sql.Value { return sql.BoolValue(truth(x(v)) || truth(y(v))) }
		case "and":
			a = func(v *evaluation) sql.Value { return sql.BoolValue(truth(x(v)) && truth(y(v))) }
		default:
			a = func(v *evaluation) sql.Value { return operate(op, x(v), y(v)) }
		}
	}
	return a
}

// test reads is null and its like.
func (p *parser) test(op string, x expression) expression {
	want := op != "notnull"
	if op == "is" {
		want = !p.take("not")
		switch {
		case p.take("true"):
			return func(v *evaluation) sql.Value { a := x(v); return sql.BoolValue((!a.IsNull() && truth(a)) == want) }
		case p.take("false"):
			return func(v *evaluation) sql.Value { a := x(v); return sql.BoolValue((!a.IsNull() && !truth(a)) == want) }
		}
		p.need("null")
	}
	return func(v *evaluation) sql.Value { return sql.BoolValue(x(v).IsNull() == want) }
}

func (p *parser) unary() expression {
	switch {
	case p.take("-"):
		x := p.unary()
		return func(v *evaluation) sql.Value { return operate("-", sql.IntValue(0), x(v)) }
	case p.take("+"):
		return p.unary()
	case p.take("~"):
		x := p.unary()
		return func(v *evaluation) sql.Value { return sql.IntValue(^whole(x(v))) }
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
	case c >= '0' && c <= '9' || c == '.':
		return number(word)
	case c == ':' && len(word) > 1:
		at := p.names.of(word[1:])
		return func(v *evaluation) sql.Value {
			if !v.variables[at].set {
				mistakef("undefined variable %q", word[1:])
			}
			return v.variables[at].value
		}
	}
	switch name := strings.ToLower(word); name {
	case "true", "false":
		return func(*evaluation) sql.Value { return sql.BoolValue(name == "true") }
	case "null":
		return func(*evaluation) sql.Value { return sql.Value{} }
	default:
		return p.call(name)
	}
}

func number(word string) expression {
	var v sql.Value
	if n, err := strconv.ParseInt(word, 10, 64); err == nil {
		v = sql.IntValue(n)
	} else if x, err := strconv.ParseFloat(word, 64); err == nil {
		v = sql.FloatValue(x)
	} else {
		mistakef("%q is not a number", word)
	}
	return func(*evaluation) sql.Value { return v }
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

// truth is what a value says as a condition.
func truth(v sql.Value) bool {
	if v.Kind() == sql.Int {
		return v.Int() != 0
	}
	return v.IsTrue()
}

func whole(v sql.Value) int64 {
	if v.Kind() == sql.Int {
		return v.Int()
	}
	x := math.RoundToEven(v.Float())
	if v.IsNull() || v.Kind() == sql.Bool || v.Kind() == sql.Text || !(math.Abs(x) < 1<<63) {
		mistakef("%q is not an integer", v)
	}
	return int64(x)
}

// operate carries out an operator on two values.
func operate(op string, a, b sql.Value) sql.Value {
	if a.IsNull() || b.IsNull() {
		return sql.Value{}
	}
	switch op {
	case "|", "#", "&", "<<", ">>":
		x, y := whole(a), whole(b)
		return sql.IntValue(map[string]int64{"|": x | y, "#": x ^ y, "&": x & y, "<<": x << uint64(y&63), ">>": x >> uint64(y&63)}[op])
	}
	if a.Kind() == sql.Text || b.Kind() == sql.Text {
		mistakef("operator %s requires numbers, not text", op)
	}
	if op == "/" && (a.Kind() == sql.Float || b.Kind() == sql.Float) {
		return sql.FloatValue(a.Float() / b.Float()) // infinite perhaps
	}
	v, err := sql.Operate(op, a, b)
	if err != nil {
		mistakef("%s", err.Text)
	}
	return v
}
