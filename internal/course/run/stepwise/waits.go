package stepwise

import (
	"slices"

	"interleave/internal/course/schedule"
	"interleave/txnproto"
)

// block is what a transaction waits for.
type block struct {
	key txnproto.Key
	on  []txnproto.TxnID
}

// waitsFor notes the edges of a new wait, and keeps the graph with the most.
func (r *execution) waitsFor(p *program, b block) {
	for _, o := range r.txnsOf(b.on) {
		w := schedule.WaitEdge{From: p.txn, To: o, Over: r.workload.name(b.key)}
		if o != p.txn && !slices.Contains(r.waiting, w) {
			r.waiting = append(r.waiting, w)
		}
	}
	if len(r.waiting) > len(r.out.Waits.Edges) {
		r.out.Waits = schedule.NewWaitsFor(r.waiting)
	}
}

// goesOn drops the edges of a wait that is over; with over, those to the transaction too.
func (r *execution) goesOn(t schedule.Txn, over bool) {
	r.outlived = slices.DeleteFunc(r.outlived, func(w schedule.WaitEdge) bool { return w.From == t })
	for _, w := range r.waiting {
		if over && w.To == t {
			r.outlived = append(r.outlived, w)
		}
	}
	r.waiting = slices.DeleteFunc(r.waiting, func(w schedule.WaitEdge) bool { return w.From == t || over && w.To == t })
}

// txnsOf are the transactions of attempts, in order of number, each once.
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
