package history

// trivial is the component number that view.components gives to every vertex that lies on no cycle.
const trivial = none - 1

// components returns the strongly connected component of each vertex, and whether the view has a cycle. The
// component number of a vertex that lies on no cycle is the constant trivial. The method uses Tarjan's algorithm
// ("Depth-first search and linear graph algorithms", SIAM J. Computing 1972) with an explicit call stack, because a
// path can have millions of vertices.
func (v *view) components() (component []uint32, cyclic bool) {
	type frame struct{ vertex, nextArc uint32 }
	n := v.size()
	component = make([]uint32, n) // an element holds the constant none until its vertex is popped from the stack
	for i := range component {
		component[i] = none
	}
	index, lowLink := make([]uint32, n), make([]uint32, n) // index is 0 until the vertex is visited
	var stack []uint32
	var calls []frame
	visited, found := uint32(0), uint32(0)
	visit := func(u uint32) {
		visited++
		index[u], lowLink[u] = visited, visited
		stack = append(stack, u)
		calls = append(calls, frame{u, v.first[v.lower(u)]})
	}
	for root := range uint32(n) {
		if index[root] != 0 {
			continue
		}
		visit(root)
		for len(calls) > 0 {
			f := &calls[len(calls)-1]
			u := f.vertex
			if f.nextArc < v.first[v.lower(u)+1] {
				w, ok := v.follow(u, f.nextArc)
				f.nextArc++
				switch {
				case !ok:
				case index[w] == 0:
					visit(w)
				case component[w] == none:
					lowLink[u] = min(lowLink[u], index[w])
				}
				continue
			}
			// All arcs of u have been followed: return to its parent.
			calls = calls[:len(calls)-1]
			if len(calls) > 0 {
				parent := calls[len(calls)-1].vertex
				lowLink[parent] = min(lowLink[parent], lowLink[u])
			}
			if lowLink[u] != index[u] {
				continue
			}
			// u is the root of a component, which consists of u and the vertices above it on the stack.
			if stack[len(stack)-1] == u {
				stack = stack[:len(stack)-1]
				component[u] = trivial
				continue
			}
			for w := none; w != u; {
				w = stack[len(stack)-1]
				stack = stack[:len(stack)-1]
				component[w] = found
			}
			found++
		}
	}
	return component, found > 0
}
