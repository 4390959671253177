package history

// cycleClass is the set of cycles that an isolation level prohibits. It is expressed as a restriction on the edges
// and paths of the serialization graph. The level is broken if and only if the restricted graph has a cycle.
type cycleClass struct {
	kinds   edgeKinds // the kinds of edges that a cycle of this class may contain
	layered bool      // cycles with two consecutive anti-dependencies are excluded; see the view type
	// The field through holds the kinds of edges from which the search for example cycles starts. A cycle of this
	// class may have no edge of these kinds, but it is still found. Such a cycle also belongs to a class that
	// comes earlier in cycleClasses, and the classes are searched in that order.
	through   edgeKinds
	breaks    levelSet // the levels that every cycle of the class breaks
	phenomena []Kind   // the phenomena that the search can find
}

var (
	writeCycles = &cycleClass{
		kinds: onlyWW, through: onlyWW,
		breaks: allLevels, phenomena: []Kind{G0},
	}
	dependencyCycles = &cycleClass{
		kinds: dependencies, through: 1 << WR,
		breaks: atLeastReadCommitted, phenomena: []Kind{G1c},
	}
	nonadjacentCycles = &cycleClass{
		kinds: dsgEdges, layered: true, through: antiDependencies,
		breaks: atLeastSnapshot, phenomena: []Kind{LostUpdate, OTV, GSingle, GNonadjacent},
	}
	itemCycles = &cycleClass{
		kinds: itemEdges, through: 1 << RW,
		breaks: atLeastRepeatableRead, phenomena: []Kind{LostUpdate, OTV, GSingle, GNonadjacent, G2Item},
	}
	allCycles = &cycleClass{
		kinds: dsgEdges, through: 1 << PredicateRW,
		breaks: atLeastSerializable, phenomena: []Kind{GSingle, GNonadjacent, G2},
	}

	// cycleClasses has one cycleClass for each isolation level from read uncommitted to serializable.
	cycleClasses = []*cycleClass{writeCycles, dependencyCycles, nonadjacentCycles, itemCycles, allCycles}
)

// cycleSearch collects example cycles. A graph can have exponentially many cycles, so the search takes only the
// shortest cycle through each edge, and stops at Options.MaxCount and Options.SearchEdges. These limits never
// affect the verdict, because a search in a cyclic graph does not stop before it has found one cycle.
type cycleSearch struct {
	opt       *Options
	cycles    []cycle             // the distinct cycles, in the order in which they were found
	known     map[string]struct{} // the result of cycle.key for each collected cycle, to detect duplicates
	truncated [numKinds]bool      // truncated[k] is set if a search for phenomenon k stopped at a limit
}

func newCycleSearch(opt *Options) *cycleSearch {
	return &cycleSearch{opt: opt, known: make(map[string]struct{})}
}

// findCycles collects the cycles of g that belong to the given cycleClass, and reports whether g has any such
// cycle.
func (s *cycleSearch) findCycles(g *adjacency, class *cycleClass) (cyclic bool) {
	v := &view{adjacency: g, kinds: class.kinds, layered: class.layered}
	component, cyclic := v.components()
	if !cyclic {
		return false
	}
	paths := newPathFinder(v, component)
	before := len(s.cycles)
	for from := range uint32(len(g.node)) {
		for i := g.first[from]; i < g.first[from+1]; i++ {
			if !class.through.has(g.arcs[i].kind()) {
				continue
			}
			to, _ := v.follow(from, i)
			if !paths.onCycle(from, to) {
				continue
			}
			if s.limitReached(len(s.cycles)-before, paths) {
				for _, kind := range class.phenomena {
					s.truncated[kind] = true
				}
				return true
			}
			c := closeCycle(g, from, i, paths.shortestPath(to, from))
			if class.layered {
				c = c.simplify()
			}
			s.add(c)
		}
	}
	return true
}

// findBrokenPromises collects the cycles that violate the transactions' own isolation levels (see mixedRules). The
// levels slice holds the level of each transaction, at the transaction's index in the txnTable. findBrokenPromises
// must run before the other searches. Otherwise, cycles that are allowed for transactions at weak levels could use up
// the search limits and hide a violation.
func (s *cycleSearch) findBrokenPromises(g *adjacency, levels []Level) {
	for _, rule := range mixedRules {
		part := g.filter(func(from, to uint32, k EdgeKind) bool { return rule.includes(levels[from], levels[to], k) })
		for _, class := range rule.classes {
			s.findCycles(part, class)
		}
	}
}

// findRealTimeCycles collects cycles with real-time edges. Cycles of two transactions are the easiest to find and
// to read, so it searches for longer cycles only if it finds no cycle of two.
//
// REQUIRES: g was built from sel, and its vertices are in the order of their end times.
func (s *cycleSearch) findRealTimeCycles(g *adjacency, sel *selection, t *timeline) {
	s.findRealTimePairs(g, t)
	if len(s.cycles) == 0 {
		s.findLongRealTimeCycles(t.addTimeVertices(g, sel))
	}
}

// findRealTimePairs collects the cycles of two transactions in which T1 has a dependency edge to T2, although T2
// ended before T1 began. If several consecutive edges of g lead from the same T1 to the same T2, only the first
// yields a cycle.
func (s *cycleSearch) findRealTimePairs(g *adjacency, t *timeline) {
	last := link{from: none}
	for u, from := range g.node {
		for _, a := range g.arcsOf(uint32(u)) {
			to := g.node[a.to()]
			if t.end[to] >= t.begin[from] || last.from == from && last.to == to {
				continue
			}
			if len(s.cycles) >= s.opt.MaxCount {
				s.truncated[GRealTime] = true
				return
			}
			last = link{from, to, a.kind()}
			s.cycles = append(s.cycles, cycle{last, {to, from, RealTime}})
		}
	}
}

// findLongRealTimeCycles collects the shortest cycle through each dependency edge of a graph that
// timeline.addTimeVertices has returned.
func (s *cycleSearch) findLongRealTimeCycles(g *adjacency) {
	v := &view{adjacency: g, kinds: dsgEdges | 1<<RealTime}
	component, cyclic := v.components()
	if !cyclic {
		return
	}
	paths := newPathFinder(v, component)
	for from := range txnVertices(g) {
		for i := g.first[from]; i < g.first[from+1]; i++ {
			a := g.arcs[i]
			if a.kind() == RealTime || !paths.onCycle(from, a.to()) {
				continue
			}
			if s.limitReached(len(s.cycles), paths) {
				s.truncated[GRealTime] = true
				return
			}
			s.add(closeRealTimeCycle(g, from, i, paths.shortestPath(a.to(), from)))
		}
	}
}

// limitReached reports whether a search must stop, given the number of cycles that it has found. It is
// false until the first cycle is found, so that every broken level has an example.
func (s *cycleSearch) limitReached(found int, paths *pathFinder) bool {
	return found >= s.opt.MaxCount || found > 0 && paths.examined > s.opt.SearchEdges
}

// add collects a cycle unless it is already known.
func (s *cycleSearch) add(c cycle) {
	key := c.key()
	if _, ok := s.known[key]; !ok {
		s.known[key] = struct{}{}
		s.cycles = append(s.cycles, c)
	}
}

// closeCycle builds a cycle from a starting vertex, the edge g.arcs[firstArc] that leaves the vertex, and a path
// back to the vertex. pathBack holds indexes into g.arcs.
func closeCycle(g *adjacency, from, firstArc uint32, pathBack []uint32) cycle {
	c := make(cycle, 0, len(pathBack)+1)
	u := from
	for _, i := range append([]uint32{firstArc}, pathBack...) {
		a := g.arcs[i]
		c = append(c, link{g.node[u], g.node[a.to()], a.kind()})
		u = a.to()
	}
	return c.normalize()
}
