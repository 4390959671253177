//go:build slow

package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports"
	"interleave/sim/pool/store"
)

func TestSearchesAreDividedResumedAndVerified(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "measured.csv", "clients,throughput\n1,300\n2,500\n3,600\n4,650\n5,700\n")
	write(t, "rtt.csv", "zone,a,b,c\na,1,2,2\nb,2,1,2\nc,2,2,1\n")
	m := &memoized{results: map[string]*reports.Result{}}
	for _, c := range []struct{ name, line string }{
		{"tuning", tinyTuning},
		{"limits", tinyLimits},
		{"sensitivity", "sensitivity --protocol 2pl,occ --clients 4 --vary fsync=2ms,4ms,8ms --vary network=rtt.csv" + tinySettings},
		{"calibration", "calibrate measured.csv --protocol 2pl --fit fsync --on clients=1" + tinySettings},
	} {
		local := filepath.Join("paper", c.name)
		want := m.want(t, c.line+" --out "+local, exitOK)
		all := m.calls
		sameAsLocal := func(dir, got string) {
			t.Helper()
			if d := cmp.Diff(want, got) + cmp.Diff(contents(t, local), contents(t, dir)); d != "" {
				t.Errorf("%s differs from a local search: %.2000s", dir, d)
			}
		}

		if c.name == "tuning" {
			sameAsLocal("parallel", m.want(t, strings.Replace(c.line, "--jobs 1", "--jobs 3", 1)+" --out parallel", exitOK))
		}

		merged := "merged-" + c.name
		for i, format := range []string{"answer", "json", "answer"} {
			dir, marks := fmt.Sprint(c.name, i), map[string]string{"answer": fmt.Sprintf("PART %d/3", i+1), "json": `"part": { "index": 2, "count": 3 }`}
			m.want(t, fmt.Sprintf("%s --part %d/3 --out %s --format %s", c.line, i+1, dir, format), exitOK, marks[format])
			if m.calls >= all {
				t.Errorf("part %d of the %s executed %d of %d runs", i+1, c.name, m.calls, all)
			}
			for name, text := range contents(t, dir) { // order: parts agree on the files that they share
				_ = os.MkdirAll(filepath.Dir(filepath.Join(merged, name)), 0o777)
				write(t, filepath.Join(merged, name), text)
			}
		}
		m.want(t, "verify "+merged, exitBadInput, "is unfinished")
		if sameAsLocal(merged, m.want(t, c.line+" --out "+merged, exitOK)); m.calls > all/2 || m.calls > 0 && c.name != "sensitivity" {
			t.Errorf("the parts of the %s left %d of %d runs", c.name, m.calls, all)
		}

		resumed := "resumed-" + c.name
		m.limit = all / 2
		m.want(t, c.line+" --out "+resumed, exitFailed, "out of time")
		m.limit = 0
		sameAsLocal(resumed, m.want(t, c.line+" --out "+resumed, exitOK))

		if got := m.want(t, "report "+local, exitOK); got != want || m.calls > 0 {
			t.Errorf("report %s executed %d runs: %s", local, m.calls, cmp.Diff(want, got))
		}
	}
	t.Chdir("paper") // The directories have their inputs.
	m.want(t, "verify . --parallel 1", exitOK, "tuning.json derived again from the runs", "4 of 4 experiments verified")
}

func TestVerifyFindsChangesToASearch(t *testing.T) {
	t.Chdir(t.TempDir())
	m := &memoized{results: map[string]*reports.Result{}}
	line := strings.Replace(tinyTuning, "2pl,occ", "2pl", 1)
	m.want(t, line+" --out kept", exitOK)
	runs, _ := filepath.Glob("kept/*" + store.RunSuffix)
	run := filepath.Base(runs[0])
	edit := func(name, old, new string, withChecksum bool) func() {
		return func() {
			text := fileText(t, "copy/"+name)
			edited := strings.Replace(text, old, new, 1)
			write(t, "copy/"+name, edited)
			if sum := func(text string) string { return store.Checksums(map[string]string{name: text}) }; withChecksum {
				write(t, "copy/tuning.sha256", strings.Replace(fileText(t, "copy/tuning.sha256"), sum(text), sum(edited), 1))
			}
		}
	}
	for _, c := range []struct {
		change func()
		code   int
		want   string
	}{
		{func() { os.Remove("copy/" + run) }, exitFailed, run + " is missing"},
		{func() { os.Remove("copy/tuning.sha256") }, exitFailed, "tuning.sha256 is missing"},
		{func() { write(t, "copy/other"+store.RunSuffix, fileText(t, runs[0])) }, exitFailed, "found 1 run not in tuning.sha256"},
		{func() { write(t, "copy/figures/mine.pdf", "") }, exitOK, "no search wrote them: figures/mine.pdf"},
		{edit("tuning.html", "2pl", "occ", false), exitFailed, "tuning.html was changed"},
		{edit("tuning.html", "2pl", "occ", true), exitFailed, "tuning.html: the regenerated file differs"},
		{edit("tuning.json", `"mean": `, `"mean": 1`, true), exitFailed, "tuning.json does not follow from its request and the runs"},
		{edit("tuning-request.json", "clients=4", "clients=5", true), exitFailed, "which is not stored"},
	} {
		if err := errors.Join(os.RemoveAll("copy"), os.CopyFS("copy", os.DirFS("kept"))); err != nil {
			t.Fatal(err)
		}
		c.change()
		m.want(t, "verify copy --parallel 1", c.code, c.want)
	}
	m.want(t, "verify . --parallel 1", exitFailed, "1 of 2 experiments verified; not verified: copy")

	// Another search can use the same directory.
	first := fileText(t, "kept/tuning.json")
	m.want(t, line+" --seed 2 --out kept --part 1/2", exitOK)
	m.want(t, "report kept", exitInconclusive, "is unfinished", "not its result")
	m.want(t, line+" --seed 2 --out kept", exitOK, "moved the files of an earlier search")
	if fileText(t, "kept/previous/tuning/tuning.json") != first {
		t.Error("the first report was not kept")
	}
	m.want(t, "verify kept --parallel 1", exitOK, fmt.Sprintf("the search does not use %d of the", len(runs)))
	m.want(t, line+" --out kept --part 1/2 --html x.html", exitBadInput, "cannot be used with --part")
	m.want(t, line+" --part 1/2", exitBadInput, "needs an output directory")
}
