package store

import (
	"slices"

	"interleave/reports/result"
	"interleave/sim/spec"
)

// NameRows returns the results with the named rows that they have in s, which must have been expanded. Experiments that
// name their rows differently share stored runs, so a run's file has no row, and NameRows copies the results that it names.
// It adds the conditional settings of s, and whether its seeds are automatic, in the same way.
func NameRows(s *spec.Spec, results []*result.Result) []*result.Result {
	rows, origin := s.Rows(), s.Provenance()
	if rows == nil && origin.Conditional == nil && !s.HasAutoSeeds() {
		return results
	}
	named := slices.Clone(results)
	for i, r := range results {
		if r == nil {
			continue
		}
		run, err := RequestedRun(r)
		if err != nil { // It is of another program, and so of no row.
			continue
		}
		named[i] = new(*r)
		named[i].ConditionalSettings, named[i].AutoSeeds = origin.Conditional, s.HasAutoSeeds()
		if at, ok := origin.Rows.Index(&run); ok {
			named[i].Row = new(rows[at])
		}
	}
	return named
}
