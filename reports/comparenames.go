package reports

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/sql/sqlpack"
)

// runNames names the runs of a comparison by the settings that tell them apart. A setting
// that was changed from the old results to the new ones is in no name: it has two values.
type runNames struct {
	apart    []string
	changed  []string
	protocol string // old and new, when it was changed
}

// nameRuns notes in which settings the runs of each pair differ, and returns the names.
func (c *Changes) nameRuns(settings, apart []string, groups []runGroup, files sqlFiles) *runNames {
	names := &runNames{apart: apart}
	var compared []*Result
	affected := map[string][]*Result{} // by the text of a change in a setting for which protocols have their own defaults
	for _, g := range groups {
		for _, p := range g.pairs {
			compared = append(compared, p.new)
			for _, n := range settings {
				was, is := p.old.Setting(n), p.new.Setting(n)
				if was == is {
					continue
				}
				if n == "seed" {
					old, new := sides(g.pairs)
					was, is = seedsOf(old, ","), seedsOf(new, ",")
				}
				change := orNone(was) + " → " + orNone(is)
				if n == "protocol" {
					names.protocol = change
				}
				if !slices.Contains(apart, n) {
					names.changed = append(names.changed, n)
				}
				texts := []string{n + " " + change}
				if n == sqlpack.Setting {
					texts = files.changes(was, is)
				}
				for _, text := range texts {
					if !slices.Contains(c.settings, text) {
						c.settings = append(c.settings, text)
					}
					if n == "logic" || slices.Contains(parts.Conditional, n) {
						affected[text] = append(affected[text], p.new)
					}
				}
			}
		}
	}
	for i, text := range c.settings {
		if some := protocolsOf(affected[text]); some != nil && len(some) < len(protocolsOf(compared)) {
			c.settings[i] += " (" + strings.Join(some, ", ") + ")"
		}
	}
	return names
}

// of is what tells the run from the others, in a sentence.
func (n *runNames) of(r *Result) string { return n.format(r, r.protocolInText(), keysLabel) }

// testCase names a run for display and in JUnit, where CI systems track it by id.
type testCase struct{ name, id string }

func (n *runNames) testCase(r *Result) testCase {
	protocol := r.Setting("protocol")
	if r.UpperBound() {
		protocol += upperBoundLabel
	}
	return testCase{n.of(r), n.format(r, protocol, keysID)}
}

func (n *runNames) format(r *Result, protocol string, label func(string) string) string {
	name := cmp.Or(n.protocol, protocol)
	if keys := r.Setting("distribution"); keys != "" && !slices.Contains(n.changed, "distribution") {
		if !slices.Contains(n.changed, "theta") {
			keys = distributionLabel(r)
		}
		name += " under " + label(keys)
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

func orNone(value string) string { return cmp.Or(value, "–") }

// seedsOf lists the seeds in order, three or more that follow each other as a range: 1..5.
func seedsOf(runs []*Result, separator string) string {
	var seeds []uint64
	for _, r := range runs {
		if seed, err := strconv.ParseUint(r.Setting("seed"), 10, 64); err == nil {
			seeds = append(seeds, seed)
		}
	}
	slices.Sort(seeds)
	var ranges []string
	for i := 0; i < len(seeds); {
		end := i + 1
		for end < len(seeds) && seeds[end] == seeds[end-1]+1 {
			end++
		}
		if end-i < 3 {
			end = i + 1
		}
		part := strconv.FormatUint(seeds[i], 10)
		if end-i > 1 {
			part += ".." + strconv.FormatUint(seeds[end-1], 10)
		}
		ranges, i = append(ranges, part), end
	}
	return strings.Join(ranges, separator)
}

// ofSeeds says which seeds the runs have.
func ofSeeds(runs []*Result) string {
	if len(runs) == 1 {
		return ", seed " + runs[0].Setting("seed")
	}
	return ", seeds " + seedsOf(runs, ", ")
}
