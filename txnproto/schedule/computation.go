package schedule

import (
	"strings"

	"interleave/internal/base/lazyregexp"
)

// ownerSuffix is the transaction after a computation: C := 50 (T3).
const ownerSuffix = `[ \t]+[(\[] *(` + txnName + `) *[)\]]`

var (
	ownerFollows       = lazyregexp.New(`^` + ownerSuffix)
	ownedAssignment    = lazyregexp.New(`^[ \t]*:?=[^\n;,=()]*?` + ownerSuffix)
	compoundAssignment = lazyregexp.New(`^[ \t]*([-+*/])=`)
	// operatorOrComment matches the rest of A := A * 10%, A := A // 2 and A := A--5.
	operatorOrComment = lazyregexp.New(`^(?:%|[ \t]*(?:%|//|--)[ \t]*\w+[ \t\r]*(?:[\n;,|]|$))`)
)

// computation reads A := A - 50, A -= 50 (T1) or t := read(A).
func (p *parser) computation() error {
	start := p.pos
	name, end := p.word(start)
	op := Op{Kind: Compute, Txn: p.currentOwner(), Variable: Item(name), At: p.at}
	compound := compoundAssignment().FindStringSubmatch(p.text[end:])
	var err error
	if compound != nil {
		p.pos = end + len(compound[0])
		err = p.value(&op)
	} else {
		p.pos = p.equals(end)
		err = p.assignedValue(&op)
	}
	if err != nil {
		return err
	}
	if op.Kind == Compute && operatorOrComment().MatchString(p.source[p.pos:]) {
		at := p.pos + strings.IndexAny(p.source[p.pos:], "%/-")
		return p.fail(at, at+1, "this may be an operator or a comment: want + - * / in a value, 0.1 for 10%%, and # for a comment")
	}
	if m := ownerFollows().FindStringSubmatch(p.text[p.pos:]); m != nil && op.Kind == Compute {
		var ok bool
		if op.Txn, ok = parseTxn(txnNumber(m[1])); !ok {
			return p.fail(p.pos, p.pos+len(m[0]), badTxnNumber, m[1], MaxTxn)
		}
		p.pos += len(m[0])
	}
	if compound != nil {
		op.Value = combine(op.Variable, compound[1], op.Value)
	}
	p.add(op, start)
	return nil
}

// combine returns the expression "name operator (e)".
func combine(name Item, operator string, e Expr) Expr {
	if operator == "*" || operator == "/" {
		return Expr{{Product: &Product{{Of: Expr{{Item: name}}}, {operator == "/", e}}}}
	}
	for i := range e {
		e[i].Minus = e[i].Minus != (operator == "-")
	}
	return append(Expr{{Item: name}}, e...)
}

// assignedValue reads what is assigned to op's variable: an expression, or a read.
func (p *parser) assignedValue(op *Op) error {
	start := p.pos
	verb, end := p.word(start)
	h, ok := ownedHead(verb, "")
	if !ok || h.kind != Read || !p.bracketAt(end) {
		return p.value(op)
	}
	if op.Txn == unowned {
		return p.fail(start, end, "name the transaction of this read, as in T1: %s := %s(x)", op.Variable, verb)
	}
	op.Kind, op.Lock, p.pos = Read, h.lock, end
	return p.operand(start, h, op)
}

// computeOperand reads the brackets of let1(A=A-50) and display1(A+B).
func (p *parser) computeOperand(start int, h head, op *Op) error {
	if h.item != "" || !p.opens() {
		return p.fail(start, p.pos, "expected a value in parentheses: display(A+B)")
	}
	closer := p.open()
	read := p.value
	if name, end := p.word(p.pos); name != "" && p.assigned(end) {
		op.Variable, p.pos, read = Item(name), p.equals(end), p.assignedValue
	}
	if err := read(op); err != nil {
		return err
	}
	if err := p.close(closer); err != nil {
		return err
	}
	return p.clauses(op)
}
