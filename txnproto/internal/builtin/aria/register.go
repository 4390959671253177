package aria

import (
	"time"

	"interleave/txnproto"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "aria", Family: "deterministic", Promise: "strict-serializable",
		Help:       "Aria: executes a batch on one snapshot, without predeclared read/write sets, then commits the transactions that pass a deterministic conflict check",
		Source:     "Lu, Yu, Cao, Madden 2020; the files AriaExecutor.h and AriaFBExecutor.h of luyi0619/aria",
		Departures: departures,
		Latches:    &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{{
			Name: "batch-size", Kind: txnproto.ParamInt, Default: "1000", Min: 1, Max: 1_000_000,
			Help: "most transactions admitted to a batch",
		}, {
			Name: "reordering", Kind: txnproto.ParamBool, Default: "true",
			Help: "a read-after-write dependency aborts only together with a write-after-read dependency",
		}, {
			Name: "fallback", Kind: txnproto.ParamBool, Default: "false",
			Help: "rerun a batch's aborted transactions under ordered locks before the next batch; use with immediate retries",
		}, {
			Name: "timeout", Kind: txnproto.ParamDuration, Default: "1s",
			Min: float64(time.Microsecond), Max: float64(10 * time.Second),
			Help: "how long a batch waits for a slow transaction, which then moves to the next batch; with fallback, the remaining reruns abort if none ends for this long",
		}},
		Adapt: func(p *txnproto.Protocol, params txnproto.Params) {
			p.AwaitsRetries = params.Bool("fallback")
		},
		Defaults:       map[string]string{"logic": "node"},
		Agree:          mergeDependencies,
		Polls:          true, // Only a timer tells that a slow transaction or a rerun will not come.
		TellReadOnly:   true,
		CoordinatorLog: true,
		New:            newController,
	})
}

var (
	abortWAW       = txnproto.RegisterReason("waw", "an earlier transaction of the batch wrote the same row")
	abortRAW       = txnproto.RegisterReason("raw", "an earlier transaction of the batch wrote a row that it read")
	abortRAWAndWAR = txnproto.RegisterReason("raw-and-war", "earlier transactions of the batch wrote what it read, and read what it wrote")

	abortFallbackTimeout = txnproto.RegisterReason("fallback-timeout", "the fallback phase timed out before its rerun had finished")
)

var (
	batches = txnproto.RegisterCounter(txnproto.Counter{
		Name: "batches", Help: "batches that reached the commit phase", Diagnostic: true,
	})
	batchedTxns = txnproto.RegisterCounter(txnproto.Counter{
		Name: "batched-txns", Help: "transactions in those batches", Diagnostic: true,
	})
	fallbackTxns = txnproto.RegisterCounter(txnproto.Counter{
		Name: "fallback-txns", Help: "aborted transactions scheduled for a fallback phase", Better: txnproto.LowerIsBetter,
	})
	stragglers = txnproto.RegisterCounter(txnproto.Counter{
		Name: "stragglers", Help: "branches that missed their batch's commit phase", Better: txnproto.LowerIsBetter,
	})
)

var departures = []txnproto.Departure{
	{
		Text:    "logs its writes before it replies; the paper replicates only the input",
		Cost:    txnproto.AnyCost,
		Applies: func(run *txnproto.RunSummary) bool { return run.WriteCommits > 0 },
	},
	txnproto.Departure{
		Text: "backs off after an abort; the paper reruns in the next batch (%v)",
		Applies: func(run *txnproto.RunSummary) bool {
			aborts := run.Aborts[abortWAW.String()] + run.Aborts[abortRAW.String()] + run.Aborts[abortRAWAndWAR.String()]
			return aborts > 0 && run.Setting("retry") != "immediate"
		},
	}.WithSetting("retry", "immediate"),
	txnproto.Departure{
		Text:    "waits for client round trips within a batch; the paper has only stored procedures (%v)",
		Cost:    txnproto.AnyCost,
		Applies: func(run *txnproto.RunSummary) bool { return run.Setting("logic") != "node" },
	}.WithSetting("logic", "node"),
}
