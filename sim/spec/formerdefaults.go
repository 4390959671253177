package spec

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/pgbench"
)

// formerDefault is what a setting defaulted to up to and including a release. For a setting that
// the release lacked, it is the value that matches the release's behaviour.
type formerDefault struct {
	until   string
	setting string // or a protocol's parameter, as PROTOCOL.NAME
	value   string
	applies func(*Spec, *Run) bool // nil: to every run
}

// formerStart is the time at which the SQL clock stood before it had a setting.
const formerStart = "2000-01-01 00:00:00"

// formerDefaults are in ascending order of release.
var formerDefaults = []formerDefault{
	{"0.1.0", "protocol", "2pl,to,occ", nil},
	{"0.1.0", "theta", "0.99", nil},
	{"0.1.0", "keys", "10000", func(_ *Spec, r *Run) bool { return registry.Is(registry.Workload, r.Workload, "ycsb") }},
	{"0.1.0", "read", "0.5", (*Spec).hasDefaultShares},
	{"0.1.0", "update", "0.5", (*Spec).hasDefaultShares},
	{"0.1.0", "mpl-keep", "true", nil},
	{"0.1.0", "cpu-check", "0s", nil},
	{"0.1.0", "cpu-step", "0s", nil},
	{"0.1.0", "requests", "2000", lengthScalesWithClients},
	{"0.1.0", "warmup", "100ms", lengthScalesWithClients},
	{"0.2.0", "distribution", "scrambled-zipfian", func(_ *Spec, r *Run) bool {
		return workloads.CoreDistribution(r.WorkloadParam["mix"]) == "ycsb-zipfian"
	}},
	{"0.2.0", "extend", extendNone, nil},
	{"0.2.0", pgbench.StartName, formerStart, nil},
	{"0.4.0", "logic", "client", func(_ *Spec, r *Run) bool { return r.protocolDefault("logic") != "" && !r.runsSQL() }},
	{"0.4.0", leaderSyncName, syncSerial, func(_ *Spec, r *Run) bool { return r.protocolDefault(leaderSyncName) != "" }},
	// The protocol may fix the number of shards, so it must be known.
	{"0.4.0", "leaders", byNode, func(_ *Spec, r *Run) bool { return r.Protocol != "" && r.zonesChangePlacement() }},
	{"0.4.0", batchChecksName, checksBackground, nil},
	{"0.4.0", serviceFailoverName, "false", nil},
	{"0.4.0", "2pl-woundwait.queue", "fifo", nil},
	{"0.4.0", "spanner.queue", "fifo", nil},
	{"0.4.0", "spanner.blind-writes", "exclusive", nil},
	{"0.4.0", "cockroach.one-phase", "false", nil},
	{"0.4.0", "percolator.statement-retry", "false", func(_ *Spec, r *Run) bool {
		pessimistic, _ := strconv.ParseBool(r.Param["percolator.pessimistic"])
		return pessimistic
	}},
}

func (s *Spec) hasDefaultShares(r *Run) bool {
	shares := keysOfParams([]string{"read", "read-for-update", "update", "rmw", "insert", "delete", "scan"})
	return registry.Is(registry.Workload, r.Workload, "ycsb") && workloads.CoreDistribution(r.WorkloadParam["mix"]) == "" && !slices.ContainsFunc(shares, s.isGiven)
}

func lengthScalesWithClients(_ *Spec, r *Run) bool {
	return r.manyClients() && r.FiniteRequests() == 0 && r.Precision == 0
}

// holdsIn reports whether d is the default of a run under the spec's version.
func (d *formerDefault) holdsIn(s *Spec, r *Run) bool {
	return s.isGiven(versionName) && s.atMost(d.until) && (d.applies == nil || d.applies(s, r))
}

// isParamOf reports whether d is that of a parameter of the run's protocol.
func (d *formerDefault) isParamOf(r *Run) bool {
	owner, name, isParam := strings.Cut(d.setting, ".")
	return isParam && registry.Is(registry.Protocol, r.Protocol, owner) && hasParam(txnproto.MustProtocol(owner).Params, name)
}

// formerDefault returns the default that a setting has in r under the spec's version, or "" if
// that is the current one.
func (s *Spec) formerDefault(setting string, r *Run) string {
	for i := range formerDefaults {
		if d := &formerDefaults[i]; d.setting == setting && d.holdsIn(s, r) {
			return d.value
		}
	}
	return ""
}

// applyFormerParams gives the parameters that r leaves unset their defaults under the spec's version.
func (s *Spec) applyFormerParams(r *Run) {
	for i := range formerDefaults {
		if d := &formerDefaults[i]; d.holdsIn(s, r) && d.isParamOf(r) && r.Param[d.setting] == "" {
			if r.Param == nil {
				r.Param = map[string]string{}
			}
			r.Param[d.setting] = d.value
		}
	}
}

// applyFormerSettings gives the settings that a run's JSON can omit their defaults under the spec's version,
// unless they are given.
func (s *Spec) applyFormerSettings(r *Run, given func(setting string) bool) {
	for i := range fieldTable {
		if f := &fieldTable[i]; f.omitDefault && !given(f.Name) && f.usedIn(r) {
			if value := s.formerDefault(f.Name, r); value != "" {
				_ = f.set(r, value) // a default is valid
			}
		}
	}
}

// usesFormerDefault reports whether r has the value of d only because of the spec's version.
func (s *Spec) usesFormerDefault(d *formerDefault, r *Run) bool {
	if strings.Contains(d.setting, ".") {
		return d.holdsIn(s, r) && d.isParamOf(r) && !s.givesParam(d.setting)
	}
	f, _ := fieldNamed(d.setting)
	return !s.isGiven(f.Name) && s.formerDefault(f.Name, r) == d.value && f.usedIn(r) && f.get(r) != ""
}

// noteFormerDefaults lists the defaults of an earlier release that the runs use.
func (s *Spec) noteFormerDefaults(runs []Run) {
	var used []string
	for i := range formerDefaults {
		if d := &formerDefaults[i]; anyRun(runs, func(r *Run) bool { return s.usesFormerDefault(d, r) }) {
			used = append(used, d.setting+"="+d.value)
		}
	}
	if len(used) > 0 {
		s.note(fmt.Sprintf("using the defaults of version %s: %s", s.Get(versionName), strings.Join(used, " ")))
	}
}
