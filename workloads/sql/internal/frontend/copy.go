package frontend

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// copyIn runs COPY … FROM stdin in the text format. The data follows the statement's semicolon and
// starts at offset at of its source.
func (c *setupCompiler) copyIn(x *exec.Executor, n *nodes.CopyStmt, data string, at int) {
	if !n.IsFrom || n.Filename != "" || n.Options.Len() > 0 || n.WhereClause != nil || data == "" {
		c.Unsupported("copy", "COPY other than FROM STDIN with inline rows and no options")
	}
	m := c.writes.Insert(&nodes.InsertStmt{Relation: n.Relation})
	plan.CheckEvent(c.Reporter, &c.db.env, m.Table, "insert")
	c.Log.StopIfRefused()
	for i := range m.Table.Columns {
		m.Columns = append(m.Columns, i)
	}
	if n.Attlist.Len() > 0 {
		m.Columns = c.lookup.Columns(m.Table, ast.Names(n.Attlist))
	}
	rest, data, _ := strings.Cut(data, "\n")
	if len(ast.Split(diag.Source{Text: rest})) > 0 {
		c.Fail(diag.SyntaxError, "stdin", "text after COPY: want its rows to start on the next line")
	}
	at += len(rest) + 1
	for line := range strings.Lines(data[:strings.LastIndexByte(data, '\n')+1]) { // excludes the end marker \.
		if err := copyRow(x, m, strings.TrimRight(line, "\r\n")); err != nil {
			err.At = at
			panic(err)
		}
		at += len(line)
	}
}

func copyRow(x *exec.Executor, m *plan.Write, line string) (err *diag.Error) {
	defer diag.Catch(&err)
	if n := strings.Count(line, "\t") + 1; n != len(m.Columns) {
		diag.Raise("22P04", "COPY %s: the row has %d fields: want %d, separated by tabs", m.Table.Name, n, len(m.Columns))
	}
	m.Rows[0] = m.Rows[0][:0]
	for field := range strings.SplitSeq(line, "\t") {
		m.Rows[0] = append(m.Rows[0], expr.LiteralValue(copyValue(field)))
	}
	x.Writer.Insert(m)
	return nil
}

var copyEscape = regexp.MustCompile(`\\(?:[0-7]{1,3}|x[[:xdigit:]]{1,2}|.|$)`)

func copyValue(field string) value.Value {
	if field == `\N` {
		return value.Value{}
	}
	return value.NewText(copyEscape.ReplaceAllStringFunc(field, func(escape string) string {
		code := escape[1:]
		if code == "" {
			diag.Raise("22P04", `a COPY field ends in a backslash: want \\, \t or \n`)
		}
		if i := strings.Index("bfnrtv", code); i >= 0 {
			return "\b\f\n\r\t\v"[i : i+1]
		}
		if n, err := strconv.ParseUint("0"+code, 0, 16); err == nil { // octal or hexadecimal
			return string([]byte{byte(n)})
		}
		return code
	}))
}
