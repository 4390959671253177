package verify

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool/store"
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
		t.Wrap("  intact   ", "all files match their checksums")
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

func isOfOtherRelease(r *reports.Result) bool { return r.Version != sim.Version }

// madeByOtherRelease reports whether all stored results come from one release, and it is not this one.
func (e *experiment) madeByOtherRelease() bool {
	return len(e.stored) > 0 && isOfOtherRelease(e.stored[0]) &&
		!slices.ContainsFunc(e.stored, func(r *reports.Result) bool { return r.Version != e.stored[0].Version })
}

// needsReleaseOf returns the error for a result of another release that this one does not reproduce.
// REQUIRES: the stored files were checked.
func (e *experiment) needsReleaseOf(stored *reports.Result, reason string) error {
	err := &otherReleaseError{release: stored.Version, isSweep: e.files != nil, isSearch: e.searches != nil, reason: reason}
	if len(e.builds) > 0 {
		err.build = e.builds[0]
	}
	return err
}

// retiredSettings returns the settings of stored runs that this release ignores, each with its value.
func retiredSettings(results []*reports.Result) (all []string) {
	for _, r := range results {
		for _, name := range r.Settings().Names() {
			if settingtable.IsRetired(name) {
				all = append(all, name+" "+r.Setting(name))
			}
		}
		run, _ := spec.StoredRun(r.Spec, r.Version) // The run has been repeated.
		for _, implied := range spec.RetiredSettings(&run, r.Version) {
			if !slices.Contains(r.Settings().Names(), implied.Setting) {
				all = append(all, implied.Setting+" "+implied.Value)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// readSweepOfOtherRelease reads the runs of a sweep, if another release has stored all of them. This one may expand the
// spec differently or refuse it, so each run is repeated from its own settings, and data.csv shows whether all are there.
func (e *experiment) readSweepOfOtherRelease() (isOther bool, _ error) {
	_, names, err := store.SplitRuns(e.dir, nil)
	if err != nil || len(names) == 0 {
		return false, err
	}
	switch release := store.ReleaseOf(store.BuildOf(filepath.Join(e.dir, names[0]))); {
	case release == "" || release == store.ReleaseOf(sim.Version):
		return false, nil
	case !isKnownRelease(release):
		return true, newerReleaseError(e.dir, release)
	}
	other := *e
	if err := other.readRuns(names); err != nil || !other.madeByOtherRelease() {
		return false, err
	}
	*e = other
	if err := e.checkRunsInData(); err != nil {
		return true, err
	}
	return true, e.restoreRuns()
}

// isKnownRelease reports whether a version is that of this release or of an earlier one.
func isKnownRelease(version string) bool { return spec.New().Set("version", version) == nil }

func newerReleaseError(path, release string) error {
	return exit.Badf("%s needs Interleave %s, the release that made it: this is the older %s", input.Printable(path), input.Printable(release), sim.Version)
}
