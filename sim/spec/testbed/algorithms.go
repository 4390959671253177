package testbed

import (
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// algorithms maps the values of CC_ALG that are a protocol's own name to it. names.TestbedProtocols has the others.
var algorithms = map[string]string{
	"OCC": "occ", "SILO": "silo", "TICTOC": "tictoc", "CALVIN": "calvin", "MAAT": "maat", "BAMBOO": "bamboo", "ARIA": "aria", "SSI": "ssi",
}

func allAlgorithms() map[string]string {
	known := maps.Clone(algorithms)
	for _, a := range names.TestbedProtocols {
		known[a.Alias] = a.Name
	}
	return known
}

// IsAlgorithm reports whether a name, in any case, is a value of CC_ALG that can be converted.
func IsAlgorithm(name string) bool { return allAlgorithms()[strings.ToUpper(name)] != "" }

// algorithm returns the value of CC_ALG and its protocol. Both are empty if the file has none, or if the user
// has chosen the protocols.
func (h *header) algorithm() (name, protocol string) {
	for _, chosen := range h.overrides["protocol"] {
		if variant, macro := h.variantOf(chosen); variant != chosen {
			h.approximatef("%s does not apply to the chosen protocol %s; for its effect, choose %s", macro, chosen, variant)
		}
	}
	if h.overridden("protocol") || !h.require("CC_ALG") {
		return "", ""
	}
	known := allAlgorithms()
	supported := slices.Sorted(maps.Keys(known))
	name = h.symbol("CC_ALG", "", supported...)
	protocol, ok := known[name]
	if !ok {
		h.failf(h.line("CC_ALG"), "CC_ALG is %.40s, a protocol that the simulator lacks: want one of %s, or %v",
			name, strings.Join(supported, ", "), message.Setting("protocol"))
	}
	protocol, _ = h.variantOf(protocol)
	return name, protocol
}

// variantOf returns the protocol that the testbed runs in place of another, and the macro that selects it.
func (h *header) variantOf(protocol string) (variant, macro string) {
	timesOut := protocol == "2pl" && h.Testbed == "DBx1000" && h.has("TIMEOUT")
	switch {
	case protocol == "to" && h.flag("TS_TWR", false):
		return "to-thomas", "TS_TWR"
	case protocol == "occ" && !h.flag("PER_ROW_VALID", true):
		return "occ-parallel", "PER_ROW_VALID" // the central validation also checks the transactions that are still committing
	case timesOut && h.nanoseconds("TIMEOUT", 0) == 0:
		return "2pl-timeout", "TIMEOUT 0" // the deadlock detector never runs
	case timesOut && h.flag("NO_DL", false):
		return "2pl-timeout", "NO_DL"
	default:
		return protocol, ""
	}
}

// selectProtocol sets the file's protocol, if it has one, and returns the protocols that will run.
func (c *conversion) selectProtocol(protocol string) []string {
	if protocol == "" || c.overridden("protocol") {
		return c.overrides["protocol"]
	}
	c.set("protocol", protocol)
	return []string{protocol}
}

// isolationLevel returns the value of ISOLATION_LEVEL.
func (h *header) isolationLevel() string {
	known := []string{"SERIALIZABLE", "SNAPSHOT", "REPEATABLE_READ", "READ_COMMITTED", "READ_UNCOMMITTED", "NOLOCK"}
	level := h.symbol("ISOLATION_LEVEL", "SERIALIZABLE", known...)
	if !slices.Contains(known, level) && !h.has(level) { // A fork defines the levels that it adds.
		h.failf(h.line("ISOLATION_LEVEL"), "ISOLATION_LEVEL is %.40s, which is unknown: want one of %s", level, list(known))
	}
	if level != "SERIALIZABLE" && h.overridden("protocol") {
		h.approximatef("ISOLATION_LEVEL %.40s does not apply: the chosen protocols have their own levels", level)
	}
	return level
}

func (h *header) refuseIsolation(level, algorithm string) {
	h.failf(h.line("ISOLATION_LEVEL"), "ISOLATION_LEVEL is %.40s, which is not simulated for %s: want SERIALIZABLE, or %v with a weaker protocol such as rc or si",
		level, algorithm, message.Setting("protocol"))
}

// workloads returns the workloads whose macros apply: ycsb, tpcc or both, or none if the user has chosen another.
func (h *header) workloads() []string {
	if chosen := h.overrides["workload"]; chosen != nil {
		if slices.ContainsFunc(chosen, func(name string) bool { return name != "ycsb" && name != "tpcc" }) {
			h.approximatef("the file's workload settings do not apply to the workload %s", strings.Join(chosen, ", "))
			return nil
		}
		return chosen
	}
	h.require("WORKLOAD")
	name := h.symbol("WORKLOAD", "YCSB", "YCSB", "TPCC")
	if name != "YCSB" && name != "TPCC" {
		h.failf(h.line("WORKLOAD"), "WORKLOAD is %.40s, a benchmark that the simulator lacks: want YCSB or TPCC, or %v", name, message.Setting("workload"))
	}
	return []string{strings.ToLower(name)}
}
