package cli

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

func TestAnotherBuildsFilesArePreserved(t *testing.T) {
	files, run := olderDirectory(t, "out")
	const again = "run --spec old/spec.yaml --out old"
	intact := func(dir string) {
		t.Helper()
		if d := cmp.Diff(files, contents(t, dir)); d != "" {
			t.Errorf("%s: %s", dir, d)
		}
	}
	wantOutput(t, again+" --until 'p99 > 1s'", exitBadInput, "old already contains a different experiment")
	intact("old")

	previous := "old/previous/" + store.ArchiveName(store.BuildIn([]byte(files[run])))
	wantOutput(t, again+" --part 1/2", exitOK, "moved 1 run of another build to "+previous)
	wantOutput(t, "compare --exact old "+previous, exitOK, "identical to the baseline")

	for name, text := range files { // order: any; the older build runs once more
		write(t, "old/"+name, text)
	}
	wantOutput(t, again, exitOK, previous+"-2")
	wantOutput(t, "verify old", exitOK, "identical contents")
	intact(previous)
	intact(previous + "-2")
}

func TestRunStoredConcurrentlyIsPreserved(t *testing.T) {
	t.Chdir(t.TempDir())
	const other = `{"build": "9.0.0", "version": 2}`
	name := ""
	racing := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		name = store.FileName(&r)
		write(t, "kept/"+name, other)
		return sim.Run(ctx, r, o)
	}
	if _, errs, code := command(racing, "", sixRuns("--out", "kept", "--part", "1/6")...); code != exitOK {
		t.Fatal(errs)
	}
	if got := fileText(t, "kept/previous/"+store.ArchiveName("9.0.0")+"/"+name); got != other {
		t.Errorf("got %s", got)
	}
}
