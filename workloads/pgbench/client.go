package pgbench

import (
	"fmt"

	"interleave/internal/base/input"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/phases"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// request is one execution of a script. A client reuses it for its next script.
type request struct {
	*script
	before state // where an attempt of the current transaction starts
	now    state
	err    error // that ended the script
	timed  bool  // the attempt has read the clock; see freezeClock
}

// state is a client's position in a script.
type state struct {
	session   sql.Session
	variables []variable
	at        int  // the next command
	implicit  bool // \; opened the session's transaction
}

func (s *state) copy(from *state) {
	variables := append(s.variables[:0], from.variables...)
	*s = *from
	s.variables = variables
}

// Generator implements txnproto.Workload.
func (w *Workload) Generator(seed rng.Seed, name string, client txnproto.ClientID) txnproto.Generator {
	w.seed = seed
	if !phases.Continues(name) {
		delete(w.sharing, client)
	}
	return w.FuncWorkload.Generator(seed, name, client)
}

// request returns the transaction's request, and starts it on the first call.
func (w *Workload) request(tx *workloads.Tx) *request {
	kept := tx.Kept()
	if r, ok := (*kept).(*request); ok {
		return r
	}
	r := w.clients[tx]
	if r == nil {
		// In an open loop, all clients share the generator of client 0.
		r = &request{now: state{variables: w.atBegin(int64(tx.Client()) + int64(w.sharing[tx.Client()]))}}
		w.sharing[tx.Client()]++
		w.clients[tx] = r
	}
	if r.script == nil || !w.settings { // a session accumulates the sequence values it draws
		id := r.now.session.LastInsertID
		r.now.session = w.db.NewSession(nil)
		r.now.session.LastInsertID = id
		r.now.session.Dialect = w.dialect
	} else if r.now.session.Open() {
		r.now.session.Aborted(txnproto.NoReason)
	}
	r.script, r.err, r.now.at, r.now.implicit = w.scripts[tx.Class()], nil, 0, false
	r.before.copy(&r.now)
	*kept = r
	return r
}

// restore returns to the start of the transaction.
func (r *request) restore(rand *rng.Stream) {
	r.now.copy(&r.before)
	r.err = nil
	r.now.session.Seed(rng.StreamOf(rand.Uint64(), 0))
}

// retry keeps the aborted attempt's variables if the script restarts from the top, as pgbench does.
// A later transaction is retried alone, without the commands that initialized its variables, so
// these are restored.
func (r *request) retry() {
	if r.before.at == 0 {
		copy(r.before.variables, r.now.variables)
	}
}

// finish runs the meta-commands after the last statement, which affect the client's next script.
func (r *request) finish(rand *rng.Stream) {
	defer func() {
		if m := asMistake(recover()); m != "" {
			r.fail(m)
		}
	}()
	for s := &r.now; r.err == nil && s.at < len(r.commands) && !r.commands[s.at].left; {
		s.step(&r.commands[s.at], rand)
	}
}

// fail ends the script at the current command.
func (r *request) fail(m mistake) {
	c := &r.commands[r.now.at]
	r.err = fmt.Errorf("%s:%d: %s: %s", r.Name, c.source.Line, sqltext.Excerpt(c.source.Text), input.Printable(string(m)))
}
