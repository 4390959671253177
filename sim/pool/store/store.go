// Package store keeps finished runs in the directory that --out names, so that a sweep can be
// resumed, extended, split into parts and verified.
//
// A directory holds one experiment: a file per run, with a checksum and the build that produced
// it, the spec, and the files derived from the results. A search has an Artifact in place of the spec, and
// a Measurement also has its fit.
// Package outdir protects the files that the user wrote or edited. No measurements are overwritten: runs of other
// builds and damaged ones move to a subdirectory. Several processes
// may use a directory at once, unless they would write different contents to the same files.
package store

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// Sweep is a directory and the experiment that a command wants in it.
type Sweep struct {
	Dir  string
	Spec *spec.Spec
	// Runs are those of Spec, in all parts of the sweep. They are nil for a search, which
	// chooses its runs as it goes and accepts any others in the directory.
	Runs []spec.Run
	// Variants says that the command executes variants of Runs, which Spec does not describe.
	Variants bool
	// Artifact is set for a search. It records the request before the first run is executed.
	Artifact *Artifact
	// Claim, if set, is acquired before the directory is changed. The command releases it after its last write.
	Claim *atomicfile.Claim
	Log   io.Writer // receives notes

	measured      bool // the sweep is part of a Measurement
	notedUnhashed bool
}

// Path returns the name of r's file.
func (s *Sweep) Path(r *spec.Run) string { return filepath.Join(s.Dir, FileName(r)) }

// Resume returns the stored result of each run, or nil, and prepares the directory for the
// missing ones. Runs of other builds and damaged files are never reused.
func (s *Sweep) Resume(runs []spec.Run, build string) ([]*result.Result, error) {
	if err := s.open(build); err != nil {
		return nil, err
	}
	results := make([]*result.Result, len(runs))
	remaining := 0
	for i := range runs {
		stored, err := s.load(&runs[i], runs[i].Command(), build)
		if err != nil {
			return nil, err
		}
		if stored == nil {
			remaining++
		} else {
			results[i] = stored[0]
		}
	}
	if err := s.adopt(runs, results, build); err != nil {
		return nil, err
	}
	if remaining == 0 {
		return results, nil
	}
	if err := s.rejectForeignRuns(); err != nil {
		return nil, err
	}
	if err := s.plan(); err != nil {
		return nil, err
	}
	if s.Runs != nil { // a search takes what it finds
		s.noteResuming(len(runs), remaining)
	}
	return results, nil
}

// adopt gives the stored results the requests of the runs that reuse them. An earlier command may have left a setting at
// its default that this one gives, or the reverse.
func (s *Sweep) adopt(runs []spec.Run, results []*result.Result, build string) error {
	stored := slices.Clone(results)
	for i, r := range results {
		if r != nil && !slices.Equal(r.Settings().Given, runs[i].Given()) {
			results[i] = r.AskedFor(spec.RequestOf(&runs[i]))
		}
	}
	return s.Update(runs, stored, results, build)
}

// Update replaces the stored result of each run by the new one, where that is another. It does so only if this command's
// experiment replaces that of the directory, so that a report of the directory agrees with the command.
func (s *Sweep) Update(runs []spec.Run, stored, results []*result.Result, build string) error {
	if slices.Equal(stored, results) || s.Runs == nil || s.Variants {
		return nil
	}
	if _, foreign, err := SplitRuns(s.Dir, s.Runs); err != nil || foreign != nil {
		return err
	}
	if err := s.replan(); err != nil {
		return err
	}
	for i, r := range results {
		if r == stored[i] {
			continue
		}
		if err := Save(s.Path(&runs[i]), build, atomicfile.OwnPart, r); err != nil {
			return err
		}
	}
	return nil
}

func hasUnhashedInput(r *result.Result) bool {
	return r != nil && r.ProtocolFile != nil && r.ProtocolFile.Unhashed != ""
}

// NoteUnhashed says, once, why some new results cannot be reused. Any of them may be nil.
func (s *Sweep) NoteUnhashed(results []*result.Result) {
	if i := slices.IndexFunc(results, hasUnhashedInput); i >= 0 && !s.notedUnhashed {
		s.notedUnhashed = true
		f := results[i].ProtocolFile
		fmt.Fprintf(s.Log, "simulate: note: %s uses %s without declaring it at its start, or also writes it, so that file is not kept, and the runs are "+
			"not reused: declare it in every constructor, and leave it unchanged\n", input.Printable(f.Name), input.Printable(f.Unhashed))
	}
}

func (s *Sweep) noteResuming(runs, remaining int) {
	if stored := runs - remaining; stored > 0 && remaining > 0 {
		fmt.Fprintf(s.Log, "simulate: note: resuming %s: %d of %s stored, %d remaining\n", s.Dir, stored, units.Plural(runs, "run"), remaining)
	}
}

// rejectOtherKind keeps measurements and simulations in separate directories, because their files have the same names.
func (s *Sweep) rejectOtherKind() error {
	dir := s.Dir
	if s.Artifact != nil {
		dir = s.Artifact.Dir
	}
	switch isMeasurement := IsMeasurement(dir); {
	case isMeasurement && !s.measured:
		return exit.Badf("out: %s contains a measurement: want another directory", dir)
	case !s.measured, isMeasurement && !LayoutOf(dir).ResultsOnly:
		return nil
	case Exists(dir, ResultsFile):
		return exit.Badf("out: %s already has %s, which cannot be resumed: want another directory", dir, ResultsFile)
	case IsSweep(dir), hasRuns(dir), len(KindsIn(dir)) > 0:
		return exit.Badf("out: %s contains simulated runs: want another directory", dir)
	default:
		return nil
	}
}

// open creates the directory and archives what the command would replace.
func (s *Sweep) open(build string) error {
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return exit.Badf("out: %w: want a writable directory", err)
	}
	if err := s.claim(build); err != nil {
		return err
	}
	if err := s.rejectOtherKind(); err != nil {
		return err
	}
	atomicfile.RemoveAbandoned(s.Dir)
	if s.Runs == nil && Exists(s.Dir, SpecFile) {
		return nil // rejectForeignRuns refuses the search, and the comparison stays in place
	}
	if err := s.archiveOtherBuilds(build); err != nil {
		return err
	}
	return s.archiveUnpooled(build)
}

// claim fails if a running command writes another experiment to the directory. The stored runs cannot show that, because
// the command may not have finished any.
func (s *Sweep) claim(build string) error {
	switch a := s.Artifact; {
	case s.Claim == nil:
		return nil
	case a != nil:
		return s.Claim.Acquire(a.Dir, build+a.Request, a.Name)
	case s.measured: // Even equal commands would write different contents.
		return s.Claim.Acquire(s.Dir, atomicfile.OwnPart, Limits.Name, Tuning.Name, Sensitivity.Name, Calibration.Name)
	default: // A sweep also excludes the searches that would store their runs among its own.
		return s.Claim.Acquire(s.Dir, fmt.Sprint(build, s.Variants, s.Spec.YAML()), Limits.Name, Tuning.Name, Sensitivity.Name)
	}
}

// load returns the contents of r's file, or nil if r has to be executed and can then be saved. command is that of its result.
func (s *Sweep) load(r *spec.Run, command, build string) ([]*result.Result, error) {
	path := s.Path(r)
	stored, by, err := ReadWithPrediction(path)
	var unreadable *fs.PathError
	switch {
	case errors.Is(err, fs.ErrNotExist), err == nil && by != build:
	case errors.As(err, &unreadable):
		return nil, cmp.Or(atomicfile.CheckWritable("out", path), exit.Badf("out: %w", err))
	case err != nil || runset.RequestedCommand(stored[len(stored)-1]) != command:
		fmt.Fprintf(s.Log, "simulate: note: %s is damaged: moving it to %s and repeating the run\n", path, filepath.Join(s.Dir, PreviousDir))
	case hasUnhashedInput(stored[0]): // That file may have been edited.
	case !s.measured && stored[0].RaftModel && s.Spec != nil && s.Spec.Texts("replication") != nil: // the command asks for the library
	default:
		return stored, nil
	}
	return nil, atomicfile.CheckWritable("out", path)
}

// rejectForeignRuns keeps a command from adding its runs to those of another experiment. So a
// command can ask for more seeds or values than are there.
func (s *Sweep) rejectForeignRuns() error {
	if s.Runs == nil {
		if _, err := os.Stat(filepath.Join(s.Dir, SpecFile)); err == nil {
			return exit.Badf("out: %s already contains a different experiment: want another directory", s.Dir)
		}
		return nil
	}
	_, foreign, err := SplitRuns(s.Dir, s.Runs)
	if err != nil || foreign == nil {
		return err
	}
	hint := ""
	stored := plannedIn(s.Dir)
	for _, setting := range []string{"run-length", "extend"} {
		if len(stored) > 0 && len(s.Runs) > 0 && stored[0].Get(setting) != s.Runs[0].Get(setting) {
			hint = " (the stored runs use " + shell.Portable("--"+setting, stored[0].Get(setting)) + ")"
		}
	}
	return exit.Badf("out: %s contains %s outside this sweep, such as %s: want another directory, or a sweep that includes all stored runs%s",
		s.Dir, units.Plural(len(foreign), "run"), foreign[0], hint)
}

// plan writes the spec of what the command asks for, unless it is there: whoever finds the
// directory unfinished can tell what is missing. The checksums of a smaller comparison, which
// this one goes on with, do not fit any more.
func (s *Sweep) plan() error {
	if s.Artifact != nil {
		return s.Artifact.begin()
	}
	if s.Runs == nil || s.Variants { // what is carried out is not what the spec says
		return nil
	}
	if old, err := ReadText(filepath.Join(s.Dir, SpecFile)); err == nil && string(old) == s.Spec.YAML() {
		return nil
	}
	return s.replan()
}

// replan writes the spec, and removes the checksums, because the runs of the directory are about to change.
func (s *Sweep) replan() error {
	d := outdir.Open(s.Dir, s.Log)
	defer d.Close()
	if err := s.checkClosed(); err != nil {
		return err
	}
	if err := removeChecksums(d, SumsFile, nil); err != nil {
		return exit.Badf("out: %w", err)
	}
	if err := d.Write(map[string]string{SpecFile: s.Spec.YAML()}); err != nil {
		return exit.Badf("out: %w", err)
	}
	return nil
}

// checkClosed fails if a file that new runs would outdate is open in another program.
func (s *Sweep) checkClosed() error {
	if err := atomicfile.CheckClosed(s.Dir, append(derivedFiles(s.Dir), SpecFile)...); err != nil {
		return exit.Badf("out: %w", err)
	}
	return nil
}

// Whole reports whether the directory has no runs but those that the command asks for. Else the files
// of the experiment stay as they are: they would be of some of its runs only.
func (s *Sweep) Whole() bool {
	_, foreign, err := SplitRuns(s.Dir, s.Runs)
	if err == nil && len(foreign) > 0 {
		fmt.Fprintf(s.Log, "simulate: note: %s contains %s outside this sweep: its HTML report and CSV data were not updated\n", s.Dir, units.Plural(len(foreign), "run"))
	}
	return err == nil && len(foreign) == 0
}
