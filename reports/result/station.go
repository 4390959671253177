package result

// Station has the utilization and queue lengths of one queueing station, such as a CPU or a disk.
type Station struct {
	Name        string      `json:"name"`           // a name such as "n1 cpu", "clients+n1 cpu", "shared cpu" or "n1 s1 scheduler"
	Kind        StationKind `json:"kind,omitempty"` // the type of device; since version 0.5
	Utilisation float64     `json:"utilisation"`    // the fraction of the time in which it was busy
	// Useful is the part of the utilization that is due to attempts that committed. It is measured for CPUs and
	// for the disks of leaders; the disk writes of followers are not attributed to any attempt. Of the CPU time for
	// messages, it includes all of replication's, and the same share of the rest as of the time for operations.
	Useful    float64 `json:"useful"`
	QueueMean float64 `json:"queue_mean"` // the mean length of its queue
	QueueMax  int     `json:"queue_max"`  // the maximum length of its queue
	// Service is true if the station belongs to a service, such as the timestamp oracle. A service's work is not
	// attributed to attempts, so its useful utilization is 0.
	Service bool `json:"service,omitempty"`
	// Use is the division of the busy time of CPUs into shares that sum to 1. It is set since version 0.6, for CPUs
	// that were not idle.
	Use *CPUUse `json:"use,omitempty"`
}

// CPUUse has the shares of a machine's busy CPU time by activity. They sum to 1.
type CPUUse struct {
	Operations         float64 `json:"operations"`          // reads, writes and commits
	ConcurrencyControl float64 `json:"concurrency_control"` // the protocol's checks, and the lists that it traverses
	Messages           float64 `json:"messages"`            // sending and receiving, other than for replication
	Replication        float64 `json:"replication"`         // the messages of replication, log writes, and applying the log at followers
}

// StationKind is the type of device that a station models.
type StationKind string

// The kinds of station.
const (
	StationCPU      StationKind = "cpu"
	StationLogDisk  StationKind = "log-disk"
	StationDataDisk StationKind = "data-disk"
	StationOracle   StationKind = "oracle" // the CPU of the timestamp oracle
	// StationStage is the single thread of one shard's stage; see txnproto.Stage. Its time is also part of its node's
	// CPU time. It is not attributed to attempts, so Useful is 0.
	StationStage StationKind = "stage" // one shard's single-threaded stage, whose useful utilization is 0; since version 0.6
)

// OracleStation is the name of the timestamp oracle among the stations.
const OracleStation = "oracle"
