package result

import "interleave/internal/analysis/metric"

// This file counts the clients of a closed loop that are never served. Each adds only one request to the starved share, however
// long the run is.

// fewestPhaseRounds is the number of requests per client from which a phase can shut a client out. In a shorter one, an ordinary
// starved request may last the whole phase.
const fewestPhaseRounds = 50

// shutOut returns the number of clients whose request of class k has starved, and was in progress throughout the window or since
// early in a phase. For a phase, it does not matter in which phase the request arrived.
func (r *Result) shutOut(k *Class) uint64 {
	last := r.phaseOf(k.Name)
	if last != nil {
		k = r.whole()
	}
	return r.starvedFor(k, r.shutOutAge(last, fewestPhaseRounds))
}

// shutsClientsOut reports whether the run is long enough to show that the clients which are shut out will not be served.
func (r *Result) shutsClientsOut(backlogGrows bool) bool {
	all := r.whole()
	if backlogGrows {
		return r.shutOut(all) > 0
	}
	isLong := r.Requests()-r.Unfinished >= metric.ConclusiveRounds*uint64(r.MostClients())
	return isLong && r.starvedFor(all, r.shutOutAge(nil, metric.ConclusiveRounds)) > 0
}

// shutOutAge returns the age at the end of the run from which a request keeps its client shut out. It is the length of the window,
// or else the time since the first quarter of the latest phase that has the given requests per client. That quarter is like a
// warm-up, in which the phase's load builds up. If last is not nil, the phases after it do not count.
func (r *Result) shutOutAge(last *Phase, rounds uint64) int64 {
	age := r.WindowNS
	if !r.ChangesOverTime() {
		return age
	}
	since := r.WindowNS // the time from the beginning of the phase's window to the end of the run
	for i := range r.Phases {
		p := &r.Phases[i]
		if p.WindowNS > 0 && p.Committed >= rounds*uint64(max(p.Clients, 1)) {
			age = since - p.WindowNS/4
		}
		if since -= p.WindowNS; p == last {
			break
		}
	}
	return age
}

// starvedFor returns the number of clients whose unfinished request of class k has starved, and has at least the given age.
func (r *Result) starvedFor(k *Class, age int64) (clients uint64) {
	if k.Starvation == nil || k.Starvation.Unfinished == 0 || age == 0 || r.OldestNS < age || r.Settings().Rate > 0 {
		return 0
	}
	_, unfinished := r.Histograms(k)
	for _, b := range unfinished {
		if b.Max() >= age {
			clients += b.Count
		}
	}
	return min(clients, k.Starvation.Unfinished, uint64(r.MostClients()))
}
