package frontend

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

func settingValue(n *nodes.VariableSetStmt) string {
	if n.Args.Len() == 0 {
		return ""
	}
	if k, ok := n.Args.Items[0].(*nodes.A_Const); ok {
		if f, ok := k.Val.(*nodes.Float); ok {
			return f.Fval
		}
	}
	return ast.ConstText(n.Args.Items[0])
}

func (c *commandCompiler) set(s *exec.Statement, n *nodes.VariableSetStmt) {
	s.Verb, s.Tag, s.Command = exec.Sets, "SET", func(*exec.Executor) {}
	c.RefuseIf(n.Kind == nodes.VAR_RESET_ALL, "reset", "RESET ALL")
	name, text := strings.ToLower(n.Name), settingValue(n)
	switch name {
	case "transaction":
		s.Verb = exec.SetsLevel
		if c.modes(s, n.Args); s.ReadOnly != nil && (*s.ReadOnly || s.Level == txnproto.DefaultLevel) {
			c.RefuseOn(diag.InnoDB, "read", "SET TRANSACTION READ ONLY or READ WRITE")
		}
	case "session characteristics":
		m := &exec.Statement{}
		c.modes(m, n.Args)
		c.RefuseIf(m.ReadOnly != nil && *m.ReadOnly, "only", "a read-only session")
		if m.Level != txnproto.DefaultLevel {
			s.Command = func(x *exec.Executor) { x.Run.Session.Settings.DefaultLevel = m.Level }
		}
	case "default_transaction_isolation":
		c.RefuseIf(n.IsLocal, "local", "SET LOCAL "+name)
		l := c.levelNamed(name, text)
		s.Command = func(x *exec.Executor) { x.Run.Session.Settings.DefaultLevel = l }
	case "transaction_isolation", "tx_isolation":
		if c.db.rules.IsolationIsSessionVariable {
			s.Mode, text = "session", strings.ReplaceAll(text, "-", " ")
		}
		c.RefuseIf(name == "tx_isolation" && s.Mode != "session", name, "SET tx_isolation outside the innodb dialect")
		s.Verb, s.Level = exec.SetsLevel, c.levelNamed(name, text)
	case "autocommit":
		on := slices.Contains([]string{"1", "on", "true"}, strings.ToLower(text)) || n.Kind == nodes.VAR_SET_DEFAULT
		c.RefuseIf(!on && !slices.Contains([]string{"0", "off", "false"}, strings.ToLower(text)), name, "SET autocommit to a value other than 0, 1, ON or OFF")
		c.Caveat(diag.Postgres, "SET autocommit is accepted here, but is not valid in the postgres dialect")
		s.Autocommit = &on
	case "journal_mode":
		c.journalMode(s, text)
	case "foreign_keys":
		c.RefuseOn(diag.Postgres|diag.InnoDB, name, "SET "+name)
		to := c.toggle(n, name, text)
		s.Command = func(x *exec.Executor) {
			if !x.Run.Session.Open() { // SQLite ignores the pragma inside a transaction.
				x.Run.Session.Settings.ForeignKeys = to
			}
		}
	case "lock_timeout", "innodb_lock_wait_timeout":
		c.setLockTimeout(s, n, name)
	case "deadlock_timeout":
		c.setDeadlockTimeout(s, n, name)
	case "enable_indexscan", "enable_indexonlyscan", "enable_bitmapscan", "enable_seqscan":
		c.setPlanner(s, n, name, text)
	case "statement_timeout", "idle_in_transaction_session_timeout", "idle_session_timeout", "transaction_timeout":
		if c.milliseconds(n, name, 0) > 0 && !c.db.Declared.Loading {
			panic(diag.RefusalWanting(c.Find(name), name+" = "+text, "0, or lock_timeout to limit a wait for a lock"))
		}
	case "synchronous_commit":
		if !resets(n) && !slices.Contains([]string{"on", "true", "yes", "1"}, strings.ToLower(text)) {
			s.SkipsLog = diag.RefusalWanting(c.Find(name), name+" = "+text, "on"+withoutLog)
		}
	case "search_path":
		c.setSearchPath(n)
	case "client_min_messages", "application_name":
	default:
		c.Unsupported(n.Name, "SET "+n.Name)
	}
}

// setSearchPath compiles SET search_path. In a schema file, it places the tables that follow. Table names are unique,
// so elsewhere it has no effect, unless it leads to other tables than those that exist.
func (c *commandCompiler) setSearchPath(n *nodes.VariableSetStmt) {
	var path []string
	for _, item := range ast.Items(n.Args) {
		if schema := ast.ConstText(item); schema != "$user" {
			path = append(path, schema)
		}
	}
	inPath := func(t *catalog.Table) bool { return slices.Contains(path, cmp.Or(t.Schema, "public")) }
	switch {
	case c.db.Declared.Loading:
		c.db.Declared.Schema = cmp.Or(path...)
	case path != nil && !slices.ContainsFunc(c.db.Tables, inPath):
		panic(diag.RefusalWanting(c.Find("search_path"), "search_path = "+strings.Join(path, ", "), "a schema that a table was created in"))
	}
}

func (c *commandCompiler) levelNamed(setting, text string) txnproto.Level {
	l, ok := levels[strings.ToLower(text)]
	if !ok {
		c.RefuseIf(text == "", setting, "resetting "+setting)
		c.Fail(diag.InvalidParameter, setting, "invalid value for parameter %q: %q", setting, text)
	}
	return l
}

// noteSetupSetting refuses or notes a setting in the schema that was probably meant for the clients. It
// ignores the preamble of pg_dump.
func (c *setupCompiler) noteSetupSetting(n *nodes.VariableSetStmt) {
	switch strings.ToLower(n.Name) {
	case "client_min_messages", "application_name", "search_path", "journal_mode":
	case "default_transaction_isolation", "session characteristics": // No dump has these, and a lone session gains nothing from them.
		panic(diag.RefusalWanting(0, "a default isolation level in the setup", "it in each session or script"))
	default:
		if settingValue(n) != "0" {
			c.SchemaCaveat(diag.AllSystems, `"`+sqltext.Excerpt(c.Text)+`" in the setup does not affect other sessions`)
		}
	}
}

// journalMode compiles PRAGMA journal_mode. All variants of the rollback journal take the same locks.
func (c *commandCompiler) journalMode(s *exec.Statement, text string) {
	mode := strings.ToLower(text)
	s.Columns, s.Row = []string{"journal_mode"}, []value.Value{value.NewText(mode)}
	switch mode {
	case "wal", "delete":
	case "truncate", "persist", "memory":
		mode = "delete"
	default:
		c.Unsupported("journal_mode", "PRAGMA journal_mode without one of the values wal, delete, truncate, persist or memory")
	}
	j := &c.db.Journal
	c.RefuseIf(j.Mode != "" && j.Mode != mode && c.db.dialect.ExecutionRules().JournalModes, "journal_mode", "changing between WAL and a rollback journal")
	j.Mode = mode
	s.Command = func(x *exec.Executor) {
		if x.Run.Session.Open() && !j.Applied && x.Run.Rules.JournalModes {
			panic(diag.Refusal(-1, "PRAGMA journal_mode inside a transaction"))
		}
		j.Applied = true
	}
}

// toggle returns the value that n gives to a Boolean setting.
func (c *commandCompiler) toggle(n *nodes.VariableSetStmt, name, text string) exec.Toggle {
	switch strings.ToLower(text) {
	case "on", "true", "yes", "1":
		return exec.On
	case "off", "false", "no", "0":
		return exec.Off
	}
	if !resets(n) {
		c.Fail(diag.InvalidParameter, name, "parameter %q requires a Boolean value, not %q", name, text)
	}
	return exec.Unset
}

// setPlanner compiles PostgreSQL's settings for scan methods. Bitmap and index-only scans are not modelled, so
// their settings have no effect.
func (c *commandCompiler) setPlanner(s *exec.Statement, n *nodes.VariableSetStmt, name, text string) {
	c.RefuseOn(diag.InnoDB|diag.SQLite, name, "SET "+name)
	to := c.toggle(n, name, text)
	set := func(scans *exec.ScanSettings) {
		switch name {
		case "enable_indexscan":
			scans.Index = to
		case "enable_seqscan":
			scans.Sequential = to
		}
	}
	s.Command = func(x *exec.Executor) {
		if !n.IsLocal {
			set(&x.Run.Session.Settings.SessionScans)
		}
		if !n.IsLocal || x.Run.Session.Open() {
			set(&x.Run.Session.Settings.Scans)
		}
	}
}
