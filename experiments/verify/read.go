package verify

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// readExperiment reads stored results for verification. It returns a mismatchError if a file was changed, added
// or removed. searches are those of the directory to verify, if any.
func (v *Verifier) readExperiment(path string, searches []store.Kind) (*experiment, error) {
	info, err := os.Stat(path)
	e := &experiment{program: v.Program, dir: path}
	switch {
	case err != nil && path != "-":
		return nil, exit.Badf("%s: %w: want an --out directory, or JSON results of simulate run", input.Printable(path), errors.Unwrap(err))
	case path == "-" || !info.IsDir():
		results, err := v.ReadResults(path)
		if err != nil {
			return nil, err
		}
		for i, r := range results {
			e.add(fmt.Sprintf("run %d", i+1), r)
		}
	case store.IsMeasurement(path):
		if err := e.readMeasurement(); err != nil {
			return nil, err
		}
	case len(searches) > 0:
		return e, e.readSearches(searches)
	case v.KindOf(path) == SearchDir && !store.Exists(path, store.SumsFile) && !store.Exists(path, store.DataFile):
		_, names, err := store.SplitRuns(path, nil)
		if err := cmp.Or(err, e.readRuns(names)); err != nil {
			return nil, err
		}
	default:
		return e, e.readSweep()
	}
	return e, e.restoreRuns()
}

// add appends a result that was read. A measurement is not among those to repeat.
func (e *experiment) add(name string, r *reports.Result) {
	e.original = append(e.original, r)
	if r.Measured != nil {
		e.measured++
		return
	}
	e.names = append(e.names, name)
	e.stored = append(e.stored, r)
}

// restoreRuns takes the runs from the settings of the stored results, which have no spec.
func (e *experiment) restoreRuns() error {
	if len(e.stored) == 0 && e.measured > 0 {
		return exit.Badf("%s: all runs were measured on real servers, and cannot be repeated: want simulated runs", input.Printable(e.dir))
	}
	if len(e.stored) == 0 {
		return exit.Badf("%s: no runs found: want the output of simulate run --format json", input.Printable(e.dir))
	}
	if err := checkProtocolFiles(e.dir, e.stored); err != nil {
		return err
	}
	for i, stored := range e.stored {
		if !isKnownRelease(stored.Version) {
			return newerReleaseError(e.dir, stored.Version)
		}
		run, err := runOf(stored)
		if err == nil {
			err = run.Validate()
		}
		if err != nil && isOfOtherRelease(stored) {
			return e.needsReleaseOf(stored, fmt.Sprintf("%s cannot be repeated by %s: %v", input.Printable(e.names[i]), sim.Version, err))
		} else if err != nil {
			return exit.Badf("%s: %w", input.Printable(e.names[i]), err)
		}
		e.runs = append(e.runs, run)
	}
	return nil
}

// runOf returns the run that repeats a result. Only its own release repeats the search that chose its load.
func runOf(stored *reports.Result) (spec.Run, error) {
	if isOfOtherRelease(stored) {
		return spec.StoredRun(stored.Spec, stored.Version)
	}
	return store.RequestedRun(stored)
}

// readSweep reads a directory that simulate run --out has completed.
func (e *experiment) readSweep() (err error) {
	if e.files, err = readChecksummed(e.dir, store.SumsFile, store.SpecFile, store.DataFile, store.ReportFile); err != nil {
		return err
	}
	if isOther, err := e.readSweepOfOtherRelease(); isOther || err != nil {
		return err
	}
	names, err := e.locateRuns()
	if err != nil {
		return err
	}
	err = e.readRuns(names)
	e.original = store.NameRows(e.spec, e.original)
	return err
}

// locateRuns expands the spec of a sweep, and returns the name of each run's file.
func (e *experiment) locateRuns() (names []string, err error) {
	e.spec = spec.New()
	if err := e.spec.Load(filepath.Join(e.dir, store.SpecFile), []byte(e.files[store.SpecFile])); err != nil {
		return nil, exit.Bad(err)
	}
	if e.runs, err = store.Expand(e.dir, e.spec); err != nil {
		return nil, exit.Bad(err)
	}
	names, unexpected, err := store.LocateRuns(e.dir, e.runs)
	if err != nil {
		return nil, err
	}
	missing := slices.Index(names, "")
	for i, name := range unexpected {
		// If a run has no file, this file may be the missing one, so report it if it is unreadable.
		if missing >= 0 {
			if _, _, err := store.ReadRun(filepath.Join(e.dir, name)); err != nil {
				return nil, unreadableRun(name, err)
			}
		}
		unexpected[i] = input.Printable(name)
	}
	if len(unexpected) > 0 {
		return nil, mismatchf("found %s not in %s:\n  %s", units.Plural(len(unexpected), "run"), store.SpecFile, strings.Join(unexpected, "\n  "))
	}
	if missing >= 0 {
		r := &e.runs[missing]
		return nil, mismatchf("%s is missing\n  reproduce: %s", store.FileName(r), input.Printable(e.program.Command(r.Command())))
	}
	return names, nil
}

// readRuns reads the named run files of the directory.
func (e *experiment) readRuns(names []string) error {
	for _, name := range names {
		stored, build, err := store.ReadRun(filepath.Join(e.dir, name))
		if err != nil {
			return unreadableRun(name, err)
		}
		e.add(name, stored)
		if !slices.Contains(e.builds, build) {
			e.builds = append(e.builds, build)
		}
	}
	return nil
}

// unreadableRun reports a damaged run file as a mismatch, and any other read error as bad input.
func unreadableRun(name string, err error) error {
	switch {
	case errors.Is(err, store.ErrDamaged):
		return mismatchf("%s was changed after it was written", input.Printable(name))
	case errors.Is(err, fs.ErrNotExist):
		return mismatchf("%s is missing", input.Printable(name))
	default:
		return exit.Bad(err)
	}
}
