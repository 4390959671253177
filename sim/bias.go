package sim

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/internal/runnote"
	"interleave/sim/netsim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
	"interleave/workloads/pgbench"
)

// biases returns a note for each setting, usually a default, that distorts the run's result.
func biases(r *run) (notes []string) {
	s, net := &r.spec, r.net.Config()
	if zones := len(net.Zones); s.Machines < zones && r.zones.Clients == nil {
		notes = append(notes, fmt.Sprintf("%ssome of the %d zones have clients but no node (--machines %d covers all)", runnote.Bias, zones, zones))
	}
	// An oracle matters if a round trip to it adds this share to the uncontended latency. A single
	// node would have its counter in memory.
	const noticeable = 0.05
	if alone := meanUncontended(r); r.protocol.Draws != 0 && r.protocol.System == nil && s.Timestamps == client.FromCounter && s.Machines > 1 &&
		alone > 0 && share(oracleRoundTrip(net, r.zones), alone) >= noticeable {
		notes = append(notes, runnote.FreeTimestamps)
	}
	if paysForWrites(r) {
		notes = append(notes, runnote.ImmediateWrites)
	}
	if r.protocol.CoordinatorLog && s.Commit == commit.Default && s.AtomicCommit().Name == "coordinator-log" && s.Shards > 1 && (!r.protocol.Sequenced || s.Logic != "node") {
		notes = append(notes, runnote.CoordinatorLog)
	}
	if r.protocol.AwaitsRetries && r.result.AbortedAttempts > 0 && (s.Retry != client.RetryImmediate || s.MaxAttempts > 0) {
		notes = append(notes, runnote.Bias+"all transactions wait for each retry; use --retry immediate without --max-attempts")
	}
	// The verdict of a failed run says this itself.
	const mostlyAborts = 0.5
	if res := r.result; res.AbortRatio >= mostlyAborts && !res.Verdict.Failed() && !res.Faulted() && s.Retry != client.RetryImmediate {
		if advice := shortBackoff(s, net); advice != "" {
			notes = append(notes, runnote.Bias+"most attempts abort, and "+advice)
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

// shortBackoff says that even the longest backoff is below a round trip, so that a retry meets
// the same conflict again, and what to change. It is "" otherwise.
func shortBackoff(s *spec.Run, net *netsim.Config) string {
	// A transaction takes many round trips, and a retry has to outwait several transactions.
	const trips = 100
	trip := threeDigits(net.LongestRoundTrip())
	enough := units.Duration(trips * trip)
	longest, setting, remedy := s.BackoffMax, "--backoff-max "+units.Duration(s.BackoffMax), "--backoff-max "+enough
	switch s.Retry {
	case client.RetryImmediate:
		longest, setting, remedy = 0, "--retry immediate", "--retry exponential"
	case client.RetryFixed:
		longest, setting, remedy = s.Backoff, "--backoff "+units.Duration(s.Backoff), "--retry exponential"
	case client.RetryExponential:
		if s.Backoff == 0 { // doubling leaves it there
			longest, setting, remedy = 0, "--backoff 0s", "--backoff "+units.Duration(trip)
		}
	case client.RetryAdaptive:
	}
	if longest >= trip {
		return ""
	}
	if !strings.HasPrefix(remedy, "--backoff-max") && s.BackoffMax < trip {
		remedy += " --backoff-max " + enough
	}
	return fmt.Sprintf("the backoff (%s) is below a network round trip (%s): try %s", setting, units.Duration(trip), remedy)
}
