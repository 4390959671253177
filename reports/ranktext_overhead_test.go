package reports

import (
	"testing"
	"time"

	"interleave/internal/base/layout"
	"interleave/txnproto/wire"
)

// Lock waits in aborted attempts must not be reported as the cost of restarting.
func TestMainOverhead(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name   string
		parts  Breakdown // the rest of 100 ms is network time
		result Result    // LockWaitNS covers all attempts
		want   string
	}{
		{"few conflicts", Breakdown{wire.PartLockWait: 10 * ms}, Result{LockWaitNS: int64(10 * ms)}, ""},
		{"blocking", Breakdown{wire.PartLockWait: 70 * ms, wire.PartLostAttempts: 5 * ms}, Result{LockWaitNS: int64(75 * ms)}, "lock wait 70%"},
		{"blocked until aborted", Breakdown{wire.PartLockWait: 30 * ms, wire.PartLostAttempts: 50 * ms}, Result{LockWaitNS: int64(78 * ms)}, "all lock waits 78%"},
		{"waits exceed backoff", Breakdown{wire.PartLockWait: 10 * ms, wire.PartBackoff: 44 * ms, wire.PartLostAttempts: 42 * ms}, Result{LockWaitNS: int64(50 * ms)}, "all lock waits 50%"},
		{"backoff exceeds waits", Breakdown{wire.PartBackoff: 55 * ms, wire.PartLostAttempts: 40 * ms}, Result{LockWaitNS: int64(39 * ms)}, "retry backoff 55%"},
		{"wasted work", Breakdown{wire.PartLostAttempts: 60 * ms}, Result{LockWaitNS: int64(10 * ms)}, "aborted attempts 60%"},
		{"waits of unfinished requests", Breakdown{wire.PartLostAttempts: 60 * ms}, Result{LockWaitNS: int64(300 * ms)}, "all lock waits 60%"},
		{"waits of abandoned requests", Breakdown{wire.PartLostAttempts: 60 * ms}, Result{LockWaitNS: int64(50 * ms), GivenUp: 1}, "aborted attempts 60%"},
		{"overlapping waits", Breakdown{wire.PartLostAttempts: 60 * ms}, Result{LockWaitNS: int64(50 * ms), Spec: []byte(`{"pipeline":true}`)}, "aborted attempts 60%"},
	} {
		c.parts[wire.PartNetwork] = 100*ms - (*wire.Parts)(&c.parts).Sum()
		c.result.Breakdown = c.parts
		if got := overheadCell((&contestant{runs: []*Result{&c.result}}), layout.Styler{}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
