package reports

import (
	"cmp"
	"strings"

	"interleave/internal/base/registry"
	"interleave/internal/base/units"
)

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

func verdictLabel(v Verdict) string { return cmp.Or(verdictLabels[v], string(v)) }

// failureLabel is the verdict of a failed run, with its explanation.
func failureLabel(r *Result) string {
	label := verdictLabel(r.Verdict)
	if strings.HasPrefix(r.Why, label) {
		return r.Why
	}
	return strings.TrimSuffix(label+": "+r.Why, ": ")
}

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

// protocolLabel names the protocol of r at the start of a sentence. name may include its parameters.
func protocolLabel(r *Result, name string) string {
	if long := textbookNames[r.protocol()]; long != "" && !registry.Replaced(registry.Protocol, r.protocol()) {
		return long + " (" + quoted(name) + ")"
	}
	return "Protocol " + quoted(name)
}

// keysLabel returns the display name of a key distribution: "zipfian keys (theta 0.8)".
func keysLabel(d keyDistribution) string {
	if d.Theta != "" {
		return d.Name + " keys (theta " + d.Theta + ")"
	}
	return d.Name + " keys"
}

// keysID returns the stable name of a key distribution, which other programs store: "zipfian 0.8 keys".
func keysID(d keyDistribution) string { return d.String() + " keys" }

// protocolInText names the run's protocol in a sentence, where a bare "none" would read as "no run".
func protocolInText(r *Result) string {
	if r.UpperBound() {
		return r.Setting("protocol") + noIsolationLabel
	}
	return r.Setting("protocol")
}

// keysOfRun says how the run chose its keys, "" where its workload has no choice.
func keysOfRun(r *Result) string {
	if r.Setting("distribution") == "" {
		return ""
	}
	return keysLabel(distributionOf(r))
}

func anomalyCount(a *Anomaly) string {
	if a.AtLeast {
		return units.Count(a.Count) + " or more"
	}
	return units.Count(a.Count)
}
