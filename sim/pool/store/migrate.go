package store

import (
	"slices"

	"interleave/reports/analysis/runset"
	"interleave/sim/spec"
)

// This file has what the reader of a directory knows about the directories of earlier releases.

// A Layout says where a directory keeps its experiment.
type Layout struct {
	// SpecFile is the name of the spec that has the planned runs.
	SpecFile string
	// ResultsOnly is set for a measurement whose results are only in ResultsFile. It has no fit or run files, needs no
	// checksums, and cannot be resumed.
	ResultsOnly bool
}

// LayoutOf returns the layout of a directory. Only a measurement of release 0.8 has one of its own.
func LayoutOf(dir string) Layout {
	hasData := Exists(dir, ResultsFile) && Exists(dir, CalibratedFile)
	if hasData && !Exists(dir, FitFile) && !hasRuns(dir) && len(KindsIn(dir)) == 0 {
		// A user may have given these names to simulated results and a spec.
		if results, err := ReadMeasurement(dir); err != nil || slices.ContainsFunc(results, runset.IsMeasured) {
			return Layout{SpecFile: CalibratedFile, ResultsOnly: true}
		}
	}
	return Layout{SpecFile: SpecFile}
}

// withoutMerged leaves out the runs for which a directory has one file in common. Version 0.10 stored a single run for all
// values of a parameter without effect.
func withoutMerged(dir string, s *spec.Spec, runs []spec.Run) []spec.Run {
	if s.Get("version") != "0.10.0" {
		return runs
	}
	names, _, err := LocateRuns(dir, runs)
	if err != nil { // The caller reports it when it looks for the files.
		return runs
	}
	hasFile := map[string]bool{}
	for i, name := range names {
		if name != "" {
			hasFile[runs[i].ExperimentKey()] = true
		}
	}
	var kept []spec.Run
	for i, name := range names {
		if name != "" || !hasFile[runs[i].ExperimentKey()] {
			kept = append(kept, runs[i])
		}
	}
	return kept
}
