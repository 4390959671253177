package plan

import (
	"fmt"
	"slices"
	"strings"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
)

// tableEvent is a kind of write to a table.
type tableEvent struct {
	table   *catalog.Table
	verb    string // insert, update, delete or truncate
	columns []int  // the columns that an update assigns
}

// triggerSearch finds the triggers and the unsupported checks and defaults that a statement's writes can reach.
type triggerSearch struct {
	*diag.Reporter
	db      *Environment
	verb    string // the command of the statement, for messages
	target  *catalog.Table
	visited []tableEvent
}

// checkTriggers refuses a write that can fire a trigger, or evaluate an unsupported check or default.
func (c *WriteCompiler) checkTriggers(m *Write) {
	t := m.Table
	r := &triggerSearch{Reporter: c.Reporter, db: c.db, verb: strings.Fields(m.Tag)[0], target: t}
	own := tableEvent{t, strings.ToLower(r.verb), m.Columns}
	if m.Conflict.Replace {
		r.verb = "REPLACE"
	}
	r.visit(own, "")
	if m.Conflict.Values != nil {
		r.visit(tableEvent{t, "update", m.Conflict.Columns}, "")
	}
	if m.Conflict.Replace && c.db.Rules.ReplaceSkipsTriggers {
		r.cascade(tableEvent{table: t, verb: "delete"})
	} else if m.Conflict.Replace {
		r.visit(tableEvent{table: t, verb: "delete"}, "")
	}
	for at := range t.Columns {
		if text := t.Columns[at].UnsupportedDefault; text != "" && m.usesDefault(at) {
			r.refuse(text)
		}
	}
}

func (m *Write) usesDefault(column int) bool {
	i, j := slices.Index(m.Columns, column), slices.Index(m.Conflict.Columns, column)
	if i < 0 {
		return m.Tag != "UPDATE" && m.Tag != "DELETE"
	}
	return m.Values != nil && m.Values[i] == nil || j >= 0 && m.Conflict.Values[j] == nil ||
		slices.ContainsFunc(m.Rows, func(row []*expr.Expr) bool { return row[i] == nil })
}

// CheckEvent refuses a COPY or TRUNCATE that can fire a trigger.
func CheckEvent(c *diag.Reporter, db *Environment, t *catalog.Table, verb string) {
	r := &triggerSearch{Reporter: c, db: db, verb: strings.ToUpper(c.WordAt(0)), target: t}
	r.visit(tableEvent{table: t, verb: verb}, "")
}

func (r *triggerSearch) refuse(text string) {
	r.Log.Refuse(&diag.Error{Code: diag.NotSupported, Text: text, At: r.Find(r.target.Name)})
}

// visit refuses the statement if event e fires a trigger, and then follows e's referential actions. foreignKey names
// the foreign key whose action caused e, or is "".
func (r *triggerSearch) visit(e tableEvent, foreignKey string) {
	if slices.ContainsFunc(r.visited, func(o tableEvent) bool {
		return o.table == e.table && o.verb == e.verb && slices.Equal(o.columns, e.columns)
	}) {
		return
	}
	r.visited = append(r.visited, e)
	for _, g := range e.table.Triggers {
		if firesOn(&g, e) && (foreignKey == "" || !r.db.Rules.CascadesSkipTriggers) {
			cause := r.verb + " on " + r.target.Name
			if foreignKey != "" {
				cause += " through foreign key " + foreignKey
			}
			r.refuse(diag.Refusal(-1, fmt.Sprintf("trigger %s on %s (line %d), fired by %s,", g.Name, e.table.Name, g.Line, cause)).Text)
		}
	}
	if (e.verb == "insert" || e.verb == "update") && !r.db.Declared.Loading { // the initial rows are assumed to be valid
		for _, text := range e.table.Unsupported {
			r.refuse(text)
		}
	}
	r.cascade(e)
}

func firesOn(g *catalog.Trigger, e tableEvent) bool {
	listed := func(at int) bool {
		return slices.ContainsFunc(g.Columns, func(name string) bool { return strings.EqualFold(name, e.table.Columns[at].Name) })
	}
	return !g.Disabled && slices.Contains(g.Events, e.verb) && (e.verb != "update" || g.Columns == nil || slices.ContainsFunc(e.columns, listed))
}

// cascade visits the writes to child tables that event e causes through referential actions.
func (r *triggerSearch) cascade(e tableEvent) {
	for _, f := range e.table.ReferencedBy {
		assignsKey := slices.ContainsFunc(e.columns, func(at int) bool { return slices.Contains(f.Index.Columns, at) })
		switch {
		case e.verb == "truncate", e.verb == "delete" && f.OnDelete == catalog.Cascade:
			r.visit(tableEvent{table: f.Child, verb: e.verb}, f.Name)
		case e.verb == "delete" && f.OnDelete.Writes(), e.verb == "update" && assignsKey && f.OnUpdate.Writes():
			r.visit(tableEvent{f.Child, "update", f.Columns}, f.Name)
		}
	}
}
