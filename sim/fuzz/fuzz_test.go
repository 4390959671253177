package fuzz_test

import (
	"fmt"
	"strings"
	"testing"

	_ "interleave/internal/testutil/tuned"
	"interleave/sim/fuzz"
	_ "interleave/txnproto/broken"
)

func TestCorrectProtocolPasses(t *testing.T) { fuzz.Run(t, "2pl-waitdie", fuzz.Options{Runs: 5}) }

// recorder keeps the errors of a test that is expected to fail.
type recorder struct {
	testing.TB
	errors string
}

func (r *recorder) Errorf(format string, args ...any) { r.errors += fmt.Sprintf(format, args...) }
func (r *recorder) Fatalf(format string, args ...any) { r.Errorf(format, args...) }

func TestFailuresFailTheTest(t *testing.T) {
	for _, c := range []struct {
		protocol string
		params   map[string]string
		want     string
	}{
		{"broken-2pl-early-release", nil, "\n  simulate run --protocol broken-2pl-early-release "},
		{"no-such", nil, `protocol: "no-such"`},
		{"2pl", map[string]string{"victim": "tallest"}, `"tallest"`},
	} {
		r := &recorder{TB: t}
		fuzz.Run(r, c.protocol, fuzz.Options{Params: c.params})
		if !strings.Contains(r.errors, c.want) {
			t.Errorf("%s: want %q in %q", c.protocol, c.want, r.errors)
		}
	}
}
