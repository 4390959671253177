// Package draws finds the timestamps by which a protocol decides conflicts, by playing a few of them on the mock host.
package draws

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/mockhost"
)

// Used implements conformance.UsedTimestamps.
func Used(p *txnproto.Protocol) txnproto.Draws {
	if p.Sequenced { // Its order is that of its sequencer.
		return 0
	}
	var runs [numAges][]mockhost.Decision
	defer func() { _ = recover() }() // A controller that fails shows nothing. Its tests and its runs report the failure.
	for a := range numAges {
		e := mockhost.NewExecution(p, a.conflicts())
		if e.Run() != nil {
			return 0
		}
		runs[a] = e.Decisions()
		// The order in which waiting transactions get the same answers decides no conflict.
		slices.SortStableFunc(runs[a], func(x, y mockhost.Decision) int { return x.Txn - y.Txn })
	}
	switch {
	case decideDifferently(runs[olderAttempt], runs[olderRequest]):
		return txnproto.DrawsBegin
	case decideDifferently(runs[olderRequest], runs[younger]):
		return txnproto.DrawsFirst
	default:
		return 0
	}
}

// Undeclared returns the timestamps that p uses under its default parameters, but does not declare.
func Undeclared(p *txnproto.Protocol) txnproto.Draws {
	params, _ := txnproto.NewParams(p.Name, p.Params, nil) // the defaults are valid
	declared := p.Under(params).Draws
	if declared&txnproto.DrawsBegin != 0 {
		return 0
	}
	return Used(p) &^ declared
}

// age is that of a retry, relative to its rival.
type age int

const (
	olderAttempt age = iota // by both timestamps
	olderRequest            // only by Txn.FirstTS
	younger
	numAges
)

// Each conflict has a first attempt, its retry and the rival.
const txnsPerConflict = 3

// conflicts returns a series of conflicts on one row. Those of two ages differ only in the order of the begins.
func (a age) conflicts() mockhost.Schedule {
	s := mockhost.Schedule{Shards: 1}
	first := 1
	for _, conflict := range []string{
		"w1(k0) w2(k0) tick c1 c2", "w1(k0) r2(k0) tick c1 c2", "r1(k0) w2(k0) tick c1 c2",
		"w1(k0) w2(k0) c2 c1 c2", "w1(k0) r2(k0) c2 c1 c2", "r1(k0) w2(k0) c2 c1 c2",
		"w1(k0) c1 w2(k0) c2", "w1(k0) c1 r2(k0) c2", "r1(k0) c1 w2(k0) c2", "r1(k0) r2(k0) w1(k0) w2(k0) c1 c2",
	} {
		for _, retryGoesFirst := range []bool{true, false} {
			retry, rival := first+1, first+2
			begins := []mockhost.Step{
				{Kind: mockhost.StepBegin, Txn: first}, {Kind: mockhost.StepAbort, Txn: first}, {Kind: mockhost.StepRetry, Txn: retry, Earlier: first},
			}
			rivalBegins := [numAges]int{olderAttempt: 3, olderRequest: 2, younger: 0}[a]
			s.Steps = append(s.Steps, slices.Insert(begins, rivalBegins, mockhost.Step{Kind: mockhost.StepBegin, Txn: rival})...)
			s.Steps = append(s.Steps, mockhost.Step{Txn: first, Op: txnproto.Op{Kind: txnproto.Read}}) // Without a program, it could not begin.
			roles := [...]int{1: rival, 2: retry}
			if retryGoesFirst {
				roles = [...]int{1: retry, 2: rival}
			}
			for _, step := range mockhost.MustParseSteps(conflict + " a1 a2") {
				step.Txn = roles[step.Txn]
				s.Steps = append(s.Steps, step)
			}
			first += txnsPerConflict
		}
	}
	return s
}

// decideDifferently ignores the conflicts that end in a deadlock.
func decideDifferently(a, b []mockhost.Decision) bool {
	conflictOf := func(d mockhost.Decision) int { return (d.Txn - 1) / txnsPerConflict }
	deadlocked := map[int]bool{}
	for _, d := range slices.Concat(a, b) {
		if d.Answer == txnproto.Abort(txnproto.Deadlock) {
			deadlocked[conflictOf(d)] = true
		}
	}
	withoutDeadlocks := func(all []mockhost.Decision) []mockhost.Decision {
		return slices.DeleteFunc(slices.Clone(all), func(d mockhost.Decision) bool { return deadlocked[conflictOf(d)] })
	}
	return !slices.Equal(withoutDeadlocks(a), withoutDeadlocks(b))
}
