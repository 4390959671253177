package sql

import (
	"fmt"
	"strings"

	"interleave/internal/sql/sqltext"
)

// Syntax trees have no positions, so a message finds the word that it is about (Source.find).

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
func find(text, word string) int {
	for at, t := range sqltext.Tokens(text) {
		end := min(at+len(word), len(text))
		switch {
		case t.Blank():
		case t.Kind == sqltext.Quoted && len(t.Text) > 2 && strings.EqualFold(t.Text[1:len(t.Text)-1], word),
			strings.EqualFold(text[at:end], word) && (end == len(text) || word == "" || !isWord(text[end]) || !isWord(word[0])):
			return at
		}
	}
	return strings.Index(strings.ToLower(text), strings.ToLower(word))
}

// find returns the offset of a word in the statement, or -1.
func (c *reporter) find(word string) int { return find(c.Text, word) }

// wordAt returns the token at an offset of the statement in lower case, or "".
func (c *reporter) wordAt(at int) string { return wordAt(c.Text, at) }

// fail raises an error that points at a word of the statement.
func (c *reporter) fail(code Code, word, format string, args ...any) {
	e := errorf(code, format, args...)
	if word != "" {
		e.At = c.find(word)
	}
	panic(e)
}

// beyond ends it over something that is not understood here.
func (c *reporter) beyond(word, what string) {
	c.fail(NotSupported, word, "%s", refusal(-1, what).Text)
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
	syntax := sqltext.Detect(text)
	for i := 0; i < len(text); {
		t := syntax.Next(text[i:])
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
	for _, s := range sqltext.Expand(all) {
		parts = append(parts, Source(s))
	}
	return parts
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
