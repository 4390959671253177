package export

import (
	"encoding/json"
	"io"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/reports/result"
)

// WriteJSON writes a result file: the runs, their means over seeds, and their crossovers under a ranking.
func WriteJSON(w io.Writer, by rank.By, results []*result.Result, commit string) error {
	return WritePartJSON(w, by, results, commit, nil)
}

// WritePartJSON is like WriteJSON for the runs of one part of a sweep. part is nil for all runs.
func WritePartJSON(w io.Writer, by rank.By, results []*result.Result, commit string, part *result.Part) error {
	if results == nil {
		results = []*result.Result{}
	}
	b, err := json.MarshalIndent(result.File{Version: result.FormatVersion, Commit: commit, Part: part, OverSeeds: runset.MeansOverSeeds(results), Crossovers: rank.ConfirmedCrossovers(by, results), Runs: result.WithLosses(results)}, "", "  ")
	if err != nil {
		return err
	}
	_, err = w.Write(append(b, '\n'))
	return err
}
