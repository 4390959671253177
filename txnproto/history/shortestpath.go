package history

import "slices"

// pathFinder finds shortest paths within the strongly connected components of a graph, by breadth-first search.
type pathFinder struct {
	*view
	component []uint32

	// search is the number of the current search. Searches are numbered so that the slices below need not
	// be cleared between them.
	search    uint32
	reachedBy []uint32 // reachedBy[v] is the number of the last search that reached vertex v
	parent    []uint32 // parent[v] is the predecessor of vertex v in search reachedBy[v]
	parentArc []uint32 // parentArc[v] is the index in adjacency.arcs of the edge from parent[v] to v
	queue     []uint32

	examined int // the number of edges that all searches have examined
}

func newPathFinder(v *view, component []uint32) *pathFinder {
	n := v.size()
	return &pathFinder{
		view: v, component: component,
		reachedBy: make([]uint32, n), parent: make([]uint32, n), parentArc: make([]uint32, n),
	}
}

// onCycle reports whether two vertices are in the same nontrivial strongly connected component.
func (p *pathFinder) onCycle(u, w uint32) bool {
	return p.component[u] != trivial && p.component[u] == p.component[w]
}

// shortestPath returns a shortest path between two vertices, as a list of indexes into adjacency.arcs.
//
// REQUIRES: onCycle(from, to), so that a path exists.
func (p *pathFinder) shortestPath(from, to uint32) []uint32 {
	p.search++
	p.queue = append(p.queue[:0], from)
	p.reachedBy[from] = p.search
	for head := 0; p.reachedBy[to] != p.search; head++ {
		u := p.queue[head]
		row := p.lower(u)
		for i := p.first[row]; i < p.first[row+1]; i++ {
			p.examined++
			w, ok := p.follow(u, i)
			if !ok || p.reachedBy[w] == p.search || p.component[w] != p.component[from] {
				continue
			}
			p.reachedBy[w], p.parent[w], p.parentArc[w] = p.search, u, i
			p.queue = append(p.queue, w)
		}
	}
	var path []uint32
	for u := to; u != from; u = p.parent[u] {
		path = append(path, p.parentArc[u])
	}
	slices.Reverse(path)
	return path
}
