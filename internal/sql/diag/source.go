package diag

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
func Position(s *Source, at int) (line, column int) {
	before := s.Text[:min(max(at, 0), len(s.Text))]
	return max(s.Line, 1) + strings.Count(before, "\n"), at - strings.LastIndexByte(before, '\n')
}

// Explain adds to an error of the statement where in the file that is.
func (s *Source) Explain(file string, err *Error) error {
	if err.At < 0 {
		line, _ := Position(s, 0)
		return fmt.Errorf("%s:%d: %s: %w", file, line, sqltext.Excerpt(s.Text), err)
	}
	line, column := Position(s, err.At)
	return fmt.Errorf("%s:%d:%d: %w", file, line, column, err)
}

// Find returns where a word stands in the text, and -1 where it does not.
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

func IsWordByte(c byte) bool {
	return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= 0x80
}
