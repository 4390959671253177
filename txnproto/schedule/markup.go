package schedule

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/txnproto/schedule/notation"
)

// plainText is a schedule without typographic characters and markup.
type plainText struct {
	text   string
	origin []int // for each byte of text and for its end, the offset in the original
	// typeset is "LaTeX" or "HTML" if the text had such markup, so that its spaces align nothing.
	typeset string
	stamps  stampFacts // removed from text
	// tokens are the steps of an exercise, or in an ordinary schedule, the accesses of the form read(x,6).
	tokens   tokens
	exercise notation.Kind
}

// blanked returns t with a space for each character in the spans, so that columns stay.
func (t plainText) blanked(spans []span) plainText {
	blank := make([]bool, len(t.text))
	for _, s := range spans {
		for i := s.from; i < s.to; i++ {
			blank[i] = t.text[i] != '\n'
		}
	}
	out := plainText{typeset: t.typeset, stamps: t.stamps, tokens: slices.Clone(t.tokens), exercise: t.exercise}
	var text []byte
	moved := make([]int, len(t.text)+1) // a character of several bytes becomes one space
	for i, c := range []byte(t.text) {
		moved[i] = len(text)
		if blank[i] && !utf8.RuneStart(c) {
			continue
		}
		if blank[i] {
			c = ' '
		}
		text, out.origin = append(text, c), append(out.origin, t.origin[i])
	}
	out.text, out.origin = string(text), append(out.origin, t.origin[len(t.text)])
	moved[len(t.text)] = len(text)
	places := out.stamps.places()
	for i := range out.tokens {
		places = append(places, &out.tokens[i].span)
	}
	for _, at := range places {
		at.from, at.to = moved[at.from], moved[at.to]
	}
	return out
}

// code returns the text with spaces for its comments.
func (t plainText) code() string {
	var b strings.Builder
	for line := range strings.Lines(t.text) {
		code := beforeComment(strings.TrimSuffix(line, "\n"))
		b.WriteString(code + strings.Repeat(" ", len(strings.TrimSuffix(line, "\n"))-len(code)))
		if strings.HasSuffix(line, "\n") {
			b.WriteByte('\n')
		}
	}
	return b.String()
}

// locate returns the error for a part of t, at its place in the original text.
func (t plainText) locate(original string, at span, msg string) *SyntaxError {
	return errorAt(original, t.origin[at.from], t.origin[at.to], "%s", msg)
}

// rewrites maps the markup at the start of a text to plain notation.
type rewrites []struct {
	pattern func() *regexp.Regexp
	plain   string
}

// apply returns the plain form of the first n bytes of text. n is 0 if no pattern matches.
func (r rewrites) apply(text string) (plain string, n int) {
	for _, m := range r {
		if found := m.pattern().FindString(text); found != "" {
			return m.pattern().ReplaceAllString(found, m.plain), len(found)
		}
	}
	return "", 0
}

// htmlMarkup has the tags and entities that only style a text. Others, such as <del>, stay and are syntax errors.
var htmlMarkup = rewrites{
	{lazyregexp.New(`(?i)^<sub> *T?(\d+) *</sub>`), "$1"},
	{lazyregexp.New(`(?i)^<sub>`), "_"},
	{lazyregexp.New(`(?i)^</?(?:sub|b|i|u|em|strong|var|code|tt|span|font)` + htmlAttributes + `>`), ""},
	{lazyregexp.New(`(?i)^</?(?:p|div|pre|center)` + htmlAttributes + `>`), " "},
	{lazyregexp.New(`^&(?:nbsp|ensp|emsp|thinsp|hellip|rarr);`), " "},
	{lazyregexp.New(`^&(?:lt|lang);`), "<"},
	{lazyregexp.New(`^&(?:gt|rang);`), ">"},
}

const htmlAttributes = `(?: [a-z]+="[^"<>\n]*")*`

func htmlPiece(text string) (plain string, n int) {
	if text[0] != '<' && text[0] != '&' {
		return "", 0
	}
	return htmlMarkup.apply(text[:min(len(text), maxFiller)])
}

// latexMarkup has the commands of LaTeX. An unknown command stays, and is a syntax error.
var latexMarkup = rewrites{
	{lazyregexp.New(`^\\(?:\\|\r?\n|$)`), "\n"},
	{lazyregexp.New(`^\\(?:text|textbf|textit|texttt|mathrm|mathit|mathbf|mathtt|mathsf|mathcal|operatorname)\{~?([\w ()\[\],;:]*)\}`), "$1"},
	{lazyregexp.New(`^\\begin\{(?:tabular|array)\}\{[lcr| ]*\}`), "\n"},
	{lazyregexp.New(`^\\(?:begin|end)\{(?:tabular|array|align|aligned|equation|gather|displaymath)\*?\}`), "\n"},
	{lazyregexp.New(`^\\(?:[,;:! ]|(?:q?quad|[lc]?dots|to|rightarrow|hline)\b)`), " "},
	{lazyregexp.New(`^\\(?:[()\[\]]|left\b|right\b)`), ""},
	{lazyregexp.New(`^\\(?:vdots|downarrow)\b`), " "},
	{lazyregexp.New(`^\\(?:times|cdot)\b`), "*"},
	{lazyregexp.New(`^\\(?:leftarrow|gets|coloneqq)\b`), ":="},
	{lazyregexp.New(`^\\langle\b`), "<"},
	{lazyregexp.New(`^\\rangle\b`), ">"},
	{lazyregexp.New(`^\\([_{}])`), "$1"},
	{lazyregexp.New(`^_\{T_?(\d+)\}`), "_$1"},
	{lazyregexp.New(`^_\{(\w+)\}(?:\B|$)`), "_$1"},
}

// symbols maps Markdown, box drawing and mathematical symbols to plain notation of the same width.
var symbols = []struct{ text, plain string }{
	{"<br>", ";   "},
	{"<br/>", ";    "},
	{"<br />", ";     "},
	{"**", "  "},
	{"`", " "},
	{"│", "|"},
	{"─", "="},
	{"⋮", " "},
	{"↓", " "},
	{"<-", ":="},
	{"←", "="},
	{"≔", "="},
	{"×", "*"},
	{"·", "*"},
	{"∗", "*"},
	{"÷", "/"},
}

var fence = lazyregexp.New("^```+(?:[a-z]+\\r?(?m:$))?")

var namedRow = lazyregexp.New(`(?m)^[ $]*T_?\{?[0-9]`)

func withoutMarkup(original string) plainText {
	code := withoutComments(original)
	var p plainText
	latex := strings.ContainsAny(code, `$\`)
	if latex {
		p.typeset = "LaTeX"
	}
	table := strings.Contains(code, "{tabular}") || strings.Contains(code, "{array}") || strings.Contains(code, `\hline`)
	// Rows with names keep their blanks, so that the parser sees a table and refuses it.
	named := latex && !table && namedRow().MatchString(code)
	p.origin = make([]int, 0, len(original)+1)
	var out []byte
	for at := 0; at < len(original); {
		plain, n := htmlPiece(original[at:])
		if n > 0 {
			p.typeset = cmp.Or(p.typeset, "HTML")
		} else {
			plain, n = plainPiece(original[at:], latex, table)
		}
		for _, c := range []byte(plain) {
			if last := len(out) - 1; latex && !named && c == ' ' && (last < 0 || out[last] == ' ' || out[last] == '\n') {
				continue // blanks align nothing in LaTeX
			}
			out, p.origin = append(out, c), append(p.origin, at)
		}
		at += n
	}
	p.text, p.origin = string(out), append(p.origin, len(original))
	return p
}

// plainPiece returns the plain form of the first n bytes of text.
func plainPiece(text string, latex, table bool) (plain string, n int) {
	c, n := utf8.DecodeRuneInString(text)
	switch {
	case startsComment(text):
		line, _, _ := strings.Cut(text, "\n")
		return line, len(line)
	case c == '\\' || latex && c == '_':
		if plain, n := latexMarkup.apply(text); n > 0 {
			return plain, n
		}
	case strings.HasPrefix(text, "```"):
		return "", len(fence().FindString(text))
	case strings.ContainsRune("<*`←≔×·∗÷│─⋮↓", c):
		for _, s := range symbols {
			if strings.HasPrefix(text, s.text) {
				return s.plain, len(s.text)
			}
		}
	case c == '$':
		return "", n
	case c == '&' && table:
		return "|", n
	case c == '&' && latex && strings.HasPrefix(strings.TrimLeft(text[n:], " "), "="), latex && (c == '~' || c == '\t'):
		return " ", n
	case c >= '𝐀' && c <= '𝟿', c == 'ℎ': // mathematical letters and digits, as pasted from a PDF
		return input.Unstyled(c), n
	case c >= '！' && c <= '～': // full-width ASCII
		return string(c - '！' + '!'), n
	}
	return input.Plain(text[:n]), n
}

func startsComment(text string) bool {
	return text[0] == '#' || text[0] == '%' || strings.HasPrefix(text, "--") || strings.HasPrefix(text, "//")
}

// beforeComment returns a line without its comment.
func beforeComment(line string) string {
	for i := range len(line) {
		if startsComment(line[i:]) {
			return line[:i]
		}
	}
	return line
}

func withoutComments(text string) string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = beforeComment(line)
	}
	return strings.Join(lines, "\n")
}
