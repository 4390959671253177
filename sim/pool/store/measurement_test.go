package store

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"interleave/reports/result"
)

// newMeasurement is like newSweep.
func newMeasurement(t *testing.T, dir, settings string) *Measurement {
	m := &Measurement{Sweep: *newSweep(t, dir, settings), Build: build}
	for i := range m.Runs {
		m.Commands = append(m.Commands, m.Runs[i].CommandStating("simulate measure"))
	}
	return m
}

// measureNext resumes m, measures its first missing run, and returns the fit that it used.
func measureNext(t *testing.T, m *Measurement, fit string) string {
	t.Helper()
	must(t, m.Resume(&fit))
	i := m.Missing()[0]
	predicted, measured := resultOf(t, &m.Runs[i]), resultOf(t, &m.Runs[i])
	measured.Measured = &result.Measurement{}
	measured.Command, measured.Digest = m.Commands[i], fmt.Sprint(fit, i)
	must(t, m.Add(i, fit, predicted, measured))
	text, err := json.Marshal(result.File{Runs: m.Results()})
	must(t, err)
	must(t, ReplaceAll(m.Dir, nil, withSums(map[string]string{SpecFile: m.Spec.YAML(), ResultsFile: string(text) + "\n", CalibratedFile: fit})))
	return fit
}

func TestMeasurementResumesWithItsFit(t *testing.T) {
	m := newMeasurement(t, t.TempDir(), "clients=1,2")
	measureNext(t, m, "first")
	if got := m.Results()[0].Missing(); !slices.Equal(got, m.Commands[1:]) {
		t.Errorf("unmeasured: %v", got)
	}
	if fit := measureNext(t, m, "second"); fit != "first" || m.Missing() != nil || Exists(m.Dir, PreviousDir) {
		t.Errorf("resumed with the %s fit, and lacks %v", fit, m.Missing())
	}
	wantNote(t, m.Log, "1 of 2 runs stored")
	wantError(t, newMeasurement(t, m.Dir, "clients=3").Resume(nil), "outside this sweep")

	write(t, m.Dir, FitFile, "{}")
	wantError(t, m.Resume(nil), FitFile+" was changed")
	later, err := encodeSealed(fitFile{build, blankSum, fitVersion + 1, nil})
	must(t, err)
	write(t, m.Dir, FitFile, string(later))
	wantError(t, m.Resume(nil), "format version 2")
}

func TestNoMeasurementIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		change         func(*Measurement)
		archive, files string
	}{
		"other build": {func(m *Measurement) { m.Build = "other" }, buildArchive, "RUN SHA256SUMS calibrated.yaml measurement-fit.json results.json spec.yaml"},
		"deleted run": {func(m *Measurement) { must(t, os.Remove(m.Path(&m.Runs[0]))) }, "previous/replaced", "results.json spec.yaml"},
		"damaged run": {func(m *Measurement) { write(t, m.Dir, FileName(&m.Runs[0]), "x") }, "previous/replaced", "results.json spec.yaml"},
	} {
		m := newMeasurement(t, t.TempDir(), "")
		measureNext(t, m, "first")
		c.change(m)
		measureNext(t, m, "second")
		wantFiles(t, m.Dir, c.archive, c.files)
		if kept, err := ReadMeasurement(filepath.Join(m.Dir, c.archive)); err != nil || kept[1].Digest != "first0" {
			t.Errorf("%s: the first measurement is lost: %v", name, err)
		}
	}
}

func TestMeasurementsAndSimulationsDoNotShareADirectory(t *testing.T) {
	wantError(t, newMeasurement(t, finished(t, "").Dir, "").Resume(nil), "contains simulated runs")
	m := newMeasurement(t, t.TempDir(), "")
	measureNext(t, m, "first")
	for _, name := range []string{SumsFile, FitFile, FileName(&m.Runs[0])} { // What remains is the format of version 0.8.
		must(t, os.Remove(filepath.Join(m.Dir, name)))
		wantError(t, resumeError(newSweep(t, m.Dir, "")), "contains a measurement")
	}
	wantError(t, m.Resume(nil), "cannot be resumed")
}
