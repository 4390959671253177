package diagnosis

import (
	"time"

	"interleave/internal/base/cpushare"
	"interleave/internal/base/message"
	"interleave/internal/base/registry"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/steady"
	"interleave/reports/result/note"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
)

// Observations are the facts about a run that the rules need in addition to its result. They are taken when the
// measurement window closes, and share no mutable state with the engine.
type Observations struct {
	Settings   Setup
	Protocol   Protocol
	Plan       steady.Plan
	Snapshot   steady.Snapshot // at the end of the window
	Window     Window
	Load       Load
	Used       Used
	Pauses     Pauses
	Placement  Placement
	Faults     Faults
	Extensions []registry.Extension // the parts of the run that other modules have registered
}

// Setup has the settings of a run, and the values that follow from several of them.
type Setup struct {
	settings.Settings
	Changed []string // those of [WatchedSettings] that do not have their default

	CopiesOfShard   int  // the number of replicas that each shard really has
	FullyReplicated bool // each region has a copy of all data
	LeaderReads     nodes.ReadPath
	CPUSharing      cpushare.Sharing
	Policies        policies.Selection

	RoundTrip    time.Duration // the longest in the network
	Loopback     time.Duration // the mean latency within a node, which the network can hold below LocalLatency
	ParallelDisk bool          // the syncs of a log disk overlap
	SQL          bool          // the workload is the built-in one that runs SQL scripts
}

// Protocol describes the protocol as the run executed it.
type Protocol struct {
	// These fields are those of txnproto.Protocol.
	Name                                   string
	Draws                                  txnproto.Draws
	Stages                                 []txnproto.Stage
	WaitClauses, Priorities, AwaitsRetries bool

	InOrder           bool            // nodes execute whole transactions in a sequenced order
	OrderMatters      bool            // a transaction's operations cannot be reordered
	BuiltInCommit     bool            // the commit protocol has the name of a built-in one
	AvoidsReplication string          // why commits do not wait for replicas; "" if they do
	Epoch             time.Duration   // of the sequencer; 0 if there is none
	Server            message.Message // the modelled database server, if the protocol can model several
	AssumedLatches    bool            // the run has latches, and the protocol does not declare when it takes them
	UndeclaredReads   float64         // the share of read-only commits, if a user's protocol has no read-only optimization
	LostMethods       []string        // optional methods that the controller hides by embedding another
	Departures        []Departure     // the differences from the published design that affected this run
}

// Window describes the measurement window.
type Window struct {
	Finite             bool          // the workload has a fixed number of requests, or ran out of work
	SlowestUncontended time.Duration // 0 if it could not be measured
}

// Load is the load on the cluster's resources during the measurement window.
type Load struct {
	Nodes, Services []Machine
	Link, Latch     float64 // the utilization of the busiest network link, and of the busiest row latch
	LogTransfer     float64 // the largest fraction of the window that a log disk spent transferring bytes
	Apply           float64 // the most CPUs that one follower kept busy with applying its log
	LogWaits        nodes.LogWaits
	Copies          []nodes.CopyProgress
}

// Machine is the load on a node, a service, or a group that shares its CPUs.
type Machine struct {
	station.CPUStats
	Service string         // "" for a node
	Group   cpushare.Group // who uses the CPUs; empty for a service
	Work    nodes.Work
	Threads []Thread // those that have had work
	// The backlogs are the work that is still queued at a node's CPUs, and at its busiest data disk.
	CPUBacklog, DiskBacklog time.Duration
}

// Thread is the load on the single thread of one stage of a shard.
type Thread struct {
	station.CPUStats
	Stage     txnproto.Stage
	Shard     txnproto.ShardID
	FixedTime time.Duration // the total of its time per transaction, which excludes checks
}

// Used says which mechanisms the run exercised.
type Used struct {
	Policies       policies.Stats
	AttemptTimeout bool   // an attempt reached it
	StaticHotSet   bool   // the hot set was to move, but the run ended first
	WaitClause     string // how an operation limited its wait for a lock, if any did

	Checks, BatchedChecks, ListSteps, Scans, FollowerApply, LatchWaits, GarbageCollection bool
	ClockCatchUp, RetryDiscount, Pipelining, Loopback, Priorities, Reconnaissance         bool

	AdmissionDelay        bool // a node delayed a new transaction
	AdmissionWithoutShard bool // a node that leads no shard admitted a transaction
	AutomaticClients      bool // the simulator, and not the user, chose the number of clients of an open loop
}

// Pauses describes the think times of the workload.
type Pauses struct {
	Ignored   []clienthook.IgnoredPause // those inside transactions that the mix never reaches
	Terminals bool                      // the clients are to wait for TPC-C's keying and think times
}

// Placement describes where the parts of the run are.
type Placement struct {
	Zones                  zones.Layout // without its function RoundTrip
	NodesWithReplicas      int
	HasServices, HasOracle bool
	ServiceZones           []int // the zones that are equally good for the services, which are in the first of them
	DefaultOrderingZone    bool  // the protocol has a zone for global ordering, and the run does not choose it
	// Each of these is set if the run changes the setting, but its default would place everything in the same way.
	LeadersAsDefault, FollowersAsDefault bool
}

// Faults describes the planned faults and what became of them.
type Faults struct {
	Plan, NotStarted fault.Plan
	Log              []fault.Record
	Explicit         bool          // the run has the setting fault, and not only the setting crash
	Elapsed          time.Duration // since the clients started
	FalseTimeouts    int           // the number of attempts that timed out although no fault explains it

	RPCTimeout, DefaultRPCTimeout, Lease, ClockMargin time.Duration // see spec.Timeouts
}

// Clock describes the clock that was furthest from true time, under a protocol that assumes a bound on that offset. It
// is observed separately, because it covers the drain as well as the window.
type Clock struct {
	Protocol, Owner string
	Offset, Bound   time.Duration
	OnlyFreshness   bool // the protocol needs the bound for fresh reads, but not for its isolation level
}

// Departure is a txnproto.Departure that a run exercised.
type Departure struct {
	Text   message.Message
	Effect note.Effect
	Cost   float64 // of a handicap
}
