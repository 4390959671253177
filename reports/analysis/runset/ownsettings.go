package runset

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
	"interleave/reports/result"
)

// A protocol can choose some settings itself, which are called its own settings. A model of a whole system, such
// as spanner, fixes some settings, and a published design defaults to the settings that its authors use. Own
// settings are part of the protocol, so unlike swept settings they do not define configurations. Reports list
// them beside the protocol instead.

// Execution returns r.Execution, or an empty one if that is nil.
func Execution(r *result.Result) *result.Execution { return cmp.Or(r.Execution, &result.Execution{}) }

// IsSystem reports whether the run's protocol is a whole system, which has its own commit protocol.
func IsSystem(r *result.Result) bool { return len(r.FixedSettings) > 0 }

// OwnSettings returns the settings that the run's protocol has chosen.
func OwnSettings(r *result.Result) map[string]string {
	own, e := map[string]string{}, Execution(r)
	maps.Copy(own, e.Defaults)
	maps.Copy(own, r.FixedSettings)
	if e.Commit == result.NoCommitProtocol || e.Commit != "" && e.Commit != "two-phase" && r.Settings().Commit == settingtable.Default("commit") {
		own["commit"] = e.Commit
	}
	return own
}

// StoredProcedures is the display name for the value "node" of the setting logic.
const StoredProcedures = "stored procedures"

// variesOnlyByProtocol reports whether a setting differs between the runs only because its default, or whether it has
// an effect, depends on the protocol.
func (s *Set) variesOnlyByProtocol(setting string) bool {
	switch row := settingtable.Named(setting); {
	case setting == "full-replication":
		return !splits(setting, []string{"protocol"}, s.Results)
	case setting == "admission": // it applies only to stored procedures
		return s.variesOnlyByProtocol("logic") && !splits(setting, []string{"protocol", "logic", "cpus"}, s.Results)
	case setting == "leaders": // as defaults, by-node and near-clients are only in the runs whose placement they can change
		defaults := []string{zones.Any, "by-node", "near-clients"}
		return !slices.ContainsFunc(s.Results, func(r *result.Result) bool { return !slices.Contains(defaults, r.Setting(setting)) }) &&
			!splits(setting, []string{"protocol", "shards", "replicas", "replication", "machines", "network", "client-zones"}, s.Results)
	case setting == "followers" || setting == "loss-recovery" || setting == "retransmit-timeout": // only some networks use them
		return s.variesOnlyWhereUnused(row)
	case setting == "shorten" || setting == "add-clients" || setting == "stopping-rule": // only runs with certain lengths and loads use them
		return s.variesOnlyWhereUnused(row)
	case setting == "collapse-guard": // only pooled runs and some protocols use it
		return !splits(setting, append(row.RequiredSettings(), "protocol"), s.Results)
	case setting == "failure-detection": // only runs without faults use it
		return s.variesOnlyWhereUnused(row)
	case row.Defaultable:
		return slices.ContainsFunc(s.Results, func(r *result.Result) bool { return Execution(r).Defaults[setting] != "" }) &&
			splits(setting, []string{"workload"}, s.Results) && !splits(setting, []string{"protocol", "workload", "replicas", "replication"}, s.Results)
	case row.OmitDefault && row.DependsOnProtocol() && !slices.Contains(settingtable.ListedIfUnused, setting):
		return s.variesOnlyWhereUnused(row)
	default:
		return false
	}
}

// variesOnlyWhereUnused reports whether a setting has one value in the runs that use it, and its default in the others.
// A result does not say whether it uses the setting, so the others are recognized by the settings that it requires.
func (s *Set) variesOnlyWhereUnused(row settingtable.Row) bool {
	changed := slices.DeleteFunc(slices.Clone(s.Results), func(r *result.Result) bool { return r.Setting(row.Name) == row.Default })
	_, one := s.With(changed).Shared(row.Name)
	return one && !splits(row.Name, row.RequiredSettings(), s.Results)
}

// Qualifier returns the suffix for the name of a protocol that runs stored procedures, replicates asynchronously,
// writes no log or has fewer replicas, while others do not. Otherwise it returns "".
func (s *Set) Qualifier(r *result.Result) string {
	if all := s.Qualifiers(r); all != nil {
		return " (" + strings.Join(all, ", ") + ")"
	}
	return ""
}

// Qualifiers returns the items of Qualifier.
func (s *Set) Qualifiers(r *result.Result) (all []string) {
	if s.mixesLogic && r.Settings().StoredProcedures {
		all = append(all, StoredProcedures)
	}
	if s.mixesDurability && r.RegionLoss != nil {
		all = append(all, "async")
	}
	if n := Replicas(r); 0 < n && n < s.mostReplicas {
		all = append(all, "replicas "+strconv.Itoa(n))
	}
	if s.mixesLogging && r.Unlogged() {
		all = append(all, "no log")
	}
	return all
}

// Replicas returns the number of replicas of a shard, or 0 if the result does not say.
func Replicas(r *result.Result) int {
	if r.Setting("replication") == "none" {
		return 1
	}
	replicas, _ := strconv.Atoi(r.Setting("replicas"))
	return replicas
}

// findMostReplicas sets mostReplicas.
func (s *Set) findMostReplicas() {
	followsProtocol := func(setting string) bool {
		return s.IsConditional(setting) && !splits(setting, []string{"protocol"}, s.Results)
	}
	if followsProtocol("replicas") || followsProtocol("replication") && !s.Varies("replicas") {
		for _, r := range s.Results {
			s.mostReplicas = max(s.mostReplicas, Replicas(r))
		}
	}
}
