package cli

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/experiments/measure"
	"interleave/experiments/outfiles"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// storedMeasurement writes the directory of a measurement of two runs, of which so many have finished. fsync is the fitted
// time. Each measured throughput is 50, and far below its prediction.
func storedMeasurement(t *testing.T, finished int, fsync string) string {
	t.Helper()
	return storedMeasurementOf(t, "protocol: [2pl, occ]", finished, fsync)
}

func storedMeasurementOf(t *testing.T, twoRuns string, finished int, fsync string) string {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s := spec.New()
	must(s.Load("spec", []byte("{"+twoRuns+", distribution: uniform, clients: 2, replication: quorum, requests: 50, warmup: 10ms, figures: none}")))
	runs, err := s.Expand()
	must(err)
	build, err := buildID()
	must(err)
	m := store.Measurement{
		Sweep: store.Sweep{Dir: t.TempDir(), Spec: s, Runs: runs, Log: io.Discard}, Build: build, Commands: (&measure.Study{Runs: runs}).Commands(),
	}
	must(m.Resume(nil))
	request := s.YAML()
	must(s.Set("fsync", fsync))
	predictions, err := reports.ReadJSON(strings.NewReader(stdoutOf(t, "run", "--spec", saved(t, "spec.yaml", s.YAML()), "--format", "json")))
	must(err)
	for i, predicted := range predictions[:finished] {
		measured := *predicted
		measured.Measured, measured.Throughput = &result.Measurement{System: "servers"}, 50
		measured.Record = nil // It follows from the command.
		measured.Command, measured.Digest = m.Commands[i], "m"+predicted.Digest
		measured.Notes, measured.NoteDetails = nil, nil
		measured.AddNotes(finding.Note(finding.OtherPrograms, note.Args{}))
		must(m.Add(i, "fit", predicted, &measured))
	}
	files, err := outfiles.Measurement{Request: request, Calibrated: s, Results: m.Results()}.Files()
	must(err)
	must(store.ReplaceAll(m.Dir, nil, files))
	return m.Dir
}

func TestCommandsReadAMeasurement(t *testing.T) {
	first, second := storedMeasurement(t, 2, "1ms"), storedMeasurement(t, 2, "990us")
	wantOutput(t, "report "+first+" "+first+" --require throughput<60", exitOK, "occ measured", "< 60 in 2 runs")
	wantOutput(t, "report "+first+" "+second, exitOK, "mean of 2 measurements", "fsync 990 µs to 1.00 ms")
	wantOutput(t, "compare "+first+" "+second, exitInconclusive, "2 runs", "both simulate measure commands", "other programs took")
	wantOutput(t, "verify "+first, exitOK, "2 predictions reproduced", "identical contents", "measurements cannot be repeated")
}

func TestMeasuredSurgeHasAMeasuredBaseline(t *testing.T) {
	dir := storedMeasurementOf(t, "protocol: to, rate: 20, fault: [none, 'surge:clients@1s+100ms']", 2, "1ms")
	wantOutput(t, "verify "+dir, exitOK, "2 predictions reproduced")
	results, err := store.ReadMeasurement(dir)
	if err != nil {
		t.Fatal(err)
	}
	for side, r := range results[2:] {
		if lost := r.Availability.ThroughputLost; lost != nil && *lost != 1-r.Throughput/results[side].Throughput {
			t.Errorf("%s has lost %v of %v/s, at %v/s", r.Command, *lost, results[side].Throughput, r.Throughput)
		}
	}
}

func TestVerifyFindsDamageToAMeasurement(t *testing.T) {
	dir := storedMeasurement(t, 2, "1ms")
	files, _ := filepath.Glob(dir + "/*.*")
	for _, file := range withoutRecord(files) {
		text := fileText(t, file)
		write(t, file, strings.Replace(text, "1", "2", 1))
		wantOutput(t, "verify "+dir, exitFailed, filepath.Base(file)+" was changed")
		if filepath.Base(file) == store.ResultsFile {
			wantOutput(t, "report "+dir, exitBadInput, "was changed")
		}
		if err := os.Remove(file); err != nil {
			t.Fatal(err)
		}
		wantOutput(t, "verify "+dir, exitFailed, "is missing")
		write(t, file, text)
	}
}

func TestUnfinishedMeasurementNamesItsMissingRun(t *testing.T) {
	dir := storedMeasurement(t, 1, "1ms")
	wantOutput(t, "verify "+dir, exitBadInput, "is unfinished")
	former := t.TempDir() // Version 0.8 did not list the missing runs.
	for _, name := range []string{store.ResultsFile, store.CalibratedFile} {
		write(t, former+"/"+name, strings.Replace(fileText(t, dir+"/"+name), `"unmeasured"`, `"ignored"`, 1))
	}
	for _, path := range []string{dir, dir + "/results.json", former, former + "/results.json"} {
		wantOutput(t, "report "+path+" --require throughput>1", exitInconclusive, "missing: --protocol occ", "INCONCLUSIVE throughput > 1 in 1 of 2 runs")
	}
}
