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
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/sim/spec"
)

// A runTable is a file with one row for each run on real servers, as simulate calibrate reads it. Its last column is the
// command of the simulation that predicts the run, with the costs that scripts/measure calibrated. Predictions are not stored.
type runTable struct {
	file string
	sets []string
	// The columns between descriptiveColumns and the command have these headings, and values fills them for one run.
	headings []string
	values   func(*reports.Result) []string
	// A prediction is the mean over this many seeds, or over as many as were measured.
	seeds int
}

// measuredFile has the runs of etcd and PostgreSQL; measured/etcd.yaml and postgres.yaml describe their clients. Each
// system has one calibration for all delays, and one for the runs without a delay. Two of the stored costs are derived
// from their fits so as to keep a single client's latency: the message overhead is reduced by the 5µs of --cpu-message,
// and etcd's fsync time is converted from --leader-sync serial to parallel.
const measuredFile = "scripts/validity/measured/runs.csv"

var realRuns = runTable{
	file: measuredFile, sets: setNames, seeds: 5,
	headings: []string{"throughput", "throughput_half_width", "abort_ratio", "abort_ratio_half_width", "p99_s", "p99_s_half_width", "longest_outage_s"},
	values: func(r *reports.Result) []string {
		means, halves := calreport.Estimates(realMetrics, []*reports.Result{r})
		fields := valueFields(means, halves, storedDigits)
		return fields[:len(fields)-1] // an outage has no interval
	},
}

// descriptiveColumns are neither settings nor metrics.
var descriptiveColumns = []string{"set", "server", "delay", "cpu_utilization", "measured_seed"}

// Positions in descriptiveColumns.
const setColumn, delayColumn, seedColumn = 0, 2, 4

const (
	storedDigits = 5
	// failoverSeeds replaces runTable.seeds for a failover, because each run has only one.
	failoverSeeds = 40
)

func (t runTable) header() []string {
	return slices.Concat(descriptiveColumns, t.headings, []string{"command"})
}

// importMeasured adds the measured runs in the result files of scripts/measure to the table that has the set.
func importMeasured(set string, resultFiles []string) error {
	var known []string
	for _, t := range []runTable{realRuns, starvationRuns} {
		if slices.Contains(t.sets, set) {
			return t.add(set, resultFiles)
		}
		known = append(known, t.sets...)
	}
	return fmt.Errorf("import: %q is not allowed: want one of %s", set, strings.Join(known, ", "))
}

func (t runTable) add(set string, resultFiles []string) error {
	rows, err := t.storedRows()
	if err != nil {
		return err
	}
	for _, name := range resultFiles {
		added, err := t.measuredIn(name, set)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		for _, row := range added {
			if slices.ContainsFunc(rows, func(old []string) bool { return slices.Equal(runKey(old), runKey(row)) }) {
				return fmt.Errorf("%s: %s already has seed %s of %s", name, t.file, row[seedColumn], commandOf(row))
			}
			rows = append(rows, row)
		}
	}
	t.addSeeds(rows)
	var text strings.Builder
	if err := csv.NewWriter(&text).WriteAll(append([][]string{t.header()}, rows...)); err != nil {
		return err
	}
	return atomicfile.Write(t.file, atomicfile.OwnPart, text.String())
}

func commandOf(row []string) string { return row[len(row)-1] }

func runKey(row []string) []string { return []string{row[seedColumn], commandOf(row)} }

// storedRows returns the rows of the file, if it exists, without the seeds of their commands.
func (t runTable) storedRows() ([][]string, error) {
	text, err := os.ReadFile(t.file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil || len(rows) == 0 || !slices.Equal(rows[0], t.header()) {
		return nil, errors.Join(fmt.Errorf("%s: want CSV with the columns %s", t.file, strings.Join(t.header(), ",")), err)
	}
	for _, row := range rows {
		row[len(row)-1], _, _ = strings.Cut(commandOf(row), " --seed ")
	}
	return rows[1:], nil
}

// addSeeds ends each command with the seeds of its prediction.
func (t runTable) addSeeds(rows [][]string) {
	repetitions := map[string]int{}
	for _, row := range rows {
		repetitions[commandOf(row)]++
	}
	for _, row := range rows {
		seeds := max(t.seeds, repetitions[commandOf(row)])
		if row[setColumn] == failoverSet {
			seeds = failoverSeeds
		}
		row[len(row)-1] += " --seed 1.." + strconv.Itoa(seeds)
	}
}

// measuredIn returns a row for each measured run of a result file, without seeds in its command.
func (t runTable) measuredIn(resultFile, set string) (rows [][]string, _ error) {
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
		row := []string{set, r.Measured.System, time.Duration(r.Measured.DelayNS).String(), strconv.FormatFloat(r.Measured.CPUUtilization, 'g', storedDigits, 64), run.Get("seed")}
		run.Seed = 1 // the default, which a command omits
		rows = append(rows, slices.Concat(row, t.values(r), []string{run.Command()}))
	}
	if rows == nil {
		return nil, errors.New("no measured run: want the results.json of scripts/measure")
	}
	return rows, nil
}
