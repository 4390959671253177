package main

import (
	_ "embed"
	"fmt"
	"os"
	"slices"
	"strings"
)

const (
	rankingsFile = "docs/evidence/rankings.md"
	// rankingSeeds is how many seeds test an explanation. The leads are large, so a few are enough.
	rankingSeeds = 3
	// leastLead is the smallest lead that needs an explanation.
	leastLead = 0.03
)

// rankingsText is the fixed text of the page. The tables take the place of its %s.
//
//go:embed text/rankings.txt
var rankingsText string

// explanation returns the claim that a cause explains a lead. Its source is removal, which says how the
// experiment removes the cause. The four runs are the two that f compares, the one with the greater value first,
// and then the same two without the cause.
func explanation(says, removal string, f figure, runs []string) claim {
	return claim{says: says, source: removal, runs: runs, seeds: rankingSeeds, judge: explains(f)}
}

// refuted marks an explanation that its experiment contradicts, and gives the true one.
func refuted(c claim, reason string) claim {
	c.reason = reason
	return c
}

// lines returns one line of flags for each of the suffixes.
func lines(base string, suffixes ...string) []string {
	var all []string
	for _, suffix := range suffixes {
		all = append(all, base+" "+suffix)
	}
	return all
}

// rivals returns the runs of an explanation whose cause is a condition that both rivals share.
func rivals(base, first, second, with, without string) []string {
	return slices.Concat(lines(base+" "+with, first, second), lines(base+" "+without, first, second))
}

// explains expects that under every seed the first series leads the second in f, and that at least half of this
// lead is gone between the third and the fourth. The finding shows the two mean ratios, one on each line.
func explains(f figure) judge {
	return func(s []series) finding {
		if len(s) != 4 {
			return failed(fmt.Errorf("an explanation needs 4 series, not %d", len(s)))
		}
		holds := true
		for seed := range s[0].results {
			lead := func(i int) float64 { return f.of(s[i].results[seed])/f.of(s[i+1].results[seed]) - 1 }
			holds = holds && lead(0) >= leastLead && lead(2) <= lead(0)/2
		}
		with, without := f.ratio(s[0], s[1]), f.ratio(s[2], s[3])
		return finding{shown: fmt.Sprintf("%.2f%s%.2f", with.mean, lineBreak, without.mean), holds: holds}
	}
}

// rankingsPage returns the page for the findings of all explanations, in their order.
func rankingsPage(findings []finding) string {
	var tables strings.Builder
	row := 0
	for _, s := range explanations {
		fmt.Fprintf(&tables, "## %s\n\n%s\n", s.title, paragraph(s.intro))
		tables.WriteString("| Explanation | What removes the cause | With | Without |\n|---|---|--:|--:|\n")
		var reasons strings.Builder
		for i := range s.claims {
			c, f := &s.claims[i], findings[row]
			row++
			says := c.says
			if !f.holds {
				says = "**False:** " + says
				reasons.WriteString("\n" + paragraph(fmt.Sprintf("**Row %d.** %s", row, c.reason)))
			}
			fmt.Fprintf(&tables, "| %d. %s | %s | %s |\n", row, says, c.source, strings.ReplaceAll(f.shown, lineBreak, " | "))
		}
		tables.WriteString(reasons.String() + "\n")
	}
	return fmt.Sprintf(rankingsText, &tables)
}

// writeRankings writes the page, unless an experiment has failed or has another outcome than expected.
func writeRankings(findings []finding) error {
	row := 0
	for _, s := range explanations {
		for i := range s.claims {
			if f := findings[row]; f.failed || f.holds == (s.claims[i].reason != "") {
				return fmt.Errorf("row %d has an unexpected outcome: correct its explanation, here and in the manual", row+1)
			}
			row++
		}
	}
	return os.WriteFile(rankingsFile, []byte(rankingsPage(findings)), 0o666)
}
