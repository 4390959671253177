package caveat

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// sharable lists the settings that a protocol may choose itself. Its rivals get its log by default, so log-writes and
// leader-sync differ only if a spec asks for that, or has an earlier version.
var sharable = []string{"logic", "commit", "log-writes", "leader-sync", "write-path", "pipeline", "shards"}

// OfLead returns a caveat if the leader chose a setting itself that a side behind it lacks. The lead may then be that of
// the setting, and not of the protocol. The advice makes all sides equal where their designs allow it, including those
// that share the lead.
func OfLead(leader Side, behind, all []Side) finding.Caveats {
	for _, rival := range behind {
		advantages := slices.DeleteFunc(slices.Clone(sharable), func(setting string) bool {
			return !leader.chose(setting) || !leader.gainsBy(setting, rival) || !rival.lacks(setting, leader, all)
		})
		advice := equalizing(leader, all)
		isAsync := leader.Runs[0].RegionLoss != nil && rival.Runs[0].RegionLoss == nil
		if isAsync && (leader.chose(fullReplication) && !leader.sameProtocol(rival) || leader.derives(fullReplication)) {
			advantages, advice = append(advantages, fullReplication), advice.Set(fullReplication, "sync")
		}
		if leader.Runs[0].Unlogged() && !rival.Runs[0].Unlogged() && rival.valueOf("fsync") != "0s" {
			advantages, advice = append(advantages, "fsync"), advice.Set("fsync", "0s")
		}
		if leader.hasFewerReplicas(rival) {
			advantages = append(advantages, "replicas")
			for _, setting := range replicaSettings {
				if leader.derives(setting) && leader.valueOf(setting) != rival.valueOf(setting) {
					advice = advice.Set(setting, rival.valueOf(setting))
				}
			}
		}
		if len(advantages) > 0 {
			return finding.Caveats{{Kind: finding.UnequalSettings, Side: leader.Name, Rival: rival.Name, Detail: strings.Join(advantages, ","), Advice: advice}}
		}
	}
	return nil
}

// gainsBy reports whether the value that s has of a setting can explain a lead over the rival. If both designs fix the way to
// send operations, it is a part of what is being compared.
func (s Side) gainsBy(setting string, rival Side) bool {
	switch setting {
	case "logic":
		return s.Runs[0].Settings().StoredProcedures() && !(s.fixes(setting) && rival.fixes(setting))
	case "write-path", "pipeline": // A stored procedure has no round trips for them to save.
		saves := s.valueOf(setting) != settingtable.Default(setting)
		return saves && !rival.fixes(setting) && !rival.Runs[0].Settings().StoredProcedures()
	default:
		return true
	}
}

const fullReplication = "full-replication"

// replicaSettings decide the number of replicas.
var replicaSettings = []string{"replication", "replicas"}

// hasFewerReplicas reports whether s is less durable than a rival, unless the number of replicas is what the user compares.
// That is so if a sweep, a search or named rows vary it for one protocol.
func (s Side) hasFewerReplicas(rival Side) bool {
	own := runset.Replicas(s.Runs[0])
	isCompared := s.sameProtocol(rival) && !slices.ContainsFunc(replicaSettings, s.derives)
	return 0 < own && own < runset.Replicas(rival.Runs[0]) && !isCompared
}

// derives reports whether the spec makes a setting depend on others, so that the name of the side does not show it.
func (s Side) derives(setting string) bool {
	return slices.Contains(s.Runs[0].ConditionalSettings, setting)
}

// equalizing returns settings that all sides accept, and under which none has chosen a value that another lacks. They
// are the leader's where possible.
func equalizing(leader Side, all []Side) (advice note.Changes) {
	candidates := slices.Concat([]Side{leader}, all)
	becomesInteractive := false
	for _, setting := range sharable {
		at := slices.IndexFunc(candidates, func(s Side) bool { return s.valueOf(setting) != "" })
		if other := slices.IndexFunc(candidates, func(s Side) bool { return s.dictates(setting, leader, all) }); other >= 0 {
			at = other
		}
		if at < 0 {
			continue
		}
		model := candidates[at]
		leaderRefuses := leader.fixes(setting) && leader.valueOf(setting) != model.valueOf(setting)
		if leaderRefuses || slices.ContainsFunc(all, func(s Side) bool { return s.fixes(setting) && s.lacks(setting, model, all) }) {
			continue
		}
		unequal := slices.ContainsFunc(all, func(s Side) bool { return (s.chose(setting) || model.chose(setting)) && s.lacks(setting, model, all) })
		// A deterministic protocol that becomes interactive would choose a commit protocol of its own.
		if unequal || setting == "commit" && becomesInteractive {
			advice = advice.Set(setting, model.valueOf(setting))
		}
		if setting == "logic" {
			becomesInteractive = unequal && !model.Runs[0].Settings().StoredProcedures() && slices.ContainsFunc(all, Side.needsNoCommit)
		}
	}
	return advice
}

// dictates reports whether all sides must take the value that s has of a setting, because it cannot take the leader's.
func (s Side) dictates(setting string, leader Side, all []Side) bool {
	replicated := func(o Side) bool { return o.chose(fullReplication) }
	switch {
	case s.valueOf(setting) == "":
		return false
	case setting == "logic" && slices.ContainsFunc(all, replicated): // full replication needs stored procedures
		return replicated(s)
	case setting == "logic": // no rival can copy the lack of a commit protocol, which an interactive leader has too
		return s.fixes(setting) || leader.needsNoCommit() && s.lacks(setting, leader, all)
	case setting == "commit": // a protocol that exposes uncommitted writes refuses some commit protocols
		return s.Runs[0].Settings().Traits.ReleasesEarly
	default:
		return false
	}
}

func (s Side) chose(setting string) bool { return runset.OwnSettings(s.Runs[0])[setting] != "" }

// fixes reports whether the design of the protocol allows only one value of a setting.
func (s Side) fixes(setting string) bool {
	r := s.Runs[0]
	return r.FixedSettings[setting] != "" || setting == "logic" && r.Unlogged() || setting == "write-path" && r.Settings().Traits.Unbuffered
}

func (s Side) sameProtocol(o Side) bool {
	return s.Runs[0].Settings().ProtocolLabel == o.Runs[0].Settings().ProtocolLabel
}

func (s Side) needsNoCommit() bool {
	return runset.Execution(s.Runs[0]).Commit == result.NoCommitProtocol
}

// lacks reports whether a setting applies to the protocol of s, which has the model's value on none of the sides.
func (s Side) lacks(setting string, model Side, all []Side) bool {
	want := model.valueOf(setting)
	if want == "" || s.valueOf(setting) == "" {
		return false
	}
	return !slices.ContainsFunc(all, func(o Side) bool { return o.sameProtocol(s) && o.valueOf(setting) == want })
}

// valueOf returns the value of a setting that was in effect, or "" if the setting does not apply to the side.
func (s Side) valueOf(setting string) string {
	r := s.Runs[0]
	switch {
	case setting == "leader-sync" && r.Settings().Traits.AvoidsReplication: // its commits do not wait for that log
		return ""
	case setting == "commit" && s.needsNoCommit():
		return ""
	case setting == "commit":
		return runset.Execution(r).Commit
	default:
		return cmp.Or(r.FixedSettings[setting], r.Setting(setting))
	}
}
