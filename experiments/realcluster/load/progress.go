package load

import (
	"cmp"
	"slices"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/event"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/history"
)

// Progress carries a run from one of its slices to the next. The zero value is a run that has not begun.
//
// Each slice has a new database, but the clients go on where they stopped: their clock stands still in between, and an
// open request keeps its age, its attempts and its backoff. Otherwise no request could get older than a slice, and
// slicing would hide tail latency and starvation.
type Progress struct {
	// Usage is the sum over the slices so far. The commanding process maintains it.
	Usage transport.Usage

	clock     event.Time // when the previous slice ended
	positions []position
	policies  *policies.Set
	slots     *policies.Queue // of the multiprogramming limit
	requests  txnproto.RequestID
	counter   txnproto.Timestamp // of attempts and commits
	latency   machine.Durations  // of all committed requests, for adaptive backoff

	collector *collect.Collector
	windows   collect.Slices
	isolation result.Isolation // of the slices so far
	found     history.Level    // the strongest that they all satisfy
}

// position is how far a client has come.
type position struct {
	issued   uint64                // the number of its requests
	attempts uint32                // the number of their attempts
	request  *client.RequestRecord // nil between requests
	previous txnproto.Info         // the last attempt of that request that has ended
	wakeAt   event.Time            // the end of its think time or backoff
	slot     policies.Entry
}

// addIsolation adds the check of a slice, and returns that of all slices so far.
func (p *Progress) addIsolation(slice result.Isolation, found history.Level) result.Isolation {
	all := &p.isolation
	if all.Found == "" {
		*all, p.found = slice, found
		return slice
	}
	weaker, stronger := min(p.found, found), max(p.found, found)
	if weaker == history.Snapshot && stronger == history.RepeatableRead { // Neither implies the other.
		weaker = history.ReadCommitted
	}
	p.found, all.Found = weaker, weaker.String()
	all.Exact = all.Exact && slice.Exact
	all.Note = cmp.Or(all.Note, slice.Note)
	all.Transactions += slice.Transactions
	for _, a := range slice.Anomalies {
		i := slices.IndexFunc(all.Anomalies, func(known result.Anomaly) bool { return known.Name == a.Name })
		if i < 0 {
			all.Anomalies = append(all.Anomalies, a)
			continue
		}
		known := &all.Anomalies[i]
		known.Count += a.Count
		known.AtLeast = known.AtLeast || a.AtLeast
		if len(a.Cycle) < len(known.Cycle) {
			known.Cycle = a.Cycle
		}
	}
	return *all
}
