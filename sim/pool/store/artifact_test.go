package store

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/atomicfile"
)

func TestSearchReplacesAnEarlierOneWhenItFinishes(t *testing.T) {
	dir := t.TempDir()
	a := &Artifact{Kind: Tuning, Dir: dir, Request: "first\n", Log: &strings.Builder{}}
	search, runs := &Sweep{Dir: dir, Artifact: a, Log: a.Log}, newSweep(t, dir, "ops=1,2").Runs
	must(t, Save(search.Path(&runs[0]), build, atomicfile.OwnPart, resultOf(t, &runs[0])))
	_, err := search.Resume(runs, build)
	must(t, err)
	wantFiles(t, dir, ".", "RUN tuning-unfinished.json")
	for _, report := range []string{"old", "new", "new"} {
		must(t, a.Finish(map[string]string{a.ReportFile(): report}))
		must(t, a.begin())
		wantFiles(t, dir, ".", "RUN tuning-request.json tuning.json tuning.sha256")
		wantNote(t, a.Log, "")
	}

	a.Request = "second\n"
	must(t, a.begin())
	wantFiles(t, dir, ".", "RUN tuning-request.json tuning-unfinished.json tuning.json tuning.sha256")
	write(t, dir, "best.yaml", "mine", "empty", "")
	must(t, a.Finish(map[string]string{"best.yaml": "best", "empty": "filled"}))
	wantNote(t, a.Log, "moved your best.yaml to")
	wantFiles(t, dir, ".", "RUN best.yaml empty tuning-request.json tuning.sha256")
	wantFiles(t, dir, PreviousDir, "edited/best.yaml tuning/tuning-request.json tuning/tuning.json tuning/tuning.sha256")
}

func TestChecksumsOfASearchCoverItsRuns(t *testing.T) {
	a := &Artifact{Kind: Calibration, Dir: t.TempDir(), Request: "abc"}
	wantError(t, a.Finish(map[string]string{}), "runs")
	write(t, a.Dir, "runs/a.run.json", "abc", "runs/notes.txt", "", "runs/directory.run.json/x", "")
	must(t, a.Finish(map[string]string{}))
	got, err := ReadBytes(filepath.Join(a.Dir, "calibration.sha256"))
	if want := sumOfABC + "  calibration-request.json\n" + sumOfABC + "  runs/a.run.json\n"; err != nil || string(got) != want {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestKindsIn(t *testing.T) {
	dir := t.TempDir()
	write(t, dir, "limits-request.json", "", "tuning-unfinished.json", "", "sensitivity.sha256", "", "calibration.json", "")
	if got := KindsIn(dir); !slices.Equal(got, []Kind{Limits, Tuning, Sensitivity}) {
		t.Errorf("got %v", got)
	}
}
