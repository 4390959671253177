//go:build slow

package cli

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// readerLines has the command lines that read each entry of fileInputs. FILE stands for the file, and NEW for a path that
// does not exist yet.
var readerLines = map[string][]string{
	"report":    {"report FILE"},
	"compare":   {"compare FILE FILE"},
	"verify":    {"verify --parallel 1 FILE"},
	"check":     {"check FILE"},
	"lab":       {"lab FILE"},
	"calibrate": {"calibrate FILE"},
	// verify and measure read a spec as run does. They are left out because they execute it in other processes.
	"--spec": {
		"run --spec FILE", "explain --spec FILE", "nightly --dir NEW --spec FILE",
		"tune --seed 1 --vary backoff=2ms,3ms --spec FILE", "sensitivity --vary backoff=3ms --spec FILE",
	},
	"--link":  {"run --link FILE"},
	"--speed": nil, // It is read like --spec.
	// No command writes these files.
	"--sql": nil, "--schema": nil, "--file": nil, "--ycsb-file": nil,
}

// refusals are the errors for a file that a command has understood, but cannot use.
var refusals = []string{
	"measured on real servers",
	"clients: peak cannot be used with tune",
	"is unfinished: repeat the simulate measure command",
	"seed: auto is only for a comparison by simulate run",
	"mixes measurements with their predictions",
	"commit cannot be used with protocol foundationdb", // A CSV file lacks the version that ignored this setting.
	"want measurements, or the output of simulate",     // calibrate takes csv-wide, and says so for the other CSV formats.
}

var (
	ofProtocolFile = regexp.MustCompile(`\d/(protocols/|python-out|(canvas-)?grades/)`)
	needsCode      = regexp.MustCompile(`only the command line can name code to execute|"protocol" has 1 unknown protocol`)
)

func TestEveryStoredFileReachesEveryReader(t *testing.T) {
	for name, in := range fileInputs { // order: each is checked alone
		if _, listed := readerLines[name]; !listed && in.kinds != nil {
			t.Errorf("readerLines lacks %s", name)
		}
	}
	eachRelease(t, "results.json", func(t *testing.T, path string) { readTree(t, filepath.Dir(path)) })
}

// readTree passes the files and directories below root to their readers, and also the csv-wide of the results.
func readTree(t *testing.T, root string) {
	hasRun := false // One run file stands for all. The others are read with their directories.
	err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		if path == filepath.Join(root, "published") { // The release did not write its manual and examples.
			return fs.SkipDir
		}
		isRun := strings.HasSuffix(path, store.RunSuffix)
		if err != nil || isRun && hasRun {
			return err
		}
		hasRun = hasRun || isRun
		readEverywhere(t, path)
		if kind := kindAt(path); !isRun && (kind == resultsFile || kind == sweepDir) {
			readExport(t, "report", path, "--format", "csv-wide")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// withholdsAnswer reports whether a command has read results that are incomplete, or that end before their recovery.
func withholdsAnswer(code int, output string) bool {
	return code == exitInconclusive && (strings.Contains(output, "Incomplete: ") || strings.Contains(output, "(incomplete)") || strings.Contains(output, "No recovery: "))
}

// readExport passes the output of a command to its readers.
func readExport(t *testing.T, args ...string) {
	t.Run(strings.Join(args, " "), func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "export")
		out, errs, code := command(nil, "", args...)
		if code != exitOK && !withholdsAnswer(code, errs) {
			t.Fatalf("exit %d: %s", code, errs)
		}
		write(t, path, out)
		if readEverywhere(t, path) == 0 {
			t.Errorf("no command reads it: %.200s", fileText(t, path))
		}
	})
}

// readEverywhere passes a file to each command that accepts its kind, and returns the number of commands. Nothing is
// simulated: a command has accepted its input once it starts a run.
func readEverywhere(t *testing.T, path string) int {
	lines, argument := readersOf(t, path)
	for _, line := range lines {
		args := strings.Fields(line)
		for i, arg := range args {
			switch arg {
			case "FILE":
				args[i] = argument
			case "NEW":
				args[i] = filepath.Join(t.TempDir(), "new")
			}
		}
		var started atomic.Bool
		engine := func(context.Context, spec.Run, sim.Options) (*reports.Result, error) {
			started.Store(true)
			return nil, errors.New("not simulated")
		}
		out, errs, code := command(engine, "", args...)
		understood := slices.ContainsFunc(refusals, func(text string) bool { return strings.Contains(oneLine(out+errs), text) })
		// Nothing can repeat the runs of a protocol in a file without its code. TestReleasedProtocolFiles supplies that.
		understood = understood || ofProtocolFile.MatchString(t.Name()+" "+path) && needsCode.MatchString(oneLine(errs))
		if code != exitOK && !withholdsAnswer(code, out+errs) && !started.Load() && !understood {
			t.Errorf("%s: %s: exit %d: %.400s", path, line, code, oneLine(errs+out))
		}
	}
	return len(lines)
}

// readersOf returns the command lines that accept a file, and the argument by which they get it.
func readersOf(t *testing.T, path string) (lines []string, argument string) {
	kind := kindAt(path)
	switch kind {
	case linkFile:
		return []string{"run --link FILE", "tune --vary backoff=2ms,3ms --link FILE", "sensitivity --vary think=1ms --link FILE"}, oneLine(fileText(t, path))
	case nightlyDir:
		dir := t.TempDir()
		if err := os.CopyFS(dir, os.DirFS(path)); err != nil {
			t.Fatal(err)
		}
		return []string{"nightly --dir FILE --spec inputs/nightly.yaml", "nightly --dir FILE --accept reviewed"}, dir
	}
	for name, in := range fileInputs { // order: the commands are independent
		if slices.Contains(in.kinds, kind) {
			lines = append(lines, readerLines[name]...)
		}
	}
	return lines, path
}
