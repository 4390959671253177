package history

import "slices"

// discard ends a round: it reports the cycles that are complete, and removes the transactions
// that no future cycle can pass through.
func (o *onlineChecker) discard(r *round) {
	if o.found.counts[Inconsistent] > 0 {
		o.stopped = true
		return
	}
	cutoff := o.cutoff(r)
	if r.hold(cutoff); o.undecided != "" {
		return
	}
	g := r.graph()
	keep := make([]bool, len(r.ids))
	if o.acyclic == nil && !o.countCycles(g, keep) {
		o.acyclic = levelSubgraphs(o.opt)
	}
	if o.acyclic != nil {
		clear(keep)
		o.findBrokenLevels(g, keep)
	}
	for n := range o.window.commits {
		if c := &o.window.commits[n]; !r.held[n] {
			if !o.anySettled || c.begin > o.settledBegin {
				o.settledBegin = c.begin
			}
			c.settled, o.anySettled = true, true
		}
	}
	r.advanceBase(keep)
	for n := int(r.nCommit); n < len(keep); n++ {
		keep[n] = keep[n] || r.pending[n] || r.touched[n] >= cutoff
	}
	r.compact(keep)
}

// cutoff returns the seq from which on transactions are recent: one that is still running, or
// whose versions are still being installed, may precede them.
func (o *onlineChecker) cutoff(r *round) int {
	horizon := o.lastEnd - 2*o.longest
	if o.OldestBegin != nil {
		if oldest := o.OldestBegin(); oldest < horizon || !o.catchingUp {
			horizon = oldest
		}
	}
	commits := o.window.commits
	for n := range commits {
		if r.pending[n] {
			horizon = min(horizon, commits[n].begin)
		}
	}
	horizon -= 2 * o.staleness
	first := o.commits
	if n := slices.IndexFunc(commits, func(c liveCommit) bool { return c.end >= horizon }); n >= 0 {
		first = commits[n].seq
	}
	return max(first, o.commits-maxWaitCommits) - o.Retain
}

// hold completes r.held. Besides recent and pending transactions, it holds those whose edges
// depend on a pending one: its readers, and the writers of later versions.
func (r *round) hold(cutoff int) {
	for n := range r.nCommit {
		if recent := r.touched[n] >= cutoff && !r.settled(n); recent || r.pending[n] {
			r.held[n] = true
			r.pending[n] = r.pending[n] || r.missing[n] <= unknownWrites/2
		}
	}
	behind := false
	for p, w := range r.writer {
		if w == initialTxn {
			behind = r.gap[p]
			continue
		}
		w &^= superseded
		r.held[w] = r.held[w] || behind
		behind = behind || r.pending[w] || r.gap[p]
	}
	holdReader := func(node, slot uint32) {
		if w := r.writer[slot&^outside]; w < r.nCommit && r.pending[w] {
			r.held[node] = true
		}
	}
	for _, read := range r.reads {
		holdReader(read.node, read.at)
	}
	for _, s := range r.scanned {
		holdReader(s.node, s.slot)
	}
	for n := range r.nCommit {
		if r.held[n] && r.settled(n) {
			r.o.giveUp(r.ids[n], "depends on a record that arrived long after its commit")
		}
	}
}

// countCycles keeps all that a held transaction reaches, and reports the cycles among the rest.
// It returns false if counting should stop: a count has reached its bound, or overlapping cycles
// form one component that would be retained for ever.
func (o *onlineChecker) countCycles(g *roundGraph, keep []bool) bool {
	r, all := g.r, subgraph{kinds: allEdges, realTime: true}
	g.reach(all, r.held, keep)
	if !g.cyclic(all, r.held) {
		return true
	}
	stuck := 0
	for n := range r.nCommit {
		if keep[n] && !r.held[n] {
			stuck++
		}
	}
	if stuck > max(o.roundItems, o.Retain) || slices.Contains(o.found.more[:], true) {
		return false
	}
	r.judgeWithout(keep)
	return true
}

// findBrokenLevels reports the subgraphs that have become cyclic and drops them. It keeps what a
// held transaction reaches within one of the others.
func (o *onlineChecker) findBrokenLevels(g *roundGraph, keep []bool) {
	r, before := g.r, len(o.acyclic)
	o.acyclic = slices.DeleteFunc(o.acyclic, func(c subgraph) bool { return g.cyclic(c, r.held) })
	if len(o.acyclic) < before {
		r.judgeWithout(r.held)
	}
	o.stopped = o.found.broken == everyLevel && !o.leveled
	for _, c := range o.acyclic {
		g.reach(c, r.held, keep)
	}
	// The versions of a key must be discarded in order.
	g.reach(subgraph{kinds: onlyWW}, keep, keep)
}

// judgeWithout reports the cycles that have none of the nodes in omit.
func (r *round) judgeWithout(omit []bool) {
	r.among = func(node uint32) bool { return !omit[node] }
	r.judgeCycles(r.o.found)
}

// advanceBase makes the latest discarded version of each key its base, and sets r.floor to it.
// It keeps aborted transactions with a version above the base, which someone may still read.
func (r *round) advanceBase(keep []bool) {
	for id, key := range r.keys.listed {
		head, p := r.start[id], r.start[id+1]-1
		for ; p > head && (r.writer[p] >= r.nCommit || keep[r.writer[p]]); p-- {
			if w := r.writer[p] &^ superseded; w >= r.nCommit {
				keep[w] = true
			}
		}
		if p > head {
			r.o.base.set(key, r.ver[head], r.ver[p])
		}
		r.floor[id] = r.ver[p] >> 1
	}
}

// compact removes the records of the nodes that are not kept, and all versions up to the base.
func (r *round) compact(keep []bool) {
	w := &r.o.window
	installs, writes, i := w.installs[:0], w.writes[:0], 0
	for n, in := range w.installs {
		node, first := r.owner[n], i
		if i += in.writes; !keep[node] {
			continue
		}
		before := len(writes)
		for j := first; j < i; j++ {
			if w.writes[j].ver>>1 > r.floor[r.writeID[j]] {
				writes = append(writes, w.writes[j])
			} else if node < r.nCommit {
				w.commits[node].writes--
			}
		}
		in.writes = len(writes) - before
		installs = append(installs, in)
	}
	w.installs, w.writes, w.newInstalls = installs, writes, len(installs)
	w.aborts = slices.DeleteFunc(w.aborts, func(a liveAbort) bool { return !keep[r.other(a.txn)] })
	w.newAborts = len(w.aborts)
	w.keepCommits(keep)
	for n, txn := range r.ids {
		if !keep[n] {
			r.o.discarded.add(uint64(txn))
		}
	}
}
