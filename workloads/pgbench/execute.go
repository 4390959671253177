package pgbench

import (
	"slices"

	"interleave/workloads/sql"
)

// builtinStatements run on a script's behalf.
type builtinStatements struct{ implicitBegin, implicitCommit, toNumeric *sql.Statement }

func prepareBuiltins() builtinStatements {
	prepare := func(text string) *sql.Statement {
		s, err := new(sql.Database).Prepare(sql.Source{Text: text})
		if err != nil {
			panic(err)
		}
		return s
	}
	return builtinStatements{prepare("begin"), prepare("commit"), prepare("select cast(:x as numeric)")}
}

// inspect finds the session settings and quoted variables, which can involve several scripts.
func (w *Workload) inspect() {
	known := func(name string) (sql.Value, bool) { return sql.Value{}, slices.Contains(w.names.list, name) }
	for _, s := range w.scripts {
		for i := range s.commands {
			if c := &s.commands[i]; c.does == runs {
				c.quoted = substituteQuoted(c.source.Text, known) != c.source.Text
				w.settings = w.settings || c.statement.Verb == sql.Sets || c.statement.Verb == sql.SetsLevel
			}
		}
	}
}

// join attaches a statement that follows \; to its predecessor.
func (r *reader) join(c *command) {
	previous := &r.commands[len(r.commands)-1]
	if v := previous.statement.Verb; c.statement.Verb == sql.Begins && v != sql.Commits && v != sql.RollsBack {
		r.at = c.source
		mistakef(`BEGIN after \; is not supported: want it first, or after COMMIT or ROLLBACK`)
	}
	previous.continues, c.joined = true, true
}

// execute runs a statement. Outside a transaction, statements joined by \; form an implicit one, as
// in PostgreSQL's simple query protocol.
func (w *Workload) execute(store sql.Store, c *command, s *state, variable func(string) (sql.Value, bool)) sql.Answer {
	statement := c.statement
	if c.quoted {
		statement = w.prepareQuoted(c, variable)
	}
	w.beginImplicit(store, c, s)
	if s.implicit && statement.Verb == sql.Saves {
		mistakef("SAVEPOINT can only be used in transaction blocks")
	}
	a := s.session.Run(store, statement, variable)
	if s.implicit && s.session.Open() && !c.continues && a.Err == nil {
		end := s.session.Run(store, w.implicitCommit, nil)
		a.Ends, a.Err = end.Ends, end.Err
	}
	s.implicit = s.implicit && s.session.Open()
	return a
}

func (w *Workload) beginImplicit(store sql.Store, c *command, s *state) {
	if c.continues && !s.session.Open() && c.statement.Verb != sql.Begins {
		s.session.Run(store, w.implicitBegin, nil)
		s.implicit = true
	}
}

// prepareQuoted prepares a statement again with the current values of its quoted variables.
func (w *Workload) prepareQuoted(c *command, variable func(string) (sql.Value, bool)) *sql.Statement {
	s, err := w.db.Prepare(sql.Source{Text: substituteQuoted(c.source.Text, variable), Line: c.source.Line})
	if err != nil {
		mistakef("after substituting variables: %v", err)
	}
	if !slices.Equal(s.Columns, c.statement.Columns) {
		mistakef("a variable inside quotes must not change the result columns")
	}
	return s
}
