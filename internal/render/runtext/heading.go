package runtext

import (
	"slices"
	"strings"

	"interleave/internal/analysis/runset"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// Heading says what all the runs have in common.
func (c *Writer) Heading() string {
	get := func(name string) string {
		value, _ := c.Shared(name)
		return value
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
	add("classes ", get("classes"))
	if !c.VariesKeys {
		add("distribution ", c.Results[0].Setting("distribution"))
		add("theta ", c.Results[0].Setting("theta"))
	}
	add(prose.Counted(get("keys"), "key"))
	// Classes have numbers of their own, which the table of classes shows.
	if !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Setting("classes") != "" }) {
		add(prose.Counted(get("ops"), "operation per transaction", "operations per transaction"))
	}
	if rate := get("rate"); rate == "0" || rate == "" {
		add(prose.Counted(get("clients"), "client"))
		if t := get("think"); t != "0s" {
			add("think time ", t)
		}
	} else {
		add("open loop at ", rate, "/s")
	}
	if m := get("mpl"); m != "0" {
		add("multiprogramming level ", m)
	}
	add(c.SharedLogic())
	add(copies(get))
	add("network ", get("network"))
	if t := get("timestamps"); t != "counter" {
		add("timestamps ", t)
		add("clock skew ", get("clock-skew"))
		if d := get("clock-drift"); d != "0" {
			add("drift ", d, " ppm")
		}
		if get("clock-catch-up") == "true" {
			add("clock catch-up")
		}
	}
	add("seed ", get("seed"))
	parts = append(parts, c.NonDefaultSettings("workload", "mix", "classes", "keys", "ops", "clients", "think", "rate", "mpl", "shards", "replicas",
		"replication", "machines", "network", "timestamps", "clock-skew", "clock-drift", "clock-catch-up", "seed")...)
	return c.Wrap(prose.DotList(parts))
}

// NonDefaultSettings returns the settings that are not at their default, as the runs' commands have them,
// without those that are shown already or tell runs apart. Parameters of one protocol are among
// them though the other runs have none.
func (c *Writer) NonDefaultSettings(shown ...string) []string {
	shown = append(shown, "protocol", "distribution", "theta")
	shown = slices.Concat(shown, c.Varying, c.Covarying)
	var out []string
	if len(c.Covarying) > 0 {
		out = append(out, "also varied: "+strings.Join(c.Covarying, ", "))
	}
	for _, r := range c.Results {
		for _, f := range runset.Flags(r) {
			name, value := f.Name, f.Value
			text := strings.TrimRight(name+" "+value, " ")
			switch name {
			case "param":
				text = value
			case "check":
				text = "isolation not checked"
			case "machines":
				text = prose.Counted(value, "node")
			case "requests", "keys", "shards", "replicas":
				text = prose.Counted(value, strings.TrimSuffix(name, "s"))
			}
			if !slices.Contains(shown, name) && !slices.Contains(runset.Execution(r).Unused, name) && !slices.Contains(out, text) {
				out = append(out, text)
			}
		}
	}
	return out
}

// copies says how many there are of the data, and where: what all runs have in common of
// 3 shards × 3 replicas (raft) on 3 nodes.
func copies(get func(string) string) string {
	text, kind := prose.Counted(get("shards"), "shard"), get("replication")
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

// SharedLogic is the heading's item for stored procedures that all runs have by default, or "".
func (c *Writer) SharedLogic() string {
	if slices.ContainsFunc(c.Results, func(r *result.Result) bool {
		return runset.Execution(r).Defaults["logic"] != "node" && r.Measured == nil
	}) ||
		c.Results[0].Setting("logic") != "node" {
		return ""
	}
	return runset.StoredProcedures
}
