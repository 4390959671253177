package optimistic

import (
	"fmt"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// The serializable protocols other than occ, with their parameters.
var serializable = []struct {
	name   string
	params map[string]string
}{
	{"occ-parallel", nil},
	{"occ-forward", nil},
	{"occ-forward", map[string]string{"policy": "abort"}},
	{"silo", nil},
	{"silo", map[string]string{"node-keys": "1"}},
	{"tictoc", nil},
}

// runFamily runs random clients, and fails if one is stuck, the guaranteed level is violated or a controller leaks state.
func runFamily(t *testing.T, p *txnproto.Protocol, params map[string]string, shards int, seed rng.Seed) {
	_, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: p, Params: params, Shards: shards, Keys: 9,
			Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
		},
		Clients: 8, Requests: 12, Ops: 4, LeaderChanges: int(seed % 4),
	})
	if err != nil {
		t.Fatalf("%s %v, %d shards, seed %d: %v", p.Name, params, shards, seed, err)
	}
}

// Random clients on one and on several shards, with leader changes: every history is serializable,
// every transaction finishes, and no state leaks.
func TestFamilyIsSerializableAndEnds(t *testing.T) {
	for _, p := range serializable {
		for _, shards := range []int{1, 3} {
			t.Run(fmt.Sprintf("%s%v/%d", p.name, p.params, shards), func(t *testing.T) {
				for seed := range suite.Choose[rng.Seed](t, 4, 200) {
					runFamily(t, txnproto.MustProtocol(p.name), p.params, shards, seed)
				}
			})
		}
	}
}

// reserveAtOnce returns the protocol with a reservation threshold of 0, so that short runs
// have many reservations.
func reserveAtOnce(t testing.TB, name string) *txnproto.Protocol {
	p := *txnproto.MustProtocol(name)
	create := p.New
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		c := create(h, params)
		switch c := c.(type) {
		case *occ:
			c.reservations.threshold = 0
		case *occVersion:
			c.reservations.threshold = 0
		case *occForward:
			c.reservations.threshold = 0
		case *silo:
			c.reservations.threshold = 0
		case *tictoc:
			c.reservations.threshold = 0
		default:
			t.Fatalf("%s has a controller of another kind", name)
		}
		return c
	}
	return &p
}

// With reservations, every transaction still finishes and no state leaks.
func TestReservationsAreReleased(t *testing.T) {
	for _, name := range []string{"occ", "occ-version", "occ-forward", "silo", "tictoc"} {
		for seed := range suite.Choose[rng.Seed](t, 6, 40) {
			runFamily(t, reserveAtOnce(t, name), nil, 3, seed)
		}
	}
}
