package workloads

import (
	"math"
	"slices"
	"testing"

	"interleave/txnproto"
)

// The expected values are those of TAPIR's client, store/benchmark/retwisClient.cc.
func TestRetwisHasTheTransactionsOfTAPIR(t *testing.T) {
	type shape struct {
		class      string
		gets, puts int
	}
	want := map[shape]float64{{"add-user", 1, 3}: 0.05, {"follow", 2, 2}: 0.15, {"post-tweet", 3, 5}: 0.3}
	for gets := 1; gets <= 10; gets++ {
		want[shape{"load-timeline", gets, 0}] = 0.5 / 10
	}
	for _, given := range []map[string]string{nil, {"writes": "in-turn", "order": "drawn", "distribution": "zipfian", "keys": "10"}} {
		const n = 20_000
		w := mustNew(t, "retwis", given, 1)
		g, d := w.Generator(1, "client/0", 0), newDatabase(w)
		counts := map[shape]float64{}
		for i := range n {
			p := g.Next(nil)
			ops, _, _ := run(t, p, d, 1+i%2, true) // A retry with fresh keys has the same form.
			var gets, puts []txnproto.Key
			for _, op := range ops {
				if op.Kind.Writes() {
					puts = append(puts, op.Key)
				} else {
					gets = append(gets, op.Key)
				}
			}
			if puts != nil && slices.ContainsFunc(gets, func(k txnproto.Key) bool { return !slices.Contains(puts, k) }) {
				t.Fatalf("%v: a transaction gets %v and puts %v: want a put of each key that it gets", given, gets, puts)
			}
			if given == nil && (ops[0].Kind != txnproto.Read || !slices.IsSorted(gets) || !slices.IsSorted(puts)) {
				t.Fatalf("the operations are %v: want plain reads, and keys in order", ops)
			}
			counts[shape{w.Classes()[p.Class()], len(gets), len(puts)}]++
		}
		if len(counts) != len(want) {
			t.Errorf("%v: the transactions are %v: want only %v", given, counts, want)
		}
		for s, share := range want {
			if deviation := math.Sqrt(n * share * (1 - share)); math.Abs(counts[s]-n*share) > 4*deviation {
				t.Errorf("%v: %v of %d transactions are %v: want a share of %v", given, counts[s], n, s, share)
			}
		}
	}
}
