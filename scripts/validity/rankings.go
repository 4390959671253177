package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
)

const (
	// explanationsFile has one row for each explanation, with its ratios.
	explanationsFile = "docs/evidence/rankings.csv"
	// rankingSeeds is how many seeds test an explanation. The leads are large, so a few are enough.
	rankingSeeds = 3
	// leastLead is the smallest lead that needs an explanation.
	leastLead = 0.03
)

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
		shown := fmt.Sprintf("%.2f%s%.2f", with.mean, lineBreak, without.mean)
		return finding{shown: shown, holds: holds, with: with.mean, without: without.mean}
	}
}

func rankingCount(findings []finding) string {
	return fmt.Sprintf("**%d of %d explanations hold.**", holding(findings), len(findings))
}

// refutations returns a table of the false explanations, with their reasons, from the findings of all explanations.
// The table also has the row after each false one in its section, because that row tests the true cause.
func refutations(findings []finding) string {
	var rows, reasons strings.Builder
	row := 0
	for _, s := range explanations {
		for i := range s.claims {
			c, f := &s.claims[i], findings[row]
			followsFalse := i > 0 && !findings[row-1].holds
			row++
			if f.holds && !followsFalse {
				continue
			}
			says := c.says
			if !f.holds {
				says = "**False:** " + says
				reasons.WriteString("\n" + paragraph(fmt.Sprintf("**Row %d.** %s", row, c.reason)))
			}
			fmt.Fprintf(&rows, "| %d. %s | %s | %.2f | %.2f |\n", row, says, c.source, f.with, f.without)
		}
	}
	return "| Explanation | What removes the cause | With | Without |\n|---|---|--:|--:|\n" + rows.String() + reasons.String()
}

// explanationsCSV returns the text of explanationsFile from the findings of all explanations, in their order.
func explanationsCSV(findings []finding) (string, error) {
	plain := strings.NewReplacer("`", "")
	rows := [][]string{{"row", "section", "explanation", "what_removes_the_cause", "holds", "ratio_with", "ratio_without"}}
	for _, s := range explanations {
		for i := range s.claims {
			row := len(rows)
			c, f := &s.claims[i], findings[row-1]
			// A spreadsheet would take a cell that begins with a flag for a formula.
			removal := plain.Replace(c.source)
			if strings.HasPrefix(removal, "-") {
				removal = "the flag " + removal
			}
			rows = append(rows, []string{
				strconv.Itoa(row), s.title, plain.Replace(c.says), removal, strconv.FormatBool(f.holds),
				fmt.Sprintf("%.2f", f.with), fmt.Sprintf("%.2f", f.without),
			})
		}
	}
	return csvText(rows)
}

// writeRankings writes the findings, unless an experiment has failed or has another outcome than expected.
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
	table, err := explanationsCSV(findings)
	if err != nil {
		return err
	}
	return cmp.Or(
		os.WriteFile(explanationsFile, []byte(table), 0o666),
		rankingCountPart.write(rankingCount(findings)),
		refutationsPart.write(refutations(findings)),
	)
}
