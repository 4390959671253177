package verify

import (
	"maps"
	"slices"

	"interleave/reports"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
)

// ignoreBuildDifferences copies from repeated to stored what any two builds may report differently about the same
// run, such as the wording of its explanations. It modifies stored, which must therefore be a copy. Metrics, digests
// and verdicts are left unchanged, so they are still compared.
func ignoreBuildDifferences(stored, repeated *reports.Result) {
	stored.Spec, stored.Command, stored.Why = repeated.Spec, repeated.Command, repeated.Why
	stored.Record = repeated.Record
	stored.Notes, stored.NoteDetails, stored.Isolation.Note = repeated.Notes, repeated.NoteDetails, repeated.Isolation.Note
	stored.Counters, stored.ReasonHelp = repeated.Counters, repeated.ReasonHelp
	if stored.Peak != nil && repeated.Peak != nil {
		stored.Peak = new(*stored.Peak)
		stored.Peak.Command = repeated.Peak.Command
	}
	if stored.Unsteady() != "" && repeated.Unsteady() != "" {
		stored.Evidence().Stated = &outcome.Flags{Unsteady: repeated.Unsteady(), Unstable: stored.Unstable(), Overloaded: stored.Overloaded()}
	}
	counters := map[string]uint64{} // A build may add counters.
	maps.Copy(counters, repeated.ProtocolExtra)
	maps.Copy(counters, stored.ProtocolExtra)
	stored.ProtocolExtra = counters
	if !slices.ContainsFunc(repeated.Checks, func(c result.Check) bool { return c.Status == result.CheckFailed }) {
		stored.Checks = repeated.Checks // A build may add checks.
	}
	// Only the observed isolation level must match. A bounded search selects the dependency cycles to show and
	// count, and builds differ in the length of history that they check exactly.
	stored.Isolation.Exact = repeated.Isolation.Exact
	if len(stored.Isolation.Anomalies) > 0 && len(repeated.Isolation.Anomalies) > 0 {
		stored.Isolation.Anomalies = repeated.Isolation.Anomalies
	}
}
