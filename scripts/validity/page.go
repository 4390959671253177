package main

import (
	_ "embed"
	"fmt"
	"io"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
)

// The fixed text of the page. The first three are format strings.
var (
	//go:embed text/introduction.txt
	introduction string
	//go:embed text/coverage.txt
	coverageText string
	//go:embed text/shortened.txt
	shortenedText string
	//go:embed text/otherchecks.txt
	otherChecks string
	//go:embed text/multicore.txt
	multicoreText string
)

const pageWidth = 100

// claimsFile has one row for each claim, with its measured values.
const claimsFile = "docs/evidence/theory.csv"

// The parts of the page, which are generated separately.
const (
	realSystemsPart = iota
	starvationPart
	geoPart
	multicorePart // has only fixed text
	claimsPart
	coveragePart
	shortenedPart
)

// splitPage returns the parts of the page.
func splitPage(page string) []string {
	claimsTitle, _, _ := strings.Cut(introduction, "\n\n")
	claims, coverage := strings.Index(page, claimsTitle), strings.Index(page, coverageTitle)
	multicoreTitle, _, _ := strings.Cut(multicoreText, "\n\n")
	geo, multicore := strings.Index(page, geoTitle), strings.Index(page, multicoreTitle)
	shortened := strings.Index(page, shortenedTitle)
	starved := strings.Index(page, starvationTitle)
	return []string{page[:starved], page[starved:geo], page[geo:multicore], page[multicore:claims], page[claims:coverage], page[coverage:shortened], page[shortened:]}
}

func paragraph(text string) string {
	return strings.Join(layout.Hang("", text, pageWidth), "\n") + "\n"
}

// writePage writes the page from the findings of all claims, in their order.
func writePage(w io.Writer, commit string, findings []finding) {
	hold := 0
	for _, f := range findings {
		if f.holds {
			hold++
		}
	}
	fmt.Fprintf(w, introduction, hold, len(findings), commit, seeds)
	row := 0
	for _, s := range sections {
		fmt.Fprintf(w, "\n### %s\n\n", s.title)
		if s.intro != "" {
			fmt.Fprintln(w, paragraph(s.intro))
		}
		fmt.Fprint(w, "| Expectation | Source | Result |\n|---|---|---|\n")
		var reasons strings.Builder
		for i := range s.claims {
			c, f := &s.claims[i], findings[row]
			row++
			result := "Holds."
			if !f.holds {
				result = "**Does not hold.**<br>" + strings.ReplaceAll(f.shown, lineBreak, "<br>")
			}
			if !f.holds && !f.failed && c.reason != "" {
				reasons.WriteString("\n" + paragraph(fmt.Sprintf("**Deviation in row %d.** %s", row, c.reason)))
			}
			fmt.Fprintf(w, "| %d. %s | %s | %s |\n", row, c.says, c.source, result)
		}
		fmt.Fprint(w, reasons.String())
	}
	fmt.Fprint(w, otherChecks)
}

// claimsCSV returns the text of claimsFile from the findings of all claims, in their order.
func claimsCSV(findings []finding) (string, error) {
	plain := strings.NewReplacer("`", "", lineBreak, "; ")
	rows := [][]string{{"row", "expectation", "source", "holds", "result"}}
	for _, s := range sections {
		for i := range s.claims {
			row := len(rows)
			c, f := &s.claims[i], findings[row-1]
			rows = append(rows, []string{strconv.Itoa(row), plain.Replace(c.says), c.source, strconv.FormatBool(f.holds), plain.Replace(f.shown)})
		}
	}
	return csvText(rows)
}

// writeCommands writes the command lines of every row of the page, as a shell script.
func writeCommands(w io.Writer, sections []section) {
	row := 0
	for _, s := range sections {
		for i := range s.claims {
			row++
			fmt.Fprintf(w, "# Row %d: %s\n%s", row, s.claims[i].says, s.claims[i].commands())
		}
	}
}

// commands are the command lines that repeat the claim's runs.
func (c *claim) commands() string {
	var b strings.Builder
	for _, flags := range c.runs {
		var options []string // each a flag with its value
		for _, word := range strings.Fields(flags + seedFlag(c.seedCount())) {
			switch {
			case strings.HasPrefix(word, "--"):
				options = append(options, word)
			case strings.ContainsAny(word, ";*"):
				options[len(options)-1] += " '" + word + "'"
			default:
				options[len(options)-1] += " " + word
			}
		}
		const continuation = " \\\n"
		lines := layout.Fill("simulate run ", "    ", options, pageWidth-len(continuation))
		b.WriteString(strings.Join(lines, continuation) + "\n")
	}
	for _, t := range c.schedules {
		var protocols []string
		for _, f := range t.fates {
			protocols = append(protocols, f.protocol)
		}
		fmt.Fprintf(&b, "simulate schedule '%s' --protocol %s\n", t.schedule, strings.Join(protocols, ","))
	}
	return b.String()
}
