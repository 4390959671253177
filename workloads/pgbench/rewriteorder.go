package pgbench

import (
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
)

// orderedLocks returns the scripts with a fixed lock order for each statement that has locked several
// rows in a serial run. Without one, the order depends on the plan, and two executions can deadlock.
func (r *serialRun) orderedLocks() []File {
	files := r.w.files()
	for i, s := range r.w.scripts {
		e := newEditor(s, r.w.names)
		for _, p := range e.parts {
			if r.multiRow[p.command] {
				e.orderLocks(p, r.w.dialect)
			}
		}
		files[i].Text = e.text()
	}
	return files
}

// orderLocks sorts a locking query by a unique key. PostgreSQL cannot sort a write, so a query locks
// its rows first. That would not help InnoDB, which locks rows before it sorts them.
func (e *editor) orderLocks(p *part, dialect *sql.Dialect) {
	keys, mode := p.statement.LockOrder(e.identifier)
	switch {
	case keys == "":
	case p.shape.Kind == sqlshape.Select:
		p.sortBy(keys)
	case dialect == sql.Postgres && !p.shape.Locks:
		sources, target := p.rowSources()
		if sources == "" {
			return
		}
		locking := "for update"
		if mode == txnproto.ForNoKeyUpdate {
			locking = "for no key update"
		}
		if p.shape.Table == "" {
			locking += " of " + target
		}
		p.before = strings.TrimSpace("select 1 from "+sources+" "+p.clause("where")) + " order by " + keys + " " + locking + ";\n"
		if p.txn == 0 {
			p.before, p.after = "begin;\n"+p.before, "\ncommit;"
			if p.stop == p.end {
				p.after = ";" + p.after
			}
		}
	}
}

// sortBy appends keys to the ORDER BY of a locking query, or adds that clause.
func (p *part) sortBy(keys string) {
	if _, end := sqlshape.Clause(p.body, "order"); end > 0 {
		p.body = p.body[:end] + ", " + keys + p.body[end:]
		return
	}
	var starts []int
	for _, keyword := range []string{"limit", "offset", "fetch", "for", "lock"} {
		if start, _ := sqlshape.Clause(p.body, keyword); start > 0 {
			starts = append(starts, start)
		}
	}
	if starts != nil {
		at := slices.Min(starts)
		p.body = p.body[:at] + "order by " + keys + " " + p.body[at:]
	}
}

// rowSources returns the tables of an UPDATE or DELETE as a FROM list, and the name of its target. It
// returns "" for a statement that starts with WITH.
func (p *part) rowSources() (sources, target string) {
	words := strings.Fields(p.body)
	var first, others string
	switch strings.ToLower(words[0]) {
	case "update":
		set, _ := sqlshape.Clause(p.body, "set")
		first, others = p.body[len(words[0]):set], p.clause("from")
	case "delete":
		first, others = p.clause("from")[len("from"):], p.clause("using")
		first = strings.TrimSuffix(first, others)
	default:
		return "", ""
	}
	words = strings.Fields(first)
	sources, target = strings.Join(words, " "), words[len(words)-1]
	if keyword := strings.IndexAny(others, " \t\r\n("); keyword > 0 {
		sources += ", " + strings.TrimSpace(others[keyword:])
	}
	return sources, target[strings.LastIndexByte(target, '.')+1:]
}

func (e *editor) locksUnordered() bool {
	return slices.ContainsFunc(e.parts, func(p *part) bool {
		if p.does != runs {
			return false
		}
		keys, _ := p.statement.LockOrder(e.identifier)
		return keys != ""
	})
}
