package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/cpushare"
	"interleave/internal/base/message"
	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// Package spec rejects settings that can never have an effect. The rules in this file find the settings
// that had no effect with this protocol, or in this particular run.

// ignoreRules lists the rules that explain why a setting had no effect. Each rule has a function that returns the text
// that follows "has no effect" in the note, or "" if the setting did have an effect. A rule is evaluated only if the
// run gives one of the rule's settings a value other than the default.
//
// A text that is only a reason in parentheses promises the same events as without the setting, which
// TestIgnoredSettingsChangeNothing in package sim checks. Any other text first says which effect is missing or remains.
var ignoreRules = []struct {
	settings string // the names of the settings, separated by spaces
	why      func(*run) message.Message
}{
	{"timestamps clock-skew clock-drift clock-catch-up oracle-service", func(r *run) message.Message {
		return when(r.Protocol.Draws == 0, "(no timestamps are needed)")
	}},
	{"clock-catch-up", func(r *run) message.Message {
		return when(!r.Used.ClockCatchUp, "(no attempt aborted for a slow clock)")
	}},
	{"batch-checks", func(r *run) message.Message {
		return when(!r.Used.BatchedChecks, "(no message had several operations with checks)")
	}},
	{"cpu-check", func(r *run) message.Message { return when(!r.Used.Checks, "(no row was checked)") }},
	{"cpu-step", func(r *run) message.Message { return when(!r.Used.ListSteps, "(no list was traversed)") }},
	{"cpu-row", func(r *run) message.Message {
		return when(r.Settings.CPURow > 0 && !r.Used.Scans, "(no row was scanned)")
	}},
	{"gc-interval", func(r *run) message.Message { return when(!r.Used.GarbageCollection, "(no old versions were kept)") }},
	{"start-spread", func(r *run) message.Message {
		return either(when(r.Settings.Rate > 0, "(the loop is open)"), when(r.Settings.PerClient > 0, "(clients with a fixed number of requests start at once)"))
	}},
	{"think", (*run).whyClientsNeverPause},
	{"local-latency", (*run).whyNoLocalLatency},
	{"cpu-apply", func(r *run) message.Message {
		if slices.ContainsFunc(r.Protocol.Stages, func(s txnproto.Stage) bool { return s.Cost == txnproto.CPUApply }) {
			return when(r.Settings.CPUApply > 0 && r.Load.busiestThread().Busy == 0, "(no row was applied)")
		}
		return when(r.Settings.CPUApply > 0 && !r.Used.FollowerApply, "(no follower received a row)")
	}},
	{"shared-cpus", (*run).whyNothingIsShared},
	{"cpus", func(r *run) message.Message {
		used := slices.ContainsFunc(r.Settings.CPUSharing.In(r.Settings.Machines), func(g cpushare.Group) bool { return g.CPUs == 0 })
		if used {
			return nil
		}
		return message.Sprintf("(%v gives every node its CPUs)", message.Setting("shared-cpus"))
	}},
	{"fsync cpu-log log-syncs log-batch disk-sync disk-bandwidth lease initial-leaders", func(r *run) message.Message {
		return when(r.result.Unlogged(), "on commits (it writes no log, and has no leaders)")
	}},
	{"log-syncs", func(r *run) message.Message {
		return when(r.Settings.Fsync.Mean() == 0 && r.Settings.CPULog == 0, freeSyncs)
	}},
	{"disk-sync", func(r *run) message.Message { return when(r.Settings.Fsync.Mean() == 0, freeSyncs) }},
	{"latch", func(r *run) message.Message { return when(!r.Used.LatchWaits, "(nothing waited for a latch)") }},
	{"retry-discount", func(r *run) message.Message { return when(!r.Used.RetryDiscount, "(no retry sent an operation again)") }},
	{"cpu-commit", func(r *run) message.Message {
		return onlyIf(r.Protocol.InOrder && r.Settings.Shards == 1, r.whyLogicNode("needs no commit protocol"))
	}},
	{"serve", func(r *run) message.Message {
		return onlyIf(r.Protocol.InOrder, r.whyLogicNode("executes a transaction only once it has all its locks"))
	}},
	{"serve", func(r *run) message.Message {
		return when(r.replicasExecute(), "(replicas execute whole transactions, in an agreed order)")
	}},
	{"serve", func(r *run) message.Message {
		return when(r.result.LockWaits+r.result.AbortedAttempts == 0, "beyond the order of CPU work (no operation waited or aborted)")
	}},
	{"admission", (*run).whyAdmissionIsImmediate},
	{"admission-order", func(r *run) message.Message {
		return when(!r.Used.Policies.Reordered, "(no waiting request was passed over)")
	}},
	{"attempt-timeout", func(r *run) message.Message {
		return when(!r.Used.AttemptTimeout, "(no attempt reached it before its commit)")
	}},
	{"pipeline", (*run).whyNotPipelined},
	{"commit", (*run).whyNoCommitProtocol},
	{"read-path", (*run).whyNoReadPath},
	{"staleness", (*run).whyNoReadPath},
	{"replicas leader-sync log-batch log-writes rpcs-in-flight", (*run).whyReplicasDoNotMatter},
	{"replicas", func(r *run) message.Message {
		why := message.Sprintf("beyond the nodes of one zone (a log stays in its zone under %v)", message.SettingValue("full-replication", "async"))
		return onlyIf(r.Settings.CopiesOfShard < r.Settings.Replicas, why)
	}},
	{"replication", func(r *run) message.Message {
		return onlyIf(r.Settings.Replication == "none", r.whyReplicasDoNotMatter())
	}},
	{"fault", func(r *run) message.Message {
		return onlyIf(slowsOnlyReplicas(r.Faults.Plan), r.whyReplicasDoNotMatter())
	}},
	{"lease", func(r *run) message.Message {
		return when(r.Settings.FullyReplicated, "(leaders are not replaced under full replication)")
	}},
	{"placement", func(r *run) message.Message { return when(r.Settings.Shards == 1, "(there is one shard)") }},
	{"leaders", func(r *run) message.Message {
		return when(r.Placement.Zones.IgnoreZones && r.Placement.LeadersAsDefault, samePlacement)
	}},
	{"followers", func(r *run) message.Message { return when(r.Placement.FollowersAsDefault, samePlacement) }},
	{"machines", (*run).whyNodesAreIdle},
}

const (
	samePlacement = "(the default placement is the same)"
	freeSyncs     = "beyond the order of transfers (a sync takes no time)"
)

func when(holds bool, reason string) message.Message { return onlyIf(holds, message.Text(reason)) }

func onlyIf(holds bool, reason message.Message) message.Message {
	if holds {
		return reason
	}
	return nil
}

// either returns the first reason that is not nil.
func either(first, second message.Message) message.Message {
	if first != nil {
		return first
	}
	return second
}

// WatchedSettings returns the settings for which the rules must know whether they have their defaults.
func WatchedSettings() []string {
	names := slices.Clone(retrySettings)
	for _, rule := range ignoreRules {
		names = append(names, strings.Fields(rule.settings)...)
	}
	return names
}

// noteUnused adds notes on the settings that had no effect on the run.
func (r *run) noteUnused() {
	p := &r.Protocol
	if n := r.result.FixedSettings["shards"]; n != "" {
		r.note(finding.FixedSetting, note.Args{Protocol: p.Name, Setting: "shards", Value: n})
	}
	if w := r.Used.WaitClause; w != "" && !p.WaitClauses {
		r.note(finding.WaitClauseIgnored, note.Args{Protocol: p.Name, Value: w})
	}
	r.notePriorities()
	r.notePolicies()
	r.result.AddNotes(r.ignoredSettings()...)
	r.noteIgnoredPauses()
	if r.Used.StaticHotSet {
		r.note(finding.HotSetStatic, note.Args{})
	}
}

// noteIgnoredPauses adds a note for each think time of the workload that never took effect.
func (r *run) noteIgnoredPauses() {
	ignore := func(name string, why message.Message) {
		r.note(finding.SettingIgnored, note.Args{Subject: name, DetailMessage: why})
	}
	for _, p := range r.Pauses.Ignored {
		ignore(p.Name, message.Sprintf("(%v)", p.Why))
	}
	if why := r.whyClientsNeverPause(); r.Pauses.Terminals && why != nil {
		ignore("terminals=standard", why)
	}
}

// whyClientsNeverPause explains why no request had to wait for a think time after its predecessor.
func (r *run) whyClientsNeverPause() message.Message {
	return either(when(r.Settings.Rate > 0, "(the loop is open)"), when(r.Settings.PerClient == 1, "(each client makes one request)"))
}

// ignoredSettings returns a note for each setting that made no difference to the run.
func (r *run) ignoredSettings() (notes []note.Note) {
	var noted []string
	for _, rule := range ignoreRules {
		for setting := range strings.FieldsSeq(rule.settings) {
			if !slices.Contains(r.Settings.Changed, setting) || slices.Contains(noted, setting) {
				continue
			}
			if why := rule.why(r); why != nil {
				noted, notes = append(noted, setting), append(notes, finding.Note(finding.SettingIgnored, note.Args{Setting: setting, DetailMessage: why}))
			}
		}
	}
	return notes
}

// whyLogicNode returns the explanation for a setting that has no effect under --logic node. The argument
// completes the sentence "--logic node ...".
func (r *run) whyLogicNode(property string) message.Message {
	return message.Sprintf("(%v %s)", message.SettingValue("logic", "node"), property)
}

func (r *run) whyNothingIsShared() message.Message {
	s := &r.Settings
	if missing := s.CPUSharing.Beyond(s.Machines); len(missing) > 0 {
		return message.Text("on nodes that the run lacks (" + cpushare.Group{Nodes: missing}.Name() + ")")
	}
	matters := func(g cpushare.Group) bool {
		cpus := cmp.Or(g.CPUs, s.CPUs)
		clientsPay := g.Clients && s.CPUMessage+s.CPUWakeup > 0
		nodesCompete := len(g.Nodes) > 1 && cpus > 0
		resized := len(g.Nodes) > 0 && cpus != s.CPUs
		return clientsPay || nodesCompete || resized
	}
	return when(!slices.ContainsFunc(s.CPUSharing.In(s.Machines), matters), "(every node has the same CPU time as without it)")
}

func (r *run) whyNotPipelined() message.Message {
	switch {
	case r.Used.Pipelining:
		return nil
	case r.Settings.SQL:
		return message.Text("(SQL statements access one row at a time)")
	case r.Protocol.InOrder, r.replicasExecute():
		return r.whyLogicNode("sends whole transactions")
	case r.Protocol.OrderMatters:
		return message.Text("beyond reordering operations (the protocol cannot send them in parallel)")
	case r.Settings.Timestamps == client.FromOracle && r.Protocol.Draws&txnproto.DrawsStatement != 0:
		return message.Text("beyond reordering operations (each needs its own snapshot from the oracle)")
	default:
		return message.Text("(no transaction issued two independent row operations without a think time between them)")
	}
}

func (r *run) whyNoCommitProtocol() message.Message {
	// With one shard, the choice among the built-in commit protocols has no effect. A commit protocol from another
	// module may log differently even on one shard, so it is not reported as having no effect.
	builtin := r.Protocol.BuiltInCommit && len(r.Extensions) == 0
	return either(onlyIf(r.Protocol.InOrder, r.whyLogicNode("needs no commit protocol")),
		when(r.Settings.Shards == 1 && builtin, "(there is one shard)"))
}

func (r *run) whyNoReadPath() message.Message {
	if f := r.result.FollowerReads; f != nil {
		return when(f.AtFollowers+f.AtLeaders == 0, "beyond the log writes that close timestamps (no transaction was declared read-only)")
	}
	return when(r.Settings.LeaderReads == nodes.ReadIndex && r.Settings.CopiesOfShard == 1, "(a single replica needs no confirmation)")
}

// whyReplicasDoNotMatter explains why the replicas had no effect on commits. The explanation is limited to commits,
// because the replicas still use the network and the disks.
func (r *run) whyReplicasDoNotMatter() message.Message {
	reason := r.Protocol.AvoidsReplication
	return when(reason != "", "on commits (it "+reason+")")
}

func (r *run) whyNoLocalLatency() message.Message {
	if !r.Used.Loopback {
		return message.Text("(no message stayed within a node)")
	}
	return when(r.Settings.Loopback < r.Settings.LocalLatency, "beyond the latency of the network")
}

func (r *run) whyAdmissionIsImmediate() message.Message {
	if r.Used.AdmissionWithoutShard {
		return message.Text("at nodes that lead no shard (a node waits only for its own CPUs)")
	}
	return when(!r.Used.AdmissionDelay, "(no transaction arrived at busy CPUs)")
}

func (r *run) whyNodesAreIdle() message.Message {
	// A node without a replica can execute stored procedures if it is nearer than the leaders, or if they fail.
	mayExecute := r.Settings.Logic == "node" && (len(r.Placement.Zones.Names) > 1 || len(r.Faults.Plan) > 0)
	return when(r.Placement.NodesWithReplicas < r.Settings.Machines && !mayExecute, "beyond the nodes that hold a replica")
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

// replicasExecute reports whether each replica executes whole transactions, without a leader.
func (r *run) replicasExecute() bool { return r.result.Unlogged() && r.Settings.Logic == "node" }
