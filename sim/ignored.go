package sim

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/base/registry"
	"interleave/internal/engine/execmode"
	"interleave/internal/engine/fault"
	"interleave/nodes"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
)

// Package spec rejects settings that can never have an effect. The rules in this file find the settings
// that had no effect with this protocol, or in this particular run.

// ignoreRules lists the rules that explain why a setting had no effect. Each rule has a function that returns the text
// that follows "has no effect" in the note, or "" if the setting did have an effect. A rule is evaluated only if the
// run gives one of the rule's settings a value other than the default.
var ignoreRules = []struct {
	settings string // the names of the settings, separated by spaces
	why      func(*run) string
}{
	{"timestamps clock-skew clock-drift clock-catch-up oracle-service", func(r *run) string {
		return when(r.protocol.Draws == 0, "(no timestamps are needed)")
	}},
	{"clock-catch-up", func(r *run) string {
		return when(r.stamping.Clocks.Moves() == 0, "(no attempt aborted for a slow clock)")
	}},
	{"batch-checks", func(r *run) string {
		return when(!nodes.BatchesHadChecks(r.cluster), "(no message had several operations with checks)")
	}},
	{"cpu-check", func(r *run) string { return when(r.cluster.Control().Checks == 0, "(no row was checked)") }},
	{"cpu-step", func(r *run) string { return when(r.cluster.Control().Steps == 0, "(no list was traversed)") }},
	{"cpu-row", func(r *run) string { return when(r.spec.CPURow > 0 && !scannedRows(r), "(no row was scanned)") }},
	{"gc-interval", func(r *run) string { return when(!nodes.CollectedGarbage(r.cluster), "(no old versions were kept)") }},
	{"start-spread", func(r *run) string {
		return cmp.Or(when(r.spec.Rate > 0, "(the loop is open)"), when(r.spec.PerClient > 0, "(clients with a fixed number of requests start at once)"))
	}},
	{"local-latency", whyNoLocalLatency},
	{"cpu-apply", func(r *run) string {
		if slices.ContainsFunc(r.protocol.Stages, func(s txnproto.Stage) bool { return s.Cost == txnproto.CPUApply }) {
			return when(r.spec.CPUApply > 0 && busiestStage(r).Busy == 0, "(no row was applied)")
		}
		return when(r.spec.CPUApply > 0 && !followersApplied(r), "(no follower received a row)")
	}},
	{"latch", func(r *run) string {
		return when(nodes.LatchStats(r.cluster).Waits == 0, "(nothing waited for a latch)")
	}},
	{"retry-discount", func(r *run) string {
		return when(!nodes.GaveRetryDiscount(r.cluster), "(no retry sent an operation again)")
	}},
	{"cpu-commit", func(r *run) string {
		return when(r.cluster.Config().InOrder && r.spec.Shards == 1, whyLogicNode(r, "needs no commit protocol"))
	}},
	{"serve", func(r *run) string {
		return when(r.cluster.Config().InOrder, whyLogicNode(r, "executes a transaction only once it has all its locks"))
	}},
	{"serve", func(r *run) string {
		return when(r.result.LockWaits+r.result.AbortedAttempts == 0, "(no operation waited or aborted)")
	}},
	{"admission", whyAdmissionIsImmediate},
	{"pipeline", whyNotPipelined},
	{"commit", whyNoCommitProtocol},
	{"read-path", whyNoReadPath},
	{"staleness", whyNoReadPath},
	{"replicas leader-sync log-batch log-writes rpcs-in-flight", whyReplicasDoNotMatter},
	{"replicas", func(r *run) string {
		why := message.Sprintf("beyond the nodes of one zone (a log stays in its zone under %v)", message.SettingValue("full-replication", "async"))
		return when(r.spec.CopiesOfShard() < r.spec.Replicas, r.text(why))
	}},
	{"replication", func(r *run) string { return when(r.spec.Replication == "none", whyReplicasDoNotMatter(r)) }},
	{"fault", func(r *run) string { return when(slowsOnlyReplicas(r.faults.plan), whyReplicasDoNotMatter(r)) }},
	{"lease", func(r *run) string {
		return when(r.spec.FullyReplicated(), "(leaders are not replaced under full replication)")
	}},
	{"placement", func(r *run) string { return when(r.spec.Shards == 1, "(there is one shard)") }},
	{"leaders", func(r *run) string {
		return when(r.zones.IgnoreZones, whyPlacementIsDefault(r, func(s *spec.Run) { s.Leaders = "" }))
	}},
	{"followers", func(r *run) string { return whyPlacementIsDefault(r, func(s *spec.Run) { s.Followers = "" }) }},
	{"machines", whyNodesAreIdle},
}

func when(holds bool, reason string) string {
	if holds {
		return reason
	}
	return ""
}

// ignoredSettings returns a note for each setting that made no difference to the run.
func ignoredSettings(r *run) (notes []note.Note) {
	var noted []string
	for _, rule := range ignoreRules {
		for setting := range strings.FieldsSeq(rule.settings) {
			if !r.spec.Changes(setting) || slices.Contains(noted, setting) {
				continue
			}
			if why := rule.why(r); why != "" {
				noted, notes = append(noted, setting), append(notes, note.SettingIgnored.With(note.Args{Setting: setting, Detail: why}))
			}
		}
	}
	return notes
}

// whyLogicNode returns the explanation for a setting that has no effect under --logic node. The last argument
// completes the sentence "--logic node ...".
func whyLogicNode(r *run, property string) string {
	return r.text(message.Sprintf("(%v %s)", message.SettingValue("logic", "node"), property))
}

func whyNotPipelined(r *run) string {
	switch p := r.protocol; {
	case r.clients.Pipelined():
		return ""
	case registry.Is(registry.Workload, r.spec.Workload, "sql"):
		return "(SQL statements access one row at a time)"
	case r.cluster.Config().InOrder:
		return whyLogicNode(r, "sends whole transactions")
	case execmode.ReleasesEarly(p), execmode.Of(p).BatchesLocks():
		return "(the order of operations matters)"
	case r.spec.Timestamps == client.FromOracle && p.Draws&txnproto.DrawsStatement != 0:
		return "(each operation needs its own snapshot from the oracle)"
	default:
		return "(no transaction issued two independent row operations without op-think between them)"
	}
}

func whyNoCommitProtocol(r *run) string {
	_, builtin := commit.Named(r.spec.Commit)
	// With one shard, the choice among the built-in commit protocols has no effect. A commit protocol from another
	// module may log differently even on one shard, so it is not reported as having no effect.
	builtin = builtin && len(registry.Selected(r.spec.Get)) == 0
	return cmp.Or(when(r.cluster.Config().InOrder, whyLogicNode(r, "needs no commit protocol")),
		when(r.spec.Shards == 1 && builtin, "(there is one shard)"))
}

func whyNoReadPath(r *run) string {
	if f := r.result.FollowerReads; f != nil {
		return when(f.AtFollowers+f.AtLeaders == 0, "(no transaction was declared read-only)")
	}
	return when(r.spec.LeaderReads() == nodes.ReadIndex && r.spec.CopiesOfShard() == 1, "(a single replica needs no confirmation)")
}

// whyReplicasDoNotMatter explains why the replicas had no effect on commits. The explanation is limited to commits,
// because the replicas still use the network and the disks.
func whyReplicasDoNotMatter(r *run) string {
	reason := r.spec.Avoids(txnproto.CostReplication)
	return when(reason != "", "on commits (it "+reason+")")
}

func whyNoLocalLatency(r *run) string {
	switch {
	case r.spec.HasFormerDefault("local-latency"): // every spec of an earlier version has it, without having asked for it
		return ""
	case !r.net.UsedLoopback():
		return "(no message stayed within a node)"
	default:
		return when(r.net.Config().Loopback.Mean() < r.spec.LocalLatency, "beyond the latency of the network")
	}
}

func followersApplied(r *run) bool {
	return r.window.costs.charges.Apply > 0 || anyNodeInWindow(r, func(w *nodes.Work) bool { return w.ApplyCPU > 0 })
}

func scannedRows(r *run) bool {
	return r.window.costs.charges.Scans > 0 || anyNodeInWindow(r, func(w *nodes.Work) bool { return w.ScanCPU > 0 })
}

// anyNodeInWindow tests the work that the costMeter has not yet collected.
func anyNodeInWindow(r *run, did func(*nodes.Work) bool) bool {
	for n := range txnproto.NodeID(r.spec.Machines) {
		if did(&nodes.ServerOf(r.cluster, n).Work) {
			return true
		}
	}
	return false
}

func whyAdmissionIsImmediate(r *run) string {
	delayed, withoutShard := nodes.AdmissionEffect(r.cluster)
	if withoutShard > 0 {
		return "at nodes that lead no shard (a node waits only for its own CPUs)"
	}
	return when(!delayed, "(no transaction arrived at busy CPUs)")
}

func whyNodesAreIdle(r *run) string {
	used := slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.cluster.Config().ReplicaNodes...))))
	// Under --logic node, even a node without a replica is not idle, because it can execute stored procedures.
	return when(len(used) < r.spec.Machines && r.spec.Logic != "node", "beyond the nodes that hold a replica")
}

// slowsOnlyReplicas reports whether a plan does nothing but slow the disks of storage nodes.
func slowsOnlyReplicas(plan fault.Plan) bool {
	reachesServices := func(t fault.Target) bool {
		return t.Role == fault.RoleService || t.Role == fault.RoleZone || t.Role == fault.RoleAll
	}
	return len(plan) > 0 && !slices.ContainsFunc(plan, func(f fault.Fault) bool {
		return f.Kind.Name != "slow-disk" || slices.ContainsFunc(f.A, reachesServices)
	})
}
