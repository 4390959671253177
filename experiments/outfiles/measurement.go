package outfiles

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/experiments/htmlreport"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// Measurement is what the files of simulate measure are derived from.
type Measurement struct {
	Request    string     // the spec that was asked for, as YAML
	Calibrated *spec.Spec // the same with the fitted settings
	// CalibratedText, if set, is the file that Calibrated was read from. Its comments list the settings of its own release.
	CalibratedText string
	Results        []*result.Result // the measurements so far, and their predictions
	Commit         string           // of the program that made them
	Figures        []string         // the kinds to draw
}

// Files returns, by name, those of a Sweep and those that only a measurement has.
func (m Measurement) Files() (map[string]string, error) {
	var results strings.Builder
	if err := reports.WriteJSON(&results, m.Results, m.Commit); err != nil {
		return nil, fmt.Errorf("%s: %w", store.ResultsFile, err)
	}
	files := map[string]string{
		store.SpecFile: m.Request, store.CalibratedFile: cmp.Or(m.CalibratedText, m.Calibrated.YAML()),
		store.ResultsFile: results.String(), store.TableFile: MeasuredTable(m.Results),
	}
	return derive(files, m.Calibrated, m.Results, htmlreport.Pictures{}, m.Figures)
}

// MeasuredTable returns the measurements that passed their checks, as CSV for simulate calibrate. The last column has the
// command of the prediction, and with it all settings.
func MeasuredTable(results []*result.Result) string {
	metrics := []string{"throughput", "abort_ratio", "latency_p50_ns", "latency_p99_ns", "starved"}
	rows := [][]string{slices.Concat([]string{"protocol", "clients", "seed"}, metrics, []string{"command"})}
	measurements, predictions := runset.Paired(results)
	for i, measured := range measurements {
		predicted := predictions[i]
		if measured.Verdict.Failed() {
			continue
		}
		row := []string{predicted.Protocol(), strconv.Itoa(predicted.Settings().Clients), predicted.Setting("seed")}
		for _, name := range metrics {
			cell := ""
			if value, defined := measured.Measure(metric.All, name); defined {
				cell = strconv.FormatFloat(value, 'f', -1, 64)
			}
			row = append(row, cell)
		}
		rows = append(rows, append(row, suggest.CommandWithRule(predicted)))
	}
	var text strings.Builder
	_ = csv.NewWriter(&text).WriteAll(rows) // A Builder does not fail.
	return text.String()
}
