package sqltext

import (
	"fmt"
	"regexp"
	"strings"
)

// Statement is a statement without its leading comments and its semicolon, or a psql meta-command.
// The text of COPY … FROM stdin continues with the semicolon and the data. A section between MySQL's
// DELIMITER commands counts as one statement; see Expand.
type Statement struct {
	Text string
	Line int
}

var (
	copyIn = regexp.MustCompile(`(?is)^copy\b.*\bfrom\s+stdin\b`)
	gset   = regexp.MustCompile(`^\\gset\b[ \t]*[\pL\w]*`)
)

// Split divides text, which starts on the given line, into statements. A statement ends at a
// semicolon, after \gset, or before a line for which the optional function starts reports true.
//
// The error reports an unclosed comment, quotation or COPY and begins with its line number. The
// last statement then contains the rest of the text.
func Split(text string, line int, starts func(line string) bool) ([]Statement, error) {
	var all []Statement
	syntax := Detect(text)
	for text != "" {
		t := syntax.Next(text)
		next := len(t.Text)
		if !t.Blank() || t.Unclosed {
			var end int
			var problem string
			if end, next, problem = syntax.statementEnd(text, starts); problem != "" {
				return append(all, Statement{text, line}), fmt.Errorf("%d: %s", line+strings.Count(text[:end], "\n"), problem)
			}
			if end > 0 {
				all = append(all, Statement{strings.TrimSpace(text[:end]), line})
			}
		}
		line += strings.Count(text[:next], "\n")
		text = text[next:]
	}
	return all, nil
}

// statementEnd returns the end of the first statement and the offset after its terminator. If the statement is
// malformed, problem describes the error and end is its offset.
func (x Syntax) statementEnd(text string, starts func(string) bool) (end, next int, problem string) {
	if text[0] == '\\' {
		end = len(firstLine(text))
		return end, end, ""
	}
	if IsDelimited(text) {
		_, end = delimited(text, starts)
		return end, end, ""
	}
	lineStart := false
	var body blocks
	_, routine := RoutineOf(text)
	for at, t := range x.Tokens(text) {
		if routine && !t.Blank() {
			body.add(t, text[at+len(t.Text):])
		}
		switch {
		case t.Unclosed:
			return at, 0, t.Problem()
		case body.depth > 0:
		case t.Text == ";" && copyIn.MatchString(text[:at]):
			end = at
			for line := range strings.Lines(text[at:]) {
				if end += len(line); strings.TrimSpace(line) == `\.` {
					return end, end, ""
				}
			}
			return 0, 0, `COPY data not closed: want a line with \. after the last row`
		case t.Text == ";" || t.Text == "；":
			return at, at + len(t.Text), ""
		case t.Text == `\` && gset.MatchString(text[at:]):
			end = at + len(gset.FindString(text[at:]))
			return end, end, ""
		case lineStart && !t.Blank() && starts != nil && starts(firstLine(text[at:])):
			return at, at, ""
		}
		lineStart = t.Text == "\n" || lineStart && t.Blank()
	}
	if body.depth > 0 {
		return 0, 0, "the body of a trigger or function is not closed: want an END for each BEGIN, after a semicolon"
	}
	return len(text), len(text), ""
}

// Cut is strings.Cut for a separator that stands outside comments and quotations.
func Cut(text, separator string) (before, after string, found bool) {
	for at := range Tokens(text) {
		if after, found = strings.CutPrefix(text[at:], separator); found {
			return text[:at], after, true
		}
	}
	return text, "", false
}

// EndsInComment reports whether text ends inside a block comment.
func EndsInComment(text string) bool {
	if !strings.Contains(text, "/*") {
		return false
	}
	all, err := Split(text, 1, nil) // Split skips COPY data, which is not SQL
	if err == nil {
		return false
	}
	for _, t := range Tokens(all[len(all)-1].Text) {
		if t.Unclosed {
			return t.Kind == Comment
		}
	}
	return false
}
