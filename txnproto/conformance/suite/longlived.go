package suite

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// wideKeys is the number of rows that one transaction of a pausedAnomalies holds throughout, so that all tables are large.
const wideKeys = 1100

// longLived has the anomalies of the textbooks pause twice for thousands of unrelated transactions. A periodic clean-up, or a bounded
// table, that drops what an open transaction needs within a pause then always fails. A random run finds it only by chance.
func (x explorer) longLived() error {
	x.terse = true // A failure needs its length.
	for _, fillers := range []int{3, min(x.search.Schedules*21/20, 20_000)} {
		p := x.pausedAnomalies(fillers)
		e, err := x.try(p.Schedule)
		if err != nil {
			return fmt.Errorf("while T1 holds %d rows, and T2 to T%d twice pause for %d others: %w", wideKeys, p.paused, fillers, err)
		}
		if slices.ContainsFunc(e.Skipped, func(s mockhost.Step) bool { return s.Txn > p.paused }) {
			break // The fillers would only queue, as under coarse locks or in a batch.
		}
	}
	return nil
}

type pausedAnomalies struct {
	mockhost.Schedule
	paused int // The transactions up to this one span the fillers.
}

// pausedAnomalies gives each anomaly its own rows. Its first transaction does all but its last operation. The second one runs
// between the pauses, and the first ends after them.
func (x explorer) pausedAnomalies(fillers int) pausedAnomalies {
	var phases [3][]mockhost.Step
	txn, key := 1, txnproto.Key(5) // The rows from here on exist.
	add := func(phase, txn int, program ops, shift txnproto.Key, commits bool) {
		for _, op := range program {
			op.Key += shift
			phases[phase] = append(phases[phase], mockhost.Step{Txn: txn, Op: op})
		}
		if commits {
			phases[phase] = append(phases[phase], mockhost.Step{Kind: mockhost.StepCommit, Txn: txn})
		}
	}
	for ; key < 5+wideKeys; key++ {
		add(0, txn, ops{read(0)}, key, false)
	}
	for _, a := range Anomalies() {
		first, shift := a.Programs[0], key
		if a.Kind == history.G2 {
			shift = 0 // It needs the absent rows.
		}
		if a.Kind != history.G1a && (a.Kind != history.G2 || x.freedoms.Scans) {
			add(0, txn+1, first[:len(first)-1], shift, false)
			add(1, txn+2, a.Programs[1], shift, true)
			add(2, txn+1, first[len(first)-1:], shift, true)
			txn, key = txn+2, key+3
		}
	}
	p := pausedAnomalies{paused: txn}
	for phase := range 2 {
		for i := range fillers {
			txn, key = txn+1, key+1
			add(phase, txn, ops{{Kind: []txnproto.OpKind{txnproto.Modify, txnproto.Modify, txnproto.Read}[i%3]}}, key, true)
		}
	}
	p.Shards, p.Steps = 1, slices.Concat(phases[:]...)
	return p
}
