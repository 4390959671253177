package sim_test

import "testing"

// Under both hash and range placement, a transaction that touches one shard needs no two-phase commit, and a
// transaction that touches two shards sends one prepare.
func TestTransactionsStayInTheirShards(t *testing.T) {
	for _, placement := range []string{"hash", "range"} {
		for shards, want := range map[string]int{"1": 0, "2": 200} { // order: the cases are independent
			r := specOf(t, "protocol=2pl", "distribution=zipfian", "theta=0.6", "replication=none", "placement="+placement, "rmw=1",
				"workload-param=txn-shards="+shards, "warmup=0s", "clients=6", "requests=200")[0]
			res := runOne(t, r)
			mustBeOK(t, res)
			got := 0
			for _, m := range res.Resources.Messages {
				if m.Kind == "prepare" {
					got = int(m.Count)
				}
			}
			if got < want || got > want+6 {
				t.Errorf("%s, %s shards a transaction: %d prepares for 200 commits", placement, shards, got)
			}
		}
	}
}
