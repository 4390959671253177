package conflict

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/reports/timeline"
	"interleave/txnproto"
)

const (
	// maxSuspects limits the attempts that are tried as the cause of a wait or an abort.
	maxSuspects = 4
	// maxCycle is the length of the longest deadlock that is worth a schedule.
	maxCycle = 4
)

// A group is an attempt that waited or aborted, followed by those that may have caused it.
type group []*timeline.Attempt

// candidatesOf returns the candidates for an incident, those with the fewest transactions first.
func candidatesOf(c incident, attempts []*timeline.Attempt) (all []Candidate) {
	a := c.attempt
	if c.wait == nil {
		for _, g := range groupsOfAbort(a, attempts) {
			keys := g.sharedKeys()
			candidate := g.reduce(keys)
			if candidate.Reason = a.Reason.String(); a.KeyKnown {
				candidate.Key = numberOf(a.Key, keys)
			}
			if candidate.Key != 0 || !a.KeyKnown && len(keys) > 0 {
				all = append(all, candidate)
			}
		}
		return all
	}
	for _, g := range groupsOfWait(c, attempts) {
		keys, assumed := g.sharedKeys(), !slices.ContainsFunc(slices.Concat(g[0].Steps, g[1].Steps), isAccess)
		if assumed {
			keys = []txnproto.Key{c.wait.Key}
		}
		candidate := g.reduce(keys)
		candidate.Key, candidate.Waited, candidate.Assumed = numberOf(c.wait.Key, keys), c.length(), assumed
		if assumed {
			candidate.Txns[0].Ops, candidate.Txns[1].Ops = []Op{{write, 1, c.wait.Begin}}, []Op{{write, 1, c.wait.Begin - 1}}
		}
		if candidate.Key != 0 {
			all = append(all, candidate)
		}
	}
	return all
}

// numberOf returns the number of a key in a candidate with the given keys, or 0.
func numberOf(key txnproto.Key, keys []txnproto.Key) Key { return Key(slices.Index(keys, key) + 1) }

// groupsOfWait pairs the waiter with each transaction that it waits for.
func groupsOfWait(c incident, attempts []*timeline.Attempt) (groups []group) {
	for _, who := range first(c.wait.For, maxSuspects) {
		if blocker := attemptOf(who.Txn, attempts); blocker != nil {
			groups = append(groups, group{c.attempt, blocker})
		}
	}
	return groups
}

// groupsOfAbort returns the deadlock of an aborted attempt, if it was in one. Otherwise it combines the attempt with
// one or two of those that it conflicts with, since a dangerous structure of SSI can take three transactions.
func groupsOfAbort(a *timeline.Attempt, attempts []*timeline.Attempt) (groups []group) {
	for length := 2; length <= maxCycle; length++ {
		if cycle := (group{a}).closeCycle(length, attempts); cycle != nil {
			groups = append(groups, cycle)
			break
		}
	}
	if a.Reason == txnproto.Deadlock {
		return groups
	}
	suspects := first(suspectsOf(a, attempts), maxSuspects)
	for _, s := range suspects {
		groups = append(groups, group{a, s})
	}
	if a.Reason == txnproto.SSIPivot {
		for i, s := range suspects {
			for _, t := range suspects[:i] {
				groups = append(groups, group{a, t, s})
			}
		}
	}
	return groups
}

// closeCycle extends a path in the waits-for graph to a cycle of at most the given length, or returns nil. An edge is an
// attempt's last wait that began before the abort of the path's first attempt.
func (g group) closeCycle(length int, attempts []*timeline.Attempt) group {
	var blockers []timeline.Who
	for _, w := range g[len(g)-1].Waits {
		if w.Begin <= g[0].End {
			blockers = w.For
		}
	}
	for _, who := range blockers {
		if who.Txn == g[0].Txn {
			return g
		}
		if next := attemptOf(who.Txn, attempts); next != nil && len(g) < length && !slices.Contains(g, next) {
			if cycle := append(slices.Clone(g), next).closeCycle(length, attempts); cycle != nil {
				return cycle
			}
		}
	}
	return nil
}

// suspectsOf returns the concurrent attempts that conflict with an aborted one. The one that the timeline blames is
// first, and those that committed come before the rest.
func suspectsOf(a *timeline.Attempt, attempts []*timeline.Attempt) []*timeline.Attempt {
	life := timeline.Life{Others: slices.DeleteFunc(slices.Clone(attempts), func(b *timeline.Attempt) bool { return b == a })}
	_, blamed, _ := life.Quarrel(a)
	suspects := slices.DeleteFunc(life.Others, func(b *timeline.Attempt) bool {
		return b != blamed && (b.End < a.Begin || b.Begin > a.End || len(group{a, b}.sharedKeys()) == 0)
	})
	rank := func(b *timeline.Attempt) int {
		return slices.Index([]bool{b == blamed, !b.Lost(), true}, true)
	}
	slices.SortStableFunc(suspects, func(b, c *timeline.Attempt) int { return rank(b) - rank(c) })
	return suspects
}

// sharedKeys returns the keys that two attempts of the group access, and at least one of them writes.
func (g group) sharedKeys() (keys []txnproto.Key) {
	for i, a := range g {
		for _, s := range a.Steps {
			conflicts := func(t timeline.Step) bool {
				return t.Key == s.Key && isAccess(t) && (accessOf(s) != read || accessOf(t) != read)
			}
			inConflict := func(b *timeline.Attempt) bool { return slices.ContainsFunc(b.Steps, conflicts) }
			if isAccess(s) && !slices.Contains(keys, s.Key) && slices.ContainsFunc(g[i+1:], inConflict) {
				keys = append(keys, s.Key)
			}
		}
	}
	return keys
}

func isAccess(s timeline.Step) bool { return accessOf(s) != noAccess }

// reduce returns a candidate that has the group's attempts, with only their accesses to the given keys.
func (g group) reduce(keys []txnproto.Key) (c Candidate) {
	for _, key := range keys {
		c.KeyNames = append(c.KeyNames, strconv.FormatUint(uint64(key), 10))
	}
	byAge := slices.SortedStableFunc(slices.Values(g), func(a, b *timeline.Attempt) int { return cmp.Compare(a.TS, b.TS) })
	for _, a := range g {
		t := Txn{Client: a.Client, Seniority: slices.Index(byAge, a), Aborted: a.Lost(), Begin: a.Begin, CommitRequest: a.End, End: a.End}
		if j := slices.IndexFunc(a.Steps, func(s timeline.Step) bool { return s.Commit }); j >= 0 {
			t.CommitRequest = a.Steps[j].Reached
		}
		for _, s := range a.Steps {
			op := Op{accessOf(s), numberOf(s.Key, keys), s.Reached}
			if isAccess(s) && op.Key != 0 && !slices.ContainsFunc(t.Ops, func(o Op) bool { return o.Access == op.Access && o.Key == op.Key }) {
				t.Ops = append(t.Ops, op)
			}
		}
		c.Txns = append(c.Txns, t)
	}
	return c
}
