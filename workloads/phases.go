package workloads

import (
	"slices"

	"interleave/txnproto"
)

// succession is the part of a generator that implements clienthook.Successor.
type succession struct {
	weights classWeights // nil for those of the workload
	totals  totals
}

// totals is what a client's generators pass on from phase to phase.
type totals struct {
	requests, inserts uint64
	coroutines        *coroutinePool // of a FuncWorkload; a pool for each phase would keep idle ones
}

// SetWeights implements clienthook.Successor.
func (s *succession) SetWeights(byClass []float64) { s.weights = byClass }

// Succeed implements clienthook.Successor.
func (s *succession) Succeed(previous txnproto.Generator) {
	if p, ok := previous.(interface{ totalsSoFar() totals }); ok {
		s.totals = p.totalsSoFar()
	}
}

func (s *succession) totalsSoFar() totals { return s.totals }

// Join implements clienthook.Joiner.
func (w *ycsb) Join(all []txnproto.Workload) {
	var newest *newestKeys
	if i := slices.IndexFunc(all, func(o txnproto.Workload) bool { return o.(*ycsb).newest != nil }); i >= 0 {
		newest = all[i].(*ycsb).newest
	}
	for _, other := range all {
		o := other.(*ycsb)
		o.newest = newest
		w.inserts = w.inserts || o.inserts
		w.deletes = w.deletes || o.deletes
	}
}

// Join implements clienthook.Joiner.
func (w *tpcc) Join(all []txnproto.Workload) {
	for _, other := range all {
		if o, ok := other.(*tpcc); ok { // The variant of DBx1000 has no such state.
			o.tpccState = w.tpccState
		}
	}
}
