package webschedule

import (
	"errors"
	"fmt"
	"strings"
	"unicode/utf16"

	"interleave/cmd/internal/webtext"
	"interleave/course/repcrec"
	"interleave/txnproto/schedule"
)

// Span is a part of the editor's text. Its offsets count UTF-16 code units, as JavaScript does.
type Span struct {
	From int `json:"from"`
	To   int `json:"to"`
}

// spanOf converts the bytes from to to of a text, without trailing white space or the end of a LaTeX formula. It
// returns nil if nothing remains.
func spanOf(text string, from, to int) *Span {
	part := strings.TrimRight(text[from:max(from, to)], " \t\r\n$")
	if part == "" {
		return nil
	}
	start := codeUnits(text[:from])
	return &Span{From: start, To: start + codeUnits(part)}
}

func codeUnits(text string) (n int) {
	for _, r := range text {
		n += utf16.RuneLen(r)
	}
	return n
}

// lineBounds returns the bytes of a line, which is counted from 1. They are empty if the text has no such line.
func lineBounds(text string, number int) (from, to int) {
	for line := range strings.Lines(text) {
		if number--; number == 0 {
			return from, from + len(line)
		}
		from += len(line)
	}
	return from, from
}

// finder locates the statements of a text, which must be requested in the order in which they are written.
type finder struct {
	text string
	at   int // the end of the last statement
}

// find returns the place of a statement that begins on a line. If the parser has normalized its characters, that
// place is the whole line.
func (f *finder) find(line int, statement string) *Span {
	from, to := lineBounds(f.text, line)
	start := max(from, f.at)
	offset := strings.Index(f.text[start:], statement)
	if offset < 0 || start+offset >= to {
		return spanOf(f.text, from, to)
	}
	f.at = start + offset + len(statement)
	return spanOf(f.text, start+offset, f.at)
}

// Problem is the reason why a request has no result. Span is set if it has a place in the text.
type Problem struct {
	Message string `json:"message"`
	Span    *Span  `json:"span,omitempty"`
}

// Error returns the message.
func (p *Problem) Error() string { return p.Message }

func problemOf(text string, err error) *Problem {
	if e, ok := errors.AsType[*schedule.SyntaxError](err); ok {
		from, to := lineBounds(text, e.Line)
		line := []rune(text[from:to])
		from += len(string(line[:min(e.Col-1, len(line))]))
		return &Problem{fmt.Sprintf("Line %d, column %d: %s", e.Line, e.Col, e.Msg), spanOf(text, from, min(from+len(e.Token), len(text)))}
	}
	if e, ok := errors.AsType[*repcrec.LineError](err); ok {
		from, to := lineBounds(text, e.Line)
		return &Problem{e.Error(), spanOf(text, from, to)}
	}
	return &Problem{Message: webtext.Error(err)}
}
