package suite

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// TestAnomaliesAreKnown: protocols name anomalies that there are. Built-in protocols must list
// theirs, although the suite does not require it.
func TestAnomaliesAreKnown(t *testing.T) {
	var names []string
	for _, a := range Anomalies() {
		names = append(names, a.Name)
	}
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		if len(p.Anomalies) == 0 && !strings.HasSuffix(p.Promise, "serializable") {
			t.Errorf("%s guarantees only %s, but lists no anomalies", p.Name, p.Promise)
		}
		for _, a := range p.Anomalies {
			if !slices.Contains(names, a) {
				t.Errorf("%s: there is no anomaly %q: want some of %q", p.Name, a, names)
			}
		}
	})
}

// prevented returns the checker's kinds that must not occur under p at all: a kind
// that several anomalies go by is prevented when all of them are.
func prevented(p *txnproto.Protocol) []history.Kind {
	var kinds, possible []history.Kind
	for _, a := range Anomalies() {
		if slices.Contains(p.Anomalies, a.Name) {
			possible = append(possible, a.Kind)
		} else {
			kinds = append(kinds, a.Kind)
		}
	}
	if slices.Contains(p.Anomalies, "lost update") { // InnoDB has no read skew of plain reads, but such a cycle can span two rows.
		possible = append(possible, history.GSingle)
	}
	kinds = append(kinds, history.Inconsistent, history.G1a)
	return slices.DeleteFunc(kinds, func(k history.Kind) bool { return slices.Contains(possible, k) })
}

// TestThePreventedNeverOccurs runs random small transactions. Its sample leaves out the protocols that list no anomalies,
// since their level excludes all, and TestEveryProtocolConforms checks the level.
func TestThePreventedNeverOccurs(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		if len(p.Anomalies) > 0 {
			random(t, p, suite.Choose(t, 800, 20_000))
		} else {
			random(t, p, suite.Choose(t, 0, 4000))
		}
	})
}

// random runs random small transactions, at least so many, and fails when something that
// p prevents occurs.
func random(t *testing.T, p *txnproto.Protocol, transactions int) {
	never := prevented(p)
	starved := 0
	for seed, n := rng.Seed(1), 0; n < transactions; seed++ {
		d, res, err := RunLoad(controltest.Config{
			Protocol: p, Shards: 1 + 2*int(seed%2), Keys: 8, Present: []txnproto.Key{0, 1, 3, 6}, Seed: seed,
			DeclareReadOnly: seed%4 < 2,
		}, mockhost.Clients{Count: 8, Requests: 25, LeaderChanges: int(seed%3) * int(seed%2), MaxAttempts: 2000}, 5)
		if errors.Is(err, mockhost.ErrStarved) {
			// Liveness is the conformance suite's business. Here it must stay rare.
			if starved++; 100*starved > int(seed-1)+100 {
				t.Fatalf("seed %d: starved for the %d. time: %v", seed, starved, err)
			}
			continue
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		n += len(d.History)
		for i := range res.Anomalies { // of each kind those first that are no phantoms
			if k := kindOf(&res.Anomalies[i]); slices.Contains(never, k) {
				t.Fatalf("seed %d: %v is not among the Anomalies of its registration:\n%v", seed, k, res)
			}
		}
	}
}
