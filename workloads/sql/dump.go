package sql

import (
	"reflect"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
)

// prepareSetup is Prepare for a statement of a schema, which may be the output of a dump tool.
// A statement that cannot affect transactions does nothing and has an empty tag.
func (d *frontDatabase) prepareSetup(t Source) (s *execStatement, err *Error) {
	defer d.reclassify(t, &err)
	defer catch(&err)
	s = &execStatement{statementHeader: statementHeader{Source: t}}
	c := d.newCompiler(s)
	skipped := &execStatement{statementHeader: statementHeader{Source: t, Verb: Sets}, do: func(*executor) {}}
	if strings.HasPrefix(t.Text, `\`) {
		c.setup.checkMetaCommand()
		return skipped, nil
	}
	if c.wordAt(0) == "comment" && sqltext.OutlineOf(t.Text).Has("^ comment on") { // the parser lacks some of its forms
		return skipped, nil
	}
	if d.blankComments(s) || c.ddl.declareRoutine() {
		return skipped, nil
	}
	var data string
	s.Text, data, _ = sqltext.Cut(s.Text, ";")
	n := c.parser.parse(s)
	if c.setup.irrelevant(n) || c.setup.declareUnused(n) || c.setup.restoreCommand(skipped, n) {
		return skipped, nil
	}
	d.assumed.Add(s.assumed)
	if set, ok := n.(*nodes.VariableSetStmt); ok {
		c.setup.noteSetupSetting(set)
	}
	if load, ok := n.(*nodes.CopyStmt); ok {
		s.Verb, s.tag = Defines, "COPY"
		s.do = func(r *executor) { c.setup.copyIn(r, load, data, len(t.Text)-len(data)) }
	} else if call := soleCall(n, "setval"); call != nil {
		c.check.checkExpression(call.Args)
		s.Verb, s.tag = Defines, "ALTER SEQUENCE"
		s.do = func(r *executor) { c.setup.setval(r, call) }
	} else {
		c.statement(s, n)
		c.setup.keepZeros(s)
	}
	if all := d.declared.eventTriggers; s.define != nil && len(all) > 0 {
		c.beyond("", "event trigger "+all[0]+", fired by "+s.tag+",")
	}
	return s, nil
}

// checkMetaCommand accepts the psql commands that can be skipped.
func (c *setupCompiler) checkMetaCommand() {
	words := append(strings.Fields(c.Text), "")
	harmless := false
	switch words[0] {
	case `\restrict`, `\unrestrict`, `\echo`, `\timing`:
		harmless = true
	case `\encoding`:
		harmless = irrelevantSetting("client_encoding", words[1])
	case `\set`:
		harmless = words[1] == "ON_ERROR_STOP"
	case `\connect`, `\c`:
		if harmless = len(c.db.tables) == 0; !harmless {
			raise(NotSupported, "tables already exist: want a dump of a single database")
		}
	}
	if !harmless || strings.Contains(c.Text[1:], `\`) { // a backslash starts another command
		raise(NotSupported, "psql meta-command %s is not supported: want SQL", sqltext.Excerpt(c.Text))
	}
}

// irrelevant reports whether a statement concerns only what is not modelled: roles, privileges,
// comments, namespaces and the restoring session. An extension is refused where it is used.
func (c *setupCompiler) irrelevant(n nodes.Node) bool {
	empty := len(c.db.tables)+len(c.db.sequences) == 0
	switch n := n.(type) {
	case *nodes.GrantStmt, *nodes.GrantRoleStmt, *nodes.AlterDefaultPrivilegesStmt,
		*nodes.AlterOwnerStmt, *nodes.CreateRoleStmt, *nodes.CreatedbStmt, *nodes.CreateExtensionStmt:
		return true
	case *nodes.ConstraintsSetStmt: // Django's, after adding a column
		return !n.Deferred
	case *nodes.CreateSchemaStmt:
		return n.SchemaElts.Len() == 0
	case *nodes.DropdbStmt:
		return empty
	case *nodes.DropStmt:
		return empty && n.Missing_ok && nodes.ObjectType(n.RemoveType) != nodes.OBJECT_TABLE
	case *nodes.AlterTableStmt:
		return empty && n.Missing_ok || n.Cmds.Len() > 0 && !slices.ContainsFunc(items(n.Cmds), func(item nodes.Node) bool {
			kind := nodes.AlterTableType(item.(*nodes.AlterTableCmd).Subtype)
			return !slices.Contains([]nodes.AlterTableType{nodes.AT_ChangeOwner, nodes.AT_SetStatistics, nodes.AT_SetStorage, nodes.AT_ClusterOn, nodes.AT_ReplicaIdentity}, kind)
		})
	case *nodes.VariableSetStmt:
		if n.Args.Len() == 0 {
			return irrelevantSetting(n.Name, "")
		}
		return irrelevantSetting(n.Name, argument(n.Args.Items[0]))
	}
	call := soleCall(n, "set_config")
	if call == nil {
		return false
	}
	name := argument(call.Args.Items[0])
	return name == "search_path" || irrelevantSetting(name, argument(call.Args.Items[1]))
}

// declareUnused reports whether a statement is about a view, type or operator that is not modelled,
// and so is refused where it is used.
func (c *setupCompiler) declareUnused(n nodes.Node) bool {
	d := &c.db.declared
	isView := func(r *nodes.RangeVar) bool { return d.views[r.Relname] && c.db.table(r.Relname) == nil }
	switch n := n.(type) {
	case *nodes.ViewStmt:
		d.noteView(n.View.Relname)
	case *nodes.CreateTableAsStmt:
		if n.Objtype != nodes.OBJECT_MATVIEW {
			return false
		}
		d.noteView(n.Into.Rel.Relname)
	case *nodes.RefreshMatViewStmt:
		return isView(n.Relation)
	case *nodes.IndexStmt:
		return isView(n.Relation)
	case *nodes.CompositeTypeStmt:
		put(&d.skippedTypes, n.Typevar.Relname, "type")
	case *nodes.CreateRangeStmt:
		put(&d.skippedTypes, lastName(n.TypeName), "type")
	case *nodes.CreateDomainStmt:
		put(&d.skippedTypes, lastName(n.Domainname), "domain")
	case *nodes.AlterDomainStmt:
		return d.skippedTypes[lastName(n.Typname)] != ""
	case *nodes.DefineStmt:
		if n.Kind != nodes.OBJECT_OPERATOR {
			return false
		}
		c.checkOperator(n)
	default:
		return false
	}
	return true
}

// checkOperator refuses an overload of a supported operator, unless no value can have its operand
// types. A value of a domain's base type can, and a literal can take any type.
func (c *setupCompiler) checkOperator(n *nodes.DefineStmt) {
	name := lastName(n.Defnames)
	for _, operand := range []string{"leftarg", "rightarg"} {
		if o := option(n.Definition, operand); o != nil && slices.Contains(supportedOperators, name) {
			t, ok := o.Arg.(*nodes.TypeName)
			c.refuseIf(!ok || c.lookup.skippedType(t) != "type" || t.ArrayBounds.Len() > 0, name, "CREATE OPERATOR for the built-in operator name "+name)
		}
	}
}

// skippedType returns "type" or "domain" if n names one that declareUnused has skipped, and else "".
func (r *resolver) skippedType(n *nodes.TypeName) string {
	path := names(n.Names)
	name := path[len(path)-1]
	if _, builtin := types[name]; builtin && (len(path) == 1 || path[0] == "pg_catalog") {
		return ""
	}
	return r.db.declared.skippedTypes[name]
}

func irrelevantSetting(name, value string) bool {
	is := func(values ...string) bool { return slices.Contains(values, strings.ToLower(value)) }
	switch strings.ToLower(name) {
	case "check_function_bodies", "xmloption", "row_security", "default_tablespace", "escape_string_warning", "transaction_timeout",
		"session_authorization", "role", "default_toast_compression", "maintenance_work_mem", "work_mem":
		return true
	case "client_encoding":
		return is("utf8", "utf-8", "unicode", "sql_ascii", "latin1", "win1252")
	case "standard_conforming_strings":
		return is("on", "true")
	case "default_with_oids":
		return is("off", "false")
	case "default_table_access_method":
		return is("heap")
	default:
		return false
	}
}

// soleCall returns the call in SELECT name(a, b[, c]), or nil for any other statement.
func soleCall(n nodes.Node, name string) *nodes.FuncCall {
	s, ok := n.(*nodes.SelectStmt)
	if !ok || s.TargetList.Len() != 1 || !reflect.DeepEqual(s, &nodes.SelectStmt{TargetList: s.TargetList}) {
		return nil
	}
	call, ok := s.TargetList.Items[0].(*nodes.ResTarget).Val.(*nodes.FuncCall)
	if !ok || lastName(call.Funcname) != name || call.Args.Len() < 2 || call.Args.Len() > 3 {
		return nil
	}
	return call
}
