package pgbench

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/sqltext"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// Cure is a change of the scripts that people usually make so that transactions do not spoil each
// other's work. Whether it helps has to be seen.
type Cure struct {
	Name    string
	Scripts []File         // as they are with it
	Level   txnproto.Level // that they ask for then; DefaultLevel: as before
}

// Cures returns the changes that the scripts allow on the system that a protocol is named after.
func (w *Workload) Cures(protocol string) []Cure {
	d := sql.DialectOf(protocol)
	type edit struct {
		name   string
		level  txnproto.Level
		change func(*editor)
	}
	all := []edit{{"read and write in one statement", txnproto.DefaultLevel, (*editor).oneStatement}}
	if d != sql.SQLite { // which locks the whole database
		all = append(all, edit{"lock what is read: for update", txnproto.DefaultLevel, (*editor).lockReads},
			edit{"lock all rows first, in one order", txnproto.DefaultLevel, (*editor).lockInOrder})
	}
	for _, b := range d.Stricter(protocol) {
		if slices.ContainsFunc(w.scripts, func(s *script) bool { return s.asks }) {
			break // they have a level of their own, which may be as strict
		}
		all = append(all, edit{b.Name, b.Level, func(e *editor) { e.begin(b.Words) }})
	}
	var cures []Cure
	for _, c := range all {
		cure := Cure{Name: c.name, Level: c.level}
		changed := false
		for _, s := range w.scripts {
			e := newEditor(s, w.names)
			c.change(e)
			f := s.File
			f.Text = e.text()
			changed = changed || f.Text != s.Text
			cure.Scripts = append(cure.Scripts, f)
		}
		if changed {
			cures = append(cures, cure)
		}
	}
	return cures
}

// Loose reports whether a script writes what a query outside of the same transaction has found. No
// isolation helps there.
func (w *Workload) Loose() bool {
	for _, s := range w.scripts {
		e := newEditor(s, w.names)
		for i := range e.parts {
			q := &e.parts[i]
			if !q.results {
				continue
			}
			for _, u := range e.parts[i+1:] {
				used := false
				sql.Fill(u.source.Text, func(name string) string {
					used = used || strings.HasPrefix(name, q.prefix) && slices.Contains(q.statement.Columns, strings.TrimPrefix(name, q.prefix))
					return ""
				})
				if used && u.writes() && (u.in == 0 || u.in != q.in) {
					return true
				}
			}
		}
	}
	return false
}

// Several reports whether a script is more than one transaction, so that a run can end in its middle.
func (w *Workload) Several() bool {
	for _, s := range w.scripts {
		n := 0
		for _, p := range newEditor(s, w.names).parts {
			if p.statement.Verb == sql.Begins || p.in == 0 && p.statement.Verb == sql.Works {
				n++
			}
		}
		if n > 1 {
			return true
		}
	}
	return false
}

// editor changes the text of a script.
type editor struct {
	*script
	names  *names
	parts  []part // its statements, in order
	before map[int]string
	cut    map[int]int // from where to where text is left out
}

// part is a statement of a script.
type part struct {
	*command
	index   int // among the commands
	at, end int // of its text
	next    int // behind the semicolon or \gset that ends it
	in      int // its transaction; 0: none
	clauses map[string]int
	from    string // the one table that it is about; "": there are several, or none
	where   string // its condition
}

func newEditor(s *script, n *names) *editor {
	e := &editor{script: s, names: n, before: map[int]string{}, cut: map[int]int{}}
	at, in, open := 0, 0, false
	for i := range s.commands {
		c := &s.commands[i]
		if c.does != runs {
			continue
		}
		at = max(at, lineAt(s.Text, c.source.Line)) // words of comments before it are passed over
		p := part{command: c, index: i, at: at + strings.Index(s.Text[at:], c.source.Text)}
		p.end = p.at + len(c.source.Text)
		p.next = p.end + len(ending.FindString(s.Text[p.end:]))
		at = p.next
		if c.statement.Verb == sql.Begins {
			in, open = in+1, true
		}
		if open {
			p.in = in
		}
		if c.statement.Verb == sql.Commits || c.statement.Verb == sql.RollsBack {
			open = false
		}
		p.read()
		e.parts = append(e.parts, p)
	}
	return e
}

// text is the script with its changes.
func (e *editor) text() string {
	var b strings.Builder
	for i := 0; i <= len(e.Text); i++ {
		b.WriteString(e.before[i])
		if to, ok := e.cut[i]; ok && to > i {
			i = to - 1
			continue
		}
		if i < len(e.Text) {
			b.WriteByte(e.Text[i])
		}
	}
	return b.String()
}

// ending is what may end a statement.
var ending = regexp.MustCompile(`^\s*(;|\\gset\b[ \t]*\w*)`)

// lineAt is where a line begins, counted from 1.
func lineAt(text string, line int) int {
	at := 0
	for ; line > 1; line-- {
		at += strings.IndexByte(text[at:], '\n') + 1
	}
	return at
}

// keywords begin the parts of a statement that matter here.
var keywords = []string{
	"select", "insert", "update", "delete", "from", "set", "where", "group", "having", "order", "limit", "offset", "for", "returning", "union",
	"join", "distinct",
}

// read divides the statement at its keywords, those of subqueries apart.
func (p *part) read() {
	text := p.source.Text
	p.clauses = map[string]int{}
	depth := 0
	for i := 0; i < len(text); {
		if t := sqltext.Next(text[i:]); t.Kind == sqltext.Comment || t.Kind == sqltext.Quoted {
			i += len(t.Text)
			continue
		}
		switch text[i] {
		case '(':
			depth++
		case ')':
			depth--
		}
		n := 0
		for i+n < len(text) && isName(text[i+n]) {
			n++
		}
		if word := strings.ToLower(text[i : i+n]); depth == 0 && slices.Contains(keywords, word) {
			if _, there := p.clauses[word]; !there {
				p.clauses[word] = i
			}
		}
		i += max(n, 1)
	}
	after := "from"
	if _, ok := p.clauses["update"]; ok {
		after = "update"
	}
	if from, ok := p.clauses[after]; ok {
		if words := strings.FieldsFunc(p.clause(after, from), func(r rune) bool { return r == ' ' || r == '\n' || r == '\t' }); len(words) == 1 {
			if p.from = words[0]; !strings.Contains(p.from, `"`) {
				p.from = strings.ToLower(p.from)
			}
		}
	}
	if where, ok := p.clauses["where"]; ok {
		p.where = strings.Join(strings.Fields(p.clause("where", where)), " ")
	}
}

// clause is what stands between a keyword and the next one.
func (p *part) clause(word string, at int) string {
	return strings.TrimSpace(p.source.Text[at+len(word) : p.behind(at)])
}

// behind is where the clause that begins at a keyword ends.
func (p *part) behind(at int) int {
	end := len(p.source.Text)
	for _, other := range p.clauses { // order: the least
		if other > at {
			end = min(end, other)
		}
	}
	return end
}

func isName(c byte) bool {
	return c == '_' || c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z'
}

func notName(r rune) bool { return r >= 0x80 || !isName(byte(r)) }

func (p *part) has(word string) bool { _, ok := p.clauses[word]; return ok }

func (p *part) writes() bool {
	return p.has("update") && !p.has("for") || p.has("insert") || p.has("delete")
}

// plain reports whether the statement is a query that locks nothing.
func (p *part) plain() bool {
	return p.statement.Verb == sql.Works && p.has("select") && !p.has("insert") && !p.has("for") && p.from != ""
}

// oneStatement has updates compute from the column what they have from an earlier query of the same
// row: set n = :n + 1 becomes set n = n + 1. A query that nobody needs any more goes.
func (e *editor) oneStatement() {
	for i := range e.parts {
		q := &e.parts[i]
		if !q.plain() || !q.results || q.where == "" || len(q.clauses) > 3 {
			continue
		}
		columns := strings.Split(q.clause("select", q.clauses["select"]), ",")
		if len(columns) != len(q.statement.Columns) {
			continue
		}
		for j := i + 1; j < len(e.parts); j++ {
			u := &e.parts[j]
			if !u.writes() || u.from != "" && u.from != q.from {
				continue
			}
			if u.from != q.from || u.where != q.where || !u.has("set") || strings.Contains(u.clause("set", u.clauses["set"]), ",") || e.sets(q.index, u.index, q.where) {
				break // it changes another row, or may have changed this one
			}
			set := u.clauses["set"]
			from, to := u.at+set, u.at+u.behind(set)
			text := sql.Fill(e.Text[from:to], func(name string) string {
				for k, c := range q.statement.Columns {
					// One column, perhaps with another name: balance as b.
					if words := strings.Fields(columns[k]); name == q.prefix+c && len(words)%2 == 1 && len(words) <= 3 && strings.IndexFunc(words[0], notName) < 0 {
						return words[0]
					}
				}
				return ":" + name
			})
			if text != e.Text[from:to] {
				e.before[from], e.cut[from] = text, to
			}
			break // a second one would see what the first has made
		}
		e.dropUnused(q)
	}
}

// sets reports whether a \set between two commands changes a variable of a text.
func (e *editor) sets(from, to int, text string) bool {
	found := false
	for i := from; i < to; i++ {
		if c := &e.commands[i]; c.does == sets {
			sql.Fill(text, func(name string) string {
				found = found || name == e.names.list[c.variable]
				return ""
			})
		}
	}
	return found
}

// dropUnused takes a query out whose results are in no statement or \command any more.
func (e *editor) dropUnused(q *part) {
	text := e.text()
	for _, c := range q.statement.Columns {
		used := false
		sql.Fill(text, func(name string) string {
			used = used || name == q.prefix+c
			return ""
		})
		if used {
			return
		}
	}
	end := q.next
	for end < len(e.Text) && (e.Text[end] == '\n' || e.Text[end] == ' ') {
		end++
	}
	e.cut[q.at] = end
}

// lockReads has queries lock their rows when a write follows in the same transaction. Where the
// query makes one row of many, the rows are locked by a query before it.
func (e *editor) lockReads() {
	e.oneTransaction()
	for i := range e.parts {
		q := &e.parts[i]
		if !q.plain() || !slices.ContainsFunc(e.parts[i+1:], func(p part) bool { return p.in == q.in && p.writes() }) {
			continue
		}
		if !q.has("group") && !q.has("distinct") && !strings.Contains(q.clause("select", q.clauses["select"]), "(") {
			e.before[q.end] += " for update"
			continue
		}
		where := ""
		if q.where != "" {
			where = " where " + q.where
		}
		e.before[q.at] += fmt.Sprintf("select 1 from %s%s for update;\n", q.from, where)
	}
}

// lockInOrder has a transaction lock the rows of a table in the order of their keys, before it
// changes the first: those that its statements name by a value which is known as it begins.
func (e *editor) lockInOrder() {
	for i := range e.parts {
		b := &e.parts[i]
		if b.statement.Verb != sql.Begins {
			continue
		}
		type rows struct {
			table, key string
			values     []string
		}
		var all []rows
		known := map[string]bool{} // variables that are set before it begins
		for j := range e.commands[:b.index] {
			if c := &e.commands[j]; c.does == sets {
				known[":"+e.names.list[c.variable]] = true
			}
		}
		for j := i + 1; j < len(e.parts) && e.parts[j].in == b.in; j++ {
			p := &e.parts[j]
			key, value, ok := strings.Cut(p.where, "=")
			key, value = strings.TrimSpace(key), strings.TrimSpace(value)
			if !ok || p.from == "" || !p.writes() && !p.has("for") || strings.ContainsAny(key+value, " <>!()") || strings.HasPrefix(value, ":") && !known[value] {
				continue
			}
			at := slices.IndexFunc(all, func(r rows) bool { return r.table == p.from && r.key == key })
			if at < 0 {
				all, at = append(all, rows{table: p.from, key: key}), len(all)
			}
			if !slices.Contains(all[at].values, value) {
				all[at].values = append(all[at].values, value)
			}
		}
		for _, r := range all {
			if len(r.values) > 1 {
				e.before[b.next] += fmt.Sprintf("\nselect 1 from %s where %s in (%s) order by %s for update;", r.table, r.key, strings.Join(r.values, ", "), r.key)
			}
		}
	}
}

// begin has all transactions begin with other words.
func (e *editor) begin(words string) {
	e.oneTransaction()
	for i := range e.parts {
		if p := &e.parts[i]; p.statement.Verb == sql.Begins {
			e.before[p.at], e.cut[p.at] = words, p.end
		}
	}
	for at, text := range e.before { // order: there is one
		if rest, ok := strings.CutPrefix(text, "begin;"); ok {
			e.before[at] = words + ";" + rest
		}
	}
}

// oneTransaction makes one of all statements, where none begins one.
func (e *editor) oneTransaction() {
	if len(e.parts) == 0 || slices.ContainsFunc(e.parts, func(p part) bool { return p.in > 0 }) {
		return
	}
	if last := &e.parts[len(e.parts)-1]; last.next == last.end {
		e.before[last.end] += ";"
	}
	first := e.parts[0].at
	for i := range e.commands {
		if c := &e.commands[i]; c.does == asksIf || c.does == runs {
			first = lineAt(e.Text, c.source.Line)
			break
		}
	}
	e.before[first] += "begin;\n"
	if !strings.HasSuffix(e.Text, "\n") {
		e.before[len(e.Text)] += "\n"
	}
	e.before[len(e.Text)] += "commit;\n"
}
