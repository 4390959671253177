package collect

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// One client has a retry buffer. Requests 1 and 2 abort and stay there, while request 3 aborts and then commits at
// 30 ms. Request 1 is then given up, and request 2 is still open at the end.
func TestInterleavedRequests(t *testing.T) {
	c := New(Config{Classes: []string{"a", "b", "c"}, Clients: 1, Thresholds: []result.Threshold{{AfterNS: 1}, {AfterNS: 1}, {AfterNS: 1}}})
	abort := func(request txnproto.RequestID, reason txnproto.AbortReason, end int) {
		c.AttemptEnded(&client.AttemptRecord{Request: request, Class: txnproto.ClassID(request - 1), Outcome: txnproto.Aborted, Reason: reason, End: at(end)})
	}
	abort(1, txnproto.Deadlock, 10)
	abort(2, txnproto.Validation, 20)
	abort(3, txnproto.NoWait, 25)
	c.RequestEnded(&client.RequestRecord{Request: 3, Class: 2, Attempts: 2, Arrival: at(20), End: at(30)})
	abort(1, txnproto.Deadlock, 35)
	c.RequestEnded(&client.RequestRecord{Request: 1, Attempts: 2, Ending: client.EndGivenUp, End: at(35)})
	r := c.Finish(at(40), []Open{{Request: 2, Class: 1, Attempts: 1, Arrival: at(10)}})
	for i, want := range []map[string]uint64{{"deadlock": 2}, {"validation": 1}, {txnproto.NoWait.String(): 1}} {
		if d := cmp.Diff(want, r.Classes[i].StarvedAborts); d != "" {
			t.Errorf("aborts of request %d: %s", i+1, d)
		}
	}
	if r.LongestWaitNS != int64(30*ms) {
		t.Errorf("the longest commit gap is %d ns, want the 30 ms before the only commit", r.LongestWaitNS)
	}
}
