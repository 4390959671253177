package history

import "slices"

// adjacency stores the edges of a subgraph of the serialization graph (dsg), in compressed sparse row format. Its
// vertices have their own indexes, starting at 0. In this package, "node" always means the index of a transaction
// in the dsg, and "vertex" means an index in an adjacency.
type adjacency struct {
	node  []uint32 // node[u] is the transaction (its dsg node) that vertex u represents
	first []uint32 // first[u] is the index of vertex u's first arc; the last element is len(arcs)
	arcs  []arc
}

// arc is an outgoing edge of a vertex. The high bits hold the target vertex, and the low bits the
// EdgeKind.
type arc uint32

const (
	kindBits = 3
	kindMask = 1<<kindBits - 1
	// maxNodes is the largest number of transactions in a graph. The limit is half the number of vertices that an
	// arc can address, because two searches need two vertices for each transaction: the search for cycles that
	// snapshot isolation prohibits (see view.layered), and the search for real-time cycles (see
	// timeline.addTimeVertices).
	maxNodes = 1<<(32-kindBits-1) - 1
)

func newArc(to uint32, kind EdgeKind) arc { return arc(to<<kindBits | uint32(kind)) }

func (a arc) to() uint32     { return uint32(a >> kindBits) }
func (a arc) kind() EdgeKind { return EdgeKind(a & kindMask) }

func (g *adjacency) arcsOf(u uint32) []arc { return g.arcs[g.first[u]:g.first[u+1]] }

// sortAndDeduplicate sorts the arcs of each vertex by kind and then by target, and removes duplicates. Because of
// this order, a cycle search tries ww and wr edges before anti-dependencies.
func (g *adjacency) sortAndDeduplicate() {
	kept, lo := uint32(0), uint32(0)
	for u := range g.node {
		hi := g.first[u+1]
		row := g.arcs[lo:hi]
		slices.SortFunc(row, func(a, b arc) int {
			if d := int(a.kind()) - int(b.kind()); d != 0 {
				return d
			}
			return int(a) - int(b)
		})
		lo = hi
		kept += uint32(copy(g.arcs[kept:], slices.Compact(row)))
		g.first[u+1] = kept
	}
	g.arcs = g.arcs[:kept]
}

// filter returns a copy of g with the same vertices, and only the edges for which the function keep returns true.
// That function receives the endpoints as dsg nodes, not as vertices of g.
func (g *adjacency) filter(keep func(from, to uint32, k EdgeKind) bool) *adjacency {
	out := &adjacency{node: g.node, first: make([]uint32, 1, len(g.first))}
	for u, from := range g.node {
		for _, a := range g.arcsOf(uint32(u)) {
			if keep(from, g.node[a.to()], a.kind()) {
				out.arcs = append(out.arcs, a)
			}
		}
		out.first = append(out.first, uint32(len(out.arcs)))
	}
	return out
}

// selection is the set of transactions from which an adjacency is built. The transactions are divided into groups,
// such as strongly connected components, so that every cycle lies within one group. The adjacency can therefore omit
// the edges between groups.
type selection struct {
	vertex   []uint32 // maps each dsg node to its vertex, or to the constant none if it is not selected
	selected []uint64 // a bitmap of the selected dsg nodes
	node     []uint32 // maps each vertex to its dsg node
	group    []uint32 // maps each vertex to its group
}

// newSelection returns an empty selection for a graph with the given number of nodes. The argument capacity is the
// number of vertices to preallocate.
func newSelection(nodes, capacity uint32) *selection {
	s := &selection{
		vertex: make([]uint32, nodes), selected: make([]uint64, nodes/64+1),
		node: make([]uint32, 0, capacity), group: make([]uint32, 0, capacity),
	}
	for i := range s.vertex {
		s.vertex[i] = none
	}
	return s
}

// add adds a transaction, given by its index in the dsg, to the selection, and assigns it the next unused vertex
// index. Transactions that can lie on a common cycle must be added with the same group number.
func (s *selection) add(node, group uint32) {
	s.vertex[node] = uint32(len(s.node))
	s.selected[node/64] |= 1 << (node % 64)
	s.node = append(s.node, node)
	s.group = append(s.group, group)
}

// vertices returns the vertex indexes of the two endpoints of e. ok is true if both endpoints are in the selection
// and have the same value in s.group. Most edges have an endpoint outside the selection, so the method first tests
// the bitmap s.selected, which is small enough to stay in the CPU cache.
func (s *selection) vertices(e *edge) (from, to uint32, ok bool) {
	if (s.selected[e.from/64]>>(e.from%64))&(s.selected[e.to/64]>>(e.to%64))&1 == 0 {
		return 0, 0, false
	}
	from, to = s.vertex[e.from], s.vertex[e.to]
	return from, to, s.group[from] == s.group[to]
}

// build returns an adjacency with the edges whose endpoints are both in the selection and have the same value in
// s.group. It calls the function eachEdge twice: first to count the edges, and then to store them.
func (s *selection) build(eachEdge func(yield func(e edge))) *adjacency {
	g := &adjacency{node: s.node, first: make([]uint32, len(s.node)+1)}
	eachEdge(func(e edge) {
		if from, _, ok := s.vertices(&e); ok {
			g.first[from+1]++
		}
	})
	for i := range s.node {
		g.first[i+1] += g.first[i]
	}
	g.arcs = make([]arc, g.first[len(s.node)])
	fill := slices.Clone(g.first[:len(s.node)])
	eachEdge(func(e edge) {
		if from, to, ok := s.vertices(&e); ok {
			g.arcs[fill[from]] = newArc(to, e.kind)
			fill[from]++
		}
	})
	return g
}

// selectComponents returns a new selection of the transactions that lie on a cycle, grouped by strongly connected
// component. The argument is the result of view.components: component[u] is the component number of vertex u.
func (s *selection) selectComponents(component []uint32) *selection {
	out := newSelection(uint32(len(s.vertex)), 0)
	for u, node := range s.node {
		if component[u] != trivial {
			out.add(node, component[u])
		}
	}
	return out
}

// view restricts an adjacency to some kinds of edges, without copying it.
//
// A layered view also excludes paths with two consecutive anti-dependencies, so its cycles are those that
// snapshot isolation prohibits. It has two copies of each of the n vertices: a lower copy u and an upper
// copy n+u. An anti-dependency from u to v leads from the lower copy of u to the upper copy of v. A
// dependency leads from either copy of u to the lower copy of v. No anti-dependency leaves an upper copy,
// so a path cannot take two in a row.
type view struct {
	*adjacency
	kinds   edgeKinds
	layered bool
}

// size returns the number of vertices of the view. If v.layered is set, the view has two copies of each vertex of
// the adjacency, and both are counted.
func (v *view) size() int {
	if v.layered {
		return 2 * len(v.node)
	}
	return len(v.node)
}

// lower converts the vertex index u of the view to a vertex index of the underlying adjacency. The two differ only
// if v.layered is set: vertex i of the n vertices in the adjacency then appears in the view twice, as i and as n+i.
func (v *view) lower(u uint32) uint32 {
	if n := uint32(len(v.node)); u >= n {
		return u - n
	}
	return u
}

// follow returns the vertex that is reached from vertex u along v.arcs[i]. ok is false if the view excludes that
// arc.
func (v *view) follow(u, i uint32) (to uint32, ok bool) {
	a := v.arcs[i]
	to, kind := a.to(), a.kind()
	if !v.kinds.has(kind) {
		return 0, false
	}
	if v.layered && kind.isAntiDependency() {
		n := uint32(len(v.node))
		return to + n, u < n
	}
	return to, true
}
