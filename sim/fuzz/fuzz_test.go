package fuzz_test

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	_ "interleave/internal/testutil/tuned"
	"interleave/sim/fuzz"
	_ "interleave/txnproto/broken"
)

func TestCorrectProtocolPasses(t *testing.T) { fuzz.Run(t, "2pl-waitdie", fuzz.Options{Runs: 2}) }

// recorder keeps the errors of a test that is expected to fail.
type recorder struct {
	testing.TB
	errors string
}

func (r *recorder) Errorf(format string, args ...any) { r.errors += fmt.Sprintf(format, args...) }
func (r *recorder) Skipf(string, ...any)              { runtime.Goexit() }

func (r *recorder) Fatalf(format string, args ...any) {
	r.Errorf(format, args...)
	runtime.Goexit()
}

func TestFailuresFailTheTest(t *testing.T) {
	for _, c := range []struct {
		protocol string
		options  fuzz.Options
		want     string
	}{
		{"broken-2pl-early-release", fuzz.Options{}, "\n  simulate run --protocol broken-2pl-early-release "},
		{"no-such", fuzz.Options{}, `protocol: "no-such"`},
		{"2pl", fuzz.Options{Params: map[string]string{"victim": "tallest"}}, `"tallest"`},
		{"2pl-basic", fuzz.Options{Commit: "coordinator-log"}, "exposes uncommitted writes"},
		{"spanner", fuzz.Options{Commit: "coordinator-log"}, "its own commit protocol"},
	} {
		r := &recorder{TB: t}
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			fuzz.Run(r, c.protocol, c.options)
		}()
		<-ended
		if !strings.Contains(r.errors, c.want) {
			t.Errorf("%s: want %q in %q", c.protocol, c.want, r.errors)
		}
	}
}
