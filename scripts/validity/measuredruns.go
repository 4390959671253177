package main

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/render/calreport"
	"interleave/reports"
	"interleave/sim/spec"
)

// measuredFile has one row for each run on real servers, as simulate calibrate reads it. Its column command is the
// simulation that predicts the run, with the costs that scripts/measure calibrated. Predictions are not stored.
const measuredFile = "scripts/validity/measured/runs.csv"

var (
	// descriptiveColumns are neither settings nor metrics.
	descriptiveColumns = []string{"set", "server", "delay", "cpu_utilization", "measured_seed"}
	measuredHeader     = slices.Concat(descriptiveColumns, []string{
		"throughput", "throughput_half_width", "abort_ratio", "abort_ratio_half_width", "p99_s", "p99_s_half_width", "longest_outage_s", "command",
	})
)

// Positions in measuredHeader.
const setColumn, delayColumn, seedColumn, commandColumn = 0, 2, 4, 12

// Predictions are means over this many seeds, or over as many as were measured.
const predictionSeeds, failoverSeeds = 5, 40

// importMeasured adds the measured runs in the result files of scripts/measure to a set in file.
func importMeasured(file, set string, resultFiles []string) error {
	if !slices.Contains(setNames, set) {
		return fmt.Errorf("import: %q is not allowed: want one of %s", set, strings.Join(setNames, ", "))
	}
	rows, err := storedRows(file)
	if err != nil {
		return err
	}
	for _, name := range resultFiles {
		added, err := measuredIn(name, set)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		for _, row := range added {
			if slices.ContainsFunc(rows, func(old []string) bool { return slices.Equal(runKey(old), runKey(row)) }) {
				return fmt.Errorf("%s: %s already has seed %s of %s", name, file, row[seedColumn], row[commandColumn])
			}
			rows = append(rows, row)
		}
	}
	addSeeds(rows)
	var text strings.Builder
	if err := csv.NewWriter(&text).WriteAll(append([][]string{measuredHeader}, rows...)); err != nil {
		return err
	}
	return atomicfile.Write(file, atomicfile.OwnPart, text.String())
}

func runKey(row []string) []string { return []string{row[seedColumn], row[commandColumn]} }

// storedRows returns the rows of file, if it exists, without the seeds of their commands.
func storedRows(file string) ([][]string, error) {
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil || len(rows) == 0 || !slices.Equal(rows[0], measuredHeader) {
		return nil, errors.Join(fmt.Errorf("%s: want CSV with the columns %s", file, strings.Join(measuredHeader, ",")), err)
	}
	for _, row := range rows {
		row[commandColumn], _, _ = strings.Cut(row[commandColumn], " --seed ")
	}
	return rows[1:], nil
}

// addSeeds ends each command with the seeds of its prediction.
func addSeeds(rows [][]string) {
	repetitions := map[string]int{}
	for _, row := range rows {
		repetitions[row[commandColumn]]++
	}
	for _, row := range rows {
		seeds := max(predictionSeeds, repetitions[row[commandColumn]])
		if row[setColumn] == failoverSet {
			seeds = failoverSeeds
		}
		row[commandColumn] += " --seed 1.." + strconv.Itoa(seeds)
	}
}

// measuredIn returns a row for each measured run of a result file, without seeds in its command.
func measuredIn(resultFile, set string) (rows [][]string, _ error) {
	f, err := os.Open(resultFile)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	results, err := reports.ReadJSON(f)
	if err != nil {
		return nil, err
	}
	for _, r := range results {
		if r.Measured == nil {
			continue
		}
		var run spec.Run
		if err := run.UnmarshalJSON(r.Spec); err != nil {
			return nil, err
		}
		if r.Verdict.Failed() && !r.Verdict.NoProgress() {
			return nil, fmt.Errorf("%s: %s: %s", r.Command, r.Verdict, r.Why)
		}
		const digits = 5
		row := []string{set, r.Measured.System, time.Duration(r.Measured.DelayNS).String(), strconv.FormatFloat(r.Measured.CPUUtilization, 'g', digits, 64), run.Get("seed")}
		means, halves := calreport.Estimates(realMetrics, []*reports.Result{r})
		fields := valueFields(means, halves, digits)
		run.Seed = 1                                                                             // the default, which a command omits
		rows = append(rows, slices.Concat(row, fields[:len(fields)-1], []string{run.Command()})) // an outage has no interval
	}
	if rows == nil {
		return nil, errors.New("no measured run: want the results.json of scripts/measure")
	}
	return rows, nil
}
