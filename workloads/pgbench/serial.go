package pgbench

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql"
)

// serialRun executes scripts one after another, without a protocol.
type serialRun struct {
	w       *Workload
	store   serialStore
	clients map[int][]variable
	// multiRow has the statements that have locked several more rows at once. Under InnoDB, whose scans
	// take the locks, it has those that returned several.
	multiRow map[*command]bool
	// observe, if set, sees each successful statement before its results are assigned.
	observe func(s *state, rows [][]sql.Value)
}

// reload returns a workload with the same schema and other scripts. Serial runs need their own,
// because they advance its sequences.
func (w *Workload) reload(scripts []File, protocol string) (*Workload, error) {
	fresh := &Workload{options: w.options}
	fresh.options.Scripts, fresh.options.Holds = scripts, ""
	_, err := fresh.load(sql.DialectOf(protocol))
	return fresh, err
}

func (w *Workload) newSerialRun() *serialRun {
	store := serialStore{db: &w.db, inserted: map[txnproto.Key]bool{}}
	return &serialRun{w: w, store: store, clients: map[int][]variable{}, multiRow: map[*command]bool{}}
}

// execute runs a script on the random inputs that seed determines, and reports whether it succeeded.
func (r *serialRun) execute(script, client, seed int) (ok bool) {
	if r.clients[client] == nil {
		r.clients[client] = r.w.atBegin(int64(client))
	}
	rand, sqlRand := rng.StreamOf(uint64(seed), 1), rng.StreamOf(uint64(seed), 2)
	s := &state{session: r.w.db.NewSession(&sqlRand), variables: r.clients[client]}
	s.session.Dialect = r.w.dialect
	r.store.track()
	defer func() {
		ok = asMistake(recover()) == "" && ok
		r.store.end(false)
	}()
	for commands := r.w.scripts[script].commands; s.at < len(commands); {
		c := &commands[s.at]
		if c.does == runs && !r.statement(c, s) {
			return false
		}
		s.step(c, &rand)
	}
	return !s.session.Open()
}

func (r *serialRun) statement(c *command, s *state) bool {
	acquired := r.store.acquired
	a := r.w.execute(&r.store, c, s, r.w.variable(s))
	if r.store.acquired-acquired > 1 || len(a.Rows) > 1 && r.w.dialect.LocksRanges {
		r.multiRow[c] = true
	}
	if a.Ends != sql.GoesOn {
		r.store.end(a.Ends == sql.Commit)
	}
	if a.Err != nil {
		return false
	}
	if r.observe != nil {
		r.observe(s, a.Rows)
	}
	if c.results {
		r.w.keep(c, s, a.Rows)
	}
	return true
}

// SerialFailures counts the scripts that fail when the clients take turns for a number of
// executions. Such failures are not caused by concurrency.
func (w *Workload) SerialFailures(protocol string, clients, executions int) (int, error) {
	fresh, err := w.reload(w.files(), protocol)
	if err != nil {
		return 0, err
	}
	run, choice, failed := fresh.newSerialRun(), rng.StreamOf(0, 3), 0
	for i := range executions {
		if !run.execute(int(w.pick(&choice)), i%max(clients, 1), i) {
			failed++
		}
	}
	return failed, nil
}

const (
	serialRounds  = 200 // executions of each script in the equivalence test
	serialClients = 4
	maxSerialWork = 500_000 // row accesses after which no further round starts
)

// effect is the outcome of one execution.
type effect struct {
	ok      bool
	changes []string
}

// equivalence tests rewritten scripts against the originals.
type equivalence struct {
	original *Workload
	protocol string
	want     []effect // computed on first use
}

// effect runs the i-th execution of the test. It ignores weights, so that rare scripts are covered.
func (r *serialRun) effect(i int) effect {
	scripts := len(r.w.scripts)
	ok := r.execute(i%scripts, i/scripts%serialClients, i)
	return effect{ok, r.store.changes()}
}

func (q *equivalence) runOriginal() error {
	w, err := q.original.reload(q.original.files(), q.protocol)
	if err != nil {
		return err
	}
	run := w.newSerialRun()
	for round := 0; round < serialRounds && run.store.work < maxSerialWork; round++ {
		for range w.scripts {
			q.want = append(q.want, run.effect(len(q.want)))
		}
	}
	return nil
}

// check runs scripts serially on the same random inputs as the originals. If every execution has the
// same effect, it returns that run, and otherwise how they differ.
func (q *equivalence) check(scripts []File) (run *serialRun, difference string) {
	w, err := q.original.reload(scripts, q.protocol)
	if err == nil && q.want == nil {
		err = q.runOriginal()
	}
	if err != nil {
		return nil, "the rewrite cannot run: " + err.Error()
	}
	run = w.newSerialRun()
	for i, want := range q.want {
		switch got := run.effect(i); {
		case got.ok != want.ok:
			return nil, "it changes which scripts fail in a serial run"
		case !slices.Equal(got.changes, want.changes):
			return nil, "it writes different data in a serial run"
		}
	}
	return run, ""
}

// finish checks rewritten scripts, and orders their locks if that has no other effect.
func (q *equivalence) finish(scripts []File) (finished []File, difference string) {
	run, difference := q.check(scripts)
	if run == nil || run.w.dialect == sql.SQLite {
		return scripts, difference
	}
	if ordered := run.orderedLocks(); !slices.Equal(ordered, scripts) {
		if _, difference := q.check(ordered); difference == "" {
			return ordered, ""
		}
	}
	return scripts, ""
}
