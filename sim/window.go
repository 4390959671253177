package sim

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/audit"
	"interleave/txnproto/engine/client"
)

// window is the measurement window of a run.
type window struct {
	loop      *event.Loop
	clients   *client.Clients
	cluster   *nodes.Cluster
	collector *collect.Collector
	ledger    *audit.Ledger // the programs' reads and writes; nil in a pilot run or a replay
	costs     costMeter

	open           bool // whether the window has opened, which happens at the end of the warm-up
	from           event.Time
	endedBefore    uint64        // number of requests that ended before the window opened
	pausedBefore   time.Duration // total think time before the window opened
	bufferedBefore time.Duration // total time in retry buffers before the window opened
	byClass        []uint64      // number of requests that ended in the window, indexed by class

	// These counts cover the time before the window opened. A cost that applied only then has still changed the run.
	checksBefore, stepsBefore, latchWaitsBefore uint64
}

// reset discards what has been measured so far.
func (w *window) reset() {
	w.from, w.endedBefore = w.loop.Now(), w.clients.Ended()
	w.pausedBefore, w.bufferedBefore = w.clients.Paused(), w.clients.Buffered()
	clear(w.byClass)
	w.collector.ResetWindow(w.from)
	if w.ledger != nil {
		w.ledger.TakeStaleness()
	}
	w.costs.collect()
	control := w.cluster.Control()
	w.checksBefore += control.Checks
	w.stepsBefore += control.Steps
	w.latchWaitsBefore += nodes.LatchStats(w.cluster).Waits
	w.cluster.ResetStats()
	w.cluster.Config().Net.ResetStats()
}

// clientsLaw checks Little's law: at every moment, a client either runs one request or pauses. A request in a retry
// buffer is open, but occupies no client. The collector derives the open time from the requests' latencies, whereas
// the clients measure their pauses and their buffers, so the law fails if a request or a client is lost.
func (w *window) clientsLaw(s *spec.Run, length time.Duration) result.Law {
	paused, buffered := w.clients.Paused()-w.pausedBefore, w.clients.Buffered()-w.bufferedBefore
	law := result.ClientsLaw(s.Clients, length, w.collector.OpenTime()-buffered+paused)
	if bufferedRetries(s) > 0 {
		law.Name = "clients = throughput × (latency − time in the retry buffer + idle time)"
	}
	return law
}
