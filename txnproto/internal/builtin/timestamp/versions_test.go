package timestamp

import (
	"slices"
	"testing"

	"interleave/txnproto"
)

// watermark is a clock whose oldest open transaction has a fixed timestamp.
type watermark struct {
	txnproto.Clock
	oldest txnproto.Timestamp
}

func (w watermark) OldestTS() txnproto.Timestamp { return w.oldest }

// T1 to T5 write one row out of order. The version of each is then read at ten times its timestamp.
func TestCollectionStopsAtTheFirstVersionInUse(t *testing.T) {
	s := newVersions(0)
	x, txns := s.ensure(0), make([]txnproto.Txn, 6)
	for _, n := range []int{3, 1, 5, 2, 4} {
		tx := &txns[n]
		tx.Slot, tx.TS = n, txnproto.Timestamp(n)
		s.open(tx)
		s.create(x, tx, 0)
		*s.rts(x, s.latestBefore(x, tx.TS+1)) = 10 * tx.TS
	}
	for _, step := range []struct {
		txn             int
		outcome         txnproto.Outcome
		oldest, baseRTS txnproto.Timestamp
		kept            []txnproto.Timestamp
	}{
		{2, txnproto.Committed, 2, 0, []txnproto.Timestamp{5, 4, 3, 2, 1}}, // The version of T1 is uncommitted.
		{4, txnproto.Committed, 2, 0, []txnproto.Timestamp{5, 4, 3, 2, 1}},
		{1, txnproto.Committed, 3, 20, []txnproto.Timestamp{5, 4, 3}},
		{3, txnproto.Aborted, 3, 20, []txnproto.Timestamp{5, 4}}, // An open transaction can still read the base version.
		{5, txnproto.Committed, 5, 50, nil},
	} {
		s.finish(&txns[step.txn], step.outcome, watermark{oldest: step.oldest})
		var kept []txnproto.Timestamp
		for v := s.chains[x].newest; v != 0; v = s.all[v].older {
			kept = append(kept, s.all[v].wts)
		}
		if baseRTS := *s.rts(x, 0); !slices.Equal(kept, step.kept) || baseRTS != step.baseRTS {
			t.Errorf("after T%d: versions %v above a base with R-ts %d, want %v and %d", step.txn, kept, baseRTS, step.kept, step.baseRTS)
		}
	}
	if len(s.free) != 5 {
		t.Errorf("%d versions were freed, want 5", len(s.free))
	}
}
