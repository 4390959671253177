package steady

import "time"

// Plan has the settings of a run that decide its length.
type Plan struct {
	Clients  int
	Sessions int // the largest number of requests that can be open without queueing for a client
	OpenLoop bool

	// Warmup and Requests are exact lengths, or minimums if the run extends them.
	Warmup                         time.Duration
	Requests                       uint64
	ExtendsWarmup, ExtendsRequests bool
	Pooled                         bool // the window is sized for a mean over PooledSeeds or more seeds

	// These are the minimums of a run that may be shortened, and otherwise equal Warmup and Requests.
	ShortestWarmup   time.Duration
	ShortestRequests uint64

	Duration, MaxVirtualTime time.Duration // Duration is 0 unless the run ends by time
	Precision                float64       // 0 unless the run ends once its throughput is known this precisely
	StartSpread              time.Duration // the time in which the clients of a closed loop start

	// A window that has its requests before FaultsOver goes on until Recovered. Both are 0 in a run without faults.
	FaultsOver, Recovered time.Duration

	Seed        uint64
	CanExtend   bool // the run could be given automatic lengths
	OrdersLocks bool // all locks of a transaction are requested at once and in a global order, so they cannot thrash
	Drifts      bool // the workload drifts, and the warm-up is the default
}

// PooledSeeds is the number of seeds from which their windows together, rather than each one, must be long enough for a
// reliable confidence interval.
const PooledSeeds = 3
