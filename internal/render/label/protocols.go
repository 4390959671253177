package label

import (
	"strings"

	"interleave/internal/base/registry"
	"interleave/internal/render/prose"
)

// protocolNames has the full names of the built-in protocols, as they stand inside a sentence.
var protocolNames = map[string]string{
	"2pl":           "two-phase locking",
	"2pl-basic":     "basic 2PL",
	"2pl-nowait":    "no-wait 2PL",
	"2pl-ordered":   "conservative 2PL",
	"2pl-timeout":   "2PL with lock timeouts",
	"2pl-waitdie":   "wait-die 2PL",
	"2pl-woundwait": "wound-wait 2PL",
	"aria":          "Aria",
	"bamboo":        "Bamboo",
	"calvin":        "Calvin",
	"cockroach":     "CockroachDB",
	"detock":        "Detock",
	"foundationdb":  "FoundationDB",
	"innodb":        "InnoDB",
	"maat":          "MaaT",
	"mv2pl":         "multiversion 2PL",
	"mvto":          "multiversion timestamp ordering",
	"none":          "no concurrency control",
	"occ":           "optimistic concurrency control",
	"occ-forward":   "OCC with forward validation",
	"occ-parallel":  "OCC with parallel validation",
	"occ-version":   "optimistic locking",
	"percolator":    "Percolator",
	"polaris":       "Polaris",
	"postgres":      "PostgreSQL",
	"rc":            "read committed",
	"si":            "snapshot isolation",
	"silo":          "Silo",
	"slog":          "SLOG",
	"spanner":       "Spanner",
	"sqlite":        "SQLite",
	"ssi":           "serializable snapshot isolation",
	"tictoc":        "TicToc",
	"tidb":          "TiDB",
	"to":            "timestamp ordering",
	"to-strict":     "strict timestamp ordering",
	"to-thomas":     "timestamp ordering with the Thomas write rule",
}

// ProtocolName returns the full name of a protocol for use inside a sentence, such as "two-phase locking" for 2pl. A
// protocol of another module, and etcd, have only their registered names.
func ProtocolName(protocol string) string {
	if name, ok := protocolNames[protocol]; ok && !registry.Replaced(registry.Protocol, protocol) {
		return name
	}
	return protocol
}

// ProtocolTitle is like ProtocolName, for a heading or the start of a sentence.
func ProtocolTitle(protocol string) string {
	name := ProtocolName(protocol)
	if name == protocol {
		return name
	}
	return prose.Capitalized(name)
}

// FullName returns the full name of a protocol, followed by the name of one of its variants in a table, as in "two-phase
// locking (2pl parallel)". It omits whichever of the two adds nothing.
func FullName(protocol, variant string) string {
	switch name := ProtocolName(protocol); {
	case name == protocol:
		return variant
	case strings.EqualFold(name, variant):
		return name
	default:
		return name + " (" + variant + ")"
	}
}
