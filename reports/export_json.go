package reports

import (
	"encoding/json"
	"io"
)

// writeJSON writes a result file: the runs, their means over seeds, and their crossovers under a ranking.
func writeJSON(w io.Writer, by rankBy, results []*Result, commit string) error {
	if results == nil {
		results = []*Result{}
	}
	b, err := json.MarshalIndent(resultFile{FormatVersion, commit, meansOverSeeds(results), confirmedCrossovers(by, results), withLosses(results)}, "", "  ")
	if err != nil {
		return err
	}
	_, err = w.Write(append(b, '\n'))
	return err
}
