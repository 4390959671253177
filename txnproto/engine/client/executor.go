package client

import (
	"fmt"
	"slices"
	"sort"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// Run executes an attempt's program on behalf of its shards, under deterministic execution. The argument rows holds
// the rows that the shards have read, sorted by key and followed by any placeholders for purged tombstones (see
// txnproto.Row.Purged). The argument refused is true if a shard has refused the attempt.
//
// If the rows have changed since the reconnaissance, a shard may refuse the attempt, or an operation may fall
// outside the attempt's predeclared read/write set. In both cases the attempt aborts at every shard.
func (c *Clients) Run(tx *txnproto.Info, rows []txnproto.Row, refused bool) wire.Ran {
	s := c.sessions[tx.Client]
	if s.tx.ID != tx.ID || s.state != stateCommit {
		panic(fmt.Sprintf("client: at %v: %v runs although its client has gone on to %v: an executor must not report the outcome of an attempt that can still run", s.now(), tx.ID, s.tx.ID))
	}
	if refused {
		return wire.Ran{Outcome: txnproto.Aborted, Reason: txnproto.Reconnaissance}
	}
	return s.procedure.executor.execute(rows)
}

// deterministicExecutor runs the program of an attempt that was submitted to a sequencer. The program runs on the
// rows that the attempt's shards have read, and sends no messages. See the deterministic type.
type deterministicExecutor struct {
	s                   *session
	claims              *claimSet
	cache               rowCache
	purged              []txnproto.Row // placeholders for the purged tombstones in the predeclared ranges
	batchRows, scanRows []txnproto.Row // buffers that are reused for the results of batches and scans
	accessed            []bool         // parallel to cache.rows: whether an operation has accessed the row
	revisited           []txnproto.Key // the buffer for wire.Ran.Revisited
	puts                []txnproto.Put // the buffer for wire.Ran.Puts
}

// execute runs the program, and returns its outcome and its writes.
func (e *deterministicExecutor) execute(rows []txnproto.Row) wire.Ran {
	n := len(rows)
	for n > 0 && rows[n-1].Purged {
		n--
	}
	rows, e.purged = rows[:n], rows[n:]
	e.cache.load(rows)
	e.accessed = append(e.accessed[:0], make([]bool, n)...)
	e.revisited, e.puts = e.revisited[:0], e.puts[:0]
	ran := e.runProgram()
	e.cache.load(nil)
	for i := range rows {
		if r := &rows[i]; r.Own && ran.Outcome == txnproto.Committed {
			e.puts = append(e.puts, txnproto.Put{Key: r.Key, Value: r.Value, Deleted: !r.Exists})
		}
	}
	// The lists are copied, because other shards use them after the client has moved on.
	ran.Puts = append(ran.Puts, e.puts...)
	ran.Revisited = append(ran.Revisited, e.revisited...)
	return ran
}

// runProgram runs the program from start to end.
func (e *deterministicExecutor) runProgram() wire.Ran {
	s, a := e.s, &e.s.attempt
	ran := wire.Ran{Outcome: txnproto.Aborted}
	a.startProgram()
	var last *txnproto.Result
	for ran.Reason == txnproto.NoReason {
		step := a.nextStep(last)
		last = nil
		switch step {
		case txnproto.StepOp:
			last, ran.Reason = e.runOp(&a.act.Op)
		case txnproto.StepOps:
			last, ran.Reason = e.runBatch(a.act.Ops)
		case txnproto.StepThink:
			ran.Pause += a.act.Think
		case txnproto.StepCommit:
			ran.Outcome = txnproto.Committed
			return ran
		case txnproto.StepRollback:
			return ran
		case txnproto.StepSavepoint:
			s.savepoints.set(a.act.Savepoint)
		case txnproto.StepRollbackTo:
			e.cache.rollBackTo(s.savepoints.rewind(a.act.Savepoint))
		case txnproto.StepTalk:
		default:
			panic("client: unknown step")
		}
	}
	return ran
}

// runBatch runs independent operations, up to the first that is refused.
func (e *deterministicExecutor) runBatch(ops []txnproto.Op) (*txnproto.Result, txnproto.AbortReason) {
	rows := e.batchRows[:0]
	var refused txnproto.Result
	for i := range ops {
		r, reason := e.runOp(&ops[i])
		if reason != txnproto.NoReason {
			return nil, reason
		}
		if rows = append(rows, r.Row); r.Refused != txnproto.NoReason {
			refused = *r
			break
		}
	}
	for len(rows) < len(ops) {
		rows = append(rows, txnproto.Row{})
	}
	e.batchRows = rows
	return e.s.c.result(txnproto.Result{Row: refused.Row, Rows: rows, Refused: refused.Refused}), txnproto.NoReason
}

// runOp returns an operation's result, or the reason why it aborts the attempt.
func (e *deterministicExecutor) runOp(op *txnproto.Op) (*txnproto.Result, txnproto.AbortReason) {
	s := e.s
	s.attempt.setOp(op, blameNone)
	if op.Kind == txnproto.Scan {
		return e.runScan(op)
	}
	claim := e.claims.claimOf(op.Key)
	writes := op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate
	if claim == nil || writes && !claim.Exclusive {
		return nil, txnproto.Reconnaissance
	}
	at, found := e.cache.search(op.Key)
	if !found { // the key lies in a predeclared range, but has no row
		s.attempt.countOps(1)
		if !slices.ContainsFunc(e.purged, func(run txnproto.Row) bool { return run.Key <= op.Key && op.Key < txnproto.Key(run.Value) }) {
			s.reads.add(op.Key, 0)
		}
		return s.c.result(txnproto.Result{Row: txnproto.Row{Key: op.Key}}), txnproto.NoReason
	}
	if e.accessed[at] {
		e.revisited = append(e.revisited, op.Key)
	}
	e.accessed[at] = true
	return e.cache.apply(op, at)
}

// runScan returns a scan's result, or the reason why the scan aborts the attempt. If the scan has a limit, the
// predeclared range may cover only the part of the scan's range that the dry run needed. The attempt aborts if the
// scan must go beyond the predeclared range.
func (e *deterministicExecutor) runScan(op *txnproto.Op) (*txnproto.Result, txnproto.AbortReason) {
	s := e.s
	e.scanRows = e.scanRows[:0]
	if op.Key < op.End {
		claim := e.claims.rangeOver(op.Key)
		if claim == nil {
			return nil, txnproto.Reconnaissance
		}
		end := min(op.End, claim.End)
		from, _ := e.cache.search(op.Key)
		present := uint32(0)
		for i := from; i < len(e.cache.rows) && e.cache.rows[i].Key < end; i++ {
			r := e.cache.rows[i]
			if r.Exists {
				present++
			}
			if r.Exists || r.Version != 0 || r.Own {
				e.scanRows = append(e.scanRows, r)
			}
			if op.Limit > 0 && present == op.Limit {
				end = r.Key + 1
			}
		}
		if end < op.End && (op.Limit == 0 || present < op.Limit) {
			return nil, txnproto.Reconnaissance
		}
		e.recordScan(op, end)
	}
	s.attempt.countOps(1)
	return s.c.result(txnproto.Result{Rows: e.scanRows}), txnproto.NoReason
}

// recordScan adds the scanned range [op.Key, end) and its rows to the read set, shard by shard.
func (e *deterministicExecutor) recordScan(op *txnproto.Op, end txnproto.Key) {
	cluster := e.s.c.cluster
	var rows []txnproto.Row
	for shard := range txnproto.ShardID(cluster.Shards()) {
		if !cluster.Covers(shard, op.Key, end) {
			continue
		}
		rows = rows[:0]
		for _, r := range e.scanRows {
			if cluster.ShardOf(r.Key) == shard {
				rows = append(rows, r)
			}
		}
		for _, run := range e.purged {
			if cluster.ShardOf(run.Key) == shard && run.Key < end && op.Key < txnproto.Key(run.Value) {
				run.Value = txnproto.Value(min(txnproto.Key(run.Value), end))
				at := sort.Search(len(rows), func(i int) bool { return rows[i].Key >= run.Key })
				rows = slices.Insert(rows, at, run)
			}
		}
		e.s.reads.noteScan(op, &txnproto.Op{End: end}, shard, rows)
	}
}
