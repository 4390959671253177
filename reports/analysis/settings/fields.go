package settings

import (
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto/engine/client"
)

// Settings has a field for each setting of a run. It is the only such list: spec.Run embeds it to ask for a run, and
// Values embeds it to say what ran. The tag of a field is the name of its setting in a spec file.
type Settings struct {
	Protocol string            `setting:"protocol"`
	Param    map[string]string // parameters of the protocol and the policies: "2pl.victim" → "oldest"

	Timestamps    client.TimestampSource `setting:"timestamps"`
	ClockSkew     time.Duration          `setting:"clock-skew"`  // maximum offset of a clock
	ClockDrift    float64                `setting:"clock-drift"` // maximum drift rate, in parts per million
	ClockCatchUp  bool                   `setting:"clock-catch-up"`
	OracleService rng.Dist               `setting:"oracle-service"`

	Workload string `setting:"workload"`
	// WorkloadParam holds the workload's parameters, including those that have their
	// own flag, such as keys and distribution.
	WorkloadParam map[string]string
	Priority      string `setting:"priority"` // class priorities: "long=2,short=1"

	Clients   int      `setting:"clients"`
	Peak      bool     // a search chooses the number of clients, and Clients is a placeholder
	SubjectTo string   `setting:"subject-to"` // with Peak: the condition that the load must meet, or ""
	Logic     string   `setting:"logic"`      // where transactions run: client or node
	Pipeline  bool     `setting:"pipeline"`   // independent operations are sent in parallel
	WritePath string   `setting:"write-path"` // when writes are sent to their shards: immediate, or buffered until the commit
	Think     rng.Dist `setting:"think"`      // think time between a client's requests
	Rate      float64  `setting:"rate"`       // open loop: arrivals per virtual second; 0 means a closed loop
	MaxOpen   int      `setting:"max-open"`   // open loop: maximum outstanding requests; further arrivals are rejected
	PerClient int      `setting:"per-client"` // requests per client, with all clients starting together; 0 means unlimited
	MPL       int      `setting:"mpl"`        // maximum requests admitted concurrently; 0 means unlimited
	KeepPlace bool     `setting:"mpl-keep"`   // a request holds its MPL slot during retry backoff

	AddClients bool `setting:"add-clients"` // open loop: Clients is a minimum

	AdmissionOrder string `setting:"admission-order"` // the admission policy; "" means fifo

	DedicatedClients bool `setting:"dedicated-clients"` // each client of a closed loop runs only one transaction class

	Shards         int           `setting:"shards"`
	Replicas       int           `setting:"replicas"` // per shard
	Machines       int           `setting:"machines"`
	Replication    string        `setting:"replication"`     // raft, quorum or none
	InitialLeaders string        `setting:"initial-leaders"` // elected or preset
	LeaderSync     string        `setting:"leader-sync"`     // serial or parallel
	LogWrites      string        `setting:"log-writes"`      // blocking or async
	RPCsInFlight   int           `setting:"rpcs-in-flight"`  // 0 means unlimited, and spec.Unset the default of LogWrites
	Placement      string        `setting:"placement"`       // hash or range
	Commit         string        `setting:"commit"`          // atomic commit protocol, such as default, two-phase or coordinator-log
	ReadPath       string        `setting:"read-path"`       // lease, read-index or follower
	Staleness      time.Duration `setting:"staleness"`       // staleness bound of follower reads
	Network        string        `setting:"network"`         // a preset, a latency or a matrix; see netsim.Preset
	Regions        string        `setting:"regions"`         // "", or the same as Network, if its zones are home regions
	RegionDelay    time.Duration `setting:"region-delay"`    // added to the round trip between different zones
	LocalLatency   time.Duration `setting:"local-latency"`   // of a message within a node
	Leaders        string        `setting:"leaders"`         // zones joined by +; "" or "any" means no preference
	Followers      string        `setting:"followers"`       // nearest or next; "" means nearest
	ClientZones    string        `setting:"client-zones"`    // zones joined by +, each with an optional :WEIGHT; "" or "all" means every zone
	Loss           float64       `setting:"loss"`
	Bandwidth      int64         `setting:"bandwidth"`   // bytes per second per link direction; 0 means unlimited, and spec.Unset the network's default
	CPUs           int           `setting:"cpus"`        // per node; 0 means unlimited
	SharedCPUs     string        `setting:"shared-cpus"` // none, all or groups such as clients+n1/n2:4; "" means none
	Serve          string        `setting:"serve"`       // when an operation is served: arrived or granted
	Admission      string        `setting:"admission"`   // when a node starts a new stored procedure: immediate or idle-cpu
	CPUOp          rng.Dist      `setting:"cpu-op"`
	CPURow         time.Duration `setting:"cpu-row"` // for each row that a scan covers
	CPUCommit      rng.Dist      `setting:"cpu-commit"`
	CPUCheck       time.Duration `setting:"cpu-check"`
	CPUStep        time.Duration `setting:"cpu-step"`
	CPUMessage     time.Duration `setting:"cpu-message"`  // to send or to receive a message
	CPUWakeup      time.Duration `setting:"cpu-wakeup"`   // to wake a receiver, for all the messages that arrive meanwhile
	CPUApply       time.Duration `setting:"cpu-apply"`    // for a follower to apply one row
	CPULog         time.Duration `setting:"cpu-log"`      // for a replica to write one batch to its log
	CPUSequence    time.Duration `setting:"cpu-sequence"` // per transaction in a sequencer
	CPUSchedule    time.Duration `setting:"cpu-schedule"` // per transaction in a scheduler
	Latch          time.Duration `setting:"latch"`        // how long a row's latch is held; 0 means no latches
	GCInterval     time.Duration `setting:"gc-interval"`  // 0 means the default
	BatchChecks    string        `setting:"batch-checks"` // serial or background
	Fsync          rng.Dist      `setting:"fsync"`
	LogSyncs       int           `setting:"log-syncs"`      // per log write; 0 means 1
	DiskSync       string        `setting:"disk-sync"`      // serial or parallel; "" means serial
	LogBatch       int           `setting:"log-batch"`      // entries; 0 means the default
	DiskBandwidth  int64         `setting:"disk-bandwidth"` // bytes per second; 0 means unlimited
	PageIO         rng.Dist      `setting:"page-io"`        // data disk latency; zero means an in-memory database
	DataDisks      int           `setting:"data-disks"`     // per node; 0 means unlimited
	BufferHits     float64       `setting:"buffer-hits"`    // buffer pool hit ratio
	PageWrites     string        `setting:"page-writes"`    // later or commit
	Crash          string        `setting:"crash"`          // node crashes, if any

	LossRecovery      string        `setting:"loss-recovery"`      // fast or timeout; "" means fast
	RetransmitTimeout time.Duration `setting:"retransmit-timeout"` // the minimum retransmission timeout; 0 means the default

	FullReplication string `setting:"full-replication"` // off, async or sync
	OrderingZone    string `setting:"ordering-zone"`

	Fault            string        `setting:"fault"`             // fault plan; "" or "none" means no faults
	FailureDetection bool          `setting:"failure-detection"` // failure detection runs even without faults
	ElectionTimeout  time.Duration `setting:"election-timeout"`  // 0 means the default
	Lease            time.Duration `setting:"lease"`             // 0 means the default
	RPCTimeout       time.Duration `setting:"rpc-timeout"`       // 0 means the default
	ServiceFailover  bool          `setting:"service-failover"`  // the oracle and a system's services have standbys

	Retry       client.RetryPolicy `setting:"retry"`
	Backoff     time.Duration      `setting:"backoff"`
	BackoffMax  time.Duration      `setting:"backoff-max"`
	Jitter      float64            `setting:"jitter"`
	MaxAttempts int                `setting:"max-attempts"` // 0 means unlimited
	FreshKeys   bool               `setting:"fresh-keys"`
	Deadline    string             `setting:"deadline"` // the age at which a request is abandoned: "200ms" or "long=1s,short=100ms"

	RetryName      string        // the retry policy, if Retry is client.RetryRegistered
	BackoffFactor  float64       `setting:"backoff-factor"`  // 0 means 2
	AttemptTimeout time.Duration `setting:"attempt-timeout"` // the age at which an attempt is aborted; 0 means unlimited

	TimerSlack    time.Duration `setting:"timer-slack"`    // added to each sleep before a retry
	RetryBuffer   int           `setting:"retry-buffer"`   // requests of a client that may await their retries
	RetryDiscount float64       `setting:"retry-discount"` // the fraction of CPUOp that a repeated operation saves

	Precision          float64       `setting:"precision"` // relative half-width of throughput's confidence interval that ends the run; 0 disables it
	Requests           int           `setting:"requests"`  // requests to measure after the warm-up; 0 if Duration applies
	Duration           time.Duration `setting:"duration"`  // length of the run, including the warm-up; 0 if Requests applies
	Warmup             time.Duration `setting:"warmup"`
	StartSpread        time.Duration `setting:"start-spread"` // 0 means the default
	Shorten            bool          `setting:"shorten"`      // a run that reaches steady state early may use less than Warmup and Requests
	RunLength          string        `setting:"run-length"`   // single or pooled
	MaxVirtualTime     time.Duration `setting:"max-virtual-time"`
	StarvationAfter    time.Duration `setting:"starvation-after"` // 0 means a multiple of the uncontended latency
	StarvationRule     string        `setting:"starvation-rule"`  // overtaken or late; "" means late if StarvationAfter is set, and otherwise overtaken
	StarvationAttempts int           `setting:"starvation-attempts"`
	Check              bool          `setting:"check"`
	CheckWindow        int           `setting:"check-window"` // minimum transactions that the isolation check retains; 0 means automatic
	Seed               rng.Seed      `setting:"seed"`
}
