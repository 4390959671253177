package changes

import (
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/render/prose"
)

// Markdown returns the comparison as a comment on a pull request.
func (v View) Markdown() string {
	rep := v.Report
	var b strings.Builder
	for _, l := range v.introduction() {
		b.WriteString(escapeMarkdown(prose.Breakable(l)) + "\n\n")
	}
	for _, f := range append(v.describeFindings(rep.Findings, v.doubts()), v.allMissing()...) {
		b.WriteString("**" + f.heading() + "** " + escapeMarkdown(strings.TrimSpace(f.run+f.what+"\n"+prose.Breakable(f.why))) + "\n\n")
		if f.command != "" {
			b.WriteString("```console\n" + f.command + "\n```\n\n")
		}
	}
	if rep.Different > 0 {
		b.WriteString(escapeMarkdown(tableHeading(rep)) + "\n\n")
		table := changeTable(rep, layout.Styler{})
		rule := []string{"---", "---:", "---:", "---:", "---:", "---"}
		for _, row := range slices.Concat([][]string{table.Heads, rule}, table.Rows) {
			b.WriteString("|")
			for i := range rule {
				cell := ""
				if i < len(row) {
					cell = escapeMarkdown(row[i])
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
	for _, l := range v.certainty() {
		b.WriteString(escapeMarkdown(prose.Breakable(l)) + "\n\n")
	}
	return strings.TrimSuffix(b.String(), "\n")
}

var markdownSpecial = regexp.MustCompile("[\\\\`*_<>|\\[\\]~&#]")

// escapeMarkdown escapes the characters that have a meaning in Markdown.
func escapeMarkdown(text string) string { return markdownSpecial.ReplaceAllString(text, `\$0`) }
