package schedule

import (
	"slices"
	"strings"
)

// initial reads the assignments after the word init.
func (p *parser) initial() error {
	for {
		at := p.pos
		p.skip()
		word, end := p.word(p.pos)
		if strings.ContainsAny(p.text[at:p.pos], ";\n") || word == "" || !p.assigned(end) {
			return nil
		}
		if len(p.out.Ops) > 0 {
			return p.fail(p.pos, end, lateValue, word)
		}
		if err := p.initialValue(); err != nil {
			return err
		}
	}
}

const lateValue = "initial values must precede the first operation; to write a value, use w1(%s=5)"

// initialValue reads x=5 or x=y=5.
func (p *parser) initialValue() error {
	start := p.pos
	var names []string
	for word, end := p.word(start); word != "" && p.assigned(end); word, end = p.word(p.pos) {
		names, p.pos = append(names, word), p.equals(end)
	}
	return p.initialNumber(start, names...)
}

// initialNumber reads the initial value of items whose declaration begins at start.
func (p *parser) initialNumber(start int, names ...string) error {
	from := p.pos
	minus := false
	if p.pos < len(p.text) && (p.text[p.pos] == '-' || p.text[p.pos] == '+') {
		minus = p.text[p.pos] == '-'
		p.pos++
	}
	n, err := p.number(from)
	if err != nil {
		return err
	}
	if minus {
		n = -n
	}
	p.initAt = span{start, p.pos}
	if p.fractionAt(p.pos) {
		return p.fail(from, p.pos+1+digits(p.text[p.pos+1:]), "expected an integer as the initial value: write a fraction in the expression that uses it")
	}
	if rest := p.text[p.pos:]; strings.HasPrefix(rest, ".") && !strings.HasPrefix(rest, "..") {
		p.pos++
	}
	for _, name := range names {
		switch {
		case len(p.out.Initial) == MaxTouches:
			return p.fail(start, p.pos, "too many initial values: want at most %d", MaxTouches)
		case slices.ContainsFunc(p.out.Initial, func(in Initial) bool { return in.Item == Item(name) }):
			return p.fail(start, p.pos, "item %s has two initial values", name)
		}
		p.out.Initial = append(p.out.Initial, Initial{Item(name), n})
	}
	return nil
}

func (p *parser) lateInitial(i int) error {
	name, from := p.out.Ops[i].Variable, p.spans[i].from
	_, end := p.word(from)
	if bareStamp().MatchString(string(name)) {
		return p.fail(from, end, "timestamps in this form must precede the first operation: %s", declareStamps)
	}
	return p.fail(from, end, lateValue, name)
}

// liftInitials handles A = 100 in a transaction that never uses that value. Before the first
// access it is an initial value, as in the first row of a table.
func (p *parser) liftInitials() error {
	s, accessed := &p.out, false
	for i := 0; i < len(s.Ops); i++ {
		op, at := s.Ops[i], p.spans[i]
		accessed = accessed || op.Item != ""
		if op.Kind != Compute || op.Variable == "" || !op.Value.isConstant() || s.needs(op.Txn, i, op.Variable) {
			continue
		}
		if _, end := p.word(at.from); !p.assigned(end) || accessed && p.text[p.spaces(end)] == ':' {
			continue
		}
		if accessed {
			return p.lateInitial(i)
		}
		p.pos = at.from
		if err := p.initialValue(); err != nil {
			return err
		}
		if p.pos != at.to {
			return p.fail(at.from, at.to, "expected an integer as the initial value")
		}
		s.Ops, p.spans = slices.Delete(s.Ops, i, i+1), slices.Delete(p.spans, i, i+1)
		i--
	}
	if len(s.Ops) == 0 {
		s.Ops, s.Timed = nil, false
	}
	return nil
}
