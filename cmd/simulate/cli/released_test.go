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
	"interleave/internal/testutil/suite"
	"interleave/sim"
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

// eachRelease runs test in the directory of enterReleases, for every file of a release that matches the pattern. The
// default suite takes only the oldest and the newest of the releases that have such a file.
func eachRelease(t *testing.T, pattern string, test func(t *testing.T, path string)) {
	versions := released.Versions(t)
	enterReleases(t, versions...)
	var matches [][]string // by release
	for _, version := range versions {
		if paths, _ := filepath.Glob(version + "/" + pattern); len(paths) > 0 {
			matches = append(matches, paths)
		}
	}
	if len(matches) == 0 {
		t.Fatalf("no release has %s", pattern)
	}
	if len(matches) > 2 {
		matches = suite.ChooseReleases(t, [][]string{matches[0], matches[len(matches)-1]}, matches)
	}
	for _, path := range slices.Concat(matches...) {
		path := filepath.ToSlash(path) // as in the commands that wrote the files
		t.Run(path, func(t *testing.T) { test(t, path) })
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
func TestReleasedCSV(t *testing.T) {
	eachRelease(t, "results.csv", func(t *testing.T, path string) {
		release, want, format := filepath.Dir(path), splitLines(fileText(t, path)), "csv"
		if release == "0.1.0" {
			format = "csv-wide"
		}
		stored := splitLines(stdoutOf(t, "report", release+"/results.json", "--format", format))
		fresh := stdoutOf(t, "run", "--spec", release+"/spec.yaml", "--jobs", "1", "--format", format)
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
	})
}
