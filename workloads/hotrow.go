package workloads

import (
	"math"
	"strconv"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// hotRowInfo is the synthetic workload of the Bamboo paper (Guo, Wu, Yan and Yu 2021), in terms of ycsb.
var hotRowInfo = Info{
	Name: "hot-row",
	Help: "uniform reads and one update of a single hot row; see --spec hot-row",
	Params: []txnproto.Param{
		keysParam(100_000, rng.MaxKeys),
		{Name: "ops", Kind: txnproto.ParamInt, Default: "16", Min: 1, Max: maxOps, Help: "operations per transaction, including the read-modify-write of the hot row"},
		{
			Name: "position", Kind: txnproto.ParamFloat, Default: "0", Max: 1,
			Help:  "when the hot row is updated: 0 = first, 1 = last",
			Needs: []*txnproto.ParamNeed{param.Not("ops", "1")},
		},
		valueBytesParam(1000),
		{
			Name: "writes", Kind: txnproto.ParamChoice, Default: writesInTurn, Choices: []string{writesInTurn, writesAtomic},
			Help: "how the hot row is updated: in-turn = a read for update, then a write; " + writesAtomicHelp,
		},
	},
	make:    newHotRow,
	actions: always(updates),
}

const hotRowKey txnproto.Key = 0

func newHotRow(p txnproto.Params, clients int) (txnproto.Workload, error) {
	given := map[string]string{"read": "1", "writes": p.Choice("writes")}
	for _, name := range []string{"keys", "ops", "value-bytes"} {
		given[name] = strconv.Itoa(p.Int(name))
	}
	params, err := txnproto.NewParams("ycsb", ycsbInfo.Params, given)
	if err != nil {
		return nil, err
	}
	w, err := newYCSB(params, clients)
	if err != nil {
		return nil, err
	}
	w.(*ycsb).hotOp = 1 + int(math.Round(p.Float("position")*float64(p.Int("ops")-1)))
	return w, nil
}

// updateHotRow turns one of a transaction's reads into the update of the hot row. Keys stay distinct.
func updateHotRow(ops []ycsbOp, at int, s *rng.Stream) {
	for i := range ops {
		if ops[i].key == hotRowKey {
			ops[i].key = ops[at].key
		}
	}
	ops[at].kind, ops[at].key, ops[at].value = txnproto.Modify, hotRowKey, txnproto.Value(s.Uint64()>>1)
}
