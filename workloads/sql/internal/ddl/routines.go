package ddl

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/sqltext"
)

// DeclareRoutine records what a setup statement says about a function or trigger. It reports false
// for any other statement.
func (c *Compiler) DeclareRoutine() bool {
	r, ok := sqltext.RoutineOf(c.Text)
	d := &c.DB.Declared
	if c.DB.Rules.CaseInsensitiveNames {
		r.Name = strings.ToLower(r.Name)
	}
	switch {
	case !ok:
		return false
	case r.Verb == "alter":
		return sqltext.OutlineOf(c.Text).Has("owner to")
	case r.Kind == "procedure": // CALL is refused
	case r.Kind == "event trigger" && r.Verb == "create":
		c.RefuseIf(sqltext.OutlineOf(c.Text).Has("on login"), r.Name, "the login trigger "+r.Name)
		d.EventTriggers = append(d.EventTriggers, r.Name)
	case r.Kind == "event trigger":
		d.EventTriggers = slices.DeleteFunc(d.EventTriggers, func(name string) bool { return name == r.Name })
	case r.Kind == "trigger":
		c.declareTrigger(r)
	case r.Verb == "create":
		catalog.Put(&d.Functions, r.Name, true)
	}
	return true
}

func (c *Compiler) declareTrigger(r sqltext.Routine) {
	if c.DB.Rules.CaseInsensitiveNames {
		r.Table = cmp.Or(c.DB.Spelling(r.Table, true), r.Table)
	}
	if r.Verb == "drop" || sqltext.OutlineOf(c.Text).Has("^ create or replace") {
		for _, t := range c.DB.Tables {
			t.Triggers = slices.DeleteFunc(t.Triggers, func(g catalog.Trigger) bool { return g.Name == r.Name && cmp.Or(r.Table, t.Name) == t.Name })
		}
	}
	if r.Verb == "create" && (c.DB.Table(r.Table) != nil || !c.DB.Declared.Views[r.Table]) { // a trigger on a view is ignored, because every statement that uses the view is refused
		t := c.lookup.Table(&nodes.RangeVar{Relname: r.Table})
		t.Triggers = append(t.Triggers, catalog.Trigger{Routine: r, Line: c.Line})
	}
}
