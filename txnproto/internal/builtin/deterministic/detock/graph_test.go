package detock

import (
	"fmt"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// entry locks one key of one partition, exclusively.
type entry struct {
	txn            txnproto.TxnID
	partition, key int
}

// randomLogs returns the logs of three homes. Each transaction is in one or two of them, at unrelated positions.
func randomLogs(r *rng.Stream, txns int) (logs [3][]entry) {
	for txn := range txnproto.TxnID(txns) {
		first := r.Uint64n(3)
		for home := first; home <= first+r.Uint64n(2); home++ {
			log := &logs[home%3]
			at := len(*log) - int(r.Uint64n(uint64(min(len(*log), 3)+1)))
			*log = slices.Insert(*log, at, entry{txn, int(r.Uint64n(2)), int(home % 3)})
		}
	}
	return logs
}

// deadlocksOf finds the strongly connected components by transitive closure.
func deadlocksOf(logs [3][]entry, txns int) (all []string) {
	reaches := make([][]bool, txns)
	for i := range reaches {
		reaches[i] = make([]bool, txns)
	}
	for _, log := range logs {
		for i, a := range log {
			for _, b := range log[i+1:] {
				reaches[a.txn][b.txn] = reaches[a.txn][b.txn] || a.partition == b.partition && a.txn != b.txn
			}
		}
	}
	for k := range txns {
		for i := range txns {
			for j := range txns {
				reaches[i][j] = reaches[i][j] || reaches[i][k] && reaches[k][j]
			}
		}
	}
	for i := range txns {
		var component []txnproto.TxnID
		for j := range txns {
			if reaches[i][j] && reaches[j][i] {
				component = append(component, txnproto.TxnID(j))
			}
		}
		if len(component) > 1 && int(component[0]) == i {
			all = append(all, fmt.Sprint(component))
		}
	}
	slices.Sort(all)
	return all
}

// resolveInterleaved gives a graph the entries in a random interleaving of the logs, and resolves at random moments.
func resolveInterleaved(r *rng.Stream, logs [3][]entry) (g graph, resolved []string) {
	missing := map[txnproto.TxnID]map[int]int{} // entries, by partition
	for _, e := range slices.Concat(logs[:]...) {
		if missing[e.txn] == nil {
			missing[e.txn] = map[int]int{}
		}
		missing[e.txn][e.partition]++
	}
	holder := map[[2]int][]txnproto.TxnID{}
	for left := len(slices.Concat(logs[:]...)); left > 0; {
		log := &logs[r.Uint64n(3)]
		if len(*log) == 0 {
			continue
		}
		e := (*log)[0]
		*log, left = (*log)[1:], left-1
		missing[e.txn][e.partition]--
		row := [2]int{e.partition, e.key}
		g.add([]dependency{{txn: e.txn, partitions: len(missing[e.txn]), after: holder[row], last: missing[e.txn][e.partition] == 0}})
		holder[row] = []txnproto.TxnID{e.txn}
		if left == 0 || r.Uint64n(3) == 0 {
			g.removeStable(func(component []txnproto.TxnID) {
				slices.Sort(component)
				resolved = append(resolved, fmt.Sprint(component))
			})
		}
	}
	slices.Sort(resolved)
	return g, resolved
}

func TestEveryInterleavingResolvesTheSameDeadlocks(t *testing.T) {
	const txns = 20
	deadlocks := 0
	for seed := range rng.Seed(200) {
		r := seed.Stream("logs")
		logs := randomLogs(r, txns)
		want := deadlocksOf(logs, txns)
		deadlocks += len(want)
		for range 3 {
			if g, got := resolveInterleaved(r, logs); !slices.Equal(got, want) || len(g.nodes)+len(g.byTxn) > 0 {
				t.Fatalf("seed %d: resolved %v and kept %d transactions, want %v and none", seed, got, len(g.nodes), want)
			}
		}
	}
	if deadlocks < 50 {
		t.Errorf("the logs have only %d deadlocks", deadlocks)
	}
}
