package history

import "slices"

// checkGraph finds the cycles of a serialization graph, classifies them, and adds them to f.
func checkGraph(g *dsg, f *findings) {
	cyclic := checkDependencyCycles(g, f)

	// If some transactions ran at strict serializable, check the real-time order among those transactions alone.
	// That guarantee applies even if transactions at weaker levels form cycles.
	levels := g.txns.levels
	if slices.Contains(levels, StrictSerializable) && !f.brokenPromises.has(StrictSerializable) {
		checkRealTimeCycles(g.restrict(func(node uint32) bool { return levels[node] == StrictSerializable }), f)
	}
	// Check real-time order only if the graph is acyclic. A cyclic graph already violates strict serializability.
	if g.opt.RealTime && !cyclic {
		checkRealTimeCycles(g, f)
	}
}

// checkDependencyCycles reports the cycles without real-time edges, and returns whether there are any.
func checkDependencyCycles(g *dsg, f *findings) (cyclic bool) {
	// Step 1: choose a candidate serial order, and find the ranges of that order that may contain a cycle (see
	// serialOrder).
	order, edges := bestSerialOrder(g)
	f.edges += edges
	if order.valid() {
		return false
	}
	candidates := order.selectIntervals()

	// Step 2: reduce the transactions in those ranges to their strongly connected components.
	whole := view{adjacency: candidates.build(g.eachEdge), kinds: dsgEdges}
	component, cyclic := whole.components()
	if !cyclic {
		return false
	}
	f.broken |= atLeastSerializable
	onCycles := candidates.selectComponents(component)
	adj := onCycles.build(g.eachEdge)
	adj.sortAndDeduplicate()

	// Step 3: search the components for each class of cycles that some level prohibits.
	search := newCycleSearch(g.opt)
	if g.txns.levels != nil {
		search.findBrokenPromises(adj, g.txns.levels)
	}
	for _, class := range cycleClasses {
		if search.findCycles(adj, class) {
			f.broken |= class.breaks
		}
	}

	// Step 4: classify and explain each cycle.
	c := newClassifier(g, onCycles, search.cycles)
	c.loadReadOrder(search.cycles)
	reportCycles(search, c, explainer{graph: g}, f)
	return true
}

// checkRealTimeCycles reports the cycles that real-time edges add to an otherwise acyclic graph. It sorts the
// transactions by end time. In that order every real-time edge points forward, so a cycle needs a dependency edge
// that points backward. The search therefore covers only the transactions that lie between the endpoints of a
// backward edge, including the endpoints.
func checkRealTimeCycles(g *dsg, f *findings) {
	t := newTimeline(g)
	order, _ := trySerialOrder(g, t.rank)
	if order.valid() {
		return
	}
	candidates := order.selectIntervals()
	adj := candidates.build(g.eachEdge)
	adj.sortAndDeduplicate()

	search := newCycleSearch(g.opt)
	search.findRealTimeCycles(adj, candidates, t)
	if len(search.cycles) == 0 {
		return
	}
	f.broken |= onlyStrict
	reportCycles(search, newClassifier(g, candidates, search.cycles), explainer{graph: g, timeline: t}, f)
}

// reportCycles adds an anomaly to f for each cycle that a search has found.
func reportCycles(search *cycleSearch, c *classifier, x explainer, f *findings) {
	for kind, truncated := range search.truncated {
		f.truncated[kind] = f.truncated[kind] || truncated
	}
	txns := &c.graph.txns
	for _, cy := range search.cycles {
		s := cy.shape()
		kind, edges := c.classify(cy, s)
		a := x.anomaly(kind, cy, edges)
		if txns.levels != nil {
			a.Against = cycleParties(txns, cy, s)
		}
		f.addCycle(a, s.breaks())
	}
}
