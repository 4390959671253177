package repcrec

import (
	"fmt"
	"slices"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// The versions of the assignment have the names of the engine's closest protocols.
const (
	locking        = "2pl"
	lockingWaitDie = "2pl-waitdie"
	ssi            = "ssi"
)

// Protocols returns the names of the versions of the assignment.
func Protocols() []string { return []string{locking, lockingWaitDie, ssi} }

// Implied returns the versions that f may have been written for, and a note that says why.
func (f *File) Implied() (protocols []string, note string) {
	protocols, note = []string{locking, ssi}, "running both versions of RepCRec"
	if slices.ContainsFunc(f.tests, func(t test) bool {
		return slices.ContainsFunc(t.instructions, func(in instruction) bool { return in.verb == beginRO })
	}) {
		protocols, note = []string{locking}, "running the 2PL version of RepCRec, because the file has beginRO"
	}
	if f.waitDie {
		protocols, note = slices.Insert(protocols, 1, lockingWaitDie), note+", and wait-die, which the file mentions"
	}
	return protocols, note
}

// Options say what a run records.
type Options struct {
	Explain bool // the state as text, in the steps that change it
	State   bool // the typed state after each step
}

// Run runs each test under each protocol, of which there must be at least one.
func (f *File) Run(protocols []string, opt Options) ([]*Result, error) {
	for i, p := range protocols {
		if !slices.Contains(Protocols(), p) {
			return nil, fmt.Errorf("protocol: %q is not allowed for a RepCRec test: want one of %s", p, strings.Join(Protocols(), ", "))
		}
		if slices.Contains(protocols[:i], p) {
			return nil, fmt.Errorf("protocol: %q is listed twice", p)
		}
	}
	var results []*Result
	for i, t := range f.tests {
		if t.name == "" && len(f.tests) > 1 {
			t.name = fmt.Sprintf("Test at line %d", t.instructions[0].line)
		}
		for _, p := range protocols {
			r := t.run(p, opt)
			if i > 0 {
				r.Notes = slices.Insert(r.Notes, 0, fmt.Sprintf("a separate test: the database was reset before line %d", t.instructions[0].line))
			}
			results = append(results, r)
		}
	}
	if last := results[len(results)-1]; f.prose != nil {
		last.Notes = append(last.Notes, "ignored text that is not an instruction on "+numbered("line", f.prose))
	}
	return results, nil
}

func (t test) run(protocol string, opt Options) *Result {
	m := &manager{protocol: protocol, db: newDatabase(), named: map[string]*txn{}, keepsStates: opt.State}
	m.names, m.ids = trace.Names{NoTxn: ""}, map[string]schedule.Txn{"": NoTxn}
	shown := m.state()
	for i, in := range t.instructions {
		in.number = i + 1
		m.submit(in)
		if !opt.Explain {
			continue
		}
		if state := m.state(); !slices.Equal(state, shown) {
			m.steps[len(m.steps)-1].Explanation, shown = state, state
		}
	}
	r := &Result{
		Test: t.name, Protocol: protocol, Trace: m.steps, Names: m.names,
		Final: m.db.dump(0, 0), Notes: m.notes, Changed: m.db.changed(),
	}
	for _, x := range m.txns {
		last := x.outcome
		if x.wait != nil {
			last = Outcome{x.id, trace.StatusBlocked, x.wait.reason(), x.waitText()}
		} else if !x.finished() {
			last = Outcome{Txn: x.id, Status: trace.StatusActive, Text: x.name + " has no end"}
		}
		r.Transactions = append(r.Transactions, last)
	}
	r.Serializable, r.Anomalies = check(m.txns)
	return r
}

// check gives the committed transactions to the history checker.
func check(txns []*txn) (serializable bool, anomalies []string) {
	recorder := history.NewRecorder(history.Options{
		Promised: history.Serializable,
		KeyName:  func(k history.Key) string { return variableName(int(k)) },
		TxnName:  func(id history.TxnID) string { return txns[id-1].name },
	})
	for _, t := range slices.SortedFunc(slices.Values(txns), func(a, b *txn) int { return a.ended.tick - b.ended.tick }) {
		if t.outcome.Status != trace.StatusCommitted {
			continue
		}
		c := history.Commit{Txn: history.TxnID(slices.Index(txns, t) + 1), Begin: history.Time(t.began.tick), End: history.Time(t.ended.tick)}
		var writes []history.Write
		for i := 1; i <= numVariables; i++ {
			if v := t.reads[i]; v != nil {
				c.Reads = append(c.Reads, history.Read{Key: history.Key(i), Version: history.Version(v.number)})
			}
			if w := t.writes[i]; w != nil {
				writes = append(writes, history.Write{Key: history.Key(i), Version: history.Version(w.version.number), Value: w.value})
			}
		}
		c.Writes = len(writes)
		recorder.Install(c.Txn, history.AllShards, writes)
		recorder.Commit(&c)
	}
	verdict := recorder.Check()
	for _, a := range verdict.Anomalies {
		anomalies = append(anomalies, a.Explain())
	}
	return verdict.OK, anomalies
}
