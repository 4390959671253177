package detock

import (
	"slices"

	"interleave/txnproto"
)

// dependency reports that an entry of txn has requested its locks in one partition.
type dependency struct {
	txn        txnproto.TxnID
	partitions int              // in which txn has claims
	after      []txnproto.TxnID // that it waits for
	last       bool             // it has no more entries for this partition
}

// graph is the dependency graph of a region, without its stable part.
//
// A transaction is complete once all its entries have arrived in all its partitions, and stable once it and all its
// ancestors are complete. No later entry can add to a strongly connected component of stable transactions. Every
// region therefore finds the same such components, however it interleaves the logs.
type graph struct {
	nodes []*node // in order of appearance
	byTxn map[txnproto.TxnID]*node

	// The state of Tarjan's algorithm.
	stack   []*node
	visited int
	steps   uint64
}

type node struct {
	txn        txnproto.TxnID
	incomplete int // partitions
	after      []*node
	stable     bool

	index, low int // 0: not visited
	onStack    bool
}

// add adds dependencies, in the order in which one partition has found them. An unknown predecessor is stable, since
// that partition has reported it before.
func (g *graph) add(reported []dependency) {
	if g.byTxn == nil {
		g.byTxn = map[txnproto.TxnID]*node{}
	}
	for i := range reported {
		d := &reported[i]
		n := g.byTxn[d.txn]
		if n == nil {
			n = &node{txn: d.txn, incomplete: d.partitions}
			g.byTxn[d.txn], g.nodes = n, append(g.nodes, n)
		}
		if d.last {
			n.incomplete--
		}
		for _, txn := range d.after {
			if before := g.byTxn[txn]; before != nil {
				n.after = append(n.after, before)
			}
		}
	}
}

// removeStable removes the stable transactions, and passes each deadlock among them to resolve, ancestors first. It
// returns the number of nodes and edges that it has visited.
func (g *graph) removeStable(resolve func(component []txnproto.TxnID)) (steps uint64) {
	g.visited, g.steps = 0, 0
	for _, n := range g.nodes {
		if n.index == 0 {
			g.visit(n, resolve)
		}
	}
	g.nodes = slices.DeleteFunc(g.nodes, func(n *node) bool {
		if n.index = 0; n.stable {
			delete(g.byTxn, n.txn)
			n.after = nil
		}
		return n.stable
	})
	return g.steps
}

// visit is Tarjan's algorithm, which completes a component after those that it depends on.
func (g *graph) visit(n *node, resolve func([]txnproto.TxnID)) {
	g.visited++
	g.steps += uint64(1 + len(n.after))
	bottom := len(g.stack)
	n.index, n.low, n.onStack, g.stack = g.visited, g.visited, true, append(g.stack, n)
	for _, before := range n.after {
		if before.index == 0 && !before.stable {
			g.visit(before, resolve)
		}
		if before.onStack {
			n.low = min(n.low, before.low)
		}
	}
	if n.low < n.index {
		return
	}
	members := g.stack[bottom:]
	stable := !slices.ContainsFunc(members, func(m *node) bool {
		return m.incomplete > 0 || slices.ContainsFunc(m.after, func(before *node) bool { return !before.stable && !before.onStack })
	})
	var deadlock []txnproto.TxnID
	for _, m := range members {
		if m.stable, m.onStack = stable, false; stable && len(members) > 1 {
			deadlock = append(deadlock, m.txn)
		}
	}
	if g.stack = g.stack[:bottom]; deadlock != nil {
		resolve(deadlock)
	}
}
