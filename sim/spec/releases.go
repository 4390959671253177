package spec

import (
	"slices"
	"strconv"

	"interleave/internal/base/registry"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// releases lists the releases in ascending order. The last is the version of this build.
var releases = []string{"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"}

func currentRelease() string { return releases[len(releases)-1] }

// releasedProtocols lists the built-in protocols by the release that added them. All others are new in
// this build.
var releasedProtocols = map[string]string{
	"0.1.0": "2pl 2pl-basic 2pl-nowait 2pl-ordered 2pl-timeout 2pl-waitdie 2pl-woundwait calvin mv2pl mvto occ occ-forward " +
		"occ-parallel occ-version rc si silo ssi tictoc to to-strict to-thomas",
	"0.2.0": "innodb postgres sqlite",
	"0.4.0": "aria bamboo cockroach etcd foundationdb maat none percolator polaris spanner",
	"0.5.0": "detock slog tidb",
}

// defaultChange records the default that a setting had up to and including a release. For a setting
// that the release lacked, it is the value that matches the release's behaviour.
type defaultChange struct {
	until   string
	setting string // the name of a setting, or of a protocol's parameter as PROTOCOL.NAME
	value   string
	applies func(assignments, *Run) bool // nil if it applies to every run
}

// formerStart is the fixed value that the SQL clock had before it became a setting.
const formerStart = "2000-01-01 00:00:00"

// defaultChanges lists the changes in ascending order of release.
var defaultChanges = []defaultChange{
	{"0.1.0", "protocol", "2pl,to,occ", nil},
	{"0.1.0", "theta", "0.99", nil},
	{"0.1.0", "keys", "10000", func(_ assignments, r *Run) bool { return registry.Is(registry.Workload, r.Workload, "ycsb") }},
	{"0.1.0", "read", "0.5", assignments.hasDefaultFractions},
	{"0.1.0", "update", "0.5", assignments.hasDefaultFractions},
	{"0.1.0", "mpl-keep", "true", nil},
	{"0.1.0", "cpu-check", "0s", nil},
	{"0.1.0", "cpu-step", "0s", nil},
	{"0.1.0", "requests", "2000", lengthScalesWithClients},
	{"0.1.0", "warmup", "100ms", lengthScalesWithClients},
	{"0.2.0", "distribution", "scrambled-zipfian", func(_ assignments, r *Run) bool {
		return workloads.CoreDistribution(r.WorkloadParam["mix"]) == "ycsb-zipfian"
	}},
	{"0.2.0", "extend", extendNone, nil},
	{"0.2.0", pgbench.StartName, formerStart, nil},
	{"0.4.0", "logic", "client", func(_ assignments, r *Run) bool {
		return protocolDefault(r.Protocol, "logic") != "" && !isSQL(r.Workload)
	}},
	{"0.4.0", leaderSyncName, syncSerial, func(_ assignments, r *Run) bool { return protocolDefault(r.Protocol, leaderSyncName) != "" }},
	{"0.4.0", "leaders", byNode, zonesChangePlacement},
	{"0.4.0", batchChecksName, checksBackground, nil},
	{"0.4.0", initialLeadersName, leadersPreset, nil},
	{"0.4.0", runLengthName, lengthSingle, func(a assignments, r *Run) bool { return a.hasPooledSeeds() && r.ExtendsRequests() }},
	{"0.4.0", serviceFailoverName, "false", nil},
	{"0.4.0", "2pl-woundwait.queue", "fifo", nil},
	{"0.4.0", "spanner.queue", "fifo", nil},
	{"0.4.0", "spanner.blind-writes", "exclusive", nil},
	{"0.4.0", "cockroach.one-phase", "false", nil},
	{"0.4.0", "percolator.statement-retry", "false", func(_ assignments, r *Run) bool {
		pessimistic, _ := strconv.ParseBool(r.Param["percolator.pessimistic"])
		return pessimistic
	}},
}

// hasDefaultFractions reports whether r is a YCSB run whose operation fractions are set neither
// explicitly nor by a core mix.
func (a assignments) hasDefaultFractions(r *Run) bool {
	fractions := workloadParamKeys([]string{"read", "read-for-update", "update", "rmw", "insert", "delete", "scan"})
	return registry.Is(registry.Workload, r.Workload, "ycsb") && workloads.CoreDistribution(r.WorkloadParam["mix"]) == "" && !slices.ContainsFunc(fractions, a.has)
}

func lengthScalesWithClients(_ assignments, r *Run) bool {
	return manyClients(r.Clients, r.Rate) && r.FiniteRequests() == 0 && r.Precision == 0
}

// zonesChangePlacement reports whether placing replicas by zone differs from placing them by node
// number. The protocol must be known, because it may fix the number of shards.
func zonesChangePlacement(_ assignments, r *Run) bool {
	if r.Protocol == "" {
		return false
	}
	l, err := r.Zones()
	return err == nil && r.CopiesOfShard() <= r.Machines && l.ZonesMatter(r.Shards, r.CopiesOfShard())
}
