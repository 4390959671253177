//go:build long

package locktable_test

import (
	"testing"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/tuned"
	"interleave/sim/fuzz"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

type randomWaiter struct{ *rng.Stream }

func (r randomWaiter) Next(waiters []policy.Waiter) int { return int(r.Uint64n(uint64(len(waiters)))) }

func init() {
	policy.Register(&policy.Policy{Name: "random", NewGranting: func(e policy.Env) policy.Granting { return randomWaiter{e.Rand} }})
	for _, p := range variants() {
		txnproto.Register(p)
	}
}

func TestFuzz(t *testing.T) {
	for _, p := range variants() {
		t.Run(p.Name, func(t *testing.T) { fuzz.Run(t, p.Name, fuzz.Options{Runs: 10}) })
	}
}

// simulate fuzz draws only the built-in policies.
func TestFuzzRandomGranting(t *testing.T) {
	for _, protocol := range []string{"2pl", "2pl-timeout", "2pl-basic", "2pl-ordered", "mv2pl", "rc", "si", "ssi"} {
		t.Run(protocol, func(t *testing.T) {
			fuzz.Run(t, protocol, fuzz.Options{Runs: 8, Seed: 3, Params: map[string]string{"queue": "random"}})
		})
	}
}
