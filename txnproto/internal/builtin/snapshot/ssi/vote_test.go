package ssi

import (
	"testing"

	"pgregory.net/rapid"

	"interleave/txnproto"
)

// Merged in any order, votes abort a transaction exactly when its earliest outConflict on any shard
// is not after its latest inConflict, or when it has written although it must not.
func TestVotesFindPivots(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 4).Draw(t, "branches")
		var votes []txnproto.Vote
		out, in, wrote, mustNotWrite := never, txnproto.Timestamp(0), false, false
		for range n {
			v := txnproto.Vote{voteFlags: flagValid}
			if rapid.Bool().Draw(t, "has out") {
				o := txnproto.Timestamp(rapid.IntRange(1, 9).Draw(t, "out"))
				v[voteOut], out = ^uint64(o), min(out, o)
			}
			if rapid.Bool().Draw(t, "has in") {
				i := txnproto.Timestamp(rapid.IntRange(1, 9).Draw(t, "in"))
				if rapid.Bool().Draw(t, "runs") {
					i = never
				}
				v[voteIn], in = uint64(i), max(in, i)
			}
			if rapid.Bool().Draw(t, "wrote") {
				v[voteFlags] |= flagWrote
				wrote = true
			}
			if rapid.Bool().Draw(t, "mustNotWrite") {
				v[voteFlags] |= flagMustNotWrite
				mustNotWrite = true
			}
			votes = append(votes, v)
		}
		want := txnproto.NoReason
		if out != never && out <= in || wrote && mustNotWrite {
			want = txnproto.SSIPivot
		}
		for _, order := range [][]txnproto.Vote{votes, rapid.Permutation(votes).Draw(t, "order")} {
			var sum txnproto.Vote
			got := txnproto.NoReason
			for _, v := range order {
				var r txnproto.AbortReason
				if sum, r = Agree(sum, v); r != txnproto.NoReason {
					got = r
				}
			}
			if got != want {
				t.Fatalf("votes %v end in %v, want %v", order, got, want)
			}
			if txnproto.Timestamp(^sum[voteOut]) != out {
				t.Fatalf("least out is agreed as %d, want %d", ^sum[voteOut], out)
			}
		}
	})
}
