package sqlshape

import (
	"slices"
	"strings"

	"interleave/workloads/sql/sqltext"
)

// quoteVariables turns :name into the identifier ":name", which the grammar accepts.
func quoteVariables(text string) string {
	var b strings.Builder
	from := 0
	for at, t := range sqltext.Tokens(text) {
		if t.Text != ":" || at+1 == len(text) {
			continue
		}
		if name := sqltext.Next(text[at+1:]); name.Kind == sqltext.Word {
			b.WriteString(text[from:at] + `":` + name.Text + `"`)
			from = at + 1 + len(name.Text)
		}
	}
	return b.String() + text[from:]
}

// Identifier returns name as SQL, quoted only if necessary.
func Identifier(name string) string {
	query := "select " + name + " from " + name
	if s := Parse(query); parsePostgres(query) != nil && s.Table == name && slices.Equal(s.Outputs, []string{name}) {
		return name
	}
	return `"` + strings.ReplaceAll(name, `"`, `""`) + `"`
}

// clauseKeywords are reserved words that start a clause.
var clauseKeywords = []string{"from", "where", "group", "having", "order", "limit", "offset", "fetch", "for", "returning"}

// Clause returns the offsets of a top-level clause, including its keyword, or two zeros. It works
// on tokens because the parse tree has no positions.
func Clause(text, keyword string) (start, end int) {
	depth, previous := 0, ""
	for at, t := range sqltext.Tokens(text) {
		if t.Blank() {
			continue
		}
		word := strings.ToLower(t.Text)
		switch {
		case word == "(":
			depth++
		case word == ")":
			depth--
		case depth > 0, previous == ":", previous == ".", previous == "as", previous == "distinct":
			// not a clause: :limit, t.order, AS from, IS DISTINCT FROM
		case start == 0 && word == keyword:
			start = at
		case start > 0 && slices.Contains(clauseKeywords, word):
			return start, end
		}
		if previous = word; start > 0 {
			end = at + len(t.Text)
		}
	}
	return start, end
}
