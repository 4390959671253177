package runset

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/settingtable"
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
	maps.Copy(own, r.Settings().Chosen)
	maps.Copy(own, r.FixedSettings)
	if e.Commit == result.NoCommitProtocol || e.Commit != "" && e.Commit != "two-phase" && r.Settings().Commit == settingtable.Default("commit") {
		own["commit"] = e.Commit
	}
	return own
}

// StoredProcedures is the display name for the value "node" of the setting logic.
const StoredProcedures = "stored procedures"

// variesOnlyByProtocol reports whether a setting differs between the runs only because its default depends on the protocol.
func (s *Set) variesOnlyByProtocol(setting string) bool {
	switch setting {
	case "full-replication": // The qualifier of a name shows it, even if a named row has set it.
		return !splits(setting, []string{"protocol"}, s.Results)
	case "leaders": // A default other than any applies only to the runs whose placement it can change.
		given := slices.ContainsFunc(s.Results, func(r *result.Result) bool { return r.Settings().WasGiven(setting) })
		return !given && !splits(setting, []string{"protocol", "shards", "replicas", "replication", "machines", "network", "client-zones"}, s.Results)
	default:
		chosen := slices.ContainsFunc(s.Results, func(r *result.Result) bool { return r.Settings().Chosen[setting] != "" })
		return chosen && splits(setting, []string{"workload"}, s.Results) && !splits(setting, []string{"protocol", "workload"}, s.Results)
	}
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
	if s.mixesLogic && r.Settings().StoredProcedures() {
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
	if r.Settings().Replication == "none" {
		return 1
	}
	return r.Settings().Replicas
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
