package diagnosis

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/fault"
	"interleave/reports/analysis/metric"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// biases returns a note for each combination of settings that distorts the run's result.
func (r *run) biases() (notes []note.Note) {
	s, l := &r.Settings, &r.Placement.Zones
	// Advise as many nodes as there are zones, but only if the shards have more replicas in total than there are nodes
	// now. Otherwise the additional nodes would hold no replica.
	if n := len(l.Names); s.Machines < min(n, s.Shards*s.CopiesOfShard) && l.Clients == nil {
		notes = append(notes, finding.Note(finding.ZonesWithoutNodes, note.Args{Total: uint64(n), Changes: note.Changes{}.Set("nodes", strconv.Itoa(n))}))
	}
	if empty := zonesWithoutClients(l, s); empty != nil {
		enough := note.Changes{}.Set("clients", strconv.Itoa(clientsForAllZones(l)))
		notes = append(notes, finding.Note(finding.ZonesWithoutClients, note.Args{Detail: strings.Join(empty, ", "), Changes: enough}))
	}
	if s.Loss > 0 || slices.ContainsFunc(r.Faults.Plan, func(f fault.Fault) bool { return f.Kind.Name == "loss" }) {
		notes = append(notes, finding.Note(finding.NoCongestionControl, note.Args{}))
	}
	if r.Load.Apply > 1 {
		notes = append(notes, finding.Note(finding.ParallelApply, note.Args{}))
	}
	if r.Protocol.AwaitsRetries && retriesAreLate(r.result, s) {
		notes = append(notes, finding.Note(finding.AwaitsRetries, note.Args{Changes: immediateRetries(s)}))
	}
	// A failed run gets no note that advises a longer backoff, because the verdict's explanation already gives that
	// advice.
	if res := r.result; retriesInterfere(res) && !res.Verdict.Failed() && !res.Faulted() && s.Retry != client.RetryImmediate {
		if args, short := shortBackoff(s); short {
			notes = append(notes, finding.Note(finding.ShortBackoff, args))
		}
	}
	return notes
}

// zonesWithoutClients returns the names of the zones that should have clients but have none. A zone should have
// clients if the setting client-zones lists the zone. Without that setting, an open loop should have clients in
// every zone, so that the arrivals are divided equally among the zones.
func zonesWithoutClients(l *zones.Layout, s *Setup) (names []string) {
	if l.Clients == nil && s.Rate == 0 {
		return nil
	}
	withClients := l.ClientZones(s.Clients)
	for _, z := range l.ClientZones(l.Cycle()) {
		if !slices.Contains(withClients, z) {
			names = append(names, l.Names[z])
		}
	}
	return names
}

// clientsForAllZones returns the smallest number of clients that gives every client zone at least one client.
func clientsForAllZones(l *zones.Layout) int {
	all := len(l.ClientZones(l.Cycle()))
	return sort.Search(l.Cycle(), func(n int) bool { return len(l.ClientZones(n)) == all })
}

// retriesAreLate reports whether late retries slow down a protocol that waits for every aborted request to be
// retried. Retries count as late if backoffs take a fifth of the measurement window. They also count as late if a
// request has reached the retry limit, because that request is never retried.
func retriesAreLate(res *result.Result, s *Setup) bool {
	if res.AbortedAttempts == 0 {
		return false
	}
	backoffs := float64(res.Breakdown.Share(wire.PartBackoff) * float64(res.Latency.SumNS))
	// The requests of one batch back off at the same time, so a large sum of backoffs does not prove a long delay.
	// The mean backoff must also be a large part of the mean latency.
	return s.MaxAttempts > 0 && res.GivenUp > res.MeasuredClass(metric.All).Abandoned() ||
		backoffs >= float64(res.WindowNS)/5 && backoffs/float64(res.AbortedAttempts) >= float64(0.4*float64(res.Latency.MeanNS))
}

// retrySettings delay or limit retries.
var retrySettings = []string{"backoff", "backoff-max", "backoff-factor", "jitter", "max-attempts"}

// immediateRetries returns the changes of settings that make clients retry immediately and without limit. The
// changes also remove the backoff settings, which are invalid with immediate retries.
func immediateRetries(s *Setup) note.Changes {
	c := note.Changes{}.Set("retry", "immediate")
	for _, name := range retrySettings {
		if slices.Contains(s.Changed, name) {
			c = c.Omit(name)
		}
	}
	return c
}
