package loadsearch

import (
	"slices"
	"strconv"

	"interleave/internal/base/exit"
	"interleave/reports/analysis/loadlimit"
	"interleave/reports/analysis/steady"
	"interleave/reports/result"
	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
	"interleave/workloads/phases"
)

// A Limit stops when the limit is known to within load/limitResolution, or to within 1. It tries no rate that is within
// capacity/capacityResolution of the capacity.
const limitResolution, capacityResolution = 32, 50

// Limit finds the highest load at which a condition does not hold. It doubles the load until the condition holds, or
// halves it until it does not, and then bisects the interval. If the condition is not monotonic in the load, it finds
// a boundary within the first interval that doubling or halving brackets.
//
// Near that boundary, noise decides which loads pass, so a confirmation follows.
type Limit struct {
	Search
	confirmation *confirmation
	condition    *Condition
	setting      string // clients, or rate in an open loop
	start        int
	runs         []spec.Run // They differ only in their seed.
}

// NewLimits returns a search for each group of runs that differ only in their seed.
func NewLimits(runs []spec.Run, condition *Condition) ([]*Limit, error) {
	var all []*Limit
	starts := map[string]bool{} // the rows, without their load
	for _, row := range seeds.Group(runs) {
		l := &Limit{condition: condition, setting: "clients", start: min(row[0].Clients, MaxLoad), runs: row}
		l.next, l.runAt = l.probes, l.runOnSeed
		l.confirmation = newConfirmation(l)
		unloaded := row[0]
		if unloaded.Rate > 0 {
			l.setting, l.start, unloaded.Rate = "rate", min(max(1, int(unloaded.Rate)), MaxLoad), 1
		} else {
			unloaded.Clients = 1
		}
		periods := unloaded.Timetable().Periods
		switch key := seeds.Key(unloaded); {
		case unloaded.Peak:
			return nil, exit.Badf("until: cannot be used with clients peak, which is a search too: want only one of them; subject-to bounds a peak")
		case unloaded.DedicatedClients && unloaded.Rate == 0:
			return nil, exit.Badf("until: cannot be used with dedicated clients, whose mix of commits changes with the load: want a sweep of clients instead")
		case periods != nil && !slices.ContainsFunc(periods, func(p phases.Period[spec.Run]) bool { return p.Settings[l.setting] == "" }):
			return nil, exit.Badf("until: every phase sets %s, so the search cannot change it: want a phase that leaves it out", l.setting)
		case starts[key]:
			return nil, exit.Badf("until: %s has several values: want one starting value for the search", l.setting)
		default:
			starts[key], all = true, append(all, l)
		}
	}
	return all, nil
}

// Searches returns what Run must complete for the limit to be known.
func (l *Limit) Searches() []*Search {
	return []*Search{&l.Search, &l.confirmation.Search}
}

// Tried returns the results on the given seeds, which form a sweep over the load, and any result of the confirmation
// that failed.
func (l *Limit) Tried() []*result.Result {
	failed := slices.DeleteFunc(l.confirmation.Results(), func(r *result.Result) bool { return !r.Verdict.Failed() })
	return append(l.Results(), failed...)
}

// Outcome returns the limit, as far as it is known.
func (l *Limit) Outcome() loadlimit.Limit {
	limit, c := l.boundary(), l.confirmation
	if len(c.curve) > 0 {
		limit = c.outcome()
	}
	limit.Provisional = limit.Confirmed == nil && (l.probes() != nil || c.probes() != nil)
	if limit.Provisional { // The given seeds show a load below the lowest that has failed on any.
		for _, p := range l.curve {
			if p.load < limit.Passed {
				limit.Carried, limit.At = p.load, p.results
			}
		}
	}
	return limit
}

// boundary returns the limit on the given seeds.
func (l *Limit) boundary() loadlimit.Limit {
	limit := loadlimit.Limit{Load: l.setting}
	for _, p := range l.curve {
		if l.condition.Holds(p.results) {
			limit.Passed, limit.Beyond = p.load, p.results
			break
		}
		limit.Carried, limit.At = p.load, p.results
	}
	return limit
}

func (l *Limit) probes() []probe {
	limit, load := l.boundary(), 0
	switch low, high := limit.Carried, limit.Passed; {
	case low == 0 && high == 0:
		load = l.start
	case low == 0:
		load = high / 2 // This is 0 if the condition holds even at load 1.
	case high == 0 && low < MaxLoad:
		load = min(2*low, MaxLoad)
	case high-low > max(1, low/limitResolution):
		load = l.between(low, high, limit.Beyond)
	}
	if load == 0 {
		return nil
	}
	return []probe{{load, len(l.runs)}}
}

// between returns the load that divides an interval, or 0 if none is worth its runs. beyond has the results at high.
//
// An overloaded open loop completes requests at its capacity. A run at nearly that rate takes longest to show whether its queue
// is stable, and cannot be confirmed, so the search tries the rates on both sides instead.
func (l *Limit) between(low, high int, beyond []*result.Result) int {
	middle := (low + high) / 2
	if l.setting != "rate" || !steady.Of(beyond...).BacklogGrows() {
		return middle
	}
	capacity := int(meanOf(beyond, steady.CompletionRate))
	margin := capacity / capacityResolution
	switch below, above := capacity-margin, capacity+margin; {
	case middle <= below || middle >= above:
		return middle
	case below-low > margin/2:
		return below
	case high-above > margin/2:
		return above
	default:
		return 0
	}
}

func (l *Limit) runOnSeed(load, seed int) (spec.Run, error) {
	return l.atLoad(l.runs[seed].Clone(), load)
}

func (l *Limit) atLoad(r spec.Run, load int) (spec.Run, error) {
	if err := r.Set(l.setting, strconv.Itoa(load)); err != nil {
		return r, exit.Bad(err)
	}
	return r, exit.Bad(r.Validate())
}
