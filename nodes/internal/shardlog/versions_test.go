package shardlog

import (
	"bytes"
	"sort"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"interleave/internal/kernel/rng"
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// TestVersionsAgainstModel installs versions in any order and collects them; what
// a snapshot at or above the watermark sees is what a plain list of versions says.
func TestVersionsAgainstModel(t *testing.T) {
	place, err := storage.NewPlacement("hash", 1, 10)
	if err != nil {
		t.Fatal(err)
	}
	rapid.Check(t, func(t *rapid.T) {
		m := NewMachine(storage.NewStore(0, place, flat{keys: 10}, txnproto.VersionByBegin))
		model := map[txnproto.Key][]txnproto.Put{}
		// Timestamps of a counter are small, those of a clock are large.
		watermark := txnproto.Version(rapid.SampledFrom([]uint64{0, 1<<32 - 20, 1<<63 - 2000}).Draw(t, "from"))
		used := map[txnproto.Version]bool{}
		for range rapid.IntRange(1, 60).Draw(t, "installs") {
			v := txnproto.Version(rapid.Uint64Range(uint64(watermark)+1, uint64(watermark)+30).Draw(t, "version"))
			if used[v] {
				continue
			}
			used[v] = true
			p := txnproto.Put{Key: txnproto.Key(rapid.IntRange(8, 12).Draw(t, "key")), Value: txnproto.Value(v), Deleted: rapid.Bool().Draw(t, "deleted"), Version: v}
			m.Store.Install(&p, v)
			model[p.Key] = append(model[p.Key], p)
			if rapid.IntRange(0, 3).Draw(t, "collect") == 0 {
				watermark += txnproto.Version(rapid.IntRange(0, 10).Draw(t, "advance"))
				m.Store.Collect(watermark)
			}
		}
		for k := txnproto.Key(8); k <= 12; k++ {
			vs := model[k]
			sort.Slice(vs, func(i, j int) bool { return vs[i].Version < vs[j].Version })
			for at := max(watermark, 1); at < watermark+35; at++ {
				want := storage.Empty(m.Store).Get(k)
				for _, p := range vs {
					if p.Version <= at {
						want = txnproto.Row{Key: k, Value: p.Value, Version: p.Version, Exists: !p.Deleted}
					}
				}
				if got := m.Store.At(k, at); got != want {
					t.Fatalf("key %d at %d: %+v, want %+v", k, at, got, want)
				}
			}
		}
		var b bytes.Buffer
		if err := m.Snapshot(&b); err != nil {
			t.Fatal(err)
		}
		o := NewMachine(storage.NewStore(0, place, flat{keys: 10}, txnproto.VersionByBegin))
		if err := o.Restore(&b); err != nil {
			t.Fatal(err)
		}
		if d := m.Differs(o); d != "" {
			t.Fatalf("restored differs: %s", d)
		}
		m.Store.Collect(1 << 63)
		if old, _ := storage.OldVersions(m.Store); old != 0 {
			t.Fatalf("%d old versions are left when nothing may be read any more", old)
		}
	})
}

// TestYoungestVersionStays: whatever order writes are installed in, the youngest of each
// row is there at the end, and after a snapshot; timestamps may be readings of clocks.
func TestYoungestVersionStays(t *testing.T) {
	place, err := storage.NewPlacement("range", 1, 4)
	if err != nil {
		t.Fatal(err)
	}
	newMachineOf := func() *Machine {
		return NewMachine(storage.NewStore(0, place, flat{keys: 4}, txnproto.VersionByAge))
	}
	s := rng.Seed(5).Stream("order")
	for range 50 {
		m := newMachineOf()
		youngest := map[txnproto.Key]txnproto.Timestamp{}
		for i := range uint64(40) {
			ts := txnproto.Timestamp(s.Uint64n(1<<40))<<16 + txnproto.Timestamp(i+1)
			k := txnproto.Key(s.Uint64n(6))
			youngest[k] = max(youngest[k], ts)
			e := &Entry{Kind: EntryCommit, Puts: []txnproto.Put{{Key: k, Value: txnproto.Value(ts), Deleted: ts%4 == 0}}}
			e.Txn, e.TS = txnproto.TxnID(i+1), ts
			m.Apply(i+1, e)
			if got := txnproto.Timestamp(e.Puts[0].Version); got != ts {
				t.Fatalf("a write of timestamp %d is installed as version %d", ts, got)
			}
		}
		var b bytes.Buffer
		if err := m.Snapshot(&b); err != nil {
			t.Fatal(err)
		}
		restored := newMachineOf()
		if err := restored.Restore(&b); err != nil {
			t.Fatal(err)
		}
		for k, ts := range youngest { // order: each by itself
			want := txnproto.Row{Key: k, Value: txnproto.Value(ts), Version: txnproto.Version(ts), Exists: ts%4 != 0}
			for _, m := range []*Machine{m, restored} {
				if d := cmp.Diff(want, m.Store.Get(k)); d != "" {
					t.Fatalf("key %d:\n%s", k, d)
				}
			}
		}
	}
}
