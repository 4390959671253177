package spec

import "slices"

// A rowTree is a trie of the rows that select runs, so that a run need not be compared with every row. The path to a row
// is its protocol, followed by its values in the order of their keys.
type rowTree struct {
	row      int      // the index of the first row whose path ends here, or -1; its duplicates get no runs
	keys     []string // the distinct keys of children
	children map[keyValue]*rowTree
}

// A keyValue is a key of assignments with one of its values.
type keyValue struct{ key, value string }

func newRowTree(rows []namedRow) *rowTree {
	root := newRowNode()
	for i, row := range rows {
		if !row.selects() {
			continue
		}
		node := root.child(keyValue{"protocol", row.protocol.Name})
		for _, key := range sortedKeys(row.given) {
			node = node.child(keyValue{key, row.given[key].values[0]})
		}
		if node.row < 0 {
			node.row = i
		}
	}
	return root
}

func newRowNode() *rowTree { return &rowTree{row: -1, children: map[keyValue]*rowTree{}} }

// child returns the node at the end of an edge, and adds it if necessary.
func (t *rowTree) child(edge keyValue) *rowTree {
	if !slices.Contains(t.keys, edge.key) {
		t.keys = append(t.keys, edge.key)
	}
	if t.children[edge] == nil {
		t.children[edge] = newRowNode()
	}
	return t.children[edge]
}

// matching returns the indexes of the rows that match a run, in ascending order.
func (t *rowTree) matching(r *Run) (rows []int) {
	if t.row >= 0 {
		rows = append(rows, t.row)
	}
	for _, key := range t.keys {
		if child := t.children[keyValue{key, valueAt(r, key)}]; child != nil {
			rows = append(rows, child.matching(r)...)
		}
	}
	slices.Sort(rows)
	return rows
}
