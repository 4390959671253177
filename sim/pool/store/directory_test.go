package store

import (
	"path/filepath"
	"slices"
	"testing"

	"interleave/internal/base/atomicfile"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

func TestMissing(t *testing.T) {
	a, b := finished(t, "ops=1..3"), finished(t, "ops=1..4")
	unrelated := finished(t, "ops=8,9").Dir // none of its runs is recognized, so it cannot be counted
	results := []*result.Result{resultOf(t, &a.Runs[0]), {}}
	for want, dirs := range map[int][]string{0: {t.TempDir(), unrelated}, 2: {a.Dir}, 3: {a.Dir, b.Dir}} {
		if got := len(Missing(dirs, results)); got != want {
			t.Errorf("%d runs are missing, want %d", got, want)
		}
	}
}

func TestRunFilesFollowTheSpec(t *testing.T) {
	s := newSweep(t, t.TempDir(), "ops=4,3,2,1")
	save := func(name, version string, run spec.Run) {
		r := resultOf(t, &run)
		r.Version = version
		must(t, Save(filepath.Join(s.Dir, name), build, atomicfile.OwnPart, r))
	}
	check := func(wantPlanned bool, note string, want ...string) {
		t.Helper()
		if got, planned, err := RunFiles(s.Dir, s.Log); err != nil || planned != wantPlanned || !slices.Equal(got, want) {
			t.Errorf("got %v, %v, %v; want %v", got, planned, err, want)
		}
		wantNote(t, s.Log, note)
	}
	const otherVersion = "99.0.0"
	own := FileName(&s.Runs[1])
	save(own, sim.Version, s.Runs[1])
	save("a.run.json", otherVersion, s.Runs[0])
	check(false, "", own, "a.run.json")
	write(t, s.Dir, SpecFile, s.Spec.YAML())
	check(true, "", "a.run.json", own)

	save("b.run.json", otherVersion, s.Runs[0]) // a duplicate
	save("c.run.json", sim.Version, s.Runs[2])  // this version would have chosen another name
	write(t, s.Dir, "d.run.json", "garbage")
	refused := s.Runs[3].Clone()
	must(t, refused.Set("read-path", "follower"))
	save("e.run.json", otherVersion, refused)
	check(true, "ignored 3 runs not in spec.yaml, such as b.run.json", "a.run.json", own, "e.run.json")
}

func TestSortIsNumeric(t *testing.T) {
	runs := newSweep(t, "", "ops=10,9").Runs
	results := []*result.Result{resultOf(t, &runs[0]), resultOf(t, &runs[1])}
	Sort(results)
	if first := results[0].Setting("ops"); first != "9" {
		t.Errorf("%s operations come first", first)
	}
}

func TestRunAtItsPeakAsksForThePeak(t *testing.T) {
	r := resultOf(t, &newSweep(t, "", "clients=77").Runs[0])
	r.Peak = &result.Peak{Clients: 77, SubjectTo: "p99 < 1s"}
	if run, err := RequestedRun(r); err != nil || !run.Peak || run.SubjectTo != "p99 < 1s" {
		t.Errorf("%s, %v", run.Command(), err)
	}
}
