package storage

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto"
)

// TestRows: a store holds what a plain map holds, and what one holds whose rows are found by
// hash alone, before and after its rows have got cells by number.
func TestRows(t *testing.T) {
	for _, placement := range PlacementNames {
		for _, v := range []txnproto.Versioning{txnproto.VersionLatest, txnproto.VersionByCommit, txnproto.VersionByBegin} {
			t.Run(fmt.Sprintf("%s/%v", placement, v), func(t *testing.T) { testRows(t, placement, v) })
		}
	}
}

func testRows(t *testing.T, placement string, v txnproto.Versioning) {
	const shards, initial, keys, steps = 3, 1000, 1400, 12_000
	place, err := NewPlacement(placement, shards, initial)
	if err != nil {
		t.Fatal(err)
	}
	for shard := range txnproto.ShardID(shards) {
		store, hashed := NewStore(shard, place, rowsOnly{n: initial}, v), NewStore(shard, place, rowsOnly{n: initial}, v)
		hashed.rows.initial.n = 0
		rows := map[txnproto.Key]txnproto.Value{} // what is not deleted
		compare := func() {
			if k, ok := Differs(store, hashed); ok {
				t.Fatalf("shard %d: key %d is not the same by hash alone", shard, k)
			}
			if want, got := keysOf(hashed), keysOf(store); !slices.Equal(want, got) {
				t.Fatalf("shard %d: rows written:\n%s", shard, cmp.Diff(want, got))
			}
		}
		s := rng.Seed(3).Stream("rows")
		byHash := 0 // steps before rows had cells by number
		for step := range steps {
			k, ok := place.Next(shard, txnproto.Key(s.Uint64n(keys)))
			if !ok {
				k, _ = place.Next(shard, 0)
			}
			put, version := txnproto.Put{Key: k, Value: txnproto.Value(step), Deleted: s.Uint64n(8) == 0}, txnproto.Version(0)
			if v != txnproto.VersionLatest {
				version = txnproto.Version(step + 1)
			}
			a := store.Install(&put, version)
			if step%1000 == 50 {
				if _, ok := Differs(store, hashed); !ok {
					t.Fatalf("shard %d: a store that lacks a version of key %d is said to be the same", shard, k)
				}
			}
			if b := hashed.Install(&put, version); a != b {
				t.Fatalf("shard %d installs key %d as version %d, want %d", shard, k, a, b)
			}
			rows[k] = put.Value
			if put.Deleted {
				delete(rows, k)
			}
			if len(store.rows.direct) == 0 {
				byHash++
			}
			k = txnproto.Key(s.Uint64n(keys)) // maybe of another shard
			Prefetch(store, k)
			got := store.Get(k)
			if want := hashed.Get(k); got != want {
				t.Fatalf("shard %d, key %d: %+v, but %+v by hash alone", shard, k, got, want)
			}
			if want, there := rows[k]; there && (!got.Exists || got.Value != want) {
				t.Fatalf("shard %d, key %d: %+v, want %d", shard, k, got, want)
			}
			if step%1000 == 50 {
				compare()
			}
		}
		if byHash < 5 || byHash > steps/2 || len(hashed.rows.direct) > 0 {
			t.Errorf("shard %d: rows got cells by number after %d steps: the test is to see both", shard, byHash)
		}
		compare()
	}
}

func keysOf(s *Store) []txnproto.Key {
	var keys []txnproto.Key
	for _, r := range s.sortedRows() {
		keys = append(keys, r.key)
	}
	return keys
}
