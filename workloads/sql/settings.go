package sql

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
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
	return argument(n.Args.Items[0])
}

func (c *commandCompiler) set(s *execStatement, n *nodes.VariableSetStmt) {
	s.Verb, s.tag, s.do = Sets, "SET", func(*executor) {}
	c.refuseIf(n.Kind == nodes.VAR_RESET_ALL, "reset", "RESET ALL")
	name, value := strings.ToLower(n.Name), settingValue(n)
	switch name {
	case "transaction":
		s.Verb = SetsLevel
		if c.modes(s, n.Args); s.readOnly != nil && (*s.readOnly || s.Level == txnproto.DefaultLevel) {
			c.refuseOn(onInnoDB, "read", "SET TRANSACTION READ ONLY or READ WRITE")
		}
	case "session characteristics":
		m := &execStatement{}
		c.modes(m, n.Args)
		c.refuseIf(m.readOnly != nil && *m.readOnly, "only", "a read-only session")
		if m.Level != txnproto.DefaultLevel {
			s.do = func(r *executor) { r.run.session.settings.usual = m.Level }
		}
	case "default_transaction_isolation":
		c.refuseIf(n.IsLocal, "local", "SET LOCAL "+name)
		l := c.levelNamed(name, value)
		s.do = func(r *executor) { r.run.session.settings.usual = l }
	case "transaction_isolation", "tx_isolation":
		if c.db.rules.IsolationIsSessionVariable {
			s.Mode, value = "session", strings.ReplaceAll(value, "-", " ")
		}
		c.refuseIf(name == "tx_isolation" && s.Mode != "session", name, "SET tx_isolation outside the innodb dialect")
		s.Verb, s.Level = SetsLevel, c.levelNamed(name, value)
	case "autocommit":
		on := slices.Contains([]string{"1", "on", "true"}, strings.ToLower(value)) || n.Kind == nodes.VAR_SET_DEFAULT
		c.refuseIf(!on && !slices.Contains([]string{"0", "off", "false"}, strings.ToLower(value)), name, "SET autocommit to a value other than 0, 1, ON or OFF")
		c.caveat(onPostgres, "SET autocommit is accepted here, but is not valid in the postgres dialect")
		s.autocommit = &on
	case "journal_mode":
		c.journalMode(s, value)
	case "lock_timeout", "innodb_lock_wait_timeout":
		c.setLockTimeout(s, n, name)
	case "deadlock_timeout":
		c.setDeadlockTimeout(s, n, name)
	case "enable_indexscan", "enable_indexonlyscan", "enable_bitmapscan", "enable_seqscan":
		c.setPlanner(s, n, name, value)
	case "statement_timeout":
		c.refuseIf(c.milliseconds(n, name, 0) > 0, name, name)
	case "idle_in_transaction_session_timeout":
		if c.milliseconds(n, name, 0) > 0 {
			c.caveat(onAll, "SET "+name+" is ignored")
		}
	case "synchronous_commit", "search_path":
		c.caveat(onAll, "SET "+name+" is ignored")
	case "client_min_messages", "application_name":
	default:
		c.beyond(n.Name, "SET "+n.Name)
	}
}

func (c *commandCompiler) levelNamed(setting, value string) txnproto.Level {
	l, ok := levels[strings.ToLower(value)]
	if !ok {
		c.refuseIf(value == "", setting, "resetting "+setting)
		c.fail(InvalidParameter, setting, "invalid value for parameter %q: %q", setting, value)
	}
	return l
}

// noteSetupSetting warns of a setting that was probably meant for the clients. It passes over the
// preamble of pg_dump.
func (c *setupCompiler) noteSetupSetting(n *nodes.VariableSetStmt) {
	switch strings.ToLower(n.Name) {
	case "client_min_messages", "application_name", "search_path", "journal_mode":
	default:
		if settingValue(n) != "0" {
			c.schemaCaveat(onAll, `"`+sqltext.Excerpt(c.Text)+`" in the setup does not affect other sessions`)
		}
	}
}

// vacuum accepts VACUUM and ANALYZE, which have nothing to do here.
func (c *commandCompiler) vacuum(s *execStatement, n *nodes.VacuumStmt) {
	c.caveat(onAll, "VACUUM and ANALYZE are ignored: they take no locks and change no plans")
	if sqltext.OutlineOf(c.Text).Has("full") {
		c.refuseOn(onAll, "full", "concurrent DDL (VACUUM FULL)")
	}
	s.Verb, s.tag = Sets, "VACUUM"
	s.do = func(r *executor) {
		if n.IsVacuumCmd && r.run.session.Open() {
			raise(ActiveTransaction, "VACUUM cannot run inside a transaction block")
		}
	}
}

// checkReadOnly rejects a locking read in a read-only transaction. InnoDB allows shared locks.
func (r *run) checkReadOnly(q *query) {
	for at := range q.parts {
		if l := q.locks[at]; l != nil && (!r.rules.ReadOnlySharesLocks || l.strength == txnproto.ForUpdate) {
			raise(ReadOnlyTransaction, "cannot execute a locking SELECT in a read-only transaction")
		}
	}
}

// sessionSettings is what SET can change.
type sessionSettings struct {
	usual                   txnproto.Level
	timeouts, usualTimeouts timeouts
	scans, usualScans       scanSettings
}

// restore undoes SET on a rollback, which only PostgreSQL does.
func (s *execSession) restore(to sessionSettings) {
	if s.dialect.ExecutionRules().TransactionalSettings {
		s.settings = to
	}
}
