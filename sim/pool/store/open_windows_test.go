package store

import (
	"io"
	"path/filepath"
	"testing"

	"interleave/internal/testutil/platform"
)

func TestOpenFileLeavesASweepIntact(t *testing.T) {
	s := newSweep(t, finished(t, "seed=1").Dir, "seed=1,2")
	for _, name := range []string{SumsFile, SpecFile, DataFile, "figures/a.svg"} {
		platform.WantBlocked(t, filepath.Join(s.Dir, name), func() error { return resumeError(s) })
	}
	platform.WantBlocked(t, filepath.Join(s.Dir, FileName(&s.Runs[0])), func() error {
		_, err := s.Resume(s.Runs, "another build")
		return err
	})
	wantFiles(t, s.Dir, ".", "RUN SHA256SUMS data.csv figures/a.svg spec.yaml")
	write(t, s.Dir, DataFile, "saved on closing")
	execute(t, s, build, 1)
	must(t, ReplaceAll(s.Dir, nil, withSums(map[string]string{DataFile: "data"})))
	wantText(t, s.Dir, "previous/edited/"+DataFile, "saved on closing")
}

func TestReplaceAllRecoversFromAnOpenFile(t *testing.T) {
	for name, left := range map[string]string{
		SumsFile:      "SHA256SUMS a figures/old",
		"figures/old": "SHA256SUMS a figures/old",
		"a":           "a figures/new",
	} {
		dir := t.TempDir()
		replace := func(text string) error {
			return ReplaceAll(dir, nil, withSums(map[string]string{"a": text, "figures/" + text: text}))
		}
		must(t, replace("old"))
		platform.WantBlocked(t, filepath.Join(dir, name), func() error { return replace("new") })
		wantFiles(t, dir, ".", left)
		must(t, replace("new"))
		wantFiles(t, dir, ".", "SHA256SUMS a figures/new")
		wantText(t, dir, "a", "new")
	}
}

func TestSearchWithAnOpenFileIsUnfinished(t *testing.T) {
	dir := t.TempDir()
	finish := func(request string) error {
		a := &Artifact{Kind: Tuning, Dir: dir, Request: request, Log: io.Discard}
		return a.Finish(map[string]string{a.ReportFile(): request})
	}
	must(t, finish("old"))
	for _, name := range []string{Tuning.RequestFile(), Tuning.ReportFile(), Tuning.SumsFile(), Tuning.PendingFile()} {
		platform.WantBlocked(t, filepath.Join(dir, name), func() error { return finish("new") })
		wantError(t, CheckFinished(dir, Tuning), "is unfinished")
	}
	must(t, finish("new"))
	must(t, CheckFinished(dir, Tuning))
	wantFiles(t, dir, "previous/tuning", "tuning-request.json tuning.json tuning.sha256")
}
