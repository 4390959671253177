package result

import (
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
)

// This file counts the clients of a closed loop that are not served. Each adds only one request to the starved share, however
// long it waits.

// shutOut returns the number of clients that are shut out with a request of class k, in the window or in the worst phase. For a
// phase, it does not matter when the request arrived.
func (r *Result) shutOut(k *Class) uint64 {
	if p := r.phaseOf(k.Name); p != nil {
		return max(r.neverServed(r.whole()), r.shutOutIn(p, metric.All))
	}
	clients := r.neverServed(k)
	for i := range r.Phases {
		clients = max(clients, r.shutOutIn(&r.Phases[i], k.Name))
	}
	return clients
}

// ShutOutShare returns the share of the clients that are shut out with a request of a class. Phases count by their
// length.
func (r *Result) ShutOutShare(class string) float64 {
	k := r.MeasuredClass(class)
	if k == nil || r.LacksHistograms() {
		return 0
	}
	if p := r.phaseOf(class); p != nil {
		return min(1, stats.Ratio(r.shutOut(k), p.Clients))
	}
	var ofPhases float64
	for i := range r.Phases {
		p := &r.Phases[i]
		ofPhases += float64(stats.Ratio(r.shutOutIn(p, class), p.Clients) * stats.Ratio(p.WindowNS, r.WindowNS))
	}
	return max(ofPhases, stats.Ratio(r.neverServed(k), r.MostClients()))
}

// shutsClientsOut reports whether some clients are shut out, and the run is long enough to show that this is not by chance.
func (r *Result) shutsClientsOut(backlogGrows bool) bool {
	isConclusive := backlogGrows || r.Requests()-r.Unfinished >= metric.ConclusiveRounds*uint64(r.MostClients())
	return isConclusive && r.neverServed(r.whole()) > 0 || r.findPhase(func(p *Phase) bool { return len(p.ShutOut) > 0 }) != nil
}

// shutOutIn returns the number of clients that a phase has shut out with a request of a class. Any other group of requests may
// include them all.
func (r *Result) shutOutIn(p *Phase, class string) (clients uint64) {
	for name, n := range p.ShutOut { // order: a sum
		if name == class || class == metric.All || r.Class(class) == nil {
			clients += n
		}
	}
	return min(clients, uint64(p.Clients))
}

// neverServed returns the number of clients whose request of class k has starved, and was in progress throughout the window.
func (r *Result) neverServed(k *Class) (clients uint64) {
	if k.Starvation == nil || k.Starvation.Unfinished == 0 || r.WindowNS == 0 || r.OldestNS < r.WindowNS || r.Settings().Rate > 0 {
		return 0
	}
	for _, b := range r.unfinishedAges(k) {
		if b.Max() >= r.WindowNS {
			clients += b.Count
		}
	}
	return min(clients, k.Starvation.Unfinished, uint64(r.MostClients()))
}
