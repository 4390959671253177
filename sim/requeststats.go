package sim

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/steady"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// requestStats collects the statistics from which runLength decides the length of the run. The statistics cover the
// whole run, including the warm-up. requestStats also forwards every record to the embedded Observer, and reports
// aborts and completions to the progressMonitor.
type requestStats struct {
	client.Observer
	window   *window
	progress *progressMonitor
	faults   *faults

	steady.Totals           // except Ended, which the clients count
	responseSquared float64 // the sum of the squares of the response times, in seconds

	uncontended []time.Duration // mean latency with a single client, indexed by class; nil unless the run may add clients
	// admission is the sum of the waits for a client or for admission, and alone that of the uncontended latencies of the
	// requests that started. Both are in seconds.
	admission, alone float64
}

// arrived is called for each arrival that is not rejected.
func (s *requestStats) arrived(now event.Time) {
	s.window.collector.RequestArrived(now)
	if b := s.faults.backlog; b != nil {
		b.Arrived(now)
	}
}

// rejected is called for each arrival beyond the limit on open requests.
func (s *requestStats) rejected() {
	now := s.window.loop.Now()
	s.window.collector.RequestRejected(now)
	if b := s.faults.backlog; b != nil {
		b.Rejected(now)
	}
}

// AttemptEnded implements client.Observer.
func (s *requestStats) AttemptEnded(a *client.AttemptRecord) {
	s.Observer.AttemptEnded(a)
	s.Work += uint64(a.Ops) + 1
	if a.Outcome == txnproto.Aborted && a.Reason != txnproto.NoReason {
		s.progress.attemptAborted(a.Reason)
	}
}

// RequestEnded implements client.Observer.
func (s *requestStats) RequestEnded(r *client.RequestRecord) {
	s.Observer.RequestEnded(r)
	if b := s.faults.backlog; b != nil {
		b.Ended(r)
	}
	s.LongestResponse = max(s.LongestResponse, r.End.Sub(r.Arrival))
	response := r.End.Sub(r.Arrival).Seconds()
	s.Response += response
	s.Blocking += r.Blocked.Seconds()
	s.Restarts += r.Restarting.Seconds()
	s.Queueing += (r.Parts[wire.PartAdmission] + r.Parts[wire.PartCPUQueue] + r.Parts[wire.PartDataDisk]).Seconds()
	s.admission += r.Parts[wire.PartAdmission].Seconds()
	if s.uncontended != nil && r.Attempts > 0 {
		s.alone += s.uncontended[r.Class].Seconds()
	}
	s.window.byClass[r.Class]++
	s.responseSquared += float64(response * response)
	if l := s.window.ledger; l != nil && r.Client >= 0 {
		l.RequestEnded(r.Client, r.Request)
	}
	s.progress.requestEnded(r)
}

// meanAge returns steady.Snapshot.MeanAge.
func (s *requestStats) meanAge(now event.Time, open []client.OpenRequest) time.Duration {
	sum, squares := s.Response, s.responseSquared
	for i := range open {
		age := now.Sub(open[i].Arrival).Seconds()
		sum += age
		squares += float64(age * age)
	}
	if sum == 0 {
		return 0
	}
	return time.Duration(squares / sum * float64(time.Second/2))
}
