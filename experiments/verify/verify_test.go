package verify

import (
	"os"
	"path/filepath"
	"testing"

	"interleave/reports"
)

func TestDiffDataAllowsOnlyAdditionsAndEscapes(t *testing.T) {
	const head, stored = "protocol,kind,metric,value,half_width\n", "@a,run,committed,1,\n"
	for regenerated, want := range map[string]int{
		head + "'" + stored:                                                  0,
		head + stored + "@a,run,new,2,\n":                                    0,
		head + stored + "b,run,committed,2,\n":                               1,
		head + "@a,run,committed,2,\n":                                       1,
		head + "@a,run,committed,1,0.5\n":                                    1,
		"new,kind,protocol,metric,value,half_width\nx,run,@a,committed,1,\n": 0,
	} { // order: each is checked alone
		if changes, err := diffData(head+stored, regenerated); err != nil || len(changes) != want {
			t.Errorf("%q: changes %v, error %v, want %d changes", regenerated, changes, err, want)
		}
	}
}

func TestRunsWithOtherValuesDifferAtTheFirstSuchWrite(t *testing.T) {
	trace := func(text string) string {
		name := filepath.Join(t.TempDir(), "trace")
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return name
	}
	a, b := &reports.Result{Digest: "same", ValueDigest: "a"}, &reports.Result{Digest: "same", ValueDigest: "b"}
	got, err := compareRuns(a, b, trace("begin\nvalue 10\nvalue 11\n"), trace("begin\nvalue 13\nvalue 14\n"))
	const want = "  first difference at event 2:\n    expected: value 10\n    actual:   value 13\n"
	if err != nil || got != want {
		t.Errorf("got %q, %v: want %q", got, err, want)
	}
}
