package frontend

import (
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/sqltext"
)

// checkTokens refuses the tokens that MySQL would interpret differently from the grammar that parsed the
// statement.
func (c *statementParser) checkTokens() {
	syntax, native := sqltext.PostgreSQL, c.db.rules.Syntax == sqltext.MySQL && c.db.env.Parsed != nil
	if native {
		syntax = sqltext.MySQL
	} else if sqltext.OutlineOf(c.Text).Has(`"`) {
		c.Caveat(diag.InnoDB, ansiQuotesCaveat)
	}
	for at, t := range syntax.Tokens(c.Text) {
		switch comment := t.Kind == sqltext.Comment; {
		case comment && at > 0 && len(t.Text) > 2 && t.Text[0] == '-' && (diag.IsWordByte(t.Text[2]) || strings.IndexByte("(:`", t.Text[2]) >= 0):
			c.RefuseOn(diag.InnoDB, "--", "-- without a following space")
		case comment && strings.HasPrefix(t.Text, "/*+"):
			c.RefuseOn(diag.InnoDB, "/*+", "an optimizer hint in a comment, unlike FORCE INDEX,")
		case t.Kind == sqltext.Quoted && strings.HasSuffix(t.Text, " '") && strings.Trim(t.Text, " '") != "":
			c.Caveat(diag.InnoDB, "trailing spaces count in comparisons and keys; most of the servers' collations ignore them")
		}
		switch comment := t.Kind == sqltext.Comment; {
		case native:
		case strings.HasPrefix(t.Text, "0x"):
			c.RefuseOn(diag.InnoDB, t.Text, "a hexadecimal literal together with PostgreSQL syntax")
		case comment && strings.HasPrefix(t.Text, "/*!"):
			c.RefuseOn(diag.InnoDB, "/*!", "an executable comment together with PostgreSQL syntax")
		case t.Kind == sqltext.Quoted && strings.Count(t.Text, `\`) > strings.Count(t.Text, `\_`)+strings.Count(t.Text, `\%`):
			c.RefuseOn(diag.InnoDB, `\`, "a backslash in a string together with PostgreSQL syntax")
		}
	}
}

const ansiQuotesCaveat = "double quotes enclose identifiers, as with sql_mode ANSI_QUOTES"

// borrowedSyntax lists syntax that some systems lack. Every dialect accepts it, so that one script can compare
// protocols.
var borrowedSyntax = []struct {
	missing diag.Systems
	phrases []string
}{
	{diag.Postgres | diag.InnoDB, []string{"^ begin immediate", "^ begin exclusive", "^ begin deferred", "^ pragma"}},
	{diag.Postgres | diag.SQLite, []string{"lock in share mode", "with consistent snapshot", "innodb_lock_wait_timeout"}},
	{diag.InnoDB | diag.SQLite, []string{
		"::", "ilike", "array", "generate_series (", "nextval (", "pg_sleep (", "div (", "limit all", "limit null", "from only",
		"for read only", "^ abort", "^ table", "^ begin read", "update only", "select from", "operator (",
	}},
	{diag.InnoDB, []string{
		"on conflict", "for key share", "for no key update", "nulls first", "nulls last", "distinct from", "default values",
		"random (", "lock_timeout", "session characteristics", "default_transaction_isolation", "^ end", "^ begin transaction",
		"notnull", "isnull", "rollback transaction",
	}},
	{diag.SQLite, []string{
		"^ set", "^ reset", "^ start transaction", "fetch first", "fetch next", "^ begin work", "on constraint",
		"any (", "some (", "now (", "greatest (", "least (", "repeat (", "lpad (", "md5 (",
		"char_length (", "character_length (", "union distinct",
	}},
}

// StatementCaveats returns the caveats of a statement and its schema. They
// name syntax that the dialect's real server lacks, and features that the simulator accepts but does not model.
func StatementCaveats(dialect Dialect, s *exec.Statement) []message.Message {
	d := dialect.Identity()
	var all []message.Message
	switch {
	case dialect.FrontendRules().LacksLockingClause && s.Query != nil && len(s.Query.Locks) > 0:
		all = append(all, message.Text("SQLite has no SELECT FOR UPDATE; the simulator takes a write lock instead"))
	case !dialect.ExecutionRules().BeginSetsLevel && s.Verb == exec.Begins && s.Level != txnproto.DefaultLevel:
		all = append(all, message.Text("BEGIN ISOLATION LEVEL is PostgreSQL syntax; MySQL uses SET TRANSACTION ISOLATION LEVEL before BEGIN, and SQLite has one level"))
	}
	o := sqltext.OutlineOf(s.Text)
	for _, b := range borrowedSyntax {
		if b.missing&d.System == 0 {
			continue
		}
		if name, at := o.Find(b.phrases...); at >= 0 {
			all = append(all, message.Text(name+" is accepted here, but is not valid in the "+d.Name+" dialect"))
		}
	}
	for _, v := range s.Deviations {
		if v.Word == "" && v.Systems&d.System != 0 {
			all = append(all, message.Restore(input.Printable(v.Text), v.Message))
		}
	}
	return all
}
