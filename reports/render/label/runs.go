package label

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

var verdictLabels = map[result.Verdict]string{
	result.VerdictIsolation:        "isolation check failed",
	result.VerdictInvariant:        "invariant violated",
	result.VerdictReplicasDiffer:   "replicas diverged",
	result.VerdictModelDiffers:     "replay on hashicorp/raft failed",
	result.VerdictWrongRead:        "wrong value read",
	result.VerdictStaleRead:        "stale read",
	result.VerdictWrongWrite:       "wrong value installed",
	result.VerdictDurability:       "durability check failed",
	result.VerdictExactlyOnce:      "exactly-once check failed",
	result.VerdictAtomicity:        "atomicity check failed",
	result.VerdictUnrecovered:      "did not recover",
	result.VerdictCost:             "cost check failed",
	result.VerdictLaw:              "internal consistency check failed",
	result.VerdictVirtualTimeBound: "timed out",
	result.VerdictCutShort:         "incomplete",
}

// Verdict returns the display name of a verdict.
func Verdict(v result.Verdict) string { return cmp.Or(verdictLabels[v], string(v)) }

// Failure returns the verdict of a failed run, followed by its explanation. If the explanation already begins
// with the verdict, it returns only the explanation.
func Failure(r *result.Result) message.Message {
	switch label, why := Verdict(r.Verdict), r.Messages().Why; {
	case r.Why == "":
		return message.Text(label)
	case strings.HasPrefix(r.Why, label):
		return why
	default:
		return message.Sprintf("%s: %v", label, why)
	}
}

// textbookProtocols are those whose full names the headline gives.
var textbookProtocols = []string{"2pl", "to", "mvto", "occ", "si", "ssi", "rc"}

// Protocol names the protocol of r at the start of a sentence. name may include its parameters.
func Protocol(r *result.Result, name string) string {
	if long := ProtocolTitle(r.Protocol()); long != r.Protocol() && slices.Contains(textbookProtocols, r.Protocol()) {
		return long + " (" + prose.Quoted(name) + ")"
	}
	return "Protocol " + prose.Quoted(name)
}

// Keys returns the display name of a key distribution: "zipfian keys (theta 0.8)".
func Keys(d runset.Distribution) string {
	if d.Theta != "" {
		return d.Name + " keys (theta " + d.Theta + ")"
	}
	return d.Name + " keys"
}

// KeysID returns the stable name of a key distribution, which other programs store: "zipfian 0.8 keys".
func KeysID(d runset.Distribution) string { return d.String() + " keys" }

// ProtocolInText names the run's protocol in a sentence, where a bare "none" would read as "no run".
func ProtocolInText(r *result.Result) string {
	if r.UpperBound() {
		return r.Settings().ProtocolLabel + runset.NoIsolationSuffix
	}
	return r.Settings().ProtocolLabel
}

// KeysOf returns the display name of the run's key distribution, or "" if its workload has no such setting.
func KeysOf(r *result.Result) string {
	if r.Setting("distribution") == "" {
		return ""
	}
	return Keys(runset.DistributionOf(r))
}

// Anomaly returns the common name of an anomaly, such as "write skew", or else the one that a result has.
func Anomaly(a *result.Anomaly) string {
	var kind history.Kind
	isUnnamed := kind.UnmarshalText([]byte(a.Name)) != nil || kind == history.Inconsistent || kind == history.GNonadjacent || kind == history.GRealTime
	if isUnnamed {
		return a.Name
	}
	return kind.Title()
}

// CountedAnomaly returns a name of an anomaly followed by its count, as in "lost update (101 dependency cycles)".
func CountedAnomaly(name string, a *result.Anomaly) string {
	count := history.Count{N: int(a.Count), AtLeast: a.AtLeast}
	switch {
	case a.Name == result.BrokenInvariant: // A run checks its invariant once.
		return name + " (" + units.Quantity(a.Count, "run", "runs") + ")"
	case count.Kind.UnmarshalText([]byte(a.Name)) != nil: // Only the release that stored it knows what it counted.
		return name
	default:
		return name + " (" + count.Amount() + ")"
	}
}
