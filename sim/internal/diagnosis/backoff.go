package diagnosis

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/tally"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// retriesInterfere reports whether retries abort other transactions so often that throughput suffers. A
// longer backoff raises throughput only in that case.
//
// Under timestamp ordering, the reads of a retry abort older writers. Under no-wait locking, the locks that a retry
// acquires abort other transactions. Under the other protocols, a failed attempt does little harm, so a backoff only
// replaces failed attempts with idle time.
func retriesInterfere(res *result.Result) bool {
	const (
		// These are the minimum abort ratio under timestamp ordering, the minimum abort ratio under no-wait locking,
		// and the minimum share of wasted work. In runs below these thresholds, a longer backoff had no measurable
		// benefit.
		timestampAborts, noWaitAborts, wasted = 0.8, 0.97, 0.2
		// Retries count as interfering only if some class averages at least severalOps operations. A retry that
		// accesses a single row has little chance to interfere with other transactions before it fails.
		severalOps = 3
	)
	mostly := func(reason txnproto.AbortReason) bool { return 2*res.Aborts[reason.String()] > tally.Sum(res.Aborts) }
	return (mostly(txnproto.TSOrder) && res.AbortRatio >= timestampAborts || mostly(txnproto.NoWait) && res.AbortRatio >= noWaitAborts) &&
		res.WastedWork >= wasted && slices.ContainsFunc(res.Classes, func(k result.Class) bool { return k.OpsMean >= severalOps })
}

// shortBackoff reports whether even the longest backoff is shorter than a round trip, so that a retry runs into the
// same conflict again. If so, the returned note.Args hold the setting that limits the backoff, and the advised
// changes.
func shortBackoff(s *Setup) (args note.Args, short bool) {
	const trips = 10 // a transaction takes about this many round trips
	trip := units.ThreeDigits(s.RoundTrip)
	args = note.Args{Setting: "backoff-max", Value: units.Duration(s.BackoffMax), Duration: s.BackoffMax, Limit: trip}
	switch {
	case s.Retry == client.RetryRegistered:
		return note.Args{}, false
	case s.Retry == client.RetryImmediate:
		args.Setting, args.Value, args.Duration = "retry", "immediate", 0
	case s.Retry == client.RetryFixed, s.Retry == client.RetryExponential && s.Backoff == 0: // doubling a backoff of 0 leaves it at 0
		args.Setting, args.Value, args.Duration = "backoff", units.Duration(s.Backoff), s.Backoff
	}
	if args.Duration >= trip {
		return note.Args{}, false
	}
	if s.Retry == client.RetryImmediate || s.Retry == client.RetryFixed {
		args.Changes = args.Changes.Set("retry", "exponential")
	}
	if s.Backoff == 0 && s.Retry != client.RetryAdaptive {
		args.Changes = args.Changes.Set("backoff", oneDigit(trip))
	}
	if s.BackoffMax < trips*trip {
		args.Changes = args.Changes.Set("backoff-max", oneDigit(max(trips*trip, 100*time.Millisecond)))
	}
	return args, true
}

// noteCappedBackoff says so if backoff-max has kept an adaptive backoff from following the mean latency.
func (r *run) noteCappedBackoff() {
	s, mean := &r.Settings, time.Duration(r.result.Latency.MeanNS)
	if r.result.AbortedAttempts > 0 && s.Retry == client.RetryAdaptive && s.BackoffMax < units.ThreeDigits(mean) {
		r.note(finding.BackoffCapped, note.Args{Duration: mean, Limit: s.BackoffMax})
	}
}

// oneDigit formats d, rounded to one significant digit.
func oneDigit(d time.Duration) string {
	unit := time.Duration(1)
	for d/unit >= 10 {
		unit *= 10
	}
	return units.Duration(d.Round(unit))
}

// LivelockAdvice advises settings that end a livelock: a lower multiprogramming level (MPL) and, if the backoff is
// short, a longer backoff. Neither change is enough alone. A low MPL is not enough, because even two transactions
// can abort each other forever if they retry immediately. A longer backoff is not enough, because many concurrent
// transactions would need a backoff of minutes.
func LivelockAdvice(s *Setup) message.Message {
	args, short := shortBackoff(s)
	switch concurrent := min(s.Clients, cmp.Or(s.MPL, s.Clients)); {
	case concurrent > 2:
		args.Changes = args.Changes.Set("mpl", "2")
	case !short:
		args.Changes = args.Changes.Set("mpl", "1")
	}
	if short {
		return finding.BackoffAdvice(args)
	}
	return args.Changes.Advise("try")
}
