package snapshot

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
)

var names = []string{"rc", "si", "ssi", "mv2pl", "postgres", "innodb"}

// Random clients on one and on several shards, with changes of leader: everything
// ends, the promised level is kept, and nothing is left behind.
func TestRandomRunsKeepTheirLevel(t *testing.T) {
	for _, name := range names {
		for _, shards := range []int{1, 3} {
			t.Run(fmt.Sprint(name, "/", shards), func(t *testing.T) {
				for seed := range suite.Choose[rng.Seed](t, 4, 200) {
					runLoad(t, name, shards, seed)
				}
			})
		}
	}
}

func runLoad(t *testing.T, name string, shards int, seed rng.Seed) conformance.Result {
	p := txnproto.MustProtocol(name)
	r, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: p, Shards: shards, Keys: 9,
			Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
		},
		Clients: 8, Requests: 12, Ops: 4, LeaderChanges: int(seed % 4),
	})
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	for _, s := range r.Shards {
		nothingLeft(t, seed, s.Controller())
	}
	return r
}

// Under postgres and innodb each transaction has what it asks for, whatever the others ask for.
func TestMixedLevels(t *testing.T) {
	for _, name := range []string{"postgres", "innodb"} {
		t.Run(name, func(t *testing.T) { mixedLevels(t, txnproto.MustProtocol(name)) })
	}
}

func mixedLevels(t *testing.T, p *txnproto.Protocol) {
	mixes := [][]txnproto.Level{
		{txnproto.ReadCommitted, txnproto.RepeatableRead, txnproto.Serializable},
		{txnproto.Serializable, txnproto.Serializable, txnproto.ReadCommitted},
		{txnproto.RepeatableRead, txnproto.Serializable, txnproto.DefaultLevel, txnproto.Serializable},
	}
	spared := 0 // runs in which somebody asked for less, and got less
	seeds := suite.Choose(t, 24, 150)
	for seed := range rng.Seed(seeds) {
		r, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{
				Protocol: p, Shards: 1 + int(seed%2)*2, Keys: 6, Present: []txnproto.Key{0, 2, 3, 5}, Seed: seed,
				Levels: mixes[int(seed)%len(mixes)],
			},
			Clients: 8, Requests: 15, Ops: 4, LeaderChanges: int(seed % 4),
		})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if !r.Isolation.Keeps(history.Snapshot) {
			spared++
		}
		for _, s := range r.Shards {
			nothingLeft(t, seed, s.Controller())
		}
	}
	if spared < seeds/3 {
		t.Errorf("%d runs broke snapshots somewhere: the levels are not tested against each other", spared)
	}
}

// Short transactions over two shards whose leaders change all the time: what a
// prepared transaction has read stays protected.
func TestManyLeaders(t *testing.T) {
	for _, name := range names {
		for seed := range suite.Choose[rng.Seed](t, 6, 150) {
			runManyLeaders(t, name, seed)
		}
	}
}

func runManyLeaders(t *testing.T, name string, seed rng.Seed) {
	p := txnproto.MustProtocol(name)
	_, err := conformance.RunLoad(conformance.Load{
		Config:  controltest.Config{Protocol: p, Shards: 2, Keys: 4, Present: []txnproto.Key{0, 1, 2, 3}, Seed: seed},
		Clients: 6, Requests: 15, LeaderChanges: 80,
		Programs: func(client, n int) []txnproto.Op {
			k := txnproto.Key(client+n) % 4
			return []txnproto.Op{read(k), write((k + 1 + txnproto.Key(n)%3) % 4)}
		},
	})
	if err != nil {
		t.Fatalf("%s, seed %d: %v", name, seed, err)
	}
}

// nothingLeft checks that an idle controller has no state except committed SSI records.
func nothingLeft(t *testing.T, seed rng.Seed, c txnproto.Controller) {
	for line := range strings.Lines(fmt.Sprint(c)) {
		if !strings.Contains(line, ") committed") {
			t.Fatalf("seed %d: state is left:\n%s", seed, c)
		}
	}
}
