package reports

import (
	"cmp"
	"maps"
	"slices"

	"interleave/internal/base/zones"
)

// A protocol can have settings of its own: a system fixes some, and a design has the defaults under which
// its authors run it. They are part of the protocol, so they do not divide a ranking as swept settings do.
// Reports name them beside the protocol instead.

// executionOf is empty for a result that has none.
func executionOf(r *Result) *Execution { return cmp.Or(r.Execution, &Execution{}) }

// isSystem reports whether the run's protocol is a whole system, which has its own commit protocol.
func isSystem(r *Result) bool { return len(r.FixedSettings) > 0 }

// ownSettingsOf returns the settings that the run's protocol has chosen.
func ownSettingsOf(r *Result) map[string]string {
	own, e := map[string]string{}, executionOf(r)
	maps.Copy(own, e.Defaults)
	maps.Copy(own, r.FixedSettings)
	if e.Commit == NoCommitProtocol || e.Commit != "" && e.Commit != "two-phase" && r.Setting("commit") == "default" {
		own["commit"] = e.Commit
	}
	return own
}

// storedProcedures is the display name of the logic "node".
const storedProcedures = "stored procedures"

// followsProtocol reports whether a setting differs between the runs only because its default depends
// on the protocol.
func (c *comparison) followsProtocol(setting string) bool {
	switch setting {
	case "logic", "leader-sync":
		return slices.ContainsFunc(c.results, func(r *Result) bool { return executionOf(r).Defaults[setting] != "" }) &&
			splits(setting, []string{"workload"}, c.results) && !splits(setting, []string{"protocol", "workload", "replicas", "replication"}, c.results)
	case "admission": // it applies only to stored procedures
		return c.followsProtocol("logic") && !splits(setting, []string{"protocol", "logic", "cpus"}, c.results)
	case "leaders": // under version 0.4.0, only the runs that this places differently have by-node
		return !slices.ContainsFunc(c.results, func(r *Result) bool { return r.Setting(setting) != zones.Any && r.Setting(setting) != "by-node" }) &&
			!splits(setting, []string{"protocol", "shards", "replicas", "replication", "machines", "network"}, c.results)
	default:
		return false
	}
}

// qualifier is what follows the name of the run's protocol if only some protocols run stored procedures.
func (c *comparison) qualifier(r *Result) string {
	if c.mixesLogic && r.Setting("logic") == "node" {
		return " (" + storedProcedures + ")"
	}
	return ""
}
