package sessions

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
)

// The one-line forms in this file make up the "outcome" value of a lab's JSON, so their wording
// is fixed. Text for the screen is in text.go.

// Summary lists the final tables, errors and anomalies in one line. Describe labels them.
func (r *Result) Summary() string {
	var parts []string
	for _, t := range r.Final {
		parts = append(parts, t.Name+" "+t.compact())
	}
	parts = append(parts, r.failures()...)
	parts = append(parts, unique(r.Anomalies)...)
	return input.Printable(strings.Join(parts, "; "))
}

// Brief says whether an anomaly happens, is prevented, or ends in an error.
func (r *Result) Brief() string {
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

// mistakes are the codes of statements that no state of the tables would make right.
var mistakes = []string{"42601", "42703", "42P01", "1064", "1054", "1146"}

// Mistake is the first statement that is wrong in itself, by its words or names; nil: there is none.
func (r *Result) Mistake() *Event {
	for i := range r.Events {
		if e := &r.Events[i]; slices.Contains(mistakes, e.Code) {
			return e
		}
	}
	return nil
}

// Waited says who had to wait for whom: "B waits for A".
func (r *Result) Waited() []string {
	var all []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Waits && len(e.For) > 0 {
			all = append(all, e.Session+" waits for "+strings.Join(unique(e.For), " and "))
		}
	}
	return unique(all)
}

// Saw lists what the queries of a session have found, in their order.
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

// failures are the first errors of the sessions' transactions, in order of their codes.
func (r *Result) failures() []string {
	var codes []string
	for i := range r.Events {
		if e := &r.Events[i]; e.Error != "" && e.Code != "25P02" {
			codes = append(codes, fmt.Sprintf("error %s for %s", e.Code, e.Session))
		}
	}
	slices.Sort(codes)
	return codes
}

// compact is a table in one line: the value alone where there is one, else rows in brackets.
func (t *Table) compact() string {
	switch {
	case len(t.Rows) == 0:
		return "no row"
	case len(t.Rows) == 1 && len(t.Columns) == 1:
		return t.Columns[0] + " = " + t.Rows[0][0]
	}
	var rows []string
	for i, row := range t.Rows {
		if i == mostRows {
			rows = append(rows, fmt.Sprintf("… %d rows in all", len(t.Rows)))
			break
		}
		rows = append(rows, "("+strings.Join(row, ", ")+")")
	}
	return strings.Join(rows, " ")
}
