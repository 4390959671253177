package export

import (
	"encoding/json"
	"io"
	"slices"

	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/why"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// WriteJSON writes a result file: the runs with their outcomes, their means over seeds, and their crossovers, findings and
// explanations under a ranking.
func WriteJSON(w io.Writer, by rank.By, results []*result.Result, commit string) error {
	return WriteFile(w, by, results, result.File{Commit: commit})
}

// WriteFile is like WriteJSON, and takes from file the fields that do not follow from the runs.
func WriteFile(w io.Writer, by rank.By, results []*result.Result, file result.File) error {
	if results == nil {
		results = []*result.Result{}
	}
	file.Version, file.Runs = result.FormatVersion, withResponses(result.WithLosses(results))
	file.OverSeeds, file.Crossovers = runset.MeansOverSeeds(results), rank.ConfirmedCrossovers(by, runset.WithoutPredictions(results))
	if len(results) > 0 {
		if slices.ContainsFunc(results, runset.IsMeasured) {
			file.Unmeasured = results[0].Missing()
		} else {
			file.Missing = results[0].Missing()
		}
		for _, f := range (findings.Writer{}).Of(rank.Arrange(by, file.Runs)).From(finding.Info) {
			file.Findings = append(file.Findings, result.Finding{Kind: f.Kind, Severity: f.Severity.String(), Scope: f.Scope, Remedy: f.Remedy, Text: prose.Breakable(f.Text)})
		}
	}
	for _, e := range why.Stored(by, results).Explanations {
		file.Why = append(file.Why, e.Data())
	}
	for _, r := range results {
		file.Outcomes = append(file.Outcomes, result.Outcome{Kind: r.Outcome().Kind(), Symptoms: r.Outcome().Symptoms()})
	}
	b, err := json.MarshalIndent(file, "", "  ")
	if err != nil {
		return err
	}
	_, err = w.Write(append(b, '\n'))
	return err
}

// withResponses judges the limits of a benchmark again, as the text of a report does. A stored verdict may predate a rule.
func withResponses(results []*result.Result) []*result.Result {
	results = slices.Clone(results)
	for i, r := range results {
		if r.Standard != nil {
			results[i] = new(*r)
			gate.MarkResponses(results[i])
		}
	}
	return results
}
