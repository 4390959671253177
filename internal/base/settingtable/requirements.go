package settingtable

import "interleave/internal/base/message"

// Requirement is a condition on one setting that must hold for another setting to have an effect.
type Requirement struct {
	Setting string
	Want    string          // describes the condition in an error
	Heading message.Message // if not nil, precedes the help of a setting whose first requirement this is
}

// These are the requirements. sim/spec/requirements.go tests them on a run.
var (
	BatchedOperations    = &Requirement{"protocol", "pipeline, buffered writes, predeclared locks or workload tpcc", nil}
	IndependentRetries   = &Requirement{"protocol", "a protocol that has no sequencer and does not wait for retries", nil}
	NoClientLibrary      = &Requirement{"protocol", "a protocol that is not a whole distributed system", nil}
	OrdersGlobally       = &Requirement{"protocol", "calvin or slog", nil}
	SchedulerThread      = &Requirement{"protocol", "a protocol with a scheduler thread, such as calvin", nil}
	SequencerThread      = &Requirement{"protocol", "a protocol with a sequencer thread, such as calvin", nil}
	ServicesWithStandbys = &Requirement{"protocol", "a timestamp oracle, or a system whose services fail over", nil}
	WritesLog            = &Requirement{"protocol", "a protocol with a replicated log", nil}
	SupportsCopies       = &Requirement{"protocol", "calvin, slog or detock", nil}

	ClientClocks    = &Requirement{"timestamps", "timestamps clock", with("timestamps", "clock")}
	TimestampOracle = &Requirement{"timestamps", "timestamps oracle", with("timestamps", "oracle")}
	SkewedClocks    = &Requirement{"clock-skew", "a clock-skew above 0s", nil}

	NoSQLSession = &Requirement{"workload", "a workload other than sql", nil}

	AtPeak       = &Requirement{"clients", "clients peak", with("clients", "peak")}
	ManyClients  = &Requirement{"clients", "more than " + defaultClients + " clients", nil}
	ClientLogic  = &Requirement{"logic", "logic client", nil}
	NodeLogic    = &Requirement{"logic", "logic node", with("logic", "node")}
	NoThinkTime  = &Requirement{"think", "think 0s", nil}
	ClosedLoop   = &Requirement{"rate", "rate 0, a closed loop", nil}
	OpenLoop     = &Requirement{"rate", "a rate above 0", message.Text("open loop")}
	LimitedMPL   = &Requirement{"mpl", "an mpl above 0", with("mpl", "")}
	ReleasedSlot = &Requirement{"mpl-keep", "mpl-keep false", nil}

	DelayedRetry       = &Requirement{"retry", "retry fixed or exponential or adaptive", nil}
	InitialBackoff     = &Requirement{"retry", DelayedRetry.Want, nil}
	ExponentialBackoff = &Requirement{"retry", "retry exponential", nil}
	GivenBackoff       = &Requirement{"retry", "retry fixed or exponential", nil}
	GrowingBackoff     = &Requirement{"retry", "retry exponential or adaptive", nil}
	SameKeys           = &Requirement{"fresh-keys", "fresh-keys false", nil}

	SeveralReplicas = &Requirement{"replicas", "more than one replica", nil}
	QuorumModel     = &Requirement{"replication", "replication quorum", with("replication", "quorum")}
	RaftLibrary     = &Requirement{"replication", "replication raft", nil}
	Replicated      = &Requirement{"replication", "raft or quorum", nil}
	FollowerReads   = &Requirement{"read-path", "read-path follower", with("read-path", "follower")}

	SeveralZones    = &Requirement{"network", "a network of several zones", nil}
	ThreeZones      = &Requirement{"network", "a network of three or more zones", nil}
	PlacedByZone    = &Requirement{"leaders", "leaders other than by-node", nil}
	FullyReplicated = &Requirement{"full-replication", "full-replication async or sync", nil}
	Lossy           = &Requirement{"loss", "a loss above 0", with("loss", "")}

	LimitedCPUs = &Requirement{"cpus", "cpus above 0", nil}

	DiskResident = &Requirement{"page-io", "a page-io above 0s", nil}

	AnyFault     = &Requirement{"fault", "a crash, or a fault plan with more than surges", message.Text("with faults")}
	NoFault      = &Requirement{"fault", "a run without faults", nil}
	ServiceFault = &Requirement{"fault", "a fault of a service or a zone", message.Text("with faults of services or zones")}
	NoDetection  = &Requirement{"failure-detection", "a run without failure detection, which a fault plan and its baseline need", nil}

	AddableClients  = &Requirement{"clients", "a number of clients that no phase changes", nil}
	NoDuration      = &Requirement{"duration", "no duration", nil}
	DefaultWarmup   = &Requirement{"warmup", "the default warm-up", nil}
	AutomaticWarmup = &Requirement{"extend", "extend warmup or both", nil}
	AutomaticWindow = &Requirement{"extend", "extend requests or both", nil}
	Checked         = &Requirement{"check", "check true", nil}
)

// with returns the heading of a requirement on a setting, and on its value unless that is "".
func with(setting, value string) message.Message {
	return message.Sprintf("with %v", message.SettingValue(setting, value))
}
