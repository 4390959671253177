package sim

import (
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// exhaustibleWorkload is a workload with a fixed amount of work. Once that is done, further requests can only poll, so
// they must not lengthen the measurement window.
type exhaustibleWorkload interface {
	// EnoughRequests returns a number of requests that completes the work, provided that none is given up.
	EnoughRequests() int
	// Exhausted reports whether the clients have completed the work.
	Exhausted() bool
}

// totalRequests returns the number of requests that the clients of a finite run share equally, or 0 for any other run.
func totalRequests(s *spec.Run, workload txnproto.Workload) int {
	total := s.Length().FiniteRequests()
	deadlines, _ := s.Traffic().Deadlines(workload) // assemble has reported any error
	// Surplus requests would raise each client's share. A few clients could then do all the work while the others back
	// off, so the result would depend on the size of the surplus.
	mayGiveUp := s.MaxAttempts > 0 || deadlines != nil || s.Retry == client.RetryRegistered
	if w, ok := workload.(exhaustibleWorkload); ok && s.PerClient == 0 && !mayGiveUp {
		return min(total, max(w.EnoughRequests(), s.Clients))
	}
	return total
}
