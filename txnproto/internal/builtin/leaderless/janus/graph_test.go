package janus

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/txnproto"
)

// Replicas get the commits of random graphs in different orders. The transitive closure says what they must do: order a
// transaction as soon as all its ancestors are committed, after those that do not depend on it, and by ID on a cycle.
func TestOrderFollowsTheClosure(t *testing.T) {
	const n = 8
	for seed := range uint64(500) {
		random := rand.New(rand.NewPCG(seed, 0))
		var txns [n]*txn
		for i := range txns {
			txns[i] = &txn{id: txnproto.TxnID(i), shards: []txnproto.ShardID{0}}
		}
		var deps [n]txnSet
		var reaches [n][n]bool
		for range random.IntN(2 * n) {
			i, j := random.IntN(n), random.IntN(n)
			deps[i], reaches[i][j] = append(deps[i], txns[j]), true
		}
		for k := range n * n * n {
			via, i, j := k/n/n, k/n%n, k%n
			reaches[i][j] = reaches[i][j] || reaches[i][via] && reaches[via][j]
		}

		var order []int
		g := graph{vertices: map[txnproto.TxnID]*vertex{}, replicas: 3, work: &txnproto.Work{}}
		g.onOrdered = func(v *vertex) { order = append(order, int(v.id)) }
		commits := random.Perm(n)
		for step, next := range commits {
			v := g.vertexOf(txns[next])
			g.commit(v, newTxnSet(deps[next]))
			g.order(v)
			for i := range n {
				waits := slices.ContainsFunc(commits[step+1:], func(j int) bool { return j == i || reaches[i][j] })
				if slices.Contains(order, i) == waits {
					t.Fatalf("seed %d: after the commits %v, the order is %v: want T%d in it: %t", seed, commits[:step+1], order, i, !waits)
				}
			}
		}
		for at, i := range order {
			for _, j := range order[at+1:] {
				if reaches[i][j] && (!reaches[j][i] || j < i) {
					t.Fatalf("seed %d: T%d precedes T%d in %v", seed, i, j, order)
				}
			}
		}
	}
}
