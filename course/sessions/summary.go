package sessions

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
)

// The one-line forms in this file make up the "outcome" value of a lab's JSON, so their wording
// is fixed. Text for the screen is in text.go.

// Summary lists the final tables, errors and anomalies in one line. Describe labels them.
func (r *Result) Summary() string {
	var parts []string
	for _, t := range r.Final {
		parts = append(parts, t.Name+" "+t.compact())
	}
	parts = slices.Concat(parts, r.deadlock(), r.failures())
	parts = append(parts, unique(r.Anomalies)...)
	return input.Printable(strings.Join(parts, "; "))
}

// Brief says whether an anomaly happens, is prevented, or ends in an error.
func (r *Result) Brief() string {
	if r.Deadlocked != nil {
		return "deadlocked"
	}
	for i := range r.Events {
		if e := &r.Events[i]; e.Error != "" {
			return "error " + e.Code
		}
	}
	if len(r.Anomalies) > 0 {
		return "happens"
	}
	return "prevented"
}

// mistakes are the codes of syntax errors, and of unknown columns and tables, in PostgreSQL and MariaDB.
var mistakes = []string{"42601", "42703", "42P01", "1064", "1054", "1146"}

// Mistake returns the first statement with a syntax error or an unknown name, or nil if there is none.
func (r *Result) Mistake() *Event {
	for i := range r.Events {
		if e := &r.Events[i]; slices.Contains(mistakes, e.Code) {
			return e
		}
	}
	return nil
}

// Waited lists the distinct waits, such as "B waits for A".
func (r *Result) Waited() []string {
	var all []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Waits && len(e.For) > 0 {
			all = append(all, e.Session+" waits for "+strings.Join(unique(e.For), " and "))
		}
	}
	return unique(all)
}

// Saw lists the results of a session's queries, in order.
func (r *Result) Saw(session string) string {
	var all []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Session == session && e.Columns != nil && !e.Waits && e.Error == "" {
			t := Table{Columns: e.Columns, Rows: e.Rows}
			text := t.compact()
			if len(e.Rows) == 1 && len(e.Columns) == 1 {
				text = e.Rows[0][0]
			}
			all = append(all, text)
		}
	}
	return session + " sees " + input.Printable(strings.Join(all, ", then "))
}

// deadlock returns an item for the sessions that are deadlocked, if there are any.
func (r *Result) deadlock() []string {
	if r.Deadlocked == nil {
		return nil
	}
	return []string{"deadlocked: " + strings.Join(r.Deadlocked, ", ")}
}

// failures lists the first error of each transaction, sorted by code.
func (r *Result) failures() []string {
	var codes []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Error != "" && e.Code != trace.InFailedTransaction {
			codes = append(codes, fmt.Sprintf("error %s for %s", e.Code, e.Session))
		}
	}
	slices.Sort(codes)
	return codes
}

// compact formats a table in one line: a single value with its column's name, and otherwise rows in parentheses.
func (t *Table) compact() string {
	switch {
	case len(t.Rows) == 0:
		return "no row"
	case len(t.Rows) == 1 && len(t.Columns) == 1:
		return t.Columns[0] + " = " + t.Rows[0][0]
	}
	var rows []string
	for i, row := range t.Rows {
		if i == tracefmt.MaxRows {
			rows = append(rows, fmt.Sprintf("… %d rows in all", len(t.Rows)))
			break
		}
		rows = append(rows, "("+strings.Join(row, ", ")+")")
	}
	return strings.Join(rows, " ")
}
