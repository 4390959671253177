package summary

import (
	"fmt"
	"slices"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// saturatedCPU says how the time of saturated CPUs divides, in the run with the highest throughput that has any. It
// returns "" if no run does.
func (s *screen) saturatedCPU() string {
	var fastest *result.Result
	for _, r := range s.Results {
		if slices.ContainsFunc(r.NoteDetails, namesSaturatedCPU) && runset.BusiestCPU(r) != nil && (fastest == nil || r.Throughput > fastest.Throughput) {
			fastest = r
		}
	}
	if fastest == nil {
		return ""
	}
	station := runset.BusiestCPU(fastest)
	part := func(name string, share float64) string { return prose.Unbroken(name + " " + units.Share(share)) }
	return fmt.Sprintf("Load on %s under %s: %s, %s, %s, %s", station.Name, s.runs.Name(fastest),
		part("operations", station.Use.Operations), part("concurrency control", station.Use.ConcurrencyControl),
		part("messages", station.Use.Messages), part("replication", station.Use.Replication))
}

func namesSaturatedCPU(n result.Note) bool {
	return n.Kind == note.CPUSaturated || n.Kind == note.ServiceSaturated || n.Kind == note.OracleSaturated
}
