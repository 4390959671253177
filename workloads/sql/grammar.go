package sql

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/sqlgrammar"
	"interleave/internal/sql/sqltext"
)

// A statement is parsed with the grammar of the database's dialect and, if that fails, with
// PostgreSQL's, so that one script can compare protocols. All grammars produce the same trees.

// parse returns the statement's tree and sets its Mode. Clauses without a place in the tree are left
// in declarations.parsed.
func (c *statementParser) parse(st *execStatement) nodes.Node {
	c.db.env.parsed = nil
	c.Text = sqltext.Plain(c.Text)
	if err := sqltext.CheckSize(c.Text); err != nil {
		raise(LimitExceeded, "%v", err)
	}
	if c.db.rules.ServerVariants {
		c.db.writtenFor.AddStatement(c.Text)
	}
	furthest := -1
	if syntax := c.db.rules.Syntax; syntax != sqltext.PostgreSQL {
		p, err := sqlgrammar.Parse(c.Text, syntax, c.db)
		switch {
		case err == nil:
			return c.adopt(st, p)
		case err.Feature != "":
			return c.survey(st, syntax)
		case syntax == sqltext.Detect(c.Text): // it has tokens that PostgreSQL would misread
			panic(syntaxErrorAt(c.Text, err.At))
		}
		furthest = err.At
	}
	if tree := c.parseBorrowed(st); tree != nil {
		return tree
	}
	tree, err := parsePostgres(c.Text)
	if err != nil && err.At >= 0 && err.At < furthest {
		err = syntaxErrorAt(c.Text, furthest)
	}
	if err != nil {
		panic(err)
	}
	return tree
}

// survey records all features that the grammar refuses, and returns the tree without them.
func (c *statementParser) survey(st *execStatement, syntax sqltext.Syntax) nodes.Node {
	p, all := sqlgrammar.Survey(c.Text, syntax, c.db)
	for _, err := range all {
		c.log.refuse(refusal(err.At, err.Feature))
	}
	if p == nil {
		c.log.stopIfRefused()
	}
	return c.adopt(st, p)
}

func (c *statementParser) adopt(st *execStatement, p *sqlgrammar.Statement) nodes.Node {
	c.db.env.parsed, st.Mode = p, p.Mode
	if p.ANSIQuotes {
		c.caveat(onInnoDB, ansiQuotesCaveat)
	}
	for _, clause := range p.Ignored {
		c.schemaCaveat(onAll, clause+" is ignored")
	}
	return p.Tree
}

// parseBorrowed parses the transaction syntax of MySQL and SQLite that all dialects accept. It
// returns nil for any other statement.
func (c *statementParser) parseBorrowed(st *execStatement) nodes.Node {
	switch verb := c.wordAt(0); verb {
	case "begin", "start", "set", "pragma":
		p, _ := sqlgrammar.Parse(c.Text, sqltext.MySQL, nil)
		if p == nil {
			return nil
		}
		if set, ok := p.Tree.(*nodes.VariableSetStmt); ok && verb == "pragma" && set.Name == "lock_timeout" ||
			p.Mode != "" && (verb != "set" || sqltext.OutlineOf(c.Text).Has("session transaction")) {
			st.Mode = p.Mode
			return p.Tree
		}
	case "select":
		at := sqltext.OutlineOf(c.Text).Suffix("lock in share mode")
		if at < 0 {
			return nil
		}
		tree, _ := parsePostgres(c.Text[:at])
		if q, ok := tree.(*nodes.SelectStmt); ok && q.LockingClause == nil {
			st.Mode = "share"
			q.LockingClause = &nodes.List{Items: []nodes.Node{&nodes.LockingClause{Strength: int(nodes.LCS_FORSHARE)}}}
			return q
		}
	}
	return nil
}

// otherGrammars are the grammars besides PostgreSQL's, with the names that messages use for them.
var otherGrammars = []struct {
	syntax           sqltext.Syntax
	system, protocol string
}{{sqltext.MySQL, "MySQL", "innodb"}, {sqltext.SQLite, "SQLite", "sqlite"}}

// otherSyntax names the dialect whose grammar accepts a statement that this one's rejects, or
// returns "".
func (d *frontDatabase) otherSyntax(text string) string {
	var systems, protocols []string
	for _, other := range otherGrammars {
		if _, err := sqlgrammar.Parse(text, other.syntax, nil); other.syntax != d.rules.Syntax && (err == nil || err.Feature != "") {
			systems, protocols = append(systems, other.system), append(protocols, other.protocol)
		}
	}
	if systems == nil || sqltext.OutlineOf(text).Has("?") {
		return ""
	}
	return "under " + d.dialect.Identity().Name + ", " + strings.Join(systems, " or ") + sqltext.OtherSyntax + strings.Join(protocols, " or ") + ")"
}

func syntaxErrorAt(text string, at int) *Error {
	if at >= len(text) {
		return &Error{SyntaxError, "syntax error at end of input", len(text)}
	}
	word := text[at:]
	if n := strings.IndexAny(word, " \t\r\n;"); n > 0 {
		word = word[:n]
	}
	e := errorf(SyntaxError, "syntax error at or near %q", word)
	e.At = at
	return e
}

// Spelling prefers an exact match, which matters if PostgreSQL's grammar created two names that
// differ only in case.
func (d *catalogDB) Spelling(name string, table bool) (spelling string) {
	consider := func(candidate string) {
		if spelling != name && strings.EqualFold(candidate, name) {
			spelling = candidate
		}
	}
	for _, t := range d.tables {
		if table {
			consider(t.name)
			continue
		}
		for i := range t.columns {
			consider(t.columns[i].name)
		}
	}
	return spelling
}
