package foundationdb

import (
	"time"

	"interleave/txnproto"
)

const (
	// remoteRoundTrip separates the zones of one region from other regions.
	remoteRoundTrip = 10 * time.Millisecond
	// A storage server has a backlog when so many chunks in a row are so much slower than its fastest.
	backlogChunks, backlogDelay = 20, 50 * time.Millisecond
)

var (
	storageReads = txnproto.RegisterCounter(txnproto.Counter{Name: "storage-reads", Help: "operations that storage servers received", Diagnostic: true})
	remoteChecks = txnproto.RegisterCounter(txnproto.Counter{
		Name: "slow-epoch-checks", Help: "batches of read versions that waited over " + remoteRoundTrip.String() + " for the logs", Diagnostic: true,
	})
	backlogged = txnproto.RegisterCounter(txnproto.Counter{
		Name: "backlogged-batches", Help: "batches that reached a storage server during a lasting backlog of over " + backlogDelay.String(), Diagnostic: true,
	})
)

var departures = []txnproto.Departure{
	{
		Text: "waits for logs in remote regions; its multi-region configuration commits within one region",
		Applies: func(r *txnproto.RunSummary) bool {
			return r.Zones > 1 && r.Params.Bool("spread-logs") && r.Counters[remoteChecks.Name] > r.Counters[readBatches.Name]/2
		},
	},
	{
		Text: "reads only at each shard's leader; the real system reads at any replica",
		Applies: func(r *txnproto.RunSummary) bool {
			return r.Replicas > 1 && (r.Zones > 1 || r.LeaderChanges > 0) && r.Counters[storageReads.Name] > 0
		},
	},
	{
		Text: "commits faster than its storage servers apply; the real ratekeeper would throttle the clients",
		Applies: func(r *txnproto.RunSummary) bool {
			return !r.Faults && r.Counters[backlogged.Name] > 0
		},
	},
}

// backlogMeter tells a storage server's backlog from the network's latency and jitter.
type backlogMeter struct {
	fastest time.Duration // 0 before the first chunk
	late    int           // chunks in a row
}

// observe takes the time that a chunk has spent in the network and the CPU queue.
func (b *backlogMeter) observe(took time.Duration, stats *txnproto.ControlStats) {
	if b.fastest == 0 || took < b.fastest {
		b.fastest = took
	}
	if b.late++; took <= b.fastest+backlogDelay {
		b.late = 0
	}
	if b.late >= backlogChunks {
		backlogged.Add(stats, 1)
	}
}
