//go:build slow

package spec

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

// A printed spec produces the same runs as the original, and prints identically.
func TestPrintedSpecRoundTrips(t *testing.T) {
	n := 0
	inPairs(t, func(a, b string) {
		s := New()
		if setAll(s, a+" "+b, fromCaller) != nil {
			return
		}
		runs, err := s.Expand()
		if err != nil {
			return
		}
		n++
		if sweep, _ := newSweep(s.given, 0); sweep.minRuns() > len(runs) {
			t.Errorf("%s %s: %d runs, fewer than the lower bound", a, b, len(runs))
		}
		text := s.YAML()
		again := New()
		if err := again.Load("s.yaml", []byte(text)); err != nil {
			t.Fatalf("%s %s: %v in\n%s", a, b, err, text)
		}
		same, err := again.Expand()
		if err != nil {
			t.Fatalf("%s %s: %v in\n%s", a, b, err, text)
		}
		if d := cmp.Diff(dump(runs...), dump(same...)); d != "" {
			t.Errorf("%s %s: other runs: %s", a, b, d)
		}
		if d := cmp.Diff(text, again.YAML()); d != "" {
			t.Errorf("%s %s: another text: %s", a, b, d)
		}
	})
	if n < 300 {
		t.Errorf("%d specs were valid: too few to tell", n)
	}
}
