package audit

import (
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Requests 1 and 2 of one client abort at 1 ms and 2 ms, and are retried at 5 ms and 9 ms.
func TestRetryDelayOfInterleavedRequests(t *testing.T) {
	var now event.Time
	l := NewLedger(Config{Workload: tens{}, Clients: 1, Now: func() event.Time { return now }})
	for i, a := range []struct{ request, attempt, from int }{{1, 1, 0}, {2, 1, 1}, {1, 2, 5}, {2, 2, 9}} {
		tx := &txnproto.Info{ID: txnproto.TxnID(i + 1), Request: txnproto.RequestID(a.request), Attempt: a.attempt}
		now = ms(a.from)
		l.Started(tx)
		now = ms(a.from + 1)
		l.Ended(tx, txnproto.Aborted, false)
	}
	if d := l.Demand(); d.Retries != 2 || d.RetryDelay != 11*time.Millisecond {
		t.Errorf("%d retries after a total of %v, want 2 after 11ms", d.Retries, d.RetryDelay)
	}
}

// 100 transactions each write 2 rows at 10 µs. 40 of them commit in a retry, which saves half of that.
func TestOmittedMulticoreCostsAreCaught(t *testing.T) {
	const us = time.Microsecond
	h := Hardware{CPUOp: []rng.Dist{rng.Constant(10 * us)}, Replicas: 1, Latch: us, RetryDiscount: 0.5, RetryDelay: 50 * us}
	for _, c := range []struct {
		violated            string
		cpu, latches, delay time.Duration
	}{
		{"", 1600 * us, 200 * us, 2000 * us},
		{"CPU time", 1000 * us, 200 * us, 2000 * us}, // first attempts get the discount too
		{"latch time", 1600 * us, 100 * us, 2000 * us},
		{"retry delay", 1600 * us, 200 * us, 1000 * us},
	} {
		d := Demand{WriteCommits: 100, Operations: []uint64{200}, RetriedOperations: []uint64{80}, RowsWritten: 200, Retries: 40, RetryDelay: c.delay}
		violated := ""
		for _, b := range CheckCosts(&d, &h, Charges{CPU: c.cpu, Latches: c.latches}) {
			if b.Charged < b.Bound {
				violated += b.Name
			}
		}
		if violated != c.violated {
			t.Errorf("%+v: violates %q", c, violated)
		}
	}
}

// Request 1 aborts, request 2 commits, and then request 1 commits. Neither may run again.
func TestInterleavedRequestsRunOnce(t *testing.T) {
	for _, again := range []txnproto.RequestID{1, 2} {
		b := newBench()
		b.Started(&txnproto.Info{ID: 1, Request: 1, Attempt: 1})
		b.Ended(&txnproto.Info{ID: 1, Request: 1, Attempt: 1}, txnproto.Aborted, false)
		for _, tx := range []*txnproto.Info{{ID: 2, Request: 2, Attempt: 1}, {ID: 3, Request: 1, Attempt: 2}} {
			b.Started(tx)
			b.do(tx, txnproto.StepCommit, txnproto.Action{}, nil)
			b.Ended(tx, txnproto.Committed, false)
		}
		if f := b.Findings(); f != (Findings{}) {
			t.Fatalf("correct so far, but found %+v", f)
		}
		if b.Started(&txnproto.Info{ID: 4, Request: again, Attempt: 3}); b.Findings().ExactlyOnce == "" {
			t.Errorf("request %d ran again undetected", again)
		}
	}
}
