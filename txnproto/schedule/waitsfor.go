package schedule

import (
	"fmt"
	"slices"
	"strings"
)

// WaitEdge says that From waits for To.
type WaitEdge struct {
	From Txn    `json:"from"`           // the transaction that waits
	To   Txn    `json:"to"`             // its blocker
	Over string `json:"over,omitempty"` // the item in conflict
}

// WaitsFor is a waits-for graph: who waits for whom at some moment.
type WaitsFor struct {
	Edges []WaitEdge `json:"edges"` // one for each waiter and blocker
	// Cycle is a shortest deadlock, if there is any, with its first transaction repeated at the end.
	Cycle []Txn `json:"cycle,omitempty"`
}

// NewWaitsFor returns the graph of the given edges.
func NewWaitsFor(edges []WaitEdge) WaitsFor {
	w := WaitsFor{Edges: slices.Clone(edges)}
	w.Cycle = w.Graph().Cycle
	return w
}

// Graph returns w in the form that is drawn.
func (w *WaitsFor) Graph() *Graph {
	g := &Graph{}
	for _, e := range w.Edges {
		g.Txns = append(g.Txns, e.From, e.To)
	}
	slices.Sort(g.Txns)
	g.Txns = slices.Compact(g.Txns)
	for _, e := range w.Edges {
		old := g.Edge(e.From, e.To)
		if old == nil {
			g.Edges = append(g.Edges, Edge{From: e.From, To: e.To, text: []string{}})
			old = &g.Edges[len(g.Edges)-1]
		}
		if e.Over != "" && !slices.Contains(old.text, e.Over) {
			old.text = append(old.text, e.Over)
		}
	}
	g.Cycle = nil
	for _, i := range shortestCycle(len(g.Txns), func(i, j int) bool { return g.Edge(g.Txns[i], g.Txns[j]) != nil }) {
		g.Cycle = append(g.Cycle, g.Txns[i])
	}
	return g
}

// DOT returns the graph in Graphviz's language.
func (w *WaitsFor) DOT() string { return w.Graph().dot("waits_for", "Waits-for graph") }

// String returns the edges in words: T1 waits for T2 on x.
func (w *WaitsFor) String() string {
	var out []string
	for _, e := range w.Edges {
		s := fmt.Sprintf("%v waits for %v", e.From, e.To)
		if e.Over != "" {
			s += " on " + e.Over
		}
		out = append(out, s)
	}
	return strings.Join(out, "; ")
}
