package spec

import (
	"strconv"
	"time"

	"interleave/internal/base/message"
)

// This file has the settings of how a shard's log is written and sent.

const (
	logWritesName  = "log-writes"
	writesBlocking = "blocking"
	writesAsync    = "async"

	rpcsInFlightName = "rpcs-in-flight"
	// libraryRPCsInFlight is DefaultMaxRPCsInFlight of hashicorp/raft's NetworkTransport.
	libraryRPCsInFlight = 2
)

// Log describes how the logs of a run's shards are written and replicated, with all defaults applied.
type Log struct {
	// RunsRaft is set if hashicorp/raft, or its exact model, replicates the logs.
	RunsRaft bool
	// ElectsLeaders is set if the run begins with elections. Otherwise its leaders are in place from the start.
	ElectsLeaders bool
	// SyncsInParallel is set if a leader replicates an entry while it writes it to its own log.
	SyncsInParallel bool
	// BlocksInWrites is set if a replica does nothing else for its log while it syncs. A single copy without
	// replication never blocks.
	BlocksInWrites bool
	// MaxRPCsInFlight is the limit of unacknowledged AppendEntries requests to a follower, or 0 if there is none.
	MaxRPCsInFlight int
}

// Log returns how the run's logs are written and replicated.
func (r *Run) Log() Log {
	l := Log{
		RunsRaft:        usesRaft(r) && !r.Design().Leaderless(),
		ElectsLeaders:   usesRaft(r) || r.Replication == "quorum" && r.InitialLeaders != leadersPreset,
		SyncsInParallel: r.LeaderSync == syncParallel,
		BlocksInWrites:  r.LogWrites == writesBlocking && isReplicated(r),
	}
	if r.RPCsInFlight != Unset {
		l.MaxRPCsInFlight = r.RPCsInFlight
	} else if l.BlocksInWrites {
		l.MaxRPCsInFlight = libraryRPCsInFlight
	}
	return l
}

func logWritesField() Field {
	return choiceField(Field{
		Name: logWritesName, Group: groupCluster, alternatives: usualValues,
		Choices: oneOf(writesBlocking, writesAsync),
		Help:    "what a replica does while it syncs its log: blocking (nothing, as in hashicorp/raft) or async (it accepts entries and commits; the default of systems that do, and of the protocols compared with them)",
	}, func(r *Run) *string { return &r.LogWrites })
}

func rpcsInFlightField() Field {
	f := intField(Field{
		Name: rpcsInFlightName, Group: groupCluster, alternatives: otherRPCsInFlight, Max: 1_000_000,
		help: message.Sprintf("maximum number of unacknowledged AppendEntries requests to a follower; 0 = unlimited (default: 2, as in hashicorp/raft, or unlimited with %v)",
			message.SettingValue(logWritesName, writesAsync)),
	}, func(r *Run) *int { return &r.RPCsInFlight })
	set, get := f.set, f.get
	f.set = func(r *Run, s string) error {
		if s == "" {
			r.RPCsInFlight = Unset
			return nil
		}
		return set(r, s)
	}
	f.get = func(r *Run) string {
		if r.RPCsInFlight == Unset {
			return ""
		}
		return get(r)
	}
	return f
}

// otherRPCsInFlight gives no pipeline, the library's default and an unlimited one.
func otherRPCsInFlight(f *Field, r *Run) (all []Alternative) {
	for _, n := range []int{1, libraryRPCsInFlight, 0} {
		if n != r.Log().MaxRPCsInFlight {
			a := f.alternative(r, strconv.Itoa(n))
			a.From = strconv.Itoa(r.Log().MaxRPCsInFlight)
			all = append(all, a)
		}
	}
	return all
}

func logBatchField() Field {
	f := intField(Field{
		Name: "log-batch", Group: groupCluster, alternatives: usualValues, Min: 1, Max: 1024,
		Help: "maximum number of a shard's log entries in one sync or message; the default and the limit are those of hashicorp/raft",
	}, func(r *Run) *int { return &r.LogBatch })
	f.get = unsetIfZero(f.get, "0")
	return f
}

func cpuLogField() Field {
	return durationField(Field{
		Name: "cpu-log", Group: groupCluster, alternatives: otherLogCosts,
		Help: "CPU time of one log write (one batch), at every replica and at services that log",
	}, func(r *Run) *time.Duration { return &r.CPULog })
}

// otherLogCosts replaces free log writes by the costs that were measured for hashicorp/raft with BoltDB on a virtual
// machine: first the CPU time alone, and then together with the other costs.
func otherLogCosts(f *Field, r *Run) []Alternative {
	if r.CPULog > 0 {
		return usualValues(f, r)
	}
	const measured = "500µs"
	return []Alternative{
		f.alternative(r, measured),
		f.alternative(r, measured, Change{Setting: "log-syncs", Value: "2"}, Change{Setting: "cpu-message", Value: "20µs"}),
	}
}

func logSyncsField() Field {
	f := intField(Field{
		Name: "log-syncs", Group: groupCluster, alternatives: listed("2"), Min: 1, Max: 16,
		help: message.Sprintf("consecutive syncs per log write, each of which takes %v; BoltDB needs 2", message.Setting("fsync")),
	}, func(r *Run) *int { return &r.LogSyncs })
	f.get = unsetIfZero(f.get, "0")
	return f
}

func diskSyncField() Field {
	return choiceField(Field{
		Name: "disk-sync", Group: groupCluster, alternatives: usualValues,
		Choices: oneOf(syncSerial, syncParallel),
		Help:    "when a log disk starts a write's sync: serial (after the one in progress, together with all waiting writes) or parallel (at once)",
	}, func(r *Run) *string { return &r.DiskSync })
}
