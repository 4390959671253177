package pgbench

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
)

// lockReads adds a locking clause to each query that precedes a write in its transaction. An
// aggregate cannot have one, so a separate query locks its input, and the rows that an update could add
// to it.
func (e *editor) lockReads(locking string, gapLocks bool) {
	explicit := e.hasTransaction()
	for i, q := range e.parts {
		s := &q.shape
		if s.Kind != sqlshape.Select || s.Locks || s.OuterJoin || s.Union || s.Tables == nil || q.clause("from") == "" || explicit && q.txn == 0 {
			continue
		}
		if !slices.ContainsFunc(e.parts[i+1:], func(p *part) bool { return p.txn == q.txn && p.shape.Writes() }) {
			continue
		}
		if !gapLocks && e.guardsInsert(q) && !e.claims(q) {
			e.obstacle = "row locks do not block a concurrent INSERT"
			continue
		}
		if s.Grouped {
			where := q.clause("where")
			if !gapLocks && s.Table != "" && e.filtersByAssigned(q) && len(e.stableEqualities(q)) > 0 {
				group, _ := e.selectionOf(q)
				condition, _ := e.matchAny([]selection{group})
				where = "where " + condition
			}
			q.before = fmt.Sprintf("select 1 %s %s;\n", strings.TrimSpace(q.clause("from")+" "+where), locking)
		} else {
			q.body += " " + locking
		}
		e.wrap("begin")
	}
}

// guardsInsert reports whether q summarizes or probes a table into which its transaction then
// inserts. Only gap locks could protect such a query.
func (e *editor) guardsInsert(q *part) bool {
	oneRow := q.results && !q.anyRows && !q.shape.Grouped && q.clause("limit") == ""
	return !oneRow && slices.ContainsFunc(e.parts[q.index+1:], func(p *part) bool {
		return p.txn == q.txn && p.shape.Kind == sqlshape.Insert && p.shape.Table == q.shape.Table
	})
}

// claims reports whether q takes a row from a queue: it picks the row with LIMIT, and its
// transaction then deletes that row or assigns a column by which q filters.
func (e *editor) claims(q *part) bool {
	s := &q.shape
	if s.Kind != sqlshape.Select || s.Table == "" || s.Grouped || q.clause("limit") == "" || q.txn == 0 && e.hasTransaction() {
		return false
	}
	picked := func(c sqlshape.Equality) bool { return mentions(c.Value, q.defines) }
	dequeues := func(a sqlshape.Assignment) bool { return slices.Contains(s.Filtered, a.Column) }
	return slices.ContainsFunc(e.parts[q.index+1:], func(p *part) bool {
		w := &p.shape
		return p.txn == q.txn && w.Table == s.Table && slices.ContainsFunc(w.Equalities, picked) &&
			(w.Kind == sqlshape.Delete || w.Kind == sqlshape.Update && slices.ContainsFunc(w.Assignments, dequeues))
	})
}

// skipLocked makes each query that claims a row pass over the rows that others have claimed.
func (e *editor) skipLocked() {
	for _, q := range e.parts {
		if !e.claims(q) || q.shape.Skips || strings.HasSuffix(strings.ToLower(q.clause("for")), "nowait") {
			continue
		}
		if _, end := sqlshape.Clause(q.body, "for"); end > 0 {
			q.body = q.body[:end] + " skip locked" + q.body[end:]
		} else {
			q.body += " for update skip locked"
		}
		e.wrap("begin")
	}
}

// beginWith raises the isolation of the transactions that are less strict than b.
func (e *editor) beginWith(b sql.Beginning) {
	if e.disablesAutocommit() {
		e.obstacle = "with autocommit off, transactions have no BEGIN to change"
		return
	}
	e.wrap(b.Words)
	for _, p := range e.parts {
		switch {
		case !p.is(sql.Begins):
		case b.Level == txnproto.DefaultLevel && p.statement.LocksDatabase():
		case b.Level != txnproto.DefaultLevel && p.statement.Level >= b.Level:
		case p.shape.ReadOnly: // MySQL accepts READ ONLY only after START TRANSACTION
			p.body = strings.Replace(b.Words, "; begin", "; start transaction", 1) + " read only"
		default:
			p.body = b.Words
		}
	}
}

func (e *editor) disablesAutocommit() bool {
	return slices.ContainsFunc(e.parts, func(p *part) bool { return p.shape.Kind == sqlshape.DisableAutocommit })
}
