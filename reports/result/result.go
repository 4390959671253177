package result

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"maps"
	"slices"
	"strconv"
	"time"

	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/history"
)

// Verdict is the outcome of a run: ok, or the kind of failure.
type Verdict string

// The verdicts.
const (
	VerdictOK               Verdict = "ok"                 // every check passed
	VerdictIsolation        Verdict = "isolation"          // the history violates the guaranteed isolation level
	VerdictInvariant        Verdict = "invariant"          // the final state breaks the workload's invariant
	VerdictReplicasDiffer   Verdict = "replicas-differ"    // two replicas of a shard have different final states
	VerdictModelDiffers     Verdict = "model-differs"      // the exact model of Raft and a replay on hashicorp/raft gave different results
	VerdictWrongRead        Verdict = "wrong-read"         // a read returned a value that its version does not hold
	VerdictStaleRead        Verdict = "stale-read"         // a read missed a write that is older than the staleness bound
	VerdictWrongWrite       Verdict = "wrong-write"        // an installed value is not the one written
	VerdictDurability       Verdict = "durability"         // an acknowledged or installed write was lost
	VerdictExactlyOnce      Verdict = "exactly-once"       // a transaction was applied twice
	VerdictAtomicity        Verdict = "atomicity"          // a transaction was applied in part, or despite its abort
	VerdictUnrecovered      Verdict = "unrecovered"        // requests stayed stuck although the faults allowed progress, or commits or replicas did not settle
	VerdictCost             Verdict = "cost"               // the simulator charged less than a lower bound on the costs
	VerdictLaw              Verdict = "law"                // a consistency check between metrics failed, such as Little's law
	VerdictDeadlocked       Verdict = "deadlocked"         // all requests are blocked, and no event can unblock them
	VerdictStalled          Verdict = "stalled"            // no event is scheduled, or no request completes
	VerdictLivelocked       Verdict = "livelocked"         // attempts keep aborting, and almost no request completes
	VerdictVirtualTimeBound Verdict = "virtual-time-bound" // --max-virtual-time was reached first
	VerdictCutShort         Verdict = "cut-short"          // the run was interrupted
)

// Failed reports whether the verdict makes the command exit with 1.
func (v Verdict) Failed() bool { return v != VerdictOK }

// NoProgress reports whether the run failed because it stopped completing requests.
func (v Verdict) NoProgress() bool {
	return v == VerdictLivelocked || v == VerdictStalled || v == VerdictDeadlocked || v == VerdictUnrecovered
}

// Result is everything measured in one run.
//
// The manual describes its fields with the texts of [Fields], and the fields of the types within it with their
// comments.
type Result struct {
	Spec    json.RawMessage `json:"spec"`              // the settings, in the format of a spec file
	Command string          `json:"command"`           // the command line that repeats the run
	Version string          `json:"version,omitempty"` // the release of Interleave
	Digest  string          `json:"digest"`            // SHA-256 in hexadecimal
	// Record is nil in results before version 0.13. Read it through Settings, which derives it for those.
	Record *settings.Record `json:"record,omitempty"`
	// ProtocolFile is nil unless the protocol was loaded from a file.
	ProtocolFile *ProtocolFile `json:"protocol_file,omitempty"`
	// Row is the named row of the experiment that the run belongs to. It is nil if there is none, and in a run's own file.
	Row *Row `json:"row,omitempty"`
	// ConditionalSettings names the settings and parameters that the experiment derives from its others. Like Row, it is
	// nil in a run's own file.
	ConditionalSettings []string `json:"conditional_settings,omitempty"`
	// AutoSeeds says that the experiment added seeds where the winner was open, so that its tests are sequential. Like Row, it is
	// absent from a run's own file.
	AutoSeeds bool `json:"auto_seeds,omitempty"`
	// Measured is set for a run on real servers, and nil for a simulated run.
	Measured *Measurement `json:"measured,omitempty"`
	// Peak is nil unless a search chose the number of clients.
	Peak *Peak `json:"peak,omitempty"`
	// ClientsUsed is the number of clients of an open loop, if the run raised it above that in Spec. Otherwise it is 0.
	ClientsUsed int `json:"clients_used,omitempty"`
	// FixedSettings are the settings that the protocol fixes because it models a real system. Spec omits them, so
	// that runs are not grouped by them.
	FixedSettings map[string]string `json:"fixed_settings,omitempty"`
	// RaftModel reports that the exact model executed this raft run in place of hashicorp/raft.
	RaftModel bool `json:"raft_model,omitempty"`
	// Execution is nil for a run on etcd or PostgreSQL servers, and in results before version 0.5.
	Execution *Execution `json:"execution,omitempty"`
	// ValueDigest is the SHA-256 of the written values, in hexadecimal. Older results have none.
	ValueDigest string  `json:"value_digest,omitempty"`
	Verdict     Verdict `json:"verdict"`
	// Why explains a verdict other than ok, in one line.
	Why   string   `json:"why,omitempty"`
	Notes []string `json:"notes,omitempty"`
	// NoteDetails has the kind and arguments of each note.
	NoteDetails []Note    `json:"note_details,omitempty"`
	Isolation   Isolation `json:"isolation"`
	// Checks is nil in results before version 0.4, unless the run had a fault plan.
	Checks []Check `json:"checks,omitempty"`
	// Costs is nil before version 0.5, and in a run that did not reach a final state.
	Costs []CostBound `json:"costs,omitempty"`
	// Availability is nil in a run without a fault plan.
	Availability *Availability `json:"availability,omitempty"`

	WarmupNS  int64 `json:"warmup_ns" former:"absent"` // length of the warm-up, as given or as extended; 0 before version 0.3
	WindowNS  int64 `json:"window_ns"`                 // length of the measurement window, which follows the warm-up
	VirtualNS int64 `json:"virtual_ns"`                // length of the whole run, including the first elections and the warm-up

	Committed  uint64 `json:"committed"`   // this and the next three fields count requests in the window
	RolledBack uint64 `json:"rolled_back"` // rolled back by the transaction's own program
	GivenUp    uint64 `json:"given_up"`
	TurnedAway uint64 `json:"turned_away"` // open loop: arrivals rejected at the --max-open limit
	Unfinished uint64 `json:"unfinished"`  // requests in progress at the end
	OldestNS   int64  `json:"oldest_unfinished_ns"`
	// Errors counts the requests among RolledBack that an error ended. Failed is nil before version 0.10.
	Errors uint64   `json:"errors,omitempty"`
	Failed *float64 `json:"failed,omitempty"`

	Throughput      float64           `json:"throughput"`     // committed requests per virtual second
	AttemptsPerS    float64           `json:"attempts_per_s"` // finished attempts per virtual second
	AbortRatio      float64           `json:"abort_ratio"`
	AbortsPerCommit float64           `json:"aborts_per_commit"`
	AbortedAttempts uint64            `json:"aborted_attempts"`
	Aborts          map[string]uint64 `json:"aborts"` // by reason; those that did not occur are absent
	WastedWork      float64           `json:"wasted_work"`

	// Goodput, Missed and Misses are nil unless a class has a deadline.
	Goodput *float64 `json:"goodput,omitempty"`
	Missed  *float64 `json:"missed,omitempty"`
	Misses  *Misses  `json:"misses,omitempty"`

	Latency        Latency   `json:"latency"`
	AttemptLatency Latency   `json:"attempt_latency"`
	Breakdown      Breakdown `json:"breakdown"`

	Attempts      Attempts  `json:"attempts"`
	Starved       float64   `json:"starved"` // share of all requests; see StarvedMetric for the share that is shown and judged
	StarvedCount  uint64    `json:"starved_count"`
	Late          *float64  `json:"late,omitempty"`   // share of all requests, see LateMetric; nil before version 0.3
	StarvedBy     []Starved `json:"starved_requests"` // the slowest starved requests
	LongestWaitNS int64     `json:"longest_wait_ns"`
	Fairness      Fairness  `json:"fairness"`
	AgeRatio      float64   `json:"age_ratio"`
	Classes       []Class   `json:"classes"`
	// Starvation is nil in results before version 0.3. In those results, Starved is based on a request's number of
	// attempts rather than on its response time.
	Starvation *Starvation `json:"starvation,omitempty"`
	overloadedJSON
	// ClientGroups divides the clients into quartiles by their initial clock offset, the slowest clocks
	// first. With fewer than four clients, each is a group.
	ClientGroups []ClientGroup `json:"client_groups,omitempty"`
	// Zones is nil on a network of one zone, and in results before version 0.4.
	Zones *Zones `json:"zones,omitempty"`
	// Phases is nil unless the run has the setting phases.
	Phases []Phase `json:"phases,omitempty"`
	// FollowerReads is nil unless the run has --read-path follower.
	FollowerReads *FollowerReads `json:"follower_reads,omitempty"`
	// RegionLoss is nil unless the run replicates asynchronously between several regions.
	RegionLoss *RegionLoss `json:"region_loss,omitempty"`
	// Standard is nil unless the workload is a benchmark that defines its own metrics.
	Standard *Standard `json:"standard,omitempty"`

	// Operations counts the operations that concurrency control processed in the window, once per shard.
	Operations     uint64            `json:"operations"`
	LockWaits      uint64            `json:"lock_waits"`
	LockWaitNS     int64             `json:"lock_wait_time_ns"`
	BlockingRatio  float64           `json:"blocking_ratio"`
	QueueMean      float64           `json:"queue_mean"` // mean length of the wait queue that a blocked operation found
	QueueMax       int               `json:"queue_max"`
	Deadlocks      uint64            `json:"deadlocks"`
	FalseDeadlocks uint64            `json:"false_deadlocks"`
	CycleLengths   []CycleLength     `json:"cycle_lengths"`
	HottestKeys    []HotKey          `json:"hottest_keys"`
	AccessPaths    []AccessPath      `json:"access_paths,omitempty"`      // how SQL statements read each table
	ProtocolExtra  map[string]uint64 `json:"protocol_counters,omitempty"` // the protocol's own counters, by name
	// Counters and ReasonHelp define the run's declared counters and registered abort reasons, so that a program
	// built without the run's protocol can still describe them.
	Counters   []txnproto.Counter `json:"counter_definitions,omitempty"`
	ReasonHelp map[string]string  `json:"reason_definitions,omitempty"`

	Resources  Resources  `json:"resources"`
	Confidence Confidence `json:"confidence"`
	steadinessJSON
	OverTime OverTime `json:"over_time" former:"absent"`
	Laws     []Law    `json:"laws"`

	// FollowUps is nil unless further runs were made to settle a verdict on this one, or as the controls of --why.
	FollowUps []FollowUp `json:"follow_ups,omitempty"`

	// Wall has the measurements that depend on the machine. It is nil unless they were requested.
	Wall *Wall `json:"wall,omitempty"`

	messages Messages // see Messages

	missing   []string           // see Missing
	alignment settings.Alignment // see Aligned

	evidence    outcome.Evidence // see Evidence
	lowerBounds LowerBounds

	fromFile bool             // see Printable
	commit   string           // see Commit
	decoded  *decodedSettings // see Settings
}

// ProtocolFile identifies the code of a protocol in a file.
type ProtocolFile struct {
	Name   string `json:"name"`   // the name of the file, without its directory
	SHA256 string `json:"sha256"` // the hash of the file and of the user's modules and data that it loads, in hexadecimal
	// Unhashed is the name of a file that the protocol read only after its start. Only a stored run has it, and is then not reused.
	Unhashed string `json:"unhashed,omitempty"`
}

// Row is an entry of the spec key rows.
type Row struct {
	Name       string `json:"name"`             // the name that the spec gives it
	Position   int    `json:"position"`         // its place among the rows, from 1
	Definition string `json:"definition"`       // its protocol and values, as in "occ pipeline=true"
	Colour     string `json:"colour,omitempty"` // the colour that the spec gives it in figures; since 0.12
}

// Isolation is the outcome of the isolation check.
type Isolation struct {
	Promised     string    `json:"promised"`       // the level that the protocol guarantees
	Found        string    `json:"found"`          // the strongest level that the history satisfies, or "unchecked"
	Exact        bool      `json:"exact"`          // whether the check covered the whole history
	Note         string    `json:"note,omitempty"` // a caveat about the check
	Transactions uint64    `json:"transactions"`   // the number of transactions checked, including the warm-up
	Anomalies    []Anomaly `json:"anomalies"`      // one entry for each kind of anomaly that occurred
}

// Unchecked is Isolation.Found of a run whose history was not checked.
const Unchecked = "unchecked"

// Anomaly is one kind of isolation anomaly, with its smallest dependency cycle.
type Anomaly struct {
	Name    string   `json:"name"`               // the kind of anomaly
	Count   uint64   `json:"count"`              // the number of dependency cycles found, which may share transactions; of reads for G1a and G1b; of contradictions for inconsistent
	Cycle   []string `json:"cycle"`              // the shortest dependency cycle, with one line for each edge
	AtLeast bool     `json:"at_least,omitempty"` // true if counting stopped at a limit, so that the count is a lower bound
	// Prohibited is true if that cycle violates the promised level, since version 0.13.
	Prohibited bool `json:"prohibited,omitempty"`
}

// BrokenInvariant is the name of the Anomaly that records a violated workload invariant in a run that
// guarantees no isolation. In any other run, the violation is a failure.
const BrokenInvariant = "broken-invariant"

// UpperBound reports whether the run's protocol guarantees no isolation. Such a run is an upper bound on
// performance, but only for protocols that do the same work on the same request and commit path.
func (r *Result) UpperBound() bool { return r.Isolation.Promised == history.NoLevel.String() }

// Latency summarizes a latency histogram. Percentiles have three significant digits; the count, sum,
// mean and maximum are exact.
type Latency struct {
	Count  uint64 `json:"count"`    // the number of values
	MeanNS int64  `json:"mean_ns"`  // their exact mean
	P50NS  int64  `json:"p50_ns"`   // the median, to three significant digits
	P90NS  int64  `json:"p90_ns"`   // the 90th percentile, to three significant digits
	P99NS  int64  `json:"p99_ns"`   // the 99th percentile, to three significant digits
	P999NS int64  `json:"p99.9_ns"` // the 99.9th percentile, to three significant digits
	MaxNS  int64  `json:"max_ns"`   // the exact maximum
	SumNS  int64  `json:"sum_ns"`   // the exact sum
}

// Breakdown is the total latency of all committed requests, by component. The components sum to
// Latency.SumNS.
type Breakdown wire.Parts

// Share returns a component's share of the total, or 0 if the total is 0.
func (b *Breakdown) Share(p wire.Part) float64 {
	sum := (*wire.Parts)(b).Sum()
	if sum == 0 {
		return 0
	}
	return float64(b[p]) / float64(sum)
}

// MarshalJSON writes an object with one number for each component.
func (b Breakdown) MarshalJSON() ([]byte, error) {
	var out bytes.Buffer
	for p := range wire.NumParts {
		out.WriteString([]string{"{", ","}[min(int(p), 1)])
		out.WriteString(`"` + p.String() + `_ns":` + strconv.FormatInt(int64(b[p]), 10))
	}
	out.WriteByte('}')
	return out.Bytes(), nil
}

// UnmarshalJSONFrom reads what MarshalJSON wrote.
func (b *Breakdown) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var m map[string]int64
	if err := jsonv2.UnmarshalDecode(d, &m); err != nil {
		return err
	}
	for p := range wire.NumParts {
		b[p] = time.Duration(m[p.String()+"_ns"])
	}
	return nil
}

// Attempts is the distribution of attempts per committed request.
type Attempts struct {
	P50  int64   `json:"p50"`  // the median number of attempts of a committed request
	P99  int64   `json:"p99"`  // the 99th percentile
	Max  int64   `json:"max"`  // the maximum
	Mean float64 `json:"mean"` // the mean
}

// Starved describes one starved request.
type Starved struct {
	Request  uint64 `json:"request"`  // the number of the request, which --follow takes
	Client   int32  `json:"client"`   // the number of its client
	Class    string `json:"class"`    // its transaction class
	Attempts int    `json:"attempts"` // the number of its attempts
	AgeNS    int64  `json:"age_ns"`   // the time from its arrival to its end, or to the end of the run
	Ended    string `json:"ended"`    // its outcome, such as "committed", "given up" or "unfinished"
	Reason   string `json:"reason"`   // the reason for its last abort, or "none"
}

// Fairness holds Jain's fairness indices of commits. An index is 1 for equal shares, and 1/n if one of n clients
// or classes has all commits.
type Fairness struct {
	Clients *float64 `json:"clients"` // the index of the commits per client; null in an open loop
	Classes *float64 `json:"classes"` // the index of the commits per class; null if the workload has one class
}

// Class has the metrics of one transaction class, or of one group of clients.
type Class struct {
	Name          string            `json:"name"`                  // the name of the class or group
	Committed     uint64            `json:"committed"`             // requests that committed
	RolledBack    uint64            `json:"rolled_back"`           // requests that the application rolled back
	Errors        uint64            `json:"errors,omitempty"`      // those among them that an error ended; since version 0.10
	GivenUp       uint64            `json:"given_up"`              // requests abandoned at the retry limit or at their deadline
	Misses        *Misses           `json:"misses,omitempty"`      // with deadlines: the requests that reached theirs
	NeverDrawn    bool              `json:"never_drawn,omitempty"` // true if the class had no request although its weight is positive; since version 0.13
	Unfinished    uint64            `json:"unfinished"`            // requests in progress at the end
	Starved       uint64            `json:"starved"`               // the number (not the share) of starved requests
	StarvedAborts map[string]uint64 `json:"starved_aborts"`        // the aborts of the starved requests, by reason
	Starvation    *Starvation       `json:"starvation,omitempty"`  // the threshold and the causes of starvation; since version 0.3
	// ByClass is set in a zone, a locality or a phase, and counts its requests by transaction class if the workload has
	// several; since version 0.12.
	ByClass      []ClassCounts     `json:"by_class,omitempty"`
	AttemptsDone uint64            `json:"attempts_done"`    // finished attempts
	Aborted      uint64            `json:"aborted_attempts"` // aborted attempts
	AbortRatio   float64           `json:"abort_ratio"`      // aborted attempts / (aborted + committed attempts)
	Aborts       map[string]uint64 `json:"aborts"`           // aborted attempts by reason
	// OpsMean is the mean number of operations of a committed transaction. A read-modify-write counts as two.
	OpsMean     float64   `json:"ops_mean"`
	Attempts    Attempts  `json:"attempts"`        // attempts per committed request
	Latency     Latency   `json:"latency"`         // the latency of committed requests
	AttemptMean int64     `json:"attempt_mean_ns"` // the mean duration of a finished attempt, aborted or not
	Breakdown   Breakdown `json:"breakdown"`       // the total latency of committed requests, by component
	// LatencyHistogram is the encoded histogram of the latency of committed requests. It is set since version 0.7,
	// except in a group of clients.
	LatencyHistogram string `json:"latency_histogram,omitempty"`
	// UnfinishedHistogram is a histogram of the same form, with the ages of the unfinished requests.
	UnfinishedHistogram string `json:"unfinished_histogram,omitempty"`
}

// ClientQuarters is the number of groups in Result.ClientGroups, unless there are fewer clients than groups.
const ClientQuarters = 4

// ClientGroup has the metrics of the clients whose initial clock offset lies between AheadFromNS and
// AheadToNS, inclusive.
type ClientGroup struct {
	AheadFromNS int64 `json:"ahead_from_ns"` // the lowest initial clock offset in the group
	AheadToNS   int64 `json:"ahead_to_ns"`   // the highest initial clock offset in the group
	Class
}

// CycleLength counts the deadlocks of one length.
type CycleLength struct {
	Transactions int    `json:"transactions"` // the length of the cycle; 15 means 15 or more
	Count        uint64 `json:"count"`        // the number of deadlocks of that length
}

// HotKey is a contended key. Its counts are exact if the key has been tracked since its first conflict,
// and are lower bounds otherwise.
type HotKey struct {
	Key    uint64 `json:"key"`            // the number of the key
	Name   string `json:"name,omitempty"` // its name, if the workload names its keys
	Waits  uint64 `json:"waits"`          // lock waits for the key since it was first tracked
	WaitNS int64  `json:"wait_ns"`        // the total duration of these waits
	Aborts uint64 `json:"aborts"`         // aborts on the key since it was first tracked
	// MissedAtMost is an upper bound on the key's conflicts before it was tracked.
	MissedAtMost uint64 `json:"missed_at_most"`
}

// Resources is the run's resource usage in the window.
type Resources struct {
	Stations     []Station `json:"stations"`      // one entry for each pool of CPUs, disk and single-threaded stage
	Messages     []Traffic `json:"messages"`      // one entry for each kind of message
	MessageCount uint64    `json:"message_count"` // the number of messages of all kinds
	MessageBytes uint64    `json:"message_bytes"` // their total size
	LogEntries   uint64    `json:"log_entries"`   // entries appended to the replicated logs
	LogBatches   uint64    `json:"log_batches"`   // batches in which these entries were written
	Fsyncs       uint64    `json:"fsyncs"`        // syncs of log disks
	Elections    uint64    `json:"elections"`     // leader elections
	LeaderlessNS int64     `json:"leaderless_ns"` // time without a leader
	Snapshots    uint64    `json:"snapshots"`     // Raft snapshots
	// LatchedSteps is the list of the steps that take the latch of a row, among reads, writes, installs and releases.
	LatchedSteps []string `json:"latched_steps,omitempty"`
	LatchWaitNS  int64    `json:"latch_wait_ns,omitempty"` // the total of all waits for latches
}

// Traffic counts messages of one kind.
type Traffic struct {
	Kind  string `json:"kind"`  // the kind of message
	Count uint64 `json:"count"` // the number of such messages
	Bytes uint64 `json:"bytes"` // their total size
}

// AccessPath records how a SQL statement read a table, either to evaluate the statement or to enforce a foreign
// key.
type AccessPath struct {
	Statement string `json:"statement"`       // an excerpt of a SQL statement
	Table     string `json:"table"`           // a table that it read
	Method    string `json:"method"`          // "index scan" or "sequential scan"
	Index     string `json:"index,omitempty"` // the index of an index scan
}

// Execution records the choices of a run's protocol that are not in its Spec or its FixedSettings.
type Execution struct {
	// Commit is the atomic commit protocol that ran, or "none" under deterministic execution. It is not set if the
	// protocol models a whole system, or if there is only one shard.
	Commit      string `json:"commit,omitempty"`
	Predeclared bool   `json:"predeclared,omitempty"` // true if transactions lock or sequence their read/write sets before they execute
	Pipelined   bool   `json:"pipelined,omitempty"`   // true if clients sent independent operations together
	// Unlogged is true if commits are only in the memory of their replicas, as under a leaderless protocol.
	Unlogged bool `json:"unlogged,omitempty"`
	// Defaults are the protocol's own defaults that are in effect. Since version 0.13, the record has them too.
	Defaults map[string]string `json:"defaults,omitempty"`
	// Unused is the list of the settings, among leader-sync, service-failover and batch-checks, that cannot affect the
	// run. Since version 0.13, the record has the full list.
	Unused []string `json:"unused,omitempty"`
}

// Unlogged reports Execution.Unlogged.
func (r *Result) Unlogged() bool { return r.Execution != nil && r.Execution.Unlogged }

// NoCommitProtocol is Execution.Commit under deterministic execution, where shards do not vote.
const NoCommitProtocol = "none"

// RegionLoss is what the loss of one region would have lost, at the worst moment of the window.
type RegionLoss struct {
	// Transactions is the most acknowledged transactions with writes that no second region had received.
	Transactions uint64 `json:"transactions"`
	// WindowNS is the longest time from an acknowledgement until a second region had the transaction.
	WindowNS int64 `json:"window_ns"`
	// LogReplicas is the number of replicas of each log, all in its own region.
	LogReplicas int `json:"log_replicas"`
}

// FollowerReads describes the declared read-only transactions of a run with --read-path follower.
type FollowerReads struct {
	AtFollowers uint64 `json:"at_followers"` // operations that followers served
	AtLeaders   uint64 `json:"at_leaders"`   // operations that leaders served
	Redirected  uint64 `json:"redirected"`   // operations that a replica refused, because it was behind their snapshot

	Transactions uint64 `json:"transactions"` // read-only transactions that committed
	Stale        uint64 `json:"stale"`        // those that missed a write acknowledged before they began
	// StalenessMeanNS is the mean staleness. A transaction's staleness is the age, at its start, of the oldest
	// acknowledged write that it missed, or 0 if it missed none.
	StalenessMeanNS int64 `json:"staleness_mean_ns"`
	StalenessMaxNS  int64 `json:"staleness_max_ns"` // the maximum staleness
}

// Served returns the number of operations that followers and leaders served.
func (f *FollowerReads) Served() uint64 { return f.AtFollowers + f.AtLeaders }

// FollowerShare returns the share of the operations that followers served.
func (f *FollowerReads) FollowerShare() float64 { return stats.Ratio(f.AtFollowers, f.Served()) }

// OverTime is the time series of commits and aborts. It divides a phase, or the window, into steps of
// equal length, and omits a final partial step. The window has at most 64.
type OverTime struct {
	StepNS    int64    `json:"step_ns"`              // the length of a step
	Commits   []uint64 `json:"commits"`              // the commits in each step
	Aborts    []uint64 `json:"aborted_attempts"`     // the aborted attempts in each step
	Arrivals  []uint64 `json:"arrivals,omitempty"`   // open loop: the arrivals in each step, including rejected ones
	Backlog   []uint64 `json:"backlog,omitempty"`    // open loop: the requests that are queued or in progress at the end of each step
	LatencyNS []int64  `json:"latency_ns,omitempty"` // in a phase: the mean latency of the commits in each step, or 0 without any
}

// Wall has the measurements that depend on the machine that ran the simulation.
type Wall struct {
	ElapsedNS  int64   `json:"elapsed_ns"`              // the wall-clock time of the run
	RequestsPS float64 `json:"requests_per_s"`          // completed requests per wall-clock second
	EntriesPS  float64 `json:"entries_per_s"`           // log entries per wall-clock second
	Events     uint64  `json:"events"`                  // the number of events that the simulator processed
	CheckNS    int64   `json:"check_ns"`                // the time spent in the isolation checker
	HeapBytes  uint64  `json:"heap_bytes"`              // the size of the heap
	Repeats    int     `json:"repeats" former:"absent"` // runs that version 0.1 discarded because preemption may have disturbed them; otherwise 0
}

// Commit returns the source revision of the program that wrote the file from which the result was read,
// or "" if it is unknown.
func (r *Result) Commit() string { return r.commit }

// Class returns the named transaction class, or nil.
func (r *Result) Class(name string) *Class {
	for i := range r.Classes {
		if r.Classes[i].Name == name {
			return &r.Classes[i]
		}
	}
	return nil
}

// Requests returns the number of requests in the window, finished or not.
func (r *Result) Requests() uint64 { return r.Committed + r.RolledBack + r.GivenUp + r.Unfinished }

// Requests returns the number of the class's requests in the window, finished or not.
func (k *Class) Requests() uint64 { return k.Committed + k.RolledBack + k.GivenUp + k.Unfinished }

// FinishedAttempts returns how many attempts ended in the window.
func (r *Result) FinishedAttempts() uint64 {
	var n uint64
	for i := range r.Classes {
		n += r.Classes[i].AttemptsDone
	}
	return n
}

// NeverCommitted returns the classes in which no request committed during the window, despite repeated attempts.
func (r *Result) NeverCommitted() []Class {
	return slices.DeleteFunc(slices.Clone(r.Classes), func(k Class) bool { return !r.neverCommits(&k) })
}

// neverCommits reports whether all attempts of a class were aborted, although the window was long enough for
// several of its transactions to complete.
func (r *Result) neverCommits(k *Class) bool {
	const fewestAborts, fewestLatencies = 5, 3
	if s := k.Starvation; s != nil && s.Threshold != nil && r.WindowNS < fewestLatencies*s.Threshold.UncontendedNS {
		return false
	}
	return k.Committed+k.RolledBack == 0 && k.Aborted >= fewestAborts
}

// SetOperations records the number of operations that concurrency control processed, and derives
// BlockingRatio.
func (r *Result) SetOperations(n uint64) {
	r.Operations, r.BlockingRatio = n, stats.Ratio(r.LockWaits, n)
}

// SetControl records the statistics of the concurrency controllers. s is their total over all shards.
func (r *Result) SetControl(s *txnproto.ControlStats) {
	r.QueueMean = stats.Ratio(s.QueueSum, s.QueueCount)
	r.QueueMax = s.QueueMax
	r.Deadlocks, r.FalseDeadlocks = s.Deadlocks, s.FalseDeadlocks
	for n, count := range s.CycleLength {
		if count > 0 {
			r.CycleLengths = append(r.CycleLengths, CycleLength{n, count})
		}
	}
	if len(s.Extra) > 0 {
		r.ProtocolExtra = s.Extra
	}
	r.Counters = nil
	for _, name := range slices.Sorted(maps.Keys(s.Extra)) {
		if c := s.Declaration(name); c != nil {
			r.Counters = append(r.Counters, *c)
		}
	}
}

// Finished separates the runs that ended, with any verdict, from those that were interrupted. The
// measurements of an interrupted run are not valid.
func Finished(results []*Result) (finished, cut []*Result) {
	for _, r := range results {
		if r.Verdict == VerdictCutShort {
			cut = append(cut, r)
		} else {
			finished = append(finished, r)
		}
	}
	return finished, cut
}
