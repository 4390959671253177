package spec

import (
	"slices"

	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/internal/kernel/fault"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
)

// requirement is a requirement in the table of settings, with its test.
type requirement struct {
	*settingtable.Requirement
	met func(*Run) bool
}

func requirementsOf(row settingtable.Row) (all []requirement) {
	for _, req := range row.Requires {
		all = append(all, requirement{req, requirementTests[req]})
	}
	return all
}

// requirementTests tells whether a run meets each requirement.
var requirementTests = map[*settingtable.Requirement]func(*Run) bool{
	// TPC-C always batches some operations, and a workload from another module may do so.
	settingtable.BatchedOperations: func(r *Run) bool {
		d := r.Design()
		_, external := registry.Extended(registry.Workload, r.Workload)
		return d.protocol != nil && (external || r.Workload == "tpcc" || r.Pipeline || d.BuffersWrites() || execmode.Of(d.adaptedProtocol()).BatchesLocks())
	},
	// Transactions may wait for the retry of a request, whose client would be waiting for them with another. The buffer
	// is not supported either if transactions obtain a position in a global order.
	settingtable.IndependentRetries: func(r *Run) bool {
		d := r.Design()
		return d.protocol != nil && execmode.Of(d.protocol) != execmode.Sequenced && !d.adaptedProtocol().AwaitsRetries
	},
	// A system's client library may carry state from an attempt to its retry, such as an uncertainty interval.
	settingtable.NoClientLibrary: func(r *Run) bool {
		return systemNamed(r.Protocol) == nil
	},
	settingtable.OrdersGlobally:  func(r *Run) bool { return r.Design().ordersGlobally() },
	settingtable.SchedulerThread: func(r *Run) bool { return r.Design().hasStage(txnproto.CPUSchedule) },
	settingtable.SequencerThread: func(r *Run) bool { return r.Design().hasStage(txnproto.CPUSequence) },
	settingtable.ServicesWithStandbys: func(r *Run) bool {
		return r.Design().HasOracle() || slices.ContainsFunc(r.Design().Services(), func(t commit.ServiceType) bool { return t.Failover != commit.NoFailover })
	},
	settingtable.SupportsCopies: func(r *Run) bool { return r.Design().supportsCopies() },

	settingtable.ClientClocks:    func(r *Run) bool { return r.Timestamps == client.FromClock },
	settingtable.TimestampOracle: func(r *Run) bool { return r.Timestamps == client.FromOracle },
	settingtable.SkewedClocks:    func(r *Run) bool { return r.ClockSkew > 0 },

	// A SQL client is one session, whose variables and settings pass from each script to the next.
	settingtable.NoSQLSession: func(r *Run) bool {
		return !registry.Is(registry.Workload, r.Workload, "sql")
	},

	settingtable.AtPeak:      func(r *Run) bool { return r.Peak },
	settingtable.ManyClients: func(r *Run) bool { return r.Clients > baseClients || r.Peak },
	settingtable.ClientLogic: func(r *Run) bool { return r.Logic != "node" },
	settingtable.NodeLogic:   func(r *Run) bool { return r.Logic == "node" },
	// Clients that start together and think for similar times arrive in waves, which take many rounds to disperse.
	settingtable.NoThinkTime:  func(r *Run) bool { return r.Think.IsZero() },
	settingtable.ClosedLoop:   func(r *Run) bool { return r.Rate == 0 },
	settingtable.OpenLoop:     func(r *Run) bool { return r.Rate > 0 },
	settingtable.LimitedMPL:   func(r *Run) bool { return r.MPL > 0 },
	settingtable.ReleasedSlot: func(r *Run) bool { return r.MPL == 0 || !r.KeepPlace },

	settingtable.DelayedRetry:       delaysRetries,
	settingtable.InitialBackoff:     func(r *Run) bool { return retryReads(r, "backoff") },
	settingtable.ExponentialBackoff: func(r *Run) bool { return retryReads(r, "backoff-factor") },
	settingtable.GivenBackoff:       func(r *Run) bool { return retryReads(r, "jitter") },
	settingtable.GrowingBackoff:     func(r *Run) bool { return retryReads(r, "backoff-max") },
	settingtable.SameKeys:           func(r *Run) bool { return !r.FreshKeys },

	settingtable.WritesLog:       func(r *Run) bool { return !r.Design().Leaderless() },
	settingtable.SeveralReplicas: func(r *Run) bool { return r.Replicas > 1 },
	settingtable.QuorumModel:     func(r *Run) bool { return r.Replication == "quorum" },
	settingtable.RaftLibrary:     usesRaft,
	settingtable.Replicated:      isReplicated,
	settingtable.FollowerReads:   func(r *Run) bool { return r.ReadPath == readFollower },

	settingtable.SeveralZones:    func(r *Run) bool { return r.Geography().hasZones(2) },
	settingtable.ThreeZones:      func(r *Run) bool { return r.Geography().hasZones(3) },
	settingtable.PlacedByZone:    func(r *Run) bool { return r.Leaders != byNode },
	settingtable.FullyReplicated: func(r *Run) bool { return r.Geography().FullyReplicated() },
	settingtable.Lossy:           func(r *Run) bool { return r.Loss > 0 },

	settingtable.LimitedCPUs: limitsCPUs,

	settingtable.DiskResident: isDiskResident,

	settingtable.AnyFault: func(r *Run) bool { return r.Faults().Detected() },
	settingtable.NoFault:  func(r *Run) bool { return !r.Faults().HasFailures() },
	settingtable.ServiceFault: func(r *Run) bool {
		if !isPlan(r.Fault) {
			return false
		}
		plan, _ := fault.Parse(r.Fault) // Validate reports an error
		return plan.NeedsStandbys()
	},
	settingtable.NoDetection: func(r *Run) bool { return !r.Faults().Detected() },

	settingtable.AddableClients:  mayAddClients,
	settingtable.NoDuration:      func(r *Run) bool { return r.Duration == 0 },
	settingtable.DefaultWarmup:   func(r *Run) bool { return r.Warmup == max(scaledWarmup(r.Clients, 0, 0), baseWarmup) },
	settingtable.AutomaticWarmup: func(r *Run) bool { return r.Length().ExtendsWarmup() },
	settingtable.AutomaticWindow: func(r *Run) bool { return r.Length().ExtendsRequests() },
	settingtable.Checked:         func(r *Run) bool { return r.Check },
}

func isDiskResident(r *Run) bool { return !r.PageIO.IsZero() }

func usesRaft(r *Run) bool { return r.Replication == "raft" }

func isReplicated(r *Run) bool { return r.Replication != "none" }

func delaysRetries(r *Run) bool { return r.Retry != client.RetryImmediate }

func meetsAll(r *Run, requirements []requirement) bool {
	return !slices.ContainsFunc(requirements, func(req requirement) bool { return !req.met(r) })
}

// usedIn reports whether the setting can affect the run.
func (f *Field) usedIn(r *Run) bool {
	return meetsAll(r, f.requires) && (!f.shorthand || r.Traffic().uses(f.Name)) && !isFixed(r, f.Name)
}

// Uses reports whether a setting can affect the run. It cannot if the run's protocol fixes it, or if a
// requirement is not met: leader-sync, for example, requires several replicas.
func (r *Run) Uses(setting string) bool {
	f, err := fieldNamed(setting)
	return err == nil && f.usedIn(r)
}

// Changes reports whether the run uses a setting with a value other than its default.
func (r *Run) Changes(setting string) bool {
	f, err := fieldNamed(setting)
	if err != nil || !f.usedIn(r) {
		return false
	}
	value := f.get(r)
	return value != "" && value != f.defaultIn(r) && !(onOneServer(r) && value == oneServer[setting])
}
