package history

import "slices"

// The retention type decides which committed transactions the online check keeps in memory after it has checked a
// batch of records. It also reports the cycles among the other transactions, before they are discarded.
//
// At first, the check counts all cycles. To do so, it keeps the transactions that may still gain an incoming edge
// (the held transactions), and every transaction that is reachable from them. Under a weak isolation level,
// overlapping cycles can make the whole history reachable, so that nothing could be discarded. The check then stops
// counting permanently, and keeps only what it needs to detect the first violation of each level that is not yet
// broken.
type retention struct {
	// maxSettled limits the memory spent on counting cycles. It is how many settled transactions, which can gain no
	// more incoming edges, may be kept for that purpose.
	maxSettled int
	// acyclic lists the subgraphs in which no cycle has been found yet, out of the per-level subgraphs that
	// levelSubgraphs returns. It is nil for as long as the online check still counts cycles.
	acyclic []subgraph
}

func (p *retention) counting() bool { return p.acyclic == nil }

// choose returns which transactions the online check must keep in memory. The result has one element for each
// transaction in the txnTable. choose also adds to f the cycles that it finds among the transactions that can gain no
// more incoming edges.
func (p *retention) choose(r *round, f *findings) (keep []bool) {
	g := newRoundGraph(&r.graph, r.edges)
	keep = make([]bool, len(r.graph.txns.ids))
	if p.counting() {
		if p.keepForCounting(g, r.holds.held, keep, r.hasManyPhantoms(), f) {
			return keep
		}
		p.acyclic = levelSubgraphs(r.graph.opt)
		clear(keep)
	}
	p.keepForVerdict(g, r.holds.held, keep, f)
	return keep
}

// keepForCounting chooses the transactions to keep while the online check still counts cycles. The slice held marks
// the transactions that may still gain an incoming edge; the others are called settled. keepForCounting sets the
// element of keep for each held transaction and each transaction reachable from one. It reports the cycles among the
// remaining transactions to f.
//
// It returns false and reports nothing if the online check should stop counting cycles. That is the case if the
// settled transactions have a cycle, and either an anomaly count has reached its limit or more than maxSettled
// settled transactions would be kept. If the argument costly is set, even one of them is too many.
func (p *retention) keepForCounting(g *roundGraph, held, keep []bool, costly bool, f *findings) bool {
	whole := subgraph{kinds: dsgEdges, realTime: true}
	g.markReachable(whole, held, keep)
	if !g.hasCycle(whole, held) {
		return true
	}
	settled := 0
	for node := range g.dsg.txns.committed {
		if keep[node] && !held[node] {
			settled++
		}
	}
	if settled > p.maxSettled || costly && settled > 0 || slices.Contains(f.truncated[:], true) {
		return false
	}
	checkGraph(g.without(keep), f)
	return true
}

// keepForVerdict chooses the transactions to keep once the online check has stopped counting cycles. The slice held
// marks the transactions that may still gain an incoming edge. If a subgraph in p.acyclic now has a cycle among the
// other transactions, keepForVerdict removes that subgraph from the list and reports the cycles to f. It then sets
// the element of keep for each held transaction, and for each transaction that is reachable from a held one within
// any remaining subgraph.
func (p *retention) keepForVerdict(g *roundGraph, held, keep []bool, f *findings) {
	before := len(p.acyclic)
	p.acyclic = slices.DeleteFunc(p.acyclic, func(s subgraph) bool { return g.hasCycle(s, held) })
	if len(p.acyclic) < before {
		checkGraph(g.without(held), f)
	}
	for _, s := range p.acyclic {
		g.markReachable(s, held, keep)
	}
	// If the writer of a version is kept, also keep the writers of all later versions of that key. The check
	// remembers only the latest discarded version of a key, and treats all earlier versions as discarded too. The
	// discarded versions must therefore be a prefix of the key's version order.
	g.markReachable(subgraph{kinds: onlyWW}, keep, keep)
}
