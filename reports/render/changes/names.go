package changes

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/workloads/sql/sqlpack"
)

// runName returns the display name of a run.
func runName(n *regress.Naming, r *result.Result) string {
	if r == nil {
		return "simulator speed"
	}
	return formatName(n, r, label.ProtocolInText(r), label.Keys)
}

// runID returns the name of a run in JUnit. CI systems track it, so it stays the same between releases.
func runID(n *regress.Naming, r *result.Result) string {
	if r == nil {
		return "speed of the program"
	}
	protocol := r.Settings().ProtocolLabel
	if r.UpperBound() {
		protocol += runset.UpperBoundSuffix
	}
	return formatName(n, r, protocol, label.KeysID)
}

func formatName(n *regress.Naming, r *result.Result, protocol string, describe func(runset.Distribution) string) string {
	name := protocol
	if n.Protocol != nil {
		name = transition(n.Protocol)
	}
	if keys := runset.DistributionOf(r); keys.Name != "" && !slices.Contains(n.Changed, "distribution") {
		if slices.Contains(n.Changed, "theta") {
			keys.Theta = ""
		}
		name += " under " + describe(keys)
	}
	for _, s := range n.Distinguishing {
		if v := r.Setting(s); v != "" && s != "protocol" && s != "distribution" && s != "theta" && s != "seed" {
			if s == sqlpack.Setting {
				v = sqlChecksum(v)
			}
			name += ", " + s + " " + v
		}
	}
	return name
}

// sqlChecksum returns a short hash of packed SQL files. It replaces the SQL text in the names of runs that
// differ only in that text.
func sqlChecksum(pack string) string {
	sum := sha256.Sum256([]byte(input.Printable(pack)))
	return fmt.Sprintf("sha256:%x", sum[:4])
}

func transition(s *regress.SettingChange) string {
	return prose.OrNone(s.Old) + " → " + prose.OrNone(s.New)
}

// Settings lists the settings that differ between the sides, or returns "".
func Settings(rep *regress.Report) string {
	edits := map[regress.FileEdit]string{regress.FileAdded: "added", regress.FileRemoved: "removed", regress.FileChanged: "changed"}
	var items []string
	for _, s := range rep.Settings {
		text := names.Shown(s.Setting) + " " + transition(&s)
		if s.Edit != regress.NotAFile {
			text = "file " + input.Printable(s.File) + " " + edits[s.Edit]
		}
		if s.Protocols != nil {
			text += " (" + strings.Join(s.Protocols, ", ") + ")"
		}
		items = append(items, text)
	}
	return strings.Join(items, " · ")
}

// ofSeeds lists the seeds of the runs, as a suffix for their name.
func ofSeeds(runs []*result.Result) string {
	if len(runs) == 1 {
		return ", seed " + runs[0].Setting("seed")
	}
	return ", seeds " + runset.Seeds(runs, ", ")
}

// RunName returns the name that the report gives to the configuration of a run.
func (v View) RunName(r *result.Result) string { return runName(&v.Naming, r) }
