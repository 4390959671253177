package ranktext

import (
	"testing"
	"time"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// Lock waits in aborted attempts must not be reported as the cost of restarting.
func TestMainOverhead(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name   string
		parts  result.Breakdown // the rest of 100 ms is network time
		result result.Result    // LockWaitNS covers all attempts
		want   string
	}{
		{"few conflicts", result.Breakdown{wire.PartLockWait: 10 * ms}, result.Result{LockWaitNS: int64(10 * ms)}, ""},
		{"blocking", result.Breakdown{wire.PartLockWait: 70 * ms, wire.PartLostAttempts: 5 * ms}, result.Result{LockWaitNS: int64(75 * ms)}, "lock wait 75%"},
		{"blocked until aborted", result.Breakdown{wire.PartLockWait: 30 * ms, wire.PartLostAttempts: 50 * ms}, result.Result{LockWaitNS: int64(78 * ms)}, "lock wait 78%"},
		{"waits exceed backoff", result.Breakdown{wire.PartLockWait: 10 * ms, wire.PartBackoff: 44 * ms, wire.PartLostAttempts: 42 * ms}, result.Result{LockWaitNS: int64(50 * ms)}, "lock wait 50%"},
		{"backoff exceeds waits", result.Breakdown{wire.PartBackoff: 55 * ms, wire.PartLostAttempts: 40 * ms}, result.Result{LockWaitNS: int64(39 * ms)}, "retry backoff 55%"},
		{"wasted work", result.Breakdown{wire.PartLostAttempts: 60 * ms}, result.Result{LockWaitNS: int64(10 * ms)}, "aborted attempts 50%"},
		{"waits of unfinished requests", result.Breakdown{wire.PartLostAttempts: 60 * ms}, result.Result{LockWaitNS: int64(300 * ms)}, "lock wait 60%"},
		{"waits of abandoned requests", result.Breakdown{wire.PartLostAttempts: 60 * ms}, result.Result{LockWaitNS: int64(50 * ms), GivenUp: 1, Committed: 4, AbortedAttempts: 5, Attempts: result.Attempts{Mean: 2}}, "lock wait 40%"},
		{"overlapping waits", result.Breakdown{wire.PartLostAttempts: 60 * ms}, result.Result{LockWaitNS: int64(50 * ms), Spec: []byte(`{"pipeline":true}`)}, "aborted attempts 60%"},
	} {
		c.parts[wire.PartNetwork] = 100*ms - (*wire.Parts)(&c.parts).Sum()
		c.result.Breakdown = c.parts
		if got := OverheadCell((&rank.Variant{Runs: []*result.Result{&c.result}}), layout.Styler{}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
