package sqltext

import "strings"

// Syntax is a set of lexical rules. Backticks enclose an identifier in all of them.
type Syntax uint8

// The syntaxes.
const (
	PostgreSQL Syntax = iota // nested comments, E'…' and $tag$…$tag$
	MySQL                    // backslash escapes, # comments and executable comments
	SQLite                   // identifiers in square brackets
)

// Detect returns MySQL if text appears to follow its rules, and otherwise PostgreSQL. It serves to
// divide a file into statements before a protocol is chosen. The parser then applies the protocol's
// rules, so a wrong guess causes a syntax error and never changes a value.
func Detect(text string) Syntax {
	if strings.Contains(text, `\'`) || strings.Contains(text, `\"`) {
		switch postgres, mysql := PostgreSQL.misquotes(text), MySQL.misquotes(text); {
		case mysql && !postgres:
			return PostgreSQL
		case postgres && !mysql:
			return MySQL
		}
	}
	if strings.ContainsAny(text, "`#!") && hasMySQLToken(text) {
		return MySQL
	}
	return PostgreSQL
}

func hasMySQLToken(text string) bool {
	for at := 0; at < len(text); {
		rest := text[at:]
		t := PostgreSQL.Next(rest)
		switch {
		case t.Text == `\` && len(rest) > 1 && inWord(rune(rest[1])): // a meta-command
			t.Text = firstLine(rest)
		case t.Kind == Word && (strings.EqualFold(t.Text, "stdin") || strings.EqualFold(t.Text, "pragma")):
			return false // what follows may be COPY data or SQLite's backticks, not MySQL
		case t.Text[0] == '`', t.Kind == Comment && executableDelimiter(rest) > 0:
			return true
		case t.Text == "#" && (at == 0 || text[at-1] == '\n' || !strings.HasPrefix(rest, "#>") && !strings.HasPrefix(rest, "#-")):
			return true
		}
		at += len(t.Text)
	}
	return false
}

// misquotes reports whether a quotation is unclosed or runs into a word, as in 'it\'s'.
func (x Syntax) misquotes(text string) bool {
	afterQuote := false
	for _, t := range x.Tokens(text) {
		if t.Kind == Word && strings.EqualFold(t.Text, "stdin") { // COPY data is not SQL
			return x != PostgreSQL
		}
		if t.Unclosed || afterQuote && t.Kind == Word {
			return true
		}
		afterQuote = t.Kind == Quoted
	}
	return false
}

// executableDelimiter returns the length of the /*!50503, /*M!100616 or */ that s begins with, or 0. These delimit
// an executable comment, which MySQL runs unless it requires a later version. No server runs version 999999, so
// that counts as an ordinary comment.
func executableDelimiter(s string) int {
	if strings.HasPrefix(s, "*/") && !strings.HasPrefix(s, "*/*") {
		return 2
	}
	rest, ok := strings.CutPrefix(s, "/*!")
	if !ok {
		rest, ok = strings.CutPrefix(s, "/*M!")
	}
	if !ok || strings.HasPrefix(rest, "999999") {
		return 0
	}
	digits := len(rest) - len(strings.TrimLeft(rest, "0123456789"))
	if digits < 5 { // not a version
		digits = 0
	}
	return len(s) - len(rest) + min(digits, 6)
}

// OtherSyntax is part of the refusal of a statement that only another dialect's grammar accepts.
const OtherSyntax = " syntax (for protocol "

// Executable reports whether the token opens or closes an executable comment.
func (t Token) Executable() bool { return t.Kind == Symbol && executableDelimiter(t.Text) > 0 }
