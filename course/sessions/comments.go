package sessions

import (
	"fmt"
	"regexp"
	"strings"

	"interleave/workloads/sql/sqltext"
)

// commentLabel matches a comment that starts with a session name. Other comments are prose, so
// only conventional names count: T1, S2, tx1, session A, a lone capital, and Hermitage's "either".
var commentLabel = regexp.MustCompile(`^(?:--+|#+|/\*)\s*(?:((?i:(?:t|s|tx|txn|(?:session|transaction|connection) ?)\d+|session [a-z]))\b|` +
	`([A-Z]|(?i:either))\s*(?:[.,:(]|\*/|$))`)

// sessionInComment returns the session that a token names, or "". Case and spaces are ignored.
func sessionInComment(t sqltext.Token) string {
	if t.Kind != sqltext.Comment {
		return ""
	}
	m := commentLabel.FindStringSubmatch(strings.Join(strings.Fields(t.Text), " "))
	if m == nil {
		return ""
	}
	return strings.ToUpper(strings.ReplaceAll(m[1]+m[2], " ", ""))
}

// commentNames returns for each statement the session named at the end of its last line, or "".
// stray is the line of the first name that follows no statement, or 0.
func commentNames(text string, parts []sqltext.Statement) (names []string, stray int) {
	names = make([]string, len(parts))
	line, next, first := 1, 0, 0 // parts[first:next] end on this line
	for syntax := sqltext.Detect(text); text != ""; {
		t := syntax.Next(text)
		if !t.Blank() && next < len(parts) && strings.HasPrefix(text, parts[next].Text) {
			t = sqltext.Token{Text: withoutTrailingComments(parts[next].Text)}
			if strings.Contains(t.Text, "\n") {
				first = next
			}
			next++
		} else if name := sessionInComment(t); name != "" {
			if first == next && stray == 0 {
				stray = line
			}
			for ; first < next; first++ {
				names[first] = name
			}
		} else if t.Text == "\n" {
			first = next
		}
		line += strings.Count(t.Text, "\n")
		text = text[len(t.Text):]
	}
	return names, stray
}

func withoutTrailingComments(statement string) string {
	end := 0
	for at, t := range sqltext.Tokens(statement) {
		if !t.Blank() {
			end = at + len(t.Text)
		}
	}
	return statement[:end]
}

// impliedSessions returns the session of each statement in a script without prefix labels; "" is
// the setup. Errors begin with a line number.
func impliedSessions(text string, parts []sqltext.Statement) ([]string, error) {
	const want = `want the name after the semicolon, as in "commit; -- T1"`
	names, stray := commentNames(text, parts)
	named := false
	for i, p := range parts {
		for at, t := range sqltext.Tokens(withoutTrailingComments(p.Text)) {
			if name := sessionInComment(t); name != "" {
				return nil, fmt.Errorf("%d: session %s is named inside a statement: %s", p.Line+strings.Count(p.Text[:at], "\n"), name, want)
			}
		}
		if named && names[i] == "" {
			return nil, fmt.Errorf("%d: %q names no session: %s", p.Line, sqltext.Excerpt(p.Text), want)
		}
		named = names[i] != ""
	}
	switch {
	case named:
		return names, nil
	case stray > 0:
		return nil, fmt.Errorf("%d: a session is named on a line of its own: %s", stray, want)
	}
	return singleSession(parts)
}

func begins(o sqltext.Outline) bool { return o.Has("^ begin", "^ start") }

func ends(o sqltext.Outline) bool {
	return o.Has("^ commit", "^ end", "^ abort", "^ rollback") && !o.Has("to")
}

// singleSession assigns all statements after the setup to session A. The setup ends with the last
// schema statement before the first transaction, and the inserts that directly follow it. A
// transaction that starts with a schema statement, as in SQLite's dumps, is part of the setup.
func singleSession(parts []sqltext.Statement) ([]string, error) {
	setup, begun, open, loading := 0, false, false, false
	defines := func(o sqltext.Outline) bool {
		return o.Has("^ create", "^ alter", "^ drop", "^ truncate", "^ copy", "^ grant", "^ revoke", "^ comment", `^ \`, "setval (", "^ unlock")
	}
	for i, p := range parts {
		switch o := sqltext.OutlineOf(p.Text); {
		case loading:
			setup, loading = i+1, !ends(o)
		case begins(o) && open:
			return nil, fmt.Errorf(`%d: overlapping transactions without session names: want "A: begin;" or "begin; -- T1"`, p.Line)
		case begins(o) && !begun && i+1 < len(parts) && defines(sqltext.OutlineOf(parts[i+1].Text)):
			loading = true
		case begins(o):
			begun, open = true, true
		case ends(o):
			open = false
		case begun:
		case defines(o), sqltext.MySQL.Next(p.Text).Executable(), o.Has("= @"),
			setup == i && o.Has("^ insert") && !o.Has("returning"):
			setup = i + 1
		}
	}
	names := make([]string, len(parts))
	for i := setup; i < len(parts); i++ {
		names[i] = "A"
	}
	return names, nil
}
