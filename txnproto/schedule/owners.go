package schedule

import (
	"slices"
	"strings"
)

// unowned is the transaction of a computation until its neighbours have been read.
const unowned Txn = -1

// currentOwner returns the transaction of the last "T1:", unless another has acted since.
func (p *parser) currentOwner() Txn {
	t, ok := parseTxn(p.owner)
	if !ok || slices.ContainsFunc(p.out.Ops[p.ownerFrom:], func(op Op) bool { return op.Txn != t }) {
		return unowned
	}
	return t
}

// needs reports whether the next operation of t after i that involves a variable uses its value.
func (s *Schedule) needs(t Txn, i int, name Item) bool {
	for _, op := range s.Ops[i+1:] {
		switch {
		case op.Txn != t && op.Txn != unowned:
		case op.Value.uses(name), op.Kind.Writes() && op.Value == nil && op.Item == name:
			return true
		case op.Txn == t && (op.Item == name || op.Variable == name):
			return false
		}
	}
	return false
}

// assignOwners finds the transaction of each computation that has none.
func (p *parser) assignOwners() error {
	active := slices.DeleteFunc(p.out.Txns(), func(t Txn) bool { return t == unowned })
	setBy := map[Item][]Txn{} // of each variable
	for i := range p.out.Ops {
		op := &p.out.Ops[i]
		if op.Txn == unowned {
			if err := p.assignOwner(i, slices.Clone(active), setBy); err != nil {
				return err
			}
		}
		for _, name := range []Item{op.Item, op.Variable} {
			if name != "" && !slices.Contains(setBy[name], op.Txn) {
				setBy[name] = append(setBy[name], op.Txn)
			}
		}
		active = slices.DeleteFunc(active, func(t Txn) bool { return t == op.Txn && op.Kind.Ends() })
	}
	return nil
}

// assignOwner gives computation i to the only candidate that has its operands. Of several, it
// prefers those that use the result or have just read an operand, then its neighbours on its line,
// then any neighbours.
func (p *parser) assignOwner(i int, candidates []Txn, setBy map[Item][]Txn) error {
	s, op, hasOperands := &p.out, &p.out.Ops[i], false
	for _, atom := range op.Value.atoms() {
		if txns := setBy[atom.Item]; txns != nil {
			candidates, hasOperands = slices.DeleteFunc(candidates, func(t Txn) bool { return !slices.Contains(txns, t) }), true
		}
	}
	needs := func(t Txn) bool { return op.Variable != "" && s.needs(t, i, op.Variable) }
	if op.Variable != "" && !hasOperands && !slices.ContainsFunc(candidates, needs) {
		return p.lateInitial(i)
	}
	next := i + max(0, slices.IndexFunc(s.Ops[i:], func(o Op) bool { return o.Txn != unowned }))
	beside := func(t Txn, j int) bool { return j >= 0 && s.Ops[j].Txn == t }
	onLine := func(t Txn, j int) bool {
		return beside(t, j) && !strings.Contains(p.source[p.spans[min(i, j)].from:p.spans[max(i, j)].from], "\n")
	}
	for _, likely := range []func(Txn) bool{
		func(t Txn) bool {
			return needs(t) || beside(t, i-1) && s.Ops[i-1].Kind == Read && op.Value.uses(s.Ops[i-1].Item)
		},
		func(t Txn) bool { return onLine(t, i-1) || onLine(t, next) },
		func(t Txn) bool { return beside(t, i-1) || beside(t, next) },
	} {
		if len(candidates) > 1 && slices.ContainsFunc(candidates, likely) {
			candidates = slices.DeleteFunc(candidates, func(t Txn) bool { return !likely(t) })
		}
	}
	if at := p.spans[i]; len(candidates) != 1 {
		return p.fail(at.from, at.to, "ambiguous transaction of this computation: put its name in front, as in T1: A := A - 50")
	}
	op.Txn = candidates[0]
	return nil
}
