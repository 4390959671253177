package findings

import (
	"slices"

	"interleave/internal/base/note"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// retiredNotes has the kinds of note that only the results of releases up to 0.4 have. Each reports a bias, which
// matters only beside a protocol without it, so it cannot be upgraded in a single result.
//
// Given the runs that have the note and all runs of a comparison, each function returns the scope for Note.For, or
// "" if the note must be omitted.
var retiredNotes = map[note.Kind]func(biased, all []*result.Result) (scope string){
	note.FreeTimestamps: func(biased, all []*result.Result) string {
		if !isUnfair(biased, all) {
			return ""
		}
		return runtext.NameProtocols(biasedProtocols(biased))
	},
	note.CoordinatorLog: func(biased, all []*result.Result) string {
		// If every other protocol is a system with its own commit protocol, switching to two-phase commit would not
		// make the comparison fairer.
		twoPhaseRival := func(r *result.Result) bool {
			return runset.OwnSettings(r)["commit"] == "" && !slices.Contains(biased, r)
		}
		if !isUnfair(biased, all) || !slices.ContainsFunc(rankedRuns(all), twoPhaseRival) {
			return ""
		}
		return runtext.NameProtocols(biasedProtocols(biased))
	},
	note.ImmediateWrites: func(biased, all []*result.Result) string {
		buffersWrites := func(r *result.Result) bool { return r.Settings().BuffersWrites }
		if !isUnfair(biased, all) || slices.ContainsFunc(all, buffersWrites) {
			return ""
		}
		return prose.JoinAnd(biasedProtocols(biased))
	},
}

// isUnfair reports whether a bias applies to some of the ranked protocols and not to others.
func isUnfair(biased, all []*result.Result) bool {
	n := len(biasedProtocols(biased))
	return n > 0 && n < len(runset.Protocols(rankedRuns(all)))
}

// biasedProtocols returns the protocols of the runs, except those without isolation, which are not ranked.
func biasedProtocols(biased []*result.Result) []string {
	return runset.Protocols(slices.DeleteFunc(slices.Clone(biased), (*result.Result).UpperBound))
}

// rankedRuns leaves out the runs without isolation. It also leaves out those without commits or on real servers,
// because they never have a note on a bias, even if it applies to their protocol.
func rankedRuns(all []*result.Result) []*result.Result {
	return slices.DeleteFunc(slices.Clone(all), func(r *result.Result) bool { return r.Committed == 0 || r.Measured != nil || r.UpperBound() })
}
