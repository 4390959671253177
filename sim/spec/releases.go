package spec

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// A release records how the specs of one version differ from those of the next. The upgrader applies these facts.
// Where a spec has changed its meaning, Spec.migrate rewrites it.
type release struct {
	version string
	// protocols are the built-in protocols that the release added. Those of the current one need not be listed.
	protocols string
	// defaults are those that the next release changed. They apply to this release and to all earlier ones.
	defaults []formerDefault
	// rules are the values that stand for a bug, or for a way to measure or to stop, which the next release replaced.
	// They describe the stored runs of this release and of all earlier ones, but a spec's version does not select them.
	// Some belong to retired settings.
	rules []formerDefault
}

// A formerDefault is the default that a setting had in a release. For a setting that the release lacked, it is the
// value that matches the release's behaviour.
type formerDefault struct {
	setting string // the name of a setting, or of a protocol's parameter as PROTOCOL.NAME
	value   string
	applies func(assignments, *Run) bool // nil if it applies to every run
}

// releases is in ascending order. The last is the version of this build.
//
// To change a default, add its old value to the defaults or the rules of the previous release. To start a new version, list the protocols that the
// last one added, and append a row.
var releases = []release{{
	version: "0.1.0",
	protocols: "2pl 2pl-basic 2pl-nowait 2pl-ordered 2pl-timeout 2pl-waitdie 2pl-woundwait calvin mv2pl mvto occ occ-forward " +
		"occ-parallel occ-version rc si silo ssi tictoc to to-strict to-thomas",
	defaults: []formerDefault{
		{"protocol", "2pl,to,occ", nil},
		{"theta", "0.99", nil},
		{"keys", "10000", func(_ assignments, r *Run) bool { return registry.Is(registry.Workload, r.Workload, "ycsb") }},
		{"read", "0.5", assignments.hasDefaultFractions},
		{"update", "0.5", assignments.hasDefaultFractions},
		{"mpl-keep", "true", nil},
		{"cpu-check", "0s", nil},
		{"cpu-step", "0s", nil},
	},
	rules: []formerDefault{{"requests", "2000", lengthScalesWithClients}, {"warmup", "100ms", lengthScalesWithClients}},
}, {
	version:   "0.2.0",
	protocols: "innodb postgres sqlite",
	defaults: []formerDefault{
		{"distribution", "scrambled-zipfian", func(_ assignments, r *Run) bool {
			return workloads.CoreDistribution(r.WorkloadParam["mix"]) == "ycsb-zipfian"
		}},
		{pgbench.StartName, formerStart, nil},
	},
	rules: []formerDefault{{"extend", extendNone, func(_ assignments, r *Run) bool { return r.Length().ExtendsWarmup() || r.Length().ExtendsRequests() }}},
}, {
	version: "0.3.0",
}, {
	version:   "0.4.0",
	protocols: "aria bamboo cockroach etcd foundationdb maat none percolator polaris spanner",
	defaults: []formerDefault{
		{"logic", "client", func(_ assignments, r *Run) bool {
			return protocolDefault(r.Protocol, "logic") != "" && !isSQL(r.Workload)
		}},
		{leaderSyncName, syncSerial, func(_ assignments, r *Run) bool { return protocolDefault(r.Protocol, leaderSyncName) != "" }},
		{"leaders", byNode, zonesChangePlacement},
		{batchChecksName, checksBackground, nil},
		{initialLeadersName, leadersPreset, nil},
		{serviceFailoverName, "false", nil},
		{"2pl-woundwait.queue", "fifo", nil},
		{"spanner.queue", "fifo", nil},
		{"spanner.blind-writes", "exclusive", nil},
		{"cockroach.one-phase", "false", nil},
		{"percolator.statement-retry", "false", func(_ assignments, r *Run) bool {
			pessimistic, _ := strconv.ParseBool(r.Param["percolator.pessimistic"])
			return pessimistic
		}},
	},
	rules: []formerDefault{{runLengthName, lengthSingle, func(_ assignments, r *Run) bool { return r.Length().PoolsSeeds() }}},
}, {
	version:   "0.5.0",
	protocols: "detock slog tidb",
	defaults: []formerDefault{
		{"cpu-op", "exp:20µs", nil},
		{"cpu-message", "0s", nil},
		{"cpu-apply", "0s", nil},
		{"cpu-sequence", "0s", nil},
		{"cpu-schedule", "0s", nil},
		{followersName, followersNext, nil},
		{lossRecoveryName, recoveryTimeout, nil},
	},
	rules: []formerDefault{{shortenName, "false", nil}},
}, {
	version: "0.6.0",
	defaults: []formerDefault{
		{localLatencyName, "10µs", nil},
		{failureDetectionName, "false", func(a assignments, _ *Run) bool { return a.plansFailures() }},
	},
}, {
	version:  "0.7.0",
	defaults: []formerDefault{{logWritesName, writesAsync, nil}},
	rules: []formerDefault{{collapseGuardName, "always", func(_ assignments, r *Run) bool {
		return r.Rate == 0 && r.Length().ExtendsRequests() && (r.Length().PoolsSeeds() || r.Design().ordersGlobally())
	}}},
}, {
	version: "0.8.0",
	rules: []formerDefault{
		{starvationRuleName, result.RuleLate, nil},
		{stoppingRuleName, "v1", func(_ assignments, r *Run) bool { return r.Length().hasStoppingRule() }},
	},
}, {
	version: "0.9.0",
	rules:   []formerDefault{{"postgres.wakeup-time", "0s", nil}},
}, {
	version: "0.10.0",
	rules:   []formerDefault{{hotSetName, "per-client", func(_ assignments, r *Run) bool { return r.Traffic().movesHotSet() }}},
}, {
	version: "0.11.0",
	defaults: []formerDefault{
		{"distribution", "uniform,zipfian", func(a assignments, r *Run) bool {
			return a.has("theta") && workloads.CoreDistribution(r.WorkloadParam["mix"]) == ""
		}},
		{backoffMaxName, "100ms", hasImplied(backoffMaxName)},
		{admissionOrderName, "fifo", hasImplied(admissionOrderName)},
		{addClientsName, "false", nil},
		{maxOpenName, "10000", hasImplied(maxOpenName)},
		{logWritesName, writesBlocking, func(a assignments, r *Run) bool { return a.rivalsDefault(logWritesName, r) != "" }},
		{leaderSyncName, syncSerial, func(a assignments, r *Run) bool { return a.rivalsDefault(leaderSyncName, r) != "" }},
		{"machines", "3", assignments.needsNodesForZones},
		{"shards", "3", func(a assignments, r *Run) bool {
			return a.needsShardsForCopies(r) && shardsOfCopies(r) != "3" && !isSQL(r.Workload)
		}},
	},
}, {
	version:   "0.12.0",
	protocols: "janus tapir",
	defaults: []formerDefault{
		{"innodb.innodb_snapshot_isolation", "true", nil},
		{"sqlite.foreign_keys", "true", nil},
		{"ordering-zone", firstZone, nil},
		{"leaders", zones.Any, hasImplied("leaders")},
	},
}, {
	version: "0.13.0",
}}

// These settings are in settingtable.Retired.
const (
	hotSetName        = "hot-set"
	stoppingRuleName  = "stopping-rule"
	collapseGuardName = "collapse-guard"
)

// baselineRelease is the release whose defaults stored data relies on; see baselineDefault.
const baselineRelease = "0.5.0"

// baselineDefault returns the default that f had in baselineRelease if it has since changed for every run, and otherwise
// "". That value, and not the current default, is the one that a run's identity omits, so that stored runs keep their
// names.
func (f *Field) baselineDefault() string {
	for i := range changedSinceBaseline {
		if d := &changedSinceBaseline[i]; d.setting == f.Name && d.applies == nil {
			return d.value
		}
	}
	return ""
}

// withBaselineParams is the counterpart of baselineDefault for the parameters of r's protocol. It returns a run that omits
// each value that was the default in baselineRelease, and that states each default that has changed since.
func withBaselineParams(r *Run) *Run {
	for _, d := range changedSinceBaseline {
		if !d.isParamOf(r) {
			continue
		}
		owner, name, _ := strings.Cut(d.setting, ".")
		value := cmp.Or(r.Param[d.setting], param.Find(txnproto.MustProtocol(owner).Params, name).Default)
		changed := *r
		changed.Param = map[string]string{}
		maps.Copy(changed.Param, r.Param)
		changed.Param[d.setting] = value
		if value == d.value {
			delete(changed.Param, d.setting)
		}
		r = &changed
	}
	return r
}

var changedSinceBaseline = changedSince(baselineRelease)

// changedSince returns the defaults and the rules of a release that have changed since, oldest first.
func changedSince(version string) (all []formerDefault) {
	for _, r := range releases[slices.IndexFunc(releases, func(r release) bool { return r.version == version }):] {
		all = slices.Concat(all, r.defaults, r.rules)
	}
	return all
}

// DefaultsChangedSince reports whether a default of the given release is no longer one.
func DefaultsChangedSince(version string) bool {
	return slices.ContainsFunc(releases, func(r release) bool { return r.defaults != nil && semver.Compare(r.version, version) >= 0 })
}

// formerStart is the fixed value that the SQL clock had before it became a setting.
const formerStart = "2000-01-01 00:00:00"

// hasDefaultFractions reports whether r is a YCSB run whose operation fractions are set neither
// explicitly nor by a core mix.
func (a assignments) hasDefaultFractions(r *Run) bool {
	fractions := workloadParamKeys(settingtable.OperationShares)
	return registry.Is(registry.Workload, r.Workload, "ycsb") && workloads.CoreDistribution(r.WorkloadParam["mix"]) == "" && !slices.ContainsFunc(fractions, a.has)
}

func lengthScalesWithClients(_ assignments, r *Run) bool {
	return manyClients(r.Clients, r.Rate) && r.Length().FiniteRequests() == 0 && r.Precision == 0
}

// zonesChangePlacement reports whether placing replicas by zone differs from placing them by node
// number. The protocol must be known, because it may fix the number of shards.
func zonesChangePlacement(_ assignments, r *Run) bool {
	if r.Protocol == "" {
		return false
	}
	l, err := r.Geography().Zones()
	return err == nil && r.Geography().ReplicasOfShard() <= r.Machines && l.ZonesMatter(r.Shards, r.Geography().ReplicasOfShard())
}
