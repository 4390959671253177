package runset

import (
	"slices"
	"time"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// RegionLossNotes returns a note for each protocol that replicates asynchronously, with the worst of its runs.
func RegionLossNotes(results []*result.Result) (notes []note.Note) {
	async := slices.DeleteFunc(slices.Clone(results), func(r *result.Result) bool { return r.RegionLoss == nil })
	for _, protocol := range Protocols(async) {
		worst := note.Args{Protocol: protocol}
		for _, r := range async {
			if r.Settings().ProtocolLabel == protocol {
				worst.Count, worst.Duration = max(worst.Count, r.RegionLoss.Transactions), max(worst.Duration, time.Duration(r.RegionLoss.WindowNS))
			}
		}
		notes = append(notes, finding.Note(finding.RegionLoss, worst))
	}
	return notes
}
