package storage

import (
	"math"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/txnproto"
)

// holes is a base in which odd keys hold no row, nor any from 6 on.
type holes struct{ txnproto.Workload }

func (holes) InitialKeys() uint64                   { return 6 }
func (holes) Initial(k txnproto.Key) txnproto.Value { return txnproto.Value(k) }
func (holes) From(k txnproto.Key) (txnproto.Key, bool) {
	k += k % 2
	return k, k < 6
}

// TestStoreWithHoles: an absent initial row is not there until it is inserted, and
// is gone again when it has been deleted.
func TestStoreWithHoles(t *testing.T) {
	place, err := NewPlacement("range", 1, 6)
	if err != nil {
		t.Fatal(err)
	}
	s := NewStore(0, place, holes{}, txnproto.VersionLatest)
	keys := func() (out []txnproto.Key) {
		for k, ok := s.NextKey(0); ok; k, ok = s.NextKey(k + 1) {
			out = append(out, k)
		}
		var scanned []txnproto.Key
		for _, r := range s.Scan(0, 6, 0, nil) {
			if r.Exists {
				scanned = append(scanned, r.Key)
			}
		}
		if d := cmp.Diff(out, scanned); d != "" {
			t.Error(d)
		}
		return out
	}
	if d := cmp.Diff([]txnproto.Key{0, 2, 4}, keys()); d != "" {
		t.Error(d)
	}
	s.Install(&txnproto.Put{Key: 3, Value: 9}, 0)
	s.Install(&txnproto.Put{Key: 4, Deleted: true}, 0)
	if d := cmp.Diff([]txnproto.Key{0, 2, 3}, keys()); d != "" {
		t.Error(d)
	}
	if s.Get(1).Exists || !s.Get(3).Exists || s.Get(4).Exists {
		t.Error("the rows of keys 1, 3 and 4 are wrong")
	}
	s.Install(&txnproto.Put{Key: 3, Deleted: true}, 0)
	if d := cmp.Diff([]txnproto.Key{0, 2}, keys()); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff([]txnproto.Key{4}, AppendDeleted(s, nil)); d != "" {
		t.Errorf("deleted: key 3 held no row at the start, and has none again:\n%s", d)
	}
}

// countedThirds counts the lookups of initial keys.
type countedThirds struct {
	thirds
	lookups *int
}

func (w countedThirds) From(k txnproto.Key) (txnproto.Key, bool) {
	*w.lookups++
	return w.thirds.From(k)
}

// TestNextKeySkipsTombstones: deleting the first row and finding the next one takes the same
// work however many rows were deleted before, and leaves a single run.
func TestNextKeySkipsTombstones(t *testing.T) {
	const rows = 2000
	lookups := 0
	s := NewStore(0, hashPlacement{1}, countedThirds{thirds{flat{3 * rows}}, &lookups}, txnproto.VersionLatest)
	for i := range txnproto.Key(rows) {
		lookups = 0
		k, ok := s.NextKey(0)
		if !ok || k != 3*i {
			t.Fatalf("after %d deletions the first key is %d, %t", i, k, ok)
		}
		s.Install(&txnproto.Put{Key: k, Deleted: true}, 0)
		if lookups > 8 {
			t.Fatalf("deletion %d took %d lookups", i, lookups)
		}
	}
	s.Install(&txnproto.Put{Key: math.MaxUint64, Deleted: true}, 0)
	if k, ok := s.NextKey(0); ok || s.tombstoneRuns.firstByLast.Len() != 1 {
		t.Errorf("all rows are deleted: first key %d, %t; %d runs", k, ok, s.tombstoneRuns.firstByLast.Len())
	}
}
