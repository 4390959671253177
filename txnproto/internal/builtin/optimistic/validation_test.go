package optimistic

import (
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// variants are the protocols for which each case below has an expectation, in that order.
var variants = []string{"occ", "occ-parallel", "occ-forward", "occ-version"}

// play runs a schedule on the rows 0 to 5, and returns the final state of t1 and the work of the first shard.
func play(protocol string, shards int, schedule string) (string, txnproto.Work) {
	cfg := controltest.Config{Protocol: txnproto.MustProtocol(protocol), Shards: shards, Keys: 10, Present: []txnproto.Key{0, 1, 2, 3, 4, 5}}
	states, d := controltest.Play(cfg, strings.Split(schedule, ";"))
	first, _, _ := strings.Cut(states[len(states)-1], ",")
	return strings.TrimPrefix(first, "t1 "), d.Shards[0].Stats().Work
}

// A serializability check cannot notice a needless abort, so these cases lie on both sides of each rule.
func TestValidationAbortsOnlyOnConflict(t *testing.T) {
	const valid, stale = "committed committed committed committed", "validation validation validation committed"
	for _, c := range []struct {
		shards         int
		schedule, want string // t1 tries to commit at the end
	}{
		{1, "t1 read 1; t2 update 1; t2 commit", stale},
		{1, "t1 read 1; t2 update 2; t2 commit", valid},
		{1, "t1 rmw 1; t2 update 1; t2 commit", "validation validation validation validation"},
		{1, "t1 update 1; t1 read 1; t2 update 1; t2 commit", valid},
		{1, "t1 read 1; t1 rmw 2; t2 update 1; t2 commit", stale},
		// Backward validation does not know that the read came after the write.
		{1, "t1 read 0; t2 update 1; t2 commit; t1 read 1", "validation validation committed committed"},
		// Only forward validation acts before the outcome of the writer is known.
		{2, "t1 read 1; t2 update 0; t2 update 1; t2 prepare 2; t2 abort", "committed committed validation committed"},
		{1, "t1 read 1; t2 update 1; t2 prepare", "pending pending validation committed"},
		{1, "t1 update 1; t2 update 1; t2 prepare", "committed pending committed waits"},
		// A range includes its start, but not its end.
		{1, "t1 scan 2 4; t2 update 1; t2 update 4; t2 commit", valid},
		{1, "t1 scan 2 4; t2 update 2; t2 commit", stale},
		{1, "t1 scan 2 4; t2 update 3; t2 commit", stale},
		{1, "t1 scan 2 4; t1 update 4; t2 update 4; t2 commit", valid},
		{1, "t1 scan 2 4; t1 update 2; t2 update 3; t2 commit", stale},
		{2, "t1 scan 0 4; t2 update 4; t2 update 5; t2 prepare 1; t2 abort; t3 update 2; t3 commit", stale},
		// Across shards, the reads of a prepared transaction are protected.
		{2, "t1 update 0; t2 read 0; t2 update 1; t2 prepare", "waits pending waits committed"},
		{2, "t1 update 2; t2 scan 0 3; t2 update 1; t2 prepare", "waits pending waits committed"},
		{2, "t1 update 4; t2 scan 0 4; t2 update 1; t2 prepare", valid},
		{1, "t1 update 2; t2 scan 0 3; t2 update 1; t2 prepare", valid},
	} {
		for i, want := range strings.Fields(c.want) {
			if got, _ := play(variants[i], c.shards, c.schedule+"; t1 commit"); got != want {
				t.Errorf("%s, %d shards, %s: t1 is %s, want %s", variants[i], c.shards, c.schedule, got, want)
			}
		}
	}
}

// A check is the lookup of one key, and a step is the visit of one entry of another set.
func TestWorkOfValidation(t *testing.T) {
	for schedule, want := range map[string][4]txnproto.Work{
		"t1 read 0; t1 read 1; t2 update 1; t2 commit; t1 commit": {{Checks: 2, Steps: 1}, {Checks: 3, Steps: 1}, {Checks: 1, Steps: 1}, {Checks: 1}},
		"t1 update 1; t2 update 1; t2 commit; t1 commit":          {{}, {Checks: 2, Steps: 1}, {Checks: 2}, {Checks: 2}},
		// Ranges are compared with each written key, or each active transaction, until the scanner has finished.
		"t1 scan 0 2; t2 update 3; t2 update 4; t2 commit; t1 commit; t3 update 5; t3 commit": {{Steps: 2}, {Checks: 3, Steps: 2}, {Checks: 3, Steps: 3}, {Checks: 3}},
	} {
		for i, protocol := range variants {
			if _, got := play(protocol, 1, schedule); got != want[i] {
				t.Errorf("%s, %s: %+v, want %+v", protocol, schedule, got, want[i])
			}
		}
	}
}

func TestWritersThatAReadMayHaveMissed(t *testing.T) {
	const readAt = 7
	reader := occTxn{accessSets: accessSets{tx: &txnproto.Txn{}}, began: 5}
	for writer, want := range map[validatedTxn]bool{
		{client: 1}: true, {client: 1, finished: 5}: false, {client: 1, finished: 6}: true, {client: 1, finished: 6, aborted: true}: false,
		{client: 0}: true, {client: 0, finished: 7}: false, {client: 0, finished: 8}: true, // the reader's own client
	} {
		if got := reader.overlaps(&writer) && !reader.sawOwnClient(&writer, readAt); got != want {
			t.Errorf("%+v: got %v", writer, got)
		}
	}
}

func TestHistoryGrowsAndFinishesOutOfOrder(t *testing.T) {
	const n = 40
	h := newHistory()
	for slot := 1; slot <= n; slot++ {
		h.add(accessSets{tx: &txnproto.Txn{Slot: slot}, ranges: make([]keyRange, slot%2)}, true)
	}
	for tn := txnNumber(n); tn > 0; tn-- {
		if h.at(tn).slot != int32(tn) || h.finishedTN() != 0 || h.scanners != int(tn+1)/2 {
			t.Fatalf("number %d is %+v; finished up to %d, with %d scanners", tn, h.at(tn), h.finishedTN(), h.scanners)
		}
		h.finish(tn, txnproto.Committed)
	}
	if h.finishedTN() != n || len(h.ring) != 64 {
		t.Errorf("finished up to %d, in a ring of %d", h.finishedTN(), len(h.ring))
	}
}

func TestFifthWaitReservesAgainstYoungerTransactions(t *testing.T) {
	sets := func(start int, write, read, scan txnproto.Key) accessSets {
		info := txnproto.Info{ID: txnproto.TxnID(start), FirstTS: txnproto.Timestamp(start)}
		tx := &txnproto.Txn{Info: info, Slot: start, Puts: []txnproto.Put{{Key: write}}}
		return accessSets{tx: tx, reads: []txnproto.Key{read}, ranges: []keyRange{{scan, scan + 1}}}
	}
	const written, read, scanned, other = 1, 2, 3, 4
	r, holder := newReservations(), sets(2, written, read, scanned)
	for waits := 1; waits <= 5; waits++ {
		r.noteWait(holder)
		for keys, conflicts := range map[[3]txnproto.Key]bool{
			{written, other, other}: true, {read, other, other}: true, {scanned, other, other}: true,
			{other, written, other}: true, {other, other, written}: true, {other, read, scanned}: false,
		} {
			for start := 1; start <= 3; start++ {
				if _, got := r.conflict(sets(start, keys[0], keys[1], keys[2])); got != (conflicts && waits == 5 && start == 3) {
					t.Errorf("after %d waits, T%d with keys %v conflicts: %v", waits, start, keys, got)
				}
			}
		}
		r.cancel(holder.tx)
	}
}
