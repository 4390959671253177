package spec

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/execmode"
	"interleave/workloads"
)

// This file has the defaults that make the rows of a comparison alike, and that suit its network.

// machinery lists the settings that only say how a log is written, which any design could do either way. A protocol's
// own default for one of them applies to its rivals too. Its other defaults, such as stored procedures, are its design.
var machinery = []string{logWritesName, leaderSyncName}

// compared returns the protocols that the spec names, also if the assignments are only those of one row or run.
func (a assignments) compared() []string {
	switch protocols, given := a["protocol"]; {
	case protocols.among != nil:
		return protocols.among
	case given:
		return protocols.values
	default:
		return a[rowsName].among
	}
}

// onlyProtocol returns the assignment that restricts a to one protocol, and keeps the defaults of the whole comparison.
func (a assignments) onlyProtocol(name string) assignment {
	return assignment{values: []string{name}, source: a["protocol"].source, among: a.compared()}
}

// rivalsDefault returns the value of a setting that r takes from another protocol of the comparison, or "".
func (a assignments) rivalsDefault(setting string, r *Run) string {
	if !slices.Contains(machinery, setting) {
		return ""
	}
	p, known := txnproto.ProtocolNamed(r.Protocol)
	if !known || p.Defaults[setting] != "" || p.Avoids[txnproto.CostReplication] != "" {
		return ""
	}
	for _, rival := range a.compared() {
		if value := protocolDefault(rival, setting); value != "" {
			return value
		}
	}
	return ""
}

// followsRival reports whether rivalsDefault explains the value of a setting in r, which is one of the runs.
func followsRival(r *Run, setting string, runs []Run) bool {
	value := r.Get(setting)
	return slices.Contains(machinery, setting) &&
		anyRun(runs, func(o *Run) bool { return protocolDefault(o.Protocol, setting) == value }) &&
		!anyRun(runs, func(o *Run) bool { return o.Protocol == r.Protocol && o.Get(setting) != value })
}

// chooseWaitClause makes operations wait for their locks, unless all protocols can honour the workload's default clause.
func (d defaults) chooseWaitClause(r *Run) {
	if _, given := r.WorkloadParam[workloads.WaitParam]; given || !d.implies() || !r.Traffic().limitsWaitsByDefault() {
		return
	}
	protocols := d.given.compared()
	if protocols == nil {
		protocols = strings.Split(settingtable.Default("protocol"), ",")
	}
	if slices.ContainsFunc(protocols, func(name string) bool { p, known := txnproto.ProtocolNamed(name); return known && !p.WaitClauses }) {
		r.WorkloadParam[workloads.WaitParam] = "block"
	}
}

// nodesOfNetwork returns the default number of nodes if the network has more zones than the usual nodes occupy, and
// otherwise "".
func nodesOfNetwork(r *Run) string {
	if n := zoneCount(r.Network); n > defaultReplicas {
		return strconv.Itoa(n)
	}
	return ""
}

// needsNodesForZones reports whether nodesOfNetwork is the default of r.
func (a assignments) needsNodesForZones(r *Run) bool {
	onOneServer := isSQL(r.Workload) && !defaults{given: a}.clusterRequested()
	return nodesOfNetwork(r) != "" && !r.Geography().hasHomes() && !onOneServer
}

// needsShardsForCopies reports whether shardsOfCopies is the default of r, because a row of the comparison has a copy
// of all data in every zone.
func (a assignments) needsShardsForCopies(r *Run) bool {
	return !r.Geography().hasHomes() && slices.ContainsFunc(a.compared(), a.hasCopies)
}

// shardsOfCopies returns the least multiple of the number of zones that is not below the usual number of shards.
func shardsOfCopies(r *Run) string {
	usual, _ := strconv.Atoi(settingtable.Default("shards"))
	zones := max(1, zoneCount(r.Network))
	return strconv.Itoa((usual + zones - 1) / zones * zones)
}

// hasCopies reports whether a protocol is fully replicated in some run.
func (a assignments) hasCopies(protocol string) bool {
	p, known := txnproto.ProtocolNamed(protocol)
	if !known || !commit.HasReplica(p) {
		return false
	}
	if g, given := a[fullReplicationName]; given {
		return !slices.Equal(g.values, []string{copiesOff})
	}
	return execmode.NeedsFullReplication(p)
}

// insistsOn reports whether a protocol must have a run, although a setting excludes it. That is so if the spec names it,
// unless the setting overrides the file that does, or the spec is of a release that skipped such protocols.
func (a assignments) insistsOn(protocol, setting string) bool {
	named, given := a["protocol"]
	if !given {
		named = a[rowsName]
	}
	return slices.Contains(a.compared(), protocol) && !named.all && !named.optional && named.source >= a[setting].source &&
		semver.Compare(a.version(), "0.11.0") > 0
}

// ProtocolsOfCopy returns the value of protocol for a file or a link that repeats the spec. A copy would be refused if it
// named a protocol that the spec skips, so it leaves those out, or says "all" as the spec does.
func (s *Spec) ProtocolsOfCopy() []string {
	runs, _ := s.Expand() // an invalid spec has none
	return s.given.protocolsOfCopy(runs)
}

func (a assignments) protocolsOfCopy(runs []Run) []string {
	listed := a["protocol"].values
	if listed == nil {
		listed = strings.Split(a.get("protocol"), ",")
	}
	kept := slices.DeleteFunc(slices.Clone(listed), func(p string) bool {
		return !anyRun(runs, func(r *Run) bool { return r.Protocol == p })
	})
	switch {
	case len(kept) == 0, len(kept) == len(listed), a.has(rowsName), semver.Compare(a.version(), "0.11.0") <= 0:
		return listed
	case a["protocol"].all:
		return []string{"all"}
	default:
		return kept
	}
}

// SetCandidates sets the protocols. As under "all", Expand skips those that the other settings exclude, with a note.
func (s *Spec) SetCandidates(protocols []string) error {
	if err := s.Set("protocol", strings.Join(protocols, ",")); err != nil {
		return err
	}
	candidates := s.given["protocol"]
	candidates.optional = true
	s.given["protocol"] = candidates
	return nil
}
