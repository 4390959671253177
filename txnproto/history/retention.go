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
	// maxSettled is how many settled transactions may be kept in order to count cycles.
	maxSettled int
	// acyclic holds the subgraphs in which no cycle has been found. It is nil until counting stops.
	acyclic []subgraph
}

func (p *retention) counting() bool { return p.acyclic == nil }

// choose returns, for each node, whether it must be kept. It adds to f the anomalies of the cycles among
// settled nodes that keepForCounting or keepForVerdict finds.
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

// keepForCounting marks in keep every node that is reachable from a held one, and reports the cycles
// among the other nodes. It returns false and reports nothing if counting should stop. That is the case
// if the settled nodes have a cycle, and either a count has reached its limit or more than maxSettled
// settled nodes would be kept.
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

// keepForVerdict replaces keepForCounting after counting has stopped. It removes from p.acyclic each
// subgraph that now has a cycle of settled nodes, and reports the cycles. It then marks in keep every
// node that is reachable from a held node within one of the remaining subgraphs.
func (p *retention) keepForVerdict(g *roundGraph, held, keep []bool, f *findings) {
	before := len(p.acyclic)
	p.acyclic = slices.DeleteFunc(p.acyclic, func(s subgraph) bool { return g.hasCycle(s, held) })
	if len(p.acyclic) < before {
		checkGraph(g.without(held), f)
	}
	for _, s := range p.acyclic {
		g.markReachable(s, held, keep)
	}
	// The discarded versions of a key must be a prefix of its version order, because only the last of
	// them is remembered, as the key's base. Keep the writers of all versions that follow a kept one.
	g.markReachable(subgraph{kinds: onlyWW}, keep, keep)
}
