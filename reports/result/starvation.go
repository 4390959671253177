package result

// Threshold is the response time beyond which a request of one class is starved.
type Threshold struct {
	UncontendedNS int64 `json:"uncontended_ns"` // mean latency of the class with a single client; 0: unknown
	AfterNS       int64 `json:"after_ns"`       // the threshold; if 0 (unknown), no response time counts as starvation
}

// Starvation describes the starved requests of a run or a class: those that were given up, or
// whose response time (age, if unfinished) exceeds the threshold of their class.
type Starvation struct {
	// Threshold is nil if the requests belong to several classes.
	Threshold *Threshold `json:"threshold,omitempty"`
	// OverThreshold counts the requests that exceeded the threshold of their class.
	OverThreshold uint64 `json:"over_threshold"`
	// The response times of the starved requests, summed by cause.
	BlockingNS int64 `json:"blocking_ns"` // lock waits, except short ones that add up only because of restarts
	RestartsNS int64 `json:"restarts_ns"` // backoff, and the time of aborted attempts that is not in BlockingNS
	OtherNS    int64 `json:"other_ns"`    // queueing, service, network and replication
	// Cause names the largest of the three: blocking, restarts or other; "" if none starved.
	Cause string `json:"cause,omitempty"`
	// ByAttempts counts the requests, starved or not, that took more attempts than the setting
	// starvation-attempts.
	ByAttempts uint64 `json:"by_attempts"`
	// Unfinished counts the starved requests that were still in progress at the end. It is 0 before version 0.5.
	Unfinished uint64 `json:"unfinished,omitempty"`
}

// The values of Starvation.Cause.
const (
	CauseBlocking = "blocking"
	CauseRestarts = "restarts"
	CauseOther    = "other"
)
