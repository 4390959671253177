package verify

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// otherReleaseError reports stored results that show no sign of damage, but that this release does not reproduce.
// The model changes between releases, so only the release that made such results can verify them.
type otherReleaseError struct {
	release  string // the release that made the results
	build    string // its build ID; "" for a JSON file, which has no checksum either
	isSweep  bool   // the results are the --out directory of a sweep
	isSearch bool   // they are that of a search, with its report
	reason   string // why this release does not reproduce them, in one or more lines
}

// Error implements error.
func (e *otherReleaseError) Error() string {
	return fmt.Sprintf("needs Interleave %s, the release that made it", input.Printable(e.release))
}

// text returns the report on the results at path.
func (e *otherReleaseError) text(path string) string {
	var t layout.Text
	t.Wrap(styler.Wait("NOT VERIFIED")+"  ", input.Printable(path)+" "+e.Error())
	if e.isSweep {
		t.Wrap("  intact   ", "all files match their checksums, and data.csv matches the runs")
	} else if e.build != "" {
		t.Wrap("  intact   ", "all run files match their checksums")
	}
	label := "  reason   "
	for line := range strings.Lines(e.reason) {
		t.Wrap(label, strings.TrimSpace(line))
		label = strings.Repeat(" ", len(label))
	}
	if e.build != "" {
		t.Wrap("  made by  ", "simulate "+input.Printable(e.build))
	}
	t.Wrap("", "Releases can change the model or a search; CHANGELOG.md says for which runs.")
	if e.isSweep || e.isSearch { // Earlier releases verify only such directories.
		t.Wrap("", "With Interleave "+input.Printable(e.release)+", run: simulate verify "+shell.Portable(input.Printable(path)))
	} else {
		t.Wrap("", "With Interleave "+input.Printable(e.release)+", repeat the command that wrote it.")
	}
	return t.String()
}

// madeByOtherRelease reports whether all stored results come from one release, and it is not this one.
func (e *experiment) madeByOtherRelease() bool {
	return len(e.stored) > 0 && e.stored[0].Version != sim.Version &&
		!slices.ContainsFunc(e.stored, func(r *reports.Result) bool { return r.Version != e.stored[0].Version })
}

// needsItsRelease returns the error for an experiment of another release that this one does not reproduce.
// REQUIRES: the stored files were checked.
func (e *experiment) needsItsRelease(format string, args ...any) error {
	err := &otherReleaseError{release: e.stored[0].Version, isSweep: e.files != nil, isSearch: e.searches != nil, reason: fmt.Sprintf(format, args...)}
	if len(e.builds) > 0 {
		err.build = e.builds[0]
	}
	return err
}

// explainUnplanned explains why the spec of a directory does not give the runs that the directory has; cause is
// the first symptom. Another release may have accepted settings that this one refuses, or expanded them
// differently. That is the case if its runs are exactly those of data.csv, whose checksum matches. Otherwise
// the function returns cause.
func explainUnplanned(dir string, files map[string]string, cause error) error {
	_, names, err := store.SplitRuns(dir, nil)
	if err != nil || len(names) == 0 {
		return cause
	}
	if release := store.ReleaseOf(store.BuildOf(filepath.Join(dir, names[0]))); release != "" && !isKnownRelease(release) {
		return newerReleaseError(dir, release)
	}
	e := &experiment{dir: dir, files: files}
	if e.readRuns(names) != nil || !e.madeByOtherRelease() || !e.dataHasExactlyTheRuns() {
		return cause
	}
	for _, name := range names {
		if refusal := store.Refusal(filepath.Join(dir, name)); refusal != nil {
			return e.needsItsRelease("%s cannot be repeated by %s: %v", input.Printable(name), sim.Version, refusal)
		}
	}
	if _, isMismatch := errors.AsType[mismatchError](cause); isMismatch {
		return e.needsItsRelease("%s expands %s into other runs", sim.Version, store.SpecFile)
	}
	return e.needsItsRelease("%s refuses its settings: %v", sim.Version, cause)
}

// isKnownRelease reports whether a version is that of this release or of an earlier one.
func isKnownRelease(version string) bool { return spec.New().Set("version", version) == nil }

func newerReleaseError(path, release string) error {
	return exit.Badf("%s needs Interleave %s, the release that made it: this is the older %s", input.Printable(path), input.Printable(release), sim.Version)
}
