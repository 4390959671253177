package sqltext

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/input"
)

// Plain replaces typographic quotes, minus signs and spaces with their ASCII forms. Comments and
// the contents of literals and quoted identifiers do not change.
func Plain(text string) string {
	if !strings.ContainsFunc(text, func(c rune) bool { return plainRune(c) != c }) {
		return text
	}
	var b strings.Builder
	for _, t := range Tokens(text) {
		c, _ := utf8.DecodeRuneInString(t.Text)
		p := plainRune(c)
		if p == '-' && strings.HasSuffix(b.String(), "-") {
			b.WriteByte(' ') // two minus signs must not become a comment
		}
		switch {
		case p == c:
			b.WriteString(t.Text)
		case t.Kind == Quoted:
			_, plain := typographic(t.Text)
			b.WriteString(plain)
		case p >= 0:
			b.WriteRune(p)
		}
	}
	return b.String()
}

func plainRune(c rune) rune {
	switch {
	case c < utf8.RuneSelf:
		return c
	case c == '：':
		return ':'
	case c == '；':
		return ';'
	default:
		return input.PlainRune(c)
	}
}

// typographic reads a quotation that opens with a typographic quote, and also returns it in ASCII
// quotes. A mark between two letters is an apostrophe, as in ‘O’Neil’.
func typographic(s string) (t Token, plain string) {
	open, at := utf8.DecodeRuneInString(s)
	mark := plainRune(open)
	out := []byte{byte(mark)}
	for at < len(s) {
		c, size := utf8.DecodeRuneInString(s[at:])
		end := at + size
		next, nextSize := utf8.DecodeRuneInString(s[end:])
		switch {
		case plainRune(c) != mark || betweenLetters(s[:at], s[end:]):
			if out = append(out, s[at:end]...); c == mark {
				out = append(out, byte(mark))
			}
		case plainRune(next) == mark:
			out, end = append(out, byte(mark), byte(mark)), end+nextSize
		default:
			return Token{Kind: Quoted, Text: s[:end]}, string(append(out, byte(mark)))
		}
		at = end
	}
	return Token{Quoted, s, true}, string(out)
}

func betweenLetters(before, after string) bool {
	a, _ := utf8.DecodeLastRuneInString(before)
	b, _ := utf8.DecodeRuneInString(after)
	return unicode.IsLetter(a) && unicode.IsLetter(b)
}

// Excerpt returns the start of a statement as one printable line, for error messages.
func Excerpt(s string) string {
	short := fmt.Sprintf("%.60s", firstLine(s))
	if len(short) < len(s) {
		short += " …"
	}
	return input.Printable(strings.ReplaceAll(short, "\t", " "))
}
