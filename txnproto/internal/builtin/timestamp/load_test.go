package timestamp

import (
	"fmt"
	"testing"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

var names = []string{"to", "to-thomas", "to-strict", "mvto"}

// Random clients on one and on several shards, with leader changes: every transaction finishes, no
// prewrite or version leaks, and every dependency follows timestamp order, which implies
// serializability.
func TestRandomRunsFollowTimestamps(t *testing.T) {
	for _, name := range names {
		for _, shards := range []int{1, 3} {
			t.Run(fmt.Sprint(name, "/", shards), func(t *testing.T) {
				for seed := range suite.Choose[rng.Seed](t, 8, 300) {
					runLoad(t, name, shards, seed)
				}
			})
		}
	}
}

func runLoad(t *testing.T, name string, shards int, seed rng.Seed) conformance.Result {
	r, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: txnproto.MustProtocol(name), Shards: shards, Keys: 9,
			Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
		},
		Clients: 8, Requests: 12, Ops: 4, LeaderChanges: int(seed % 4),
	})
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	if err := checkTimestampOrder(r.History); err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	for _, s := range r.Shards {
		switch c := s.Controller().(type) {
		case *to:
			noneLeft(t, seed, c, s.Store())
		case *mvto:
			if c.versions.uncommittedKeys.Len() != 0 {
				t.Fatalf("seed %d: %d keys have pending versions", seed, c.versions.uncommittedKeys.Len())
			}
			for i := range c.versions.chains {
				c.versions.collectGarbage(chainID(i), s.OldestTS())
			}
			if left := len(c.versions.all) - 1 - len(c.versions.free); left != 0 {
				t.Fatalf("seed %d: %d versions are left that nobody can read", seed, left)
			}
		}
	}
	return r
}

// checkTimestampOrder verifies that every dependency follows timestamp order. Whoever reads or writes a version is no older
// than the writers of that and all earlier versions of the key, and no younger than those of later ones.
func checkTimestampOrder(committed []*controltest.Attempt) error {
	type write struct {
		version txnproto.Version
		by      *controltest.Attempt
	}
	writes := map[txnproto.Key][]write{}
	for _, a := range committed {
		for _, w := range a.Writes {
			writes[w.Key] = append(writes[w.Key], write{w.Version, a})
		}
	}
	for _, a := range committed {
		var accessed []controltest.ReadOf
		for _, r := range a.Reads {
			accessed = append(accessed, r.ReadOf)
		}
		for _, w := range a.Writes {
			accessed = append(accessed, w.ReadOf)
		}
		for _, x := range accessed {
			for _, w := range writes[x.Key] {
				if w.by != a && (w.version <= x.Version) != (w.by.TS < a.TS) {
					return fmt.Errorf("the dependency between %v and %v on key %d goes back in time", w.by.ID, a.ID, x.Key)
				}
			}
		}
	}
	return nil
}

func noneLeft(t *testing.T, seed rng.Seed, c *to, store txnproto.Store) {
	if len(c.items.free) != len(c.items.prewrites)-1 {
		t.Fatalf("seed %d: %d of %d pending writes are left", seed, len(c.items.prewrites)-1-len(c.items.free), len(c.items.prewrites)-1)
	}
	for k, _, ok := c.items.absent.Ceil(0); ok; k, _, ok = c.items.absent.Ceil(k + 1) {
		if store.Get(k).Exists {
			t.Fatalf("seed %d: key %d is listed twice", seed, k)
		}
	}
}

// Blind writes never abort under the Thomas write rule, but do under basic TO.
func TestWritesAreSkipped(t *testing.T) {
	for name, thomas := range map[string]bool{"to": false, "to-thomas": true} { // order: each by itself
		skipped, late := uint64(0), 0
		for seed := range suite.Choose[rng.Seed](t, 6, 20) {
			r, err := conformance.RunLoad(conformance.Load{
				Config:  controltest.Config{Protocol: txnproto.MustProtocol(name), Shards: 2, Keys: 12, Seed: seed},
				Clients: 8, Requests: 20,
				Programs: func(client, n int) []txnproto.Op {
					late, own := txnproto.Key(n)%2, txnproto.Key(4+client)
					if client%2 == 0 {
						return []txnproto.Op{{Kind: txnproto.Write, Key: late}}
					}
					return []txnproto.Op{{Kind: txnproto.Write, Key: own}, {Kind: txnproto.Write, Key: own}, {Kind: txnproto.Delete, Key: late}}
				},
			})
			if err != nil {
				t.Fatal(err)
			}
			late += r.Aborts()[txnproto.TSOrder]
			skipped += r.Stats().Extra["skipped-writes"]
		}
		if (skipped > 0) != thomas || (late == 0) != thomas {
			t.Errorf("%s: %d writes are skipped, %d come too late", name, skipped, late)
		}
	}
}

// Without leader changes, a read-only transaction never aborts under mvto.
func TestReadsNeverAbort(t *testing.T) {
	for seed := range suite.Choose[rng.Seed](t, 6, 20) {
		r, err := conformance.RunLoad(conformance.Load{
			Config:  controltest.Config{Protocol: txnproto.MustProtocol("mvto"), Shards: 2, Keys: 6, Present: []txnproto.Key{0, 1, 2}, Seed: seed},
			Clients: 8, Requests: 20,
			Programs: func(client, n int) []txnproto.Op {
				k := txnproto.Key(n) % 6
				if client < 4 {
					return []txnproto.Op{{Kind: txnproto.Read, Key: k}, {Kind: txnproto.Scan, Key: 0, End: 6}, {Kind: txnproto.Read, Key: 5 - k}}
				}
				return []txnproto.Op{{Kind: txnproto.Write, Key: k}, {Kind: txnproto.Modify, Key: 5 - k}}
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range r.History {
			if a.Client < 4 && a.Number > 1 {
				t.Fatalf("seed %d: %v only reads and needs attempt %d", seed, a.ID, a.Number)
			}
		}
	}
}
