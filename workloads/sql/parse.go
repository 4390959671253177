package sql

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/pgplex/pgparser/nodes"
	"github.com/pgplex/pgparser/parser"

	"interleave/internal/sqltext"
)

// Parsing is PostgreSQL's own grammar, by pgparser. Its trees do not say where in the text their
// parts stand; messages find the word that they are about by looking for it (Source.find).

// Source is the text of a statement, or of several.
type Source struct {
	Text string
	Line int // of the file that it begins in, from 1; 0: of none
}

// Place returns line and column, from 1, of a place in the text.
func (s *Source) place(at int) (line, column int) {
	before := s.Text[:min(max(at, 0), len(s.Text))]
	return max(s.Line, 1) + strings.Count(before, "\n"), at - strings.LastIndexByte(before, '\n')
}

// find returns where a word stands in the text, and -1 where it does not.
func (s *Source) find(word string) int {
	lexer := parser.NewLexer(s.Text)
	for {
		t := lexer.NextToken()
		switch {
		case t.Type == 0 || lexer.Err != nil:
			return strings.Index(strings.ToLower(s.Text), strings.ToLower(word))
		}
		end := min(t.Loc+len(word), len(s.Text))
		if t.Str == word || strings.EqualFold(s.Text[t.Loc:end], word) && (end == len(s.Text) || !isWord(s.Text[end]) || !isWord(word[0])) {
			return t.Loc
		}
	}
}

// fail ends the preparation of a statement over a word of it.
func (s *Source) fail(c Code, word, format string, args ...any) {
	e := errorf(c, format, args...)
	if word != "" {
		e.At = s.find(word)
	}
	panic(e)
}

// beyond ends it over something that is not understood here.
func (s *Source) beyond(word, what string) {
	s.fail(NotSupported, word, "%s", refusal(-1, what).Text)
}

// variables puts the variables of a script, :name, between quotes, so that they are names of
// columns to the grammar: ":name".
func variables(text string) string {
	return Fill(text, func(name string) string { return `":` + name + `"` })
}

// Fill puts something else in the place of each variable of a statement, :name. What stands in
// texts, comments and casts (::) is none.
func Fill(text string, value func(name string) string) string {
	if !strings.Contains(text, ":") {
		return text
	}
	var b strings.Builder
	for i := 0; i < len(text); {
		t := sqltext.Next(text[i:])
		n := len(t.Text)
		if t.Text == ":" {
			for i+n < len(text) && isWord(text[i+n]) {
				n++
			}
			if n > 1 {
				b.WriteString(value(text[i+1 : i+n]))
				i += n
				continue
			}
		}
		b.WriteString(text[i : i+n])
		i += n
	}
	return b.String()
}

func isWord(c byte) bool {
	return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= 0x80
}

// Skipped is how long the quoted text, name or comment is that s begins with; 0: with none.
func Skipped(s string) int {
	switch t := sqltext.Next(s); {
	case strings.HasPrefix(s, "--"):
		return min(len(t.Text)+1, len(s)) // with its newline
	case t.Kind == sqltext.Comment, t.Kind == sqltext.Quoted && !isWord(s[0]):
		return len(t.Text)
	default:
		return 0
	}
}

// Split divides a text at the semicolons that end its statements. An unclosed comment or quotation
// becomes part of the last statement, which Prepare refuses.
func Split(t Source) []Source {
	var parts []Source
	all, _ := sqltext.Split(t.Text, t.Line, nil)
	for _, s := range all {
		parts = append(parts, Source(s))
	}
	return parts
}

// sayings are what MySQL and SQLite say in other words than PostgreSQL. The new words are as long
// as the old ones, so that places in the text stay.
var sayings = []struct {
	said *regexp.Regexp
	mode string // see Statement.Mode
	here string // "": nothing
}{
	{regexp.MustCompile(`(?i)^begin\s+(deferred|immediate|exclusive|concurrent)\b`), "", "begin"},
	{regexp.MustCompile(`(?i)\block\s+in\s+share\s+mode\s*$`), "share", "for share"},
	{regexp.MustCompile(`(?i)\bwith\s+consistent\s+snapshot\s*$`), "snapshot", ""},
	{regexp.MustCompile(`(?i)^set\s+session\s+transaction\b`), "session", "set transaction"},
	{regexp.MustCompile(`(?i)^pragma\s+busy_timeout\b`), "", "set lock_timeout"},
}

// translate returns the statement in PostgreSQL's words, and which others it has said.
func translate(text string) (here, mode string) {
	if word, _, _ := strings.Cut(text, " "); strings.EqualFold(word, "insert") && strings.HasSuffix(text, ")") {
		return text, "" // most of a large schema, on which the patterns are slow
	}
	for _, w := range sayings {
		at := w.said.FindStringSubmatchIndex(text)
		if at == nil {
			continue
		}
		if mode = w.mode; len(at) > 2 {
			mode = strings.ToLower(text[at[2]:at[3]])
		}
		return text[:at[0]] + w.here + strings.Repeat(" ", at[1]-at[0]-len(w.here)) + text[at[1]:], mode
	}
	return text, ""
}

// parse returns the tree of the statement.
func (s *Source) parse(st *Statement) nodes.Node {
	s.Text = sqltext.Plain(s.Text)
	if err := sqltext.CheckSize(s.Text); err != nil {
		raise(LimitExceeded, "%v", err)
	}
	for at, t := range sqltext.Tokens(s.Text) {
		if t.Text == "`" {
			panic(refusal(at, "an identifier in backticks"))
		}
		if t.Unclosed {
			panic(&Error{SyntaxError, t.Problem(), at})
		}
	}
	here, mode := translate(s.Text)
	st.Mode = mode
	text := variables(hoistNotNull(here))
	list, err := parser.Parse(text + " ") // so that the end of the last word is not that of the text
	var at *parser.ParseError
	switch {
	case errors.As(err, &at):
		// It says where the word ends that is wrong.
		place, word := s.wordBefore(at.Position - (len(text) - len(s.Text)))
		e := errorf(SyntaxError, "syntax error at or near %q", word)
		if word == "" {
			e = errorf(SyntaxError, "syntax error at end of input")
		}
		e.At = place
		panic(e)
	case err != nil:
		panic(errorf(SyntaxError, "%v", err))
	case list.Len() != 1:
		panic(errorf(SyntaxError, "want one statement"))
	}
	if raw, ok := list.Items[0].(*nodes.RawStmt); ok {
		return raw.Stmt
	}
	return list.Items[0]
}

// wordBefore returns the last word that ends at or before a place, and where it begins.
func (s *Source) wordBefore(end int) (int, string) {
	lexer := parser.NewLexer(s.Text)
	at := len(s.Text)
	for {
		t := lexer.NextToken()
		if t.Type == 0 || lexer.Err != nil || t.Loc >= end {
			break
		}
		at = t.Loc
	}
	if end > len(s.Text) {
		return len(s.Text), ""
	}
	word := s.Text[at:]
	if n := strings.IndexAny(word, " \t\r\n;"); n > 0 {
		word = word[:n]
	}
	return at, word
}

// Explain adds to an error of the statement where in the file that is.
func (s *Source) Explain(file string, err *Error) error {
	if err.At < 0 {
		line, _ := s.place(0)
		return fmt.Errorf("%s:%d: %s: %w", file, line, sqltext.Excerpt(s.Text), err)
	}
	line, column := s.place(err.At)
	return fmt.Errorf("%s:%d:%d: %w", file, line, column, err)
}
