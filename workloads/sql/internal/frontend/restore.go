package frontend

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/internal/value"
)

// This file handles the statements that mysqldump, mariadb-dump and SQLite's .dump write around their tables.
// dump.go handles those of pg_dump.

// utf8Names are the client character sets that are compatible with how input files are decoded.
var utf8Names = map[string]bool{"utf8": true, "utf8mb3": true, "utf8mb4": true, "latin1": true, "ascii": true}

// restoreSettings affect only the speed, logging or durability of the restoring session.
var restoreSettings = strings.Fields(`autocommit unique_checks sql_notes note_verbosity sql_log_bin gtid_purged collation_connection
	character_set_results writable_schema synchronous cache_size user_version application_id legacy_alter_table`)

// restoreCommand compiles n into s if n is one of the statements that dump tools write around their tables. It
// reports false for any other statement.
func (c *setupCompiler) restoreCommand(s *exec.Statement, n nodes.Node) bool {
	if c.db.env.Parsed == nil {
		return false
	}
	switch n := n.(type) {
	case *sqlgrammar.Administrative:
		c.administer(n)
	case *sqlgrammar.Settings:
		for _, item := range n.Items {
			c.RefuseIf(!c.restoreSetting(s, item), item.Name, "SET "+item.Name+" in this form")
		}
	case *nodes.VariableSetStmt:
		if n.Name == "autocommit" && settingValue(n) != "1" {
			c.SchemaCaveat(diag.AllSystems, "SET autocommit in the setup does not affect other sessions")
		}
		return c.restoreSetting(s, sqlgrammar.Setting{Name: n.Name, Value: settingValue(n)})
	case *nodes.InsertStmt:
		c.db.dialect.DecodeDumpedRows(n)
		return strings.HasPrefix(n.Relation.Relname, "sqlite_stat") // planner statistics
	case *nodes.DeleteStmt:
		return n.Relation.Relname == catalog.CounterTable && c.db.Table(catalog.CounterTable) == nil
	default:
		return false
	}
	return true
}

func (c *setupCompiler) administer(n *sqlgrammar.Administrative) {
	d := &c.db.Declared
	switch n.Command {
	case "CREATE VIEW":
		d.NoteView(n.Name)
	case "CREATE DATABASE":
		catalog.Put(&d.Collations, nil, n.Name)
		fallthrough
	case "DROP DATABASE":
		if len(c.db.Tables) > 0 {
			diag.Raise(diag.NotSupported, "tables already exist: want a dump of a single database")
		}
	}
}

// restoreSetting compiles a dump's setting into s, and reports whether it is accepted. A setting that copies a
// variable is assumed to restore the default, which the dump has saved in that variable.
func (c *setupCompiler) restoreSetting(s *exec.Statement, v sqlgrammar.Setting) bool {
	switch {
	case strings.HasPrefix(v.Name, "@"), slices.Contains(restoreSettings, v.Name) && (!v.Global || v.Name == "gtid_purged"):
	case v.Global:
		return false
	case v.Name == "names" || v.Name == "character_set_client":
		return v.Copied || utf8Names[v.Value]
	case v.Name == "time_zone":
		return v.Copied || v.Value == "+00:00" || v.Value == "utc"
	case v.Name == "sql_mode":
		c.db.Declared.KeepZeros = strings.Contains(v.Value, "no_auto_value_on_zero")
		return !strings.Contains(v.Value, "no_backslash_escapes")
	case v.Name != "foreign_key_checks" && v.Name != "foreign_keys":
		return false
	case v.Value == "0" || v.Value == "off" || v.Value == "false" || v.Value == "no":
		s.Verb, s.Tag = exec.Defines, "ALTER TABLE" // it counts as DDL, because the definitions that follow depend on it
		s.Command = func(x *exec.Executor) { x.Run.DB.SuspendForeignKeys() }
	case !c.db.dialect.SchemaRules().BindsForeignKeysLate:
		s.Command = func(x *exec.Executor) {
			if err := x.Run.DB.ResumeForeignKeys(); err != nil {
				panic(err)
			}
		}
	default:
		c.db.Declared.ForeignKeysOff, c.db.Declared.ForeignKeysPragma = false, true
		c.SchemaCaveat(diag.SQLite, "PRAGMA foreign_keys in the setup applies to all sessions here; SQLite needs it in each connection")
	}
	return true
}

// keepZeros makes an INSERT store 0 in an AUTO_INCREMENT column under NO_AUTO_VALUE_ON_ZERO.
func (c *setupCompiler) keepZeros(s *exec.Statement) {
	m := s.Write
	if m == nil || !c.db.Declared.KeepZeros {
		return
	}
	i := slices.IndexFunc(m.Columns, func(at int) bool { return m.Table.Columns[at].AutoIncrement })
	constant := func(row []*expr.Expr) bool { return row[i] != nil && row[i].Infallible && row[i].Kind == value.Int }
	if i < 0 || !slices.ContainsFunc(m.Rows, func(row []*expr.Expr) bool { return constant(row) && row[i].Eval(nil).Int() == 0 }) {
		return
	}
	c.RefuseIf(slices.ContainsFunc(m.Rows, func(row []*expr.Expr) bool { return !constant(row) }),
		"values", "mixing 0 and generated keys under NO_AUTO_VALUE_ON_ZERO")
	s.Command = func(x *exec.Executor) {
		col := &m.Table.Columns[m.Columns[i]]
		col.AutoIncrement = false
		defer func() { col.AutoIncrement = true }()
		x.Writer.Insert(m)
		for _, row := range m.Rows {
			col.Sequence.Last = max(col.Sequence.Last, row[i].Eval(nil).Int())
		}
	}
}
