package sessions

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

const (
	namePattern = `\pL[\pL\pM\pN_\x{200c}\x{200d}]*`
	verbPattern = `(?i:begin|start|select|insert|update|delete|set|commit|rollback|savepoint|with|replace|pragma)\b`
)

var (
	label = regexp.MustCompile(`^(` + namePattern + `)[ \t]*:`)
	// Inside a statement, "limit :n" and "n::int" are not labels.
	labelledLine = regexp.MustCompile(`^` + namePattern + `(?:[ \t]*:(?:\s|$)|:` + verbPattern + `)`)
	// "B> commit", "[B] commit" and "T-1:commit"
	otherLabel = regexp.MustCompile(`^(\S+\s+|[^'"\n]+[:>]\s*)` + verbPattern)
	sqlStart   = regexp.MustCompile(`^(?:[(\\]|/\*|` + verbPattern + `|(?i:values|create|alter|drop|copy|comment|explain|grant|revoke|release|truncate|lock|vacuum|analyze|prepare|declare|do|xa)\b)`)
)

// parseLabelled reads statements with session labels: A: begin. Those before the first label are the
// setup. A later statement without a label belongs to the session of the previous one.
// For a script without labels, see impliedSessions.
func (s *Script) parseLabelled(text string) error {
	parts, err := sqltext.Split(text, 1, func(line string) bool { return labelledLine.MatchString(sqltext.Plain(line)) })
	if err != nil {
		return fmt.Errorf("%s:%w", s.File, err)
	}
	var implied []string
	if !slices.ContainsFunc(parts, hasLabel) {
		if implied, err = impliedSessions(text, parts); err != nil {
			return fmt.Errorf("%s:%w", s.File, err)
		}
	}
	var order []int
	session := -1 // the setup
	for i, p := range parts {
		plain, _, _ := sqltext.Cut(p.Text, ";") // without COPY data
		name, statement := cutLabel(sqltext.Plain(plain))
		if bad, offset := malformedLabel(statement); bad != "" && !hasBody(statement) {
			return fmt.Errorf("%s:%d: %.60q is not a session label: want a letter, then letters, digits or underscores, and a colon, at the start of a line or after a semicolon",
				s.File, p.Line+strings.Count(statement[:offset], "\n"), bad)
		}
		if implied != nil {
			name, statement = implied[i], withoutTrailingComments(statement)
		} else if name != "" { // the statement may start on a later line than its label
			p.Line += strings.Count(plain, "\n") - strings.Count(statement, "\n")
		}
		if name != "" {
			session = s.sessionIndex(name)
		}
		switch {
		case session < 0:
			s.Setup = append(s.Setup, sql.Source(p))
		case len(sql.Split(sql.Source{Text: statement})) > 0:
			order = append(order, len(s.Steps))
			s.Steps = append(s.Steps, Step{Session: session, Text: []sql.Source{{Text: statement, Line: p.Line}}})
		}
		if err := s.checkSize(); err != nil {
			return fmt.Errorf("%s:%d: %w", s.File, p.Line, err)
		}
	}
	s.Setup = joinTransactions(text, s.Setup)
	if len(order) > 0 {
		s.Orders, s.labelled = [][]int{order}, true
	}
	return nil
}

// joinTransactions makes each transaction of the setup one source, because every source runs in a
// session of its own.
func joinTransactions(text string, setup []sql.Source) (joined []sql.Source) {
	at, line, from := 0, 1, -1 // from is the offset of an open transaction
	for _, x := range setup {
		for ; line < x.Line; line++ {
			at += strings.IndexByte(text[at:], '\n') + 1
		}
		start := at + strings.Index(text[at:], x.Text)
		at, line = start+len(x.Text), line+strings.Count(x.Text, "\n")
		o := sqltext.OutlineOf(x.Text)
		if from >= 0 {
			joined[len(joined)-1].Text = text[from:at]
		} else {
			joined = append(joined, x)
			if begins(o) {
				from = start
			}
		}
		if ends(o) {
			from = -1
		}
	}
	return joined
}

// hasBody reports whether a statement may contain the labels of a stored routine.
func hasBody(statement string) bool {
	_, routine := sqltext.RoutineOf(statement)
	return routine || sqltext.IsDelimited(statement)
}

func hasLabel(p sqltext.Statement) bool {
	name, _ := cutLabel(sqltext.Plain(p.Text))
	return name != ""
}

// cutLabel separates a statement from its label, if it has one. Composed and decomposed accents
// give the same name.
func cutLabel(text string) (name, statement string) {
	m := label.FindStringSubmatch(text)
	if m == nil || sqlStart.MatchString(text) && !labelledLine.MatchString(text) { // select :n
		return "", text
	}
	return norm.NFC.String(m[1]), strings.TrimSpace(text[len(m[0]):])
}

// malformedLabel finds text that was meant as a label, and its offset. Left in the statement, it
// would be a syntax error that rolls back the wrong session.
func malformedLabel(statement string) (text string, offset int) {
	if statement == "" || statement[0] == '\\' {
		return "", 0
	}
	depth := 0
	for at, t := range sqltext.Tokens(statement) {
		switch t.Text {
		case "[":
			depth++
		case "]":
			depth--
		case ":":
			if depth <= 0 && (at+1 == len(statement) || sqltext.Next(statement[at+1:]).Blank()) {
				return strings.TrimSpace(statement[strings.LastIndexByte(statement[:at], '\n')+1 : at+1]), at
			}
		}
	}
	if !sqlStart.MatchString(statement) && !sqltext.Next(statement).Blank() {
		if m := otherLabel.FindStringSubmatch(statement); m != nil {
			return strings.TrimSpace(m[1]), 0
		}
	}
	return "", 0
}

// sessionIndex returns the index of the named session, and adds the session if it is new.
func (s *Script) sessionIndex(name string) int {
	at := slices.IndexFunc(s.Sessions, func(x Session) bool { return x.Name == name })
	if at < 0 {
		at = len(s.Sessions)
		s.Sessions = append(s.Sessions, Session{Name: name})
	}
	return at
}
