package mockhost

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
)

// transaction is the client and the coordinator of one attempt in an Execution. Its method allows has the engine's rules
// on the order of steps.
type transaction struct {
	e      *Execution
	number int
	a      *Attempt // nil until it begins
	ops    []txnproto.Op
	next   int           // in ops
	buffer []txnproto.Op // the writes that are still to be flushed
	// unanswered has the operations that have not been granted, and will not be if the attempt has aborted.
	unanswered []txnproto.Op

	committing bool // all its operations have been granted
	requested  bool // it has taken a step of its commit
	told       bool // a shard has finished it at its client's request, so that the client sends no more operations
	retried    bool
	rollsBack  bool // its client aborts it after the last operation; only RunClients sets it
	// unopposed is set while nothing excuses a wait or an abort of the attempt; see Execution.checkUnopposed.
	unopposed bool
	disjoint  bool         // no other transaction uses its keys; it is set only under Demands.Disjoint
	earlier   *transaction // the attempt that it retries, or nil
	leaders   uint64       // the number of leader changes before it began
}

func (t *transaction) aborted() bool { return t.a != nil && t.a.Outcome == txnproto.Aborted }

// allows takes the fields of a Step, which is too large to copy for every step that could come next.
func (t *transaction) allows(kind StepKind, shard txnproto.ShardID, earlier int) bool {
	if t.a == nil {
		return len(t.ops) > 0 && (kind == StepOp || kind == StepBegin || kind == StepRetry && t.mayRetry(earlier))
	}
	b := t.a.branches[shard]
	switch kind {
	case StepOp:
		return t.next < len(t.ops) && (!t.isBusy() || t.mayPipeline()) && (!t.aborted() || t.mayArriveLate())
	case StepCommit:
		_, ok := t.nextOfCommit()
		return ok
	case StepAbort:
		return t.mayAbandon() || t.aborted() && !t.isOver()
	case StepAbandon:
		return t.mayAbandon()
	case StepDecide:
		return t.committing && t.a.Outcome == txnproto.Undecided && t.hasAllVotes()
	case StepFlush:
		return t.committing && t.nextWrite(shard) >= 0 && (b.isIdle() || b == nil && !t.aborted())
	case StepPrepare:
		return t.committing && t.nextWrite(shard) < 0 && b.isIdle() && !b.left
	case StepInstall, StepFinish:
		if b == nil {
			return kind == StepFinish && t.mayFinishUnasked(shard)
		}
		return b.stage != ended && t.mayEnd(kind, shard, b)
	default:
		return false
	}
}

// eachAllowed visits the steps that t can take now. earlier is the attempt that it could retry, or 0.
func (t *transaction) eachAllowed(earlier int, visit func(Step)) {
	last := StepFinish
	if !t.committing && !t.aborted() { // This only saves time.
		last = StepAbandon
	}
	for kind := range last + 1 {
		shards, retried := 1, 0
		if kind == StepRetry {
			retried = earlier
		} else if kind >= StepFlush {
			shards = len(t.e.Shards)
		}
		for shard := range txnproto.ShardID(shards) {
			if t.allows(kind, shard, retried) {
				visit(Step{Kind: kind, Txn: t.number, Earlier: retried, Shard: shard})
			}
		}
	}
}

func (b *branch) isIdle() bool { return b != nil && b.stage == running && !b.wait }

func (t *transaction) isBusy() bool { return len(t.unanswered) > 0 }

// mayPipeline reports whether the next operation can run beside the unanswered ones, on another shard. No savepoint lies between
// two such operations.
func (t *transaction) mayPipeline() bool {
	next := t.ops[t.next]
	isBarrier := func(op txnproto.Op) bool { return op.Kind == txnproto.Scan || op.Try }
	holdsUp := func(op txnproto.Op) bool { return isBarrier(op) || t.e.ShardOf(op.Key) == t.e.ShardOf(next.Key) }
	return t.e.given.Pipelined && !isBarrier(next) && !slices.ContainsFunc(t.unanswered, holdsUp) && !slices.ContainsFunc(t.ops, isUndo)
}

// mayFinishUnasked reports whether an abort can overtake the attempt's first operation on a shard, while that waits for a
// CPU. The controller then gets only the finish.
func (t *transaction) mayFinishUnasked(shard txnproto.ShardID) bool {
	return t.aborted() && t.allows(StepOp, 0, 0) && t.e.ShardOf(t.ops[t.next].Key).id == shard
}

func (t *transaction) mayRetry(earlier int) bool {
	return earlier > 0 && earlier <= len(t.e.txns) && t.e.txns[earlier-1].aborted() && !t.e.txns[earlier-1].retried
}

// mayArriveLate reports whether the next operation can have been on its way when the attempt aborted.
func (t *transaction) mayArriveLate() bool { return !t.told && !t.e.Protocol.Sequenced }

func (t *transaction) mayAbandon() bool {
	switch {
	case t.a.Outcome != txnproto.Undecided:
		return false
	case t.e.Protocol.Sequenced: // Only its program can roll it back.
		return t.next > 0 && !t.isBusy() && !t.hasPrepared()
	default: // Only its shard decides a commit on one shard.
		return !t.committing || len(t.a.participants()) > 1 || !t.hasPrepared()
	}
}

func (t *transaction) hasPrepared() bool {
	return slices.ContainsFunc(t.a.branches, func(b *branch) bool { return b != nil && !b.left && b.stage != running })
}

func (t *transaction) isOver() bool {
	return t.a != nil && t.a.Outcome != txnproto.Undecided && (t.told || !t.aborted()) && !t.a.isOpen()
}

func (t *transaction) hasAllVotes() bool {
	return len(t.buffer) == 0 && !slices.ContainsFunc(t.a.branches, func(b *branch) bool { return b != nil && !b.left && b.stage < prepared })
}

// mayEnd applies the order of a shard's log: commits are installed in that order, and then finished in it.
func (t *transaction) mayEnd(kind StepKind, shard txnproto.ShardID, b *branch) bool {
	if b.left || t.aborted() {
		return kind == StepFinish
	}
	before := t.e.Shards[shard].log
	if b.logged {
		before = before[:slices.Index(before, b)]
	}
	switch {
	case t.a.Outcome != txnproto.Committed:
		return false
	case kind == StepFinish:
		return len(before) == 0
	default:
		return !b.visible && !slices.ContainsFunc(before, func(other *branch) bool { return !other.visible })
	}
}

func (t *transaction) nextWrite(shard txnproto.ShardID) int {
	return slices.IndexFunc(t.buffer, func(op txnproto.Op) bool { return t.e.ShardOf(op.Key).id == shard })
}

func (t *transaction) nextOfCommit() (Step, bool) {
	if !t.committing || t.aborted() {
		return Step{}, false
	}
	for _, kind := range []StepKind{StepFlush, StepPrepare, StepDecide, StepFinish} {
		for _, shard := range t.e.Shards {
			if t.allows(kind, shard.id, 0) {
				return Step{Kind: kind, Txn: t.number, Shard: shard.id}, true
			}
		}
	}
	return Step{}, false
}

// take REQUIRES that t allows the step.
func (t *transaction) take(s Step) {
	if t.a == nil {
		t.begin(s.Earlier)
	}
	shard, b := t.e.Shards[s.Shard], t.a.branches[s.Shard]
	t.requested = t.requested || s.Kind >= StepDecide && !t.aborted()
	switch s.Kind {
	case StepOp:
		t.issue()
	case StepCommit:
		for next, ok := t.nextOfCommit(); ok; next, ok = t.nextOfCommit() {
			t.take(next)
		}
	case StepAbort:
		t.abandon()
		for _, each := range t.e.Shards {
			t.finish(each)
		}
	case StepAbandon:
		t.abandon()
	case StepDecide:
		t.decide()
	case StepFlush:
		i := t.nextWrite(s.Shard)
		op := t.buffer[i]
		op.Beside = len(t.a.participants()) > 1
		t.buffer = slices.Delete(t.buffer, i, i+1)
		shard.Access(t.a, op, func(txnproto.Answer) {}, func(txnproto.AbortReason) {})
	case StepPrepare:
		b.tx.Buffered = t.e.given.Buffered && t.a.path == commitpath.Coordinated
		shard.Prepare(t.a, func(v txnproto.Answer) { t.onVote(shard, v) })
	case StepInstall:
		if !b.logged {
			shard.LogCommit(t.a)
		}
		shard.Install(t.a)
	case StepFinish:
		if b == nil {
			shard.newBranch(t.a)
		}
		t.finish(shard)
	default: // It has begun.
	}
}

func (t *transaction) abandon() {
	for _, b := range t.a.branches {
		if b != nil && !t.requested && !t.aborted() {
			b.left = false // The client gives up instead of committing.
		}
	}
	t.a.Outcome = txnproto.Aborted
}

func (t *transaction) begin(earlier int) {
	t.e.noteBegin(t, earlier != 0)
	t.leaders = t.e.leaderChanges()
	if earlier == 0 {
		t.a = t.e.Begin(txnproto.RequestID(t.e.lastTxn+1), nil)
	} else {
		t.earlier = t.e.txns[earlier-1]
		t.earlier.retried = true
		t.a = t.e.Begin(t.earlier.a.Request, t.earlier.a)
	}
	t.e.declare(t.a, t.ops)
}

// issue starts the next operation, after what the protocol requires before the first.
func (t *transaction) issue() {
	var requests []request
	if t.next == 0 {
		requests = t.e.preliminaries(t.a, t.ops)
	}
	if t.next > 0 && slices.ContainsFunc(t.ops, isUndo) {
		t.a.Savepoint()
	}
	given := t.ops[t.next]
	t.next, t.unanswered = t.next+1, append(t.unanswered, given)
	op := given
	op.Beside = t.e.given.Pipelined && len(t.e.Shards) > 1
	if op.Kind.Writes() {
		op.Value = txnproto.Value(10*int(t.a.ID) + t.next) // Each write has its own value.
	}
	if isUndo(op) {
		t.undo(int(op.Value))
	} else if !t.e.given.Buffered || t.keepInBuffer(&op) {
		requests = append(requests, t.e.requestsOf(op)...)
	}
	t.send(given, requests)
}

// undo rolls back so many operations before the current one. Each but the first has a savepoint.
func (t *transaction) undo(operations int) {
	if t.a.save == 0 {
		return
	}
	save := max(1, t.a.save-operations)
	for _, shard := range t.e.Shards {
		shard.RollbackTo(t.a, save)
	}
	t.a.forgetReads(save)
}

// keepInBuffer follows the table in txnproto/engine/client/buffered.go. It changes op to what is sent at once, and reports whether
// anything is.
func (t *transaction) keepInBuffer(op *txnproto.Op) bool {
	i, buffered := slices.BinarySearchFunc(t.buffer, op.Key, func(w txnproto.Op, k txnproto.Key) int { return cmp.Compare(w.Key, k) })
	if !op.Kind.Writes() {
		return !buffered || op.Kind == txnproto.Scan
	}
	if !buffered {
		t.buffer = slices.Insert(t.buffer, i, *op)
	}
	if t.buffer[i] = *op; !op.Kind.Reads() {
		return false
	}
	t.buffer[i].Kind = txnproto.Write
	op.Kind, op.Value = txnproto.ReadForUpdate, 0
	return !buffered
}

// send makes one request of an operation after another.
func (t *transaction) send(op txnproto.Op, requests []request) {
	if len(requests) == 0 {
		t.onResult(op)
		return
	}
	r := requests[0]
	if b := t.a.branches[r.at.id]; b != nil && b.stage == ended {
		return // The shard has aborted the attempt already.
	}
	r.at.Access(t.a, r.op, func(v txnproto.Answer) {
		if _, refused := v.Refused(); refused && !t.aborted() {
			t.onResult(op)
		} else if v.IsGranted() && !t.aborted() {
			t.send(op, requests[1:])
		}
	}, func(txnproto.AbortReason) {})
}

func (t *transaction) onResult(op txnproto.Op) {
	i := slices.Index(t.unanswered, op)
	ahead := slices.Concat(t.unanswered[:i], t.unanswered[i+1:], t.ops[t.next:])
	if !isUndo(op) {
		t.e.grown(t.a, &op, ahead, func(s *Shard) { s.Shrink(t.a, ahead) })
	}
	if t.aborted() {
		return
	}
	if t.unanswered = slices.Delete(t.unanswered, i, i+1); len(ahead) > 0 {
		return
	}
	t.committing = true
	for _, op := range t.buffer {
		t.a.buffered = append(t.a.buffered, t.e.ShardOf(op.Key).id)
	}
	t.e.forgo(t.a)
	t.e.beginCommit(t.a)
}

// onVote decides a commit on one shard at once, because its prepare and its decision are one entry of the log.
func (t *transaction) onVote(shard *Shard, v txnproto.Answer) {
	if !v.IsGranted() || t.aborted() || len(t.a.participants()) > 1 {
		return
	}
	if t.decide(); !t.aborted() && t.a.branches[shard.id].stage != ended {
		shard.LogCommit(t.a)
	}
}

func (t *transaction) decide() {
	if reason := t.e.judge(t.a); reason != txnproto.NoReason {
		t.a.Outcome, t.a.Reason = txnproto.Aborted, reason
		return
	}
	t.e.decide(t.a)
}

func (t *transaction) finish(shard *Shard) {
	if t.aborted() && !t.told {
		t.told = true
		if !t.committing {
			t.e.forgo(t.a)
		}
	}
	if b := t.a.branches[shard.id]; b != nil && b.left {
		shard.leave(t.a)
	} else {
		shard.Finish(t.a, t.a.Outcome)
	}
}
