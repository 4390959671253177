package schedule

import (
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/lazyregexp"
)

// These passes refuse a text that parses, but probably means something else.

// valuePair matches A 100, and A100 if that can be read as an operation.
var valuePair = lazyregexp.New(`\b(?:([A-Za-z]\w*) +|([ABCE]))([0-9]+)(?:[\s,;.]|$)`)

// refuseValuePairs keeps "A 100, B 200" before the first access from being read as a100 b200, or
// from being skipped as a header.
func (p *parser) refuseValuePairs() error {
	if p.programs != nil {
		return nil
	}
	end := len(p.source)
	for i, op := range p.out.Ops {
		if op.Item != "" {
			end = min(end, p.spans[i].from)
		}
	}
	items, at := p.out.Items(), 0
	for line := range strings.Lines(p.source[:min(end, maxHeader)]) {
		for _, m := range valuePair().FindAllStringSubmatch(beforeComment(line), -1) {
			name, from := m[1]+m[2], at+strings.Index(line, m[0])
			i := slices.IndexFunc(p.spans, func(s span) bool { return s.from == from })
			isOp := i >= 0 && len(p.out.Of(p.out.Ops[i].Txn)) > 1
			if slices.Contains(items, Item(name)) && !isOp && !definition().MatchString(line) {
				return p.fail(from, from+len(m[0])-1, "this may be an initial value: write %s=%s", name, m[3])
			}
		}
		at += len(line)
	}
	return nil
}

// stampOfItem matches R_A, RA, maxW_A and A_r.
var stampOfItem = lazyregexp.New(`^(?:(?i:max_?|last_?)?(?:(?i:[rw]|read|write)_|[RW])(\w+)|(\w+)_(?i:[rw]|read|write))$`)

// refuseItemStamps keeps the read timestamp R_A=5 from being read as the value of an unused item.
// Like RTS(A)=0, R_A=0 is dropped. After init, both are items.
func (p *parser) refuseItemStamps() error {
	if strings.Contains(p.source, "init ") {
		return nil
	}
	s := &p.out
	for i := 0; i < len(s.Initial); i++ {
		in := s.Initial[i]
		m := stampOfItem().FindStringSubmatch(string(in.Item))
		if m == nil || s.mentions(in.Item) || !s.mentions(Item(m[1]+m[2])) {
			continue
		}
		at := max(0, strings.Index(p.source, string(in.Item)))
		switch {
		case in.Value != 0:
			return p.fail(at, at+len(in.Item), "this may be a value or a timestamp: put init in front of a value, and %s", declareItemStamps)
		case len(s.Initial) == 1:
			s.Initial = nil
		default:
			s.Initial = slices.Delete(s.Initial, i, i+1)
			i--
		}
	}
	return nil
}

// mentions reports whether an operation accesses an item or has it in an expression.
func (s *Schedule) mentions(item Item) bool {
	return slices.ContainsFunc(s.Ops, func(op Op) bool { return op.accesses(item) || op.Value.uses(item) })
}

// refuseReadSets keeps the read set r1(A,B) from being read as Garcia-Molina's READ(A,t).
func (p *parser) refuseReadSets() error {
	items := p.out.Items()
	for i, op := range p.out.Ops {
		at := p.spans[i]
		if op.Kind != Read || op.Variable == "" || !strings.Contains(p.source[at.from:at.to], ",") {
			continue
		}
		sameCase := unicode.IsUpper(rune(op.Item[0])) == unicode.IsUpper(rune(op.Variable[0]))
		if slices.Contains(items, op.Variable) || sameCase && !p.out.computes(op.Txn, op.Variable) {
			return p.fail(at.from, at.to, "a read takes one item: write r%d(%s) r%[1]d(%[3]s), or T%[1]d: %[3]s := read(%[2]s) to read into a variable", op.Txn, op.Item, op.Variable)
		}
	}
	return nil
}

// refuseItemLists keeps the write set w1(A,B) from being read as w1(A=B).
func (p *parser) refuseItemLists() error {
	items := p.out.Items()
	for i, op := range p.out.Ops {
		at := p.spans[i]
		if len(op.Value) != 1 || strings.ContainsAny(p.source[at.from:at.to], "=+-") {
			continue
		}
		if other := op.Value[0].Item; op.Kind.Writes() && other != op.Item && !p.out.computes(op.Txn, other) && slices.Contains(items, other) {
			return p.fail(at.from, at.to, "%s may be a value or a second item: write w%d(%s=%[1]s) or w%[2]d(%[3]s) w%[2]d(%[1]s)", other, op.Txn, op.Item)
		}
	}
	return nil
}

// computes reports whether t assigns to a variable in a computation.
func (s *Schedule) computes(t Txn, name Item) bool {
	return slices.ContainsFunc(s.Ops, func(op Op) bool { return op.Txn == t && op.Kind == Compute && op.Variable == name })
}

// lockWord matches the lock requests that some books write into schedules.
var lockWord = lazyregexp.New(`(?i)^(?:x|l|[sxrwui]l|l[sxrw]|[rwsx]u|is|ix|six|(?:[sxrw]|read|write|shared|exclusive)?_?(?:un)?lock(?:_?(?:[sxrw]|item))?)(?:_?[0-9].*|_)?$`)

// resemblesLock reports whether operation i is a savepoint that, written s1(A), would look like a
// shared lock: its transaction goes on to access item A, and either never uses the savepoint or
// releases it without having written anything. So do the savepoints of several transactions in a
// schedule that has nothing to roll back.
func (s *Schedule) resemblesLock(i int) bool {
	save, accessed, wrote := s.Ops[i], false, false
	if save.Kind != Savepoint {
		return false
	}
	if !slices.ContainsFunc(s.Ops, func(op Op) bool { return op.Item != "" || op.Kind == RollbackTo }) {
		return slices.ContainsFunc(s.Ops, func(op Op) bool { return op.Kind == Savepoint && op.Txn != save.Txn })
	}
	for _, op := range s.Ops[i+1:] {
		if op.Txn != save.Txn {
			continue
		}
		if op.Kind != Savepoint && op.Savepoint == save.Savepoint {
			return op.Kind == Release && accessed && !wrote
		}
		accessed, wrote = accessed || string(op.Item) == save.Savepoint, wrote || op.Kind.Writes()
	}
	return accessed
}

// refuseLocks keeps S1(A) … U1(A) from being read as a savepoint and a read for update.
func (p *parser) refuseLocks() error {
	for i, op := range p.out.Ops {
		if p.letters(i) == "s" && p.out.resemblesLock(i) {
			return p.fail(p.spans[i].from, p.spans[i].to, "this may be a shared lock or a savepoint: write sl%d(%s) for the lock, or sp%[1]d(%[2]s) for the savepoint", op.Txn, op.Savepoint)
		}
	}
	return nil
}
