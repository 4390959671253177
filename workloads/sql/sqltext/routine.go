package sqltext

import (
	"regexp"
	"slices"
	"strings"
)

// The body of a stored function, procedure or trigger is never parsed. This file finds where the body ends and
// reads the heading before it, in the syntax of PostgreSQL, MySQL or SQLite.

// Routine is the heading of a CREATE, ALTER or DROP statement for a function, procedure or trigger.
// Names have no qualifiers, and are in lower case unless they were quoted.
type Routine struct {
	Verb string // create, alter or drop
	Kind string // function, aggregate, procedure, trigger or event trigger
	Name string

	Table   string   // the trigger's table, if the statement names it
	Events  []string // insert, update, delete or truncate
	Columns []string // the columns in a trigger's UPDATE OF clause
}

// heading reads the tokens of a statement one at a time.
type heading struct {
	syntax Syntax
	rest   string
}

// next returns the next word, name or symbol, or "". keyword is false if it was quoted.
func (h *heading) next() (text string, keyword bool) {
	for h.rest != "" {
		syntax := h.syntax
		if h.rest[0] == '[' {
			syntax = SQLite
		} else if executableDelimiter(h.rest) > 0 {
			syntax = MySQL
		}
		t := syntax.Next(h.rest)
		switch h.rest = h.rest[len(t.Text):]; {
		case t.Blank() || t.Executable() || t.Unclosed:
		case t.Kind == Quoted:
			return strings.ReplaceAll(t.Text[1:len(t.Text)-1], t.Text[:1]+t.Text[:1], t.Text[:1]), false
		default:
			return strings.ToLower(t.Text), true
		}
	}
	return "", false
}

// accept consumes and returns the next token if it is one of the keywords.
func (h *heading) accept(keywords ...string) string {
	ahead := *h
	if word, keyword := ahead.next(); keyword && slices.Contains(keywords, word) {
		*h = ahead
		return word
	}
	return ""
}

func (h *heading) name() string {
	name, _ := h.next()
	for h.accept(".") != "" {
		name, _ = h.next()
	}
	return name
}

// kind reads the words before the routine's name and returns the kind of routine. It returns "" if the statement
// is not about a routine.
func (h *heading) kind() string {
	for h.accept("or", "replace", "temp", "temporary", "constraint") != "" {
	}
	if h.accept("definer") != "" && h.accept("=") != "" {
		for h.name(); h.accept("@") != ""; {
			h.name()
		}
		for h.accept("(", ")") != "" {
		}
	}
	kind := h.accept("function", "aggregate", "procedure", "trigger", "event")
	if kind == "event" { // a MySQL EVENT runs on its own schedule, so it does not count as a routine
		if h.accept("trigger") == "" {
			return ""
		}
		kind = "event trigger"
	}
	h.accept("function") // after MariaDB's AGGREGATE
	for h.accept("if", "not", "exists") != "" {
	}
	return kind
}

// RoutineOf reads the heading of a statement. It reports false if the statement is not about a routine.
func RoutineOf(statement string) (r Routine, ok bool) {
	h := &heading{PostgreSQL, statement}
	if r.Verb = h.accept("create", "alter", "drop"); r.Verb == "" {
		return r, false
	}
	if r.Kind = h.kind(); r.Kind == "" {
		return r, false
	}
	if r.Name = h.name(); r.Kind != "trigger" {
		return r, true
	}
	for h.accept("before", "after", "instead", "of") != "" {
	}
	for more := true; more; more = h.accept("or") != "" {
		if event := h.accept("insert", "update", "delete", "truncate"); event != "" {
			r.Events = append(r.Events, event)
		}
		for h.accept("of", ",") != "" {
			r.Columns = append(r.Columns, h.name())
		}
	}
	if h.accept("on") != "" {
		r.Table = h.name()
	}
	return r, r.Verb != "create" || r.Table != "" && r.Events != nil
}

// blocks counts the open BEGIN … END blocks of a routine's body, inside which a semicolon does not
// end the statement.
type blocks struct {
	depth    int
	previous string
}

// add updates the depth for the next non-blank token t. rest is the text after t.
func (b *blocks) add(t Token, rest string) {
	word := strings.ToLower(t.Text)
	after := func(words string) bool { return slices.Contains(strings.Fields(words), b.previous) }
	switch { // BEGIN and END can also be identifiers, so the previous token decides
	case word == "begin" && (b.depth == 0 && !after(". , ( of set") || after("; : begin then else do loop repeat found sqlexception sqlwarning") || b.previous[0] == '\''):
		b.depth++
	case word == "end" && after("; begin atomic") && (&heading{MySQL, rest}).accept("if", "case", "loop", "while", "for") == "":
		b.depth = max(b.depth-1, 0)
	}
	b.previous = word
}

var delimiterCommand = regexp.MustCompile(`^(?i:delimiter)[ \t]+(\S+)`)

// IsDelimited reports whether a statement returned by Split is a section that starts with the MySQL client's
// DELIMITER command.
func IsDelimited(statement string) bool {
	return statement != "" && statement[0]|0x20 == 'd' && delimiterCommand.MatchString(statement)
}

// delimited splits the DELIMITER section at the start of text into statements, and returns the offset of its end.
// The section ends after "DELIMITER ;", or before a line between statements for which starts reports true. The
// statements' line numbers count from 0.
func delimited(text string, starts func(string) bool) (all []Statement, end int) {
	delimiter, from, line := "", -1, 0 // from is the offset of the pending statement
	finish := func() {
		if from >= 0 {
			all = append(all, Statement{strings.TrimSpace(text[from:end]), line - strings.Count(text[from:end], "\n")})
		}
		from = -1
	}
	for end < len(text) && delimiter != ";" {
		rest := text[end:]
		t := MySQL.Next(rest)
		size := len(t.Text)
		switch {
		case t.Blank():
		case from < 0 && IsDelimited(rest):
			m := delimiterCommand.FindStringSubmatch(rest)
			delimiter, size = m[1], len(m[0])
		case from < 0 && starts != nil && starts(firstLine(rest)):
			return all, end
		case strings.HasPrefix(rest, delimiter):
			finish()
			size = len(delimiter)
		default:
			if at := strings.Index(t.Text, delimiter); at > 0 && t.Kind == Word { // END$$
				size = at
			}
			if from < 0 {
				from = end
			}
		}
		line, end = line+strings.Count(rest[:size], "\n"), end+size
	}
	finish()
	return all, end
}

// Expand replaces each DELIMITER section among the results of Split by its statements.
func Expand(parts []Statement) (all []Statement) {
	for _, p := range parts {
		if !IsDelimited(p.Text) {
			all = append(all, p)
			continue
		}
		inner, _ := delimited(p.Text, nil)
		for _, s := range inner {
			if _, routine := RoutineOf(s.Text); routine {
				all = append(all, Statement{s.Text, p.Line + s.Line})
			} else { // the server divides these at their semicolons
				several, _ := Split(s.Text, p.Line+s.Line, nil)
				all = append(all, several...)
			}
		}
	}
	return all
}
