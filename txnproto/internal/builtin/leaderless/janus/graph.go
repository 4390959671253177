package janus

import (
	"slices"

	"interleave/txnproto"
)

// vertex is what one replica knows of a transaction.
type vertex struct {
	*txn
	committed bool      // deps is final
	deps      []*vertex // nil once it is ordered
	place     uint64    // in this replica's order, from 1; 0 until it is ordered

	blocker *vertex   // an ancestor that was not committed at the last attempt to order it
	blocked []*vertex // those whose blocker it is

	index, low int // of Tarjan's algorithm; 0 unless it is on the stack

	inquiries
	task *task // nil unless its piece has arrived, and has not been executed
}

// graph orders committed transactions. One is ordered once all its ancestors are committed, since its strongly connected
// component cannot grow any more. A component follows those that it depends on, and its members are ordered by ID.
type graph struct {
	vertices map[txnproto.TxnID]*vertex
	replicas int // of each shard
	work     *txnproto.Work
	// onOrdered is called for each transaction, in order.
	onOrdered func(v *vertex)

	places uint64
	stack  []*vertex
}

func (g *graph) vertexOf(t *txn) *vertex {
	v := g.vertices[t.id]
	if v == nil {
		v = &vertex{txn: t}
		g.vertices[t.id] = v
	}
	return v
}

// commit records the final dependencies of v. Call order next.
func (g *graph) commit(v *vertex, deps txnSet) {
	g.work.Steps += uint64(len(deps))
	v.committed = true
	for _, t := range deps {
		if t != v.txn && !t.forgotten() && !v.forgotten() {
			v.deps = append(v.deps, g.vertexOf(t))
		}
	}
}

// order orders what the commit of v allows.
func (g *graph) order(v *vertex) {
	roots := append(v.blocked, v)
	v.blocked = nil
	for _, root := range slices.Backward(roots) {
		if root.place != 0 || root.isBlocked() {
			continue
		}
		// Everything that remains on the stack is a descendant of the blocker.
		blocker := g.visit(root)
		for _, w := range g.stack {
			w.index, w.blocker, blocker.blocked = 0, blocker, append(blocker.blocked, w)
		}
		g.stack = g.stack[:0]
	}
}

func (v *vertex) isBlocked() bool { return v.blocker != nil && !v.blocker.committed }

// visit is Tarjan's algorithm. It stops at the first ancestor that is not committed, and returns that.
func (g *graph) visit(v *vertex) (blocker *vertex) {
	bottom := len(g.stack)
	v.index, v.low, g.stack = bottom+1, bottom+1, append(g.stack, v)
	// Look for an obvious blocker first, among the newest, which tend to be committed last.
	for _, d := range slices.Backward(v.deps) {
		switch g.work.Steps++; {
		case d.place != 0 || d.forgotten():
		case !d.committed:
			return d
		case d.isBlocked():
			return d.blocker
		}
	}
	for _, d := range v.deps {
		if d.place == 0 && d.index == 0 && !d.forgotten() {
			if blocker = g.visit(d); blocker != nil {
				return blocker
			}
		}
		if d.index != 0 {
			v.low = min(v.low, d.low)
		}
	}
	if v.low == v.index {
		g.place(g.stack[bottom:])
		g.stack = g.stack[:bottom]
	}
	return nil
}

// place orders the members of a component.
func (g *graph) place(members []*vertex) {
	slices.SortFunc(members, func(a, b *vertex) int { return byID(a.txn, b.txn) })
	if members[0].component == nil {
		c := &component{}
		for _, v := range members {
			v.component, c.members = c, append(c.members, v.txn)
			c.unordered += len(v.shards) * g.replicas
		}
	}
	for _, v := range members {
		g.places++
		v.place, v.index, v.deps, v.blocker = g.places, 0, nil, nil
		g.onOrdered(v)
	}
}
