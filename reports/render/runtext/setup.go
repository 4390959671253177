package runtext

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// unprinted are the settings that mean nothing to the reader of a paper, or that Setup words itself.
var unprinted = []string{
	"workload", "mix", "classes", "keys", "ops", "clients", "rate", "shards", "replicas", "replication", "machines", "regions", "network",
	"seed", "requests", "duration", "warmup", "extend", "precision", "log-writes", "leader-sync", "fault", "crash",
}

// Setup returns a sentence for a caption, with the origin of the runs and the main settings that they share. Facts has all.
func (w *Writer) Setup() string {
	const maxOthers = 3 // A longer list of settings belongs in the text of a paper.
	get := func(name string) string {
		value, _ := w.Shared(name)
		if name == "replication" { // Raft and its model give the same results.
			return strings.NewReplacer("quorum", "Raft", "raft", "Raft").Replace(value)
		}
		return value
	}
	parts := []string{w.workloadInWords(), w.keysInWords()}
	if classes := w.Results[0].Classes; get("classes") == "" {
		parts = append(parts, prose.Counted(get("ops"), "operation per transaction", "operations per transaction"))
	} else {
		parts = append(parts, units.Quantity(uint64(len(classes)), "class of transactions", "classes of transactions"))
	}
	switch rate := get("rate"); {
	case rate != "" && rate != "0":
		parts = append(parts, rate+" arrivals/s")
	case w.Results[0].Peak != nil:
		parts = append(parts, "peak load")
	case !w.Varies("rate"):
		parts = append(parts, prose.Counted(get("clients"), "client"))
	}
	parts = append(parts, w.SharedLogic(), w.copies(get))
	if network := w.SharedNetwork(); network == "lan" {
		parts = append(parts, "LAN")
	} else if network != "" && !strings.Contains(network, ",") { // A matrix of latencies is too long.
		parts = append(parts, "network "+network)
	}
	if r := w.Results[0]; get("fault")+get("crash") != "" && r.Faulted() {
		parts = append(parts, faultsInWords(r.Availability.Faults))
	}
	if others := w.NonDefaultSettings(unprinted...); len(others) <= maxOthers {
		parts = append(parts, others...)
	}
	origin, version := w.origin()
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	return strings.TrimSuffix(prose.Capitalized(origin)+" with "+version+": "+strings.Join(parts, ", "), ": ")
}

// faultsInWords describes a single fault, and counts several.
func faultsInWords(faults []result.Fault) string {
	if len(faults) != 1 {
		return units.Plural(len(faults), "fault")
	}
	return label.Fault(faults[0].Name) + " from " + units.Time(faults[0].FromNS) + " to " + units.Time(faults[0].ToNS)
}

// workloadInWords returns a text such as "YCSB-B (95% reads, 5% updates)", or "" if the workload varies.
func (w *Writer) workloadInWords() string {
	name := ""
	for _, setting := range []string{"workload", "mix"} {
		if value, _ := w.Shared(setting); value != "" && value != "custom" {
			name = label.Value(dimension.Value{Setting: setting, Text: value})
		}
	}
	if operations := w.impliedMix(); name != "" && operations != "" {
		return name + " (" + operations + ")"
	}
	return name
}

// keysInWords returns a text such as "100,000 keys (Zipfian, theta 0.8)", without what varies.
func (w *Writer) keysInWords() string {
	text, _ := w.Shared("keys")
	if n, err := strconv.ParseUint(text, 10, 64); err == nil {
		text = units.Quantity(n, "key", "keys")
	}
	switch keys := runset.DistributionOf(w.Results[0]); {
	case w.VariesKeys || keys.Name == "":
		return text
	case keys.Theta == "":
		return cmp.Or(text, "keys") + " (" + keys.Name + ")"
	default:
		return cmp.Or(text, "keys") + " (" + strings.ReplaceAll(keys.Name, "zipfian", "Zipfian") + ", theta " + keys.Theta + ")"
	}
}
