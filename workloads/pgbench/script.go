package pgbench

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"interleave/internal/input"
	"interleave/internal/sqltext"
	"interleave/txnproto"
	"interleave/workloads/sql"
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

	statement *sql.Statement
	results   bool          // \gset: its row sets variables …
	prefix    string        // … whose names begin so
	value     expression    // \set, \if, \elif; of \sleep, how many units
	unit      time.Duration // of \sleep
	variable  int           // \set
	next      int           // \if and \elif: where to go on when it is false; \elif and \else after a branch: behind \endif
	left      bool          // there is a statement or a pause here or later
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

// parseScript reads a script. Mistakes name their place.
func parseScript(f File, db *sql.Database, n *names) (s *script, err error) {
	if err := f.decode(); err != nil {
		return nil, err
	}
	f.Text = sqltext.Plain(f.Text)
	s = &script{File: f, onlyRead: true}
	r := &reader{script: s, db: db, names: n}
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
		return nil, err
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
		s.asks = s.asks || c.statement.Level != txnproto.DefaultLevel
	}
	if !left {
		return nil, fmt.Errorf("%s: the script has no SQL statement", f.Name)
	}
	return s, nil
}

// reader divides a script into its commands.
type reader struct {
	*script
	db    *sql.Database
	names *names
	at    sql.Source // what is being read, for messages
	ifs   []block
}

// block is an \if whose \endif is still to come.
type block struct {
	open  int   // the last \if or \elif without a place to go to; -1: \else has been there
	jumps []int // ends of branches
}

func (r *reader) read() error {
	var pending sql.Source // the statement so far, which begins at from
	from := 0
	for at, line := 0, 1; at < len(r.Text); {
		t := sqltext.Next(r.Text[at:])
		n := len(t.Text)
		switch {
		case t.Unclosed:
			return fmt.Errorf("%s:%d: %s", r.Name, line, t.Problem())
		case t.Text == ";" || t.Text == `\`:
			command := ""
			if t.Text != ";" {
				command, n = lineOf(r.Text[at:])
				r.at = sql.Source{Text: command, Line: line}
			}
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
	if err := r.statement(pending, ""); err != nil {
		return err
	}
	if len(r.ifs) > 0 {
		return fmt.Errorf(`%s: \if without matching \endif`, r.Name)
	}
	return nil
}

// terminate handles a \command, or a semicolon if command is empty, after the pending statement.
func (r *reader) terminate(pending sql.Source, command string) error {
	if command == "" {
		return r.statement(pending, "")
	}
	if word := strings.Fields(command)[0]; word == `\gset` || word == `\aset` || word == `\;` {
		if pending.Text == "" {
			mistakef("must follow a SQL statement")
		}
		return r.statement(pending, command)
	}
	if pending.Text != "" {
		mistakef("missing semicolon after the preceding statement")
	}
	r.meta(command)
	return nil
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

// statement adds a statement that ends with a semicolon, or with \gset.
func (r *reader) statement(s sql.Source, end string) error {
	s.Text = strings.TrimRight(s.Text, " \t\r\n")
	if s.Text == "" {
		return nil
	}
	c := command{source: s}
	if end != "" {
		words := strings.Fields(end)
		if words[0] != `\gset` || len(words) > 2 {
			mistakef("%s is not supported: want \\gset [PREFIX]", end)
		}
		if c.results = true; len(words) > 1 {
			c.prefix = words[1]
		}
	}
	var err *sql.Error
	if c.statement, err = r.db.Prepare(s); err != nil {
		return s.Explain(r.Name, err)
	}
	if c.results {
		if c.statement.Columns == nil {
			mistakef("the preceding statement returns no result")
		}
		for _, name := range c.statement.Columns {
			r.names.of(c.prefix + name)
		}
	}
	r.commands = append(r.commands, c)
	return nil
}

// meta adds a \command.
func (r *reader) meta(text string) {
	word, rest, _ := strings.Cut(strings.ReplaceAll(text, "\t", " "), " ")
	rest = strings.TrimSpace(rest)
	c := command{source: r.at}
	here := len(r.commands)
	var b *block
	if word == `\elif` || word == `\else` || word == `\endif` {
		if len(r.ifs) == 0 {
			mistakef(`%s without matching \if`, word)
		}
		b = &r.ifs[len(r.ifs)-1]
		if b.open < 0 && word != `\endif` {
			mistakef(`%s after \else`, word)
		}
	}
	switch word {
	case `\set`:
		name, value, _ := strings.Cut(rest, " ")
		if name == "" || strings.TrimSpace(value) == "" {
			mistakef("want a name and an expression")
		}
		c.does, c.value, c.variable = sets, parseExpression(value, r.names), r.names.of(name)
	case `\sleep`:
		c.does = sleeps
		c.value, c.unit = r.pause(strings.Fields(rest))
	case `\if`:
		c.does, c.value = asksIf, parseExpression(rest, r.names)
		r.ifs = append(r.ifs, block{open: here})
	case `\elif`:
		r.commands = append(r.commands, command{does: jumps, source: r.at})
		b.jumps = append(b.jumps, here)
		r.commands[b.open].next = here + 1
		c.does, c.value, b.open = asksIf, parseExpression(rest, r.names), here+1
	case `\else`:
		c.does = jumps
		b.jumps = append(b.jumps, here)
		r.commands[b.open].next = here + 1
		b.open = -1
	case `\endif`:
		c.does = nothing
		if b.open >= 0 {
			r.commands[b.open].next = here
		}
		for _, j := range b.jumps {
			r.commands[j].next = here
		}
		r.ifs = r.ifs[:len(r.ifs)-1]
	default:
		mistakef("%s is not supported: want \\set, \\sleep, \\if, \\elif, \\else, \\endif or \\gset", word)
	}
	r.commands = append(r.commands, c)
}

// pause reads what \sleep says: a number or a variable, and a unit.
func (r *reader) pause(words []string) (expression, time.Duration) {
	unit := time.Second
	if len(words) == 2 {
		units := map[string]time.Duration{"us": time.Microsecond, "ms": time.Millisecond, "s": time.Second}
		if unit = units[strings.ToLower(words[1])]; unit == 0 {
			mistakef("unrecognized time unit %q, must be us, ms or s", words[1])
		}
	}
	if len(words) == 1 { // 10ms
		digits := strings.TrimRight(words[0], "mus")
		if units := map[string]time.Duration{"us": time.Microsecond, "ms": time.Millisecond, "s": time.Second}; digits != "" && digits[0] != ':' && units[words[0][len(digits):]] > 0 {
			words, unit = []string{digits}, units[words[0][len(digits):]]
		}
	}
	if len(words) == 0 || len(words) > 2 {
		mistakef("want a number and a unit: us, ms or s")
	}
	return parseExpression(words[0], r.names), unit
}
