package result

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/stats"
	"interleave/reports/result/note"
)

// Misses counts the requests of a run or a class that reached their deadline.
type Misses struct {
	DeadlineNS int64  `json:"deadline_ns,omitempty"` // the deadline of a transaction class, if it has one
	Abandoned  uint64 `json:"abandoned"`             // those that were abandoned, which also count as given up
	Committed  uint64 `json:"committed"`             // those that could no longer abort, and committed too late
	RolledBack uint64 `json:"rolled_back"`           // those that the application rolled back too late
	Unfinished uint64 `json:"unfinished"`            // those that were still in progress at the end
}

// HasDeadlines reports whether any class of any of the runs has a deadline.
func HasDeadlines(runs ...*Result) bool {
	return slices.ContainsFunc(runs, func(r *Result) bool { return r.Misses != nil })
}

func (k *Class) misses() Misses { return *cmp.Or(k.Misses, &Misses{}) }

// Abandoned returns the number of requests that were given up because they reached their deadline.
func (k *Class) Abandoned() uint64 { return k.misses().Abandoned }

// goodputOf equals the throughput of a class that has no deadline.
func (r *Result) goodputOf(k *Class) float64 {
	if p := r.phaseOf(k.Name); p != nil && p.Goodput != nil {
		return *p.Goodput
	}
	return r.throughputOf(k) * (1 - stats.Ratio(k.misses().Committed, k.Committed))
}

// missedOf returns the share of the requests that did not complete in time, among those for which that is known. A request
// that was rejected, or given up before its deadline, never completes. It therefore counts, or else shedding it would
// improve the share.
func (r *Result) missedOf(k *Class) float64 {
	m := k.misses()
	never := float64(k.GivenUp+m.Unfinished) + r.rejectedOf(k)
	return stats.Ratio(never+float64(m.Committed+m.RolledBack), never+float64(k.Committed+k.RolledBack))
}

// failedOf returns the share of the ended requests that were given up, rejected or ended by an error.
func (r *Result) failedOf(k *Class) float64 {
	lost := float64(k.GivenUp) + r.rejectedOf(k)
	return stats.Ratio(lost+float64(k.Errors), lost+float64(k.Committed+k.RolledBack))
}

// countsErrors reports whether a result tells errors from intended rollbacks, which releases before 0.10 did not.
func countsErrors(r *Result, _ *Class) bool {
	_, hadErrors := note.Find(r.NoteDetails, noteErrors)
	return r.Failed != nil || !hadErrors
}

// rejectedOf returns a class's share of the rejected arrivals, which have no class yet.
func (r *Result) rejectedOf(k *Class) float64 {
	if p := r.phaseOf(k.Name); p != nil {
		return float64(p.TurnedAway)
	}
	if r.Requests() == 0 {
		return float64(r.TurnedAway)
	}
	return float64(float64(r.TurnedAway) * stats.Ratio(k.Requests(), r.Requests()))
}

// hasOutcomes reports whether any request is known to have met or missed its deadline.
func hasOutcomes(k *Class) bool { return k.Requests()+k.misses().Unfinished > k.Unfinished }
