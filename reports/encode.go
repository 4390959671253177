package reports

import (
	"encoding/json"
	"io"
)

// FormatVersion is the version of the JSON that WriteJSON writes and ReadJSON reads. It goes
// up when an older program would misread a newer file: when a name gets another meaning, not
// when one is added. Files of 0.1.0 have none, and are of the first.
const FormatVersion = 1

// resultFile is what WriteJSON writes. What may differ between builds stands before the runs.
type resultFile struct {
	Version    int         `json:"version"` // of the format
	Commit     string      `json:"commit"`  // of the program that wrote it; "": its build does not know
	OverSeeds  []SeedMeans `json:"over_seeds,omitempty"`
	Crossovers []Crossover `json:"crossovers,omitempty"`
	Runs       []*Result   `json:"runs"`
}

// WriteJSON writes {"version": 1, "commit": "...", "runs": [...]}, indented, with the means
// over the seeds where there are several. Equal runs of one commit give equal bytes; those of
// several commits differ in that line alone.
func WriteJSON(w io.Writer, results []*Result, commit string) error {
	return Ranking{}.WriteJSON(w, results, commit)
}

// WriteJSON is the function WriteJSON with the crossovers of this ranking.
func (by Ranking) WriteJSON(w io.Writer, results []*Result, commit string) error {
	if results == nil {
		results = []*Result{}
	}
	b, err := json.MarshalIndent(resultFile{FormatVersion, commit, MeansOverSeeds(results), by.Crossovers(results), withLosses(results)}, "", "  ")
	if err != nil {
		return err
	}
	_, err = w.Write(append(b, '\n'))
	return err
}
