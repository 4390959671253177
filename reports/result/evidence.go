package result

import (
	"cmp"

	"interleave/reports/analysis/outcome"
	"interleave/reports/result/note"
)

// Evidence returns the evidence of the run, for a detector to add to.
func (r *Result) Evidence() *outcome.Evidence { return &r.evidence }

// Unsteady explains why the run is not in steady state. It returns "" if there is no sign of that.
func (r *Result) Unsteady() string { return r.flags().Unsteady }

// Unstable reports whether the backlog of old requests kept growing, or the run stalled or collapsed. Unsteady has the details.
func (r *Result) Unstable() bool { return r.flags().Unstable }

// Overloaded reports whether most requests, or most of one class, are late, or a run with faults lacks the capacity for its load.
func (r *Result) Overloaded() bool { return r.flags().Overloaded }

// flags summarizes the outcome. A stored result keeps the summary that it has stated.
func (r *Result) flags() outcome.Flags {
	if stated := r.evidence.Stated; stated != nil {
		return *stated
	}
	o := r.Outcome()
	f := outcome.Flags{Unstable: o.Has(outcome.FallsBehind), Overloaded: o.Has(outcome.Overloaded)}
	if o.Has(outcome.NotSteady) {
		f.Unsteady = r.evidence.Reason()
		if n, found := note.Find(r.NoteDetails, noteUnsteady); found {
			f.Unsteady = n.Text // it adds the advice
		}
	}
	if f.Unstable {
		f.Unsteady = cmp.Or(f.Unsteady, (o & outcome.FallsBehind).Kind())
	}
	return f
}
