package foundationdb

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

var (
	tooOld = txnproto.RegisterReason("transaction-too-old", "the read version was older than the transaction lifetime")

	commitBatches = txnproto.RegisterCounter(txnproto.Counter{Name: "commit-batches", Help: "batches that commit proxies started", Diagnostic: true})
	readBatches   = txnproto.RegisterCounter(txnproto.Counter{Name: "read-version-batches", Help: "batches of requests for a read version", Diagnostic: true})
	versionWaits  = txnproto.RegisterCounter(txnproto.Counter{
		Name: "version-waits", Help: "reads that waited for their storage server to reach the read version", Better: txnproto.LowerIsBetter,
	})
	recoveries = txnproto.RegisterCounter(txnproto.Counter{Name: "recoveries", Help: "epochs that were started", Gauge: true, Diagnostic: true})
)

var needsZones = &param.Need{On: "network", Want: "a network of several zones", Met: func(c *param.Context) bool { return c.Zones > 1 }}

func init() {
	count := func(name, byDefault, help string) txnproto.Param {
		return txnproto.Param{Name: name, Kind: txnproto.ParamInt, Default: byDefault, Min: 1, Max: 16, Help: help}
	}
	interval := func(name, help string) txnproto.Param {
		return txnproto.Param{Name: name, Kind: txnproto.ParamDuration, Default: "1ms", Max: float64(time.Second), Help: help}
	}
	txnproto.Register(&txnproto.Protocol{
		Name: "foundationdb", Family: "production system", Promise: "strict-serializable",
		Help:     "FoundationDB: OCC at resolvers, batching proxies, and log servers separate from storage",
		Source:   "the documents read-write-path.rst and recovery-internals.md of apple/foundationdb",
		Defaults: map[string]string{"log-writes": "async"},
		Latches:  &txnproto.Latches{},
		Params: []txnproto.Param{
			count("commit-proxies", "3", "number of commit proxies"),
			count("resolvers", "1", "number of resolvers"),
			count("logs", "3", "number of log servers; each has all mutations"),
			{
				Name: "spread-logs", Kind: txnproto.ParamBool, Default: "true", Assumption: true,
				Help:  "place the log servers in different zones, not all in the first",
				Needs: []*txnproto.ParamNeed{needsZones, param.Not("logs", "1")},
			},
			interval("read-batch", "shortest interval between two batches of read versions"),
			interval("commit-batch", "shortest interval between a proxy's batches of commits; an idle proxy waits half of it"),
			{
				Name: "lifetime", Kind: txnproto.ParamDuration, Default: "5s", Min: float64(100 * time.Millisecond), Max: float64(time.Hour),
				Help: "age of a read version at which its transaction is too old",
			},
		},
		New:        newStorageServer,
		Reads:      txnproto.ReadsFinal,
		Writes:     txnproto.WritesAtPrepare,
		Versioning: txnproto.VersionByCommit,
		Avoids: map[txnproto.Cost]string{
			txnproto.CostForcedPageWrites: "applies writes to its storage servers after the commit",
			txnproto.CostReplication:      "commits on its own logs, not on a majority of a shard's replicas",
		},
		Departures: departures,
		System: &commit.System{
			Commit: &commit.Protocol{
				Name: "foundationdb", Messages: messages, Services: services,
				New: newPuller, NewDriver: func() commit.Driver { return &client{} },
			},
			Settings: func(txnproto.Params) map[string]string {
				return map[string]string{"timestamps": "counter", "write-path": "buffered", "read-path": "lease"}
			},
		},
	})
}

// The machines, in the order of services.
const (
	controllerClass = iota
	sequencerClass
	grvProxyClass
	commitProxyClass
	resolverClass
	logClass
	numClasses
)

func services(p txnproto.Params) []commit.ServiceType {
	return []commit.ServiceType{
		controllerClass:  {Name: "controller", Count: 1, Failover: commit.Elected, New: newClusterController},
		sequencerClass:   {Name: "sequencer", Count: 1, Failover: commit.Spare, New: newWorker},
		grvProxyClass:    {Name: "grv-proxy", Count: 1, Failover: commit.Spare, New: newWorker},
		commitProxyClass: {Name: "commit-proxy", Count: p.Int("commit-proxies"), Failover: commit.Spare, New: newWorker},
		resolverClass:    {Name: "resolver", Count: p.Int("resolvers"), Failover: commit.Spare, New: newWorker},
		logClass:         {Name: "log", Count: p.Int("logs"), Spread: p.Bool("spread-logs"), New: newLogServer},
	}
}

// version orders commits. It advances by one per microsecond, or faster.
type version = txnproto.Timestamp

func lifetime(p txnproto.Params) version { return version(p.Duration("lifetime") / time.Microsecond) }

// oldest returns the oldest read version that is still valid at v.
func oldest(v, lifetime version) version { return v - min(v, lifetime) }
