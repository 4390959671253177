package verify

import (
	"encoding/json"
	"io/fs"
	"maps"
	"math"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/sim/pool/store"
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
// stored ones. It returns the lines that say what was found. The searches of another release are not repeated.
func (e *experiment) reproduceSearches(v *Verifier, results []*reports.Result) (summary string, _ error) {
	if e.madeByOtherRelease() { // It may have chosen the runs by other rules.
		for _, s := range e.searches {
			summary += hanging("", s.kind.ReportFile()+" matches its checksum; only Interleave "+input.Printable(e.stored[0].Version)+" can derive it again from the runs")
		}
		return summary, nil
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
			return "", notDerived(s, err.Error())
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
func notDerived(s storedSearch, reason string) error {
	return mismatchf("%s does not follow from its request and the runs: %s", s.kind.ReportFile(), input.PrintableLines(reason))
}

// compareSearch compares the stored files of a search with the derived ones. Another build may render them
// differently and add fields to the JSON, but must agree on every stored field.
func (e *experiment) compareSearch(s storedSearch, derived map[string]string) (summary string, _ error) {
	report := s.kind.ReportFile()
	stored, now := s.files[report], derived[report]
	onlyRuns := s.kind == store.Limits // Its JSON has only the runs, which have been compared.
	if stored != now && (!e.otherSource || !onlyRuns && !sameReport(stored, now)) {
		return "", notDerived(s, firstDifferentLine(stored, now))
	}
	changed, err := e.compareFiles(s.kind.SumsFile(), s.files, derived)
	if err != nil {
		return "", err
	}
	return report + " derived again from the runs: identical results\n" + describeRegenerated(len(derived)-1, changed), nil
}

// sameReport reports whether a derived JSON report has all results of the stored one. It may have more fields.
func sameReport(stored, derived string) bool {
	var was, now any
	return json.Unmarshal([]byte(stored), &was) == nil && json.Unmarshal([]byte(derived), &now) == nil && agree(was, now)
}

// agree is sameReport for decoded values.
func agree(stored, now any) bool {
	switch stored := stored.(type) {
	case map[string]any:
		fields, ok := now.(map[string]any)
		return ok && !slices.ContainsFunc(slices.Sorted(maps.Keys(stored)), func(key string) bool {
			isWording := key == "command" || key == "facts" || key == "evidence" || key == "label"
			return !isWording && !agree(stored[key], fields[key])
		})
	case []any:
		items, ok := now.([]any)
		return ok && slices.EqualFunc(stored, items, agree)
	case float64:
		// Builds may sum a mean in different ways, which changes its last bits.
		const roundingError = 1e-9
		x, ok := now.(float64)
		return ok && math.Abs(x-stored) <= roundingError*max(math.Abs(stored), 1)
	default:
		return now == stored
	}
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
