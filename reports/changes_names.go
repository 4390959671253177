package reports

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/sql/sqlpack"
)

// runName returns the display name of a run.
func runName(n *runNames, r *Result) string {
	if r == nil {
		return "simulator speed"
	}
	return formatName(n, r, protocolInText(r), keysLabel)
}

// runID returns the name of a run in JUnit. CI systems track it, so it stays the same between releases.
func runID(n *runNames, r *Result) string {
	if r == nil {
		return "speed of the program"
	}
	protocol := r.Setting("protocol")
	if r.UpperBound() {
		protocol += upperBoundLabel
	}
	return formatName(n, r, protocol, keysID)
}

func formatName(n *runNames, r *Result, protocol string, describe func(keyDistribution) string) string {
	name := protocol
	if n.protocol != nil {
		name = transition(n.protocol)
	}
	if keys := distributionOf(r); keys.Name != "" && !slices.Contains(n.changed, "distribution") {
		if slices.Contains(n.changed, "theta") {
			keys.Theta = ""
		}
		name += " under " + describe(keys)
	}
	for _, s := range n.apart {
		if v := r.Setting(s); v != "" && s != "protocol" && s != "distribution" && s != "theta" && s != "seed" {
			if s == sqlpack.Setting {
				v = sqlChecksum(v)
			}
			name += ", " + s + " " + v
		}
	}
	return name
}

// sqlChecksum stands for the setting in the names of runs that differ only in their SQL text.
func sqlChecksum(pack string) string {
	sum := sha256.Sum256([]byte(input.Printable(pack)))
	return fmt.Sprintf("sha256:%x", sum[:4])
}

func transition(s *settingChange) string { return orNone(s.old) + " → " + orNone(s.new) }

// settingsText lists the settings that differ between the sides, or returns "".
func settingsText(c *changeReport) string {
	edits := map[fileEdit]string{fileAdded: "added", fileRemoved: "removed", fileChanged: "changed"}
	var items []string
	for _, s := range c.settings {
		text := s.setting + " " + transition(&s)
		if s.edit != notAFile {
			text = "file " + input.Printable(s.file) + " " + edits[s.edit]
		}
		if s.protocols != nil {
			text += " (" + strings.Join(s.protocols, ", ") + ")"
		}
		items = append(items, text)
	}
	return strings.Join(items, " · ")
}

// seedMismatchText returns the message for runs without a common seed.
func seedMismatchText(e *seedMismatchError) string {
	return fmt.Sprintf("%s: the baseline has seed %s and the new results have seed %s: want a seed in common",
		runName(e.naming, e.new[0]), seedsOf(e.old, ", "), seedsOf(e.new, ", "))
}

// ofSeeds says which seeds the runs have.
func ofSeeds(runs []*Result) string {
	if len(runs) == 1 {
		return ", seed " + runs[0].Setting("seed")
	}
	return ", seeds " + seedsOf(runs, ", ")
}
