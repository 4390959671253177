package repcrec

import (
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
)

// end validates t, and commits or aborts it.
func (m *manager) end(t *txn, in instruction) {
	if failed, why := t.failedAccess(!t.snapshot); failed != nil {
		m.abort(t, in, trace.Reason{Kind: trace.SiteFailure, Mechanism: why}).Sites = []int{failed.number}
		return
	}
	var objection *trace.Reason
	if t.snapshot {
		objection = m.db.earlierCommitter(t)
	}
	if objection == nil && m.protocol == ssi {
		objection = m.db.cycleClosedBy(t)
	}
	if objection != nil {
		m.abort(t, in, *objection)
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
	text := t.name + " commits"
	if failed, why := t.failedAccess(true); failed != nil {
		text += " (" + why + ", but a snapshot read does not need its site to stay up)"
	}
	m.log(in, trace.Committed, text)
	m.finish(t, Outcome{Txn: t.id, Status: trace.StatusCommitted, Text: text})
}

// failedAccess applies the commit rule of available copies: a site must not have failed since t wrote
// to it or, if reads count, read from it. It returns the first site that breaks the rule, or nil.
func (t *txn) failedAccess(readsCount bool) (_ *site, why string) {
	for _, a := range t.accesses {
		if failure, failed := a.site.failureAfter(a.at); failed && (readsCount || a.by.verb == write) {
			return a.site, fmt.Sprintf("site %d failed on line %d, after %s on line %d", a.site.number, failure.line, a.by, a.by.line)
		}
	}
	return nil, ""
}

// earlierCommitter applies first committer wins.
func (db *database) earlierCommitter(t *txn) *trace.Reason {
	for _, x := range db.variables {
		i := slices.IndexFunc(x.versions, func(v *version) bool { return v.committed.tick > t.began.tick })
		if i >= 0 && t.writes[x.index] != nil {
			v := x.versions[i]
			return &trace.Reason{Kind: trace.FirstCommitterWins, Item: x.item(), By: &v.writer.id, FirstCommitter: trace.Write, Mechanism: fmt.Sprintf(
				"first committer wins: %s committed %s on line %d, after %s began on line %d",
				v.writer.name, x, v.committed.line, t.name, t.began.line)}
		}
	}
	return nil
}

// cycleClosedBy looks for a cycle in the serialization graph of t and the committed transactions.
// The assignment asks for one with two consecutive rw edges. After first committer wins, every cycle
// has them.
func (db *database) cycleClosedBy(t *txn) *trace.Reason {
	cycle := shortestCycle(t, func(from *txn) []edge { return db.dependencies(from, t) })
	if cycle == nil {
		return nil
	}
	members, text := describeCycle(cycle)
	return &trace.Reason{Kind: trace.RWCycle, Cycle: members, Mechanism: "its commit would close a cycle with two consecutive rw edges: " + text}
}

// dependencies returns the edges that leave from, as if committing had committed.
func (db *database) dependencies(from, committing *txn) []edge {
	var edges []edge
	for _, x := range db.variables {
		add := func(kind string, to *txn) {
			if to != from && (to == committing || to.outcome.Status == trace.StatusCommitted) {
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
