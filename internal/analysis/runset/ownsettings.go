package runset

import (
	"cmp"
	"maps"
	"slices"

	"interleave/internal/base/zones"
	"interleave/reports/result"
)

// A protocol can have settings of its own: a system fixes some, and a design has the defaults under which
// its authors run it. They are part of the protocol, so they do not divide a ranking as swept settings do.
// Reports name them beside the protocol instead.

// Execution is empty for a result that has none.
func Execution(r *result.Result) *result.Execution { return cmp.Or(r.Execution, &result.Execution{}) }

// IsSystem reports whether the run's protocol is a whole system, which has its own commit protocol.
func IsSystem(r *result.Result) bool { return len(r.FixedSettings) > 0 }

// OwnSettings returns the settings that the run's protocol has chosen.
func OwnSettings(r *result.Result) map[string]string {
	own, e := map[string]string{}, Execution(r)
	maps.Copy(own, e.Defaults)
	maps.Copy(own, r.FixedSettings)
	if e.Commit == result.NoCommitProtocol || e.Commit != "" && e.Commit != "two-phase" && r.Setting("commit") == "default" {
		own["commit"] = e.Commit
	}
	return own
}

// StoredProcedures is the display name of the logic "node".
const StoredProcedures = "stored procedures"

// followsProtocol reports whether a setting differs between the runs only because its default depends
// on the protocol.
func (c *Set) followsProtocol(setting string) bool {
	switch setting {
	case "logic", "leader-sync":
		return slices.ContainsFunc(c.Results, func(r *result.Result) bool { return Execution(r).Defaults[setting] != "" }) &&
			splits(setting, []string{"workload"}, c.Results) && !splits(setting, []string{"protocol", "workload", "replicas", "replication"}, c.Results)
	case "admission": // it applies only to stored procedures
		return c.followsProtocol("logic") && !splits(setting, []string{"protocol", "logic", "cpus"}, c.Results)
	case "leaders": // under version 0.4.0, only the runs that this places differently have by-node
		return !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Setting(setting) != zones.Any && r.Setting(setting) != "by-node" }) &&
			!splits(setting, []string{"protocol", "shards", "replicas", "replication", "machines", "network"}, c.Results)
	default:
		return false
	}
}

// Qualifier is what follows the name of the run's protocol if only some protocols run stored procedures.
func (c *Set) Qualifier(r *result.Result) string {
	if c.mixesLogic && r.Setting("logic") == "node" {
		return " (" + StoredProcedures + ")"
	}
	return ""
}
