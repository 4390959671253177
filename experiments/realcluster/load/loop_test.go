package load

import (
	"testing"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/workloads"
)

// runLoop runs one client, whose attempts end as a function says.
func runLoop(t *testing.T, cfg Config, outcome func(*Client) error) *result.Result {
	w, err := workloads.New("bank", nil, 1)
	if err != nil {
		t.Fatal(err)
	}
	timers, err := machine.NewTimers(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	cfg.Retry = client.Retry{Policy: client.RetryImmediate, MaxAttempts: 3}
	l := NewLoop(t.Context(), cfg, w, 1, 1, timers)
	l.Measure(Driver{Fail: func(err error) { panic(err) }, Serve: func(c *Client) (err error) {
		for err == nil && c.NextAttempt() {
			_, err = c.EndAttempt(outcome(c), 1)
		}
		return err
	}})
	return l.Wait()
}

func TestEndingsOfRequests(t *testing.T) {
	conflict, duplicate := &AbortError{Reason: txnproto.Deadlock}, &AbortError{txnproto.Constraint, 7}
	requests := [][]error{{nil}, {conflict, conflict, nil}, {conflict, conflict, conflict}, {duplicate, duplicate}, {duplicate, nil}, {ErrRolledBack}}
	r := runLoop(t, Config{Requests: len(requests)}, func(c *Client) error {
		if retries := c.Tx.Attempt - 1; c.Tx.Request == 2 && (int(c.Tx.Hits) != retries || c.Tx.FirstTS != 2) {
			t.Errorf("a retry has lost its seniority: %+v", c.Tx)
		}
		return requests[c.Tx.Request-1][c.Tx.Attempt-1]
	})
	if r.Committed != 3 || r.GivenUp != 2 || r.RolledBack != 1 || r.AbortedAttempts != 8 {
		t.Errorf("%d committed, %d given up, %d rolled back, %d aborts; want 3, 2, 1, 8", r.Committed, r.GivenUp, r.RolledBack, r.AbortedAttempts)
	}
}

// An outage that a fault has caused may last beyond the window.
func TestNoStallWithoutATimeout(t *testing.T) {
	r := runLoop(t, Config{Duration: 10 * time.Millisecond}, func(c *Client) error {
		c.Pause(time.Hour)
		return ErrOver
	})
	if r.Verdict != result.VerdictOK || r.AbortedAttempts != 0 {
		t.Errorf("verdict %s with %d aborts", r.Verdict, r.AbortedAttempts)
	}
}
