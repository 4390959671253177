package history

import "slices"

// retention decides which committed transactions a round of the online check keeps. It also reports the
// cycles among the other transactions, before the round discards them.
//
// At first, retention counts all cycles, and keeps every transaction that is reachable from a held one
// (see heldSet). Under a weak level, overlapping cycles can make the whole history reachable. retention
// then stops counting permanently, and keeps only what is needed to detect the first violation of each
// level that is not yet broken.
type retention struct {
	// maxSettled is how many settled transactions (see onlineChecker) may be kept in order to count cycles.
	maxSettled int
	// acyclic holds the elements of levelSubgraphs in which no cycle has been found yet. It is nil for as long as
	// the online check still counts cycles.
	acyclic []subgraph
}

func (p *retention) counting() bool { return p.acyclic == nil }

// choose reports which transactions the online check must keep, in a slice indexed by graph node (see txnTable).
// It delegates to keepForCounting or keepForVerdict, which also add to f the cycles that they find among settled
// transactions (see onlineChecker).
func (p *retention) choose(r *round, f *findings) (keep []bool) {
	g := newRoundGraph(&r.graph, r.edges)
	keep = make([]bool, len(r.graph.txns.ids))
	if p.counting() {
		if p.keepForCounting(g, r.holds.held, keep, f) {
			return keep
		}
		p.acyclic = levelSubgraphs(r.graph.opt)
		clear(keep)
	}
	p.keepForVerdict(g, r.holds.held, keep, f)
	return keep
}

// keepForCounting sets keep[node] for every transaction that is reachable from a held transaction (see heldSet),
// and reports the cycles among the other transactions to f. It returns false and reports nothing if the online
// check should stop counting cycles. That is the case if the settled (not held) transactions have a cycle, and
// either an anomaly count has reached its limit or more than maxSettled settled transactions would be kept.
func (p *retention) keepForCounting(g *roundGraph, held, keep []bool, f *findings) bool {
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
	if settled > p.maxSettled || slices.Contains(f.truncated[:], true) {
		return false
	}
	checkGraph(g.without(keep), f)
	return true
}

// keepForVerdict replaces keepForCounting once the online check has stopped counting cycles. It removes from
// p.acyclic each subgraph that now has a cycle of settled transactions (see onlineChecker), and reports the cycles
// to f. It then sets keep[node] for every transaction that is reachable from a held transaction within one of the
// remaining subgraphs.
func (p *retention) keepForVerdict(g *roundGraph, held, keep []bool, f *findings) {
	before := len(p.acyclic)
	p.acyclic = slices.DeleteFunc(p.acyclic, func(s subgraph) bool { return g.hasCycle(s, held) })
	if len(p.acyclic) < before {
		checkGraph(g.without(held), f)
	}
	for _, s := range p.acyclic {
		g.markReachable(s, held, keep)
	}
	// If the writer of a version is kept, also keep the writers of all later versions of that key. The discarded
	// versions of a key must be a prefix of its version order, because only the last discarded version is
	// remembered (see versionOrder).
	g.markReachable(subgraph{kinds: onlyWW}, keep, keep)
}
