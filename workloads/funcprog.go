package workloads

import (
	"errors"
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// FuncWorkload is a workload whose programs are a plain Go function over Tx:
//
//	w := &workloads.FuncWorkload{
//		Keys: 2, Bytes: 100,
//		Body: func(tx *workloads.Tx) error {
//			stock := tx.Read(0).Value
//			if stock == 0 {
//				return workloads.ErrRollback
//			}
//			tx.Write(0, stock-1)
//			return nil
//		},
//	}
//	defer w.Close()
//
// It is a convenience. Each operation switches between two coroutines (iter.Pull),
// at some 0.3 to 0.8 µs and a few kilobytes for each open transaction.
//
// The function is called once for each attempt, and in the middle of one that
// aborts it is unwound by a panic that passes through it: its defers run, a
// recover of its own must panic again with what it caught. It must look at
// nothing but its Tx.
type FuncWorkload struct {
	// Body is the program. A nil error commits, any other rolls back.
	Body func(tx *Tx) error
	// Names are the transaction classes; none is one called "all".
	Names []string
	// Class picks the class of a request, from the request's shape stream. Nil is class 0.
	Class func(client txnproto.ClientID, n uint64, s *rng.Stream) txnproto.ClassID
	Keys  uint64                            // rows at the start, keys 0 to Keys-1
	Value func(txnproto.Key) txnproto.Value // their values; nil is 0
	Bytes int                               // what a row weighs, in bytes
	Holds func(final txnproto.View) error   // the invariant; nil is none
	// After makes a request more than one transaction that is tried until it commits: it is told
	// how each has ended, and says what comes next (txnproto.Conductor). Body is called for each
	// attempt of each; Tx.Earlier tells which it is. Nil: a request is one transaction.
	After func(tx *Tx, e txnproto.End) txnproto.After
	// Level is the isolation level that a transaction asks for, under After; nil: the protocol's own.
	Level func(tx *Tx) txnproto.Level
	// ReadOnly says which classes only read; nil is none.
	ReadOnly func(txnproto.ClassID) bool
	// DecidesKeys says on which reads the keys of later operations depend; nil is all. See txnproto.KeyDecider.
	// With it and without After, a policy can get key hints, for which Body also runs on the initial rows.
	DecidesKeys func(tx *Tx, op *txnproto.Op) bool
	// Priorities are those of the classes, by ClassID. Missing ones are 0.
	Priorities []txnproto.Priority
	// Pause is how long a client pauses after a request, beside its think time; nil is not at all.
	Pause func(c txnproto.ClassID, s *rng.Stream) time.Duration

	embedder txnproto.Workload // set by a built-in workload that overrides the initial rows
	// plan is set by a built-in workload whose operations all follow from a request's arguments. It appends them to ops
	// at the start of an attempt. Body finds them in Tx.ops, and the programs are txnproto.Declarers.
	plan func(tx *Tx, ops []txnproto.Op) []txnproto.Op
	// home is set by a built-in workload whose requests have a home shard. It appends to rows, and may draw from
	// Tx.Rand as Body would.
	home       func(tx *Tx, rows homeRows) homeRows
	ahead      Tx // scratch: the arguments of home
	homeRows   homeRows
	together   bool // see Pipeline
	draws      draws
	coroutines coroutinePool
}

// ErrRollback is what a program returns when its own logic says no.
var ErrRollback = errors.New("rolled back by the program")

// ErrProgram is what a workload's check returns if most programs failed by their own mistakes,
// which says nothing about the protocol.
var ErrProgram = errors.New("most script executions failed")

// Priority implements txnproto.Prioritized.
func (w *FuncWorkload) Priority(c txnproto.ClassID) txnproto.Priority {
	if int(c) < len(w.Priorities) {
		return w.Priorities[c]
	}
	return 0
}

// Classes implements txnproto.Workload.
func (w *FuncWorkload) Classes() []string {
	if len(w.Names) == 0 {
		return []string{"all"}
	}
	return w.Names
}

// InitialKeys implements txnproto.Workload.
func (w *FuncWorkload) InitialKeys() uint64 { return w.Keys }

// Initial implements txnproto.Workload.
func (w *FuncWorkload) Initial(k txnproto.Key) txnproto.Value {
	if w.Value == nil {
		return 0
	}
	return w.Value(k)
}

// ValueBytes implements txnproto.Workload.
func (w *FuncWorkload) ValueBytes() int { return w.Bytes }

// Check implements txnproto.Workload.
func (w *FuncWorkload) Check(final txnproto.View) error {
	if w.Holds == nil {
		return nil
	}
	return w.Holds(final)
}

// Generator implements txnproto.Workload.
func (w *FuncWorkload) Generator(seed rng.Seed, name string, client txnproto.ClientID) txnproto.Generator {
	g := &funcGenerator{w: w, streams: newStreams(seed, name), client: client}
	g.totals.coroutines = &w.coroutines
	return g
}

// Pipeline implements txnproto.Pipeliner. Writes then go out with the next operation whose
// result is wanted, or before the commit.
func (w *FuncWorkload) Pipeline() { w.together = true }

// Close unwinds the programs that were left open when the run ended, so that no
// coroutine stays behind. The workload can be used again.
func (w *FuncWorkload) Close() { w.coroutines.close() }

// funcGenerator makes one client's programs.
type funcGenerator struct {
	origin
	succession
	w       *FuncWorkload
	streams streams
	client  txnproto.ClientID
	next    uint64
}

// Next implements txnproto.Generator.
func (g *funcGenerator) Next(recycled txnproto.Program) txnproto.Program {
	var p *funcProgram
	switch r := recycled.(type) {
	case *funcProgram:
		p = r
	case conductedProgram:
		p = r.funcProgram
	case plannedProgram:
		p = r.funcProgram
	default:
		p = &funcProgram{}
	}
	p.abandon()
	p.gen, p.origin, p.n, p.class, p.earlier, p.kept = g, g.origin, g.next, 0, 0, nil
	p.number = g.totals.requests
	switch {
	case g.weights != nil:
		p.class = g.weights.pick(g.client, p.n, g.w.draws.shapeOf(&g.streams, p.n, 0))
	case g.w.Class != nil:
		p.class = g.w.Class(g.client, p.n, g.w.draws.shapeOf(&g.streams, p.n, 0))
	}
	g.next++
	g.totals.requests++
	if g.w.After != nil {
		return conductedProgram{p}
	}
	if g.w.plan != nil {
		return plannedProgram{p}
	}
	return p
}

// funcProgram drives one function as a program.
type funcProgram struct {
	gen     *funcGenerator
	origin  origin
	n       uint64 // within its phase
	number  uint64 // see Tx.Number
	class   txnproto.ClassID
	earlier int // transactions of the request that have ended
	kept    any // see Tx.Kept
	tx      Tx

	coroutine *coroutine // from the attempt's first step to its last
	finished  bool
	failed    bool // see Tx.Fail
}

// Class implements txnproto.Program.
func (p *funcProgram) Class() txnproto.ClassID { return p.class }

// HomeRows implements clienthook.Homed.
func (p *funcProgram) HomeRows() []txnproto.Key {
	w := p.gen.w
	if w.home == nil {
		return nil
	}
	w.ahead = Tx{program: p, rand: *w.draws.keysOf(&p.gen.streams, p.n, 0)}
	w.homeRows = w.home(&w.ahead, w.homeRows[:0])
	return w.homeRows
}

// Failed is for clienthook.EndedByError.
func (p *funcProgram) Failed() bool { return p.failed }

// OnlyReads implements txnproto.Reader.
func (p *funcProgram) OnlyReads() bool {
	return p.gen.w.ReadOnly != nil && p.gen.w.ReadOnly(p.class)
}

// DecidesKeys implements txnproto.KeyDecider.
func (p *funcProgram) DecidesKeys(op *txnproto.Op) bool {
	return p.gen.w.DecidesKeys == nil || p.gen.w.DecidesKeys(&p.tx, op)
}

// keysAreKnown is FuncWorkload.DecidesKeys for programs whose keys all follow from their arguments.
func keysAreKnown(*Tx, *txnproto.Op) bool { return false }

// PauseAfter implements txnproto.Pauser.
func (p *funcProgram) PauseAfter() time.Duration {
	if p.gen.w.Pause == nil {
		return 0
	}
	s := rng.StreamOf(p.gen.streams.think, p.n)
	return p.gen.w.Pause(p.class, &s)
}

// Start implements txnproto.Program.
func (p *funcProgram) Start(attempt int, fresh bool) {
	p.abandon()
	keysOf := 0
	if fresh && attempt > 1 {
		keysOf = attempt
	}
	keysOf |= p.earlier << 32
	p.tx = Tx{program: p, rand: *p.gen.w.draws.keysOf(&p.gen.streams, p.n, keysOf), rows: p.tx.rows, ops: p.tx.ops, roundEnds: p.tx.roundEnds}
	p.finished, p.failed = false, false
	if plan := p.gen.w.plan; plan != nil {
		p.tx.ops = plan(&p.tx, p.tx.ops[:0])
	}
}

// plannedProgram is a program under FuncWorkload.plan.
type plannedProgram struct{ *funcProgram }

// Declare implements txnproto.Declarer.
func (p plannedProgram) Declare(ops []txnproto.Op) []txnproto.Op { return append(ops, p.tx.ops...) }

// RoundEnds implements clienthook.Dispatched.
func (p plannedProgram) RoundEnds() []int { return p.tx.roundEnds }

// Next implements txnproto.Program.
func (p *funcProgram) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	pool := p.gen.totals.coroutines
	if p.finished {
		panic("workloads: Next called on a finished program")
	}
	if p.coroutine == nil {
		p.coroutine = pool.get(p)
	}
	p.tx.last = last
	step, ok := p.coroutine.resume()
	if !ok {
		panic("workloads: Next called on a program that has panicked")
	}
	*a = p.tx.action
	if step == txnproto.StepCommit || step == txnproto.StepRollback {
		pool.put(p.coroutine)
		p.finished = true
	}
	return step
}

// conductedProgram is a program under FuncWorkload.After.
type conductedProgram struct{ *funcProgram }

// Adopt implements clienthook.Adopter.
func (p conductedProgram) Adopt(drawn txnproto.Program) {
	p.abandon()
	*p.funcProgram = *drawn.(conductedProgram).funcProgram
}

// Level implements txnproto.Conductor.
func (p conductedProgram) Level() txnproto.Level {
	if p.gen.w.Level == nil {
		return txnproto.DefaultLevel
	}
	return p.gen.w.Level(&p.tx)
}

// Ended implements txnproto.Conductor.
func (p conductedProgram) Ended(e txnproto.End) txnproto.After {
	p.abandon()
	after := p.gen.w.After(&p.tx, e)
	if after == txnproto.AfterAnother {
		p.earlier++
	}
	return after
}

// abandon ends the attempt, unwinding the function if it is in the middle.
func (p *funcProgram) abandon() {
	p.finished = true
	if c := p.coroutine; c != nil {
		p.tx.dead = true
		if _, ok := c.resume(); ok { // else the function has panicked
			p.gen.totals.coroutines.put(c)
		}
	}
}

// Tx is a transaction as its function sees it. Each operation returns when it is
// granted. A client recycles its program, so all its requests see the same *Tx,
// unless a retry buffer keeps several of them open.
type Tx struct {
	program *funcProgram
	rand    rng.Stream
	yield   func(txnproto.Step) bool
	last    *txnproto.Result
	action  txnproto.Action
	rows    []txnproto.Row // of Each
	ops     []txnproto.Op  // a buffer in which built-in workloads collect the arguments of Do
	held    []txnproto.Op  // writes that go out with the next operation; see Pipeline
	fetched []txnproto.Row // see Fetch
	dead    bool
	// roundEnds is set by a FuncWorkload.plan that divides ops into rounds; see clienthook.Dispatched.
	roundEnds []int
}

// Class returns the request's class.
func (tx *Tx) Class() txnproto.ClassID { return tx.program.class }

// Client returns the client whose request it is.
func (tx *Tx) Client() txnproto.ClientID { return tx.program.gen.client }

// Number returns the request's number among those of its client, from 0. It keeps counting through the phases of a run, so
// that it can number new rows.
func (tx *Tx) Number() uint64 { return tx.program.number }

// Earlier returns how many transactions of the request have ended before this one, under
// FuncWorkload.After.
func (tx *Tx) Earlier() int { return tx.program.earlier }

// Kept is where the request keeps what its next attempt, or transaction, shall know: nil at first.
// A transaction may be run ahead, and again: what an attempt leaves here must do it no harm.
func (tx *Tx) Kept() *any { return &tx.program.kept }

// Rand returns the stream to draw keys and values from. It begins anew with each
// attempt: with the same draws, or with others where retries take fresh keys.
func (tx *Tx) Rand() *rng.Stream { return &tx.rand }

// Fail makes the request count as failed if it ends with the rollback of this attempt. Other rollbacks count as intended.
func (tx *Tx) Fail() { tx.program.failed = true }

func (tx *Tx) step(s txnproto.Step, a txnproto.Action) *txnproto.Result {
	if s != txnproto.StepOps {
		tx.flush()
	}
	tx.action = a
	if tx.dead || !tx.yield(s) || tx.dead { // abandon sets dead during the yield
		tx.dead = true
		panic(abandoned{})
	}
	return tx.last
}

// flush sends the writes that are held.
func (tx *Tx) flush() {
	if len(tx.held) > 0 {
		tx.Do()
	}
}

// hold takes over an operation where they go out together: a write waits until something else
// has to go, and of a row that has been fetched it is known what it holds.
func (tx *Tx) hold(op *txnproto.Op) (txnproto.Row, bool) {
	switch op.Kind {
	case txnproto.Write, txnproto.Insert, txnproto.Delete:
		tx.forget(op.Key)
		tx.held = append(tx.held, *op)
		return txnproto.Row{Key: op.Key}, true
	case txnproto.Read, txnproto.ReadForUpdate:
		if i := slices.IndexFunc(tx.fetched, func(r txnproto.Row) bool { return r.Key == op.Key }); i >= 0 {
			return tx.fetched[i], true
		}
	default:
	}
	return txnproto.Row{}, false
}

// forget drops what has been fetched of a row that is about to change.
func (tx *Tx) forget(k txnproto.Key) {
	tx.fetched = slices.DeleteFunc(tx.fetched, func(r txnproto.Row) bool { return r.Key == k })
}

func (tx *Tx) op(op txnproto.Op) txnproto.Row {
	if tx.Together() {
		if row, ok := tx.hold(&op); ok {
			return row
		}
		return tx.Do(op)[0]
	}
	return tx.step(txnproto.StepOp, txnproto.Action{Op: op}).Row
}

// Do runs operations on single rows that do not need each other's results, and returns the
// row that each has found, in their order. Those on one shard go there in one message. The
// rows are valid until the next operation.
func (tx *Tx) Do(ops ...txnproto.Op) []txnproto.Row {
	for i := range ops {
		tx.forget(ops[i].Key)
	}
	before := len(tx.held)
	if before > 0 {
		ops = append(tx.held, ops...)
		tx.held = ops[:0]
	}
	if len(ops) == 0 {
		return nil
	}
	return tx.step(txnproto.StepOps, txnproto.Action{Ops: ops}).Rows[before:]
}

// Together reports whether operations go out together that do not need each other's results.
func (tx *Tx) Together() bool { return tx.program.gen.w.together }

// Fetch reads rows ahead, all together, that Read and ReadForUpdate will ask for. It is worth
// calling under Together.
func (tx *Tx) Fetch(ops ...txnproto.Op) { tx.fetched = append(tx.fetched[:0], tx.Do(ops...)...) }

// Each runs operations on single rows that do not need each other's results, and returns the
// row that each has found: one after another or, where the run says that such operations go out
// together, as Do does. The rows are valid until the next call of Each.
func (tx *Tx) Each(ops ...txnproto.Op) []txnproto.Row {
	if tx.Together() {
		return tx.Do(ops...)
	}
	tx.rows = tx.rows[:0]
	for i := range ops {
		tx.rows = append(tx.rows, tx.op(ops[i]))
	}
	return tx.rows
}

// Run runs one operation. Where it is refused, the attempt is aborted. The result is valid until the
// next operation.
func (tx *Tx) Run(op txnproto.Op) *txnproto.Result {
	return tx.step(txnproto.StepOp, txnproto.Action{Op: op})
}

// Try runs one operation whose refusal does not end the transaction: the result says whether it
// was done (txnproto.Result.Refused). It is valid until the next operation.
func (tx *Tx) Try(op txnproto.Op) *txnproto.Result {
	op.Try = true
	tx.forget(op.Key)
	return tx.step(txnproto.StepOp, txnproto.Action{Op: op})
}

// Savepoint sets the savepoint of that name; RollbackTo undoes what was done since, and the
// savepoint stays.
func (tx *Tx) Savepoint(name int) {
	tx.step(txnproto.StepSavepoint, txnproto.Action{Savepoint: name})
}

// RollbackTo goes back to the savepoint of that name.
func (tx *Tx) RollbackTo(name int) {
	tx.fetched = tx.fetched[:0] // it is not sure any more that they stay as they are
	tx.step(txnproto.StepRollbackTo, txnproto.Action{Savepoint: name})
}

// Talk ends a statement and begins the next: where transactions run at the nodes, the answer
// goes to the client, and the next statement comes from there.
func (tx *Tx) Talk() { tx.step(txnproto.StepTalk, txnproto.Action{}) }

// Read returns the row of k; Exists tells whether there is one.
func (tx *Tx) Read(k txnproto.Key) txnproto.Row {
	return tx.op(txnproto.Op{Kind: txnproto.Read, Key: k})
}

// ReadForUpdate is Read with the intention to write.
func (tx *Tx) ReadForUpdate(k txnproto.Key) txnproto.Row {
	return tx.op(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: k})
}

// Write sets the row of k to v.
func (tx *Tx) Write(k txnproto.Key, v txnproto.Value) {
	tx.op(txnproto.Op{Kind: txnproto.Write, Key: k, Value: v})
}

// Add adds v to the row of k in one operation and returns the row as it was.
func (tx *Tx) Add(k txnproto.Key, v txnproto.Value) txnproto.Row {
	return tx.op(txnproto.Op{Kind: txnproto.Modify, Key: k, Value: v})
}

// Insert adds a row; where k has one, the attempt aborts.
func (tx *Tx) Insert(k txnproto.Key, v txnproto.Value) {
	tx.op(txnproto.Op{Kind: txnproto.Insert, Key: k, Value: v})
}

// Delete removes the row of k.
func (tx *Tx) Delete(k txnproto.Key) {
	tx.op(txnproto.Op{Kind: txnproto.Delete, Key: k})
}

// Scan returns the rows with first <= key < end, in key order, those known to be
// absent among them (Exists tells). They are valid until the next operation.
func (tx *Tx) Scan(first, end txnproto.Key) []txnproto.Row {
	return tx.step(txnproto.StepOp, txnproto.Action{Op: txnproto.Op{Kind: txnproto.Scan, Key: first, End: end}}).Rows
}

// First returns the first row that is there with first <= key < end, and false where there is
// none.
func (tx *Tx) First(first, end txnproto.Key) (txnproto.Row, bool) {
	op := txnproto.Op{Kind: txnproto.Scan, Key: first, End: end, Limit: 1}
	for _, r := range tx.step(txnproto.StepOp, txnproto.Action{Op: op}).Rows {
		if r.Exists {
			return r, true
		}
	}
	return txnproto.Row{}, false
}

// Think pauses inside the transaction.
func (tx *Tx) Think(d time.Duration) {
	tx.step(txnproto.StepThink, txnproto.Action{Think: d})
}

// Idle is Think for a client that holds no snapshot, such as one between two transactions of a script.
func (tx *Tx) Idle(d time.Duration) {
	tx.step(txnproto.StepThink, txnproto.Action{Think: d, Idle: true})
}
