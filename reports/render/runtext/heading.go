package runtext

import (
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/settings"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Heading lists the settings that all the runs share.
func (w *Writer) Heading() string { return w.Wrap(prose.DotList(w.sharedSettings(""))) }

// Facts returns what is needed to cite the runs: whether they were simulated or measured, the version, and the settings
// that they share.
func (w *Writer) Facts() []string {
	origin, version := w.origin()
	return append([]string{origin, version}, w.sharedSettings(w.impliedMix())...)
}

// origin says whether the runs were simulated or measured, and by which versions.
func (w *Writer) origin() (_, version string) {
	var origins, versions []string
	for _, r := range w.Results {
		origin := "simulated"
		if r.Measured != nil {
			origin = "measured"
		}
		origins, versions = append(origins, origin), append(versions, r.Version)
	}
	distinct := func(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }
	versions = distinct(versions)
	slices.SortStableFunc(versions, semver.Compare)
	origin := prose.JoinAnd(distinct(origins))
	if measured := runset.WithoutPredictions(w.Results); w.Fitted() != nil {
		origin += " on " + strings.Join(Systems(measured), " or ") + ", with " + addedDelays(measured)
	}
	return origin, strings.TrimSpace("Interleave " + prose.JoinAnd(versions))
}

// coreMixes has the operations of YCSB's core workloads, and those of a custom mix without fractions.
var coreMixes = map[string]string{
	"a": "50% reads, 50% updates", "b": "95% reads, 5% updates", "c": "100% reads", "d": "95% reads, 5% inserts",
	"e": "95% scans, 5% inserts", "f": "50% reads, 50% read-modify-writes", "custom": "50% reads, 50% read-modify-writes",
}

// impliedMix describes the operations of the runs, or returns "" if their settings do.
func (w *Writer) impliedMix() string {
	for _, name := range append([]string{"classes"}, settingtable.OperationShares...) {
		if slices.ContainsFunc(w.Results, func(r *result.Result) bool { return r.Setting(name)+r.Setting(dimension.WorkloadParam+"."+name) != "" }) {
			return ""
		}
	}
	mix, _ := w.Shared("mix")
	return coreMixes[mix]
}

// sharedSettings returns the items of Heading. operations follows the workload, unless it is "".
func (w *Writer) sharedSettings(operations string) []string {
	get := func(name string) string {
		value, _ := w.Shared(name)
		return value
	}
	unlessDefault := func(name string) string {
		if value := get(name); value != settingtable.Default(name) {
			return value
		}
		return ""
	}
	var parts []string
	add := func(format ...string) {
		text := strings.Join(format, "")
		if !slices.Contains(format, "") {
			parts = append(parts, text)
		}
	}
	add("workload ", get("workload"))
	if m := get("mix"); m != "custom" {
		add("mix ", m)
	}
	add(operations)
	add("classes ", get("classes"))
	if !w.VariesKeys {
		keys := runset.DistributionOf(w.Results[0])
		add("distribution ", keys.Name)
		add("theta ", keys.Theta)
	}
	add(prose.Counted(get("keys"), "key"))
	// Each class has its own number of operations, which the table of classes shows.
	if !slices.ContainsFunc(w.Results, func(r *result.Result) bool { return r.Setting("classes") != "" }) {
		add(prose.Counted(get("ops"), "operation per transaction", "operations per transaction"))
	}
	if rate := get("rate"); rate == "0" || rate == "" {
		if clients := get("clients"); clients == result.PeakLoad {
			add("peak load")
		} else {
			add(prose.Counted(clients, "client"))
		}
		add("think time ", unlessDefault("think"))
	} else {
		add("open loop at ", rate, "/s")
	}
	add("multiprogramming level ", unlessDefault("mpl"))
	add(w.SharedLogic())
	add(w.copies(get))
	add("network ", w.SharedNetwork())
	if t := get("timestamps"); t != settingtable.Default("timestamps") {
		add("timestamps ", t)
		add("clock skew ", get("clock-skew"))
		add("drift ", unlessDefault("clock-drift"), " ppm")
		if get("clock-catch-up") == "true" {
			add("clock catch-up")
		}
	}
	add("seed ", get("seed"))
	return append(parts, w.NonDefaultSettings("workload", "mix", "classes", "keys", "ops", "clients", "think", "rate", "mpl", "shards", "replicas",
		"replication", "machines", "regions", "network", "timestamps", "clock-skew", "clock-drift", "clock-catch-up", "seed")...)
}

// SharedNetwork returns the network of all runs for a heading, or "" if it varies or if Machines states it.
func (w *Writer) SharedNetwork() string {
	if slices.Contains(w.Fitted(), "network") {
		return ""
	}
	network, _ := w.Shared("network")
	return network
}

// NonDefaultSettings lists the settings that are needed to repeat the runs, except the varying ones,
// the fitted ones and those named in shown. It includes a protocol's parameters even if the runs of other protocols lack them.
func (w *Writer) NonDefaultSettings(shown ...string) []string {
	shown = append(shown, "protocol", "distribution", "theta")
	shown = slices.Concat(shown, w.Varying, w.Covarying, w.Conditional, w.Fitted())
	var out []string
	var following []string
	for _, d := range dimension.Following(w.Set) {
		following = append(following, d.Name())
	}
	following = append(following, names.AllShown(w.Conditional)...)
	if len(following) > 0 {
		out = append(out, "also varied: "+strings.Join(following, ", "))
	}
	type use struct {
		settings.Assignment
		protocol string
		row      int
	}
	hidden := map[use]bool{} // Deciding this takes a pass over all runs.
	for _, r := range w.Results {
		for _, f := range r.Settings().Changed {
			name, value := f.Name, f.Value
			if r.Measured != nil && (name == "network" || name == "fsync") {
				value = r.Setting(name) // the whole time, as in its prediction; the command has only the added delay
			}
			text := strings.TrimRight(names.Shown(name)+" "+value, " ")
			switch name {
			case "param":
				text = value
			case "run-length":
				continue // it follows from the number of seeds, and their intervals show its effect
			case "add-clients":
				continue // it follows from whether the number of clients is given
			case "failure-detection":
				if slices.ContainsFunc(w.Results, (*result.Result).Faulted) {
					continue // it is the default of a plan's baseline
				}
			case "phases":
				text = phasesOf(r)
			case "check":
				text = "isolation not checked"
			case "full-replication": // it does not count as varying if it differs only between protocols
				if r.RegionLoss == nil && slices.ContainsFunc(w.Results, func(other *result.Result) bool { return other.RegionLoss != nil }) {
					text += " for " + r.Protocol()
				}
			case "machines":
				text = prose.Counted(value, "node")
			case "requests", "keys", "shards", "replicas":
				text = prose.Counted(value, strings.TrimSuffix(name, "s"))
			}
			u := use{f, r.Protocol(), runset.RowPosition(r)}
			if _, known := hidden[u]; !known {
				hidden[u] = w.isShown(f, shown) || w.setByRow(r, f)
			}
			if !hidden[u] && !r.Settings().Ignores(name) && !slices.Contains(out, text) {
				out = append(out, text)
			}
		}
	}
	return out
}

// isShown reports whether a flag is among the settings that are shown elsewhere. Of the workload's parameters, only the
// swept ones are.
func (w *Writer) isShown(f settings.Assignment, shown []string) bool {
	param, _, isPair := strings.Cut(f.Value, "=")
	if isPair && w.IsConditional(param) {
		return true
	}
	if f.Name != dimension.WorkloadParam {
		return slices.Contains(shown, f.Name)
	}
	_, one := w.Shared(f.Name + "." + param)
	return slices.Contains(shown, f.Name) && !one
}

// setByRow reports whether a flag of r belongs to its named row, because the protocol lacks it in another row.
func (w *Writer) setByRow(r *result.Result, f settings.Assignment) bool {
	return r.Row != nil && slices.ContainsFunc(w.Results, func(o *result.Result) bool {
		return runset.RowPosition(o) != r.Row.Position && o.Protocol() == r.Protocol() && !slices.Contains(o.Settings().Changed, f)
	})
}

// copies describes the shards, replicas and nodes, as in "3 shards × 3 replicas (raft) on 3 nodes". It
// omits whatever varies between the runs.
func (w *Writer) copies(get func(string) string) string {
	text, kind := prose.Counted(get("shards"), "shard"), w.Replication(get("replication"))
	if n := prose.Counted(get("replicas"), "replica"); n != "" {
		text = strings.TrimPrefix(text+" × "+n, " × ")
	}
	switch {
	case kind == "none" && text != "":
		text += " (unreplicated)"
	case kind != "" && text != "":
		text += " (" + kind + ")"
	case kind != "":
		text = "replication " + kind
	}
	if n := prose.Counted(get("machines"), "node"); n != "" {
		text = strings.TrimPrefix(text+" on "+n, " on ")
	}
	return text
}

// Replication returns the shared value of the setting replication, or "leaderless" if no run uses its log.
func (w *Writer) Replication(value string) string {
	if value != "none" && !slices.ContainsFunc(w.Results, func(r *result.Result) bool { return !r.Unlogged() }) {
		return "leaderless"
	}
	return value
}

// SharedLogic returns "stored procedures", as an item of the heading, if all runs use them by default. Otherwise
// it returns "".
func (w *Writer) SharedLogic() string {
	if slices.ContainsFunc(w.Results, func(r *result.Result) bool {
		return r.Settings().Chosen["logic"] != "node" && r.Measured == nil
	}) ||
		!w.Results[0].Settings().StoredProcedures() {
		return ""
	}
	return runset.StoredProcedures
}
