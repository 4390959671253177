package store

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
)

// Kind names the files that one kind of search stores beside its runs. The names of different kinds differ, so a
// directory can hold one search of each kind.
type Kind struct {
	Name    string
	RunsDir string // the subdirectory of the runs, or "" for the directory itself
}

// The kinds of search.
var (
	Limits      = Kind{Name: "limits"}
	Tuning      = Kind{Name: "tuning"}
	Sensitivity = Kind{Name: "sensitivity"}
	Calibration = Kind{Name: "calibration", RunsDir: "runs"}
)

// RequestFile names the file with the settings and options of the last search that finished.
func (k Kind) RequestFile() string { return k.Name + "-request.json" }

// PendingFile names the file with the request of a search that has begun, but not finished.
func (k Kind) PendingFile() string { return k.Name + "-unfinished.json" }

// ReportFile names the file with the report as JSON.
func (k Kind) ReportFile() string { return k.Name + ".json" }

// SumsFile names the file with the checksums of the request, of the files derived from the results and of the runs.
func (k Kind) SumsFile() string { return k.Name + ".sha256" }

// Files returns all files of a finished search except its runs, whose checksums are runSums.
func (k Kind) Files(request string, derived map[string]string, runSums string) map[string]string {
	files := maps.Clone(derived)
	files[k.RequestFile()] = request
	files[k.SumsFile()] = Checksums(files) + runSums
	return files
}

// KindsIn returns the kinds of the searches that have begun or finished in dir.
func KindsIn(dir string) []Kind {
	return slices.DeleteFunc([]Kind{Limits, Tuning, Sensitivity, Calibration}, func(k Kind) bool {
		return !Exists(dir, k.RequestFile()) && !Exists(dir, k.PendingFile()) && !Exists(dir, k.SumsFile())
	})
}

// Artifact is the record of a search in its --out directory.
//
// Until the search finishes, it adds only runs and its PendingFile, so the files of an earlier search stay usable.
// Finish then moves those to a subdirectory. The runs stay, because any search can reuse them.
type Artifact struct {
	Kind
	Dir     string
	Request string
	Log     io.Writer // receives notes
}

// begin marks the directory as unfinished, unless this search has finished there before.
func (a *Artifact) begin() error {
	if a.hasRequest(a.PendingFile()) || a.hasRequest(a.RequestFile()) && Exists(a.Dir, a.SumsFile()) {
		return nil
	}
	if err := outdir.Write(a.Dir, a.Log, a.pending()); err != nil {
		return exit.Badf("out: %w", atomicfile.WithAdvice(err, "want a writable directory"))
	}
	return nil
}

func (a *Artifact) pending() map[string]string { return map[string]string{a.PendingFile(): a.Request} }

func (a *Artifact) hasRequest(name string) bool {
	text, err := ReadBytes(filepath.Join(a.Dir, name))
	return err == nil && strings.ReplaceAll(string(text), "\r\n", "\n") == a.Request
}

// Finish writes the request, the files that are derived from the results, by name, and the checksums. It writes
// nothing if the directory has them all.
func (a *Artifact) Finish(derived map[string]string) error {
	d := outdir.Open(a.Dir, a.Log)
	defer d.Close()
	sums, err := a.checksumsOfRuns()
	if err != nil {
		return err
	}
	files := a.Files(a.Request, derived, sums)
	changed, err := changedFiles(a.Dir, files)
	if err != nil {
		return err
	}
	if changed != nil {
		if err := a.replace(d, files); err != nil {
			return err
		}
	}
	if !Exists(a.Dir, a.PendingFile()) {
		return nil
	}
	return d.Remove(a.PendingFile())
}

// checksumsOfRuns lists every run of the directory, including those that only an earlier search has used.
func (a *Artifact) checksumsOfRuns() (string, error) {
	_, names, err := SplitRuns(filepath.Join(a.Dir, a.RunsDir), nil)
	var sums strings.Builder
	for _, name := range names {
		name = path.Join(a.RunsDir, name)
		text, err := ReadBytes(filepath.Join(a.Dir, name))
		if errors.Is(err, atomicfile.ErrBlocked) {
			return "", err
		}
		if err == nil && name == input.Printable(name) {
			sums.WriteString(Checksums(map[string]string{name: string(text)}))
		}
	}
	return sums.String(), err
}

// replace writes the files. It first preserves those of another search.
func (a *Artifact) replace(d *outdir.Dir, files map[string]string) error {
	if err := d.Write(a.pending()); err != nil {
		return err
	}
	if Exists(a.Dir, a.SumsFile()) && !a.hasRequest(a.RequestFile()) {
		to, err := archive(d, a.Name, a.derivedFiles(a.Dir))
		if err != nil {
			return exit.Badf("cannot preserve the earlier search: %w", atomicfile.WithAdvice(err, "want another directory"))
		}
		fmt.Fprintf(a.Log, "simulate: note: moved the files of an earlier search to %s, and kept its runs\n", to)
	}
	return replaceAll(d, a.SumsFile(), files)
}

// derivedFiles lists the files of a finished search that dir has, except its runs. The checksums come last.
func (k Kind) derivedFiles(dir string) (names []string) {
	sums, _ := ReadText(filepath.Join(dir, k.SumsFile())) // an unfinished directory has none
	for line := range strings.Lines(string(sums)) {
		if _, name, ok := ParseChecksum(line); ok && !strings.HasSuffix(name, RunSuffix) {
			names = append(names, name)
		}
	}
	return slices.DeleteFunc(append(names, k.SumsFile()), func(name string) bool { return !Exists(dir, name) })
}
