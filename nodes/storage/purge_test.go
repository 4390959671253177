package storage

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/txnproto"
)

// Jumping over purged rows changes no search result, and leaves a bounded number of tombstones.
func TestSearchesJumpOverPurgedRows(t *testing.T) {
	const keys = 3000
	place, err := NewPlacement("range", 1, 0)
	if err != nil {
		t.Fatal(err)
	}
	s := NewStore(0, place, flat{keys}, txnproto.VersionLatest)
	r := rand.New(rand.NewPCG(1, 2))
	present := make([]bool, 2*keys)
	for k := range keys {
		present[k] = true
	}
	write := func(k int, exists bool) {
		s.Install(&txnproto.Put{Key: txnproto.Key(k), Deleted: !exists}, 0)
		present[k] = exists
	}
	for head := range 2*keys - 100 {
		write(head^3, false) // slightly out of order
		write(min(head+keys, 2*keys-1), true)
		if head%50 != 0 {
			continue
		}
		retried := r.IntN(head + 1)
		write(retried, true)
		from := r.IntN(head + 1)
		if got, _ := s.NextKey(txnproto.Key(from)); int(got) != from+slices.Index(present[from:], true) {
			t.Fatalf("head %d: the next key from %d is %d", head, from, got)
		}
		end := txnproto.Key(head + 10)
		rows, omitted := s.scanUnpurged(0, end, 0, nil, nil)
		want := slices.DeleteFunc(s.Scan(0, end, 0, nil), func(row txnproto.Row) bool {
			return !row.Exists && slices.ContainsFunc(omitted, func(run txnproto.Row) bool { return run.Key <= row.Key && row.Key < txnproto.Key(run.Value) })
		})
		if !slices.Equal(rows, want) || len(rows) > 2*purgeLag+4*walkBefore {
			t.Fatalf("head %d: %d rows, omitting %v; want %d", head, len(rows), omitted, len(want))
		}
		write(retried, false)
	}
}
