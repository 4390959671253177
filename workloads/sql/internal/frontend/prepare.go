package frontend

import (
	"cmp"
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/ddl"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/sqlgrammar"
	"interleave/workloads/sql/sqltext"
)

// Prepare compiles one statement against the current schema. An error includes its position in the text.
func (d *Database) Prepare(t diag.Source) (s *exec.Statement, err *diag.Error) {
	defer d.reclassify(t, &err)
	defer diag.Catch(&err)
	s = &exec.Statement{Source: t}
	c := d.newCompiler(s)
	if d.blankComments(s) {
		return s, nil
	}
	tree := c.parser.parse(s)
	c.statement(s, tree)
	c.findUnlogged(s, tree)
	c.parser.checkTokens()
	s.Deviations = d.log.Deviations
	s.Query.CheckSeries()
	if s.Write != nil {
		s.Write.Query.CheckSeries()
	}
	return s, nil
}

// statementCompiler compiles one statement, by passing it to the compiler for its kind.
type statementCompiler struct {
	*diag.Reporter
	db       *Database
	parser   *statementParser
	check    *plan.Checker
	queries  *plan.Compiler
	writes   *plan.WriteCompiler
	ddl      *ddl.Compiler
	commands *commandCompiler
	setup    *setupCompiler
}

// newCompiler starts the compilation of s.
func (d *Database) newCompiler(s *exec.Statement) *statementCompiler {
	d.log.BeginStatement()
	q := d.env.NewCompiler(&s.Source, &s.Info)
	report, definitions := q.Reporter, ddl.NewCompiler(q, d.dialect)
	return &statementCompiler{
		Reporter: report, db: d, check: definitions.Check, queries: q, writes: q.Writes, ddl: definitions,
		parser:   &statementParser{Reporter: report, db: d},
		commands: &commandCompiler{Reporter: report, db: d, lookup: q.Lookup, check: definitions.Check},
		setup:    &setupCompiler{Reporter: report, db: d, lookup: q.Lookup, exprs: q.Exprs, writes: q.Writes},
	}
}

func (c *statementCompiler) statement(s *exec.Statement, n nodes.Node) {
	c.check.CheckClauses(n)
	if _, creates := n.(*nodes.CreateStmt); !creates || !c.db.Declared.Loading { // a schema's table is created despite refusals, because later statements need it
		c.Log.StopIfRefused()
	}
	if !c.utilityStatement(s, n) {
		c.commonStatement(s, n)
	}

	if s.Write != nil {
		c.writes.DialectClauses(s.Write)
		c.writes.CheckWrite(s.Write)
		s.Columns = s.Write.ColumnNames
	}
	s.NamedLock = cmp.Or(s.NamedLock, s.Advisory.Function)
	if s.Define == nil {
		c.Log.StopIfRefused()
	}
}

// findUnlogged sets s.SkipsLog if s may write an unlogged table. A schema can have such a table as long as it is only read.
func (c *statementCompiler) findUnlogged(s *exec.Statement, tree nodes.Node) {
	if s.OnlyReads() || !slices.ContainsFunc(c.db.Tables, func(t *catalog.Table) bool { return t.Unlogged }) {
		return
	}
	ast.Walk(tree, func(n nodes.Node) {
		r, ok := n.(*nodes.RangeVar)
		if !ok {
			return
		}
		if t := c.db.Table(r.Relname); t != nil && t.Unlogged {
			s.SkipsLog = diag.RefusalWanting(c.Find(t.Name), "a write with the unlogged table "+t.Name, "CREATE TABLE without UNLOGGED"+withoutLog)
		}
	})
}

// withoutLog ends the advice of a refusal in exec.Statement.SkipsLog.
const withoutLog = "; with the setting fsync at 0s, no commit waits for a sync"

// commonStatement compiles a query, a write or a session statement, and refuses any other.
func (c *statementCompiler) commonStatement(s *exec.Statement, n nodes.Node) {
	switch n := n.(type) {
	case *nodes.SelectStmt:
		s.Query, s.Columns = c.queries.Query(n)
		s.Tag = "SELECT"
		s.Query.RoundQuotients()
	case *nodes.InsertStmt, *nodes.UpdateStmt, *nodes.DeleteStmt:
		s.Write = c.writes.Compile(n)
		s.Tag = s.Write.Tag
	case *nodes.TransactionStmt:
		c.commands.transaction(s, n)
	case *nodes.VariableSetStmt:
		c.commands.set(s, n)
	case *nodes.ConstraintsSetStmt:
		c.commands.setConstraints(s, n)
	case *nodes.LockStmt:
		c.commands.lockTables(s, n)
	default:
		word := s.Text
		if i := strings.IndexAny(word, " \t\r\n("); i > 0 {
			word = word[:i]
		}
		what := strings.ToLower(word)
		if words := strings.Fields(strings.Replace(strings.ToLower(sqltext.Excerpt(s.Text)), " or replace", "", 1)); len(words) > 1 && (what == "create" || what == "alter" || what == "set") {
			what += " " + words[1]
		}
		c.Unsupported(word, cmp.Or(plan.OutOfScope(sqltext.OutlineOf(c.Text)), strings.ToUpper(what)))
	}
}

// utilityStatement compiles DDL and the other statements that neither read nor write rows. It reports
// whether n is one of them.
func (c *statementCompiler) utilityStatement(s *exec.Statement, n nodes.Node) bool {
	switch n := n.(type) {
	case *nodes.CreateStmt:
		c.defines(s, "CREATE TABLE", func() { c.ddl.CreateTable(n) })
	case *nodes.IndexStmt:
		c.defines(s, "CREATE INDEX", func() { c.ddl.CreateIndex(n) })
	case *nodes.AlterTableStmt:
		c.defines(s, "ALTER TABLE", func() { c.ddl.AlterTable(n) })
	case *nodes.CreateSeqStmt:
		c.defines(s, "CREATE SEQUENCE", func() {
			if name := n.Sequence.Relname; !n.IfNotExists || c.db.Sequence(name) == nil {
				c.ddl.CreateSequence(name, n.Options)
			}
		})
	case *nodes.AlterSeqStmt:
		c.defines(s, "ALTER SEQUENCE", func() { c.ddl.AlterSequence(n) })
	case *nodes.DropStmt:
		c.defines(s, "DROP TABLE", func() { c.ddl.DropTable(n) })
	case *nodes.TruncateStmt:
		c.defines(s, "TRUNCATE TABLE", func() { c.ddl.Truncate(n) })
	case *nodes.CreateEnumStmt:
		c.defines(s, "CREATE TYPE", func() { c.ddl.CreateEnum(n) })
	case *nodes.AlterEnumStmt:
		c.defines(s, "ALTER TYPE", func() { c.ddl.AlterEnum(n) })
	case *sqlgrammar.Administrative:
		panic(diag.Refusal(0, n.Command+" outside the schema or setup"))
	case *sqlgrammar.Settings:
		c.Unsupported("set", "SET with a user variable, a global variable or several variables")
	case *nodes.VariableSetStmt:
		if n.Name != "names" || !utf8Names[settingValue(n)] {
			return false
		}
		s.Verb, s.Tag, s.Command = exec.Sets, "SET", func(*exec.Executor) {}
	case *nodes.VacuumStmt:
		c.commands.vacuum(s, n)
	case *nodes.CreateTableAsStmt:
		c.Unsupported("as", "CREATE TABLE AS or a materialized view")
	default:
		return false
	}
	return true
}

// defines makes s a DDL statement that calls do when it runs. The statement fails if do records a refusal.
func (c *statementCompiler) defines(s *exec.Statement, tag string, do func()) {
	s.Verb, s.Tag = exec.Defines, tag
	s.Define = func() {
		do()
		c.Log.StopIfRefused()
	}
}
