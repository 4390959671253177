package fuzzer

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/fault"
	"interleave/reports"
	"interleave/sim/spec"
)

func TestOrdinaryCasesResembleTheRunsOfUsers(t *testing.T) {
	space := Space{Seed: 1, Protocols: []string{"calvin", "2pl", "spanner"}, Size: Ordinary}
	const cases = 30
	defaultOps, thinking, lossy := 0, 0, 0
	for n := 1; n <= cases; n++ {
		c, err := space.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		r, err := c.Run()
		if err != nil {
			t.Fatal(err)
		}
		election := r.Faults().Timeouts().Election
		early := slices.ContainsFunc(c.plan, func(f fault.Fault) bool { return f.Kind != fault.Surge && f.At < election/2 })
		if r.Clients < 24 || !c.plan.HasFailures() || early || r.Duration < c.plan.End()+2*election {
			t.Errorf("case %d: want tens of clients, and traffic before and after a fault: %s", n, r.Command())
		}
		if _, drawn := c.get("ops"); r.Workload == "ycsb" && !drawn {
			defaultOps++
		}
		if !r.Think.IsZero() {
			thinking++
		}
		if slices.ContainsFunc(c.plan, func(f fault.Fault) bool { return f.Kind.Name == "loss" && f.A[0].Role == fault.RoleAll }) {
			lossy++
		}
	}
	if defaultOps < cases/6 || thinking < cases/2 || lossy < cases/6 {
		t.Errorf("of %d cases, %d have the default operations, %d a think time and %d loss on all links", cases, defaultOps, thinking, lossy)
	}
}

func TestOrdinaryCasesReplaceOnlyCasesWithFaults(t *testing.T) {
	s := searchWith(verdicts(func(*spec.Run) reports.Verdict { return reports.VerdictOK }), "occ", 15)
	s.Size = AllSizes
	if r := mustRun(t.Context(), t, s); !strings.Contains(r.String(), "by size         ordinary 1, small 14\n") || r.replication["raft"] < 10 {
		t.Error(r)
	}
}

func TestOrdinaryCasesWithoutFaults(t *testing.T) {
	for n := 1; n <= 5; n++ {
		c, err := Space{Seed: 1, Protocols: []string{"occ"}, FaultFree: true, Size: Ordinary}.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		if r, err := c.Run(); err != nil || r.Faults().Any() || r.Clients < 24 || r.Requests < 300 {
			t.Errorf("case %d: %s: %v", n, r.Command(), err)
		}
	}
}
