package cli

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/released"
	"interleave/sim"
	"interleave/sim/pool/store"
)

// enterReleases changes to a directory like the one in which the releases were recorded: it has "inputs", and the files of
// each given release under its version. The tests share this directory, and must not change its files.
func enterReleases(t *testing.T, versions ...string) {
	t.Helper()
	dir := filepath.Join(os.Getenv(sharedRunsVariable), "releases")
	unpack := func(name string, files fs.FS) {
		// This needs no lock, because a test that changes its directory cannot be parallel.
		_, err := os.Stat(filepath.Join(dir, name))
		if errors.Is(err, fs.ErrNotExist) {
			err = os.CopyFS(filepath.Join(dir, name), files)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	unpack("inputs", released.Inputs(t))
	for _, version := range versions {
		unpack(version, released.Files(t, version))
	}
	t.Chdir(dir)
}

// eachRelease runs test in the directory of enterReleases, for every file of a release that matches the pattern.
func eachRelease(t *testing.T, pattern string, test func(t *testing.T, path string)) {
	inReleases(t, released.Versions(t), pattern, test)
}

// inReleases is eachRelease for the given releases. The pattern "." matches the directory of a release.
func inReleases(t *testing.T, versions []string, pattern string, test func(t *testing.T, path string)) {
	enterReleases(t, versions...)
	var paths []string
	for _, version := range versions {
		matches, _ := filepath.Glob(filepath.Join(version, pattern))
		paths = append(paths, matches...)
	}
	if len(paths) == 0 {
		t.Fatalf("none of the releases %s has %s", versions, pattern)
	}
	for _, path := range paths {
		path := filepath.ToSlash(path) // as in the commands that wrote the files
		t.Run(path, func(t *testing.T) { test(t, path) })
	}
}

// storedFormats has the checks that take too long to run on every release by default. TestEveryRelease, which is slow,
// runs them on all.
var storedFormats = []struct {
	pattern string
	check   func(t *testing.T, path string)
	// sample lists the releases that the default tests check. It may be empty.
	sample string
}{
	{".", checkResultsBelow, "0.1.0 0.2.0 0.3.0 0.4.0"},
	{".", checkStoredSearches, "0.4.0 0.6.0"},
	{"results*.json", checkStoredResultFile, "0.1.0 0.11.0"},
	{"results.csv", checkReleasedCSV, "0.1.0 0.11.0"},
	{"spec*.yaml", checkStoredSpecs, "0.1.0 0.4.0"},
	{"out*/*" + store.RunSuffix, checkStoredDirectory, "0.2.0 0.8.0"},
	{"measure", checkStoredContendedRuns, ""},
	{"measure", checkStoredMeasurement, "0.8.0"},
	{"unfinished-measurement", checkStoredMeasurementProcedure, "0.9.0"},
	{"results-surge.json", checkStoredSurgesAndDeadlines, "0.9.0"},
	{"spec-conditional.yaml", checkStoredConditionalSettings, "0.8.0"},
	{"two-seeds", checkStoredSweepOverSeeds, ""},
	{"both-logics", checkStoredSweepOfChangedSettings, "0.4.0"},
	{"peaks", checkStoredPeaks, "0.6.0"},
	{"link.txt", checkStoredLink, "0.2.0 0.11.0"},
	{"results-phases.json", checkStoredPhases, "0.11.0"},
	{"automatic-seeds", checkStoredAutomaticSeeds, ""},
	{"results-rows.json", checkStoredRows, "0.12.0"},
	{"spec-designs.yaml", checkComparisonWithItsRelease, "0.4.0"},
	{"tune.json", checkStoredTuning, "0.3.0"},
	{"*/*-request.json", checkStoredSearchIsVerified, "0.11.0"},
	{"tune", checkRepeatedSearch, "0.3.0"},
	{"sensitivity", checkRepeatedSearch, ""},
	{"limits", checkRepeatedSearch, "0.6.0"},
	{"calibration", checkRepeatedSearch, ""},
	{"tune.link", checkStoredExperimentLink, "0.11.0"},
	{"sensitivity.link", checkStoredExperimentLink, ""},
}

func TestSampleOfReleases(t *testing.T) {
	for _, f := range storedFormats {
		if f.sample != "" {
			t.Run(f.pattern, func(t *testing.T) { inReleases(t, strings.Fields(f.sample), f.pattern, f.check) })
		}
	}
}

func fileText(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func splitLines(text string) []string { return strings.Split(strings.TrimSpace(text), "\n") }

// stdoutOf runs a command that must succeed.
func stdoutOf(t *testing.T, args ...string) string {
	t.Helper()
	out, errs, code := command(sim.Run, "", args...)
	if code != exitOK {
		t.Fatalf("%s: exit %d: %s%s", args, code, out, errs)
	}
	return out
}

// jsonValues returns the scalars of a document by path, such as .runs[].latency.p99_ns.
func jsonValues(t *testing.T, text string) map[string][]any {
	t.Helper()
	var doc any
	if err := json.Unmarshal([]byte(text), &doc); err != nil {
		t.Fatalf("%v: %.200s", err, text)
	}
	values := map[string][]any{}
	var walk func(path string, v any)
	walk = func(path string, v any) {
		switch v := v.(type) {
		case map[string]any:
			for name, member := range v { // order: into a map
				walk(path+"."+name, member)
			}
		case []any:
			for _, element := range v {
				walk(path+"[]", element)
			}
		default:
			values[path] = append(values[path], v)
		}
	}
	walk("", doc)
	return values
}

// Stored results give the CSV that their release gave, and new runs have its columns and metrics.
func checkReleasedCSV(t *testing.T, path string) {
	release, want, format := filepath.Dir(path), splitLines(fileText(t, path)), "csv"
	if release == "0.1.0" {
		format = "csv-wide"
	}
	stored := splitLines(stdoutOf(t, "report", release+"/results.json", "--format", format))
	fresh := stdoutOf(t, "run", "--spec", release+"/spec.yaml", "--jobs", "1", "--format", format)
	if format == "csv-wide" { // The columns after the outcome are new, and have no commas in their cells.
		further := func(head string) int {
			_, after, _ := strings.Cut(head, ",outcome")
			return strings.Count(after, ",")
		}
		withoutLast := func(row string, n int) string {
			cells := strings.Split(row, ",")
			return strings.Join(cells[:len(cells)-n], ",")
		}
		n := further(stored[0])
		for i, row := range stored {
			stored[i] = withoutLast(row, n)
		}
		head := splitLines(fresh)[0]
		fresh = withoutLast(head, further(head)) + "\n"
	}
	withoutOutcome := func(row string) string { return row[:strings.LastIndex(row, ",")] }
	if strings.HasSuffix(want[0], ",outcome") {
		if !slices.Equal(stored, want) {
			t.Errorf("the report differs from %s", path)
		}
		for i, row := range want {
			want[i] = withoutOutcome(row)
		}
	}
	if head := splitLines(fresh)[0]; head != want[0]+",outcome" {
		t.Errorf("columns: %s, want %s", head, want[0])
	}
	for i, row := range stored {
		stored[i] = withoutOutcome(row)
	}
	for _, row := range want {
		if !slices.Contains(stored, row) {
			t.Errorf("report lacks the row %s", row)
		}
		cells := strings.Split(row, ",")
		if metric := strings.Join(cells[:len(cells)-2], ","); format == "csv" && !strings.Contains(fresh, metric+",") {
			t.Errorf("metric was removed: %s", metric)
		}
	}
}
