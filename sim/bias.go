package sim

import (
	"strings"
	"time"

	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/sim/netsim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
	"interleave/workloads/pgbench"
)

// biases returns a note for each setting, usually a default, that distorts the run's result.
func biases(r *run) (notes []note.Note) {
	s, net := &r.spec, r.net.Config()
	if zones := len(net.Zones); s.Machines < zones && r.zones.Clients == nil {
		notes = append(notes, note.ZonesWithoutNodes.With(note.Args{Total: uint64(zones)}))
	}
	// An oracle matters if a round trip to it adds this share to the uncontended latency. A single
	// node would have its counter in memory.
	const noticeable = 0.05
	if alone := meanUncontended(r); r.protocol.Draws != 0 && r.protocol.System == nil && s.Timestamps == client.FromCounter && s.Machines > 1 &&
		alone > 0 && share(oracleRoundTrip(net, r.zones), alone) >= noticeable {
		notes = append(notes, note.FreeTimestamps.Note())
	}
	if paysForWrites(r) {
		notes = append(notes, note.ImmediateWrites.Note())
	}
	if r.protocol.CoordinatorLog && s.Commit == commit.Default && s.AtomicCommit().Name == "coordinator-log" && s.Shards > 1 && (!r.protocol.Sequenced || s.Logic != "node") {
		notes = append(notes, note.CoordinatorLog.Note())
	}
	if r.protocol.AwaitsRetries && r.result.AbortedAttempts > 0 && (s.Retry != client.RetryImmediate || s.MaxAttempts > 0) {
		notes = append(notes, note.AwaitsRetries.Note())
	}
	// The verdict of a failed run says this itself.
	const mostlyAborts = 0.5
	if res := r.result; res.AbortRatio >= mostlyAborts && !res.Verdict.Failed() && !res.Faulted() && s.Retry != client.RetryImmediate {
		if args, short := shortBackoff(s, net); short {
			notes = append(notes, note.ShortBackoff.With(args))
		}
	}
	return notes
}

// paysForWrites reports whether a protocol that has no use for writes before the commit spends a
// tenth of the uncontended latency on sending them.
func paysForWrites(r *run) bool {
	const noticeable = 0.1
	s, alone := &r.spec, meanUncontended(r)
	if r.protocol.Writes != txnproto.WritesAtPrepare || s.BuffersWrites() || s.Workload == pgbench.Name ||
		alone == 0 || s.Logic == "node" && s.Machines == 1 {
		return false
	}
	trips := float64(r.values.puts) / float64(r.clients.Ended())
	if s.Pipeline {
		trips = min(trips, 1)
	}
	return float64(trips*share(r.net.Config().LongestRoundTrip(), alone)) >= noticeable
}

// meanUncontended weights the classes' uncontended latencies by their commits.
func meanUncontended(r *run) time.Duration {
	var sum float64
	for i := range min(len(r.result.Classes), len(r.uncontended)) {
		sum += float64(float64(r.uncontended[i]) * float64(r.result.Classes[i].Committed))
	}
	return time.Duration(sum / float64(max(r.result.Committed, 1)))
}

// oracleRoundTrip is the mean over the clients' zones of the round trip to an oracle.
func oracleRoundTrip(net *netsim.Config, l *zones.Layout) (mean time.Duration) {
	from := l.ClientZones(len(l.Names))
	for _, zone := range from {
		mean += net.RoundTrip(netsim.Zone(zone), netsim.Zone(l.Primary())) / time.Duration(len(from))
	}
	return mean
}

// shortBackoff reports whether even the longest backoff is below a round trip, so that a retry meets
// the same conflict again. args names the setting and what to change.
func shortBackoff(s *spec.Run, net *netsim.Config) (args note.Args, short bool) {
	// A transaction takes many round trips, and a retry has to outwait several transactions.
	const trips = 100
	trip := units.ThreeDigits(net.LongestRoundTrip())
	longest, setting, value := s.BackoffMax, "backoff-max", units.Duration(s.BackoffMax)
	var remedies []string
	switch {
	case s.Retry == client.RetryImmediate:
		longest, setting, value, remedies = 0, "retry", "immediate", []string{"--retry exponential"}
	case s.Retry == client.RetryFixed:
		longest, setting, value, remedies = s.Backoff, "backoff", units.Duration(s.Backoff), []string{"--retry exponential"}
	case s.Retry == client.RetryExponential && s.Backoff == 0: // doubling leaves it there
		longest, setting, value, remedies = 0, "backoff", "0s", []string{"--backoff " + units.Duration(trip)}
	}
	if s.BackoffMax < trip {
		remedies = append(remedies, "--backoff-max "+units.Duration(trips*trip))
	}
	return note.Args{Setting: setting, Value: value, Duration: longest, Limit: trip, Advice: strings.Join(remedies, " ")}, longest < trip
}

// backoffAdvice explains a backoff that is too short, or else returns the given advice.
func backoffAdvice(s *spec.Run, net *netsim.Config, otherwise string) string {
	if args, short := shortBackoff(s, net); short {
		return note.BackoffAdvice(args)
	}
	return otherwise
}
