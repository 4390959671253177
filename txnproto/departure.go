package txnproto

import "interleave/internal/base/message"

// Departure is a difference between a model and the design that it follows, which can change a
// comparison. A run that exercises it has a note, which a summary shows unless Cost or Favours rules out that it changes
// the winner.
type Departure struct {
	// Text follows the protocol's name in a short sentence without a full stop, and says what the design
	// does instead: "holds locks until the log write; the paper releases them first".
	Text string
	// Applies reports whether a run exercised the departure. If nil, every run does.
	Applies func(run *RunSummary) bool
	// Cost is set if the departure can only slow the model down. It returns a high estimate of the share of the latency
	// that is due to the departure, from 0 to 1. [ConflictCost] and [AnyCost] suit most departures.
	Cost func(run *RunSummary) float64
	// Favours is set instead if the departure can only make the model faster than the design.
	Favours bool

	message message.Message // Text with its reference, if WithSetting made one
}

// ConflictCost is the Cost of a departure that only adds or prolongs conflicts.
func ConflictCost(run *RunSummary) float64 { return run.LockWaitShare + run.RestartShare }

// AnyCost is the Cost of a departure that has no known limit.
func AnyCost(*RunSummary) float64 { return 1 }

// WithSetting returns d with the %v in its Text replaced by a reference to a setting, and to its value unless that is
// "". The command line shows the reference as a flag, and the web UI by the label of the setting.
func (d Departure) WithSetting(name, value string) Departure {
	d.message = message.Sprintf(d.Text, message.SettingValue(name, value))
	d.Text = d.message.String()
	return d
}

// Message returns Text with its reference to a setting.
func (d Departure) Message() message.Message { return message.Restore(d.Text, d.message) }

// RunSummary describes a finished run. Its counts cover the measurement window.
type RunSummary struct {
	Params Params
	// Setting returns the value of a setting, such as "logic", as a spec file has it.
	Setting func(name string) string

	Shards   int
	Replicas int // of each shard
	Zones    int // of the network
	// FullyReplicated reports that every zone has a copy of all rows.
	FullyReplicated bool

	Faults        bool // a fault was planned
	LeaderChanges uint64

	Commits uint64
	// These three also count the warm-up. A blind write is a committed write of a row that was not read.
	ReadOnlyCommits, WriteCommits, BlindWrites uint64

	LockWaits uint64 // operations that the controller blocked
	// Aborts counts aborted attempts by the name of their AbortReason.
	Aborts map[string]uint64
	// Counters has the protocol's counters by Counter.Name.
	Counters map[string]uint64

	// These are the shares of the latency after admission that went to lock waits, and to aborted attempts and their backoff.
	LockWaitShare, RestartShare float64
}

// CostOfAborts returns the share of the latency that n of the run's aborts account for.
func (run *RunSummary) CostOfAborts(n uint64) float64 {
	var all uint64
	for _, count := range run.Aborts { // order: a sum of integers
		all += count
	}
	return run.RestartShare * float64(n) / float64(max(all, n, 1))
}
