package cli

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/sim/pool/store"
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
	wantValues(t, files[run], stdoutOf(t, "report", previous, "--format", "json"), ".runs[]")

	for name, text := range files { // order: any; the older build runs once more
		write(t, "old/"+name, text)
	}
	wantOutput(t, again, exitOK, previous+"-2")
	wantOutput(t, "verify old", exitOK, "identical contents")
	intact(previous)
	intact(previous + "-2")
}
