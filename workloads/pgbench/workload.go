package pgbench

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads"
	"interleave/workloads/sql"
)

// Options are what a workload is made of.
type Options struct {
	Scripts []File
	Schema  File      // statements that make the tables and their rows
	Scale   int       // :scale in scripts and schema
	Holds   string    // a query whose one value must be true in the end; "": none
	Bytes   int       // what a row weighs
	Start   time.Time // when the run starts; zero: sql.DefaultStart
}

// Workload is what clients do that run scripts of pgbench's. A request is a script; its
// transactions are those of its statements.
type Workload struct {
	workloads.FuncWorkload
	db      sql.Database
	options Options
	schema  File
	ddl     []int // the schema's statements that create or alter something
	scripts []*script
	upto    []int // of the weights, added up
	names   *names
	scale   sql.Value
	holds   *sql.Statement
	dialect *sql.Dialect
	builtinStatements

	frozen func() time.Duration // the clock, if each attempt reads it only once; see SetClock
	levels []txnproto.Level     // that the transactions have asked for

	portable bool // the schema and the scripts are valid in PostgreSQL's dialect
	settings bool // some script changes session settings
	seed     rng.Seed
	clients  map[*workloads.Tx]*request // the latest request of each
	sharing  map[txnproto.ClientID]int  // how many clients use each generator

	done   int    // transactions
	passed int    // requests that have reached the end of their script
	failed int    // requests that a mistake or an error has ended
	first  string // of the errors

	oversized error // a statement is unsupported or has exceeded a resource limit, which invalidates the run
}

func (w *Workload) constant(name string) (sql.Value, bool) { return w.scale, name == "scale" }

func (w *Workload) pick(s *rng.Stream) txnproto.ClassID {
	x := int(s.Uint64n(uint64(w.upto[len(w.upto)-1])))
	c := 0
	for x >= w.upto[c] {
		c++
	}
	return txnproto.ClassID(c)
}

// ClassWeights returns the weight of each script.
func (w *Workload) ClassWeights() (weights []float64) {
	for _, s := range w.scripts {
		weights = append(weights, float64(s.Weight))
	}
	return weights
}

// InitialKeys implements txnproto.Workload.
func (w *Workload) InitialKeys() uint64 { return w.db.InitialKeys() }

// Initial implements txnproto.Workload.
func (w *Workload) Initial(k txnproto.Key) txnproto.Value { return w.db.Initial(k) }

// From implements txnproto.Sparse.
func (w *Workload) From(k txnproto.Key) (txnproto.Key, bool) { return w.db.From(k) }

// KeyName implements txnproto.KeyNamer.
func (w *Workload) KeyName(k txnproto.Key) string { return w.db.KeyName(k) }

// AppendRow appends the row that a written value refers to, for the run's value digest.
func (w *Workload) AppendRow(b []byte, k txnproto.Key, v txnproto.Value) []byte {
	return w.db.AppendRow(b, k, v)
}

// run carries out a script to the end of its next transaction.
func (w *Workload) run(tx *workloads.Tx) (err error) {
	r := w.request(tx)
	r.restore(tx.Rand())
	w.freezeClock(r)
	s := &r.now
	if r.err = w.oversized; r.err != nil {
		tx.Think(time.Millisecond) // virtual time must advance
		return r.err
	}
	variable := w.variable(s)
	defer func() {
		if m, ok := recover().(mistake); ok {
			r.fail(m)
			err = r.err
		}
	}()
	said := false
	for s.at < len(r.commands) {
		c := &r.commands[s.at]
		switch c.does {
		case runs:
			if said && !c.joined { // the answer goes to the client, and the next statement comes from there
				tx.Talk()
			}
			said = true
			w.noteLevel(c, s)
			a := w.execute(store{tx}, c, s, variable)
			if a.Err != nil {
				r.err = c.source.Explain(r.Name, a.Err)
				if a.Err.Code == sql.LimitExceeded || a.Err.Code == sql.NotSupported {
					w.oversized = r.err
				}
				return r.err
			}
			if c.results {
				w.keep(c, s, a.Rows)
			}
			s.at++
			switch a.Ends {
			case sql.Commit:
				return nil
			case sql.Rollback:
				return workloads.ErrRollback
			case sql.GoesOn:
			}
		case sleeps:
			d := time.Duration(float64(c.value(&evaluation{s.variables, tx.Rand()}).Float() * float64(c.unit)))
			if d > 0 && s.session.HoldsSnapshot() {
				tx.Think(d)
			} else if d > 0 {
				tx.Idle(d)
			}
			s.at++
			if !s.session.Open() {
				return nil // a pause between transactions is one by itself, which holds nothing
			}
		default:
			s.step(c, tx.Rand())
		}
	}
	if !said { // clients that do nothing still take time for it
		tx.Think(time.Microsecond)
	}
	if s.session.Open() {
		r.err = fmt.Errorf("%s: end of script reached without completing the last transaction", r.Name)
		return r.err
	}
	return nil
}

// store is the transaction that a script's statements run in. It is aborted where a statement would
// get an error after which the same transaction may succeed: then the run's policy has it tried again.
type store struct{ *workloads.Tx }

// Try implements sql.Store.
func (s store) Try(op txnproto.Op) *txnproto.Result {
	if op.Kind != txnproto.Insert && op.Wait == txnproto.WaitBlock && op.Timeout == 0 {
		return s.Run(op)
	}
	r := s.Tx.Try(op)
	switch r.Refused {
	case txnproto.NoReason, txnproto.Constraint, txnproto.CannotLock, txnproto.LockTimeout:
		return r
	default:
		return s.Run(op) // which is refused as well
	}
}

// step carries out a command that has nothing to do with the database.
func (s *state) step(c *command, rand *rng.Stream) {
	switch c.does {
	case sets:
		s.variables[c.variable] = variable{c.value(&evaluation{s.variables, rand}), true}
	case asksIf:
		if !truth(c.value(&evaluation{s.variables, rand})) {
			s.at = c.next
			return
		}
	case jumps:
		s.at = c.next
		return
	case nothing, runs, sleeps:
	}
	s.at++
}

// level is what the next transaction's begin will ask for.
func (w *Workload) level(tx *workloads.Tx) (l txnproto.Level) {
	r := w.request(tx)
	if !r.asks && !w.settings {
		return txnproto.DefaultLevel
	}
	rand := *tx.Rand() // which the attempt draws from again
	r.restore(&rand)
	s := &r.now
	defer func() {
		if m := recover(); m != nil {
			if _, ok := m.(mistake); !ok { // the attempt will come to it, too
				panic(m)
			}
		}
	}()
	for s.at < len(r.commands) {
		c := &r.commands[s.at]
		switch {
		case c.does == runs && c.statement.Verb.ConcernsSession():
			if w.execute(nil, c, s, w.variable(s)).Ends != sql.GoesOn && c.joined {
				return txnproto.DefaultLevel
			}
			s.at++
		case c.does == runs || c.does == sleeps:
			w.beginImplicit(nil, c, s)
			return s.session.Level(c.statement)
		default:
			s.step(c, &rand)
		}
	}
	return txnproto.DefaultLevel
}

// after says what comes after a transaction, as pgbench does: one that was aborted is tried again,
// and an error ends the script.
func (w *Workload) after(tx *workloads.Tx, e txnproto.End) txnproto.After {
	r := w.request(tx)
	r.timed = false
	if e.Reason != txnproto.NoReason {
		r.retry()
		return txnproto.AfterRetry
	}
	r.finish(tx.Rand())
	if r.err != nil {
		tx.Fail()
		if w.failed++; w.failed == 1 {
			w.first = r.err.Error()
		}
		return txnproto.AfterEnd
	}
	w.done++
	if r.now.at < len(r.commands) {
		r.before.copy(&r.now)
		return txnproto.AfterAnother
	}
	w.passed++
	return txnproto.AfterEnd
}

// checkFailures returns an error if nothing succeeded, or if most scripts failed by their own fault, so that they also do when the
// clients take turns. Errors that concurrency causes, such as those of NOWAIT or of a race for a key, are a result.
func (w *Workload) checkFailures() error {
	if w.failed <= w.passed {
		return nil
	}
	executions := w.failed + w.passed
	if w.done > 0 {
		serial, err := w.SerialFailures(w.dialect.Name, len(w.clients), executions)
		if err != nil || 2*serial <= executions {
			return err
		}
	}
	return fmt.Errorf("%w (%d of %d); first error: %s", workloads.ErrProgram, w.failed, executions, w.first)
}

// check asks whether the final state is as it must be.
func (w *Workload) check(final txnproto.View) error {
	if w.oversized != nil {
		return w.oversized
	}
	if err := w.checkFailures(); err != nil {
		return err
	}
	if err := w.db.CheckConstraints(final); err != nil {
		return fmt.Errorf("the final state violates a constraint: %w", err)
	}
	if w.holds == nil {
		return nil
	}
	a := w.db.Audit(w.db.Final(final), w.holds, w.constant)
	if a.Err != nil {
		return fmt.Errorf("%s: %w", w.holds.Text, a.Err)
	}
	if len(a.Rows) != 1 || !a.Rows[0][0].IsTrue() {
		return fmt.Errorf("the final state does not satisfy: %s", w.holds.Text)
	}
	return nil
}

// Failures returns the number of script executions that failed, and the first error on one line.
func (w *Workload) Failures() (count uint64, first string) {
	return uint64(w.failed), strings.TrimSpace(strings.ReplaceAll(w.first, "\n", " "))
}

// Unmodelled names what the statements of the run use, and the simulator accepts but does not model.
func (w *Workload) Unmodelled() (caveats []message.Message) {
	for _, s := range w.scripts {
		for i := range s.commands {
			if s.commands[i].does != runs {
				continue
			}
			for _, m := range w.dialect.Lacks(s.commands[i].statement) {
				if !slices.ContainsFunc(caveats, func(o message.Message) bool { return slices.Equal(o, m) }) {
					caveats = append(caveats, m)
				}
			}
		}
	}
	for _, text := range w.db.RuntimeCaveats() {
		caveats = append(caveats, message.Text(text))
	}
	return append(caveats, w.db.PlanCaveats(len(w.clients))...)
}

// Ask runs a query on the final state, and returns its rows with the names of their columns.
func (w *Workload) Ask(query string, final txnproto.View) (columns []string, rows [][]sql.Value, err error) {
	s := w.db.NewSession(nil)
	st, a := s.Ask(w.db.Final(final), sql.Source{Text: query}, w.constant)
	if a.Err != nil {
		return nil, nil, fmt.Errorf("%s: %w", query, a.Err)
	}
	return st.Columns, a.Rows, nil
}
