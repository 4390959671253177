package ast

import (
	"errors"
	"strings"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/sqltext"
)

// ParsePostgres parses a statement with pgparser, a port of PostgreSQL's grammar.
func ParsePostgres(source string) (nodes.Node, *diag.Error) {
	for at, t := range sqltext.PostgreSQL.Tokens(source) {
		if t.Unclosed {
			return nil, &diag.Error{Code: diag.SyntaxError, Text: t.Problem(), At: at}
		}
		if t.Text[0] == '`' {
			return nil, diag.SyntaxErrorAt(source, at)
		}
	}
	text := quoteVariables(hoistNotNull(source))
	list, err := parser.Parse(text + " ") // the space distinguishes an error in the last word from one at the end of the input
	if e, ok := errors.AsType[*parser.ParseError](err); ok {
		return nil, diag.SyntaxErrorAt(source, tokenBefore(source, e.Position-(len(text)-len(source))))
	}
	switch {
	case err != nil:
		return nil, diag.Errorf(diag.SyntaxError, "%v", err)
	case list.Len() != 1:
		return nil, diag.Errorf(diag.SyntaxError, "want one statement")
	}
	if raw, ok := list.Items[0].(*nodes.RawStmt); ok {
		return raw.Stmt, nil
	}
	return list.Items[0], nil
}

// tokenBefore returns the start of the last token that starts before end. The parser reports where
// the offending token ends.
func tokenBefore(text string, end int) int {
	at := len(text)
	for lexer := parser.NewLexer(text); end <= len(text); {
		t := lexer.NextToken()
		if t.Type == 0 || lexer.Err != nil || t.Loc >= end {
			break
		}
		at = t.Loc
	}
	return at
}

// hoistNotNull rewrites a column's REFERENCES … NOT NULL as NOT NULL REFERENCES …, because the
// parser accepts only NOT DEFERRABLE and NOT VALID there.
func hoistNotNull(text string) string {
	start, not, depth := -1, -1, 0 // offsets of the REFERENCES clause, and of the previous token if it is NOT
	var b strings.Builder
	copied := 0
	var words []string
	var offsets []int
	for at, t := range sqltext.Tokens(text) {
		if t.Blank() {
			continue
		}
		word := strings.ToLower(t.Text)
		words, offsets = append(words, word), append(offsets, at)
		if words[0] != "create" && words[0] != "alter" {
			break
		}
		switch word {
		case "references":
			start, depth = at, 0
			if n := len(words) - 3; n > 0 && words[n] == "constraint" {
				start = offsets[n]
			}
		case "(":
			depth++
		case ")":
			depth--
		case ",", "constraint", "check":
			if depth <= 0 {
				start = -1
			}
		case "not":
			not = at
			continue
		case "null":
			if start >= 0 && not >= 0 && depth == 0 {
				end := at + len(word)
				clause := strings.TrimSuffix(text[start:not], " ")
				b.WriteString(text[copied:start] + text[not:end] + " " + clause)
				copied, start = end, -1
			}
		}
		not = -1
	}
	return b.String() + text[copied:]
}

// ParsesAsAlias reports whether inserting AS before the word at offset at removes the syntax error at that word.
// PostgreSQL accepts most keywords as column aliases without AS, but pgparser does not.
func ParsesAsAlias(text string, at, length int) bool {
	head := quoteVariables(text[:at] + "as " + text[at:min(at+length, len(text))])
	rest := text[min(at+length, len(text)):]
	_, err := parser.Parse(head + quoteVariables(rest) + " ")
	e, ok := errors.AsType[*parser.ParseError](err)
	return err == nil || ok && e.Position > len(head) && sqltext.OutlineOf(rest).Has("^ ,", "^ from")
}
