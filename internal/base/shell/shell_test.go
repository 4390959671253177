package shell

import (
	"slices"
	"testing"
	"unicode/utf8"
)

func TestSplitInvertsJoin(t *testing.T) {
	words := []string{"run", "--cpu-op", "20µs", "", "it's", `a \ b`, "''", "x=1,2"}
	if got := Split(Join(words...)); !slices.Equal(got, words) {
		t.Errorf("got %q", got)
	}
}

// FuzzCommand checks that no value is taken for a flag or changed with one, and that parsing loses no text.
func FuzzCommand(f *testing.F) {
	for _, value := range []string{"", "a --check b", "x --seed 1", "--seed", " --machines 3 ", "name = 'it''s'", "'", `"a" \`, "a=b", "20µs\n --x"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		if got := ParseCommand(value).String(); got != value {
			t.Errorf("%q is printed as %q", value, got)
		}
		start := "simulate run --invariant " + Quote(value)
		c := ParseCommand(start + " --pipeline=true --seed 2 --machines 4")
		if got, want := c.With("seed", "1..5").Renamed("machines", "nodes").String(), start+" --pipeline=true --nodes 4 --seed 1..5"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if c.Program != "simulate run" || len(c.Flags) != 4 || c.Has("check") || !c.Has("machines") || c.Flags[1].Value != "true" ||
			utf8.ValidString(value) && c.Flags[0].Value != value {
			t.Errorf("%q gives %#v", value, c)
		}
	})
}
