package innodb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
)

// reversedSort returns the reverse of q's sort order if all its keys are plain columns in descending order. Otherwise
// it returns nil.
func reversedSort(q *plan.Query) (ascending []plan.SortKey) {
	if !q.PlainSort || slices.ContainsFunc(q.Sort, func(s plan.SortKey) bool { return !s.Descending }) {
		return nil
	}
	for _, s := range q.Sort {
		ascending = append(ascending, plan.SortKey{By: s.By, NullsFirst: !s.NullsFirst})
	}
	return ascending
}

// planIndexEnd makes a query with ORDER BY … DESC read its index backwards. It modifies q, which must be a copy of
// the plan and have one step.
func planIndexEnd(q *plan.Query) {
	ascending := reversedSort(q)
	if ascending == nil {
		return
	}
	s := &q.Steps[0]
	for _, p := range slices.Concat([]*plan.Path{s.Path}, s.Candidates) {
		usable := p.Index == s.Path.Index || p.Score() >= s.Path.Score() && q.Limit != nil
		if usable && p.Index.Ordered() && p.SortedBy(ascending, 0) {
			s.Path, q.Sorted, q.Backward = p, true, true
			return
		}
	}
}

// scanBackward visits the records of a range in descending order. It first locks the gap after the range, and finally
// the record before the range.
func (c *cursor) scanBackward(keys rowstore.KeyRange) bool {
	op := txnproto.Op{Kind: txnproto.Scan, Strength: c.lock.Strength, Wait: c.lock.Wait}
	if c.gaps {
		c.lockGap(min(keys.End, c.Index.End()-1))
	}
	if op.Index = describeAccess(c.Index, indexop.Lookup, 0); op.Wait == txnproto.WaitSkip {
		op.Limit, op.Newest = 1, true
	} else {
		op.SQL = txnproto.Backward // no row count is needed, because lastRecord finds the start
	}
	for ; keys.First < keys.End; keys.End = op.Key {
		op.Key, op.End = c.lastRecord(keys), keys.End
		for _, record := range slices.Backward(slices.Clone(c.engine.Access.Do(op).Rows)) {
			if record.Exists && !c.visit(&record, !(op.Newest && c.Index.Primary())) {
				return false
			}
		}
	}
	c.lockPrevious(rowstore.KeyRange{First: c.Index.Start(), End: keys.First})
	return true
}

// lockGap locks the gap before the first record at or after k.
func (c *cursor) lockGap(k txnproto.Key) {
	c.engine.Access.Do(txnproto.Op{Kind: txnproto.Scan, Key: k, End: k + 1, Strength: c.lock.Strength, Newest: true, Index: describeAccess(c.Index, indexop.Gap, 0)})
}

// lockPrevious reads and locks the last record before a range, which is how a backward scan finds its end. The server
// keeps that lock at every isolation level, unless MySQL has tested the range condition on the index entry (index
// condition pushdown). If a SELECT finds no entry for an equality, it locks only the gap before the record.
func (c *cursor) lockPrevious(before rowstore.KeyRange) {
	missed := c.selects && !c.extreme && !c.HasRange() && c.visited == 0
	pushedDown := c.engine.server.mysql && c.selects && c.HasRange() && !c.extreme && !c.Index.Primary() && !isCovering(c.Index, c.used)
	for before.First < before.End && (c.gaps || !missed) {
		op := txnproto.Op{
			Kind: txnproto.Scan, Key: c.lastRecord(before), End: before.End, Limit: 1, Newest: true,
			Strength: c.lock.Strength, Wait: c.lock.Wait, Index: describeAccess(c.Index, indexop.Lookup, 0),
		}
		if missed {
			c.lockGap(op.Key)
			return
		}
		switch record, ok := c.firstRecord(op); {
		case !ok:
			before.End = op.Key
			continue
		case pushedDown:
			c.unlock(c.Index, record.Key)
		case !c.Index.Primary() && !c.covering:
			c.lockRowOf(&record)
		}
		return
	}
}

// lastRecord returns the key of the last record in a range, committed or not. If the range is empty, it returns the
// range's first key. Stores scan only forwards, so it scans ever longer stretches at the end of the range until it
// finds a record, and then uses binary search.
func (c *cursor) lastRecord(keys rowstore.KeyRange) txnproto.Key {
	const probe = 8 // rows per probe
	last, found := keys.First, false
	step := txnproto.Key(probe)
	if c.Index.LastSeen >= keys.First && c.Index.LastSeen < keys.End {
		step = keys.End - c.Index.LastSeen
	}
	for complete := false; !complete && keys.First < keys.End; {
		if found {
			step = (keys.End - keys.First + 1) / 2
		}
		from := keys.End - min(step, keys.End-keys.First)
		live, some := 0, false
		for _, row := range c.engine.Access.Do(txnproto.Op{Kind: txnproto.Scan, Key: from, End: keys.End, Limit: probe, Newest: true, SQL: txnproto.Dirty}).Rows {
			if row.Exists {
				live++
			}
			if row.Exists || row.Dirty {
				last, some = row.Key, true
			}
		}
		if some {
			keys.First, found, complete = last+1, true, live < probe
		} else {
			keys.End, step = from, min(16*step, catalog.ZeroOffset)
		}
	}
	c.Index.LastSeen = last
	return last
}
