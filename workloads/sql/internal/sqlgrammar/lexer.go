package sqlgrammar

import (
	"encoding/hex"
	"strings"

	"interleave/workloads/sql/sqltext"
)

type kind uint8

const (
	end          kind = iota
	word              // in lower case
	symbol            // an operator or punctuation
	quotedName        // in backticks or square brackets
	doubleQuoted      // a string or an identifier
	text
	number
	blob // decoded from hexadecimal
	bits // the digits of b'101'
	variable
)

type token struct {
	kind kind
	at   int
	text string // without quotes and escapes
}

// is reports whether the token is a given keyword or symbol.
func (t token) is(text string) bool { return t.text == text && (t.kind == word || t.kind == symbol) }

var operators = []string{"<=>", "->>", "<=", ">=", "<>", "!=", "==", "<<", ">>", "||", "&&", ":=", "->", "@@"}

// lex returns the tokens of a statement. The last has the kind end.
func lex(source string, syntax sqltext.Syntax) []token {
	var all []token
	executable := false
	for at := 0; at < len(source); {
		t := syntax.Next(source[at:])
		size := len(t.Text)
		switch {
		case t.Unclosed, t.Executable() && executable != (t.Text == "*/"):
			panic(&Error{At: at})
		case t.Executable():
			executable = !executable
		case !t.Blank():
			var next token
			if next, size = scan(source[at:], t, syntax); size == 0 {
				panic(&Error{At: at})
			}
			next.at = at
			all = append(all, next)
		}
		at += size
	}
	if executable {
		panic(&Error{At: len(source)})
	}
	return append(all, token{at: len(source)})
}

// scan reads the first token of s. t is the first token that package sqltext finds in s, which may be only a
// prefix of the result. The size is 0 if the token is malformed.
func scan(s string, t sqltext.Token, syntax sqltext.Syntax) (_ token, size int) {
	rest := s[len(t.Text):]
	switch {
	case t.Kind == sqltext.Quoted:
		return unquote(t.Text, syntax), len(t.Text)
	case t.Text == ":" && rest != "" && syntax.Next(rest).Kind == sqltext.Word:
		name := s[:1+len(syntax.Next(rest).Text)]
		return token{kind: variable, text: name}, len(name)
	case strings.HasPrefix(t.Text, "0x") && syntax == sqltext.MySQL:
		return hexadecimal(strings.Repeat("0", len(t.Text)%2)+t.Text[2:], len(t.Text))
	case numberLength(s) >= len(t.Text):
		return token{kind: number, text: s[:numberLength(s)]}, numberLength(s)
	case t.Kind == sqltext.Word && isDigit(s[0]):
		return token{}, 0
	case t.Kind == sqltext.Word && len(t.Text) == 1 && strings.HasPrefix(rest, "'"):
		return prefixed(s[0]|0x20, syntax.Next(rest), syntax)
	case t.Kind == sqltext.Word:
		return token{kind: word, text: strings.ToLower(t.Text)}, len(t.Text)
	}
	for _, op := range operators {
		if strings.HasPrefix(s, op) {
			return token{kind: symbol, text: op}, len(op)
		}
	}
	return token{kind: symbol, text: t.Text}, len(t.Text)
}

// prefixed reads x'…', b'…' and n'…'.
func prefixed(prefix byte, quoted sqltext.Token, syntax sqltext.Syntax) (_ token, size int) {
	if quoted.Unclosed {
		return token{}, 0
	}
	t, size := unquote(quoted.Text, syntax), 1+len(quoted.Text)
	switch {
	case prefix == 'x':
		return hexadecimal(t.text, size)
	case prefix == 'b' && syntax == sqltext.MySQL:
		return token{kind: bits, text: t.text}, size
	case prefix == 'n' && syntax == sqltext.MySQL:
		return t, size
	}
	return token{}, 0
}

func hexadecimal(digits string, size int) (token, int) {
	data, err := hex.DecodeString(digits)
	if err != nil {
		return token{}, 0
	}
	return token{kind: blob, text: string(data)}, size
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// numberLength returns the length of the decimal number that s begins with, or 0.
func numberLength(s string) int {
	digits := func(at int) int {
		for at < len(s) && isDigit(s[at]) {
			at++
		}
		return at
	}
	n := digits(0)
	if n < len(s) && s[n] == '.' && (n > 0 || digits(1) > 1) {
		n = digits(n + 1)
	}
	if n > 0 && n+1 < len(s) && s[n]|0x20 == 'e' {
		exponent := n + 1
		if s[exponent] == '+' || s[exponent] == '-' {
			exponent++
		}
		if digits(exponent) > exponent {
			n = digits(exponent)
		}
	}
	return n
}

func unquote(quoted string, syntax sqltext.Syntax) token {
	mark, body := quoted[0], quoted[1:len(quoted)-1]
	t := token{kind: quotedName, text: body}
	switch mark {
	case '[':
		return t
	case '\'':
		t.kind = text
	case '"':
		t.kind = doubleQuoted
	}
	var b strings.Builder
	for i := 0; i < len(body); i++ {
		c := body[i]
		switch {
		case c == mark:
			i++
		case c == '\\' && syntax == sqltext.MySQL && mark != '`' && i+1 < len(body):
			i++
			c = body[i]
			if at := strings.IndexByte("0bnrtZ", c); at >= 0 {
				c = "\x00\b\n\r\t\x1a"[at]
			} else if c == '%' || c == '_' { // kept for LIKE
				b.WriteByte('\\')
			}
		}
		b.WriteByte(c)
	}
	t.text = b.String()
	return t
}
