package schedule

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Expr is a sum of terms.
type Expr []Term

// Term is a variable, a number or a product, added or subtracted. It is a number if it has
// neither Item nor Product.
type Term struct {
	Minus bool
	// Item names a variable of the transaction; see [Workspace].
	Item   Item
	Number int64
	// Decimals is how many digits of Number follow the decimal point.
	Decimals int
	Product  *Product
}

// Product is a product or a quotient. With one factor, it is a sum in parentheses.
type Product []Factor

// Factor is one operand of a product.
type Factor struct {
	Divide bool
	Of     Expr
}

const (
	maxDecimals = 18
	maxNesting  = 20     // parentheses
	maxOperands = 10_000 // operands in all expressions together
)

// String returns the expression as it is written: x+5-y*0.1.
func (e Expr) String() string {
	var b strings.Builder
	for i, t := range e {
		switch {
		case t.Minus:
			b.WriteByte('-')
		case i > 0:
			b.WriteByte('+')
		}
		switch {
		case t.Product != nil:
			b.WriteString(t.Product.text())
		case t.Item != "":
			b.WriteString(string(t.Item))
		case t.Decimals > 0:
			all := fmt.Sprintf("%0*d", t.Decimals+1, t.Number)
			b.WriteString(all[:len(all)-t.Decimals] + "." + all[len(all)-t.Decimals:])
		default:
			b.WriteString(strconv.FormatInt(t.Number, 10))
		}
	}
	return b.String()
}

func (p Product) text() string {
	var b strings.Builder
	for i, f := range p {
		switch {
		case f.Divide:
			b.WriteByte('/')
		case i > 0:
			b.WriteByte('*')
		}
		if f.Of.isAtom() {
			b.WriteString(f.Of.String())
		} else {
			b.WriteString("(" + f.Of.String() + ")")
		}
	}
	return b.String()
}

// isAtom reports whether e is one variable or one unsigned number.
func (e Expr) isAtom() bool { return len(e) == 1 && !e[0].Minus && e[0].Product == nil }

// atoms returns the variables and numbers of e, at any depth.
func (e Expr) atoms() []Term {
	var out []Term
	for _, t := range e {
		if t.Product == nil {
			out = append(out, t)
			continue
		}
		for _, f := range *t.Product {
			out = append(out, f.Of.atoms()...)
		}
	}
	return out
}

func (e Expr) uses(name Item) bool {
	return slices.ContainsFunc(e, func(t Term) bool {
		return t.Item == name || t.Product != nil && slices.ContainsFunc(*t.Product, func(f Factor) bool { return f.Of.uses(name) })
	})
}

func (e Expr) isConstant() bool {
	return !slices.ContainsFunc(e.atoms(), func(t Term) bool { return t.Item != "" })
}

// sum reads an expression such as 5, -3, x+5 or (x - y) * 0.1, inside depth parentheses.
func (p *parser) sum(depth int) (Expr, error) {
	var e Expr
	for {
		sign := p.operator("+-")
		if sign == 0 && e != nil {
			return e, nil
		}
		t, err := p.product(depth)
		if err != nil {
			return nil, err
		}
		t.Minus = sign == '-'
		e = append(e, t)
	}
}

func (p *parser) product(depth int) (Term, error) {
	var product Product
	for op := byte('*'); op != 0; op = p.operator("*/") {
		minus := p.operator("-") != 0
		of, err := p.factor(depth)
		if err != nil {
			return Term{}, err
		}
		if minus && !of.isAtom() {
			of = Expr{{Product: &Product{{Of: of}}}}
		}
		of[0].Minus = of[0].Minus || minus
		product = append(product, Factor{op == '/', of})
	}
	if len(product) == 1 && product[0].Of.isAtom() {
		return product[0].Of[0], nil
	}
	return Term{Product: &product}, nil
}

// operator reads one of the characters in set and returns it, or 0. Arrows and comments are none.
func (p *parser) operator(set string) byte {
	at := p.spaces(p.pos)
	rest := p.text[at:]
	if rest == "" || strings.IndexByte(set, rest[0]) < 0 || strings.HasPrefix(rest, "->") || startsComment(rest) {
		return 0
	}
	p.pos = at + 1
	return rest[0]
}

func (p *parser) factor(depth int) (Expr, error) {
	p.pos = p.spaces(p.pos)
	word, end := p.word(p.pos)
	switch p.operands++; {
	case p.operands > maxOperands:
		return nil, p.fail(p.pos, end, "too many operands in values: want at most %d", maxOperands)
	case strings.HasPrefix(p.text[p.pos:], "("):
		if depth == maxNesting {
			return nil, p.fail(p.pos, p.pos+1, "too many nested parentheses: want at most %d", maxNesting)
		}
		p.pos++
		e, err := p.sum(depth + 1)
		if err != nil {
			return nil, err
		}
		return e, p.close(')')
	case word == "" && !p.fractionAt(p.pos):
		return nil, p.failHere("expected a value: a number, or an expression such as x+5")
	case word == "" || isDigit(word[0]):
		return p.decimal()
	case p.bracketAt(end) && !ownerFollows().MatchString(p.text[end:]):
		return nil, p.fail(p.pos, end, "%s(…) is not supported in a value: want variables, numbers, + - * / and parentheses", word)
	}
	p.pos = end
	return Expr{{Item: Item(word)}}, nil
}

// fractionAt reports whether a decimal point and a digit are at i.
func (p *parser) fractionAt(i int) bool {
	return strings.HasPrefix(p.text[i:], ".") && digits(p.text[i+1:]) > 0
}

// decimal reads an unsigned number that may have a fraction.
func (p *parser) decimal() (Expr, error) {
	start := p.pos
	point := start + digits(p.text[start:])
	if !p.fractionAt(point) {
		n, err := p.number(start)
		return Expr{{Number: n}}, err
	}
	fraction, end := p.word(point + 1)
	n, err := strconv.ParseInt(p.text[start:point]+fraction, 10, 64)
	if err != nil || len(fraction) > maxDecimals {
		return nil, p.fail(start, end, "expected a number of at most %d digits, such as 0.1", maxDecimals)
	}
	p.pos = end
	return Expr{{Number: n, Decimals: len(fraction)}}, nil
}
