package reports

import (
	"cmp"
	"strings"

	"interleave/internal/base/registry"
)

// Display labels for values whose JSON spelling is fixed.

var verdictLabels = map[Verdict]string{
	VerdictIsolation:        "isolation check failed",
	VerdictInvariant:        "invariant violated",
	VerdictReplicasDiffer:   "replicas diverged",
	VerdictWrongRead:        "wrong value read",
	VerdictStaleRead:        "stale read",
	VerdictWrongWrite:       "wrong value installed",
	VerdictDurability:       "durability check failed",
	VerdictExactlyOnce:      "exactly-once check failed",
	VerdictAtomicity:        "atomicity check failed",
	VerdictUnrecovered:      "did not recover",
	VerdictCost:             "cost check failed",
	VerdictLaw:              "internal consistency check failed",
	VerdictVirtualTimeBound: "timed out",
	VerdictCutShort:         "incomplete",
}

func (v Verdict) label() string { return cmp.Or(verdictLabels[v], string(v)) }

// failure is the verdict of a failed run, with its explanation.
func (r *Result) failure() string {
	label := r.Verdict.label()
	if strings.HasPrefix(r.Why, label) {
		return r.Why
	}
	return strings.TrimSuffix(label+": "+r.Why, ": ")
}

var lawLabels = map[string]string{
	lawCPUTime:      "CPU busy time = CPU work charged (ns)",
	lawRequestParts: "requests whose latency differs from its breakdown",
	lawTotalParts:   "total latency = sum of its breakdown (ns)",
	lawLockWaits:    "lock wait in the breakdown beyond the recorded total (ns)",
}

// Label returns the name of the law for display.
func (l Law) Label() string { return cmp.Or(lawLabels[l.Name], l.Name) }

// textbookNames spells out common abbreviations in the headline. A protocol needs no entry.
var textbookNames = map[string]string{
	"2pl":  "Two-phase locking",
	"to":   "Timestamp ordering",
	"mvto": "Multiversion timestamp ordering",
	"occ":  "Optimistic concurrency control",
	"si":   "Snapshot isolation",
	"ssi":  "Serializable snapshot isolation",
	"rc":   "Read committed",
}

// protocolLabel names a protocol, with any parameters, at the start of a sentence.
func protocolLabel(name string) string {
	protocol, _, _ := strings.Cut(name, " ")
	if long := textbookNames[protocol]; long != "" && !registry.Replaced(registry.Protocol, protocol) {
		return long + " (" + quoted(name) + ")"
	}
	return "Protocol " + quoted(name)
}

// keysLabel turns a distributionLabel such as "zipfian 0.8" into "zipfian keys (theta 0.8)".
func keysLabel(distribution string) string {
	if name, theta, ok := strings.Cut(distribution, " "); ok {
		return name + " keys (theta " + theta + ")"
	}
	return distribution + " keys"
}

// keysID is the form of keysLabel for names that other programs store and match.
func keysID(distribution string) string { return distribution + " keys" }
