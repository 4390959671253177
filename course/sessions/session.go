package sessions

import (
	"strings"

	"interleave/internal/kernel/rng"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
	"interleave/workloads/sql"
	"interleave/workloads/sql/sqltext"
)

// A statement is one that a session is to send.
type statement struct {
	source sql.Source
	step   string // the name of its step, if the script gives one
	number int    // its position in the interleaving, from 1, or 0 in a session's setup
}

// A session is one client connection of the script. It has at most one statement in flight.
//
// The SQL connection answers some statements by itself, such as SET and a plain BEGIN. The first statement that needs
// the store starts the session's client, whose program (workload.execute) runs that statement and all later ones of
// the transaction. Between two statements the client sleeps, and send wakes it.
//
//	send ──▶ conn.Ask ─────────────────────────────────────▶ receive
//	  └────▶ client ──▶ workload.execute ──────────────────▶ receive
//	                          └── commit or abort ──▶ workload.ended ──▶ receive
type session struct {
	run  *run
	id   txnproto.ClientID
	conn sql.Session
	// queue has the statements that are due but have not been sent, because an earlier one has no reply yet.
	queue []statement
	// variables are those that \gset has set.
	variables map[string]sql.Value

	// current is the statement that was sent last, and step the index of its latest step in the trace.
	current statement
	step    int
	// inFlight is set from the time that current is sent until its reply arrives.
	inFlight bool
	// waited is set once the trace shows current as blocked.
	waited bool
	// conflict is the latest one on which the host has blocked current. It is zero if there has been none.
	conflict trace.Reason

	// inTxn is set while the client runs a transaction, and first is the statement that has started it.
	inTxn bool
	first *sql.Statement
	// last is the transaction's latest statement, and lastAnswer its result. The result of the statement that ends
	// the transaction is delivered only when the commit or the rollback is complete.
	last       *sql.Statement
	lastAnswer sql.Answer
	// abortErr is set if the protocol has aborted the transaction between two statements. The next one reports it.
	abortErr *sql.Error
	// txns are the session's transactions, oldest first.
	txns []txnproto.TxnID
}

func newSession(r *run, id txnproto.ClientID) *session {
	s := &session{run: r, id: id, conn: r.db.NewSession(nil)}
	s.conn.Dialect = r.dialect
	s.conn.Seed(rng.StreamOf(1, uint64(id)))
	return s
}

func (s *session) name() string { return s.run.script.Sessions[s.id].Name }

// idle reports whether the session can send a statement at once.
func (s *session) idle() bool { return !s.inFlight && len(s.queue) == 0 }

// sendQueued sends queued statements until one is in flight.
func (s *session) sendQueued() {
	for !s.inFlight && len(s.queue) > 0 {
		next := s.queue[0]
		s.queue = s.queue[1:]
		s.send(next)
	}
}

// send adds a statement to the trace, and starts to execute it.
func (s *session) send(next statement) {
	s.current = next
	s.inFlight, s.waited = true, false
	s.conflict = trace.Reason{}
	s.appendStep()
	if err := s.abortErr; err != nil {
		s.abortErr = nil
		s.receive(nil, sql.Answer{Err: err})
		return
	}
	if s.inTxn {
		s.run.bench.Clients.Wake(s.id)
		return
	}
	source := withoutGset(next.source)
	if !s.conn.Failed() {
		// The connection reports the error of a statement that cannot be prepared.
		if prepared, err := s.run.db.Prepare(source); err == nil && s.startsTxn(prepared) {
			s.inTxn, s.first = true, prepared
			s.run.bench.Clients.StartClient(s.id)
			return
		}
	}
	s.receive(s.conn.Ask(nil, source, s.variable))
}

// startsTxn reports whether a statement needs a transaction in the store.
func (s *session) startsTxn(p *sql.Statement) bool {
	// A savepoint outside a transaction block needs one only if it opens a block.
	savesInBlock := p.Verb == sql.Saves && (s.conn.Open() || !s.conn.Autocommit() || s.conn.Dialect.SaveBegins)
	// BEGIN IMMEDIATE and WITH CONSISTENT SNAPSHOT take effect at once, unlike a plain BEGIN.
	beginsEagerly := s.run.protocol.LocksDatabase && p.LocksDatabase() || p.TakesSnapshot()
	return p.Verb == sql.Works || savesInBlock || beginsEagerly && !s.conn.Open()
}

// appendStep adds a step for the current statement to the trace.
func (s *session) appendStep() {
	result := s.run.result
	s.step = len(result.Trace)
	result.Trace = append(result.Trace, trace.Step{
		Number: s.current.number, Txn: schedule.Txn(s.id), Attempt: 1, Resumed: s.waited, Decision: trace.Pending,
		Op: trace.Op{Action: trace.Statement, Text: s.current.source.Text, Name: s.current.step},
	})
}

// recordWait marks the statement in flight as blocked, if there is one.
func (s *session) recordWait() {
	if !s.inFlight || s.waited {
		return
	}
	s.waited = true
	step := &s.run.result.Trace[s.step]
	step.Decision, step.Reason = trace.Blocked, s.conflict
}

// receive records the reply to the current statement. prepared is nil if the statement has not been executed.
func (s *session) receive(prepared *sql.Statement, a sql.Answer) {
	s.inFlight = false
	if s.waited {
		s.appendStep()
	}
	reply := &trace.Reply{Tag: a.Tag, Rows: formatRows(s.conn.Dialect, a.Rows)}
	if prepared != nil {
		reply.Columns = prepared.Columns
		s.assignVariables(prepared.Columns, a.Rows)
	}
	if a.Err != nil {
		reply.Code, reply.Error = string(a.Err.Code), a.Err.Text
	}
	step := &s.run.result.Trace[s.step]
	step.Decision, step.Reply = reply.Decision(), reply
	if s.run.refusal == nil && isRefusal(a.Err) {
		s.run.refusal = s.run.script.locate(s.current.source, a.Err)
	}
}

// assignVariables implements psql's \gset, which stores the only row of a result in variables named after its columns.
func (s *session) assignVariables(columns []string, rows [][]sql.Value) {
	_, prefix, found := sqltext.Cut(s.current.source.Text, `\gset`)
	if !found || len(rows) != 1 {
		return
	}
	if s.variables == nil {
		s.variables = map[string]sql.Value{}
	}
	for i, column := range columns {
		s.variables[strings.TrimSpace(prefix)+column] = rows[0][i]
	}
}

func (s *session) variable(name string) (sql.Value, bool) {
	v, ok := s.variables[name]
	return v, ok
}

// withoutGset returns a statement as the database receives it.
func withoutGset(t sql.Source) sql.Source {
	t.Text, _, _ = sqltext.Cut(t.Text, `\gset`)
	return t
}

func formatRows(d *sql.Dialect, rows [][]sql.Value) [][]string {
	all := make([][]string, len(rows))
	for i, row := range rows {
		for _, v := range row {
			all[i] = append(all[i], d.Text(v))
		}
	}
	return all
}
