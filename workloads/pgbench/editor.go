package pgbench

import (
	"slices"
	"strings"

	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
	"interleave/workloads/sql/sqltext"
)

// editor rewrites the commands of a script and preserves the text between them.
type editor struct {
	source string
	parts  []*part // one per command
	begin  string  // if set, starts a transaction around all statements

	assigned map[string][]string // see assignedColumns
	obstacle string              // why a query was left unchanged
}

// part is a command with its analysis and its pending edits.
type part struct {
	*command
	shape     sqlshape.Statement
	index     int
	txn       int      // number of its explicit transaction; 0: autocommit
	branchEnd int      // index of the first later command that can run without this one
	defines   []string // variables

	start, end, stop int // offsets of its text, and of the end of its terminator

	before, body, after string // the terminator goes between body and after
	removed             bool
}

func newEditor(s *script, n *names) *editor {
	e, syntax := &editor{source: s.Text}, sqltext.Detect(s.Text)
	var targets []int // of the jumps over the current command
	offset, txn, count := 0, 0, 0
	implicit := false // \; started the transaction
	manual := false   // autocommit is off
	for i := range s.commands {
		p := &part{command: &s.commands[i], index: i, branchEnd: len(s.commands)}
		if targets = slices.DeleteFunc(targets, func(t int) bool { return t <= i }); len(targets) > 0 {
			p.branchEnd = slices.Min(targets)
		}
		if p.does == asksIf || p.does == jumps {
			targets = append(targets, p.next)
		}
		if p.is(sql.Sets) {
			manual = sqlshape.Parse(p.source.Text).Kind == sqlshape.DisableAutocommit || manual
		}
		if manual && txn == 0 && p.is(sql.Works) {
			count++
			txn, implicit = count, false
		}
		if p.is(sql.Begins) || p.continues && txn == 0 {
			implicit = !p.is(sql.Begins)
			count++
			txn = count
		}
		p.txn = txn
		if implicit && !p.continues || (p.is(sql.Commits) || p.is(sql.RollsBack)) && !e.endsOnlyInBranch(p) {
			txn = 0
		}
		p.start, p.end, p.stop = offset, offset, offset
		if elif := p.does == jumps && s.commands[i+1].source == p.source; !elif { // \elif is two commands
			p.locate(s.Text, syntax)
		}
		offset = p.stop
		p.analyze(n)
		e.parts = append(e.parts, p)
	}
	return e
}

// endsOnlyInBranch reports whether a COMMIT or ROLLBACK is conditional, so that its transaction
// continues in another branch.
func (e *editor) endsOnlyInBranch(end *part) bool {
	for _, p := range slices.Backward(e.parts) {
		switch {
		case p.is(sql.Begins):
			return false
		case p.does == asksIf && p.next > end.index:
			return true
		}
	}
	return false
}

// locate finds the command in the script, searching from p.start.
func (p *part) locate(text string, syntax sqltext.Syntax) {
	first := `\`
	if p.does == runs {
		first = p.source.Text
	}
	for p.start < len(text) && !strings.HasPrefix(text[p.start:], first) {
		p.start += len(syntax.Next(text[p.start:]).Text)
	}
	if p.does != runs {
		_, n := lineOf(text[p.start:])
		p.end, p.stop, p.body = p.start+n, p.start+n, text[p.start:p.start+n]
		return
	}
	p.end = p.start
	for at, t := range syntax.Tokens(text[p.start:min(p.start+len(first), len(text))]) {
		if !t.Blank() { // text added after a trailing comment would become part of it
			p.end = p.start + at + len(t.Text)
		}
	}
	p.body, p.stop = text[p.start:p.end], p.end
	for at, t := range syntax.Tokens(text[p.end:]) {
		switch {
		case t.Text == ";" && !p.results:
			p.stop += at + 1
			return
		case t.Text == `\` && p.results:
			line, _, _ := strings.Cut(text[p.end+at:], "\n")
			p.stop += at + len(line)
			return
		case t.Text == `\` && !strings.HasPrefix(text[p.end+at:], `\;`):
			return
		}
	}
}

func (p *part) analyze(n *names) {
	if p.does == sets {
		p.defines = []string{n.list[p.variable]}
	}
	if p.does == runs {
		p.shape = sqlshape.Parse(p.body)
	}
	if p.results {
		for _, column := range p.statement.Columns {
			p.defines = append(p.defines, p.prefix+column)
		}
	}
}

func (p *part) is(v sql.Verb) bool { return p.does == runs && p.statement.Verb == v }

// uses reports whether the command, as edited, refers to one of the variables.
func (p *part) uses(variables []string) bool { return !p.removed && mentions(p.body, variables) }

func mentions(text string, variables []string) bool {
	found := false
	substitute(text, func(name string) (string, bool) {
		found = found || slices.Contains(variables, name)
		return "", false
	})
	return found
}

// clause returns a top-level clause with its keyword, or "".
func (p *part) clause(keyword string) string {
	start, end := sqlshape.Clause(p.body, keyword)
	return p.body[start:end]
}

// identifier returns a name as SQL, in backticks if the script writes it so.
func (e *editor) identifier(name string) string {
	quoted := "`" + strings.ReplaceAll(name, "`", "``") + "`"
	if strings.Contains(strings.ToLower(e.source), strings.ToLower(quoted)) {
		return quoted
	}
	return sqlshape.Identifier(name)
}

// wrap makes the script one transaction, unless it has an explicit one.
func (e *editor) wrap(begin string) {
	if !e.hasTransaction() {
		e.begin = begin
	}
}

func (e *editor) hasTransaction() bool {
	return slices.ContainsFunc(e.parts, func(p *part) bool { return p.txn > 0 })
}

func (e *editor) joinsStatements() bool {
	return slices.ContainsFunc(e.parts, func(p *part) bool { return p.joined })
}

// text returns the edited script.
func (e *editor) text() string {
	var b strings.Builder
	offset, begun := 0, false
	for _, p := range e.parts {
		b.WriteString(e.source[min(offset, p.start):p.start])
		if e.begin != "" && !begun && (p.does == runs || p.does == asksIf) {
			b.WriteString(e.begin + ";\n")
			begun = true
		}
		offset = max(offset, p.stop)
		if p.removed {
			offset = len(e.source) - len(strings.TrimLeft(e.source[offset:], " \t\r\n"))
			continue
		}
		terminator := e.source[p.end:p.stop]
		if begun && p.does == runs && terminator == "" {
			terminator = ";"
		}
		b.WriteString(p.before + p.body + terminator + p.after)
	}
	b.WriteString(e.source[offset:])
	if begun {
		return strings.TrimSuffix(b.String(), "\n") + "\ncommit;\n"
	}
	return b.String()
}
