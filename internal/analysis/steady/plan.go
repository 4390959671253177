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

	// A run that is clearly in steady state needs only these lengths.
	ShortestWarmup   time.Duration
	ShortestRequests uint64

	Duration, MaxVirtualTime time.Duration // Duration is 0 unless the run ends by time
	Precision                float64       // 0 unless the run ends once its throughput is known this precisely
	StartSpread              time.Duration // the time in which the clients of a closed loop start

	// A run may discount these signs of a collapse.
	DiscountsLockWaits, DiscountsRestarts bool
}

// PooledSeeds is the number of seeds from which their windows together, rather than each one, must be long enough for a
// reliable confidence interval.
const PooledSeeds = 3
