package result

import "interleave/reports/result/note"

// Explanation says why one row leads another in one configuration.
type Explanation struct {
	Settings map[string]string `json:"settings,omitempty"` // the configuration's values of the swept settings
	Metric   string            `json:"metric"`             // the metric of the lead
	Leader   string            `json:"leader"`             // the row with the best value
	Rival    string            `json:"rival"`              // the best row that is significantly behind it
	Lead     Lead              `json:"lead"`               // the lead as it was measured
	// Gap is the list of the shares of the time that a request of the rival takes longer, with the largest first. It is absent unless
	// the rival has the higher mean latency.
	Gap []GapShare `json:"gap,omitempty"`
	// Controls is the list of controls. The causes come first, beginning with the one whose removal leaves the smallest lead.
	Controls []Control `json:"controls"`
}

// Lead compares two rows in one metric.
type Lead struct {
	Leader     float64  `json:"leader"`     // the value of the leader
	Rival      float64  `json:"rival"`      // the value of the rival
	Difference Interval `json:"difference"` // by how much the leader's value is better; negative if it is worse
	// Factor is how many times better the leader's value is, and below 1 if it is worse. It is absent if either may be 0.
	Factor *Interval `json:"factor,omitempty"`
}

// GapShare is the part that one cost has in a difference of mean latencies. It shows where the time goes, but not why.
type GapShare struct {
	Cost  string  `json:"cost"`  // one of conflicts, ordering, round-trips, commit, clocks, cpu, data-disks, queueing or thinking
	NS    int64   `json:"ns"`    // the time per request that it takes the rival longer; negative if the leader pays more
	Share float64 `json:"share"` // that time as a share of the whole difference
}

// Control repeats the runs of two rows with one cost removed for both, or with another load.
type Control struct {
	// Name is one of no-conflicts, one-client, no-network, no-log, no-cpu, no-skew, no-page-io, short-epochs, pipeline, procedures,
	// equal-load or heavy-load.
	Name          string       `json:"name"`
	Cost          string       `json:"cost,omitempty"`           // the cost that it reduces most directly, as in the gap
	LeaderChanges note.Changes `json:"leader_changes,omitempty"` // the settings that it changes for the leader
	RivalChanges  note.Changes `json:"rival_changes,omitempty"`  // the settings that it changes for the rival
	// Effect is what it does to the lead: reverses, removes, reduces, unchanged, increases or unclear. It is failed if a run
	// was invalid, too-short if a heavy load was not steady, and ineffective if the cost remained. If it has no runs,
	// the reason is fixed, unsupported, costly or not-run.
	Effect string `json:"effect"`
	Cause  bool   `json:"cause"`          // true if it shows that the cost is a cause of the lead
	Lead   *Lead  `json:"lead,omitempty"` // the lead that remains; absent without valid runs
}
