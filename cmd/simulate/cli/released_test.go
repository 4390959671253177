package cli

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/sim"
)

// unpackedFixtures returns a copy of the fixtures directory in which the archives of searches are unpacked.
var unpackedFixtures = sync.OnceValues(func() (string, error) {
	dir := filepath.Join(os.Getenv(sharedRunsVariable), "fixtures")
	err := os.CopyFS(dir, os.DirFS("fixtures"))
	archives, _ := filepath.Glob("fixtures/*/searches.tar.gz")
	for _, archive := range archives {
		err = errors.Join(err, extract(archive, filepath.Join(dir, filepath.Base(filepath.Dir(archive)))))
	}
	return dir, err
})

func extract(archive, dir string) error {
	file, err := os.Open(archive)
	if err != nil {
		return err
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		return err
	}
	for entries := tar.NewReader(unzipped); ; {
		h, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		if h.Typeflag != tar.TypeReg {
			continue
		}
		path := filepath.Join(dir, h.Name)
		text, err := io.ReadAll(entries)
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, text, 0o666)); err != nil {
			return err
		}
	}
}

// eachRelease runs test in the unpacked fixtures, for every release that has the named fixture. The default suite
// takes only the oldest and the newest of those.
// The releases themselves wrote these files: see fixtures/regenerate.
func eachRelease(t *testing.T, pattern string, test func(t *testing.T, path string)) {
	dir, err := unpackedFixtures()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	paths, _ := filepath.Glob("[0-9]*/" + pattern)
	if len(paths) == 0 {
		t.Fatalf("no release has %s", pattern)
	}
	releaseOf := func(path string) string { return strings.Split(filepath.ToSlash(path), "/")[0] }
	oldest, newest := releaseOf(paths[0]), releaseOf(paths[len(paths)-1])
	for _, path := range paths {
		if release := releaseOf(path); release == oldest || release == newest || suite.Choose(t, false, true) {
			path := filepath.ToSlash(path) // as in the commands that wrote the fixtures
			t.Run(path, func(t *testing.T) { test(t, path) })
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

// Commands, flags, choices and parameters. A deprecated one may be hidden, but must be accepted.
func TestReleasedCommandLine(t *testing.T) {
	// All completions use one root command, because cobra never frees those that have registered theirs.
	var out strings.Builder
	root := newRootCommand(&environment{out: &out})
	root.SetErr(io.Discard)
	registerCompletions(root)
	offered := map[string]string{} // completions, by the line typed so far
	eachRelease(t, "command-line.txt", func(t *testing.T, path string) {
		for _, line := range splitLines(fileText(t, path)) {
			row := strings.Split(line, ",")
			args := strings.Fields(row[0])[1:]
			c, _, err := root.Find(args)
			if err != nil {
				t.Fatalf("%s: %v", row[0], err)
			}
			c.InitDefaultHelpFlag()
			for _, word := range row[1:] {
				if flag, ok := strings.CutPrefix(word, "--"); ok {
					if c.Flags().Lookup(flag) == nil {
						t.Errorf("%s: flag %s was removed", row[0], word)
					}
					continue
				}
				typed := word[:strings.Index(word[:len(word)-1], "=")+1]
				typedLine := row[0] + " " + typed
				if offered[typedLine] == "" {
					out.Reset()
					root.SetArgs(slices.Concat([]string{"__completeNoDesc"}, args, []string{typed}))
					if err := root.Execute(); err != nil {
						t.Fatalf("%s: %v", typedLine, err)
					}
					offered[typedLine] = "\n" + out.String()
				}
				if strings.Contains(offered[typedLine], "\n"+word+"\n") {
					continue
				}
				if _, errs, code := command(nil, "", slices.Concat(args, []string{word, "--print-spec"})...); code != exitOK {
					t.Errorf("%s: %s was removed: %s", row[0], word, errs)
				}
			}
		}
	})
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
		if head := splitLines(fresh)[0]; head != want[0] {
			t.Errorf("columns: %s, want %s", head, want[0])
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
