package changes

import (
	"regexp"
	"slices"
	"strings"

	"interleave/internal/analysis/regress"
	"interleave/internal/base/layout"
)

// Markdown returns the comparison as a comment on a pull request.
func Markdown(c *regress.Report) string {
	var b strings.Builder
	for _, l := range introduction(c) {
		b.WriteString(plainMarkdown(l) + "\n\n")
	}
	for _, f := range append(describeFindings(c, c.Findings, c.Unconfirmed), allMissing(c)...) {
		b.WriteString("**" + f.heading() + "** " + plainMarkdown(strings.TrimSpace(f.run+f.what+"\n"+f.why)) + "\n\n")
		if f.command != "" {
			b.WriteString("```console\n" + f.command + "\n```\n\n")
		}
	}
	if c.Different > 0 {
		b.WriteString(plainMarkdown(tableHeading(c)) + "\n\n")
		table := changeTable(c, layout.Styler{})
		rule := []string{"---", "---:", "---:", "---:", "---:", "---"}
		for _, row := range slices.Concat([][]string{table.Heads, rule}, table.Rows) {
			b.WriteString("|")
			for i := range rule {
				cell := ""
				if i < len(row) {
					cell = plainMarkdown(row[i])
				}
				if len(row) == 1 && i == 0 { // the name of a run
					cell = "**" + cell + "**"
				}
				b.WriteString(" " + cell + " |")
			}
			b.WriteString("\n")
		}
		b.WriteString("\n")
	}
	for _, l := range certainty(c) {
		b.WriteString(plainMarkdown(l) + "\n\n")
	}
	return strings.TrimSuffix(b.String(), "\n")
}

var markdownSigns = regexp.MustCompile("[\\\\`*_<>|\\[\\]~&#]")

// plainMarkdown returns the text so that none of it is taken for a sign of Markdown.
func plainMarkdown(text string) string { return markdownSigns.ReplaceAllString(text, `\$0`) }
