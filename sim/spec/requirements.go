package spec

import (
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/registry"
	"interleave/internal/engine/execmode"
	"interleave/internal/engine/fault"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
)

// requirement is a condition on one setting that must hold for another setting to have an effect.
type requirement struct {
	setting string
	want    string          // describes the condition in an error
	heading message.Message // optional prefix for a field's help; used only for the field's first requirement
	met     func(*Run) bool
}

// with returns the heading of a requirement on a setting, and on its value unless that is "".
func with(setting, value string) message.Message {
	return message.Sprintf("with %v", message.SettingValue(setting, value))
}

// The requirements in the table of settings.
var (
	closedLoop = requirement{setting: "rate", want: "rate 0, a closed loop", met: func(r *Run) bool { return r.Rate == 0 }}
	openLoop   = requirement{setting: "rate", want: "a rate above 0", heading: message.Text("open loop"), met: func(r *Run) bool { return r.Rate > 0 }}
	limitedMPL = requirement{setting: "mpl", want: "an mpl above 0", heading: with("mpl", ""), met: func(r *Run) bool { return r.MPL > 0 }}
	nodeLogic  = requirement{setting: "logic", want: "logic node", heading: with("logic", "node"), met: func(r *Run) bool { return r.Logic == "node" }}
	checked    = requirement{setting: "check", want: "check true", met: func(r *Run) bool { return r.Check }}

	skewedClocks    = requirement{setting: "clock-skew", want: "a clock-skew above 0s", met: func(r *Run) bool { return r.ClockSkew > 0 }}
	limitedCPUs     = requirement{setting: "cpus", want: "cpus above 0", met: func(r *Run) bool { return r.CPUs > 0 }}
	diskResident    = requirement{setting: "page-io", want: "a page-io above 0s", met: func(r *Run) bool { return !r.PageIO.IsZero() }}
	replicated      = requirement{setting: "replication", want: "raft or quorum", met: func(r *Run) bool { return r.Replication != "none" }}
	quorumModel     = requirement{setting: "replication", want: "replication quorum", heading: with("replication", "quorum"), met: func(r *Run) bool { return r.Replication == "quorum" }}
	automaticWindow = requirement{setting: "extend", want: "extend requests or both", met: (*Run).ExtendsRequests}
	severalReplicas = requirement{setting: "replicas", want: "more than one replica", met: func(r *Run) bool { return r.Replicas > 1 }}
	anyFault        = requirement{setting: "fault", want: "a fault plan or a crash", heading: message.Text("with faults"), met: (*Run).DetectsFailures}
	noFault         = requirement{setting: "fault", want: "a run without faults", met: func(r *Run) bool { return !r.HasFaults() }}
	raftLibrary     = requirement{setting: "replication", want: "replication raft", met: func(r *Run) bool { return r.Replication == "raft" }}

	followerReads = requirement{
		setting: "read-path", want: "read-path follower", heading: with("read-path", "follower"),
		met: func(r *Run) bool { return r.LeaderReads() == nodes.ReadFollower },
	}

	// batchedOperations holds if a message can carry several operations. TPC-C always batches some operations,
	// and a workload from another module may do so.
	batchedOperations = requirement{
		setting: "protocol", want: "pipeline, buffered writes, predeclared locks or workload tpcc",
		met: func(r *Run) bool {
			p, ok := txnproto.ProtocolNamed(r.Protocol)
			_, external := registry.Extended(registry.Workload, r.Workload)
			return ok && (external || r.Workload == "tpcc" || r.Pipeline || r.BuffersWrites() || execmode.Of(r.controller(p)).BatchesLocks())
		},
	}

	serviceFault = requirement{
		setting: "fault", want: "a fault of a service or a zone", heading: message.Text("with faults of services or zones"),
		met: func(r *Run) bool {
			if !isPlan(r.Fault) {
				return false
			}
			plan, _ := fault.Parse(r.Fault) // Validate reports an error
			return plan.NeedsStandbys()
		},
	}

	servicesWithStandbys = requirement{
		setting: "protocol", want: "a timestamp oracle, or a system whose services fail over",
		met: func(r *Run) bool {
			return r.HasOracle() || slices.ContainsFunc(r.Services(), func(t commit.ServiceType) bool { return t.Failover != commit.NoFailover })
		},
	}
)

func timestampsFrom(t client.TimestampSource) requirement {
	return requirement{
		setting: "timestamps", want: "timestamps " + t.String(), heading: with("timestamps", t.String()),
		met: func(r *Run) bool { return r.Timestamps == t },
	}
}

func retryIsOneOf(policies ...client.RetryPolicy) requirement {
	var names []string
	for _, p := range policies {
		names = append(names, client.RetryPolicyNames[p])
	}
	return requirement{
		setting: "retry", want: "retry " + strings.Join(names, " or "),
		met: func(r *Run) bool { return slices.Contains(policies, r.Retry) },
	}
}

func meetsAll(r *Run, requirements []requirement) bool {
	return !slices.ContainsFunc(requirements, func(req requirement) bool { return !req.met(r) })
}

// usedIn reports whether the setting can affect the run.
func (f *Field) usedIn(r *Run) bool {
	return meetsAll(r, f.requires) && (!f.shorthand || r.workload().uses(f.Name)) && !r.fixes(f.Name)
}

// dependsOnProtocol reports whether the choice of protocol can decide if the setting has an effect.
func (f *Field) dependsOnProtocol() bool {
	return slices.ContainsFunc(f.requires, func(req requirement) bool {
		return req.setting == "protocol" || slices.Contains(fixable, req.setting) || slices.Contains(defaultable, req.setting)
	})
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
	if setting == "commit" {
		value = r.commitName()
	}
	return value != "" && value != f.defaultIn(r) && !(r.onOneServer() && value == oneServer[setting])
}
