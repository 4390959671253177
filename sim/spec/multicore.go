package spec

import (
	"time"

	"interleave/internal/base/message"
)

// This file has the costs that matter when transactions take microseconds, as on one multicore server. All are off by
// default. A converted configuration of DBx1000 selects them.

// maxRetryBuffer bounds the search of a client's buffer, which is linear.
const maxRetryBuffer = 1000

func timerSlackField() Field {
	return durationField(Field{
		Name: "timer-slack", Group: groupRetry,
		assumed: true, alternatives: offOrTypical("50µs"),
		Help: "how late a client wakes up when it sleeps before a retry; Linux's default is 50µs",
	}, func(r *Run) *time.Duration { return &r.TimerSlack })
}

func retryBufferField() Field {
	return intField(Field{
		Name: "retry-buffer", Group: groupRetry, Max: maxRetryBuffer,
		assumed: true, alternatives: otherRetryBuffers,
		Help: "a client starts other requests during a backoff, until this many await their retries, which go first; 0 or 1 = it sleeps",
	}, func(r *Run) *int { return &r.RetryBuffer })
}

func retryDiscountField() Field {
	return floatField(Field{
		Name: "retry-discount", Group: groupRetry, Max: 1,
		assumed: true, alternatives: offOrTypical("0.65"),
		help: message.Sprintf("fraction of %v that a retry saves on the operations that it repeats, whose rows are in the CPU's caches", message.Setting("cpu-op")),
	}, func(r *Run) *float64 { return &r.RetryDiscount })
}

func latchField() Field {
	return durationField(Field{
		Name: "latch", Group: groupCluster, assumed: true, alternatives: offOrTypical("1µs"),
		Help: "how long a lock request, a lock release or a write holds its row's latch, for which others wait; 0s = no latches",
	}, func(r *Run) *time.Duration { return &r.Latch })
}

// offOrTypical gives a typical value to a cost that the run lacks. It turns off one that the run has, and tries a
// duration down and up.
func offOrTypical(typical string) alternativesFunc {
	return func(f *Field, r *Run) []Alternative {
		switch {
		case f.get(r) == f.Default:
			return listed(typical)(f, r)
		case f.Kind == KindDuration:
			return append(listed(f.Default)(f, r), usualValues(f, r)...)
		default:
			return listed(f.Default)(f, r)
		}
	}
}

// otherRetryBuffers adds a buffer only on one node that waits for no disk. Where transactions mostly wait, a buffer
// just multiplies the load.
func otherRetryBuffers(f *Field, r *Run) []Alternative {
	if r.RetryBuffer == 0 && (r.Machines > 1 || !r.Fsync.IsZero() || !r.PageIO.IsZero()) {
		return nil
	}
	return offOrTypical("10")(f, r)
}
