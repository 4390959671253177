package spec

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// A release records how the specs of one version differ from those of the next. upgrade.go applies these facts.
type release struct {
	version string
	// protocols are the built-in protocols that the release added. Those of the current one need not be listed.
	protocols string
	// defaults are those that the next release changed. They apply to this release and to all earlier ones.
	defaults []formerDefault
	// constants are the settings and parameters that the next release made of constants; see Spec.KeepsConstant.
	constants string

	// The remaining fields describe behaviour that is not the default of a setting. They apply only to the releases
	// that set them.

	figures string // those that --out wrote unless the spec named others; "" for the current default

	ownYCSBDistributions bool // the skewed distributions of a ycsb-file differed from those of YCSB
	ignoresForcedPages   bool // page-writes=commit was accepted, and ignored, where it cannot take effect
	prefersZoneWeights   bool // in client-zones, dc:2 was a weight even if the network had a zone dc-2
	fixedTuningWindows   bool // tune screened with the minimum window, and gave every later run 2.5 times that
	mergesIdleRuns       bool // a sweep had one run for all values of a parameter without effect
}

// hasDimensions reports whether the spec's release treats everything that is swept alike. Before 0.7, a named row only selected
// among the runs of the sweep, and most parameters could not be the x-axis of a chart.
func (a assignments) hasDimensions() bool {
	return a.releaseIndex() > slices.IndexFunc(releases, func(r release) bool { return r.version == lastWithoutDimensions })
}

const lastWithoutDimensions = "0.6.0"

// predates reports whether the spec's version is older than a release.
func (a assignments) predates(version string) bool {
	return a.releaseIndex() < slices.IndexFunc(releases, func(r release) bool { return r.version == version })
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
// To change a default, add its old value to the previous release. To start a new version, list the protocols that the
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
		{"requests", "2000", lengthScalesWithClients},
		{"warmup", "100ms", lengthScalesWithClients},
	},
	ownYCSBDistributions: true,
	figures:              noFigures,
	ignoresForcedPages:   true,
	fixedTuningWindows:   true,
}, {
	version:   "0.2.0",
	protocols: "innodb postgres sqlite",
	defaults: []formerDefault{
		{"distribution", "scrambled-zipfian", func(_ assignments, r *Run) bool {
			return workloads.CoreDistribution(r.WorkloadParam["mix"]) == "ycsb-zipfian"
		}},
		{"extend", extendNone, nil},
		{pgbench.StartName, formerStart, nil},
	},
	ownYCSBDistributions: true,
	figures:              noFigures,
	ignoresForcedPages:   true,
	fixedTuningWindows:   true,
}, {
	version:            "0.3.0",
	figures:            noFigures,
	ignoresForcedPages: true,
	fixedTuningWindows: true,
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
		{runLengthName, lengthSingle, func(a assignments, r *Run) bool { return a.hasPooledSeeds() && r.ExtendsRequests() }},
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
	ignoresForcedPages: true,
	fixedTuningWindows: true,
	figures:            figuresWithoutCDF,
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
		{shortenName, "false", nil},
	},
	prefersZoneWeights: true,
	fixedTuningWindows: true,
	figures:            figuresWithoutCDF,
}, {
	version: "0.6.0",
	defaults: []formerDefault{
		{localLatencyName, "10µs", nil},
		{failureDetectionName, "false", func(a assignments, _ *Run) bool { return a.plansFailures() }},
	},
	constants: "cpu-row local-latency gc-interval log-batch detock.probe-interval innodb.purge-delay sqlite.busy-sleep",
	figures:   figuresWithoutCDF,
}, {
	version:   "0.7.0",
	defaults:  []formerDefault{{logWritesName, writesAsync, nil}, {collapseGuardName, guardAlways, nil}},
	constants: "log-writes rpcs-in-flight",
	figures:   figuresWithoutMap,
}, {
	version:   "0.8.0",
	constants: "cpu-log log-syncs disk-sync",
	defaults:  []formerDefault{{starvationRuleName, result.RuleLate, nil}, {stoppingRuleName, ruleFormer, nil}},
	figures:   figuresWithoutMap,
}, {
	version:   "0.9.0",
	constants: "postgres.wakeup-time",
	defaults:  []formerDefault{{"postgres.wakeup-time", "0s", nil}},
	figures:   figuresWithoutMap,
}, {
	version:        "0.10.0",
	defaults:       []formerDefault{{hotSetName, hotSetPerClient, nil}},
	mergesIdleRuns: true,
}, {
	version: "0.11.0",
}, {
	version: "0.12.0",
}}

const (
	figuresWithoutCDF = "throughput,aborts,latency,starvation,load-curve"
	figuresWithoutMap = figuresWithoutCDF + ",latency-cdf"
)

// baselineRelease is the release whose defaults stored data relies on; see baselineDefault.
const baselineRelease = "0.5.0"

// baselineDefault returns the default that f had in baselineRelease if it has since changed for every run, and otherwise
// "". That value, and not the current default, is the one that a run's identity omits, so that stored runs keep their
// names.
func (f *Field) baselineDefault() string {
	for _, r := range releasesSinceBaseline() {
		if i := slices.IndexFunc(r.defaults, func(d formerDefault) bool { return d.setting == f.Name && d.applies == nil }); i >= 0 {
			return r.defaults[i].value
		}
	}
	return ""
}

// withBaselineParams is the counterpart of baselineDefault for the parameters of r's protocol. It returns a run that omits
// each value that was the default in baselineRelease, and that states each default that has changed since.
func (r *Run) withBaselineParams() *Run {
	for _, release := range releasesSinceBaseline() {
		for _, d := range release.defaults {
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
	}
	return r
}

func releasesSinceBaseline() []release {
	return releases[slices.IndexFunc(releases, func(r release) bool { return r.version == baselineRelease }):]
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
