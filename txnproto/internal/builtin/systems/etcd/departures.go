package etcd

import "interleave/txnproto"

var overlappingRequests = txnproto.RegisterCounter(txnproto.Counter{
	Name: "overlapping-requests", Help: "linearizable gets and commits handled while another log entry was in flight", Diagnostic: true,
})

// departures are those of the package's list that can change a comparison.
var departures = []txnproto.Departure{
	{
		Text:    "confirms reads and applies entries during a log sync; a real member waits for the sync to end",
		Favours: true,
		Applies: func(run *txnproto.RunSummary) bool {
			return run.Counters["overlapping-requests"] > 0 && run.Setting("fsync") != "0s"
		},
	},
	{
		Text:    "serves serializable reads at the leader; real clients can read from any member",
		Cost:    txnproto.AnyCost,
		Applies: func(run *txnproto.RunSummary) bool { return !optionsOf(run.Params).linearizable && run.Replicas > 1 },
	},
	{
		Text: "aborts open transactions when the leader changes; real clients can continue at the new leader",
		Applies: func(run *txnproto.RunSummary) bool {
			return run.LeaderChanges > 0 && run.Aborts[txnproto.LeaderChange.String()]+run.Aborts[txnproto.RPCTimeout.String()] > 0
		},
	},
}
