package diag

import (
	"fmt"
	"strings"

	"interleave/workloads/sql/sqltext"
)

// Source is the text of one or more statements.
type Source struct {
	Text string
	Line int // the line of the file on which the text begins, from 1, or 0 if there is no file
}

// Position converts an offset in the text to a line and a column, both from 1.
func Position(s *Source, at int) (line, column int) {
	before := s.Text[:min(max(at, 0), len(s.Text))]
	return max(s.Line, 1) + strings.Count(before, "\n"), at - strings.LastIndexByte(before, '\n')
}

// Explain prefixes an error with its position in the file.
func (s *Source) Explain(file string, err *Error) error {
	if err.At < 0 {
		line, _ := Position(s, 0)
		return fmt.Errorf("%s:%d: %s: %w", file, line, sqltext.Excerpt(s.Text), err)
	}
	line, column := Position(s, err.At)
	return fmt.Errorf("%s:%d:%d: %w", file, line, column, err)
}

// Find returns the offset of a word in the text, or -1. Syntax trees have no positions, so an error's position is
// found by searching for the word that it concerns.
func Find(text, word string) int {
	for at, t := range sqltext.Tokens(text) {
		end := min(at+len(word), len(text))
		switch {
		case t.Blank():
		case t.Kind == sqltext.Quoted && len(t.Text) > 2 && strings.EqualFold(t.Text[1:len(t.Text)-1], word),
			strings.EqualFold(text[at:end], word) && (end == len(text) || word == "" || !IsWordByte(text[end]) || !IsWordByte(word[0])):
			return at
		}
	}
	return strings.Index(strings.ToLower(text), strings.ToLower(word))
}

// WordAt returns the token at an offset in lower case, or "".
func WordAt(text string, at int) string {
	if at < 0 || at >= len(text) {
		return ""
	}
	return strings.ToLower(sqltext.Next(text[at:]).Text)
}

// IsWordByte reports whether c can be part of an unquoted identifier.
func IsWordByte(c byte) bool {
	return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= 0x80
}
