package programs

import (
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

func TestPieceHasOnlyLocalWrites(t *testing.T) {
	set := &commit.ReadSet{Rows: []txnproto.Row{{Key: 2, Value: 10, Exists: true}, {Key: 4, Value: 20, Exists: true}, {Key: 6, Exists: true}}}
	ran := RunPiece([]txnproto.Op{
		{Kind: txnproto.ReadForUpdate, Key: 4},
		{Kind: txnproto.Write, Key: 3, Value: 1},
		{Kind: txnproto.Delete, Key: 6},
		{Kind: txnproto.Write, Key: 4, Value: 7},
		{Kind: txnproto.Modify, Key: 2, Value: 5},
		{Kind: txnproto.Modify, Key: 2, Value: 1},
	}, set, func(k txnproto.Key) bool { return k%2 == 0 })
	if want := []txnproto.Put{{Key: 2, Value: 16}, {Key: 4, Value: 7}, {Key: 6, Deleted: true}}; !slices.Equal(ran.Puts, want) {
		t.Errorf("writes %+v, want %+v", ran.Puts, want)
	}
	if want := []txnproto.Key{4, 2}; !slices.Equal(ran.Revisited, want) || ran.Outcome != txnproto.Committed {
		t.Errorf("%v after revisiting %v, want a commit and %v", ran.Outcome, ran.Revisited, want)
	}
}
