package sql

import (
	"slices"

	"interleave/internal/indexop"
	"interleave/txnproto"
)

// planIndexEnd makes a query read its index from one end, if it has ORDER BY … DESC or is a lone
// MIN or MAX. q is a copy with one step.
func (q *query) planIndexEnd() {
	var ascending []sorting
	extreme := q.grouped && len(q.groups) == 0 && len(q.aggregates) == 1 && q.aggregates[0].isExtreme()
	switch {
	case extreme:
		ascending = []sorting{{by: q.aggregates[0].args[0], nullFirst: true}}
	case q.plainSort && !slices.ContainsFunc(q.sort, func(s sorting) bool { return !s.down }):
		for _, s := range q.sort {
			ascending = append(ascending, sorting{by: s.by, nullFirst: !s.nullFirst})
		}
	default:
		return
	}
	s := &q.steps[0]
	for _, p := range slices.Concat([]*path{s.path}, s.candidates) {
		byRow := len(p.table.short) > 0 && !p.index.primary() // see inOrder
		usable := p.index == s.path.index || p.score() >= s.path.score() && (extreme || q.limit != nil)
		if usable && p.index.ordered() && p.sortedBy(ascending, 0) && !(extreme && byRow) {
			s.path, q.sorted, q.extreme = p, !extreme, extreme
			q.backward = !extreme || q.aggregates[0].name == "max"
			return
		}
	}
}

// isExtreme reports whether a is MIN or MAX of a plain column.
func (a *aggregate) isExtreme() bool {
	return (a.name == "min" || a.name == "max") && len(a.args) == 1 && a.args[0].origin != nil && a.args[0].name == a.args[0].origin.name
}

// scanBackward visits the records of a range in descending order. It locks the gap after them first.
func (c *cursor) scanBackward(keys interval) bool {
	op := txnproto.Op{Kind: txnproto.Scan, Strength: c.lock.strength, Wait: c.lock.wait}
	if c.gaps {
		gap := op
		gap.Key, gap.Newest, gap.Index = min(keys.end, c.index.end()-1), true, c.index.access(indexop.Gap, 0)
		gap.End = gap.Key + 1
		c.do(gap)
	}
	if op.Index = c.index.access(indexop.Lookup, 0); op.Wait == txnproto.WaitSkip {
		op.Limit, op.Newest = 1, true
	} else {
		op.SQL = txnproto.Backward // without a count: lastRecord finds the start
	}
	for ; keys.first < keys.end; keys.end = op.Key {
		op.Key, op.End = c.lastRecord(keys), keys.end
		for _, record := range slices.Backward(slices.Clone(c.do(op).Rows)) {
			if record.Exists && !c.visit(&record, !(op.Newest && c.index.primary())) {
				return false
			}
		}
	}
	return true
}

// lastRecord returns the key of the last record in a range, committed or not, or else the range's
// first key. Stores scan only forwards, so it probes growing suffixes and then bisects.
func (c *cursor) lastRecord(keys interval) txnproto.Key {
	const probe = 8 // rows
	last, found := keys.first, false
	step := txnproto.Key(probe)
	if c.index.lastSeen >= keys.first && c.index.lastSeen < keys.end {
		step = keys.end - c.index.lastSeen
	}
	for complete := false; !complete && keys.first < keys.end; {
		if found {
			step = (keys.end - keys.first + 1) / 2
		}
		from := keys.end - min(step, keys.end-keys.first)
		live, some := 0, false
		for _, row := range c.do(txnproto.Op{Kind: txnproto.Scan, Key: from, End: keys.end, Limit: probe, Newest: true, SQL: txnproto.Dirty}).Rows {
			if row.Exists {
				live++
			}
			if row.Exists || row.Dirty {
				last, some = row.Key, true
			}
		}
		if some {
			keys.first, found, complete = last+1, true, live < probe
		} else {
			keys.end, step = from, min(16*step, middle)
		}
	}
	c.index.lastSeen = last
	return last
}
