package cli

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/sim/pool/store"
)

// Every search of a release shows the answer that it stored, and nothing is simulated.
func checkStoredSearches(t *testing.T, release string) {
	// Since 0.6.0, an archive has the directories of all four searches, and the JSON of three both there and alone.
	if found, want := checkSearchesBelow(t, release), 4+2*3; semver.Compare(release, "0.6.0") >= 0 && found < want {
		t.Errorf("found %d searches, want %d", found, want)
	}
}

// checkSearchesBelow checks the directories and the JSON reports of the searches below root, and returns their number.
func checkSearchesBelow(t *testing.T, root string) (found int) {
	t.Helper()
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() && (filepath.Ext(path) != ".json" || strings.HasSuffix(path, store.RunSuffix)) {
			return err
		}
		switch kind, searches := kindAt(path), store.KindsIn(path); {
		case searchReaders[kind].read != nil:
			found++
			wantValues(t, fileText(t, path), reportOf(t, path, "--format", "json"), "")
			checkAnswer(t, path, searchReaders[kind].kind, path)
		case entry.IsDir() && len(searches) > 0:
			found++
			checkAnswer(t, path, searches[0], filepath.Join(path, searches[0].ReportFile()))
		}
		if kindAt(path) == searchDir { // Before 0.6.0, such a directory has only runs.
			runs, _ := filepath.Glob(filepath.Join(path, "*"+store.RunSuffix))
			if shown := jsonValues(t, reportOf(t, path, "--format", "json"))[".runs[].digest"]; len(shown) != len(runs) {
				t.Errorf("%s: report has %d of %d runs", path, len(shown), len(runs))
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func reportOf(t *testing.T, args ...string) string {
	t.Helper()
	out, errs, code := command(panics, "", append([]string{"report"}, args...)...)
	if code != exitOK {
		t.Fatalf("report %s: exit %d: %s", args, code, errs)
	}
	return out
}

// checkAnswer checks that the report of path has the main numbers of the stored JSON, and that it has a page.
func checkAnswer(t *testing.T, path string, kind store.Kind, file string) {
	t.Helper()
	stored := jsonValues(t, fileText(t, file))
	formatted := func(metric, field string) string {
		return result.KnownMetrics().MustParse(metric).Format(stored[field][0].(float64))
	}
	var want []string
	switch kind {
	case store.Tuning:
		objective := stored[".objective"][0].(string)
		want = append(want, strings.TrimSuffix(formatted(objective, ".best[].tuned.metrics."+objective+".mean"), "/s"))
	case store.Sensitivity:
		want = append(want, strings.TrimSuffix(formatted(stored[".metric"][0].(string), ".questions[].ranking[].value.mean"), "/s"))
	case store.Calibration:
		want = append(want, "median error of "+units.Percent(stored[".accuracy.throughput.median_error"][0].(float64)), fmt.Sprint("cpu ×", stored[".fitted.cpu"][0]))
	default: // The table has a title, two lines of headings and one row.
		want = splitLines(fileText(t, filepath.Join(path, limitsTableFile)))[:4]
	}
	text := oneLine(reportOf(t, path))
	for _, part := range want {
		if !strings.Contains(text, oneLine(part)) {
			t.Errorf("%s lacks %q: %s", path, part, text)
		}
	}
	page := filepath.Join(t.TempDir(), "page.html")
	if reportOf(t, path, "--html", page); !strings.Contains(fileText(t, page), "<svg") {
		t.Errorf("the page of %s has no chart", path)
	}
}

// verify repeats the runs of another release's search, but not their choice.
func checkStoredSearchIsVerified(t *testing.T, path string) {
	dir := filepath.Dir(path)
	wantOutput(t, "verify --parallel 1 "+dir, exitOK, "runs reproduced", "only Interleave "+filepath.Dir(dir)+" can derive it again")
}

// A search in the directory of another release's keeps all of its files.
func checkRepeatedSearch(t *testing.T, path string) {
	line := map[string]string{
		"tune":        "tune --spec inputs/tune.yaml --vary victim=youngest,oldest --budget 40",
		"sensitivity": "sensitivity --spec inputs/tune.yaml --vary fsync=2ms",
		"limits":      "run --spec inputs/server.yaml --clients 2 --until 'p99 > 10ms'",
		"calibration": "calibrate inputs/measured.csv --spec inputs/server.yaml --fit cpu --on clients=1",
	}[filepath.Base(path)]
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(path)); err != nil {
		t.Fatal(err)
	}
	wantOutput(t, line+" --jobs 1 --out "+dir, exitOK, "of another build to")
	kept := map[string]bool{}
	for file, text := range contents(t, dir) { // order: into a map
		kept[filepath.Base(file)+text] = true
	}
	for file, text := range contents(t, path) { // order: each is checked alone
		if !kept[filepath.Base(file)+text] {
			t.Errorf("%s was not kept", file)
		}
	}
}

// rulesSince is the first release whose searches have today's rules.
const rulesSince = "0.11.0"

// A link to a search has the settings and options of the stored search of that name.
func checkStoredExperimentLink(t *testing.T, path string) {
	asked := map[string][]string{"tune": {".budget", ".best[].varied"}, "sensitivity": {".metric", ".questions[].first"}}
	conclusions := map[string][]string{"tune": {".best[].tuned.metrics", ".best[].runs"}, "sensitivity": {".questions[].ranking", ".run_count"}}
	search := strings.TrimSuffix(path, ".link")
	name := filepath.Base(search)
	fields := asked[name]
	if semver.Compare(filepath.Dir(path), rulesSince) >= 0 {
		fields = slices.Concat(fields, conclusions[name])
	}
	again := stdoutOf(t, name, "--link", oneLine(fileText(t, path)), "--format", "json")
	for _, field := range fields {
		wantValues(t, fileText(t, search+".json"), again, field)
	}
}

func TestUntilFindsTheStoredLimitAgain(t *testing.T) {
	enterReleases(t, rulesSince)
	again := stdoutOf(t, words(t, "run --spec inputs/server.yaml --clients 2 --until 'p99 > 10ms' --format json --defaults "+rulesSince)...)
	wantValues(t, fileText(t, rulesSince+"/limits/limits.json"), again, ".limits[]")
}

func TestStoredCalibratedSpecs(t *testing.T) {
	eachRelease(t, "calibration", func(t *testing.T, dir string) {
		wantOutput(t, "run --print-spec --spec "+dir+"/calibrated.yaml", exitOK, "version: "+filepath.Dir(dir))
	})
}
