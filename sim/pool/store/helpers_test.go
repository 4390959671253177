package store

import (
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/outdir"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// build is the ID of the program under test. Its SHA-256, as sha256sum prints it, names its archive.
const (
	build        = "abc"
	sumOfABC     = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
	buildArchive = "previous/ba7816bf"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantError requires an error that contains want, or no error if want is empty.
func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got error %v, want %q", err, want)
	}
}

// wantNote requires that log has received want since the last call, or nothing if want is empty.
func wantNote(t *testing.T, log io.Writer, want string) {
	t.Helper()
	b := log.(*strings.Builder)
	if (b.Len() == 0) != (want == "") || !strings.Contains(b.String(), want) {
		t.Errorf("got note %q, want %q", b, want)
	}
	b.Reset()
}

// write creates files in dir, from pairs of name and text.
func write(t *testing.T, dir string, files ...string) {
	t.Helper()
	for file := range slices.Chunk(files, 2) {
		name := filepath.Join(dir, file[0])
		must(t, os.MkdirAll(filepath.Dir(name), 0o777))
		must(t, os.WriteFile(name, []byte(file[1]), 0o666))
	}
}

// wantFiles compares the files below dir/sub with a list, in which RUN stands for a run file. It leaves out archives and the record.
func wantFiles(t *testing.T, dir, sub, want string) {
	t.Helper()
	var got []string
	must(t, fs.WalkDir(os.DirFS(filepath.Join(dir, sub)), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
		case name == PreviousDir:
			return fs.SkipDir
		case strings.HasSuffix(name, RunSuffix):
			got = append(got, "RUN")
		case !d.IsDir() && name != outdir.RecordFile:
			got = append(got, name)
		}
		return err
	}))
	slices.Sort(got)
	if strings.Join(got, " ") != want {
		t.Errorf("%s has %v, want %s", sub, got, want)
	}
}

// newSweep returns a sweep of one configuration, changed by settings such as "seed=1,2".
func newSweep(t *testing.T, dir, settings string) *Sweep {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("protocol=2pl distribution=uniform " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		must(t, s.Set(name, value))
	}
	runs, err := s.Expand()
	must(t, err)
	return &Sweep{Dir: dir, Spec: s, Runs: runs, Log: &strings.Builder{}}
}

// resultOf stands in for a simulation.
func resultOf(t *testing.T, r *spec.Run) *result.Result {
	t.Helper()
	settings, err := json.Marshal(r)
	must(t, err)
	return &result.Result{Spec: settings, Version: sim.Version, Command: r.Command(), Digest: "d", Verdict: result.VerdictOK}
}

// execute saves the runs that the directory lacks, and requires that there were so many.
func execute(t *testing.T, s *Sweep, build string, want int) {
	t.Helper()
	stored, err := s.Resume(s.Runs, build)
	must(t, err)
	executed := 0
	for i, r := range stored {
		if r == nil {
			executed++
			must(t, Save(s.Path(&s.Runs[i]), build, atomicfile.OwnPart, resultOf(t, &s.Runs[i])))
		}
	}
	if executed != want {
		t.Errorf("executed %d runs, want %d", executed, want)
	}
}

// finished returns a sweep whose directory has its runs, the data, a figure and their checksums.
func finished(t *testing.T, settings string) *Sweep {
	t.Helper()
	s := newSweep(t, t.TempDir(), settings)
	execute(t, s, build, len(s.Runs))
	must(t, ReplaceAll(s.Dir, nil, withSums(map[string]string{SpecFile: s.Spec.YAML(), DataFile: "data", "figures/a.svg": "a"})))
	wantNote(t, s.Log, "")
	return s
}

func withSums(files map[string]string) map[string]string {
	files[SumsFile] = Checksums(files)
	return files
}

func resumeError(s *Sweep) error {
	_, err := s.Resume(s.Runs, build)
	return err
}

func wantText(t *testing.T, dir, name, want string) {
	t.Helper()
	if got, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(got) != want {
		t.Errorf("%s has %.200q, want %.200q (%v)", name, got, want, err)
	}
}
