package ast

import (
	"strings"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/sqltext"
)

// quoteVariables rewrites each script variable :name as the quoted identifier ":name", which the grammar
// parses as a column.
func quoteVariables(text string) string {
	return Fill(text, func(name string) string { return `":` + name + `"` })
}

// Fill replaces each variable :name in a statement with setting(name). It leaves strings, comments and casts (::)
// unchanged.
func Fill(text string, setting func(name string) string) string {
	if !strings.Contains(text, ":") {
		return text
	}
	var b strings.Builder
	syntax := sqltext.Detect(text)
	for i := 0; i < len(text); {
		t := syntax.Next(text[i:])
		n := len(t.Text)
		if t.Text == ":" {
			for i+n < len(text) && diag.IsWordByte(text[i+n]) {
				n++
			}
			if n > 1 {
				b.WriteString(setting(text[i+1 : i+n]))
				i += n
				continue
			}
		}
		b.WriteString(text[i : i+n])
		i += n
	}
	return b.String()
}

// Split divides a text at the semicolons that end its statements. An unclosed comment or quotation
// becomes part of the last statement, which Prepare refuses.
func Split(t diag.Source) []diag.Source {
	var parts []diag.Source
	all, _ := sqltext.Split(t.Text, t.Line, nil)
	for _, s := range sqltext.Expand(all) {
		parts = append(parts, diag.Source(s))
	}
	return parts
}
