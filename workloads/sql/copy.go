package sql

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/pgplex/pgparser/nodes"
)

// copyIn runs COPY … FROM stdin in the text format. The data follows the statement's semicolon and
// starts at offset at of its source.
func (c *setupCompiler) copyIn(r *executor, n *nodes.CopyStmt, data string, at int) {
	if !n.IsFrom || n.Filename != "" || n.Options.Len() > 0 || n.WhereClause != nil || data == "" {
		c.beyond("copy", "COPY other than FROM STDIN with inline rows and no options")
	}
	m := c.writes.insert(&nodes.InsertStmt{Relation: n.Relation})
	checkEvent(c.reporter, &c.db.env, m.table, "insert")
	c.log.stopIfRefused()
	for i := range m.table.columns {
		m.columns = append(m.columns, i)
	}
	if n.Attlist.Len() > 0 {
		m.columns = c.lookup.columnsNamed(m.table, names(n.Attlist))
	}
	rest, data, _ := strings.Cut(data, "\n")
	if len(Split(Source{Text: rest})) > 0 {
		c.fail(SyntaxError, "stdin", "text after COPY: want its rows to start on the next line")
	}
	at += len(rest) + 1
	for line := range strings.Lines(data[:strings.LastIndexByte(data, '\n')+1]) { // without the \.
		if err := copyRow(r, m, strings.TrimRight(line, "\r\n")); err != nil {
			err.At = at
			panic(err)
		}
		at += len(line)
	}
}

func copyRow(r *executor, m *changing, line string) (err *Error) {
	defer catch(&err)
	if n := strings.Count(line, "\t") + 1; n != len(m.columns) {
		raise("22P04", "COPY %s: the row has %d fields: want %d, separated by tabs", m.table.name, n, len(m.columns))
	}
	m.rows[0] = m.rows[0][:0]
	for field := range strings.SplitSeq(line, "\t") {
		m.rows[0] = append(m.rows[0], fixed(copyValue(field)))
	}
	r.writer.insert(m)
	return nil
}

var copyEscape = regexp.MustCompile(`\\(?:[0-7]{1,3}|x[[:xdigit:]]{1,2}|.|$)`)

func copyValue(field string) Value {
	if field == `\N` {
		return Value{}
	}
	return TextValue(copyEscape.ReplaceAllStringFunc(field, func(escape string) string {
		code := escape[1:]
		if code == "" {
			raise("22P04", `a COPY field ends in a backslash: want \\, \t or \n`)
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
