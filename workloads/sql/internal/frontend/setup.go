package frontend

import (
	"slices"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/kernel/rng"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// setupSession runs the statements of one schema file on the initial rows.
type setupSession struct {
	db      *Database
	session exec.Session
}

// BeginSetup starts loading a file with the given text. The caller must call End on the result.
func (d *Database) BeginSetup(text string) *setupSession {
	d.execs++
	d.Declared.Loading = true
	d.ReadDumpHeader(text)
	random := rng.StreamOf(0, d.execs)
	return &setupSession{db: d, session: d.NewSession(&random)}
}

// Run prepares and runs one statement. If it cannot be prepared, ran is false and the answer has only the
// error. An error does not abort the transaction, so that later statements can report their refusals.
func (s *setupSession) Run(t diag.Source, variable func(string) (value.Value, bool)) (a exec.Answer, ran bool) {
	d := s.db
	st, err := d.prepareSetup(t)
	if err != nil {
		return exec.Answer{Err: err}, false
	}
	a = s.session.Run(&d.Rows, st, variable)
	d.log.KeepSchemaDeviations()
	if a.Ends != exec.GoesOn {
		d.Rows.End(a.Ends == exec.Commit)
	}
	s.session.ClearFailure()
	return a, true
}

// InTransaction reports whether a transaction block is open.
func (s *setupSession) InTransaction() bool { return s.session.Open() }

// End finishes loading the file.
func (s *setupSession) End() { s.db.Declared.Loading = false }

// setupCompiler compiles the statements that are allowed only in a schema, such as those of dump tools.
type setupCompiler struct {
	*diag.Reporter
	db     *Database
	lookup *catalog.Resolver
	exprs  *expr.Compiler
	writes *plan.WriteCompiler
}

// prepareSetup is Prepare for a statement of a schema, which may be the output of a dump tool.
// A statement that cannot affect transactions does nothing and has an empty tag.
func (d *Database) prepareSetup(t diag.Source) (s *exec.Statement, err *diag.Error) {
	defer d.reclassify(t, &err)
	defer diag.Catch(&err)
	s = &exec.Statement{Source: t}
	c := d.newCompiler(s)
	skipped := &exec.Statement{Source: t, Verb: exec.Sets, Command: func(*exec.Executor) {}}
	if strings.HasPrefix(t.Text, `\`) {
		c.setup.checkMetaCommand()
		return skipped, nil
	}
	if c.WordAt(0) == "comment" && sqltext.OutlineOf(t.Text).Has("^ comment on") { // the parser lacks some forms of COMMENT ON
		return skipped, nil
	}
	if d.blankComments(s) || c.ddl.DeclareRoutine() {
		return skipped, nil
	}
	var data string
	s.Text, data, _ = sqltext.Cut(s.Text, ";")
	n := c.parser.parse(s)
	if c.setup.isIrrelevant(n) || c.setup.declareUnused(n) || c.setup.restoreCommand(skipped, n) {
		return skipped, nil
	}
	d.assumed.Add(s.Assumed)
	if set, ok := n.(*nodes.VariableSetStmt); ok {
		c.setup.noteSetupSetting(set)
	}
	if load, ok := n.(*nodes.CopyStmt); ok {
		s.Verb, s.Tag = exec.Defines, "COPY"
		s.Command = func(x *exec.Executor) { c.setup.copyIn(x, load, data, len(t.Text)-len(data)) }
	} else if call := soleCall(n, "setval"); call != nil {
		c.check.CheckExpression(call.Args)
		s.Verb, s.Tag = exec.Defines, "ALTER SEQUENCE"
		s.Command = func(x *exec.Executor) { c.setup.setval(x, call) }
	} else {
		c.statement(s, n)
		c.setup.keepZeros(s)
	}
	if all := d.Declared.EventTriggers; s.Define != nil && len(all) > 0 {
		c.Unsupported("", "event trigger "+all[0]+", fired by "+s.Tag+",")
	}
	return s, nil
}

func (c *setupCompiler) setval(x *exec.Executor, call *nodes.FuncCall) {
	q := c.lookup.SequenceArgument(call)
	args := expr.Evaluate(c.exprs.CompileList(&nodes.List{Items: call.Args.Items[1:]}), x.Run.NewFrame(0, nil))
	if slices.ContainsFunc(args, value.Value.IsNull) {
		return
	}
	q.Last = value.Convert(args[0], value.Int, "bigint").Int()
	if len(args) > 1 && !value.Convert(args[1], value.Bool, "boolean").IsTrue() {
		q.Restart(q.Last)
	}
}
