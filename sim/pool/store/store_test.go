package store

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/outdir"
	"interleave/reports/result"
)

func TestSweepIsResumedAndExtended(t *testing.T) {
	small := finished(t, "ops=1,2")
	execute(t, small, build, 0)
	wantNote(t, small.Log, "")
	must(t, os.Remove(small.Path(&small.Runs[0])))
	execute(t, small, build, 1)
	wantNote(t, small.Log, "1 of 2 runs stored, 1 remaining")
	wantFiles(t, small.Dir, ".", "RUN RUN SHA256SUMS data.csv figures/a.svg spec.yaml")

	large := newSweep(t, small.Dir, "ops=1..5")
	execute(t, large, build, 3)
	wantFiles(t, small.Dir, ".", "RUN RUN RUN RUN RUN data.csv spec.yaml")
	wantNote(t, large.Log, "2 of 5 runs stored, 3 remaining")
	execute(t, small, build, 0)
	if !large.Whole() || small.Whole() || len(plannedIn(small.Dir)) != 5 || Exists(small.Dir, PreviousDir) {
		t.Error("the directory must belong to the larger sweep, and have no archive")
	}
	wantNote(t, large.Log, "")
	wantNote(t, small.Log, "3 runs outside this sweep")
}

func TestAnotherExperimentIsRefused(t *testing.T) {
	s := finished(t, "seed=1..3")
	for settings, want := range map[string]string{"seed=2..4": "includes all stored runs", "seed=1": "(the stored runs use --run-length pooled)"} {
		if err := resumeError(newSweep(t, s.Dir, settings)); !strings.HasSuffix(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", settings, err, want)
		}
	}
	_, err := (&Sweep{Dir: s.Dir}).Resume(s.Runs, "another build")
	wantError(t, err, "already contains a different experiment")
	wantFiles(t, s.Dir, ".", "RUN RUN RUN SHA256SUMS data.csv figures/a.svg spec.yaml")
}

func TestVariantsStoreNoSpec(t *testing.T) {
	s := newSweep(t, t.TempDir(), "")
	s.Variants = true
	execute(t, s, build, 1)
	wantFiles(t, s.Dir, ".", "RUN")
	wantError(t, resumeError(newSweep(t, s.Dir, "seed=2")), "1 run outside this sweep")
}

func TestRunsOfAnotherBuildAreArchived(t *testing.T) {
	s := finished(t, "")
	write(t, s.Dir, "notes.txt", "mine", "tuning-unfinished.json", "{}", "calibration-unfinished.json", "{}")
	for range 3 {
		execute(t, s, "another build", 1)
		wantNote(t, s.Log, "moved 1 run of another build")
		execute(t, s, build, 1)
	}
	wantFiles(t, s.Dir, ".", "RUN calibration-unfinished.json notes.txt spec.yaml")
	wantFiles(t, s.Dir, buildArchive, "RUN SHA256SUMS data.csv figures/a.svg spec.yaml tuning-unfinished.json")
	wantFiles(t, s.Dir, buildArchive+"-3", "RUN spec.yaml")
	if got := ArchiveName("0.12.3+x"); !strings.HasPrefix(got, "0.12.3-") {
		t.Errorf("the archive %s does not name its release", got)
	}
}

func TestArchiveHoldsOneSpec(t *testing.T) {
	dir := t.TempDir()
	for i, text := range []string{"one", "one", "other"} {
		write(t, dir, SpecFile, text, fmt.Sprint(i), "")
		d := outdir.Open(dir, nil)
		_, err := archive(d, "x", []string{fmt.Sprint(i), "already moved"})
		d.Close()
		must(t, err)
	}
	wantFiles(t, dir, PreviousDir, "x-2/2 x-2/spec.yaml x/0 x/1 x/spec.yaml")
}

func TestThirdSeedReplacesUnpooledRuns(t *testing.T) {
	dir := finished(t, "seed=1,2").Dir
	wantError(t, resumeError(newSweep(t, dir, "seed=2..4")), "2 runs outside this sweep")
	s := newSweep(t, dir, "seed=1..3")
	execute(t, s, build, 3)
	wantNote(t, s.Log, "moved 2 runs")
	wantFiles(t, dir, buildArchive, "RUN RUN SHA256SUMS data.csv figures/a.svg spec.yaml")
}

func TestDamagedRunsAreRepeated(t *testing.T) {
	s := finished(t, "ops=1,2")
	name := FileName(&s.Runs[0])
	intact, err := ReadBytes(s.Path(&s.Runs[0]))
	must(t, err)
	other, err := ReadBytes(s.Path(&s.Runs[1]))
	must(t, err)
	for _, text := range []string{
		string(intact[:len(intact)/2]), string(intact) + "{", string(other), "", "null", `{"runs": [null]}`, `{"runs": []}`, strings.Repeat("[", 1<<20),
	} {
		write(t, s.Dir, name, text)
		execute(t, s, build, 1)
		wantNote(t, s.Log, "is damaged")
		wantText(t, s.Dir, name, string(intact))
		wantText(t, s.Dir, "previous/damaged/"+name, text)
		must(t, os.RemoveAll(filepath.Join(s.Dir, PreviousDir)))
	}
	write(t, s.Dir, name, `{"build": "older", "runs": 7}`)
	execute(t, s, build, 1)
	wantNote(t, s.Log, "moved 1 run of another build")

	must(t, os.Remove(s.Path(&s.Runs[0])))
	must(t, os.Mkdir(s.Path(&s.Runs[0]), 0o777))
	wantError(t, resumeError(s), "not a regular file")
}

func TestRunStoredConcurrentlyIsPreserved(t *testing.T) {
	const other = `{"build": "abc", "version": 2}`
	dir := t.TempDir()
	write(t, dir, "a.run.json", other)
	for range 2 { // an equal file is not archived
		must(t, Save(filepath.Join(dir, "a.run.json"), "another build", atomicfile.OwnPart, &result.Result{}))
	}
	wantText(t, dir, buildArchive+"/a.run.json", other)
	wantFiles(t, dir, PreviousDir, "RUN")
}

func TestModelOfRaftDoesNotStandInForTheLibrary(t *testing.T) {
	s := newSweep(t, t.TempDir(), "")
	r := resultOf(t, &s.Runs[0])
	r.RaftModel = true
	must(t, Save(s.Path(&s.Runs[0]), build, atomicfile.OwnPart, r))
	execute(t, s, build, 0)
	must(t, s.Spec.Set("replication", "raft"))
	execute(t, s, build, 1)
	execute(t, s, build, 0)
}

func TestEditedFilesAreBackedUp(t *testing.T) {
	const edited = "# mine\nprotocol: occ\n"
	for _, name := range []string{DataFile, SpecFile, SumsFile, "figures/a.svg"} {
		for _, dir := range []string{finished(t, "ops=1").Dir, t.TempDir()} {
			write(t, dir, name, edited)
			s := newSweep(t, dir, "ops=1,2")
			must(t, resumeError(s))
			must(t, ReplaceAll(dir, s.Log, withSums(map[string]string{SpecFile: s.Spec.YAML(), DataFile: "more", "figures/a.svg": "b"})))
			wantNote(t, s.Log, "moved your "+name+" to")
			wantFiles(t, dir, PreviousDir, "edited/"+name)
			wantText(t, dir, "previous/edited/"+name, edited)
		}
	}
}

// An unfinished sweep has no checksums.
func TestEditOfAnUnfinishedSweepIsBackedUp(t *testing.T) {
	s := newSweep(t, finished(t, "ops=1").Dir, "ops=1,2")
	execute(t, s, build, 1)
	write(t, s.Dir, DataFile, "mine")
	must(t, ReplaceAll(s.Dir, nil, withSums(map[string]string{DataFile: "more"})))
	wantText(t, s.Dir, "previous/edited/"+DataFile, "mine")
}

func TestNothingIsReplacedWithoutAnArchive(t *testing.T) {
	s := finished(t, "")
	write(t, s.Dir, PreviousDir, "a file where the directory belongs")
	_, err := s.Resume(s.Runs, "another build")
	wantError(t, err, "cannot preserve the runs of another build")
	wantError(t, resumeError(newSweep(t, s.Dir, "seed=1..3")), "cannot preserve the stored runs")
	wantError(t, Save(s.Path(&s.Runs[0]), build, atomicfile.OwnPart, &result.Result{}), PreviousDir)
	execute(t, s, build, 0)
	write(t, s.Dir, DataFile, "mine")
	wantError(t, ReplaceAll(s.Dir, nil, withSums(map[string]string{DataFile: "data"})), "cannot preserve data.csv")
	wantText(t, s.Dir, DataFile, "mine")
	wantError(t, resumeError(newSweep(t, filepath.Join(s.Dir, DataFile), "")), "want a writable directory")
}

func TestRunningSweepExcludesOthers(t *testing.T) {
	dir := t.TempDir()
	const refused = "a running command"
	for _, c := range []struct {
		sweep *Sweep
		want  string
	}{
		{newSweep(t, dir, "ops=1"), ""},
		{newSweep(t, dir, "ops=1"), ""},
		{newSweep(t, dir, "ops=2"), refused},
		{&Sweep{Dir: dir, Artifact: &Artifact{Kind: Tuning, Dir: dir}}, refused},
		{&Sweep{Dir: dir, Artifact: &Artifact{Kind: Calibration, Dir: dir}}, ""},
	} {
		c.sweep.Claim = &atomicfile.Claim{}
		t.Cleanup(c.sweep.Claim.Release)
		wantError(t, resumeError(c.sweep), c.want)
	}
}
