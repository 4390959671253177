package result

// Threshold is the response time beyond which a request of one class is starved.
type Threshold struct {
	UncontendedNS int64 `json:"uncontended_ns"` // the mean latency of the class with a single client; 0 if unknown
	AfterNS       int64 `json:"after_ns"`       // the threshold; if 0 (unknown), no response time counts as starvation
}

// Starvation describes the starved requests of a run or a class: those that were given up, or
// whose response time (age, if unfinished) exceeds the threshold of their class.
type Starvation struct {
	Threshold     *Threshold `json:"threshold,omitempty"` // the threshold, unless the requests belong to several classes
	OverThreshold uint64     `json:"over_threshold"`      // requests that exceeded the threshold of their class
	// BlockingNS is the time of the starved requests in lock waits, except short ones that add up only because of
	// restarts.
	BlockingNS int64  `json:"blocking_ns"`
	RestartsNS int64  `json:"restarts_ns"`          // their time in backoff, and in the rest of aborted attempts
	OtherNS    int64  `json:"other_ns"`             // their time in queueing, service, network and replication
	Cause      string `json:"cause,omitempty"`      // the largest of the three: "blocking", "restarts" or "other"
	ByAttempts uint64 `json:"by_attempts"`          // requests, starved or not, with more attempts than --starvation-attempts
	Unfinished uint64 `json:"unfinished,omitempty"` // starved requests still in progress at the end; since version 0.5
	// Censored is true if the run was too short for the slow, unfinished requests of a class to reach its threshold. The
	// starved share is then undefined, and its stored value is only a lower bound; since version 0.7.
	Censored bool `json:"censored,omitempty"`
}

// The values of Starvation.Cause.
const (
	CauseBlocking = "blocking"
	CauseRestarts = "restarts"
	CauseOther    = "other"
)

// starvationKnown reports whether the run was long enough to count the starved requests of k.
func starvationKnown(k *Class) bool { return k.Starvation == nil || !k.Starvation.Censored }
