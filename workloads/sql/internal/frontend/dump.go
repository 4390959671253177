package frontend

import (
	"reflect"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/sqltext"
)

// checkMetaCommand refuses a psql meta-command unless it can safely be skipped.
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
		if harmless = len(c.db.Tables) == 0; !harmless {
			diag.Raise(diag.NotSupported, "tables already exist: want a dump of a single database")
		}
	}
	if !harmless || strings.Contains(c.Text[1:], `\`) { // a backslash starts another command
		diag.Raise(diag.NotSupported, "psql meta-command %s is not supported: want SQL", sqltext.Excerpt(c.Text))
	}
}

// isIrrelevant reports whether a statement concerns only what is not modelled: roles, privileges,
// comments, namespaces and the restoring session. An extension is refused where it is used.
func (c *setupCompiler) isIrrelevant(n nodes.Node) bool {
	empty := len(c.db.Tables)+len(c.db.Sequences) == 0
	switch n := n.(type) {
	case *nodes.GrantStmt, *nodes.GrantRoleStmt, *nodes.AlterDefaultPrivilegesStmt,
		*nodes.AlterOwnerStmt, *nodes.CreateRoleStmt, *nodes.CreatedbStmt, *nodes.CreateExtensionStmt:
		return true
	case *nodes.ConstraintsSetStmt: // Django emits this after adding a column
		return !n.Deferred
	case *nodes.CreateSchemaStmt:
		return n.SchemaElts.Len() == 0
	case *nodes.DropdbStmt:
		return empty
	case *nodes.DropStmt:
		return empty && n.Missing_ok && nodes.ObjectType(n.RemoveType) != nodes.OBJECT_TABLE
	case *nodes.AlterTableStmt:
		return empty && n.Missing_ok || n.Cmds.Len() > 0 && !slices.ContainsFunc(ast.Items(n.Cmds), func(item nodes.Node) bool {
			kind := nodes.AlterTableType(item.(*nodes.AlterTableCmd).Subtype)
			return !slices.Contains([]nodes.AlterTableType{nodes.AT_ChangeOwner, nodes.AT_SetStatistics, nodes.AT_SetStorage, nodes.AT_ClusterOn, nodes.AT_ReplicaIdentity}, kind)
		})
	case *nodes.VariableSetStmt:
		if n.Args.Len() == 0 {
			return irrelevantSetting(n.Name, "")
		}
		return irrelevantSetting(n.Name, ast.ConstText(n.Args.Items[0]))
	}
	call := soleCall(n, "set_config")
	if call == nil {
		return false
	}
	name := ast.ConstText(call.Args.Items[0])
	return name == "search_path" || irrelevantSetting(name, ast.ConstText(call.Args.Items[1]))
}

// declareUnused records the definition of a view, type or operator that is not modelled, so that it can be
// refused where it is used. It reports false for any other statement.
func (c *setupCompiler) declareUnused(n nodes.Node) bool {
	d := &c.db.Declared
	isView := func(r *nodes.RangeVar) bool { return d.Views[r.Relname] && c.db.Table(r.Relname) == nil }
	switch n := n.(type) {
	case *nodes.ViewStmt:
		d.NoteView(n.View.Relname)
	case *nodes.CreateTableAsStmt:
		if n.Objtype != nodes.OBJECT_MATVIEW {
			return false
		}
		d.NoteView(n.Into.Rel.Relname)
	case *nodes.RefreshMatViewStmt:
		return isView(n.Relation)
	case *nodes.IndexStmt:
		return isView(n.Relation)
	case *nodes.CompositeTypeStmt:
		catalog.Put(&d.SkippedTypes, n.Typevar.Relname, "type")
	case *nodes.CreateRangeStmt:
		catalog.Put(&d.SkippedTypes, ast.LastName(n.TypeName), "type")
	case *nodes.CreateDomainStmt:
		catalog.Put(&d.SkippedTypes, ast.LastName(n.Domainname), "domain")
	case *nodes.AlterDomainStmt:
		return d.SkippedTypes[ast.LastName(n.Typname)] != ""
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

// checkOperator refuses a CREATE OPERATOR that overloads a supported operator. The overload is allowed if all its
// operand types were skipped when the schema was loaded, because no value can then match it. Skipped domains do
// not qualify, because a value of the base type can match a domain.
func (c *setupCompiler) checkOperator(n *nodes.DefineStmt) {
	name := ast.LastName(n.Defnames)
	for _, operand := range []string{"leftarg", "rightarg"} {
		if o := ast.Option(n.Definition, operand); o != nil && slices.Contains(expr.SupportedOperators, name) {
			t, ok := o.Arg.(*nodes.TypeName)
			c.RefuseIf(!ok || c.lookup.SkippedType(t) != "type" || t.ArrayBounds.Len() > 0, name, "CREATE OPERATOR for the built-in operator name "+name)
		}
	}
}

func irrelevantSetting(name, text string) bool {
	is := func(values ...string) bool { return slices.Contains(values, strings.ToLower(text)) }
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
	if !ok || ast.LastName(call.Funcname) != name || call.Args.Len() < 2 || call.Args.Len() > 3 {
		return nil
	}
	return call
}
