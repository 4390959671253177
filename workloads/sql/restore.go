package sql

import (
	"slices"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
)

// This file handles the statements with which mysqldump, mariadb-dump and SQLite's .dump surround
// their tables. dump.go does so for pg_dump.

// utf8Names are the client character sets that agree with how files are decoded.
var utf8Names = map[string]bool{"utf8": true, "utf8mb3": true, "utf8mb4": true, "latin1": true, "ascii": true}

// restoreSettings affect only the speed, logging or durability of the restoring session.
var restoreSettings = strings.Fields(`autocommit unique_checks sql_notes note_verbosity sql_log_bin gtid_purged collation_connection
	character_set_results writable_schema synchronous cache_size user_version application_id legacy_alter_table`)

// restoreCommand reports whether n is such a statement, and makes s carry it out.
func (c *setupCompiler) restoreCommand(s *execStatement, n nodes.Node) bool {
	if c.db.env.parsed == nil {
		return false
	}
	switch n := n.(type) {
	case *sqlgrammar.Administrative:
		c.administer(n)
	case *sqlgrammar.Settings:
		for _, item := range n.Items {
			c.refuseIf(!c.restoreSetting(s, item), item.Name, "SET "+item.Name+" in this form")
		}
	case *nodes.VariableSetStmt:
		if n.Name == "autocommit" && settingValue(n) != "1" {
			c.schemaCaveat(onAll, "SET autocommit in the setup does not affect other sessions")
		}
		return c.restoreSetting(s, sqlgrammar.Setting{Name: n.Name, Value: settingValue(n)})
	case *nodes.InsertStmt:
		c.db.dialect.DecodeDumpedRows(n)
		return strings.HasPrefix(n.Relation.Relname, "sqlite_stat") // planner statistics
	case *nodes.DeleteStmt:
		return n.Relation.Relname == sqliteSequence && c.db.table(sqliteSequence) == nil
	default:
		return false
	}
	return true
}

func (c *setupCompiler) administer(n *sqlgrammar.Administrative) {
	d := &c.db.declared
	switch n.Command {
	case "CREATE VIEW":
		d.noteView(n.Name)
	case "CREATE DATABASE":
		put(&d.collations, nil, n.Name)
		fallthrough
	case "DROP DATABASE":
		if len(c.db.tables) > 0 {
			raise(NotSupported, "tables already exist: want a dump of a single database")
		}
	}
}

// restoreSetting reports whether it accepts a setting. One that copies a variable is taken to
// restore the default, which the dump has saved there.
func (c *setupCompiler) restoreSetting(s *execStatement, v sqlgrammar.Setting) bool {
	switch {
	case strings.HasPrefix(v.Name, "@"), slices.Contains(restoreSettings, v.Name) && (!v.Global || v.Name == "gtid_purged"):
	case v.Global:
		return false
	case v.Name == "names" || v.Name == "character_set_client":
		return v.Copied || utf8Names[v.Value]
	case v.Name == "time_zone":
		return v.Copied || v.Value == "+00:00" || v.Value == "utc"
	case v.Name == "sql_mode":
		c.db.declared.keepZeros = strings.Contains(v.Value, "no_auto_value_on_zero")
		return !strings.Contains(v.Value, "no_backslash_escapes")
	case v.Name != "foreign_key_checks" && v.Name != "foreign_keys":
		return false
	case v.Value == "0" || v.Value == "off" || v.Value == "false" || v.Value == "no":
		s.Verb, s.tag = Defines, "ALTER TABLE" // the definitions that follow depend on it
		s.do = func(r *executor) { r.run.db.suspendReferences() }
	case !c.db.dialect.SchemaRules().BindsForeignKeysLate:
		s.do = func(r *executor) {
			if err := r.run.db.resumeReferences(); err != nil {
				panic(err)
			}
		}
	default:
		c.db.declared.unchecked = false
	}
	return true
}

// keepZeros makes an INSERT store 0 in an AUTO_INCREMENT column under NO_AUTO_VALUE_ON_ZERO.
func (c *setupCompiler) keepZeros(s *execStatement) {
	m := s.change
	if m == nil || !c.db.declared.keepZeros {
		return
	}
	i := slices.IndexFunc(m.columns, func(at int) bool { return m.table.columns[at].autoIncrement })
	constant := func(row []*expression) bool { return row[i] != nil && row[i].certain && row[i].kind == Int }
	if i < 0 || !slices.ContainsFunc(m.rows, func(row []*expression) bool { return constant(row) && row[i].eval(nil).n == 0 }) {
		return
	}
	c.refuseIf(slices.ContainsFunc(m.rows, func(row []*expression) bool { return !constant(row) }),
		"values", "mixing 0 and generated keys under NO_AUTO_VALUE_ON_ZERO")
	s.do = func(r *executor) {
		col := &m.table.columns[m.columns[i]]
		col.autoIncrement = false
		defer func() { col.autoIncrement = true }()
		r.writer.insert(m)
		for _, row := range m.rows {
			col.sequence.last = max(col.sequence.last, row[i].eval(nil).n)
		}
	}
}

// decodeStrings evaluates the calls with which SQLite's .dump writes control characters in VALUES.
func decodeStrings(n nodes.Node) {
	if s, ok := n.(*nodes.SelectStmt); ok {
		for _, row := range items(s.ValuesLists) {
			values := row.(*nodes.List).Items
			for i := range values {
				if text, ok := decodedString(values[i]); ok {
					values[i] = &nodes.A_Const{Val: &nodes.String{Str: text}}
				}
			}
		}
	}
}

// decodedString evaluates a string, replace(s, '\n', char(10)) or unistr('\u000a').
func decodedString(n nodes.Node) (string, bool) {
	if k, ok := n.(*nodes.A_Const); ok {
		_, ok = k.Val.(*nodes.String)
		return argument(k), ok
	}
	call, ok := n.(*nodes.FuncCall)
	if !ok || call.Args.Len() == 0 {
		return "", false
	}
	name, args := lastName(call.Funcname), call.Args.Items
	if code, err := strconv.ParseUint(argument(args[0]), 10, 7); name == "char" && len(args) == 1 {
		return string(rune(code)), err == nil
	}
	var texts []string
	for _, arg := range args {
		text, ok := decodedString(arg)
		if !ok {
			return "", false
		}
		texts = append(texts, text)
	}
	switch {
	case name == "replace" && len(texts) == 3 && len(texts[2]) < len(texts[1]):
		return strings.ReplaceAll(texts[0], texts[1], texts[2]), true
	case name == "unistr" && len(texts) == 1:
		text, err := strconv.Unquote(`"` + strings.ReplaceAll(texts[0], `"`, `\"`) + `"`)
		return text, err == nil
	}
	return "", false
}
