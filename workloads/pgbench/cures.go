package pgbench

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqlshape"
)

// Cure is a standard fix for concurrency anomalies, applied to the scripts. It had the same effect
// as the original in a serial test; only a concurrent run shows whether it helps.
type Cure struct {
	Name    string
	Scripts []File         // after the rewrite
	Level   txnproto.Level // that they request; DefaultLevel: unchanged
}

// RejectedCure is a standard fix that does not apply to the scripts.
type RejectedCure struct{ Name, Reason string }

// rewrite is a candidate fix.
type rewrite struct {
	name   string
	level  txnproto.Level
	apply  func(*editor) // nil: unavailable
	reason string        // reported if it is unavailable or changes nothing
}

// Cures returns the fixes that apply to the scripts on the system that a protocol is named after.
func (w *Workload) Cures(protocol string) []Cure {
	cures, _ := w.ReviewCures(protocol)
	return cures
}

// ReviewCures is like Cures, but also returns the fixes that do not apply. These may include
// "version column", which is not a rewrite and so never a Cure.
func (w *Workload) ReviewCures(protocol string) (cures []Cure, rejected []RejectedCure) {
	check := equivalence{original: w, protocol: protocol}
	if w.anyScript((*editor).locksUnordered) && !w.anyScript((*editor).joinsStatements) {
		if files, _ := check.finish(w.files()); !slices.Equal(files, w.files()) {
			cures = append(cures, Cure{Name: "order the locks of each statement", Scripts: files})
		}
	}
	for _, r := range w.rewrites(protocol) {
		files, reason := w.rewritten(r)
		if r.apply != nil && w.anyScript((*editor).joinsStatements) {
			reason = `scripts that use \; are not rewritten`
		} else if !slices.Equal(files, w.files()) {
			files, reason = check.finish(files)
		}
		if reason == "" {
			cures = append(cures, Cure{r.name, files, r.level})
		} else {
			rejected = append(rejected, RejectedCure{r.name, reason})
		}
	}
	switch {
	case sql.DialectOf(protocol) == sql.SQLite:
		rejected = append(rejected, RejectedCure{"version column", noRowLocks})
	case !w.portable:
		rejected = append(rejected, RejectedCure{"version column", "its model, the protocol occ-version, needs PostgreSQL syntax"})
	case w.anyScript((*editor).takesNamedLock):
		rejected = append(rejected, RejectedCure{"version column", "its model, the protocol occ-version, has no table or advisory locks"})
	case !w.anyScript((*editor).updatesQueriedTable):
		rejected = append(rejected, RejectedCure{"version column", "no UPDATE follows a query of the same table"})
	case w.Loose():
		rejected = append(rejected, RejectedCure{"version column", "its model, the protocol occ-version, cannot check a read of an earlier transaction"})
	}
	return cures, rejected
}

const noRowLocks = "SQLite locks the whole database"

// rewrites lists the candidates. Of two that perform alike, the earlier is recommended.
func (w *Workload) rewrites(protocol string) []rewrite {
	const noRead = "no unlocked, lockable query precedes a write"
	dialect := sql.DialectOf(protocol)
	atomic := rewrite{name: "read and write in one statement", apply: (*editor).updateInPlace, reason: "no single-table read can be folded into an UPDATE"}
	noKey := rewrite{name: "lock what is read: for no key update", apply: func(e *editor) { e.lockReads("for no key update", false) }, reason: noRead}
	lock := rewrite{name: "lock what is read: for update", apply: func(e *editor) { e.lockReads("for update", dialect.LocksRanges) }, reason: noRead}
	upfront := upfrontLocks{db: &w.db, locksScans: dialect.LocksRanges}
	if txnproto.OriginalOf(protocol) == sql.Postgres.Name {
		upfront.referenced = w.referencedTables()
	}
	ordered := rewrite{name: "lock all rows first, in one order", apply: upfront.apply, reason: "no transaction locks several keys known at BEGIN"}
	skip := rewrite{name: "skip locked", apply: (*editor).skipLocked, reason: "the queue's query already does not wait"}
	if w.holds == nil {
		skip.apply, skip.reason = nil, "not serializable by design, so it requires --invariant"
	}
	switch {
	case dialect == sql.SQLite:
		for _, r := range []*rewrite{&noKey, &lock, &ordered, &skip} {
			r.apply, r.reason = nil, noRowLocks
		}
	case txnproto.OriginalOf(protocol) != sql.Postgres.Name:
		noKey.apply, noKey.reason = nil, "requires --protocol postgres"
	}
	all := []rewrite{atomic, noKey, lock, ordered}
	upfront.reads = true
	if withReads := (rewrite{name: "lock all rows read or written first, in one order", apply: upfront.apply}); ordered.apply != nil {
		locksMore, _ := w.rewritten(withReads)
		if locksWrites, _ := w.rewritten(ordered); !slices.Equal(locksMore, locksWrites) {
			all = append(all, withReads)
		}
	}
	if w.anyScript(func(e *editor) bool { return slices.ContainsFunc(e.parts, e.claims) }) {
		all = append(all, skip)
	}
	levels := dialect.Stricter(protocol)
	switch {
	case levels == nil:
		return append(all, rewrite{name: "stricter isolation level", reason: "requires --protocol postgres or innodb"})
	case w.anyScript((*editor).setsIsolation):
		return append(all, rewrite{name: "stricter isolation level", reason: "a script chooses its level with SET"})
	}
	for _, b := range levels {
		all = append(all, rewrite{b.Name, b.Level, func(e *editor) { e.beginWith(b) }, "no BEGIN has a weaker level"})
	}
	return all
}

func (w *Workload) files() []File {
	var files []File
	for _, s := range w.scripts {
		files = append(files, s.File)
	}
	return files
}

// rewritten returns the scripts after r, and the reason to report if they are unchanged.
func (w *Workload) rewritten(r rewrite) (files []File, reason string) {
	files, reason = w.files(), r.reason
	if r.apply == nil {
		return files, reason
	}
	assigned := w.assignedColumns()
	for i, s := range w.scripts {
		e := newEditor(s, w.names)
		e.assigned = assigned
		r.apply(e)
		files[i].Text, reason = e.text(), cmp.Or(e.obstacle, reason)
	}
	return files, reason
}

func (w *Workload) anyScript(test func(*editor) bool) bool {
	return slices.ContainsFunc(w.scripts, func(s *script) bool { return test(newEditor(s, w.names)) })
}

// Loose reports whether a write depends on a query of another transaction, directly or through
// \set or \if. No isolation level protects such a write.
func (w *Workload) Loose() bool {
	return w.anyScript(func(e *editor) bool {
		return slices.ContainsFunc(e.parts, func(p *part) bool { return p.results && e.feedsOtherTransaction(p) })
	})
}

func (e *editor) feedsOtherTransaction(query *part) bool {
	derived, guardedUntil := slices.Clone(query.defines), 0
	for _, p := range e.parts[query.index+1:] {
		depends := p.index < guardedUntil || p.uses(derived)
		switch {
		case !depends && p.branchEnd >= query.branchEnd:
			derived = slices.DeleteFunc(derived, func(name string) bool { return slices.Contains(p.defines, name) })
		case !depends:
		case p.shape.Writes() && (p.txn == 0 || p.txn != query.txn):
			return true
		case p.does == asksIf, p.does == jumps:
			guardedUntil = max(guardedUntil, p.next)
		case p.does == sets:
			derived = append(derived, p.defines...)
		}
	}
	return false
}

// SkipsLocked reports whether a script uses SKIP LOCKED, whose histories need not be serializable.
func (w *Workload) SkipsLocked() bool {
	return w.anyScript(func(e *editor) bool {
		return slices.ContainsFunc(e.parts, func(p *part) bool { return p.shape.Skips })
	})
}

// Several reports whether a script has more than one transaction, so that a run can end inside it.
func (w *Workload) Several() bool {
	return w.anyScript(func(e *editor) bool {
		n, last := 0, 0
		for _, p := range e.parts {
			if p.txn > last || p.txn == 0 && p.is(sql.Works) {
				n, last = n+1, max(last, p.txn)
			}
		}
		return n > 1
	})
}

func (e *editor) setsIsolation() bool {
	return slices.ContainsFunc(e.parts, func(p *part) bool {
		return p.shape.Kind == sqlshape.SetIsolation || p.is(sql.SetsLevel) && p.statement.Level != txnproto.DefaultLevel
	})
}

func (e *editor) updatesQueriedTable() bool {
	var queried []string
	for _, p := range e.parts {
		if p.shape.Kind == sqlshape.Select {
			queried = append(queried, p.shape.Tables...)
		}
		if p.shape.Kind == sqlshape.Update && slices.Contains(queried, p.shape.Tables[0]) {
			return true
		}
	}
	return false
}

func (e *editor) takesNamedLock() bool {
	return slices.ContainsFunc(e.parts, func(p *part) bool { return p.does == runs && p.statement.TakesNamedLock() })
}
