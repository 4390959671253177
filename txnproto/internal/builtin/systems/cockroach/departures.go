package cockroach

import "interleave/txnproto"

// departures are the differences in the package documentation that can change a comparison.
var departures = []txnproto.Departure{
	{
		Text:    "releases an intent's lock before its resolution is replicated; CockroachDB waits for that",
		Favours: true,
		Applies: func(run *txnproto.RunSummary) bool { return isFrequent(run, run.Counters[earlyReleases.Name]) },
	},
	{
		Text:    "saves a round trip after a pushed commit; CockroachDB sends the buffered writes again",
		Favours: true,
		Applies: func(run *txnproto.RunSummary) bool { return isFrequent(run, run.Counters[pushedBatches.Name]) },
	},
	{
		Text: "ignores pipelining=false unless one-phase=false; CockroachDB applies it to writes that it resends",
		Applies: func(run *txnproto.RunSummary) bool {
			return run.Params.Bool("one-phase") && !run.Params.Bool("pipelining")
		},
	},
	{
		Text: "releases its locks when a transaction restarts; CockroachDB keeps them for the retry",
		Applies: func(run *txnproto.RunSummary) bool {
			return isFrequent(run, run.Aborts[txnproto.Validation.String()]+run.Aborts[txnproto.WriteConflict.String()])
		},
	},
	{
		Text: "aborts open transactions at a leader change; CockroachDB's continue at the new leaseholder",
		Applies: func(run *txnproto.RunSummary) bool {
			return run.LeaderChanges > 0 && run.Aborts[txnproto.LeaderChange.String()]+run.Aborts[txnproto.RPCTimeout.String()] > 0
		},
	},
}

// isFrequent reports whether there was more than one event per hundred commits. Almost any run has a few.
func isFrequent(run *txnproto.RunSummary, events uint64) bool { return 100*events > run.Commits }
