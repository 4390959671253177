package sim

import (
	"time"

	"interleave/internal/check/audit"
	"interleave/nodes"
	"interleave/reports"
	"interleave/sim/event"
	"interleave/txnproto/client"
)

// window is the measurement window of a run.
type window struct {
	loop      *event.Loop
	clients   *client.Clients
	cluster   *nodes.Cluster
	collector *reports.Collector
	ledger    *audit.Ledger // the programs' reads and writes; nil in a pilot run or a replay
	costs     costMeter

	open         bool // whether the window has opened, which happens at the end of the warm-up
	from         event.Time
	endedBefore  uint64        // number of requests that ended before the window opened
	pausedBefore time.Duration // total think time before the window opened
	byClass      []uint64      // number of requests that ended in the window, indexed by class
}

// reset discards what has been measured so far.
func (w *window) reset() {
	w.from, w.endedBefore, w.pausedBefore = w.loop.Now(), w.clients.Ended(), w.clients.Paused()
	clear(w.byClass)
	w.collector.ResetWindow(w.from)
	if w.ledger != nil {
		w.ledger.TakeStaleness()
	}
	w.costs.collect()
	w.cluster.ResetStats()
	w.cluster.Config().Net.ResetStats()
}
