package stepwise

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// block is the key and the attempts on which an operation is blocked.
type block struct {
	key txnproto.Key
	on  []txnproto.TxnID
}

// waitGraph is the current waits-for graph. The controller reports only the start of a wait, so an edge lasts until
// its waiter resumes or until either transaction ends.
type waitGraph struct {
	edges []schedule.WaitEdge
	// outlived are the edges whose blocker has ended, and whose waiter has not resumed since.
	outlived []schedule.WaitEdge
}

// resume removes the edges from t.
func (g *waitGraph) resume(t schedule.Txn) {
	from := func(e schedule.WaitEdge) bool { return e.From == t }
	g.edges = slices.DeleteFunc(g.edges, from)
	g.outlived = slices.DeleteFunc(g.outlived, from)
}

// end removes the edges from and to t.
func (g *waitGraph) end(t schedule.Txn) {
	g.resume(t)
	to := func(e schedule.WaitEdge) bool { return e.To == t }
	for _, e := range g.edges {
		if to(e) {
			g.outlived = append(g.outlived, e)
		}
	}
	g.edges = slices.DeleteFunc(g.edges, to)
}

// unwoken returns the edges of the waiters whose blockers have all ended.
func (g *waitGraph) unwoken() (edges []schedule.WaitEdge) {
	for _, e := range g.outlived {
		if !slices.ContainsFunc(g.edges, func(live schedule.WaitEdge) bool { return live.From == e.From }) {
			edges = append(edges, e)
		}
	}
	return edges
}

// addWait replaces the edges from p's transaction by those of a new wait. The result keeps the largest graph.
func (r *execution) addWait(p *program, b block) {
	r.waits.resume(p.txn)
	for _, blocker := range r.txnsOf(b.on) {
		if blocker != p.txn {
			r.waits.edges = append(r.waits.edges, schedule.WaitEdge{From: p.txn, To: blocker, Over: r.workload.name(b.key)})
		}
	}
	if len(r.waits.edges) > len(r.result.Waits.Edges) {
		r.result.Waits = schedule.NewWaitsFor(r.waits.edges)
	}
}

// txnsOf returns the distinct transactions of some attempts, in ascending order.
func (r *execution) txnsOf(on []txnproto.TxnID) []schedule.Txn {
	var out []schedule.Txn
	for _, id := range on {
		if p := r.owner[id]; p != nil {
			out = append(out, p.txn)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
