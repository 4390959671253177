package runset

import (
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// LibraryShare returns a note on how many of the raft runs hashicorp/raft executed, unless that is all of them.
func LibraryShare(results []*result.Result) []note.Note {
	var counts note.Args
	for _, r := range results {
		if r.Measured == nil && r.Settings().Replication == "raft" && !r.Unlogged() {
			if counts.Total++; !r.RaftModel {
				counts.Count++
			}
		}
	}
	if counts.Count == counts.Total {
		return nil
	}
	return []note.Note{finding.Note(finding.LibraryRuns, counts)}
}
