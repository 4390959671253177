package reports

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/zones"
)

// A protocol can have settings of its own: a system fixes some, and a design has the defaults under which
// its authors run it. They are part of the protocol, so they do not divide a ranking as swept settings do.
// Reports name them beside the protocol instead.

// Execution is what a run's protocol has decided beyond its Spec and its FixedSettings.
type Execution struct {
	// Commit is the atomic commit protocol, or NoCommitProtocol. It is "" for a system or a single shard.
	Commit string `json:"commit,omitempty"`
	// Predeclared says that transactions lock or sequence their read/write sets before they execute.
	Predeclared bool `json:"predeclared,omitempty"`
	// Pipelined says that clients sent independent operations together.
	Pipelined bool `json:"pipelined,omitempty"`
	// Defaults are the protocol's own defaults that are in effect.
	Defaults map[string]string `json:"defaults,omitempty"`
	// Unused lists those of leader-sync, service-failover and batch-checks that cannot affect the run.
	Unused []string `json:"unused,omitempty"`
}

// NoCommitProtocol is Execution.Commit under deterministic execution, where shards do not vote.
const NoCommitProtocol = "none"

const (
	twoPhase         = "two-phase"
	storedProcedures = "stored procedures"
	ownSettingsTitle = "Settings that a protocol chooses itself"
)

// execution is empty for a result that has none.
func (r *Result) execution() *Execution { return cmp.Or(r.Execution, &Execution{}) }

// isSystem reports whether the run's protocol is a whole system, which has its own commit protocol.
func (r *Result) isSystem() bool { return len(r.FixedSettings) > 0 }

// ownSettings returns the settings that the run's protocol has chosen.
func (r *Result) ownSettings() map[string]string {
	own, e := map[string]string{}, r.execution()
	maps.Copy(own, e.Defaults)
	maps.Copy(own, r.FixedSettings)
	if e.Commit == NoCommitProtocol || e.Commit != "" && e.Commit != twoPhase && r.Setting("commit") == "default" {
		own["commit"] = e.Commit
	}
	return own
}

// followsProtocol reports whether a setting differs between the runs only because its default depends
// on the protocol.
func (c *comparison) followsProtocol(setting string) bool {
	switch setting {
	case "logic", "leader-sync":
		return slices.ContainsFunc(c.results, func(r *Result) bool { return r.execution().Defaults[setting] != "" }) &&
			splits(setting, []string{"workload"}, c.results) && !splits(setting, []string{"protocol", "workload", "replicas", "replication"}, c.results)
	case "admission": // it applies only to stored procedures
		return c.followsProtocol("logic") && !splits(setting, []string{"protocol", "logic", "cpus"}, c.results)
	case "leaders": // under version 0.4.0, only the runs that this places differently have by-node
		return !slices.ContainsFunc(c.results, func(r *Result) bool { return r.Setting(setting) != zones.Any && r.Setting(setting) != "by-node" }) &&
			!splits(setting, []string{"protocol", "shards", "replicas", "replication", "machines", "network"}, c.results)
	default:
		return false
	}
}

// qualifier is what follows the name of the run's protocol if only some protocols run stored procedures.
func (c *comparison) qualifier(r *Result) string {
	if c.mixesLogic && r.Setting("logic") == "node" {
		return " (" + storedProcedures + ")"
	}
	return ""
}

// qualifiedLabel is label with the qualifier, for the tables that compare throughput.
func (c *comparison) qualifiedLabel(r *Result) []string {
	cells := c.label(r)
	cells[0] += c.qualifier(r)
	return cells
}

// sharedLogic is the heading's item for stored procedures that all runs have by default, or "".
func (c *comparison) sharedLogic() string {
	if slices.ContainsFunc(c.results, func(r *Result) bool { return r.execution().Defaults["logic"] != "node" && r.Measured == nil }) ||
		c.results[0].Setting("logic") != "node" {
		return ""
	}
	return storedProcedures
}

// OwnSettings are the choices of a run's protocol that set it apart from others in a comparison.
type OwnSettings struct {
	Qualifier string   // follows the protocol's name: " (stored procedures)" or ""
	Others    []string // such as "write-path buffered"
}

// OwnSettingsAmong returns those of each result, in order.
func OwnSettingsAmong(results []*Result) []OwnSettings {
	c := newComparison(results)
	others, all := c.otherOwnSettings(), make([]OwnSettings, len(results))
	for i, r := range results {
		all[i] = OwnSettings{c.qualifier(r), others[r]}
	}
	return all
}

// otherOwnSettings returns, for each run, its own settings that the qualifier does not cover. It leaves out
// a value that the other runs have too.
func (c *comparison) otherOwnSettings() map[*Result][]string {
	// By setting, the values of the runs that take it from the spec, and of those that choose it.
	given, chosen := map[string][]string{}, map[string][]string{}
	add := func(values map[string][]string, setting, value string) {
		if value != "" && !slices.Contains(values[setting], value) {
			values[setting] = append(values[setting], value)
		}
	}
	own := make([]map[string]string, len(c.results))
	for i, r := range c.results {
		own[i] = r.ownSettings()
		for setting, value := range own[i] { // order: into a map
			add(chosen, setting, value)
		}
	}
	settings, texts := slices.Sorted(maps.Keys(chosen)), map[*Result][]string{}
	for _, setting := range settings {
		for i, r := range c.results {
			if own[i][setting] == "" {
				add(given, setting, r.Setting(setting))
			}
		}
		values := given[setting]
		if values == nil {
			values = chosen[setting]
		}
		for i, r := range c.results {
			switch value := own[i][setting]; {
			case value == "" || slices.Equal(values, []string{value}):
			case r.execution().Defaults[setting] != "" && (setting == "logic" || c.varies(setting)): // the row or its group names it
			case setting == "commit" && r.isSystem(): // that goes without saying, unless another was asked for
				if given[setting] != nil {
					texts[r] = append(texts[r], "its own commit protocol")
				}
			case value == NoCommitProtocol:
				texts[r] = append(texts[r], "no commit protocol with "+storedProcedures)
			default:
				texts[r] = append(texts[r], setting+" "+value)
			}
		}
	}
	return texts
}

// ownSettingRows returns pairs of protocols and their other own settings. Protocols with the same share a row.
func (a *answer) ownSettingRows() (rows [][2]string) {
	others, items := a.otherOwnSettings(), map[string][]string{}
	var ids []string
	for i := range a.scenes {
		for _, c := range a.scenes[i].contestants {
			for _, item := range others[c.runs[0]] {
				if items[c.plain] == nil {
					ids = append(ids, c.plain)
				}
				items[c.plain] = append(items[c.plain], unbroken(item))
			}
		}
	}
	for _, id := range ids {
		text := strings.Join(slices.Compact(slices.Sorted(slices.Values(items[id]))), ", ")
		if at := slices.IndexFunc(rows, func(row [2]string) bool { return row[1] == text }); at >= 0 {
			rows[at][0] += ", " + id
		} else {
			rows = append(rows, [2]string{id, text})
		}
	}
	return rows
}

// ownSettingLines shows ownSettingRows as text.
func (a *answer) ownSettingLines() string {
	rows, width := a.ownSettingRows(), 0
	if rows == nil {
		return ""
	}
	for _, row := range rows {
		width = max(width, min(layout.Width(row[0]), a.width/4))
	}
	text := ownSettingsTitle + ":\n"
	for _, row := range rows {
		lead := "  " + layout.Pad(row[0], width) + "  "
		text += strings.Join(layout.Fill(lead, strings.Repeat(" ", width+4), strings.Split(row[1], " "), a.width), "\n") + "\n"
	}
	return strings.ReplaceAll(text, noBreak, " ")
}
