package testbed

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// value is the result of a C constant expression. Integers are exact up to 2^53, which exceeds every setting.
type value struct {
	x     float64
	float bool
	name  string // an undefined identifier in a condition, whose value is 0
}

func boolean(b bool) value {
	if b {
		return value{x: 1}
	}
	return value{}
}

// evaluator parses and evaluates the expanded tokens of one expression.
type evaluator struct {
	p         *preprocessor
	tokens    []string
	condition bool // the expression is that of an #if
	skipping  bool // the result is discarded by &&, || or ?:, so a division by zero does not matter
	depth     int
	err       error
}

var errSyntax = errors.New("is not a constant expression: want numbers, other macros, parentheses and C's operators")

// evaluate returns the value of an expression. An error is a predicate, to follow the name of its subject.
func (p *preprocessor) evaluate(text string, condition bool) (value, error) {
	tokens, err := p.expand(nil, text, nil)
	if err != nil {
		return value{}, err
	}
	e := evaluator{p: p, tokens: tokens, condition: condition}
	v := e.conditional()
	if len(e.tokens) > 0 {
		e.fail(errSyntax)
	}
	return v, e.err
}

func (e *evaluator) fail(err error) value {
	e.err, e.tokens = cmp.Or(e.err, err), nil
	return value{}
}

func (e *evaluator) peek() string {
	if len(e.tokens) == 0 {
		return ""
	}
	return e.tokens[0]
}

func (e *evaluator) next() string {
	t := e.peek()
	if t != "" {
		e.tokens = e.tokens[1:]
	}
	return t
}

func (e *evaluator) accept(t string) bool { return e.peek() == t && e.next() == t }

func (e *evaluator) expect(t string) {
	if !e.accept(t) {
		e.fail(errSyntax)
	}
}

// nested parses a subexpression, whose value is unused if skip is set.
func (e *evaluator) nested(skip bool, parse func() value) value {
	if e.depth == maxNesting {
		return e.fail(errTooComplex)
	}
	outer := e.skipping
	e.depth, e.skipping = e.depth+1, outer || skip
	v := parse()
	e.depth, e.skipping = e.depth-1, outer
	return v
}

func (e *evaluator) conditional() value {
	test := e.binary(1)
	if !e.accept("?") {
		return test
	}
	yes := e.nested(test.x == 0, e.conditional)
	e.expect(":")
	no := e.nested(test.x != 0, e.conditional)
	yes.float = yes.float || no.float
	no.float = yes.float
	if test.x != 0 {
		return yes
	}
	return no
}

var precedence = map[string]int{
	"||": 1, "&&": 2, "|": 3, "^": 4, "&": 5, "==": 6, "!=": 6, "<": 7, ">": 7, "<=": 7, ">=": 7,
	"<<": 8, ">>": 8, "+": 9, "-": 9, "*": 10, "/": 10, "%": 10,
}

// binary parses the operators of at least the given precedence.
func (e *evaluator) binary(least int) value {
	left := e.unary()
	for precedence[e.peek()] >= least {
		op := e.next()
		skip := op == "&&" && left.x == 0 || op == "||" && left.x != 0
		right := e.nested(skip, func() value { return e.binary(precedence[op] + 1) })
		if left = e.apply(op, left, right); !(math.Abs(left.x) < 1<<63) {
			if !e.skipping {
				return e.fail(errors.New("overflows or divides by zero: want a finite number"))
			}
			left = value{}
		}
	}
	return left
}

func (e *evaluator) apply(op string, a, b value) value {
	float := a.float || b.float
	switch op {
	case "||":
		return boolean(a.x != 0 || b.x != 0)
	case "&&":
		return boolean(a.x != 0 && b.x != 0)
	case "==", "!=":
		return boolean(e.equal(a, b) == (op == "=="))
	case "<", ">=":
		return boolean(a.x < b.x == (op == "<"))
	case ">", "<=":
		return boolean(a.x > b.x == (op == ">"))
	case "+":
		return value{x: a.x + b.x, float: float}
	case "-":
		return value{x: a.x - b.x, float: float}
	case "*":
		return value{x: float64(a.x * b.x), float: float}
	case "/":
		if float {
			return value{x: a.x / b.x, float: true}
		}
		return value{x: math.Trunc(a.x / b.x)}
	}
	if float {
		return e.fail(errSyntax)
	}
	switch op {
	case "%":
		return value{x: math.Mod(a.x, b.x)}
	case "<<":
		return value{x: math.Ldexp(a.x, int(min(b.x, 64)))}
	case ">>":
		return value{x: math.Floor(math.Ldexp(a.x, -int(min(b.x, 64))))}
	case "&":
		return value{x: float64(int64(a.x) & int64(b.x))}
	case "|":
		return value{x: float64(int64(a.x) | int64(b.x))}
	default:
		return value{x: float64(int64(a.x) ^ int64(b.x))}
	}
}

// equal compares two values. The testbeds define constants such as YCSB at the end of the header. Before that,
// the compiler takes them all as 0, and so does equal. An excerpt that never defines them is compared by name.
func (e *evaluator) equal(a, b value) bool {
	if a.name == "" || b.name == "" || a.name == b.name {
		return a.x == b.x
	}
	if !e.p.anywhere[a.name] && !e.p.anywhere[b.name] {
		return false
	}
	e.p.earlyLine = cmp.Or(e.p.earlyLine, e.p.line)
	return true
}

func (e *evaluator) unary() value {
	switch t := e.next(); {
	case t == "+":
		return e.nested(false, e.unary)
	case t == "-":
		v := e.nested(false, e.unary)
		return value{x: 0 - v.x, float: v.float}
	case t == "!":
		return boolean(e.nested(false, e.unary).x == 0)
	case t == "~":
		return value{x: -e.nested(false, e.unary).x - 1}
	case t == "(":
		return e.parenthesized()
	case macroName().MatchString(t):
		return e.identifier(t)
	default:
		v, ok := parseLiteral(t)
		if !ok {
			return e.fail(errSyntax)
		}
		return v
	}
}

var typeWords = []string{
	"DOUBLE", "FLOAT", "INT", "LONG", "UNSIGNED", "SIZE_T", "TS_T", "INT32_T", "INT64_T", "UINT32_T", "UINT64_T", "UINT32", "UINT64",
}

// parenthesized parses a cast or a subexpression, after its opening parenthesis.
func (e *evaluator) parenthesized() value {
	cast := ""
	for slices.Contains(typeWords, e.peek()) {
		cast = e.next()
	}
	if cast == "" {
		v := e.nested(false, e.conditional)
		e.expect(")")
		return v
	}
	e.expect(")")
	v := e.nested(false, e.unary)
	if cast == "DOUBLE" || cast == "FLOAT" {
		return value{x: v.x, float: true}
	}
	return value{x: math.Trunc(v.x)}
}

// identifier evaluates a name that was not expanded.
func (e *evaluator) identifier(name string) value {
	switch {
	case name == "TRUE" || name == "FALSE":
		return boolean(name == "TRUE")
	case name == "DEFINED" && e.condition:
		parenthesized := e.accept("(")
		defined := e.p.macros[e.next()] != nil
		if parenthesized {
			e.expect(")")
		}
		return boolean(defined)
	case e.peek() == "(":
		return e.fail(fmt.Errorf("calls %.40s: want a constant expression without calls", name))
	case e.condition:
		return value{name: name}
	default:
		return e.fail(fmt.Errorf("uses %.40s, which has no value in the file: want a #define for it", name))
	}
}

// parseLiteral reads a C number, in upper case, with its suffix and digit separators.
func parseLiteral(t string) (value, bool) {
	t = strings.ReplaceAll(t, "'", "")
	if strings.Contains(t, "_") {
		return value{}, false
	}
	if !strings.HasPrefix(t, "0X") && strings.ContainsAny(t, ".E") {
		x, err := strconv.ParseFloat(strings.TrimRight(t, "FL"), 64)
		return value{x: x, float: true}, err == nil
	}
	n, err := strconv.ParseUint(strings.TrimRight(t, "UL"), 0, 64)
	return value{x: float64(n)}, err == nil
}
