package shell

import (
	"slices"
	"testing"
)

func TestSplitInvertsJoin(t *testing.T) {
	words := []string{"run", "--cpu-op", "20µs", "", "it's", `a \ b`, "''", "x=1,2"}
	if got := Split(Join(words...)); !slices.Equal(got, words) {
		t.Errorf("got %q", got)
	}
}
