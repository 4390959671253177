package schedule

import (
	"cmp"
	"slices"

	"interleave/internal/base/lazyregexp"
	"interleave/txnproto/schedule/notation"
)

// token is a step that package notation has recognized, with its place in the plain text.
type token struct {
	span
	step   notation.Step
	number string // of its transaction; "" if the layout gives it
}

// tokens are in the order of the text, and do not overlap.
type tokens []token

func newTokens(found []notation.Token) tokens {
	all := make(tokens, len(found))
	for i, t := range found {
		all[i] = token{span{t.Span().From, t.Span().To}, t.Step, t.Number}
	}
	slices.SortFunc(all, func(a, b token) int { return a.from - b.from })
	return all
}

// within returns the tokens that begin in the bytes from one offset up to another.
func (ts tokens) within(from, to int) tokens {
	begins := func(t token, offset int) int { return t.from - offset }
	i, _ := slices.BinarySearchFunc(ts, from, begins)
	j, _ := slices.BinarySearchFunc(ts, max(from, to), begins)
	return ts[i:j]
}

// at returns the token that begins at an offset, or nil.
func (ts tokens) at(offset int) *token {
	if found := ts.within(offset, offset+1); len(found) > 0 {
		return &found[0]
	}
	return nil
}

var numberAfterBlanks = lazyregexp.New(`^[ \t]+(?:[Tt]_?)?(` + anyDigits + `)`)

// token reads the token at the cursor.
func (p *parser) token(t *token) error {
	number := cmp.Or(t.number, p.owner)
	p.pos = t.to
	// Only without an owner does a number after several blanks belong to this step, and not to the next cell.
	if m := numberAfterBlanks().FindStringSubmatch(p.text[p.pos:]); m != nil && number == "" && len(t.step.Items) == 0 {
		number = ordinary(m[1])
		p.pos += len(m[0])
	}
	if number == "" {
		return p.failExpecting(t.from, t.to, "missing transaction")
	}
	txn, ok := parseTxn(number)
	if !ok {
		return p.fail(t.from, t.to, badTxnNumber, number, MaxTxn)
	}
	op := Op{Kind: Read, Txn: txn, At: p.at}
	if t.step.Action == notation.Write && p.exercise == notation.Ordinary {
		op.Kind = Write
	}
	if len(t.step.Items) > 0 {
		op.Item = Item(t.step.Items[0])
		if err := p.afterOperand(&op); err != nil {
			return err
		}
	}
	if p.exercise != notation.Ordinary {
		// The token has the meaning of the step, and the Op only its transaction and its place in the order. As a
		// begin, the Op is of no concern to the passes over accesses and commits.
		op.Kind, op.Item = Begin, ""
	}
	p.add(op, t.from)
	return nil
}
