package main

import (
	"slices"
	"sync"
	"time"

	"interleave/internal/analysis/runset"
	"interleave/reports"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// journal serializes what the clients do, as the simulator's event loop does, and feeds it to the
// simulator's own statistics. It also guards the workload, which is not safe for concurrent use.
type journal struct {
	mu        sync.Mutex
	start     time.Time
	collector *reports.Collector // nil once the window is over
	open      []*request         // by client
	requests  txnproto.RequestID
	attempts  txnproto.TxnID
	latency   time.Duration // of all commits
	commits   []commit      // in order of time, including those outside the window
}

// commit is a committed attempt as its client saw it.
type commit struct {
	client.RequestRecord
	reads  []txnproto.Row
	writes []txnproto.Put
}

func newJournal(cfg reports.Config) *journal {
	return &journal{start: time.Now(), collector: reports.NewCollector(cfg), open: make([]*request, cfg.Clients)}
}

// now is the time since start. REQUIRES: mu is held, so that records are in order of time.
func (j *journal) now() event.Time { return event.Time(time.Since(j.start)) }

func (j *journal) openRequest(r *request) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.requests++
	r.program = r.generator.Next(nil)
	now := j.now()
	r.record = client.RequestRecord{Request: j.requests, Client: r.id, Class: r.program.Class(), Arrival: now, Begin: now}
	j.open[r.id] = r
	if j.collector != nil {
		j.collector.RequestArrived(now)
	}
}

func (j *journal) beginAttempt(r *request) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.attempts++
	r.txn, r.record.Txn, r.record.LastTry = j.attempts, j.attempts, j.now()
	r.record.Attempts++
	r.program.Start(r.record.Attempts, r.retry.FreshKeys)
}

func (j *journal) nextStep(p txnproto.Program, last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	j.mu.Lock()
	defer j.mu.Unlock()
	return p.Next(last, a)
}

// endAttempt records an outcome, and returns the mean latency so far, for adaptive backoff.
func (j *journal) endAttempt(r *request, o txnproto.Outcome, reason txnproto.AbortReason) time.Duration {
	j.mu.Lock()
	defer j.mu.Unlock()
	record, now := &r.record, j.now()
	record.End, record.Ops = now, len(r.reads)+len(r.writes)
	record.Ending, r.ended = r.ending(o, reason)
	if reason != txnproto.NoReason {
		record.Reason = reason
	}
	if o == txnproto.Committed {
		j.latency += now.Sub(record.Arrival)
		j.commits = append(j.commits, commit{*record, r.reads, r.writes})
	}
	if r.ended {
		j.open[r.id] = nil
	}
	if j.collector != nil {
		j.collector.AttemptEnded(&client.AttemptRecord{
			Txn: r.txn, Request: record.Request, Client: r.id, Class: record.Class, Attempt: record.Attempts,
			Begin: record.LastTry, End: now, Outcome: o, Reason: reason, Ops: record.Ops,
		})
		if r.ended {
			j.collector.RequestEnded(record)
		}
	}
	if len(j.commits) == 0 {
		return max(r.retry.Base, now.Sub(record.Arrival))
	}
	return j.latency / time.Duration(len(j.commits))
}

// restart sets the time to 0. REQUIRES: no request has begun.
func (j *journal) restart() { j.start = time.Now() }

// openWindow ends the warm-up.
func (j *journal) openWindow() {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.collector.ResetWindow(j.now())
}

// closeWindow returns the statistics of the measurement window.
func (j *journal) closeWindow() *reports.Result {
	j.mu.Lock()
	defer j.mu.Unlock()
	var open []reports.Open
	for _, r := range slices.DeleteFunc(slices.Clone(j.open), func(r *request) bool { return r == nil }) {
		open = append(open, reports.Open{
			Request: r.record.Request, Client: r.id, Class: r.record.Class, Attempts: r.record.Attempts,
			Arrival: r.record.Arrival, Reason: r.record.Reason,
		})
	}
	result := j.collector.Finish(j.now(), open)
	result.WarmupNS, j.collector = result.VirtualNS-result.WindowNS, nil
	runset.MarkCensored(result)
	result.Laws = []reports.Law{} // they relate the components of latency, which a client cannot observe
	return result
}
