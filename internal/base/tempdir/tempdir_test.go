package tempdir

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestOnlyAbandonedDirectoriesAreRemoved(t *testing.T) {
	parent := t.TempDir()
	live, remove, err := New(parent)
	if err != nil {
		t.Fatal(err)
	}
	other := filepath.Join(parent, "other")
	for _, dir := range []string{other, filepath.Join(parent, tempPrefix+"1", "run")} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	RemoveAbandoned(parent)
	if left, _ := filepath.Glob(filepath.Join(parent, "*")); !slices.Equal(left, []string{live, other}) {
		t.Errorf("left %v", left)
	}
	remove()
	if _, err := os.Stat(live); err == nil {
		t.Error("the directory remains")
	}
}
