package sql

import (
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// reversedSort returns the ascending order whose reverse is q's, or nil if there is none.
func (q *query) reversedSort() (ascending []sorting) {
	if !q.plainSort || slices.ContainsFunc(q.sort, func(s sorting) bool { return !s.down }) {
		return nil
	}
	for _, s := range q.sort {
		ascending = append(ascending, sorting{by: s.by, nullFirst: !s.nullFirst})
	}
	return ascending
}

// planIndexEnd makes a query with ORDER BY … DESC read its index backwards. q is a copy with one step.
func (q *query) planIndexEnd() {
	ascending := q.reversedSort()
	if ascending == nil {
		return
	}
	s := &q.steps[0]
	for _, p := range slices.Concat([]*path{s.path}, s.candidates) {
		usable := p.index == s.path.index || p.score() >= s.path.score() && q.limit != nil
		if usable && p.index.ordered() && p.sortedBy(ascending, 0) {
			s.path, q.sorted, q.backward = p, true, true
			return
		}
	}
}

// scanBackward visits the records of a range in descending order. It locks the gap after them first,
// and the record before them last.
func (c *cursor) scanBackward(keys interval) bool {
	op := txnproto.Op{Kind: txnproto.Scan, Strength: c.lock.strength, Wait: c.lock.wait}
	if c.gaps {
		c.lockGap(min(keys.end, c.index.end()-1))
	}
	if op.Index = c.index.access(indexop.Lookup, 0); op.Wait == txnproto.WaitSkip {
		op.Limit, op.Newest = 1, true
	} else {
		op.SQL = txnproto.Backward // without a count: lastRecord finds the start
	}
	for ; keys.first < keys.end; keys.end = op.Key {
		op.Key, op.End = c.lastRecord(keys), keys.end
		for _, record := range slices.Backward(slices.Clone(c.engine.access.do(op).Rows)) {
			if record.Exists && !c.visit(&record, !(op.Newest && c.index.primary())) {
				return false
			}
		}
	}
	c.underrun(interval{c.index.start(), keys.first})
	return true
}

// lockGap locks the gap before the first record from k on.
func (c *cursor) lockGap(k txnproto.Key) {
	c.engine.access.do(txnproto.Op{Kind: txnproto.Scan, Key: k, End: k + 1, Strength: c.lock.strength, Newest: true, Index: c.index.access(indexop.Gap, 0)})
}

// underrun reads the last of the records before a range, which is how a backward scan finds its end.
// The server keeps that lock at every isolation level, unless MySQL has tested the range on the
// index entry. A SELECT that finds no entry for an equality locks only the gap before the record.
func (c *cursor) underrun(before interval) {
	missed := c.selects && !c.extreme && !c.hasRange() && c.visited == 0
	pushedDown := c.engine.server.mysql && c.selects && c.hasRange() && !c.extreme && !c.index.primary() && !c.index.holds(c.used)
	for before.first < before.end && (c.gaps || !missed) {
		op := txnproto.Op{
			Kind: txnproto.Scan, Key: c.lastRecord(before), End: before.end, Limit: 1, Newest: true,
			Strength: c.lock.strength, Wait: c.lock.wait, Index: c.index.access(indexop.Lookup, 0),
		}
		if missed {
			c.lockGap(op.Key)
			return
		}
		switch record, ok := c.firstRecord(op); {
		case !ok:
			before.end = op.Key
			continue
		case pushedDown:
			c.unlock(c.index, record.Key)
		case !c.index.primary() && !c.covering:
			c.lockRowOf(&record)
		}
		return
	}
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
		for _, row := range c.engine.access.do(txnproto.Op{Kind: txnproto.Scan, Key: from, End: keys.end, Limit: probe, Newest: true, SQL: txnproto.Dirty}).Rows {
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
