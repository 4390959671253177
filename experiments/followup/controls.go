package followup

import (
	"slices"

	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/why"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// ForControls returns the results of the runs of s with the follow-up runs that explain their leads; see package why. It leaves
// out a control if the settings of either row do not allow it. execute gets jobs that use the model of Raft where it is exact.
//
// After an error, it returns the results as they were. A report could not tell an unfinished control from one that is not allowed.
func ForControls(
	s *spec.Spec, by rank.By, runs []spec.Run, results []*reports.Result, execute func([]pool.Job) ([]*reports.Result, error),
) ([]*reports.Result, error) {
	requestsOf := func(c why.Control) (all []request) {
		for _, w := range c.Wanted {
			// The analysis has copies of the results.
			of := slices.IndexFunc(results, func(r *reports.Result) bool { return r.Command == w.Of.Command && r.Digest == w.Of.Digest })
			run, err := Derive(&runs[of], results[of], w.Changes)
			if err != nil {
				return nil
			}
			all = append(all, request{of, w.Changes, run})
		}
		return all
	}
	ask := func(followed []*reports.Result) (wanted []request, _ error) {
		for _, e := range why.Explain(by, store.NameRows(s, followed)).Explanations {
			for _, c := range e.Controls {
				for _, w := range requestsOf(c) {
					// This also ends the loop, since no run is asked for twice.
					if followed[w.of].FollowUp(w.changes) == nil && !slices.ContainsFunc(wanted, w.equals) {
						wanted = append(wanted, w)
					}
				}
			}
		}
		return wanted, nil
	}
	followed, err := complete(results, ask, onModel(execute))
	if err != nil {
		return results, err
	}
	return followed, nil
}
