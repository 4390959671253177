package repcrec

import (
	"slices"

	"interleave/txnproto/schedule"
)

type txn struct {
	id       schedule.Txn // shared with earlier transactions of the same name
	name     string
	readOnly bool
	snapshot bool // reads as of its begin, without locks
	began    moment
	ended    moment
	outcome  Outcome // zero until it commits or aborts

	reads    [numVariables + 1]*version // by variable; reads of its own writes are omitted
	writes   [numVariables + 1]*pendingWrite
	accesses []access // the first read and the first write at each site

	pending []instruction // while it waits: the blocked instruction, then those deferred
	wait    *wait
}

// A pendingWrite is the last write of a variable by a transaction.
type pendingWrite struct {
	value    int64
	replicas []*replica
	version  *version // set at commit
}

type access struct {
	site *site
	by   instruction
	at   moment
}

func (t *txn) finished() bool { return t.outcome.Status != "" }

func (t *txn) accessed(s *site, by instruction, at moment) {
	if !slices.ContainsFunc(t.accesses, func(a access) bool { return a.site == s && a.by.verb == by.verb }) {
		t.accesses = append(t.accesses, access{s, by, at})
	}
}

func txnNames(txns []*txn) []string {
	var names []string
	for _, t := range txns {
		names = append(names, t.name)
	}
	return names
}

// includes reports whether part is a subsequence of all.
func includes(all, part []*txn) bool {
	for _, t := range all {
		if len(part) > 0 && part[0] == t {
			part = part[1:]
		}
	}
	return len(part) == 0
}

// An edge belongs to the waits-for graph or the serialization graph.
type edge struct {
	from, to *txn
	label    string
}

// shortestCycle returns the edges of a shortest cycle through start, or nil.
func shortestCycle(start *txn, edgesFrom func(*txn) []edge) []edge {
	reachedBy := map[*txn]edge{}
	for queue := []*txn{start}; len(queue) > 0; queue = queue[1:] {
		for _, e := range edgesFrom(queue[0]) {
			if e.to == start {
				cycle := []edge{e}
				for cycle[0].from != start {
					cycle = slices.Insert(cycle, 0, reachedBy[cycle[0].from])
				}
				return cycle
			}
			if _, seen := reachedBy[e.to]; !seen {
				reachedBy[e.to] = e
				queue = append(queue, e.to)
			}
		}
	}
	return nil
}

// describeCycle returns the members of a cycle, with the first repeated at the end, and its edges as T1 -x2-> T2 -x4-> T1.
func describeCycle(cycle []edge) (members []schedule.Txn, text string) {
	for _, e := range cycle {
		members = append(members, e.from.id)
		text += e.from.name + " -" + e.label + "-> "
	}
	return append(members, members[0]), text + cycle[0].from.name
}
