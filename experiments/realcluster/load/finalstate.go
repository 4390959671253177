package load

import (
	"fmt"

	"interleave/experiments/realcluster/transport"
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// FinalState has the rows that each replica has written or deleted, by node and shard.
type FinalState []map[txnproto.ShardID][]txnproto.Row

// difference describes the first row in which a follower differs from its leader, or returns "".
func (f FinalState) difference(replicas [][]int, name func(txnproto.Key) string) string {
	for id, nodes := range replicas {
		shard := txnproto.ShardID(id)
		leader := sorted(f[nodes[0]][shard])
		for _, node := range nodes[1:] {
			if key, differ := firstDifference(leader, sorted(f[node][shard])); differ {
				return fmt.Sprintf("the replicas of %v on %v and %v differ at %s", shard, txnproto.NodeID(nodes[0]), txnproto.NodeID(node), name(key))
			}
		}
	}
	return ""
}

func firstDifference(a, b []txnproto.Row) (txnproto.Key, bool) {
	if len(a) < len(b) {
		a, b = b, a
	}
	for i := range a {
		if i == len(b) {
			return a[i].Key, true
		}
		if a[i] != b[i] {
			return min(a[i].Key, b[i].Key), true
		}
	}
	return 0, false
}

// view is the database as the leaders have it. It implements txnproto.View.
type view struct {
	initial txnproto.Workload
	written []txnproto.Row // in key order
}

func (f FinalState) view(db *transport.Database) view {
	var rows []txnproto.Row
	for shard, nodes := range db.Plan.Replicas {
		rows = append(rows, f[nodes[0]][txnproto.ShardID(shard)]...)
	}
	return view{db.Workload, sorted(rows)}
}

func (v view) Get(k txnproto.Key) txnproto.Row {
	if i, found := storage.SearchRows(v.written, k); found {
		return v.written[i]
	}
	if txnproto.HoldsAtStart(v.initial, k) {
		return txnproto.Row{Key: k, Value: v.initial.Initial(k), Exists: true}
	}
	return txnproto.Row{Key: k}
}

func (v view) Inserted(f func(txnproto.Row)) {
	for _, row := range v.written {
		if row.Exists && !txnproto.HoldsAtStart(v.initial, row.Key) {
			f(row)
		}
	}
}

func (v view) Deleted(f func(txnproto.Key)) {
	for _, k := range v.ChangedKeys() {
		if !v.Get(k).Exists {
			f(k)
		}
	}
}

// ChangedKeys lets the built-in workloads skip the initial rows that nobody has written.
func (v view) ChangedKeys() (keys []txnproto.Key) {
	for _, row := range v.written {
		if txnproto.HoldsAtStart(v.initial, row.Key) {
			keys = append(keys, row.Key)
		}
	}
	return keys
}
