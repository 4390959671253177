package repcrec

import (
	"fmt"
	"slices"
)

// end validates t, and commits or aborts it.
func (m *manager) end(t *txn, in instruction) {
	objection, found := t.failedAccess(!t.snapshot)
	if !found && t.snapshot {
		objection, found = m.db.earlierCommitter(t)
	}
	if !found && m.protocol == ssi {
		objection, found = m.db.cycleClosedBy(t)
	}
	if found {
		m.abort(t, in, objection)
		return
	}
	for _, x := range m.db.variables {
		if w := t.writes[x.index]; w != nil {
			w.version = &version{number: len(x.versions), value: w.value, writer: t, committed: m.now}
			x.versions = append(x.versions, w.version)
			for _, r := range w.replicas {
				r.versions = append(r.versions, w.version)
			}
		}
	}
	step := Step{Event: Committed, Text: t.name + " commits"}
	if harmless, ok := t.failedAccess(true); ok {
		step.Text += " (" + harmless.Text + ", but a snapshot read does not need its site to stay up)"
	}
	m.finish(t, in, step)
}

// failedAccess applies the commit rule of available copies: a site must not have failed since t wrote
// to it or, if reads count, read from it.
func (t *txn) failedAccess(readsCount bool) (Step, bool) {
	for _, a := range t.accesses {
		if failure, failed := a.site.failureAfter(a.at); failed && (readsCount || a.by.verb == write) {
			return Step{Reason: SiteFailure, Sites: []int{a.site.number}, Text: fmt.Sprintf(
				"site %d failed on line %d, after %s on line %d", a.site.number, failure.line, a.by, a.by.line)}, true
		}
	}
	return Step{}, false
}

// earlierCommitter applies first committer wins.
func (db *database) earlierCommitter(t *txn) (Step, bool) {
	for _, x := range db.variables {
		i := slices.IndexFunc(x.versions, func(v *version) bool { return v.committed.tick > t.began.tick })
		if i >= 0 && t.writes[x.index] != nil {
			v := x.versions[i]
			return Step{Reason: FirstCommitter, Variable: x.String(), Conflicts: []string{v.writer.name}, Text: fmt.Sprintf(
				"first committer wins: %s committed %s on line %d, after %s began on line %d",
				v.writer.name, x, v.committed.line, t.name, t.began.line)}, true
		}
	}
	return Step{}, false
}

// cycleClosedBy looks for a cycle in the serialization graph of t and the committed transactions.
// The assignment asks for one with two consecutive rw edges. After first committer wins, every cycle
// has them.
func (db *database) cycleClosedBy(t *txn) (Step, bool) {
	cycle := shortestCycle(t, func(from *txn) []edge { return db.dependencies(from, t) })
	if cycle == nil {
		return Step{}, false
	}
	members, text := describeCycle(cycle)
	return Step{Reason: RWCycle, Conflicts: txnNames(members), Text: "its commit would close a cycle with two consecutive rw edges: " + text}, true
}

// dependencies returns the edges that leave from, as if committing had committed.
func (db *database) dependencies(from, committing *txn) []edge {
	var edges []edge
	for _, x := range db.variables {
		add := func(kind string, to *txn) {
			if to != from && (to == committing || to.outcome.Event == Committed) {
				edges = append(edges, edge{from, to, kind + "(" + x.String() + ")"})
			}
		}
		addOverwriter := func(kind string, v *version) {
			if v.number+1 < len(x.versions) {
				add(kind, x.versions[v.number+1].writer)
			} else if committing.writes[x.index] != nil {
				add(kind, committing)
			}
		}
		if v := from.reads[x.index]; v != nil {
			addOverwriter("rw", v)
		}
		if w := from.writes[x.index]; w != nil && w.version != nil {
			addOverwriter("ww", w.version)
			for _, reader := range w.version.readers {
				add("wr", reader)
			}
		}
	}
	return edges
}
