package pgbench

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"interleave/sim/rng"
	"interleave/workloads/sql"
)

// Elsewhere is a database that scripts are sent to as text, as pgbench does, so that a real system
// can be set beside this one.
type Elsewhere interface {
	// Send runs a statement, and returns its rows. Again says that a failed transaction may
	// succeed when it is tried again.
	Send(text string) (rows [][]sql.Value, again bool, err error)
	// Sleep waits for a time, as \sleep says.
	Sleep(time.Duration)
}

// Play runs one of the scripts on another database, each transaction until it succeeds, and returns
// how many attempts have failed. Each call starts from the predefined variables.
func (w *Workload) Play(on Elsewhere, client int, rand *rng.Stream) (failed int, err error) {
	s := w.scripts[w.pick(rand)]
	now := state{variables: w.atBegin(int64(client))}
	begun, drawn, open := now, *rand, false // where an attempt begins
	begun.variables = slices.Clone(now.variables)
	for now.at < len(s.commands) {
		c := &s.commands[now.at]
		switch c.does {
		case sleeps:
			on.Sleep(time.Duration(float64(c.value(&evaluation{now.variables, rand}).Float() * float64(c.unit))))
			now.at++
			continue
		case runs:
		default:
			now.step(c, rand)
			continue
		}
		if c.continues {
			return failed, fmt.Errorf(`%s:%d: \; is not supported on another database: want BEGIN and COMMIT`, s.Name, c.source.Line)
		}
		rows, again, err := on.Send(substitute(c.source.Text, func(name string) (string, bool) {
			v, ok := w.variable(&now)(name)
			return variableText(v), ok
		}))
		if err != nil {
			if open {
				_, _, _ = on.Send("rollback") // which fails where the system has done it
			}
			if !again {
				return failed, fmt.Errorf("%s:%d: %w", s.Name, c.source.Line, err)
			}
			failed++
			copy(now.variables, begun.variables)
			now.at, *rand, open = begun.at, drawn, false
			continue
		}
		if c.results {
			w.keep(c, &now, rows)
		}
		now.at++
		switch c.statement.Verb {
		case sql.Begins:
			open = true
		case sql.Commits, sql.RollsBack:
			open = false
		}
		if !open {
			copy(begun.variables, now.variables)
			begun.at, drawn = now.at, *rand
		}
	}
	return failed, nil
}

// A foreign key that is added later may refer to a table that is loaded later.
var addsForeignKey = regexp.MustCompile(`(?is)^alter\b.*\bforeign\s+key\b`)

// Start are the statements that make the tables, and the tables with their rows.
func (w *Workload) Start() (create []string, tables []sql.Table) {
	parts := sql.Split(sql.Source{Text: w.schema.Text})
	for _, i := range w.ddl {
		if !addsForeignKey.MatchString(parts[i].Text) {
			create = append(create, parts[i].Text)
		}
	}
	return create, w.db.Start()
}
