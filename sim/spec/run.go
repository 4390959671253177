package spec

import (
	"maps"
	"strings"
	"time"

	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// Run is everything that one run depends on, and where it leaves its files.
// Equal RunSpecs, files apart, give equal runs. Make one with DefaultRun or
// Spec.Expand; its JSON form is also a spec file.
type Run struct {
	Protocol string
	Param    map[string]string // of the protocol: "2pl.victim" → "oldest"

	Timestamps    client.TimestampSource
	ClockSkew     time.Duration // most that a clock is off
	ClockDrift    float64       // most that a clock gains or loses, parts per million
	ClockCatchUp  bool
	OracleService rng.Dist

	Workload string
	// WorkloadParam holds the workload's parameters, those with a flag of their
	// own (keys, distribution, …) included.
	WorkloadParam map[string]string
	Priority      string // of classes: "long=2,short=1"; see Priorities

	Clients   int
	Logic     string   // where transactions run: client or node
	Pipeline  bool     // operations that do not need each other's results go out together
	WritePath string   // when writes go to their shards: immediate, or buffered until the commit
	Think     rng.Dist // of a client between two requests
	Rate      float64  // open loop: arrivals per virtual second; 0: closed loop
	MaxOpen   int      // open loop: requests open at a time; those beyond are turned away
	PerClient int      // requests of each client, which all begin at once; 0: no end
	MPL       int      // requests let in at a time; 0: no limit
	KeepPlace bool     // a request that waits for its next attempt counts among them

	Shards        int
	Replicas      int // of each shard
	Machines      int
	Replication   string        // raft, quorum or none
	LeaderSync    string        // serial or parallel; see SyncsInParallel
	Placement     string        // hash or range
	Commit        string        // of several shards: default, two-phase or coordinator-log
	ReadPath      string        // lease, read-index or follower
	Staleness     time.Duration // of follower reads; see MaxStaleness
	Network       string        // a preset, a latency or a matrix; see netsim.Preset
	Leaders       string        // zones joined by +; "" or "any": no preference
	ClientZones   string        // zones joined by +; "" or "all": every zone
	Loss          float64
	Bandwidth     int64  // of a link in one direction, bytes per second; 0: unlimited; Unset: the network's own
	CPUs          int    // of a machine; 0: no limit
	Serve         string // when an operation is served: arrived or granted
	Admission     string // when a node starts a new stored procedure: immediate or idle-cpu
	CPUOp         rng.Dist
	CPUCommit     rng.Dist
	CPUCheck      time.Duration
	CPUStep       time.Duration
	BatchChecks   string // serial or background; see ChecksInBackground
	Fsync         rng.Dist
	DiskBandwidth int64    // bytes per second; 0: unlimited
	PageIO        rng.Dist // of a data disk; zero: all rows are in memory
	DataDisks     int      // of a machine; 0: no limit
	BufferHits    float64  // share of page reads that find their page in memory
	PageWrites    string   // later or commit
	Crash         string   // plan of crashes; "": none

	Fault           string        // fault plan; "" or "none": no faults. See FaultPlan
	ElectionTimeout time.Duration // 0: the default. See Timeouts
	Lease           time.Duration // 0: the default
	RPCTimeout      time.Duration // 0: the default
	ServiceFailover bool          // the oracle and a system's services have standbys

	Retry       client.RetryPolicy
	Backoff     time.Duration
	BackoffMax  time.Duration
	Jitter      float64
	MaxAttempts int // 0: unbounded
	FreshKeys   bool

	Precision          float64       // half width of the throughput's interval over its mean at which the run may end; 0: it does not
	Requests           int           // completed requests after the warm-up; 0: Duration counts. See ExtendsRequests
	Duration           time.Duration // of the run, warm-up included; 0: Requests counts
	Warmup             time.Duration // see ExtendsWarmup
	MaxVirtualTime     time.Duration
	StarvationAfter    time.Duration // 0: a multiple of the uncontended latency
	StarvationAttempts int
	Check              bool
	CheckWindow        int // transactions that the isolation check retains at least; 0: automatic
	Seed               rng.Seed

	// DataDir and History are where the run leaves its files. They change nothing
	// in it and are not in its JSON form.
	DataDir string
	History string

	extension extension
}

// DefaultRun returns the run of protocol, every other setting at its default
// (the first, where the default is several).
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

// Clone returns a run with settings of its own.
func (r *Run) Clone() Run {
	c := *r
	c.Param = maps.Clone(r.Param)
	c.WorkloadParam = maps.Clone(r.WorkloadParam)
	return c
}

// Set changes one setting, named as in a spec file. A setting that takes several
// values takes one here.
func (r *Run) Set(name, value string) error {
	f, err := fieldNamed(name)
	if err != nil {
		return err
	}
	if err := f.setTyped(r, value); err != nil {
		return err
	}
	if err := r.ApplyFixedSettings(); err != nil {
		return err
	}
	if name == extendWarmup || name == extendRequests { // a value that is given is fixed
		r.extend(r.ExtendsWarmup() && name != extendWarmup, r.ExtendsRequests() && name != extendRequests)
	}
	return nil
}

// Get returns a setting as text, "" when it is not set.
func (r *Run) Get(name string) string {
	f, err := fieldNamed(name)
	if err != nil {
		return ""
	}
	return f.get(r)
}

// RetryPolicy returns the settings of retrying together.
func (r *Run) RetryPolicy() client.Retry {
	return client.Retry{
		Policy: r.Retry, Base: r.Backoff, Max: r.BackoffMax, Jitter: r.Jitter,
		MaxAttempts: r.MaxAttempts, FreshKeys: r.FreshKeys,
	}
}

// ProtocolParams returns the checked parameters of the run's protocol.
func (r *Run) ProtocolParams() (txnproto.Params, error) {
	p, err := ProtocolNamed(r.Protocol)
	if err != nil {
		return txnproto.Params{}, err
	}
	given := map[string]string{}
	for k, v := range r.Param { // order: into a map
		owner, name, _ := strings.Cut(k, ".")
		if owner == r.Protocol {
			given[name] = v
		}
	}
	return txnproto.NewParams(r.Protocol, p.Params, given)
}
