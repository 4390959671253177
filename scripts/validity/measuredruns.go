package main

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/experiment/accuracy"
	"interleave/reports"
	"interleave/sim/spec"
)

// measuredFile has one row for each run on real servers. Predictions are not stored.
const measuredFile = "scripts/validity/measured/runs.csv"

var measuredHeader = []string{
	"set", "server", "delay", "cpu_utilization",
	"throughput", "throughput_half_width", "abort_ratio", "abort_ratio_half_width", "p99_s", "p99_half_width", "longest_gap_s", "calibrated_flags",
}

// measuredRun is a row of measuredFile.
type measuredRun struct {
	set, server string
	delay       time.Duration
	utilization float64
	sample      accuracy.Sample
	flags       string // of the simulated run that predicts it
}

func readMeasured(file string) ([]measuredRun, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil || len(rows) == 0 || !slices.Equal(rows[0], measuredHeader) {
		return nil, errors.Join(fmt.Errorf("%s: want CSV with the columns %s", file, strings.Join(measuredHeader, ",")), err)
	}
	var runs []measuredRun
	for i, row := range rows[1:] {
		r := measuredRun{set: row[0], server: row[1], flags: row[len(row)-1]}
		r.delay, err = time.ParseDuration(row[2])
		r.sample[accuracy.LongestGap].Half = math.NaN()
		for j, field := range r.numbers() {
			var bad error
			*field, bad = strconv.ParseFloat(row[3+j], 64)
			err = errors.Join(err, bad)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: row %d: %w", file, i+2, err)
		}
		runs = append(runs, r)
	}
	return runs, nil
}

// numbers returns the numeric fields in the order of their columns.
func (r *measuredRun) numbers() []*float64 {
	fields := []*float64{&r.utilization}
	for m := range accuracy.LongestGap {
		fields = append(fields, &r.sample[m].Mean, &r.sample[m].Half)
	}
	return append(fields, &r.sample[accuracy.LongestGap].Mean)
}

// importMeasured adds the measured runs in the result files of scripts/measure to a set in file.
func importMeasured(file, set string, resultFiles []string) error {
	if !slices.Contains(setNames, set) {
		return fmt.Errorf("import: %q is not allowed: want one of %s", set, strings.Join(setNames, ", "))
	}
	runs, err := readMeasured(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, name := range resultFiles {
		added, err := measuredIn(name, set)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		for _, r := range added {
			if slices.ContainsFunc(runs, func(old measuredRun) bool { return old.flags == r.flags }) {
				return fmt.Errorf("%s: %s already has the run %s", name, file, r.flags)
			}
			runs = append(runs, r)
		}
	}
	rows := [][]string{measuredHeader}
	for _, r := range runs {
		row := []string{r.set, r.server, r.delay.String()}
		for _, field := range r.numbers() {
			row = append(row, strconv.FormatFloat(*field, 'g', 5, 64))
		}
		rows = append(rows, append(row, r.flags))
	}
	var text strings.Builder
	if err := csv.NewWriter(&text).WriteAll(rows); err != nil {
		return err
	}
	return atomicfile.Write(file, atomicfile.OwnPart, text.String())
}

func measuredIn(resultFile, set string) (runs []measuredRun, _ error) {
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
		flags := strings.ReplaceAll(strings.TrimPrefix(run.Command(), "simulate run "), "'", "")
		runs = append(runs, measuredRun{set, r.Measured.System, time.Duration(r.Measured.DelayNS), r.Measured.CPUUtilization, accuracy.Of(r), flags})
	}
	if runs == nil {
		return nil, errors.New("no measured run: want the results.json of scripts/measure")
	}
	return runs, nil
}
