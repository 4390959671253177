package audit

import (
	"fmt"
	"iter"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Config describes the run that a Ledger checks.
type Config struct {
	Workload txnproto.Workload // for the initial state
	Clients  int
	ShardOf  func(txnproto.Key) txnproto.ShardID
	Now      func() event.Time
	// Staleness is how long before an attempt began the versions that it reads may have been
	// superseded, as with skewed clocks. It is at least every bound of MaxStaleness.
	Staleness time.Duration
	// ReplicaLag, unless it is nil, returns the longest time so far for which a replica that serves reads has lacked an
	// installed version. It adds to Staleness.
	ReplicaLag func() time.Duration
	// MaxStaleness returns the staleness bound of a transaction that has committed, or false if it
	// has none. If it is nil, staleness is not checked.
	MaxStaleness func(*txnproto.Info) (time.Duration, bool)
	// DirtyReads says which isolation levels may read uncommitted writes.
	DirtyReads [txnproto.NumLevels]bool

	// LogsInput says that a transaction is made durable before its program runs, as in Calvin. Its commit
	// then starts with the attempt.
	LogsInput bool

	KeyName   func(txnproto.Key) string
	ValueName func(txnproto.Key, txnproto.Value) string
}

// Findings holds the first violation of each check.
type Findings struct{ Reads, Writes, Durability, ExactlyOnce, Atomicity, Staleness Violation }

// Ledger compares what programs write and read with what the shards install and store. It
// observes each program at its interface, so a write set depends on no node, controller or commit
// protocol, and is known even if the outcome never arrives.
//
// It keeps the newest version of each written key, the superseded versions that an open attempt
// may read, and the write sets of the attempts that are open or not completely installed.
type Ledger struct {
	reporter
	reads    readChecker
	versions *versionChecker
	stale    *stalenessChecker // nil without Config.MaxStaleness
	clients  []clientState
	// unsettled has the attempts that have asked to commit writes, until they have aborted or
	// are both acknowledged and installed.
	unsettled attemptTable
	free      []*attempt
	demand    demandMeter
}

type clientState struct {
	open     *attempt // nil between attempts
	began    event.Time
	first    event.Time         // when its transaction's first attempt began
	finished txnproto.RequestID // the highest request that has committed its last transaction
	finisher txnproto.TxnID
	aborted  []abortedAttempt
}

// NewLedger returns the ledger of a run that has not begun.
func NewLedger(cfg Config) *Ledger {
	l := &Ledger{reporter: reporter{Config: cfg}, clients: make([]clientState, cfg.Clients), unsettled: newAttemptTable(cfg.Clients)}
	l.versions = newVersionChecker(&l.reporter, l.horizon)
	l.reads = newReadChecker(&l.reporter, l.versions)
	if cfg.MaxStaleness != nil {
		l.stale = &stalenessChecker{reporter: &l.reporter, openHorizon: l.horizon, writers: map[txnproto.TxnID]*writer{}}
	}
	return l
}

// horizon is a time such that no open or future attempt reads a version superseded before it.
func (l *Ledger) horizon() event.Time {
	oldest := l.Now()
	for i := range l.clients {
		if c := &l.clients[i]; c.open != nil {
			oldest = min(oldest, c.began)
		}
	}
	if l.ReplicaLag != nil {
		oldest -= min(oldest, event.Time(l.ReplicaLag()))
	}
	return oldest - min(oldest, event.Time(l.Staleness))
}

// Started records that the program of tx starts from its beginning.
func (l *Ledger) Started(tx *txnproto.Info) {
	c := &l.clients[tx.Client]
	if c.finished == tx.Request {
		l.report(&l.findings.ExactlyOnce, "request %d was committed by %v, and then executed again by %v", tx.Request, c.finisher, tx.ID)
	}
	fresh := c.open == nil || c.open.txn != tx.ID
	timed := c.open != nil && l.demand.timed == c.open
	if fresh {
		if c.began = l.Now(); tx.Attempt <= 1 {
			c.first = c.began
		}
		l.onNewAttempt(c, tx)
	}
	if a := c.open; a != nil { // abandoned without an outcome
		if w := a.first(true); w != nil {
			l.report(&l.findings.ExactlyOnce, "request %d was executed again by %v, after %v had installed %s", tx.Request, tx.ID, a.txn, l.describeWrite(w))
		}
		l.release(a)
	}
	c.open = freelist.Record(&l.free)
	a := c.open
	a.txn, a.request, a.level, a.committing, a.installed, a.acknowledged = tx.ID, tx.Request, tx.Level, false, 0, false
	a.reads, a.read = a.reads[:0], readSet{}
	a.reset()
	if timed && !fresh { // the shards run the program that the client has submitted
		l.demand.timed = a
	} else if fresh && l.LogsInput {
		l.demand.commitStarted(a, l.Now)
	}
}

// Stepped records a step of tx's program that has no result.
func (l *Ledger) Stepped(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action) {
	a := l.clients[tx.Client].open
	switch step {
	case txnproto.StepSavepoint:
		a.setSavepoint(act.Savepoint)
	case txnproto.StepRollbackTo:
		a.rollBackTo(act.Savepoint)
	case txnproto.StepCommit:
		if a.committing = true; len(a.writes) > 0 {
			l.unsettled.add(a)
			if !l.LogsInput {
				l.demand.commitStarted(a, l.Now)
			}
		}
	default:
	}
}

// Returned checks the result of an operation, or of several, of tx's program.
func (l *Ledger) Returned(tx *txnproto.Info, step txnproto.Step, act *txnproto.Action, res *txnproto.Result) {
	switch a := l.clients[tx.Client].open; {
	case step == txnproto.StepOps:
		l.performedBatch(a, act.Ops, res)
	case res.Refused != txnproto.NoReason:
		l.refused(a, res)
	case act.Op.Kind == txnproto.Scan:
		l.reads.checkScan(a, &act.Op, res.Rows)
		a.read.addScan(&act.Op, res.Rows)
	default:
		l.performed(a, &act.Op, &res.Row)
	}
}

// performedBatch handles independent operations. After a refusal, those that were not performed
// have a zero row. Key 0 can have one anyway, and then goes by its place in the batch.
func (l *Ledger) performedBatch(a *attempt, ops []txnproto.Op, res *txnproto.Result) {
	refused, before := res.Refused != txnproto.NoReason, true
	for i := range ops {
		op, row := &ops[i], &res.Rows[i]
		unanswered := *row == txnproto.Row{} || *row == res.Row
		if refused && before && unanswered && op.Key == res.Row.Key {
			before = false
		} else if !refused || *row != (txnproto.Row{}) || op.Key == 0 && before {
			l.performed(a, op, row)
		}
	}
	if refused {
		l.refused(a, res)
	}
}

// refused checks the row that has violated a constraint.
func (l *Ledger) refused(a *attempt, res *txnproto.Result) {
	if res.Refused == txnproto.Constraint && !res.Row.Skipped {
		l.reads.checkRow(a, 0, &res.Row)
	}
}

// performed checks the row that a single-row operation has returned, and records its write.
func (l *Ledger) performed(a *attempt, op *txnproto.Op, row *txnproto.Row) {
	reads := op.Kind.Reads() && !op.OnlyLocks()
	switch {
	case !reads && !op.Kind.Writes():
		return
	case row.Key != op.Key:
		l.report(&l.findings.Reads, "%v asked for %s, but got %s", a.txn, l.locate(op.Key), l.locate(row.Key))
	case row.Skipped:
		if op.Wait != txnproto.WaitSkip && op.SQL == 0 && op.Index.Table == 0 {
			l.report(&l.findings.Reads, "%v asked to %v %s without SKIP LOCKED, but the row was skipped", a.txn, op.Kind, l.locate(op.Key))
		}
		return
	case reads:
		l.reads.checkRow(a, op.SQL, row)
		a.read.add(op, row)
	}
	switch op.Kind {
	case txnproto.Insert:
		if row.Exists {
			l.report(&l.findings.Writes, "%v inserted %s, which already held %s", a.txn, l.locate(op.Key), l.describe(op.Key, contentOfRow(row)))
		}
		a.set(op.Key, content{op.Value, true})
	case txnproto.Write:
		a.set(op.Key, content{op.Value, true})
	case txnproto.Modify:
		a.set(op.Key, content{contentOfRow(row).value + op.Value, true})
	case txnproto.Delete:
		a.set(op.Key, content{})
	default:
	}
}

// Ended records the outcome that the client of tx was told. more says that its request continues
// with another transaction.
func (l *Ledger) Ended(tx *txnproto.Info, outcome txnproto.Outcome, more bool) {
	c := &l.clients[tx.Client]
	a := c.open
	if a == nil {
		return
	}
	c.open = nil
	if outcome != txnproto.Committed {
		if w := a.first(true); w != nil {
			l.report(&l.findings.Atomicity, "%v was reported as aborted, but installed %s", a.txn, l.describeWrite(w))
		}
		c.aborted = append(c.aborted, abortedAttempt{a.request, l.Now(), c.first})
		l.release(a)
		return
	}
	if !a.committing {
		l.report(&l.findings.Atomicity, "%v was acknowledged as committed, but had not asked to commit", a.txn)
	}
	if !more && a.request >= c.finished {
		c.finished, c.finisher = a.request, a.txn
	}
	l.demand.committed(a, tx, c.began, l.Now)
	l.demand.forget(a)
	if l.stale != nil {
		l.stale.committed(tx, a, c)
	}
	if a.acknowledged = true; a.installed == len(a.writes) {
		l.release(a)
	}
}

func (l *Ledger) release(a *attempt) {
	l.demand.forget(a)
	if a.committing && len(a.writes) > 0 {
		l.unsettled.remove(a)
	}
	l.free = append(l.free, a)
}

// Installed records that shard has installed puts, the writes of txn there.
func (l *Ledger) Installed(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	a := *l.unsettled.link(txn)
	for i := range puts {
		p := &puts[i]
		var w *write
		if a != nil {
			w = a.get(p.Key)
		}
		if w == nil || w.installed {
			l.unexpectedInstall(shard, txn, p, w != nil)
		} else {
			w.installed = true
			a.installed++
			if l.stale != nil {
				l.stale.installed(txn, versionID{p.Key, p.Version})
			}
			if got := contentOfPut(p); got != w.content() {
				l.report(&l.findings.Writes, "%v wrote %s, but %v installed %s", txn, l.describeWrite(w), shard, l.describe(p.Key, got))
			}
		}
		l.versions.installed(txn, p)
	}
	if a != nil && a.acknowledged && a.installed == len(a.writes) {
		l.release(a)
	}
}

func (l *Ledger) unexpectedInstall(shard txnproto.ShardID, txn txnproto.TxnID, p *txnproto.Put, repeated bool) {
	what := l.describe(p.Key, contentOfPut(p)) + " at " + l.KeyName(p.Key)
	if repeated || l.versions.hasVersionBy(p.Key, txn) {
		l.report(&l.findings.ExactlyOnce, "%v installed %v twice, the second time with %s", shard, txn, what)
		return
	}
	l.report(&l.findings.Atomicity, "%v installed %s for %v, which was reported as aborted or has not asked to commit such a write", shard, what, txn)
}

// TakenBack records uncommitted writes of txn that others may have read, and that are now undone.
func (l *Ledger) TakenBack(txn txnproto.TxnID, puts []txnproto.Put) {
	for i := range puts {
		if puts[i].Version != 0 {
			l.versions.takenBack(txn, &puts[i])
		}
	}
}

// Findings returns the violations so far. Missing writes are not among them, since they may
// still be installed.
func (l *Ledger) Findings() Findings {
	l.versions.flush()
	if l.stale != nil {
		l.stale.checkReaders(event.Never)
	}
	return l.findings
}

// Demand returns the work of the transactions that have been acknowledged as committed.
func (l *Ledger) Demand() *Demand { return &l.demand.Demand }

// TakeStaleness returns the staleness observed since the previous call.
func (l *Ledger) TakeStaleness() (s Staleness) {
	if l.stale != nil {
		s, l.stale.observed = l.stale.observed, Staleness{}
	}
	return s
}

// Release frees the ledger's memory. It must not be used afterwards.
func (l *Ledger) Release() { *l = Ledger{} }

// Unverified returns, after Close, how many versions were read when they were no longer retained.
func (l *Ledger) Unverified() int { return l.versions.unverified }

// Close also checks for missing writes, and compares the final state with the installed writes.
// final yields every row, present or deleted, that is not in its initial state.
// REQUIRES: no commit is in progress.
func (l *Ledger) Close(final iter.Seq[txnproto.Row]) Findings {
	for _, a := range l.unsettled.inOrder() {
		txn, missing := a.txn, a.first(false)
		if missing == nil {
			continue
		}
		if present := a.first(true); present != nil {
			l.report(&l.findings.Atomicity, "%v is partly installed: %s is, but %s is not", txn, l.describeWrite(present), l.describeWrite(missing))
		}
		if a.acknowledged {
			l.report(&l.findings.Durability, "%v was acknowledged as committed, but its write of %s was never installed; the last committed state is %s",
				txn, l.describeWrite(missing), l.describe(missing.key, l.reads.committed(missing.key)))
		}
	}
	l.versions.close()
	l.compareFinalState(final)
	return l.Findings()
}

func (l *Ledger) compareFinalState(final iter.Seq[txnproto.Row]) {
	newest, rows := &l.versions.newest, 0
	differs := func(k txnproto.Key, number txnproto.Version, got content) {
		want, by := newest.get(k), "no transaction wrote it"
		if want.state != 0 {
			by = fmt.Sprintf("%v installed version %d", want.writer, want.number())
		}
		l.report(&l.findings.Durability, "%s ends at version %d with %s; expected %s, since %s",
			l.locate(k), number, l.describe(k, got), l.describe(k, l.reads.committed(k)), by)
	}
	for row := range final {
		rows++
		if want, got := newest.get(row.Key), contentOfRow(&row); want.state == 0 || want.number() != row.Version || want.content() != got {
			differs(row.Key, row.Version, got)
			return
		}
	}
	if rows == newest.keys {
		return
	}
	stored := map[txnproto.Key]bool{}
	for row := range final {
		stored[row.Key] = true
	}
	for k := range newest.all {
		if !stored[k] {
			differs(k, 0, l.reads.initial(k))
			return
		}
	}
}
