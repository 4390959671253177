package storage

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/txnproto"
)

func multiversionStore(t *testing.T, keys uint64) *Store {
	t.Helper()
	place, err := NewPlacement("range", 1, 0)
	if err != nil {
		t.Fatal(err)
	}
	return NewStore(0, place, flat{keys}, txnproto.VersionByCommit)
}

func TestDeadRowsCountUntilTheyArePurged(t *testing.T) {
	scan := func(lo, hi txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Scan, Key: lo, End: hi} }
	readRow5 := txnproto.Op{Kind: txnproto.Read, Key: 5}
	for _, c := range []struct {
		op                   txnproto.Op
		horizon              txnproto.Version
		deletes, withUpdates uint64
	}{
		{scan(0, 30), 0, 3, 7},
		{scan(2, 5), 0, 1, 1},
		{scan(6, 20), 0, 0, 0},
		{scan(0, 30), 1, 2, 6},
		{scan(0, 30), 4, 1, 3},
		{scan(0, 30), 8, 0, 0},
		{readRow5, 0, 0, 1}, // three versions, since the store does not keep the initial one
		{readRow5, 4, 0, 1},
		{readRow5, 6, 0, 0},
	} {
		for updates, want := range map[bool]uint64{false: c.deletes, true: c.withUpdates} {
			s := multiversionStore(t, 10)
			if updates {
				CountUpdatesAsDead(s)
			}
			// These get the versions 1 to 8. Row 20 is inserted, and then deleted.
			for i, p := range []txnproto.Put{
				{Key: 1, Deleted: true}, {Key: 2, Deleted: true}, {Key: 5}, {Key: 5}, {Key: 5}, {Key: 5}, {Key: 20}, {Key: 20, Deleted: true},
			} {
				s.Install(&p, txnproto.Version(i+1))
				if i == 3 { // the rows so far are indexed before they are purged
					PassDead(s, new(scan(0, 30)))
					TakeWork(s)
				}
			}
			PurgeDead(s, c.horizon)
			PassDead(s, &c.op)
			if got, _ := TakeWork(s); got != want {
				t.Errorf("%v from %d to %d, horizon %d, updates %t: %d steps, want %d", c.op.Kind, c.op.Key, c.op.End, c.horizon, updates, got, want)
			}
		}
	}
}

// The estimate counts the present rows. Those that only an older snapshot has are counted when it reads them.
func TestEveryReturnedRowIsCountedOnce(t *testing.T) {
	s := multiversionStore(t, 10)
	for i, k := range []txnproto.Key{0, 1, 4, 9} {
		s.Install(&txnproto.Put{Key: k, Deleted: true}, txnproto.Version(i+1))
	}
	if all, limited := s.rowsIn(0, 10, 100), s.rowsIn(0, 10, 3); all != 6 || limited != 3 {
		t.Errorf("%d rows, and %d with a limit; want 6 and 3", all, limited)
	}
	ScanOp(s, &txnproto.Op{Kind: txnproto.Scan, End: 10, Snapshot: 1}, nil)
	if _, rows := TakeWork(s); rows != 3 {
		t.Errorf("the snapshot has %d rows that were deleted later, want 3", rows)
	}
}

// Beside a long snapshot, a scan returns a bounded number of tombstones, and still all rows that its own snapshot has.
func TestScansOmitTombstonesThatALongSnapshotRetains(t *testing.T) {
	const keys = 3000
	s, r := multiversionStore(t, keys), rand.New(rand.NewPCG(1, 2))
	existing := func(rows []txnproto.Row) []txnproto.Row {
		return slices.DeleteFunc(rows, func(row txnproto.Row) bool { return !row.Exists })
	}
	for head := range keys {
		newest := txnproto.Version(head + 1)
		s.Install(&txnproto.Put{Key: txnproto.Key(head ^ 3), Deleted: true}, newest)
		if head == 2500 {
			s.Collect(500)
		}
		if head < maxPending || head%50 != 0 {
			continue
		}
		for _, v := range []txnproto.Version{newest, newest - 2*purgeLag, txnproto.Version(500 + r.IntN(head-500))} {
			end := txnproto.Key(head + 10)
			rows, _ := s.scanUnpurged(0, end, v, nil, nil)
			if tombstones := len(rows) - int(CountExisting(rows)); tombstones > purgeLag+2*walkBefore {
				t.Fatalf("head %d, snapshot %d: %d tombstones", head, v, tombstones)
			}
			if got, want := existing(rows), existing(s.Scan(0, end, v, nil)); !slices.Equal(got, want) {
				t.Fatalf("head %d, snapshot %d: %d rows, want %d", head, v, len(got), len(want))
			}
		}
	}
}
