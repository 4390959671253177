//go:build slow

package sim_test

import (
	"fmt"
	"math"
	"testing"
)

// Consider a first-come, first-served M/M/1 queue with load ρ = λ/μ and deadline D, and let V be its unfinished work. Below
// D, the rates of crossing a level in both directions give V the density λ·p·exp(-(μ-λ)x), where p is the probability of
// an idle server. Let e = exp(-(μ-λ)D). An arrival finds V < D and needs more than D - V with probability p·e.
//
//   - If the deadline applies until the end of service, V never exceeds D, so p = (1-ρ)/(1-ρe). The share p·e misses.
//   - If it applies until the start of service, V exceeds D with probability ρ·p·e, so p = (1-ρ)/(1-ρ²e). That share is
//     abandoned, and a further p·e finishes late.
//
// A think time can be interrupted, and is the first kind of service. A commit cannot, and is the second.
func TestMissesAgreeWithMM1(t *testing.T) {
	const (
		idle = "protocol=none replication=none shards=1 network=0s bandwidth=0 fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s " +
			"keys=100 update=1 check=false deadline=3ms requests=40000 "
		muD = 3
	)
	for i, rho := range []float64{0.5, 0.9, 1.2, 2} {
		e := math.Exp(-muD * (1 - rho))
		toEnd, late := e*(1-rho)/(1-rho*e), e*(1-rho)/(1-rho*rho*e)
		for j, c := range []struct {
			server            string
			abandoned, missed float64
		}{
			{"clients=1 ops=2 workload-param=op-think=exp:1ms", toEnd, toEnd},
			{"clients=1 ops=1 cpu-commit=exp:1ms", rho * late, (1 + rho) * late},
			{"clients=3 mpl=1 ops=1 cpu-commit=exp:1ms", rho * late, (1 + rho) * late},
		} {
			if (i+j)%3 != 0 { // every load and every server occurs
				continue
			}
			r := runAbandoning(t, fmt.Sprint(idle, c.server, " rate=", 1000*rho))
			mustBeOK(t, r)
			abandoned := float64(r.GivenUp) / float64(r.GivenUp+r.Committed)
			t.Logf("load %v, %s: missed %.4f (formula %.4f), abandoned %.4f (%.4f)", rho, c.server, *r.Missed, c.missed, abandoned, c.abandoned)
			// The standard error is at most 0.0025 for independent requests, and about twice that in a queue.
			if math.Abs(*r.Missed-c.missed) > 0.015 || math.Abs(abandoned-c.abandoned) > 0.015 {
				t.Error("want both within 0.015")
			}
		}
	}
}
