package sql

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// Stored functions and triggers are not executed. A schema may declare them, and a statement is
// refused if it can reach one, whatever rows it finds.

// trigger is a declared trigger of a table.
type trigger struct {
	sqltext.Routine
	line     int
	disabled bool
}

// declareRoutine records what a setup statement says about a function or trigger. It reports false
// for any other statement.
func (c *ddlCompiler) declareRoutine() bool {
	r, ok := sqltext.RoutineOf(c.Text)
	d := &c.db.declared
	if c.db.rules.CaseInsensitiveNames {
		r.Name = strings.ToLower(r.Name)
	}
	switch {
	case !ok:
		return false
	case r.Verb == "alter":
		return sqltext.OutlineOf(c.Text).Has("owner to")
	case r.Kind == "procedure": // CALL is refused
	case r.Kind == "event trigger" && r.Verb == "create":
		c.refuseIf(sqltext.OutlineOf(c.Text).Has("on login"), r.Name, "the login trigger "+r.Name)
		d.eventTriggers = append(d.eventTriggers, r.Name)
	case r.Kind == "event trigger":
		d.eventTriggers = slices.DeleteFunc(d.eventTriggers, func(name string) bool { return name == r.Name })
	case r.Kind == "trigger":
		c.declareTrigger(r)
	case r.Verb == "create":
		put(&d.functions, r.Name, true)
	}
	return true
}

func (c *ddlCompiler) declareTrigger(r sqltext.Routine) {
	if c.db.rules.CaseInsensitiveNames {
		r.Table = cmp.Or(c.db.Spelling(r.Table, true), r.Table)
	}
	if r.Verb == "drop" || sqltext.OutlineOf(c.Text).Has("^ create or replace") {
		for _, t := range c.db.tables {
			t.triggers = slices.DeleteFunc(t.triggers, func(g trigger) bool { return g.Name == r.Name && cmp.Or(r.Table, t.name) == t.name })
		}
	}
	if r.Verb == "create" && (c.db.table(r.Table) != nil || !c.db.declared.views[r.Table]) { // a view is refused where it is used
		t := c.lookup.tableNamed(&nodes.RangeVar{Relname: r.Table})
		t.triggers = append(t.triggers, trigger{Routine: r, line: c.Line})
	}
}

// switchTrigger runs ALTER TABLE … ENABLE or DISABLE TRIGGER. The name "" stands for all.
func (t *table) switchTrigger(name string, on bool) {
	for i := range t.triggers {
		if name == "" || t.triggers[i].Name == name {
			t.triggers[i].disabled = !on
		}
	}
}

// storedFunction returns the name of the stored function that n calls, or "". It may hide a built-in one.
func (c *checker) storedFunction(n *nodes.FuncCall) string {
	path := names(n.Funcname)
	switch {
	case len(path) > 1 && path[0] != "pg_catalog":
		return strings.Join(path, ".")
	case len(path) == 1 && c.db.declared.functions[path[0]]:
		return path[0]
	default:
		return ""
	}
}

// skipsIndex reports whether an index calls a stored function. Only a write needs such an index.
func (c *ddlCompiler) skipsIndex(t *table, n *nodes.IndexStmt) (skipped bool) {
	visitTree(n, func(child nodes.Node) {
		if call, ok := child.(*nodes.FuncCall); ok && c.db.declared.functions[lastName(call.Funcname)] {
			skipped = true
			t.unsupported = append(t.unsupported, "an index on "+t.name+": "+refusal(-1, "stored function "+lastName(call.Funcname)).Text)
		}
	})
	return skipped
}

// tableEvent is a kind of write to a table.
type tableEvent struct {
	table   *table
	verb    string // insert, update, delete or truncate
	columns []int  // that an update assigns
}

// reach finds the triggers and the unsupported checks and defaults that a statement's writes can reach.
type reach struct {
	*reporter
	db      *planEnv
	verb    string // of the statement
	target  *table
	visited []tableEvent
}

// checkReach refuses a write that can reach something unsupported.
func (c *writeCompiler) checkReach(m *changing) {
	t := m.table
	r := &reach{reporter: c.reporter, db: c.db, verb: strings.Fields(m.tag)[0], target: t}
	own := tableEvent{t, strings.ToLower(r.verb), m.columns}
	if m.conflict.replace {
		r.verb = "REPLACE"
	}
	r.visit(own, "")
	if m.conflict.values != nil {
		r.visit(tableEvent{t, "update", m.conflict.columns}, "")
	}
	if m.conflict.replace && c.db.rules.ReplaceSkipsTriggers {
		r.cascade(tableEvent{table: t, verb: "delete"})
	} else if m.conflict.replace {
		r.visit(tableEvent{table: t, verb: "delete"}, "")
	}
	for at := range t.columns {
		if text := t.columns[at].unsupportedDefault; text != "" && m.usesDefault(at) {
			r.refuse(text)
		}
	}
}

func (m *changing) usesDefault(column int) bool {
	i, j := slices.Index(m.columns, column), slices.Index(m.conflict.columns, column)
	if i < 0 {
		return m.tag != "UPDATE" && m.tag != "DELETE"
	}
	return m.values != nil && m.values[i] == nil || j >= 0 && m.conflict.values[j] == nil ||
		slices.ContainsFunc(m.rows, func(row []*expression) bool { return row[i] == nil })
}

// checkEvent is checkReach for COPY and TRUNCATE.
func checkEvent(c *reporter, db *planEnv, t *table, verb string) {
	r := &reach{reporter: c, db: db, verb: strings.ToUpper(c.wordAt(0)), target: t}
	r.visit(tableEvent{table: t, verb: verb}, "")
}

func (r *reach) refuse(text string) {
	r.log.refuse(&Error{NotSupported, text, r.find(r.target.name)})
}

// visit examines an event, which a foreign key may have caused.
func (r *reach) visit(e tableEvent, foreignKey string) {
	if slices.ContainsFunc(r.visited, func(o tableEvent) bool {
		return o.table == e.table && o.verb == e.verb && slices.Equal(o.columns, e.columns)
	}) {
		return
	}
	r.visited = append(r.visited, e)
	for _, g := range e.table.triggers {
		if g.firesOn(e) && (foreignKey == "" || !r.db.rules.CascadesSkipTriggers) {
			cause := r.verb + " on " + r.target.name
			if foreignKey != "" {
				cause += " through foreign key " + foreignKey
			}
			r.refuse(refusal(-1, fmt.Sprintf("trigger %s on %s (line %d), fired by %s,", g.Name, e.table.name, g.line, cause)).Text)
		}
	}
	if (e.verb == "insert" || e.verb == "update") && !r.db.declared.loading { // the initial rows are taken to be valid
		for _, text := range e.table.unsupported {
			r.refuse(text)
		}
	}
	r.cascade(e)
}

func (g *trigger) firesOn(e tableEvent) bool {
	listed := func(at int) bool {
		return slices.ContainsFunc(g.Columns, func(name string) bool { return strings.EqualFold(name, e.table.columns[at].name) })
	}
	return !g.disabled && slices.Contains(g.Events, e.verb) && (e.verb != "update" || g.Columns == nil || slices.ContainsFunc(e.columns, listed))
}

// cascade visits the events that the referential actions on e cause.
func (r *reach) cascade(e tableEvent) {
	for _, f := range e.table.referred {
		assignsKey := slices.ContainsFunc(e.columns, func(at int) bool { return slices.Contains(f.index.columns, at) })
		switch {
		case e.verb == "truncate", e.verb == "delete" && f.onDelete == cascade:
			r.visit(tableEvent{table: f.from, verb: e.verb}, f.name)
		case e.verb == "delete" && f.onDelete.writes(), e.verb == "update" && assignsKey && f.onUpdate.writes():
			r.visit(tableEvent{f.from, "update", f.columns}, f.name)
		}
	}
}
