package sessions

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/sql"
)

// workload connects the sessions to the clients of the bench. It implements txnproto.Workload and txnproto.Sparse.
type workload struct {
	workloads.FuncWorkload
	run *run
}

// Transactions that are declared READ ONLY have a class of their own, because SSI has a special rule for them.
const (
	readWrite txnproto.ClassID = iota
	readOnly
)

func newWorkload(r *run) *workload {
	w := &workload{run: r}
	w.FuncWorkload = workloads.FuncWorkload{
		Bytes: 100, Body: w.execute, After: w.ended, Class: w.class, Level: w.level,
		Names:    []string{readWrite: "writes", readOnly: "only reads"},
		ReadOnly: func(c txnproto.ClassID) bool { return c == readOnly },
	}
	return w
}

// InitialKeys implements txnproto.Workload.
func (w *workload) InitialKeys() uint64 { return w.run.db.InitialKeys() }

// Initial implements txnproto.Workload.
func (w *workload) Initial(k txnproto.Key) txnproto.Value { return w.run.db.Initial(k) }

// From implements txnproto.Sparse.
func (w *workload) From(k txnproto.Key) (txnproto.Key, bool) { return w.run.db.From(k) }

func (w *workload) class(client txnproto.ClientID, _ uint64, _ *rng.Stream) txnproto.ClassID {
	if w.run.sessions[client].conn.OnlyReads() {
		return readOnly
	}
	return readWrite
}

// level returns the isolation level of a transaction that starts, and records its session's level for the verdict.
func (w *workload) level(tx *workloads.Tx) txnproto.Level {
	s := w.run.sessions[tx.Client()]
	if l := s.conn.Level(nil); !slices.Contains(w.run.levels, l) {
		w.run.levels = append(w.run.levels, l)
	}
	return s.conn.Level(s.first)
}

// execute is the program of one transaction. It runs the session's statements as they are sent, and sleeps between
// them. The statement that ends the transaction gets its reply from ended.
func (w *workload) execute(tx *workloads.Tx) error {
	s := w.run.sessions[tx.Client()]
	for {
		s.last, s.lastAnswer = s.conn.Ask(tx, withoutGset(s.current.source), s.variable)
		// An error releases the transaction's locks at once, unless a rollback to a savepoint can still revive it.
		doomed := s.conn.Failed() && !s.conn.Revivable()
		switch {
		case s.lastAnswer.Ends == sql.Commit:
			return nil
		case s.lastAnswer.Ends == sql.Rollback, doomed:
			return workloads.ErrRollback
		}
		s.receive(s.last, s.lastAnswer)
		tx.Think(idleTime)
		tx.Talk()
	}
}

// ended delivers the outcome of a transaction to its session.
func (w *workload) ended(tx *workloads.Tx, e txnproto.End) txnproto.After {
	s := w.run.sessions[tx.Client()]
	s.inTxn = false
	if e.Reason == txnproto.NoReason {
		s.receive(s.last, s.lastAnswer)
		return txnproto.AfterEnd
	}
	err := s.conn.Lost(e.Reason)
	if s.inFlight {
		s.receive(nil, sql.Answer{Err: err})
	} else {
		s.abortErr = err
	}
	return txnproto.AfterEnd
}
