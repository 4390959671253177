package sessions

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/input"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// parseSpecification reads the format of PostgreSQL's isolation tester.
func (s *Script) parseSpecification(text string) error {
	r := &reader{text: text, line: 1}
	for {
		word := r.word()
		line := r.line
		var err error
		switch word {
		case "":
			if r.at < len(r.text) {
				return fmt.Errorf("%s:%d: \"%s\": want setup, teardown, session, step or permutation", s.File, r.line, sqltext.Excerpt(r.text[r.at:]))
			}
			return nil
		case "setup":
			var block []sql.Source
			block, err = r.block()
			if err != nil {
				break
			}
			if n := len(s.Sessions); n > 0 {
				s.Sessions[n-1].Setup = append(s.Sessions[n-1].Setup, block...)
			} else {
				s.Setup = append(s.Setup, block...)
			}
		case "teardown": // ignored, because each interleaving has a new database
			_, err = r.block()
		case "session":
			s.Sessions = append(s.Sessions, Session{Name: r.word()})
		case "step":
			step := Step{Name: r.word(), Session: len(s.Sessions) - 1}
			if step.Session < 0 {
				err = errors.New("step outside a session: want a session line first")
				break
			}
			step.Text, err = r.block()
			s.Steps = append(s.Steps, step)
		case "permutation":
			err = s.permutation(r)
		default:
			err = fmt.Errorf("%q: want setup, teardown, session, step or permutation", word)
		}
		if err = cmp.Or(err, s.checkSize()); err != nil {
			return fmt.Errorf("%s:%d: %w", s.File, line, err)
		}
	}
}

// permutation reads the names of steps, up to the next keyword. It ignores the markers in parentheses
// that tell the isolation tester when to report a step as complete, because a simulated run is deterministic.
func (s *Script) permutation(r *reader) error {
	var order []int
	for {
		before := *r
		name := r.word()
		if name == "" || name == "permutation" && !before.quoted() {
			*r = before
			break
		}
		at := slices.IndexFunc(s.Steps, func(x Step) bool { return x.Name == name })
		if at < 0 {
			return fmt.Errorf("permutation: unknown step %q", name)
		}
		order = append(order, at)
		r.skipMarker()
	}
	s.Orders = append(s.Orders, order)
	return nil
}

// reader reads words and blocks of a specification.
type reader struct {
	text     string
	at, line int
}

func (r *reader) skip() {
	for r.at < len(r.text) {
		switch c, size := utf8.DecodeRuneInString(r.text[r.at:]); {
		case c == '#':
			for r.at < len(r.text) && r.text[r.at] != '\n' {
				r.at++
			}
		case c == '\n':
			r.line++
			r.at++
		case unicode.IsSpace(c):
			r.at += size
		default:
			return
		}
	}
}

func (r *reader) quoted() bool {
	r.skip()
	c, _ := utf8.DecodeRuneInString(r.text[r.at:])
	return input.PlainRune(c) == '"'
}

// word reads a name, with or without quotation marks. It returns "" if there is none.
func (r *reader) word() string {
	if r.quoted() {
		t := sqltext.Next(r.text[r.at:])
		if t.Unclosed {
			return ""
		}
		r.at += len(t.Text)
		return input.Printable(strings.Trim(sqltext.Plain(t.Text), `"`))
	}
	from := r.at
	r.at = len(r.text) - len(strings.TrimLeftFunc(r.text[from:], func(c rune) bool {
		return c == '_' || c == '-' || unicode.In(c, unicode.L, unicode.M, unicode.N)
	}))
	return r.text[from:r.at]
}

// skipMarker skips a marker in parentheses, if there is one.
func (r *reader) skipMarker() {
	r.skip()
	if r.at < len(r.text) && r.text[r.at] == '(' {
		if end := strings.IndexByte(r.text[r.at:], ')'); end >= 0 {
			r.at += end + 1
		}
	}
}

// block reads the statements between { and }.
func (r *reader) block() ([]sql.Source, error) {
	r.skip()
	if r.at == len(r.text) || r.text[r.at] != '{' {
		return nil, errors.New("want statements between { and }")
	}
	rest := r.text[r.at+1:]
	for at, t := range sqltext.PostgreSQL.Tokens(rest) {
		if t.Unclosed {
			return nil, fmt.Errorf("line %d: %s", r.line+strings.Count(rest[:at], "\n"), t.Problem())
		}
		// The isolation tester also ends a block inside a line comment.
		if brace := strings.IndexByte(t.Text, '}'); brace == 0 || brace > 0 && strings.HasPrefix(t.Text, "--") {
			block := sql.Source{Text: rest[:at+brace], Line: r.line}
			r.at += len(block.Text) + 2
			r.line += strings.Count(block.Text, "\n")
			return sql.Split(block), nil
		}
	}
	return nil, errors.New("missing closing }")
}
