package cli

import (
	"encoding/json"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/internal/testutil/platform"
	"interleave/reports/result/note"
	"interleave/sim/pool/store"
)

// renamedFlags changes a stored command as its reader does. The only other values that a reader may change are retired kinds
// of note.
var renamedFlags = strings.NewReplacer(" --machines ", " --nodes ", " --holds ", " --invariant ")

// wantValues checks that got has all values of the stored JSON whose paths begin with prefix.
func wantValues(t *testing.T, stored, got, prefix string) {
	t.Helper()
	have, checked := jsonValues(t, got), 0
	for path, want := range jsonValues(t, stored) { // order: each is checked alone
		if !strings.HasPrefix(path, prefix) {
			continue
		}
		checked++
		if path == ".runs[].command" {
			for i, command := range want {
				want[i] = renamedFlags.Replace(command.(string))
			}
		}
		if path == ".runs[].note_details[].kind" || path == ".findings[].kind" {
			for i, kind := range want {
				want[i] = string(note.Note{Kind: note.Kind(kind.(string))}.Upgraded().Kind)
			}
		}
		if !slices.Equal(have[path], want) {
			t.Errorf("%s: got %v, want %v", path, have[path], want)
		}
	}
	if checked == 0 {
		t.Errorf("nothing is stored under %s", prefix)
	}
}

// wantOutput checks a command's exit code, and that its output has each text.
func wantOutput(t *testing.T, line string, code int, texts ...string) {
	t.Helper()
	out, errs, got := command(shared, "", words(t, line)...)
	if got != code || slices.ContainsFunc(texts, func(text string) bool { return !platform.Contains(oneLine(out+errs), oneLine(text)) }) {
		t.Errorf("%s: exit %d, want %d and %q:\n%s%s", line, got, code, texts, out, errs)
	}
}

// Every file of results below root keeps its values when it is read and written, and every directory is reported with all
// its runs.
func checkResultsBelow(t *testing.T, root string) {
	files := 0
	err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		switch kind := kindAt(path); {
		case kind == resultsFile || strings.HasSuffix(path, store.RunSuffix):
			files++
			wantWholeFile(t, path)
		case kind == sweepDir, kind == measuredDir, kind == searchDir:
			wantWholeDirectory(t, path, kind)
		}
		return err
	})
	if err != nil || files == 0 {
		t.Fatalf("%d files of results in %s: %v", files, root, err)
	}
}

func wantWholeFile(t *testing.T, path string) {
	t.Helper()
	results, err := readResults(&environment{}, path)
	if err != nil {
		t.Fatal(err)
	}
	written, err := json.Marshal(map[string]any{"runs": results})
	if err != nil {
		t.Fatal(err)
	}
	failedBefore := t.Failed()
	if wantValues(t, fileText(t, path), string(written), ".runs[]"); t.Failed() && !failedBefore {
		t.Logf("the file is %s", path)
	}
}

func wantWholeDirectory(t *testing.T, dir string, kind *fileKind) {
	t.Helper()
	out, errs, code := command(nil, "", "report", dir, "--format", "json")
	incomplete := code == exitInconclusive && strings.Contains(out, `"kind": "incomplete"`)
	if code != exitOK && code != exitFailed && !incomplete || out == "" { // A stored run may have failed a check.
		t.Errorf("report %s: exit %d: %s", dir, code, errs)
		return
	}
	if kind == searchDir && len(store.KindsIn(dir)) > 0 { // Its report need not list the runs.
		return
	}
	reported := jsonValues(t, out)[".runs[].digest"]
	runs, _ := filepath.Glob(filepath.Join(dir, "*"+store.RunSuffix))
	for _, run := range runs {
		for _, digest := range jsonValues(t, fileText(t, run))[".runs[].digest"] {
			if !slices.Contains(reported, digest) {
				t.Errorf("the report lacks %s", run)
			}
		}
	}
}

func checkStoredResultFile(t *testing.T, path string) {
	wantValues(t, fileText(t, path), stdoutOf(t, "report", path, "--format", "json"), "")
	wantOutput(t, "compare --exact "+path+" "+path, exitOK, "identical to the baseline")
}

func checkStoredSpecs(t *testing.T, path string) {
	release, results := filepath.Dir(path), strings.NewReplacer("spec", "results", ".yaml", ".json").Replace(path)
	stored, got := fileText(t, results), stdoutOf(t, "run", "--spec", path, "--jobs", "1", "--format", "json")
	wantValues(t, stored, got, ".runs[].spec.")
	if release == "0.1.0" { // 0.2.0 changed the cost model
		return
	}
	then, now := jsonValues(t, stored), jsonValues(t, got)
	for i, protocol := range then[".runs[].spec.protocol"] {
		if changed := then[".runs[].digest"][i] != now[".runs[].digest"][i]; changed != wasCorrected(protocol.(string), path) {
			t.Errorf("%s: the digest has changed: %v", protocol, changed)
		}
	}
}

// wasCorrected reports whether a later release corrected a protocol's model, so that no version restores the
// digests of the runs of a stored spec.
func wasCorrected(protocol, path string) bool {
	release := filepath.Dir(path)
	hasZones := filepath.Base(path) == "spec-designs.yaml" && semver.Compare(release, "0.5.0") >= 0
	if hasZones && protocol != "cockroach" && protocol != "etcd" { // Procedures, coordinators and services ignored distance.
		return semver.Compare(release, "0.12.0") <= 0
	}
	switch protocol {
	case "janus": // A saturated replica fell behind.
		return release == "0.12.0"
	case "cockroach": // Reads waited behind queued writers.
		return semver.Compare(release, "0.5.0") <= 0
	case "calvin", "aria": // Stored procedures, their default since 0.5.0, paid cpu-op too often.
		return release == "0.5.0" || release == "0.6.0"
	default:
		return false
	}
}

// verifyProcedures verifies a directory with so many runs of stored procedures or of calvin. Up to 0.6.0, these paid cpu-op
// too often, so verify must find them intact and name their release.
func verifyProcedures(t *testing.T, dir string, runs int) {
	t.Helper()
	if release := filepath.Dir(dir); semver.Compare(release, "0.6.0") <= 0 {
		wantOutput(t, "verify "+dir, exitFailed, "needs Interleave "+release, "all files match their checksums", "gives other results in", "of "+plural(runs, "run"))
		return
	}
	wantOutput(t, "verify "+dir, exitOK, plural(runs, "run")+" reproduced")
}

func TestFixturesAreFromTheirReleases(t *testing.T) {
	eachRelease(t, "results.json", func(t *testing.T, path string) {
		results, err := readResults(&environment{}, path)
		if err != nil || results[0].Version != filepath.Dir(path) {
			t.Errorf("error %v, or the results are from another release", err)
		}
	})
}

// verifyOneRun verifies a sample with one run. From 0.3.0 to 0.8.0, a stopping rule that no longer exists chose the length of
// the run in the directory "out".
func verifyOneRun(t *testing.T, path string) {
	t.Helper()
	release, name, _ := strings.Cut(filepath.ToSlash(path), "/")
	if name == "out" && semver.Compare(release, "0.3.0") >= 0 && semver.Compare(release, "0.8.0") <= 0 {
		wantOutput(t, "verify "+path, exitFailed, "NOT VERIFIED "+path+" needs Interleave "+release, "no longer has these settings of the runs: stopping-rule v1")
		return
	}
	wantOutput(t, "verify "+path, exitOK, "1 run reproduced: identical events")
}

func checkStoredDirectory(t *testing.T, path string) {
	dir := filepath.Dir(path)
	out, errs, code := command(nil, "", "report", dir, "--format", "json")
	if code != exitOK || errs != "" {
		t.Fatalf("report: exit %d: %s", code, errs)
	}
	wantValues(t, fileText(t, path), out, ".runs[]")
	if filepath.Base(dir) == "out-sql" {
		verifyProcedures(t, dir, 1)
		return
	}
	verifyOneRun(t, dir)
}

// In the samples since 0.8.0, some requests starve, so that their metrics of starvation are read too.
func checkStoredContendedRuns(t *testing.T, path string) {
	release := filepath.Dir(path)
	nights, _ := filepath.Glob(release + "/nightly/nights/*/results.json")
	for _, stored := range []string{release + "/out", release + "/results.json", slices.Max(nights)} {
		if starved := jsonValues(t, stdoutOf(t, "report", stored, "--format", "json"))[".runs[].starved_count"]; starved[0] == 0.0 {
			t.Errorf("%s: no request starved", stored)
		}
		verifyOneRun(t, stored)
	}
}

// Each file of simulate measure --out opens with the command that reads it.
func checkStoredMeasurement(t *testing.T, dir string) {
	results, table, fitted := dir+"/"+store.ResultsFile, dir+"/"+store.TableFile, dir+"/"+store.CalibratedFile
	stored := fileText(t, results)
	wantValues(t, stored, stdoutOf(t, "report", results, "--format", "json"), "")
	wantOutput(t, "report "+results+" --html "+filepath.Join(t.TempDir(), "report.html"), exitOK, "2pl measured", "predicted")
	wantOutput(t, "compare --exact "+results+" "+results, exitOK, "identical to the baseline")
	wantOutput(t, "report "+dir+" --require throughput>1", exitOK, "2pl measured", "predicted", "in 1 run")
	wantOutput(t, "compare --exact "+dir+" "+results, exitOK, "identical to the baseline")
	for _, path := range []string{dir, results} {
		wantOutput(t, "verify "+path, exitOK, "1 prediction reproduced", "measurements cannot be repeated")
	}
	wantOutput(t, "calibrate "+table+" --spec "+fitted, exitOK, "Predicted 1 row")

	// The fitted spec repeats the prediction.
	again := jsonValues(t, stdoutOf(t, "run", "--spec", fitted, "--format", "json"))[".runs[].digest"]
	if digests := jsonValues(t, stored)[".runs[].digest"]; len(again) != 1 || !slices.Contains(digests, again[0]) {
		t.Errorf("%s gives the digests %v, want one of %v", fitted, again, digests)
	}
}

// Since 0.9.0, a measurement has slices and checksums, and one that was interrupted names the runs that it lacks.
func checkStoredMeasurementProcedure(t *testing.T, unfinished string) {
	finished := filepath.Dir(unfinished) + "/measure"
	if windows := jsonValues(t, stdoutOf(t, "report", finished, "--format", "json"))[".runs[].measured.procedure.slices[].window_ns"]; len(windows) != 4 {
		t.Errorf("the slices have the windows %v, want four", windows)
	}
	wantOutput(t, "verify "+finished, exitOK, "1 prediction reproduced", "all stored files match their checksums")

	reported, _, _ := command(nil, "", "report", unfinished, "--format", "json")
	wantValues(t, fileText(t, unfinished+"/"+store.ResultsFile), reported, "")
	wantOutput(t, "report "+unfinished+" --require goodput>=0", exitInconclusive, "missing:", "--seed 2", "in 1 of 2 runs")
	wantOutput(t, "verify "+unfinished, exitBadInput, "is unfinished")
}

func checkStoredSurgesAndDeadlines(t *testing.T, path string) {
	stored, again := fileText(t, path), stdoutOf(t, "run", "--spec", filepath.Dir(path)+"/spec-surge.yaml", "--format", "json")
	for _, field := range []string{"goodput", "misses.", "availability.backlog.", "over_time.backlog"} {
		wantValues(t, stored, again, ".runs[]."+field)
	}
	wantOutput(t, "verify "+path, exitOK, "2 runs reproduced: identical events")
}

func checkStoredConditionalSettings(t *testing.T, path string) {
	results := filepath.Dir(path) + "/results-conditional.json"
	wantValues(t, fileText(t, results), stdoutOf(t, "run", "--spec", path, "--format", "json"), ".runs[].conditional_settings")
	wantOutput(t, "verify "+results, exitOK, "2 runs reproduced: identical events")
}

// 0.10.0 stored one run for both values of a parameter without effect.
func TestStoredSweepWithMergedRuns(t *testing.T) {
	enterReleases(t, "0.10.0")
	wantOutput(t, "verify 0.10.0/idle-sweep", exitOK, "3 runs reproduced: identical events")
	stored, errs, _ := command(nil, "", "report", "0.10.0/idle-sweep", "--format", "json")
	then := jsonValues(t, stored)[".runs[].digest"]
	now := jsonValues(t, stdoutOf(t, "run", "--spec", "0.10.0/idle-sweep/spec.yaml", "--format", "json"))[".runs[].digest"]
	if errs != "" || len(then) != 3 || len(now) != 4 || slices.ContainsFunc(now, func(digest any) bool { return !slices.Contains(then, digest) }) {
		t.Errorf("the spec gives the digests %v, want the stored %v with one repeated, and no note: %s", now, then, errs)
	}
}

func checkStoredSweepOverSeeds(t *testing.T, dir string) {
	wantOutput(t, "verify "+dir, exitOK, "runs reproduced: identical events")
}

func checkStoredSweepOfChangedSettings(t *testing.T, dir string) {
	verifyProcedures(t, dir, 2)
}

// 0.4.0 ignored a setting of one run that is now refused.
func TestStoredRunsThatAreNowRefused(t *testing.T) {
	eachRelease(t, "refused-later", func(t *testing.T, path string) {
		wantOutput(t, "verify "+path, exitFailed, "needs Interleave 0.4.0", "other results in 1 of 2 runs, under foundationdb") // It wrote no pages.
	})
}

func checkStoredPeaks(t *testing.T, dir string) {
	wantValues(t, fileText(t, filepath.Dir(dir)+"/results-peaks.json"), stdoutOf(t, "report", dir, "--format", "json"), ".runs[].peak")
	wantOutput(t, "verify --parallel 1 "+dir, exitOK, "1 run reproduced")
}

func TestStoredHistories(t *testing.T) {
	eachRelease(t, "*.jsonl", func(t *testing.T, path string) {
		want, code := fileText(t, strings.TrimSuffix(path, "jsonl")+"txt"), exitOK
		if text := oneLine(want); strings.Contains(text, "NOT KEPT") || strings.Contains(text, "FAILED") {
			code = exitFailed
		}
		out, errs, got := command(nil, "", "check", "--level", "serializable", path)
		if got != code || checkFacts(t, out) != checkFacts(t, want) {
			t.Errorf("exit %d: %s%s\nwant exit %d and the facts of:\n%s", got, errs, out, code, want)
		}
	})
}

func checkStoredLink(t *testing.T, path string) {
	release, link := filepath.Dir(path), oneLine(fileText(t, path))
	if semver.Compare(release, "0.9.0") >= 0 {
		wantOutput(t, "run --link "+link, exitOK, "results match the link")
		return
	}
	// These links give no lengths, and the current stopping rule ends their runs elsewhere.
	wantOutput(t, "run --link "+link, exitOK, "ignoring former rules", "stopping-rule=v1", `results differ from the link, which is from version "`+release)
	if release == "0.2.0" { // That release did not extend its runs.
		wantOutput(t, "run --link "+strings.Replace(link, "#", "#extend=none&", 1), exitOK, "results match the link")
	}
}

func TestStoredLabs(t *testing.T) {
	eachRelease(t, "lab", func(t *testing.T, path string) {
		wantValues(t, fileText(t, path+".json"), stdoutOf(t, "lab", path, "--format", "json"), "")
	})
}

func TestReportsOfFormerResults(t *testing.T) {
	enterReleases(t, "0.1.0", "0.2.0")
	wantOutput(t, "report 0.1.0/results.json 0.2.0/results.json", exitOK, "this report mixes builds")
	wantOutput(t, "report 0.2.0/out", exitOK, "than 10 attempts") // starvation as 0.2.0 defined it
}
