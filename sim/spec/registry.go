package spec

import (
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/protofile"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/workloads"
)

func protocolNames() []string {
	var names []string
	for _, p := range txnproto.AllProtocols() {
		names = append(names, p.Name)
	}
	return names
}

// ownerNames returns the names that can qualify a parameter.
func ownerNames() (names []string) {
	for _, o := range policies.AllOwners() {
		names = append(names, o.Name)
	}
	return names
}

// ProtocolNamed returns the protocol with the given name. The error lists the registered protocols.
func ProtocolNamed(name string) (*txnproto.Protocol, error) {
	if p, ok := txnproto.ProtocolNamed(name); ok {
		return p, nil
	}
	if p, ok := txnproto.ProtocolNamed(names.Protocol(name, protocolNames())); ok {
		return p, nil
	}
	return nil, unknownName("protocol", name, protocolNames())
}

func distributionNames() []string {
	var names []string
	for _, c := range rng.Choosers() {
		names = append(names, c.Name)
	}
	return names
}

func networkNames() []string {
	var names []string
	for _, p := range netsim.Presets() {
		names = append(names, p.Name)
	}
	return names
}

func workloadNames() []string {
	var names []string
	for _, w := range workloads.Workloads() {
		names = append(names, w.Name)
	}
	return names
}

// workloadInfo returns a workload's registry entry, or the zero value for an unknown name.
func workloadInfo(name string) workloads.Info {
	info, err := workloads.Find(name)
	if err != nil {
		return workloads.Info{}
	}
	return info
}

func workloadParams(name string) []txnproto.Param { return workloadInfo(name).Params }

// unknownName returns the error for a value of field that is not among the known names.
func unknownName(field, name string, known []string) error {
	if field == "protocol" && names.MeansCommitBitRules(name) {
		return message.ErrorIn("protocol", "%[1]s is a textbook's set of rules for schedules of reads and writes, and is not simulated: "+
			"want to-thomas or to-strict%[2]v", names.CommitBitRules,
			message.CommandLineOnly(`, or use simulate schedule "w1(x) r2(x)" --protocol `+names.CommitBitRules))
	}
	if _, hash := protofile.CutHash(name); field == "protocol" && (hash != "" || protofile.IsPath(name)) {
		return notLoadedError(name)
	}
	if known, ok := protocolHints[strings.ToLower(name)]; ok && field == "protocol" {
		return message.ErrorIn("protocol", "%q is unknown: want %v", name, known)
	}
	if variant := variantNamed(field, name); variant != nil {
		return message.ErrorIn(field, "%q is unknown: want %v", name, variant)
	}
	hint := names.Suggestion(name, known)
	if full := names.Unsimulated(name); full != "" && field == "protocol" {
		hint = " (" + full + " is not built in)"
	}
	want := message.Text(strings.Join(known, ", "))
	if field == "protocol" && hint == "" {
		want = message.Sprintf("%v%v", want, message.CommandLineOnly(", or a protocol that --"+protofile.Flag+" supplies"))
	}
	return message.ErrorIn(field, "%q is unknown%s: want one of %v", name, hint, want)
}

// variantNamed reads a name such as ycsb-a or postgres-serializable as a workload or a protocol, followed by a choice of
// one of its parameters. It returns nil for any other name. Suggesting only the first part would lose the second.
func variantNamed(field, name string) message.Message {
	owners, paramsOf, setting := workloadNames(), workloadParams, "workload-param"
	if field == "protocol" {
		owners, setting = protocolNames(), "param"
		paramsOf = func(owner string) []txnproto.Param {
			p, _ := txnproto.ProtocolNamed(owner) // It is registered.
			return p.Params
		}
	} else if field != "workload" {
		return nil
	}
	for _, owner := range owners {
		for _, p := range paramsOf(owner) {
			for _, choice := range p.Choices {
				if variant := owner + "-" + choice; input.Identifier(strings.ReplaceAll(name, ":", "-"), []string{variant}) != variant {
					continue
				}
				if field == "workload" && shorthands[p.Name] {
					return message.Sprintf("%s, with %v", owner, message.SettingValue(p.Name, choice))
				}
				return message.Sprintf("%s, with %v", owner, message.SettingValue(setting, p.Name+"="+choice))
			}
		}
	}
	return nil
}

// protocolHints maps common names of systems and algorithms to the protocols to suggest for them.
var protocolHints = map[string]message.Message{
	"postgresql": message.Text("postgres"),
	"pg":         message.Text("postgres"),
	"sqlite3":    message.Text("sqlite"),
	"rr":         message.Text("postgres or innodb, which have repeatable read as an isolation level"),
	"ru":         message.Text("innodb, which has read uncommitted as an isolation level"),
	"mariadb":    message.Text("innodb"),
	"mvcc":       message.Text("mvto, mv2pl, si or ssi, which all use MVCC"),
	"mysql":      message.Sprintf("innodb, with %v", message.SettingValue("param", "innodb.server=mysql8")),
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

func hasParam(defs []txnproto.Param, name string) bool { return param.Find(defs, name) != nil }
