package sql

import (
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/sql/sqltext"
	"interleave/txnproto"
)

// systems is a set of dialects.
type systems uint8

const (
	onPostgres systems = 1 << iota
	onInnoDB
	onSQLite
	onAll = onPostgres | onInnoDB | onSQLite
)

// deviation is a known difference from some real systems. Statements are prepared before their
// dialect is known, so they carry the deviations of all dialects.
type deviation struct {
	on      systems
	text    string // the caveat, or the refused feature
	word    string // that a refusal points at; "" for a caveat
	lasting bool   // if found in the schema, it applies to all later statements
}

// dialectID identifies a dialect in messages and among the systems of a deviation.
type dialectID struct {
	Name   string
	System systems
}

// diagLog collects the diagnostics of the statement being prepared. Those of the schema persist.
type diagLog struct {
	deviations       []deviation // of the statement; they start with those of the schema
	schemaDeviations []deviation
	refused          []*Error // of the statement
	incomplete       bool     // a statement of the schema was refused
	compiled         int      // expressions of the statement
}

// beginStatement discards the diagnostics of the previous statement.
func (l *diagLog) beginStatement() {
	l.refused, l.compiled, l.deviations = nil, 0, slices.Clone(l.schemaDeviations)
}

// reporter raises the errors and records the caveats of one statement while it is compiled.
type reporter struct {
	*Source
	log     *diagLog
	dialect dialectID // of the schema
}

func (c *reporter) deviate(v deviation) {
	if !slices.Contains(c.log.deviations, v) {
		c.log.deviations = append(c.log.deviations, v)
	}
}

func (c *reporter) caveat(on systems, text string) { c.deviate(deviation{on: on, text: text}) }

func (c *reporter) schemaCaveat(on systems, text string) {
	c.deviate(deviation{on: on, text: text, lasting: true})
}

func (c *reporter) refuseOn(on systems, word, feature string) {
	c.deviate(deviation{on: on, text: feature, word: word})
}

// keepSchemaDeviations is called after each statement of a schema.
func (l *diagLog) keepSchemaDeviations() {
	const limit = 20
	kept := slices.DeleteFunc(slices.Clone(l.deviations), func(v deviation) bool { return !v.lasting })
	l.schemaDeviations = kept[:min(len(kept), limit)]
}

// checkTokens refuses the tokens that MySQL would read differently from the grammar that was used.
func (c *statementParser) checkTokens() {
	syntax, native := sqltext.PostgreSQL, c.db.rules.Syntax == sqltext.MySQL && c.db.env.parsed != nil
	if native {
		syntax = sqltext.MySQL
	} else if sqltext.OutlineOf(c.Text).Has(`"`) {
		c.caveat(onInnoDB, ansiQuotesCaveat)
	}
	for at, t := range syntax.Tokens(c.Text) {
		switch comment := t.Kind == sqltext.Comment; {
		case comment && at > 0 && len(t.Text) > 2 && t.Text[0] == '-' && (isWord(t.Text[2]) || strings.IndexByte("(:`", t.Text[2]) >= 0):
			c.refuseOn(onInnoDB, "--", "-- without a following space")
		case comment && strings.HasPrefix(t.Text, "/*+"):
			c.caveat(onInnoDB, "optimizer hints in comments are ignored")
		case t.Kind == sqltext.Quoted && strings.HasSuffix(t.Text, " '") && strings.Trim(t.Text, " '") != "":
			c.caveat(onInnoDB, "trailing spaces count in comparisons and keys; most of the servers' collations ignore them")
		}
		switch comment := t.Kind == sqltext.Comment; {
		case native:
		case strings.HasPrefix(t.Text, "0x"):
			c.refuseOn(onInnoDB, t.Text, "a hexadecimal literal together with PostgreSQL syntax")
		case comment && strings.HasPrefix(t.Text, "/*!"):
			c.refuseOn(onInnoDB, "/*!", "an executable comment together with PostgreSQL syntax")
		case t.Kind == sqltext.Quoted && strings.Count(t.Text, `\`) > strings.Count(t.Text, `\_`)+strings.Count(t.Text, `\%`):
			c.refuseOn(onInnoDB, `\`, "a backslash in a string together with PostgreSQL syntax")
		}
	}
}

const ansiQuotesCaveat = "double quotes enclose identifiers, as with sql_mode ANSI_QUOTES"

// refusals returns the errors for a statement that this dialect would simulate wrongly.
func (d dialectID) refusals(s *Source, deviations []deviation) (all []*Error) {
	for _, v := range deviations {
		if v.word != "" && v.on&d.System != 0 {
			all = append(all, refusal(find(s.Text, v.word), "under "+d.Name+", "+v.text))
		}
	}
	return all
}

// borrowedSyntax is accepted in every dialect, so that one script can compare protocols.
var borrowedSyntax = []struct {
	missing systems
	phrases []string
}{
	{onPostgres | onInnoDB, []string{"^ begin immediate", "^ begin exclusive", "^ begin deferred", "^ pragma"}},
	{onPostgres | onSQLite, []string{"lock in share mode", "with consistent snapshot", "innodb_lock_wait_timeout"}},
	{onInnoDB | onSQLite, []string{
		"::", "ilike", "array", "generate_series (", "nextval (", "pg_sleep (", "div (", "limit all", "limit null", "from only",
		"for read only", "^ abort", "^ table", "^ begin read", "update only", "select from", "operator (",
	}},
	{onInnoDB, []string{
		"on conflict", "for key share", "for no key update", "nulls first", "nulls last", "distinct from", "default values",
		"random (", "lock_timeout", "session characteristics", "default_transaction_isolation", "^ end", "^ begin transaction",
		"notnull", "isnull", "rollback transaction",
	}},
	{onSQLite, []string{
		"^ set", "^ reset", "^ start transaction", "fetch first", "fetch next", "^ begin work", "on constraint",
		"any (", "some (", "now (", "greatest (", "least (", "repeat (", "lpad (", "md5 (",
		"char_length (", "character_length (", "union distinct",
	}},
}

// Lacks returns the caveats of a statement and its schema, one per line: what the system does not
// have, and what the simulator accepts but does not model. It returns "" if there are none.
func statementCaveats(dialect frontDialect, s *execStatement) string {
	d := dialect.Identity()
	var all []string
	switch {
	case dialect.FrontendRules().LacksLockingClause && s.query != nil && len(s.query.locks) > 0:
		all = append(all, "SQLite has no SELECT FOR UPDATE; the simulator takes a write lock instead")
	case !dialect.ExecutionRules().BeginSetsLevel && s.Verb == Begins && s.Level != txnproto.DefaultLevel:
		all = append(all, "BEGIN ISOLATION LEVEL is PostgreSQL syntax; MySQL uses SET TRANSACTION ISOLATION LEVEL before BEGIN, and SQLite has one level")
	}
	o := sqltext.OutlineOf(s.Text)
	for _, b := range borrowedSyntax {
		if b.missing&d.System == 0 {
			continue
		}
		if name, at := o.Find(b.phrases...); at >= 0 {
			all = append(all, name+" is accepted here, but is not valid in the "+d.Name+" dialect")
		}
	}
	for _, v := range s.deviations {
		if v.word == "" && v.on&d.System != 0 {
			all = append(all, input.Printable(v.text))
		}
	}
	return strings.Join(all, "\n")
}
