package pgbench

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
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

// Start returns the statements that create the tables, and the tables with their rows.
func (w *Workload) Start() (create []string, tables []sql.Table) {
	create, _ = w.definitions()
	return create, w.db.Start()
}

// definitions returns the schema's DDL. Foreign keys added by ALTER TABLE are separate, because
// they may refer to a table that is loaded later.
func (w *Workload) definitions() (create, foreignKeys []string) {
	parts := sql.Split(sql.Source{Text: w.schema.Text})
	for _, i := range w.ddl {
		if text := parts[i].Text; sqlshape.Parse(text).Kind == sqlshape.AddForeignKey {
			foreignKeys = append(foreignKeys, text)
		} else {
			create = append(create, text)
		}
	}
	return create, foreignKeys
}
