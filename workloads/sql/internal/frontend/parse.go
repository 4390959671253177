package frontend

import (
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/innodbserver"
	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/sqltext"
)

// statementParser parses one statement.
type statementParser struct {
	*diag.Reporter
	db *Database
}

// A statement is parsed with the grammar of the database's dialect and, if that fails, with
// PostgreSQL's, so that one script can compare protocols. All grammars produce the same trees.

// parse returns the statement's syntax tree and sets its Mode. Clauses that the tree cannot express are left
// in plan.Environment.Parsed.
func (c *statementParser) parse(st *exec.Statement) nodes.Node {
	c.db.env.Parsed = nil
	c.Text = sqltext.Plain(c.Text)
	if err := sqltext.CheckSize(c.Text); err != nil {
		diag.Raise(diag.LimitExceeded, "%v", err)
	}
	if c.db.rules.ServerVariants {
		c.db.serverEvidence.AddStatement(c.Text)
	}
	furthest := -1
	if syntax := c.db.rules.Syntax; syntax != sqltext.PostgreSQL {
		p, err := sqlgrammar.Parse(c.Text, syntax, c.db)
		switch {
		case err == nil:
			return c.adopt(st, p)
		case err.Feature != "":
			return c.parseWithRefusals(st, syntax)
		case syntax == sqltext.Detect(c.Text): // the text has tokens that PostgreSQL's grammar would misread
			panic(diag.SyntaxErrorAt(c.Text, err.At))
		}
		furthest = err.At
	}
	if tree := c.parseBorrowed(st); tree != nil {
		return tree
	}
	tree, err := ast.ParsePostgres(c.Text)
	if err != nil && err.At >= 0 && err.At < furthest {
		err = diag.SyntaxErrorAt(c.Text, furthest)
	}
	if err != nil {
		panic(err)
	}
	return tree
}

// parseWithRefusals records all features that the grammar refuses, and returns the tree without them.
func (c *statementParser) parseWithRefusals(st *exec.Statement, syntax sqltext.Syntax) nodes.Node {
	p, all := sqlgrammar.Survey(c.Text, syntax, c.db)
	for _, err := range all {
		c.Log.Refuse(diag.Refusal(err.At, err.Feature))
	}
	if p == nil {
		c.Log.StopIfRefused()
	}
	return c.adopt(st, p)
}

func (c *statementParser) adopt(st *exec.Statement, p *sqlgrammar.Statement) nodes.Node {
	c.db.env.Parsed, st.Mode = p, p.Mode
	if p.ANSIQuotes {
		c.Caveat(diag.InnoDB, ansiQuotesCaveat)
	}
	for _, clause := range p.Ignored {
		c.SchemaCaveat(diag.AllSystems, clause+" is ignored")
	}
	return p.Tree
}

// parseBorrowed parses the transaction syntax of MySQL and SQLite that all dialects accept. It
// returns nil for any other statement.
func (c *statementParser) parseBorrowed(st *exec.Statement) nodes.Node {
	switch verb := c.WordAt(0); verb {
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
		tree, _ := ast.ParsePostgres(c.Text[:at])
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

// otherSyntax returns the text for a refusal that names the other dialects whose grammars accept the statement. It
// returns "" if there are none.
func (d *Database) otherSyntax(text string) string {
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

// Whether an executable comment such as /*!80000 … */ runs depends on the server. A session prepares its
// statements once the server is known. A schema and a workload's scripts are prepared before that, because
// they can select the server.

// blankComments removes from s the executable comments that the server ignores. If nothing else remains, it makes
// s a no-op and reports true.
func (d *Database) blankComments(s *exec.Statement) (empty bool) {
	if !d.rules.ServerVariants {
		return false
	}
	written := s.Text
	s.Text, s.Assumed = innodbserver.BlankComments(written, d.Protocol, d.Params)
	if s.Text == written || strings.Trim(s.Text, "; \t\r\n") != "" {
		return false
	}
	s.Verb, s.Tag, s.Command = exec.Sets, "SET", func(*exec.Executor) {}
	return true
}
