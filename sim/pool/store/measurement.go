package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// Files of a measurement, beside those of any sweep.
const (
	ResultsFile    = "results.json"    // all results so far, and the commands of the missing ones
	TableFile      = "measured.csv"    // the input of simulate calibrate
	CalibratedFile = "calibrated.yaml" // the spec of the predictions
	FitFile        = "measurement-fit.json"
)

// Measurement is a sweep of measured runs. The file of a run also has its prediction, and is named after the run that
// was asked for, which does not depend on the fit. Without a Dir, it keeps the results only in memory.
//
// Invariant: all runs of a directory were predicted with its FitFile.
type Measurement struct {
	Sweep
	Build    string
	Commands []string // the command of each of Runs
	// Pairs has, for each of Runs, its prediction and its measurement, or nil.
	Pairs [][]*result.Result
}

func isPair(runs []*result.Result) bool {
	return len(runs) == 2 && runs[0].Measured == nil && runs[1].Measured != nil
}

// Resume sets Pairs to the stored results. If there are any, it decodes the stored fit into fit.
func (m *Measurement) Resume(fit any) (err error) {
	m.measured = true
	m.Pairs = make([][]*result.Result, len(m.Runs))
	if m.Dir == "" {
		return nil
	}
	if err := m.open(m.Build); err != nil {
		return err
	}
	for i := range m.Runs {
		if m.Pairs[i], err = m.load(&m.Runs[i], m.Commands[i], m.Build); err != nil {
			return err
		}
	}
	remaining := len(m.Missing())
	if remaining > 0 {
		if err := cmp.Or(m.rejectForeignRuns(), m.checkClosed()); err != nil {
			return err
		}
	}
	if remaining < len(m.Runs) {
		if err := ReadFit(m.Dir, fit); err != nil {
			return exit.Badf("out: cannot resume: %w: restore that file, or use another directory", err)
		}
	}
	m.noteResuming(len(m.Runs), remaining)
	if remaining == 0 && m.hasOtherRuns() { // The command only prints some of the runs.
		return nil
	}
	return m.preserveOrphans()
}

func (m *Measurement) hasOtherRuns() bool {
	_, others, _ := SplitRuns(m.Dir, m.Runs)
	return others != nil
}

// preserveOrphans copies ResultsFile to PreviousDir if it has the last intact copy of a measurement, whose run file was
// damaged or deleted.
func (m *Measurement) preserveOrphans() error {
	name := filepath.Join(m.Dir, ResultsFile)
	text, err := ReadBytes(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return exit.Badf("out: %w", err)
	}
	kept := map[string]bool{}
	for _, r := range slices.Concat(m.Pairs...) {
		kept[r.Digest] = true
	}
	listed, err := result.ReadJSON(bytes.NewReader(text))
	if err == nil && !slices.ContainsFunc(listed, func(r *result.Result) bool { return !kept[r.Digest] }) {
		return nil
	}
	d := outdir.Open(m.Dir, m.Log)
	defer d.Close()
	to, err := archive(d, "replaced", []string{ResultsFile})
	if err != nil {
		return exit.Badf("out: cannot preserve %s: %w", ResultsFile, atomicfile.WithAdvice(err, "want another directory"))
	}
	fmt.Fprintf(m.Log, "simulate: note: backed up %s to %s, because it has measurements without an intact run file\n", ResultsFile, to)
	return d.Write(map[string]string{ResultsFile: string(text)}) // The directory stays readable if the command fails.
}

// Missing returns the indexes of the runs without a result.
func (m *Measurement) Missing() (indexes []int) {
	for i, pair := range m.Pairs {
		if pair == nil {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// Add records the result of a run, and saves it. The fit is saved with the first result.
func (m *Measurement) Add(i int, fit any, predicted, measured *result.Result) error {
	isFirst := len(m.Missing()) == len(m.Runs)
	m.Pairs[i] = []*result.Result{predicted, measured}
	if m.Dir == "" {
		return nil
	}
	var fitErr error // It must not keep the measurement from being saved.
	if isFirst {
		fitErr = m.saveFit(fit)
	}
	return cmp.Or(Save(m.Path(&m.Runs[i]), m.Build, atomicfile.OwnPart, predicted, measured), fitErr)
}

// Results returns each prediction that has been measured, followed by its measurement. They know which runs are missing.
func (m *Measurement) Results() []*result.Result {
	var unmeasured []string
	for _, i := range m.Missing() {
		unmeasured = append(unmeasured, m.Commands[i])
	}
	results := slices.Concat(m.Pairs...)
	for _, r := range results {
		r.SetMissing(unmeasured)
	}
	return runset.Align(results)
}

// IsMeasurement reports whether dir is the --out directory of simulate measure.
func IsMeasurement(dir string) bool {
	if Exists(dir, FitFile) {
		return true
	}
	if _, runs, _ := SplitRuns(dir, nil); runs != nil {
		r, _, err := ReadRun(filepath.Join(dir, runs[0]))
		return err == nil && r.Measured != nil
	}
	return LayoutOf(dir).ResultsOnly
}

// Unmeasured returns the commands of the runs that the measurement at path lacks, given its results.
func Unmeasured(path string, results []*result.Result) []string {
	if filepath.Base(path) == ResultsFile {
		path = filepath.Dir(path)
	}
	if LayoutOf(path).ResultsOnly { // Only the spec of its predictions shows what was planned.
		return Missing([]string{path}, results)
	}
	return results[0].Missing()
}

// ReadMeasurement returns the results in the directory of a measurement, which need not have finished.
func ReadMeasurement(dir string) ([]*result.Result, error) {
	name := filepath.Join(dir, ResultsFile)
	text, err := ReadBytes(name)
	if err != nil {
		return nil, err
	}
	if contradictsChecksum(dir, ResultsFile, text) {
		return nil, fmt.Errorf("%s %w", name, ErrDamaged)
	}
	results, err := result.ReadJSON(bytes.NewReader(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return results, nil
}

// contradictsChecksum reports whether dir has another checksum for a text file, whatever its encoding and line endings.
func contradictsChecksum(dir, name string, text []byte) bool {
	sums, _ := ReadText(filepath.Join(dir, SumsFile))                // Version 0.8 wrote none.
	decoded, _ := io.ReadAll(input.NewReader(bytes.NewReader(text))) // After an error, the checksum differs.
	line := Checksums(map[string]string{name: strings.TrimRight(string(decoded), "\n") + "\n"})
	return strings.Contains(string(sums), "  "+name+"\n") && !strings.Contains(string(sums), line)
}
