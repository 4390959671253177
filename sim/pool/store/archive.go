package store

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
)

// PreviousDir is the subdirectory of --out that receives what a command would otherwise replace.
// It has a directory per build, which report, compare and verify read like any other.
const PreviousDir = outdir.Previous

// archiveOtherBuilds moves the runs of other builds out of dir, with the files derived from them.
func (s *Sweep) archiveOtherBuilds(build string) error {
	dir := s.Dir
	d := outdir.Open(dir, s.Log)
	defer d.Close()
	_, names, err := SplitRuns(dir, nil)
	if err != nil {
		return err
	}
	runs := map[string][]string{}
	for _, name := range names {
		if by := BuildOf(filepath.Join(dir, name)); by != "" && by != build {
			runs[by] = append(runs[by], name)
		}
	}
	for _, by := range slices.Sorted(maps.Keys(runs)) {
		// Runs move last, so the next command completes an interrupted move.
		to, err := archive(d, ArchiveName(by), append(derivedFiles(dir), runs[by]...))
		if err != nil {
			return exit.Badf("out: cannot preserve the runs of another build: %w", atomicfile.WithAdvice(err, "want another directory, or simulate report "+shell.Portable(dir)))
		}
		fmt.Fprintf(s.Log, "simulate: note: moved %s of another build to %s\n", units.Plural(len(runs[by]), "run"), to)
	}
	return nil
}

// archiveUnpooled makes way for a sweep that has gained enough seeds to pool them: it moves the stored runs that the
// sweep repeats with shorter windows. It moves nothing if dir also has runs of another experiment.
func (s *Sweep) archiveUnpooled(build string) error {
	superseded := map[string]bool{}
	for _, r := range s.Runs {
		if r.Length().PoolsSeeds() {
			r.RunLength = "single" // value: the stored runs are not pooled
			superseded[FileName(&r)] = true
		}
	}
	if len(superseded) == 0 {
		return nil
	}
	d := outdir.Open(s.Dir, s.Log)
	defer d.Close()
	_, others, err := SplitRuns(s.Dir, s.Runs)
	if err != nil || len(others) == 0 || slices.ContainsFunc(others, func(name string) bool { return !superseded[name] }) {
		return err
	}
	to, err := archive(d, ArchiveName(build), append(derivedFiles(s.Dir), others...))
	if err != nil {
		return exit.Badf("out: cannot preserve the stored runs: %w", atomicfile.WithAdvice(err, "want another directory, or --run-length single"))
	}
	fmt.Fprintf(s.Log, "simulate: note: moved %s to %s, because three or more seeds have pooled windows\n", units.Plural(len(others), "run"), to)
	return nil
}

// BuildOf returns the build that a run file names in its first lines, or "".
func BuildOf(name string) string {
	if statStored(name, maxStoredBytes) != nil {
		return ""
	}
	f, err := atomicfile.Read(name, os.Open)
	if err != nil {
		return ""
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(input.NewReader(f), 1024)) // damage may follow the build
	return BuildIn(head)
}

// derivedFiles lists the data, report, figures and checksums that dir has, and the files of the searches whose runs
// are in dir itself.
func derivedFiles(dir string) []string {
	names := []string{DataFile, ReportFile}
	if IsMeasurement(dir) {
		names = append(names, ResultsFile, TableFile, CalibratedFile, FitFile)
	}
	sums, _ := ReadText(filepath.Join(dir, SumsFile)) // an unfinished directory has none
	for line := range strings.Lines(string(sums)) {
		if _, name, ok := ParseChecksum(line); ok && (name == RunsFile || filepath.Dir(name) == FiguresDir || strings.HasPrefix(name, ProtocolsDir+"/")) {
			names = append(names, name)
		}
	}
	for _, k := range KindsIn(dir) {
		if k.RunsDir == "" {
			names = append(append(names, k.PendingFile()), k.derivedFiles(dir)...)
		}
	}
	return slices.DeleteFunc(append(names, SumsFile), func(name string) bool { return !Exists(dir, name) })
}

// Exists reports whether dir has an entry of that name.
func Exists(dir, name string) bool { return outdir.Exists(dir, name) }

var leadingVersion = regexp.MustCompile(`^\d{1,9}\.\d{1,9}\.\d{1,9}`)

// ReleaseOf returns the version with which a build ID begins, or "".
func ReleaseOf(build string) string { return leadingVersion.FindString(build) }

// cleanCommit matches the commit in a build ID, unless the source was modified.
var cleanCommit = regexp.MustCompile(`, commit \w+, go`)

// SameSource reports whether two build IDs belong to the same unmodified commit. Such builds must
// write the same contents on any machine and with any version of Go.
func SameSource(a, b string) bool {
	commit := cleanCommit.FindString(a)
	return commit != "" && commit == cleanCommit.FindString(b)
}

// ArchiveName names the directory for a build's files; build is "" for damaged files.
func ArchiveName(build string) string {
	if build == "" {
		return "damaged"
	}
	sum := sha256.Sum256([]byte(build))
	return strings.TrimPrefix(fmt.Sprintf("%s-%x", ReleaseOf(build), sum[:4]), "-")
}

// archive moves files to a subdirectory of PreviousDir, and returns it. The spec is copied instead, since other commands
// may be reading it.
func archive(d *outdir.Dir, label string, names []string) (string, error) {
	spec, err := ReadBytes(filepath.Join(d.Path, SpecFile))
	if errors.Is(err, fs.ErrNotExist) {
		return d.Archive(label, names, nil)
	} else if err != nil {
		return "", err
	}
	return d.Archive(label, names, map[string][]byte{SpecFile: spec})
}

// writeRunFile writes a run file. A different file of that name is archived first: it is
// damaged, or another build has written it since this command began.
func writeRunFile(path, build, part string, text []byte) error {
	dir, name := filepath.Dir(path), filepath.Base(path)
	d := outdir.Open(dir, nil)
	defer d.Close()
	if old, err := ReadText(path); !errors.Is(err, fs.ErrNotExist) && !bytes.Equal(old, text) {
		by := BuildIn(old)
		if by == build {
			by = ""
		}
		if _, err := archive(d, ArchiveName(by), []string{name}); err != nil {
			return err
		}
	}
	return atomicfile.Write(path, part, string(text))
}
