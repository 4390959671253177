package verify

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"interleave/internal/analysis/upgrade"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/sim"
)

// storedSearch is a finished search under verification.
type storedSearch struct {
	kind  store.Kind
	files map[string]string // its request and derived files, by name
}

// readSearches reads the searches of the given kinds, which share their runs. It returns a mismatchError if a file
// was changed or removed, or a run was added.
func (e *experiment) readSearches(kinds []store.Kind) error {
	if err := store.CheckFinished(e.dir, kinds...); err != nil {
		return err
	}
	listed := map[string]bool{}
	for _, kind := range kinds {
		if !store.Exists(e.dir, kind.SumsFile()) {
			return mismatchf("%s is missing", kind.SumsFile())
		}
		files, err := readChecksummed(e.dir, kind.SumsFile(), kind.RequestFile(), kind.ReportFile())
		if err != nil {
			return err
		}
		for name := range files { // order: each name is handled alone
			if listed[name] = true; strings.HasSuffix(name, store.RunSuffix) || name == kind.SumsFile() {
				delete(files, name)
			}
		}
		e.searches = append(e.searches, storedSearch{kind, files})
	}
	_, names, err := store.SplitRuns(filepath.Join(e.dir, kinds[0].RunsDir), nil)
	if err != nil {
		return err
	}
	var foreign []string
	for i, name := range names {
		if names[i] = path.Join(kinds[0].RunsDir, name); !listed[names[i]] {
			foreign = append(foreign, input.Printable(names[i]))
		}
	}
	if foreign != nil {
		return mismatchf("found %s not in %s:\n  %s", units.Plural(len(foreign), "run"), kinds[0].SumsFile(), strings.Join(foreign, "\n  "))
	}
	if err := e.readRuns(names); err != nil {
		return err
	}
	return e.restoreRuns()
}

// reproduceSearches derives the report of each search from the repeated runs, and compares its files with the
// stored ones. It returns the lines that say what was found.
func (e *experiment) reproduceSearches(v *Verifier, results []*reports.Result) (summary string, _ error) {
	if e.madeByOtherRelease() {
		// The report has the values of its own release. They equal the repeated ones, unless they were redefined since.
		results = e.stored
	}
	byName, used := map[string]*reports.Result{}, map[string]bool{}
	for i, name := range e.names {
		byName[path.Base(name)] = results[i]
	}
	for _, s := range e.searches {
		files, err := v.SearchFiles(s.kind, s.files[s.kind.RequestFile()], func(name string) (*reports.Result, error) {
			used[name] = true
			return byName[name], nil
		})
		if err != nil {
			return "", e.notDerived(s, err.Error())
		}
		lines, err := e.compareSearch(s, files)
		if err != nil {
			return "", err
		}
		summary += lines
	}
	if unused := len(results) - len(used); unused > 0 && e.searches != nil {
		v.notef("the search does not use %d of the %s, which an earlier search may have stored", unused, units.Plural(len(results), "run"))
	}
	return summary, nil
}

// notDerived returns the error for a search whose runs were reproduced, but not its report.
func (e *experiment) notDerived(s storedSearch, reason string) error {
	if e.madeByOtherRelease() {
		return e.needsItsRelease("%s reproduces the runs, but derives another %s from them", sim.Version, s.kind.ReportFile())
	}
	return mismatchf("%s does not follow from its request and the runs: %s", s.kind.ReportFile(), input.PrintableLines(reason))
}

// compareSearch compares the stored files of a search with the derived ones. Another build may render them
// differently and add fields to the JSON, but must agree on every stored field that has not been corrected since.
func (e *experiment) compareSearch(s storedSearch, derived map[string]string) (summary string, _ error) {
	report := s.kind.ReportFile()
	stored, now := s.files[report], derived[report]
	onlyRuns := s.kind == store.Limits // Its JSON has only the runs, which have been compared.
	version := sim.Version
	if e.madeByOtherRelease() {
		version = e.stored[0].Version
	}
	corrected, same := upgrade.SameReport(s.kind.Name, version, stored, now)
	if stored != now && (!e.otherSource || !onlyRuns && !same) {
		return "", e.notDerived(s, firstDifferentLine(stored, now))
	}
	changed, err := e.compareFiles(s.kind.SumsFile(), s.files, derived)
	if err != nil {
		return "", err
	}
	summary = report + " derived again from the runs: identical results\n"
	if corrected != nil {
		// The other files show the corrected values too, so they differ in more than their rendering.
		return summary + hanging("  except for fields that a later release corrected: ", input.Printable(strings.Join(corrected, ", "))) +
			"all stored files match their checksums\n", nil
	}
	return summary + describeRegenerated(len(derived)-1, changed), nil
}

// noteUnlisted names the files of dir and of its figures that belong to none of its searches, and so are not verified.
func (v *Verifier) noteUnlisted(dir string, kinds []store.Kind) {
	listed := ""
	for _, kind := range kinds {
		sums, _ := store.ReadText(filepath.Join(dir, kind.SumsFile())) // readSearches has reported any error.
		listed += string(sums) + "  " + kind.SumsFile() + "\n"
	}
	if store.Exists(dir, store.SumsFile) { // A calibration can share the directory of a sweep.
		sums, _ := store.ReadText(filepath.Join(dir, store.SumsFile))
		listed += string(sums) + "  " + store.SumsFile + "\n"
	}
	var unlisted []string
	for _, folder := range []string{".", store.FiguresDir} {
		entries, _ := fs.ReadDir(os.DirFS(dir), folder) // A search need not have figures.
		for _, f := range entries {
			name := path.Join(folder, f.Name())
			if !f.IsDir() && f.Name()[0] != '.' && !strings.HasSuffix(name, store.RunSuffix) && !strings.Contains(listed, "  "+name+"\n") {
				unlisted = append(unlisted, name)
			}
		}
	}
	if unlisted != nil {
		v.note(dir + ": not verified, because no search wrote them: " + strings.Join(unlisted, ", "))
	}
}
