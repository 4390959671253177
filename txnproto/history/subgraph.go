package history

import "slices"

// subgraph describes a subset of the edges of a roundGraph.
type subgraph struct {
	kinds    edgeKinds
	layered  bool       // paths with two consecutive anti-dependencies are excluded; see the view type
	realTime bool       // real-time edges are included, if the roundGraph has a timeline
	includes edgeFilter // if not nil, only the edges that this filter accepts are included
}

// levelSubgraphs returns the subgraphs that decide the verdict. There is one subgraph for each isolation level.
// Further subgraphs express the rules for transactions with their own levels (see mixedRules). A level or a rule
// is satisfied if and only if its subgraphs are acyclic.
func levelSubgraphs(opt *Options) []subgraph {
	var all []subgraph
	for _, class := range cycleClasses {
		all = append(all, subgraph{kinds: class.kinds, layered: class.layered})
	}
	if opt.RealTime {
		all = append(all, subgraph{kinds: dsgEdges, realTime: true})
	}
	if opt.OneLevel {
		return all
	}
	for _, rule := range mixedRules {
		for _, class := range rule.classes {
			all = append(all, subgraph{kinds: class.kinds, layered: class.layered, includes: rule.includes})
		}
	}
	return append(all, subgraph{kinds: dsgEdges, realTime: true, includes: bothStrict})
}

// roundGraph answers questions about reachability in the serialization graph of one batch of records in the online
// check. It stores all edges, since a batch is small. The []bool arguments of its methods have one element for each
// transaction, at the transaction's index in the txnTable.
type roundGraph struct {
	dsg *dsg
	// selection contains all committed transactions. They are sorted by end time if the field timeline is not nil.
	selection *selection
	adjacency *adjacency
	timeline  *timeline // nil if no transaction is checked against real time
}

func newRoundGraph(d *dsg, edges []edge) *roundGraph {
	n := d.txns.committed
	g := &roundGraph{dsg: d, selection: newSelection(n, n)}
	var nodeAt []uint32
	if d.opt.RealTime || slices.Contains(d.txns.levels, StrictSerializable) {
		g.timeline = newTimeline(d)
		if g.timeline.rank != nil {
			nodeAt = invert(g.timeline.rank)
		}
	}
	for position := range n {
		node := position
		if nodeAt != nil {
			node = nodeAt[position]
		}
		g.selection.add(node, 0)
	}
	g.adjacency = g.selection.build(func(yield func(edge)) {
		for _, e := range edges {
			yield(e)
		}
	})
	return g
}

// The method without returns the serialization graph minus the transactions that are marked in the slice omit.
func (g *roundGraph) without(omit []bool) *dsg {
	return g.dsg.restrict(func(node uint32) bool { return !omit[node] })
}

// view returns the graph restricted to the edges that s selects. It also leaves out the dependency edges into or out
// of the transactions that are marked in the slice omit, which may be nil.
func (g *roundGraph) view(s subgraph, omit []bool) *view {
	v := &view{adjacency: g.adjacency, kinds: s.kinds, layered: s.layered}
	if s.includes != nil || omit != nil {
		v.adjacency = g.adjacency.filter(func(from, to uint32, k EdgeKind) bool {
			if omit != nil && (omit[from] || omit[to]) {
				return false
			}
			return s.includes == nil || s.includes(g.level(from), g.level(to), k)
		})
	}
	if s.realTime && g.timeline != nil {
		v.adjacency = g.timeline.addTimeVertices(v.adjacency, g.selection)
		v.kinds |= 1 << RealTime
	}
	return v
}

func (g *roundGraph) level(node uint32) Level {
	if g.dsg.txns.levels == nil {
		return g.dsg.opt.Promised
	}
	return g.dsg.txns.levels[node]
}

// hasCycle reports whether the subgraph s has a cycle that avoids the transactions marked in the slice omit.
func (g *roundGraph) hasCycle(s subgraph, omit []bool) bool {
	_, cyclic := g.view(s, omit).components()
	return cyclic
}

// markReachable marks in the slice reached every transaction that is marked in the slice roots, or is reachable from
// such a root in the subgraph s. If s.layered is set, a path may not take two anti-dependencies in a row. The first
// edge of a path may still be of any kind, whichever edges lead into the root.
func (g *roundGraph) markReachable(s subgraph, roots, reached []bool) {
	v, nodes := g.view(s, nil), g.adjacency.node
	visited := make([]bool, v.size())
	var stack []uint32
	for u, node := range nodes {
		if roots[node] {
			visited[u] = true
			stack = append(stack, uint32(u))
		}
	}
	for len(stack) > 0 {
		u := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		row := v.lower(u)
		if int(row) < len(nodes) { // the vertex represents a transaction, not an end time (see addTimeVertices)
			reached[nodes[row]] = true
		}
		for i := v.first[row]; i < v.first[row+1]; i++ {
			if to, ok := v.follow(u, i); ok && !visited[to] {
				visited[to] = true
				stack = append(stack, to)
			}
		}
	}
}
