package pgbench

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode"

	"interleave/internal/base/input"
	"interleave/txnproto"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// File is the text of a script, or of the statements that make its tables.
type File struct {
	Name, Text string
	Weight     int // how often it is picked, in proportion to others
}

// script is one that is ready to run.
type script struct {
	File
	commands []command
	onlyRead bool
	asks     bool // its statements ask for isolation levels
}

// command is a statement or a \command.
type command struct {
	source sql.Source
	does   verb

	statement   *sql.Statement
	results     bool          // \gset or \aset: the result sets variables
	anyRows     bool          // \aset: the last row does, if there is one
	prefix      string        // of the names of those variables
	continues   bool          // \; joins the next statement to this one
	joined      bool          // \; joins this statement to the previous one
	quoted      bool          // a string literal contains a variable
	value       expression    // \set, \if, \elif; of \sleep, how many units
	unit        time.Duration // of \sleep
	variable    int           // \set
	next        int           // \if and \elif: where to go on when it is false; \elif and \else after a branch: behind \endif
	left        bool          // there is a statement or a pause here or later
	decidesKeys bool          // see script.decidesKeys
}

type verb uint8

const (
	runs verb = iota
	sets
	sleeps
	asksIf // \if, and an \elif that is reached because all before it were false
	jumps  // to next: the end of a branch
	nothing
)

// parseScript reads a script. An error names its place. If prepare returns neither a statement nor an
// error, the script cannot run, but the rest of it is still read.
func parseScript(f File, n *names, refused *sql.Refusals, prepare func(sql.Source) (*sql.Statement, error)) (s *script, err error) {
	if err := f.decode(); err != nil {
		return &script{}, err
	}
	f.Text = sqltext.Plain(f.Text)
	s = &script{File: f, onlyRead: true}
	r := &reader{script: s, refused: refused, prepare: prepare, names: n}
	defer func() {
		switch m := recover().(type) {
		case nil:
		case mistake:
			err = fmt.Errorf("%s:%d: %s: %s", f.Name, r.at.Line, sqltext.Excerpt(r.at.Text), input.Printable(string(m)))
		default:
			panic(m)
		}
	}()
	if err := r.read(); err != nil {
		return s, err
	}
	left := false
	for i := len(s.commands) - 1; i >= 0; i-- {
		c := &s.commands[i]
		left = left || c.does == runs || c.does == sleeps
		c.left = left
		if c.does != runs {
			continue
		}
		s.onlyRead = s.onlyRead && c.statement.OnlyReads()
		c.decidesKeys = s.decidesKeys(i)
		s.asks = s.asks || c.statement.Level != txnproto.DefaultLevel
	}
	if !left {
		return s, fmt.Errorf("%s: the script has no SQL statement", f.Name)
	}
	return s, nil
}

// reader divides a script into its commands.
type reader struct {
	*script
	prepare func(sql.Source) (*sql.Statement, error)
	refused *sql.Refusals
	names   *names
	at      sql.Source // what is being read, for messages
	ifs     []block
	joining bool // the last terminator was \;
}

// block is an \if whose \endif is still to come.
type block struct {
	open  int   // the last \if or \elif without a place to go to; -1: \else has been there
	jumps []int // ends of branches
}

func (r *reader) read() error {
	var pending sql.Source // the statement so far, which begins at from
	from, syntax := 0, sqltext.Detect(r.Text)
	for at, line := 0, 1; at < len(r.Text); {
		t := syntax.Next(r.Text[at:])
		n := len(t.Text)
		switch {
		case t.Unclosed:
			return fmt.Errorf("%s:%d: %s", r.Name, line, t.Problem())
		case t.Text == ";" || t.Text == `\`:
			command := ""
			if strings.HasPrefix(r.Text[at:], `\;`) {
				command, n = `\;`, 2
			} else if t.Text != ";" {
				command, n = lineOf(r.Text[at:])
			}
			r.at = sql.Source{Text: command, Line: line}
			if err := r.terminate(pending, command); err != nil {
				return err
			}
			pending = sql.Source{}
		case pending.Text != "":
			pending.Text = r.Text[from : at+n]
		case !t.Blank():
			from, pending = at, sql.Source{Text: t.Text, Line: line}
		}
		line += strings.Count(r.Text[at:at+n], "\n")
		at += n
	}
	if err := r.statement(pending); err != nil {
		return err
	}
	if len(r.ifs) > 0 {
		return fmt.Errorf(`%s: \if without matching \endif`, r.Name)
	}
	return nil
}

// terminate handles a \command, or a semicolon if command is empty, after the pending statement.
func (r *reader) terminate(pending sql.Source, command string) error {
	if err := r.statement(pending); err != nil {
		return err
	}
	r.joining = command == `\;` && (r.joining || pending.Text != "")
	switch word, rest := cutWord(command); strings.ToLower(word) {
	case "", `\;`:
	case `\gset`:
		r.capture(rest, false)
	case `\aset`:
		r.capture(rest, true)
	case `\shell`, `\setshell`, `\startpipeline`, `\syncpipeline`, `\endpipeline`:
		r.refused.Add(r.Name, r.at, &sql.Error{Code: sql.NotSupported, Text: word + " is not supported (see docs/reference/sql.md)"})
	default:
		if pending.Text != "" {
			mistakef("missing semicolon after the preceding statement")
		}
		r.meta(strings.ToLower(word), rest)
	}
	return nil
}

// cutWord splits text at its first white space.
func cutWord(text string) (word, rest string) {
	if at := strings.IndexFunc(text, unicode.IsSpace); at >= 0 {
		return text[:at], strings.TrimSpace(text[at:])
	}
	return text, ""
}

// lineOf returns the \command that text begins with, and how long it is there: a backslash at
// the end of a line continues it.
func lineOf(text string) (command string, n int) {
	var parts []string
	for line := range strings.Lines(text) {
		n += len(line)
		part, continues := strings.CutSuffix(line, "\\\n")
		if parts = append(parts, part); !continues {
			break
		}
	}
	return cmp.Or(strings.TrimSpace(strings.Join(parts, " ")), `\`), n
}

// statement adds a SQL statement, unless it is empty.
func (r *reader) statement(s sql.Source) error {
	s.Text = strings.TrimRight(s.Text, " \t\r\n")
	if s.Text == "" {
		return nil
	}
	if name := splicedVariable(s.Text); name != "" {
		r.at = s
		mistakef(":%s is part of a name or number, which is not supported: want a whole value", name)
	}
	c := command{source: s}
	var err error
	if c.statement, err = r.prepare(s); err != nil {
		return err
	}
	c.statement = cmp.Or(c.statement, &sql.Statement{Source: s, Columns: []string{}}) // which \gset accepts
	if r.joining {
		r.join(&c)
	}
	r.commands = append(r.commands, c)
	return nil
}
