package spec

import (
	"maps"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
)

// Run holds everything that one simulation depends on, and the paths of its output files. Runs that
// are equal apart from those paths give equal results. Create one with DefaultRun or Spec.Expand. Its
// JSON form is also a spec file.
type Run struct {
	Protocol string
	Param    map[string]string // parameters of the protocol and the policies: "2pl.victim" → "oldest"

	Timestamps    client.TimestampSource
	ClockSkew     time.Duration // maximum offset of a clock
	ClockDrift    float64       // maximum drift rate, in parts per million
	ClockCatchUp  bool
	OracleService rng.Dist

	Workload string
	// WorkloadParam holds the workload's parameters, including those that have their
	// own flag, such as keys and distribution.
	WorkloadParam map[string]string
	Priority      string // class priorities: "long=2,short=1"; see Priorities

	Clients   int
	Peak      bool     // a search chooses the number of clients, and Clients is a placeholder; see AtLoad
	SubjectTo string   // with Peak: the condition that the load must meet, or ""
	Logic     string   // where transactions run: client or node
	Pipeline  bool     // independent operations are sent in parallel
	WritePath string   // when writes are sent to their shards: immediate, or buffered until the commit
	Think     rng.Dist // think time between a client's requests
	Rate      float64  // open loop: arrivals per virtual second; 0 means a closed loop
	MaxOpen   int      // open loop: maximum outstanding requests; further arrivals are rejected
	PerClient int      // requests per client, with all clients starting together; 0 means unlimited
	MPL       int      // maximum requests admitted concurrently; 0 means unlimited
	KeepPlace bool     // a request holds its MPL slot during retry backoff

	AddClients bool // open loop: Clients is a minimum; see AddsClients

	AdmissionOrder string // the admission policy; "" means fifo

	phases phaseList // see Phases; the setting phases of Set changes them

	DedicatedClients bool // each client of a closed loop runs only one transaction class

	Shards         int
	Replicas       int // per shard
	Machines       int
	Replication    string        // raft, quorum or none
	InitialLeaders string        // elected or preset; see ElectsLeaders
	LeaderSync     string        // serial or parallel; see SyncsInParallel
	LogWrites      string        // blocking or async; see BlocksInLogWrites
	RPCsInFlight   int           // 0 means unlimited, and Unset the default of LogWrites; see MaxRPCsInFlight
	Placement      string        // hash or range
	Commit         string        // atomic commit protocol, such as default, two-phase or coordinator-log
	ReadPath       string        // lease, read-index or follower
	Staleness      time.Duration // staleness bound of follower reads; see MaxStaleness
	Network        string        // a preset, a latency or a matrix; see netsim.Preset
	Regions        string        // "", or the same as Network, if its zones are home regions
	RegionDelay    time.Duration // added to the round trip between different zones
	LocalLatency   time.Duration // of a message within a node; see Topology
	Leaders        string        // zones joined by +; "" or "any" means no preference
	Followers      string        // nearest or next; "" means nearest
	ClientZones    string        // zones joined by +, each with an optional :WEIGHT; "" or "all" means every zone
	Loss           float64
	Bandwidth      int64  // bytes per second per link direction; 0 means unlimited, and Unset the network's default
	CPUs           int    // per node; 0 means unlimited
	SharedCPUs     string // none, all or groups such as clients+n1/n2:4; "" means none
	Serve          string // when an operation is served: arrived or granted
	Admission      string // when a node starts a new stored procedure: immediate or idle-cpu
	CPUOp          rng.Dist
	CPURow         time.Duration // for each row that a scan covers
	CPUCommit      rng.Dist
	CPUCheck       time.Duration
	CPUStep        time.Duration
	CPUMessage     time.Duration // to send or to receive a message
	CPUWakeup      time.Duration // to wake a receiver, for all the messages that arrive meanwhile
	CPUApply       time.Duration // for a follower to apply one row
	CPULog         time.Duration // for a replica to write one batch to its log
	CPUSequence    time.Duration // per transaction in a sequencer
	CPUSchedule    time.Duration // per transaction in a scheduler
	Latch          time.Duration // how long a row's latch is held; 0 means no latches
	GCInterval     time.Duration // 0 means the default
	BatchChecks    string        // serial or background; see ChecksInBackground
	Fsync          rng.Dist
	LogSyncs       int      // per log write; 0 means 1
	DiskSync       string   // serial or parallel; "" means serial
	LogBatch       int      // entries; 0 means the default
	DiskBandwidth  int64    // bytes per second; 0 means unlimited
	PageIO         rng.Dist // data disk latency; zero means an in-memory database
	DataDisks      int      // per node; 0 means unlimited
	BufferHits     float64  // buffer pool hit ratio
	PageWrites     string   // later or commit
	Crash          string   // node crashes, if any

	LossRecovery      string        // fast or timeout; "" means fast
	RetransmitTimeout time.Duration // the minimum retransmission timeout; 0 means the default

	FullReplication string // off, async or sync; see FullyReplicated
	OrderingZone    string // see Geography

	Fault            string        // fault plan; "" or "none" means no faults; see FaultPlan
	FailureDetection bool          // failure detection runs even without faults; see DetectsFailures
	ElectionTimeout  time.Duration // 0 means the default; see Timeouts
	Lease            time.Duration // 0 means the default
	RPCTimeout       time.Duration // 0 means the default
	ServiceFailover  bool          // the oracle and a system's services have standbys

	Retry       client.RetryPolicy
	Backoff     time.Duration
	BackoffMax  time.Duration
	Jitter      float64
	MaxAttempts int // 0 means unlimited
	FreshKeys   bool
	Deadline    string // the age at which a request is abandoned: "200ms" or "long=1s,short=100ms"; see Deadlines

	RetryName      string        // the retry policy, if Retry is client.RetryRegistered
	BackoffFactor  float64       // 0 means 2
	AttemptTimeout time.Duration // the age at which an attempt is aborted; 0 means unlimited

	TimerSlack    time.Duration // added to each sleep before a retry
	RetryBuffer   int           // requests of a client that may await their retries
	RetryDiscount float64       // the fraction of CPUOp that a repeated operation saves

	Precision          float64       // relative half-width of throughput's confidence interval that ends the run; 0 disables it
	Requests           int           // requests to measure after the warm-up; 0 if Duration applies; see ExtendsRequests
	Duration           time.Duration // length of the run, including the warm-up; 0 if Requests applies
	Warmup             time.Duration // see ExtendsWarmup
	StartSpread        time.Duration // 0 means the default
	Shorten            bool          // a run that reaches steady state early may use less than Warmup and Requests
	RunLength          string        // single or pooled; see PoolsSeeds
	MaxVirtualTime     time.Duration
	StarvationAfter    time.Duration // 0 means a multiple of the uncontended latency
	StarvationRule     string        // overtaken or late; "" means late if StarvationAfter is set, and otherwise overtaken
	StarvationAttempts int
	Check              bool
	CheckWindow        int // minimum transactions that the isolation check retains; 0 means automatic
	Seed               rng.Seed

	// DataDir and History are the paths of the run's output files. They do not affect
	// the simulation, and the JSON form omits them.
	DataDir string
	History string

	extension extension
}

// DefaultRun returns a run of the protocol with all other settings at their defaults. If a default has
// several values, it uses the first.
func DefaultRun(protocol string) (Run, error) {
	s := New()
	if err := s.Set("protocol", protocol); err != nil {
		return Run{}, err
	}
	runs, err := s.Expand()
	if err != nil {
		return Run{}, err
	}
	return runs[0], nil
}

// Clone returns a deep copy of the run.
func (r *Run) Clone() Run {
	c := *r
	c.Param = maps.Clone(r.Param)
	c.WorkloadParam = maps.Clone(r.WorkloadParam)
	return c
}

// Set changes one setting, named as in a spec file. It accepts a single value, even for a setting that
// can be swept.
func (r *Run) Set(name, value string) error {
	f, err := fieldNamed(name)
	if err != nil {
		return err
	}
	if err := f.setInput(r, value); err != nil {
		return err
	}
	if err := r.ApplyFixedSettings(); err != nil {
		return err
	}
	if name == extendWarmup || name == extendRequests { // an explicit value is not extended
		r.extend(r.ExtendsWarmup() && name != extendWarmup, r.ExtendsRequests() && name != extendRequests)
	}
	return nil
}

// Get returns a setting as text, or "" if it is not set.
func (r *Run) Get(name string) string {
	f, err := fieldNamed(name)
	if err != nil {
		return ""
	}
	return f.get(r)
}

// RetryPolicy returns the retry settings.
func (r *Run) RetryPolicy() client.Retry {
	policy := client.Retry{
		Policy: r.Retry, Base: r.Backoff, Max: r.BackoffMax, Factor: r.BackoffFactor, Jitter: r.Jitter,
		MaxAttempts: r.MaxAttempts, FreshKeys: r.FreshKeys,
	}
	if r.delaysRetries() {
		policy.TimerSlack = r.TimerSlack
	}
	return policy
}

// ProtocolParams returns the validated parameters of the run's protocol.
func (r *Run) ProtocolParams() (txnproto.Params, error) {
	p, err := ProtocolNamed(r.Protocol)
	if err != nil {
		return txnproto.Params{}, err
	}
	return policies.ProtocolParams(p, r.Param)
}
