package sessions

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/course/run/stepwise"
	"interleave/internal/engine/execmode"
	"interleave/internal/sql/sqltext"
	"interleave/nodes"
	"interleave/sim/event"
	"interleave/sim/recording"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/history"
	"interleave/txnproto/wire"
	"interleave/workloads"
	"interleave/workloads/sql"
)

const (
	// patience is how long somebody waits for an answer: longer than any timeout of a database.
	patience = 10 * time.Minute
	// hisPatience is after how long those go on whose turn comes after somebody who waits.
	hisPatience = 5 * time.Second
	// untilAsked is how long a session pauses for its next statement, which ends the pause.
	untilAsked = 1000 * time.Hour
)

// Run carries out the steps of s in one order under a protocol.
func (s *Script) Run(protocol *txnproto.Protocol, params txnproto.Params, dialect *sql.Dialect, order []int) (*Result, error) {
	r, err := s.simulate(protocol, params, dialect, order, sql.OtherPlan{})
	if err != nil {
		return nil, err
	}
	if err := r.noteTiming(protocol, params, dialect); err != nil {
		return nil, err
	}
	if !s.AssumePlans {
		replay := func(p sql.OtherPlan) (*run, error) { return s.simulate(protocol, params, dialect, order, p) }
		if err := r.out.comparePlans(r.db.OtherPlans(), replay); err != nil {
			return nil, err
		}
	}
	return r.out, s.compareSerial(r.out, protocol, params, dialect)
}

// simulate is Run under one plan, without the comparisons with other runs.
func (s *Script) simulate(protocol *txnproto.Protocol, params txnproto.Params, dialect *sql.Dialect, order []int, plan sql.OtherPlan) (*run, error) {
	if execmode.Of(protocol).NeedsAccessSet() {
		return nil, fmt.Errorf("protocol: %s needs predeclared read/write sets: want a protocol that supports interactive transactions", protocol.Name)
	}
	r := &run{
		Script: s, loop: event.New(), owner: map[txnproto.TxnID]*session{},
		out:   &Result{Protocol: protocol.Name, Order: order, Promised: protocol.Promised(params)},
		locks: protocol.LocksDatabase,
	}
	if err := r.load(protocol, dialect); err != nil {
		return nil, err
	}
	params = r.db.Params(protocol, params)
	r.db.SetProtocol(protocol, params)
	r.db.UsePlan(plan)
	r.out.Server = r.db.Server()
	for i := range s.Sessions {
		x := &session{run: r, id: txnproto.ClientID(i), name: s.Sessions[i].Name, sql: r.db.NewSession(nil), answered: true}
		x.sql.Dialect = dialect
		x.sql.Seed(rng.StreamOf(1, uint64(i)))
		r.sessions = append(r.sessions, x)
	}
	var err error
	r.recorder, err = recording.New(history.Options{
		Present: func(k history.Key) bool {
			at, ok := r.db.From(txnproto.Key(k))
			return ok && at == txnproto.Key(k)
		},
		KeyName: func(k history.Key) string { return r.db.KeyName(txnproto.Key(k)) },
		TxnName: func(t history.TxnID) string { return r.nameOf(txnproto.TxnID(t)) },
		ShardOf: func(history.Key) history.ShardID { return 0 },
	}, protocol, params)
	if err != nil {
		return nil, err
	}
	w := &workload{run: r}
	w.FuncWorkload = workloads.FuncWorkload{
		Bytes: 100, Body: w.body, After: w.after,
		// Who has said begin read only is told apart: no dangerous structure begins with him
		// unless it was complete at his snapshot.
		Names: []string{"writes", "only reads"}, ReadOnly: func(c txnproto.ClassID) bool { return c == 1 },
		Class: func(client txnproto.ClientID, _ uint64, _ *rng.Stream) txnproto.ClassID {
			if r.sessions[client].sql.OnlyReads() {
				return 1
			}
			return 0
		},
		Level: func(tx *workloads.Tx) txnproto.Level {
			x := r.sessions[tx.Client()]
			if l := x.sql.Level(nil); !slices.Contains(r.levels, l) {
				r.levels = append(r.levels, l)
			}
			return x.sql.Level(x.first)
		},
	}
	defer w.Close()
	r.Bench = stepwise.NewBench(stepwise.BenchConfig{
		Loop: r.loop, Workload: w, Protocol: protocol, Params: params, Installs: r, Blocks: r,
		Clients: client.Config{Clients: len(r.sessions), Protocol: protocol, Observer: r, Recorder: r, Watcher: r, Retry: client.Retry{MaxAttempts: 1}, Think: rng.Constant(untilAsked)},
	})
	if err := r.Start(); err != nil {
		return nil, err
	}
	began := r.loop.Now()
	r.db.SetClock(func() time.Duration { return r.loop.Now().Sub(began) })
	if err := r.play(); err != nil {
		return nil, err
	}
	r.out.Promised = recording.Weakest(protocol, params, r.levels)
	return r, nil
}

// run is an order under way.
type run struct {
	*Script
	*stepwise.Bench
	db       sql.Database
	loop     *event.Loop
	recorder *recording.Recorder
	sessions []*session
	owner    map[txnproto.TxnID]*session
	out      *Result
	levels   []txnproto.Level // that the transactions have asked for
	locks    bool             // the database as a whole: begin immediate means something

	refused error // of the first statement that is unsupported or exceeds a limit of the simulator
}

// session is one of those who type.
type session struct {
	run  *run
	id   txnproto.ClientID
	name string
	sql  sql.Session

	step     string
	text     sql.Source   // the statement under way, or the last
	rest     []sql.Source // of its step
	later    []*Step      // that it could not type when they were due
	answered bool
	event    int  // of the statement
	waits    bool // which says that it waits
	running  bool // it has a transaction in the store
	ends     sql.Answer
	first    *sql.Statement // of its transaction in the store
	prepared *sql.Statement
	lost     *sql.Error // its transaction was ended between two statements
	blocked  *Event     // whom it waits for, and what
	txns     []txnproto.TxnID

	variables map[string]sql.Value // that \gset has set
}

// play has the steps come one after another.
func (r *run) play() error {
	for i := range r.sessions {
		x := r.sessions[i]
		for _, text := range r.Sessions[i].Setup {
			x.ask(text)
			r.pass(stepwise.StepTime, func() bool { return false })
		}
	}
	for _, at := range r.out.Order {
		if r.refused != nil {
			break
		}
		step := &r.Steps[at]
		x := r.sessions[step.Session]
		typed := r.typed && slices.Equal(r.out.Order, r.Orders[0])
		if !x.free() {
			most := patience
			if typed {
				most = hisPatience
			}
			r.pass(most, x.free)
			r.pass(stepwise.StepTime, func() bool { return false }) // what his answer sets going comes first
		}
		if !x.free() && typed { // others go on meanwhile
			x.later, r.out.Held = append(x.later, step), true
			continue
		}
		if !x.free() {
			r.out.Impossible = true
			break
		}
		x.step, x.rest = step.Name, step.Text
		x.goOn()
		r.pass(stepwise.StepTime, func() bool { return false })
		r.note()
		r.out.OldVersions = max(r.out.OldVersions, r.Cluster.Control().Extra["old-versions"])
	}
	r.pass(patience, func() bool {
		for _, x := range r.sessions {
			if !x.free() {
				return false
			}
		}
		return true
	})
	return r.end()
}

// pass lets time pass until something is done.
func (r *run) pass(most time.Duration, done func() bool) {
	until := r.loop.Now().Add(most)
	for !done() && r.loop.NextAt() <= until {
		r.loop.Step()
		for _, x := range r.sessions {
			x.goOn()
		}
	}
	if !done() {
		r.loop.RunUntil(until)
	}
}

// note says of statements without an answer that they wait.
func (r *run) note() {
	for _, x := range r.sessions {
		if x.answered || x.waits {
			continue
		}
		x.waits = true
		e := &r.out.Events[x.event]
		e.Waits = true
		if x.blocked != nil {
			e.For, e.Over = x.blocked.For, x.blocked.Over
		}
	}
}

// end ends what is still open, and reads what is there.
func (r *run) end() error {
	for _, x := range r.sessions {
		if x.sql.Open() {
			r.out.Open = append(r.out.Open, x.name)
		}
	}
	r.Clients.Close()
	for n := 0; n < 1_000_000 && !(r.Cluster.Quiet() && !r.Clients.Busy()) && r.loop.Step(); n++ {
	}
	if r.refused != nil {
		return r.refused
	}
	for _, t := range r.db.Tables(r.db.Final(r.Cluster.View())) {
		r.out.Final = append(r.out.Final, Table{t.Name, t.Columns, texts(r.sessions[0].sql.Dialect, t.Rows)})
	}
	if err := r.db.CheckConstraints(r.Cluster.View()); err != nil {
		r.out.Violation = err.Text
	}
	r.out.AccessPaths = r.db.AccessPaths()
	r.out.Notes = append(r.out.Notes, r.db.RuntimeCaveats()...)
	if r.Cluster.SearchedUnlocked() {
		r.out.Notes = append(r.out.Notes, nodes.UnlockedSearchNote)
	}
	res := r.recorder.Check()
	r.out.Found, r.out.Kept = res.Found.String(), res.OK
	if r.recorder.DirtyReaders() > 0 {
		r.out.Anomalies = append(r.out.Anomalies, "dirty read")
		r.out.Cycles = append(r.out.Cycles, []string{"a committed transaction read another's uncommitted write"})
	}
	for i := range res.Anomalies {
		a := &res.Anomalies[i]
		if r.losesEqualUpdate(a) {
			a.Kind = history.LostUpdate
		}
		r.out.Anomalies = append(r.out.Anomalies, a.Title())
		if a.Kind == history.LostUpdate {
			for _, e := range a.Cycle {
				if e.Kind == history.RW {
					r.out.Lost = append(r.out.Lost, r.nameOf(txnproto.TxnID(e.To)))
				}
			}
		}
		r.out.Cycles = append(r.out.Cycles, strings.Split(strings.TrimRight(a.Explain(), "\n"), "\n"))
	}
	return r.queryFinalState()
}

// losesEqualUpdate recognizes the lost update in which both transactions compute the same value.
func (r *run) losesEqualUpdate(a *history.Anomaly) bool {
	return a.Kind == history.GSingle && len(a.Cycle) == 2 && a.Cycle[0].Key == a.Cycle[1].Key && r.db.UpdatedWithoutChange(txnproto.Key(a.Cycle[0].Key))
}

func (r *run) queryFinalState() error {
	if r.FinalQuery == "" {
		return nil
	}
	x := r.db.NewSession(nil)
	s, a := x.Ask(r.db.Final(r.Cluster.View()), sql.Source{Text: r.FinalQuery}, r.sessions[0].variable)
	if a.Err != nil {
		return fmt.Errorf("%s: %w", sqltext.Excerpt(r.FinalQuery), a.Err)
	}
	r.out.QueryResult = Table{Columns: s.Columns, Rows: texts(r.sessions[0].sql.Dialect, a.Rows)}
	return nil
}

// free reports whether the session can type.
func (x *session) free() bool { return x.answered && len(x.rest) == 0 && len(x.later) == 0 }

// goOn sends the next statement of the step, if there is one.
func (x *session) goOn() {
	for x.answered && len(x.rest)+len(x.later) > 0 {
		if len(x.rest) == 0 {
			x.step, x.rest, x.later = x.later[0].Name, x.later[0].Text, x.later[1:]
		}
		text := x.rest[0]
		x.rest = x.rest[1:]
		x.ask(text)
	}
}

// ask sends a statement.
func (x *session) ask(text sql.Source) {
	r := x.run
	x.text, x.answered, x.waits, x.blocked = text, false, false, nil
	x.event = len(r.out.Events)
	r.out.Events = append(r.out.Events, Event{Session: x.name, Step: x.step, Text: text.Text})
	if x.lost != nil {
		err := x.lost
		x.lost = nil
		x.answer(nil, sql.Answer{Err: err})
		return
	}
	if x.running {
		r.Clients.Wake(x.id)
		return
	}
	if !x.sql.Failed() {
		s, err := r.db.Prepare(withoutGset(text))
		if err == nil && (s.Verb == sql.Works || s.Verb == sql.Saves && (x.sql.Open() || !x.sql.Autocommit() || x.sql.Dialect.SaveBegins) || (r.locks && s.LocksDatabase() || s.TakesSnapshot()) && !x.sql.Open()) {
			x.running, x.first = true, s
			r.Clients.StartClient(x.id)
			return
		}
	}
	x.answer(x.sql.Ask(nil, withoutGset(text), x.variable))
}

// answer takes what the database says.
func (x *session) answer(s *sql.Statement, a sql.Answer) {
	x.answered = true
	events := &x.run.out.Events
	if x.waits {
		*events = append(*events, Event{Session: x.name, Step: x.step, Text: x.text.Text, Late: true})
		x.event = len(*events) - 1
	}
	if _, prefix, ok := sqltext.Cut(x.text.Text, `\gset`); ok && s != nil && len(a.Rows) == 1 {
		if x.variables == nil {
			x.variables = map[string]sql.Value{}
		}
		for i, c := range s.Columns {
			x.variables[strings.TrimSpace(prefix)+c] = a.Rows[0][i]
		}
	}
	e := &(*events)[x.event]
	e.Tag, e.Rows = a.Tag, texts(x.sql.Dialect, a.Rows)
	if s != nil {
		e.Columns = s.Columns
	}
	if a.Err != nil {
		e.Code, e.Error = string(a.Err.Code), a.Err.Text
		if x.run.refused == nil && isRefusal(a.Err) {
			x.run.refused = x.run.locate(x.text, a.Err)
		}
	}
}

// withoutGset is a statement as the database gets it.
func withoutGset(t sql.Source) sql.Source {
	t.Text, _, _ = sqltext.Cut(t.Text, `\gset`)
	return t
}

func (x *session) variable(name string) (sql.Value, bool) {
	v, ok := x.variables[name]
	return v, ok
}

func texts(d *sql.Dialect, rows [][]sql.Value) [][]string {
	all := make([][]string, len(rows))
	for i, row := range rows {
		for _, v := range row {
			all[i] = append(all[i], d.Text(v))
		}
	}
	return all
}

// workload is the database and the sessions' programs. It implements txnproto.Workload and
// txnproto.Sparse.
type workload struct {
	workloads.FuncWorkload
	run *run
}

// InitialKeys implements txnproto.Workload.
func (w *workload) InitialKeys() uint64 { return w.run.db.InitialKeys() }

// Initial implements txnproto.Workload.
func (w *workload) Initial(k txnproto.Key) txnproto.Value { return w.run.db.Initial(k) }

// From implements txnproto.Sparse.
func (w *workload) From(k txnproto.Key) (txnproto.Key, bool) { return w.run.db.From(k) }

// body runs statements as they come, to the end of their transaction. Their last answer is given
// when that is known to have ended.
func (w *workload) body(tx *workloads.Tx) error {
	x := w.run.sessions[tx.Client()]
	for {
		s, a := x.sql.Ask(tx, withoutGset(x.text), x.variable)
		x.prepared, x.ends = s, a
		switch {
		case a.Ends == sql.Commit:
			return nil
		case a.Ends == sql.Rollback, x.sql.Failed() && !x.sql.Revivable(): // its locks go with the error
			return workloads.ErrRollback
		}
		x.answer(s, a)
		tx.Think(untilAsked)
		tx.Talk()
	}
}

// after hears how a transaction has ended.
func (w *workload) after(tx *workloads.Tx, e txnproto.End) txnproto.After {
	x := w.run.sessions[tx.Client()]
	x.running = false
	if e.Reason == txnproto.NoReason {
		x.answer(x.prepared, x.ends)
		return txnproto.AfterEnd
	}
	if err := x.sql.Lost(e.Reason); x.answered {
		x.lost = err
	} else {
		x.answer(nil, sql.Answer{Err: err})
	}
	return txnproto.AfterEnd
}

// Sent implements client.Watcher: it tells whose an attempt is.
func (r *run) Sent(m *wire.Message, _, _ event.Time) {
	if x := r.sessions[m.Tx.Client]; r.owner[m.Tx.ID] == nil {
		r.owner[m.Tx.ID] = x
		x.txns = append(x.txns, m.Tx.ID)
	}
}

// Answered implements client.Watcher.
func (r *run) Answered(*wire.Message, event.Time) {}

// Blocked implements nodes.BlockObserver.
func (r *run) Blocked(_ txnproto.ShardID, tx *txnproto.Info, key txnproto.Key, on []txnproto.TxnID, _ event.Time) {
	e := &Event{}
	if !r.locks {
		e.Over = r.db.KeyName(key)
	}
	for _, t := range on {
		if x := r.owner[t]; x != nil {
			e.For = append(e.For, x.name)
		}
	}
	r.sessions[tx.Client].blocked = e
}

// Installed implements nodes.InstallRecorder.
func (r *run) Installed(shard txnproto.ShardID, _ uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	r.recorder.Installed(shard, txn, puts)
}

// TakenBack implements nodes.InstallRecorder.
func (r *run) TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	r.recorder.TakenBack(shard, txn, puts)
}

// Committed implements client.Recorder.
func (r *run) Committed(c *client.CommitRecord) { r.recorder.Committed(c) }

// AttemptEnded implements client.Observer.
func (r *run) AttemptEnded(*client.AttemptRecord) {}

// RequestEnded implements client.Observer.
func (r *run) RequestEnded(*client.RequestRecord) {}

// nameOf is what a transaction is called: as its session, with a number where that has had several.
func (r *run) nameOf(t txnproto.TxnID) string {
	x := r.owner[t]
	if x == nil {
		return t.String()
	}
	for i, own := range x.txns {
		if own == t && len(x.txns) > 1 {
			return fmt.Sprintf("%s's transaction %d", x.name, i+1)
		}
	}
	return x.name
}
