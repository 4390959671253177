package sim

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/analysis/tally"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/sim/netsim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// retriesInterfere reports whether retries abort other transactions so often that throughput suffers. Only then
// does a longer backoff raise it. Under timestamp ordering, a retry's reads abort older writers, and under
// no-wait locking, the locks that it gets before it aborts again do the same. Elsewhere a failed attempt
// costs the others little, and a backoff only replaces it with idle time.
func retriesInterfere(res *reports.Result) bool {
	const (
		timestampAborts, noWaitAborts, wasted = 0.8, 0.97, 0.2 // below these, the gain was within the noise
		severalOps                            = 3              // a retry on a single row has little chance to interfere before it fails
	)
	mostly := func(reason txnproto.AbortReason) bool { return 2*res.Aborts[reason.String()] > tally.Sum(res.Aborts) }
	return (mostly(txnproto.TSOrder) && res.AbortRatio >= timestampAborts || mostly(txnproto.NoWait) && res.AbortRatio >= noWaitAborts) &&
		res.WastedWork >= wasted && slices.ContainsFunc(res.Classes, func(k reports.Class) bool { return k.OpsMean >= severalOps })
}

// shortBackoff reports whether even the longest backoff is below a round trip, so that a retry meets
// the same conflict again. args names the setting and what to change.
func shortBackoff(s *spec.Run, net *netsim.Config) (args note.Args, short bool) {
	const trips = 10 // about the length of a transaction
	trip := units.ThreeDigits(net.LongestRoundTrip())
	args = note.Args{Setting: "backoff-max", Value: units.Duration(s.BackoffMax), Duration: s.BackoffMax, Limit: trip}
	switch {
	case s.Retry == client.RetryImmediate:
		args.Setting, args.Value, args.Duration = "retry", "immediate", 0
	case s.Retry == client.RetryFixed, s.Retry == client.RetryExponential && s.Backoff == 0: // doubling leaves it there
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

// oneDigit formats d, rounded to one significant digit.
func oneDigit(d time.Duration) string {
	unit := time.Duration(1)
	for d/unit >= 10 {
		unit *= 10
	}
	return units.Duration(d.Round(unit))
}

// livelockAdvice returns the settings that end a livelock, and the reason for a longer backoff if they include
// one. Neither measure is enough alone: two transactions can abort each other forever if they retry at once, and
// many would need a backoff of minutes.
func livelockAdvice(s *spec.Run, net *netsim.Config) message.Message {
	args, short := shortBackoff(s, net)
	switch concurrent := min(s.Clients, cmp.Or(s.MPL, s.Clients)); {
	case concurrent > 2:
		args.Changes = args.Changes.Set("mpl", "2")
	case !short:
		args.Changes = args.Changes.Set("mpl", "1")
	}
	if short {
		return note.BackoffAdvice(args)
	}
	return args.Changes.Advise("try")
}
