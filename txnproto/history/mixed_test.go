package history

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/internal/testutil/suite"
)

// This file extends the brute-force checker to histories in which each transaction has its own isolation
// level. It searches for an order of starts and commits in which each transaction sees what its level
// allows, and for a serial order of the transactions whose level requires one.

// The method each reports whether the history satisfies the isolation level of every transaction. level[i] is the
// level of transaction i.
func (o *oracle) each(level []Level) bool {
	return o.moments(level) &&
		o.among(level, func(l Level) bool { return l >= RepeatableRead }, true, false) &&
		o.among(level, func(l Level) bool { return l >= Serializable }, false, false) &&
		o.among(level, func(l Level) bool { return l == StrictSerializable }, false, true)
}

// moments reports whether the starts and commits of the transactions can be ordered so that each transaction sees
// only what its isolation level allows. A transaction at a level below snapshot isolation takes no snapshot, so
// only its commit is placed in that order.
func (o *oracle) moments(level []Level) bool {
	n := len(o.txns)
	phase := make([]int, n)
	atStart := make([]map[Key]Version, n)
	left := 0
	for i, l := range level {
		if l >= ReadCommitted && slices.ContainsFunc(o.allReads(i), func(r Read) bool { return !o.inChain(r) }) {
			return false
		}
		left += 2
		if l < Snapshot {
			phase[i] = 1
			left--
		}
	}
	var step func(left int) bool
	step = func(left int) bool {
		if left == 0 {
			return true
		}
		for i, l := range level {
			switch {
			case phase[i] == 0 && o.starts(i, l):
				atStart[i] = map[Key]Version{}
				for _, w := range o.final[i] {
					atStart[i][w.Key] = o.state[w.Key]
				}
				phase[i] = 1
				ok := step(left - 1)
				phase[i] = 0
				if ok {
					return true
				}
			case phase[i] == 1 && o.writable(i) && o.mayCommit(i, l, atStart[i]):
				undo := o.apply(i)
				phase[i] = 2
				ok := step(left - 1)
				phase[i] = 1
				for k, w := range o.final[i] {
					o.state[w.Key] = undo[k]
				}
				if ok {
					return true
				}
			}
		}
		return false
	}
	return step(left)
}

func (o *oracle) mayCommit(i int, l Level, atStart map[Key]Version) bool {
	switch l {
	case ReadUncommitted:
		return true
	case ReadCommitted:
		return !slices.ContainsFunc(o.allReads(i), func(r Read) bool { return o.state[r.Key] < r.Version })
	default:
		return o.unchanged(i, atStart)
	}
}

// starts reports whether transaction i can start now, which requires that its reads match the current database
// state. At repeatable read, phantoms are allowed: rows may have been inserted into or deleted from the ranges
// that the transaction scanned.
func (o *oracle) starts(i int, l Level) bool {
	for _, r := range o.allReads(i) {
		now := o.state[r.Key]
		if now == r.Version {
			continue
		}
		if l != RepeatableRead || now < r.Version || slices.Contains(o.txns[i].reads, r) {
			return false
		}
		if next := o.after(r); o.row(r.Key, r.Version) && o.row(r.Key, next) {
			return false
		}
	}
	return true
}

// after returns the next committed version of r.Key after r.Version, or 0 if there is none.
func (o *oracle) after(r Read) Version {
	for _, w := range o.chains[r.Key] {
		if w.Version > r.Version {
			return w.Version
		}
	}
	return 0
}

// The method among reports whether a subset of the transactions has a serial order. Transaction i is in the subset if
// in(level[i]) is true. In the order, each transaction must follow the writers of the versions that it read or
// overwrote, and precede the transactions that overwrote what it read. If the argument items is true, inserts and
// deletes in a scanned range are ignored. If realTime is true, the order must also respect real time.
func (o *oracle) among(level []Level, in func(Level) bool, items, realTime bool) bool {
	owner := func(k Key, v Version) int {
		return slices.IndexFunc(o.txns, func(t *testTxn) bool { return t.id == o.owner[k][v] })
	}
	var before [][2]int
	add := func(i, j int) {
		if i >= 0 && j >= 0 && i != j && in(level[i]) && in(level[j]) {
			before = append(before, [2]int{i, j})
		}
	}
	for i, t := range o.txns {
		for _, r := range o.allReads(i) {
			add(owner(r.Key, r.Version), i)
			if next := o.after(r); next != 0 && (!items || slices.Contains(t.reads, r) || o.row(r.Key, r.Version) && o.row(r.Key, next)) {
				add(i, owner(r.Key, next))
			}
		}
		for _, w := range o.final[i] {
			if next := o.after(Read{w.Key, w.Version}); next != 0 {
				add(i, owner(w.Key, next))
			}
		}
		for j, u := range o.txns {
			if realTime && t.end < u.begin {
				add(i, j)
			}
		}
	}
	var place func(done int) bool
	place = func(done int) bool {
		for i := range o.txns {
			if done&(1<<i) != 0 || slices.ContainsFunc(before, func(b [2]int) bool { return b[1] == i && done&(1<<b[0]) == 0 }) {
				continue
			}
			return place(done | 1<<i) // a topological sort needs no backtracking
		}
		return done == 1<<len(o.txns)-1
	}
	return place(0)
}

// With a separate level for each transaction, the checker agrees with the brute-force checker. Each
// violation names a transaction whose level was violated.
func TestOwnLevelsAgainstBruteForce(t *testing.T) {
	n := suite.Choose(t, 4000, 50_000)
	broken := map[Level]int{}
	spared := 0 // histories with an anomaly that the transactions' own levels allow
	for i := range n {
		g := generator{rand.New(rand.NewPCG(3, uint64(i)))}
		h := g.serial(2+g.IntN(4), 2+g.IntN(3))
		for range g.IntN(4) {
			g.mutate(h)
		}
		promised := Levels()[g.IntN(len(Levels()))]
		for j := range h.txns {
			if g.IntN(3) > 0 {
				h.txns[j].level = Levels()[g.IntN(len(Levels()))]
			}
		}
		opt := h.options(promised)
		r := NewRecorder(opt)
		g.shuffled(h, r)
		res := r.Check()
		o := newOracle(h)
		level := make([]Level, len(o.txns))
		for j, t := range o.txns {
			if level[j] = t.level; t.level == NoLevel {
				level[j] = promised
			}
		}
		if want := o.each(level); res.OK != want {
			t.Fatalf("history %d: kept: checker says %v, brute force %v\n%v%v", i, res.OK, want, h, res)
		}
		if res.OK {
			if !res.Keeps(promised) {
				spared++
			}
			continue
		}
		if res.Promises == nil {
			continue // no transaction has its own level, so the anomalies blame no transaction
		}
		named := false
		for j := range res.Anomalies {
			for _, p := range res.Anomalies[j].Against {
				named = true
				broken[p.Level]++
				if at := slices.IndexFunc(o.txns, func(t *testTxn) bool { return t.id == p.Txn }); level[at] != p.Level {
					t.Fatalf("history %d: %v was promised %v\n%v%v", i, p.Txn, level[at], h, res)
				}
			}
		}
		if !named {
			t.Fatalf("history %d: nobody is named\n%v%v", i, h, res)
		}
	}
	t.Logf("broken of %d, by level: %v; spared: %d", n, broken, spared)
	for _, l := range Levels() {
		if broken[l] < n/100 {
			t.Errorf("%v was broken %d times of %d: the histories do not test it", l, broken[l], n)
		}
	}
	if spared < n/100 {
		t.Errorf("a lower level spared %d histories of %d: they do not test it", spared, n)
	}
}
