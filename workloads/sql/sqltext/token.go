// Package sqltext handles SQL as text, before it is parsed: tokens, statement boundaries and size limits. Scripts,
// schemas and session scripts share it, so they agree on where comments and literals end. A Syntax selects the
// lexical rules. Every Syntax also accepts typographic quotes, minus signs and spaces.
package sqltext

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/input"
)

// Kind classifies a token.
type Kind uint8

// The kinds of tokens.
const (
	Symbol Kind = iota // one character, ::, or a delimiter of an executable comment
	Space              // one character
	Word               // a keyword, an identifier or digits
	Comment
	Quoted // a string literal or a quoted identifier
)

// Token is a piece of SQL text.
type Token struct {
	Kind     Kind
	Text     string
	Unclosed bool // the input ends inside this comment or quotation
}

// Blank reports whether the parser ignores the token.
func (t Token) Blank() bool { return t.Kind == Space || t.Kind == Comment }

// Next is PostgreSQL.Next.
func Next(s string) Token { return PostgreSQL.Next(s) }

// Next returns the first token of s. REQUIRES: s is not empty.
func (x Syntax) Next(s string) Token {
	c, size := utf8.DecodeRuneInString(s)
	switch p := plainRune(c); {
	case p < 0 || unicode.IsSpace(p):
		return Token{Kind: Space, Text: s[:size]}
	case c == '\'' || c == '"' || c == '`':
		return quoted(s, 0, x == MySQL && c != '`')
	case p == '\'' || p == '"':
		t, _ := typographic(s)
		return t
	case x == PostgreSQL && (c == 'E' || c == 'e') && strings.HasPrefix(s[1:], "'"):
		return quoted(s, 1, true)
	case strings.HasPrefix(s, "--"), x == MySQL && c == '#':
		return Token{Kind: Comment, Text: firstLine(s)}
	case x == MySQL && executableDelimiter(s) > 0:
		size = executableDelimiter(s)
	case strings.HasPrefix(s, "/*"):
		return blockComment(s, x == PostgreSQL)
	case strings.HasPrefix(s, "::"):
		size = 2
	case x == PostgreSQL && c == '$':
		return dollarQuoted(s)
	case x == SQLite && c == '[':
		_, rest, closed := strings.Cut(s, "]")
		return Token{Quoted, s[:len(s)-len(rest)], !closed}
	case inWord(c):
		return word(s)
	}
	return Token{Kind: Symbol, Text: s[:size]}
}

// Tokens yields the tokens of text, in the syntax that Detect finds.
func Tokens(text string) iter.Seq2[int, Token] { return Detect(text).Tokens(text) }

// Tokens yields the tokens of text with their byte offsets.
func (x Syntax) Tokens(text string) iter.Seq2[int, Token] {
	return func(yield func(int, Token) bool) {
		for at := 0; at < len(text); {
			t := x.Next(text[at:])
			if !yield(at, t) {
				return
			}
			at += len(t.Text)
		}
	}
}

func firstLine(s string) string {
	line, _, _ := strings.Cut(s, "\n")
	return line
}

func inWord(c rune) bool {
	if c >= utf8.RuneSelf {
		return plainRune(c) == c && !unicode.IsSpace(c)
	}
	return c == '_' || c >= '0' && c <= '9' || c|0x20 >= 'a' && c|0x20 <= 'z'
}

func word(s string) Token {
	for i, c := range s {
		if !inWord(c) && c != '$' && (c != '’' || !betweenLetters(s[:i], s[i+len("’"):])) {
			return Token{Kind: Word, Text: s[:i]}
		}
	}
	return Token{Kind: Word, Text: s}
}

// quoted reads the quotation that opens at s[open].
func quoted(s string, open int, backslashEscapes bool) Token {
	for i := open + 1; i < len(s); i++ {
		switch {
		case s[i] == '\\' && backslashEscapes, s[i] == s[open] && i+1 < len(s) && s[i+1] == s[open]:
			i++
		case s[i] == s[open]:
			return Token{Kind: Quoted, Text: s[:i+1]}
		}
	}
	return Token{Quoted, s, true}
}

func blockComment(s string, nests bool) Token {
	for i, depth := 0, 0; i+1 < len(s); i++ {
		switch s[i : i+2] {
		case "/*":
			if nests || depth == 0 {
				depth++
				i++
			}
		case "*/":
			i++
			if depth--; depth == 0 {
				return Token{Kind: Comment, Text: s[:i+1]}
			}
		}
	}
	return Token{Comment, s, true}
}

func dollarQuoted(s string) Token {
	body, ok := strings.CutPrefix(strings.TrimLeftFunc(s[1:], inWord), "$")
	if !ok || s[1] >= '0' && s[1] <= '9' {
		return Token{Kind: Symbol, Text: "$"}
	}
	_, rest, closed := strings.Cut(body, s[:len(s)-len(body)])
	return Token{Quoted, s[:len(s)-len(rest)], !closed}
}

// Problem describes an unclosed token.
func (t Token) Problem() string {
	c, _ := utf8.DecodeRuneInString(t.Text)
	switch {
	case t.Kind == Comment && strings.Contains(t.Text, "*/"):
		return "comment not closed: comments nest, so want a */ for each /*"
	case t.Kind == Comment:
		return "comment not closed: want */"
	case c == '$':
		return "dollar-quoted string not closed: want " + input.Printable(t.Text[:strings.IndexByte(t.Text[1:], '$')+2])
	case c == '`':
		return "quoted identifier not closed: want `"
	case c == '[':
		return "quoted identifier not closed: want ]"
	case plainRune(c) == '"':
		return `quoted identifier not closed: want "`
	default:
		return "string not closed: want '"
	}
}
