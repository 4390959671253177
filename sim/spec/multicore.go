package spec

import (
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/registry"
	"interleave/internal/engine/execmode"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// This file has the costs that matter when transactions take microseconds, as on one multicore server. All are off by
// default. A converted configuration of DBx1000 selects them.

// maxRetryBuffer bounds the search of a client's buffer, which is linear.
const maxRetryBuffer = 1000

var (
	delayedRetry = retryIsOneOf(client.RetryFixed, client.RetryExponential, client.RetryAdaptive)

	sameKeys     = requirement{setting: "fresh-keys", want: "fresh-keys false", met: func(r *Run) bool { return !r.FreshKeys }}
	clientLogic  = requirement{setting: "logic", want: "logic client", met: func(r *Run) bool { return r.Logic != "node" }}
	releasedSlot = requirement{setting: "mpl-keep", want: "mpl-keep false", met: func(r *Run) bool { return r.MPL == 0 || !r.KeepPlace }}
	noDetection  = requirement{setting: failureDetectionName, want: "a run without failure detection, which a fault plan and its baseline need", met: func(r *Run) bool { return !r.DetectsFailures() }}

	// Transactions may wait for the retry of a request, whose client would be waiting for them with another. The buffer
	// is not supported either if transactions obtain a position in a global order.
	independentRetries = requirement{setting: "protocol", want: "a protocol that has no sequencer and does not wait for retries", met: func(r *Run) bool {
		p, ok := txnproto.ProtocolNamed(r.Protocol)
		return ok && execmode.Of(p) != execmode.Sequenced && !r.controller(p).AwaitsRetries
	}}
	// A system's client library may carry state from an attempt to its retry, such as an uncertainty interval.
	noClientLibrary = requirement{setting: "protocol", want: "a protocol that is not a whole distributed system", met: func(r *Run) bool {
		return systemNamed(r.Protocol) == nil
	}}
	// A SQL client is one session, whose variables and settings pass from each script to the next.
	noSQLSession = requirement{setting: "workload", want: "a workload other than sql", met: func(r *Run) bool {
		return !registry.Is(registry.Workload, r.Workload, "sql")
	}}
)

func timerSlackField() Field {
	return durationField(Field{
		Name: "timer-slack", Group: groupRetry, Default: "0s", omitDefault: true,
		requires: []requirement{delayedRetry}, assumed: true, alternatives: offOrTypical("50µs"),
		Help: "how late a client wakes up when it sleeps before a retry; Linux's default is 50µs",
	}, func(r *Run) *time.Duration { return &r.TimerSlack })
}

func retryBufferField() Field {
	return intField(Field{
		Name: "retry-buffer", Group: groupRetry, Default: "0", Max: maxRetryBuffer, omitDefault: true,
		requires: []requirement{delayedRetry, closedLoop, noSQLSession, clientLogic, releasedSlot, noFault, noDetection, independentRetries, noClientLibrary}, assumed: true, alternatives: otherRetryBuffers,
		Help: "a client starts other requests during a backoff, until this many await their retries, which go first; 0 or 1 = it sleeps",
	}, func(r *Run) *int { return &r.RetryBuffer })
}

func retryDiscountField() Field {
	return floatField(Field{
		Name: "retry-discount", Group: groupRetry, Default: "0", Max: 1, omitDefault: true,
		requires: []requirement{sameKeys}, assumed: true, alternatives: offOrTypical("0.65"),
		help: message.Sprintf("fraction of %v that a retry saves on the operations that it repeats, whose rows are in the CPU's caches", message.Setting("cpu-op")),
	}, func(r *Run) *float64 { return &r.RetryDiscount })
}

func latchField() Field {
	return durationField(Field{
		Name: "latch", Group: groupCluster, Default: "0s", omitDefault: true, assumed: true, alternatives: offOrTypical("1µs"),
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
