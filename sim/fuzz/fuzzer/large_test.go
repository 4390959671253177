package fuzzer

import (
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// A setting that is refused is left out, which must not make a case trivial.
func TestLargeCasesFitEveryProtocol(t *testing.T) {
	for i, p := range txnproto.Protocols() {
		if !suite.Samples(t, 4, i) {
			continue
		}
		space := Space{Seed: 1, Protocols: []string{p.Name}, Large: 10_000}
		requests := 0
		for n := 1; n <= space.LargeCases(); n++ {
			c, err := space.Case(n)
			if err != nil {
				t.Fatalf("%s: %v", p.Name, err)
			}
			r, err := c.Run()
			if err != nil || r.Clients < 32 || !strings.Contains(r.Get("classes"), "scan=") || r.Faults().Any() != (n == 3) {
				t.Errorf("case %d: %s: %v", n, r.Command(), err)
			}
			if !r.Faults().Any() {
				requests += int(r.Requests)
			}
		}
		if requests != space.Large {
			t.Errorf("%s has %d requests without faults", p.Name, requests)
		}
	}
}

func TestLargeLivelockFailsAndIsShortened(t *testing.T) {
	s := searchWith(verdicts(func(r *spec.Run) reports.Verdict {
		if r.Requests >= 3000 {
			return reports.VerdictLivelocked
		}
		return reports.VerdictOK
	}), "occ", 1)
	s.Large = 10_000
	// The bisection tries 4250, 2125, 3187, 2656, 2921 and 3054.
	if r := mustRun(t.Context(), t, s); r.Shrunk == nil || !strings.Contains(r.Shrunk.Command, "--requests 3054") {
		t.Error(r)
	}
}
