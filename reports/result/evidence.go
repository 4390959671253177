package result

import (
	"cmp"

	"interleave/internal/analysis/outcome"
	"interleave/internal/base/note"
)

// recorded is the evidence of a run, with the released fields that were last derived from it.
type recorded struct {
	outcome.Evidence
	Derived outcome.Flags
}

func (r *Result) flags() outcome.Flags {
	return outcome.Flags{Unsteady: r.Unsteady, Unstable: r.Unstable}
}

// Evidence returns the evidence of the run, for a detector to add to. It is part of the simulator's implementation.
func (r *Result) Evidence() *outcome.Evidence {
	r.evidence = recorded{r.currentEvidence(), r.flags()}
	return &r.evidence.Evidence
}

// currentEvidence returns what the detectors have recorded. JSON has only the released fields, and a program may set them,
// so they are converted if they did not come from that evidence.
func (r *Result) currentEvidence() outcome.Evidence {
	if r.evidence.Derived == r.flags() {
		return r.evidence.Evidence
	}
	return outcome.Evidence{Stated: r.flags()}
}

// StoreOutcome derives the fields Unsteady, Unstable and Overloaded from the outcome, which that does not change. It is
// part of the simulator's implementation.
func (r *Result) StoreOutcome() {
	reason, o := r.Evidence().Reason(), r.Outcome()
	if n, found := note.Find(r.NoteDetails, note.Unsteady); found {
		reason = n.Text // it adds the advice
	}
	r.Unsteady, r.Unstable, r.Overloaded = "", o.Has(outcome.FallsBehind), o.Has(outcome.Overloaded)
	if o.Has(outcome.NotSteady) {
		r.Unsteady = reason
	}
	if r.Unstable {
		r.Unsteady = cmp.Or(r.Unsteady, (o & outcome.FallsBehind).Kind())
	}
	r.evidence.Derived = r.flags()
}
