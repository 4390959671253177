package main

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
)

const pageWidth = 100

// claimsFile has one row for each claim, with its measured values.
const claimsFile = "docs/evidence/theory.csv"

func paragraph(text string) string {
	return strings.Join(layout.Hang("", text, pageWidth), "\n") + "\n"
}

// holding returns the number of findings that hold.
func holding(findings []finding) int {
	hold := 0
	for _, f := range findings {
		if f.holds {
			hold++
		}
	}
	return hold
}

func claimCount(findings []finding, commit string) string {
	return fmt.Sprintf("**%d of %d expectations hold** at commit %s.", holding(findings), len(findings), commit)
}

// claimTables returns a table for each section from the findings of all claims, in their order.
func claimTables(findings []finding) string {
	w := &strings.Builder{}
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
	return w.String()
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
