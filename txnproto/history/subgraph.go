package history

import "slices"

// subgraph selects the edges of a graph whose cycles an online check must not miss.
type subgraph struct {
	kinds    kindSet
	layered  bool
	realTime bool                                  // with real-time edges
	counts   func(from, to Level, k EdgeKind) bool // the edges that belong to it; nil: all
}

// levelSubgraphs returns the subgraphs that decide which isolation levels a history satisfies.
func levelSubgraphs(opt *Options) []subgraph {
	var all []subgraph
	for _, h := range hunts {
		all = append(all, subgraph{kinds: h.kinds, layered: h.layered})
	}
	if opt.RealTime {
		all = append(all, subgraph{kinds: allEdges, realTime: true})
	}
	if opt.OneLevel {
		return all
	}
	for _, r := range rules {
		for _, h := range r.hunts {
			all = append(all, subgraph{kinds: h.kinds, layered: h.layered, counts: r.counts})
		}
	}
	bothStrict := func(from, to Level, _ EdgeKind) bool {
		return from == StrictSerializable && to == StrictSerializable
	}
	return append(all, subgraph{kinds: allEdges, realTime: true, counts: bothStrict})
}

// roundGraph is the serialization graph of a round. Where real time may matter, its nodes are in
// order of their end.
type roundGraph struct {
	*graph
	r    *round
	sel  *selection
	time *timeline // nil: no transaction is checked against real time
}

func (r *round) graph() *roundGraph {
	g := &roundGraph{r: r, sel: newSelection(r.nCommit)}
	var order []uint32
	if r.opt.RealTime || slices.Contains(r.levels, StrictSerializable) {
		if g.time = r.loadTimeline(); g.time.rank != nil {
			order = invert(g.time.rank)
		}
	}
	g.sel.node, g.sel.group = make([]uint32, 0, r.nCommit), make([]uint32, 0, r.nCommit)
	for n := range r.nCommit {
		if order != nil {
			n = order[n]
		}
		g.sel.pick(n, 0)
	}
	g.graph = g.sel.build(func(yield func(edge)) {
		for _, e := range r.edgeList {
			yield(e)
		}
	})
	return g
}

// view returns the edges that c selects; without the edges of the nodes in omit, if not nil.
func (g *roundGraph) view(c subgraph, omit []bool) *view {
	v := &view{graph: g.graph, kinds: c.kinds, layered: c.layered}
	if c.counts != nil || omit != nil {
		v.graph = g.only(func(from, to uint32, k EdgeKind) bool {
			return (omit == nil || !omit[from] && !omit[to]) && (c.counts == nil || c.counts(g.level(from), g.level(to), k))
		})
	}
	if c.realTime && g.time != nil {
		v.graph, v.kinds = g.time.withMoments(v.graph, g.sel), v.kinds|1<<RealTime
	}
	return v
}

func (g *roundGraph) level(node uint32) Level {
	if g.r.levels == nil {
		return g.r.opt.Promised
	}
	return g.r.levels[node]
}

// cyclic reports whether a subgraph has a cycle without the nodes in omit.
func (g *roundGraph) cyclic(c subgraph, omit []bool) bool {
	_, cyclic := g.view(c, omit).components()
	return cyclic
}

// reach sets the elements of reached for the nodes that a subgraph's edges lead to from those in
// roots, and for the roots. Both are indexed by node of the history.
func (g *roundGraph) reach(c subgraph, roots, reached []bool) {
	v := g.view(c, nil)
	seen := make([]bool, v.size())
	var stack []uint32
	for u, node := range g.node {
		if roots[node] {
			seen[u], stack = true, append(stack, uint32(u))
		}
	}
	for len(stack) > 0 {
		u := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		b := v.base(u)
		if int(b) < len(g.node) { // not a moment
			reached[g.node[b]] = true
		}
		for i := v.off[b]; i < v.off[b+1]; i++ {
			if to, ok := v.target(u, i); ok && !seen[to] {
				seen[to], stack = true, append(stack, to)
			}
		}
	}
}
