//go:build slow

package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/internal/testutil/released"
)

// needOwnRelease lists the stored results that this release cannot reproduce, with the reason. verify must say so.
var needOwnRelease = map[string]string{
	"0.1.0/old.json": "0.2.0 changed the cost model",
	"0.1.0/new.json": "0.2.0 changed the cost model",
	"0.4.0/systems":  "0.6.0 corrected the reads of cockroach",
}

// underFormerStoppingRule matches the stored results in which that rule gave some run another length than the current one does.
var underFormerStoppingRule = regexp.MustCompile(`^0\.5\.0/paper$|^0\.[67]\.0/(nightly|artifact/(no-reads|one-version|peaks|sensitivity|tuning))\b`)

// eachManual runs test for each release, in a new directory with the files that the commands of its README and
// walkthroughs wrote.
func eachManual(t *testing.T, test func(t *testing.T, release string)) {
	eachRelease(t, "manual.commands", func(t *testing.T, path string) {
		release, dir := filepath.Dir(path), t.TempDir()
		if err := os.CopyFS(dir, released.Manual(t, release)); err != nil {
			t.Fatal(err)
		}
		t.Chdir(dir)
		test(t, release)
	})
}

// Releases up to 0.7.0 have the files of their manuals. Each later one has a small sample of every stored format instead.
func TestEveryReleaseHasItsManualOrSamples(t *testing.T) {
	eachRelease(t, "spec.yaml", func(t *testing.T, path string) {
		release, want := filepath.Dir(path), []string{"manual.commands"}
		if semver.Compare(release, "0.8.0") >= 0 {
			want = strings.Fields(`spec.yaml results.json results.csv rc.jsonl link.txt lab nightly out measure
				calibration limits peaks sensitivity tune`)
		}
		if semver.Compare(release, "0.9.0") >= 0 {
			want = append(want, "results-surge.json", "out-surge", "unfinished-measurement")
		}
		if semver.Compare(release, "0.10.0") >= 0 {
			want = append(want, "results-policies.json", "test.json", "protocols", "python-out")
		}
		for _, name := range want {
			if _, err := os.Stat(filepath.Join(release, name)); err != nil {
				t.Error(err)
			}
		}
	})
}

// Every stored file opens with the command that reads its kind. Results are also reported, compared and verified.
func TestFilesOfReleasedManuals(t *testing.T) {
	eachManual(t, func(t *testing.T, release string) {
		paths, _ := filepath.Glob("*")
		experiments, _ := filepath.Glob("artifact/*") // The guide to papers keeps several in one directory.
		for _, path := range append(paths, experiments...) {
			switch kind := kindAt(path); {
			case kind == sweepDir, kind == searchDir, kind == resultsFile:
				checkStoredResults(t, release, path)
			case kind == historyFile:
				wantOutput(t, "check "+path, exitOK, "serializable")
			case filepath.Ext(path) == ".yaml":
				wantOutput(t, "run --print-spec --spec "+path, exitOK, "version: "+release)
			case kind == nightlyDir:
				nights, _ := filepath.Glob(path + "/nights/*/results.json")
				checkStoredResults(t, release, slices.Max(nights))
				if line := "nightly --spec workload.yaml --dir " + path; underFormerStoppingRule.MatchString(release + "/" + path) {
					wantOtherResults(t, line, "the model has changed since version")
				} else {
					wantOutput(t, line, exitOK, "identical to the baseline")
				}
			default: // figures, CSV files and the inputs of the commands
				readEverywhere(t, path)
				if !hasCSV(t, path) && path != "examples" {
					t.Errorf("%s is of no known kind", path)
				}
			}
		}
	})
}

func checkStoredResults(t *testing.T, release, path string) {
	t.Helper()
	wantOutput(t, "report "+path+" --html "+filepath.Join(t.TempDir(), "report.html"), exitOK)
	wantOutput(t, "compare --exact "+path+" "+path, exitOK, "identical to the baseline")
	if reason := needOwnRelease[release+"/"+path]; reason != "" {
		wantOutput(t, "verify --parallel 1 "+path, exitFailed, "NOT VERIFIED "+path+" needs Interleave "+release)
		t.Logf("%s needs its release: %s", path, reason)
		return
	}
	if underFormerStoppingRule.MatchString(release + "/" + filepath.ToSlash(path)) {
		wantOtherResults(t, "verify --parallel 1 "+path, "NOT VERIFIED", "needs Interleave "+release, "stopping-rule v1")
		return
	}
	out, errs, code := command(shared, "", "verify", "--parallel", "1", path)
	if code != exitOK || !strings.Contains(strings.Join(strings.Fields(out), " "), "reproduced: identical events") {
		t.Errorf("verify %s: exit %d:\n%s%s", path, code, out, errs)
	}
	t.Logf("%s is reproduced", path)
}

// wantOtherResults checks what a command says about stored runs that it cannot reproduce. It shortens the runs, since their
// results differ in any case.
func wantOtherResults(t *testing.T, line string, texts ...string) {
	t.Helper()
	out, errs, code := command(brief, "", words(t, line)...)
	if code != exitFailed || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(oneLine(out+errs), text) }) {
		t.Errorf("%s: exit %d, want %d and %q:\n%s%s", line, code, exitFailed, texts, out, errs)
	}
}

// hasCSV reports whether root is a CSV file, or has one below it.
func hasCSV(t *testing.T, root string) (found bool) {
	t.Helper()
	err := filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		found = found || filepath.Ext(path) == ".csv"
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// A stopping rule that no longer exists chose these windows.
func TestStoredPooledWindows(t *testing.T) {
	eachRelease(t, "pooled-seeds", func(t *testing.T, dir string) {
		wantOutput(t, "verify --parallel 1 "+dir, exitFailed, "NOT VERIFIED", "other results in 3 of 3 runs", "collapse-guard always, stopping-rule v1")
	})
}
