package mockhost

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Clients are a closed loop for Execution.RunClients. Each client retries a request until it commits, rolls back or
// violates a constraint, and then starts its next.
type Clients struct {
	Count    int
	Requests int // per client
	// Program returns the n-th request of a client. It may end with RollBack. An operation of the kind RollbackTo
	// undoes the last Op.Value operations.
	Program       func(client, n int) []txnproto.Op
	LeaderChanges int // at most
	MaxAttempts   int // per request
}

// ErrStarved is the error of a run in which a request has used up its attempts.
var ErrStarved = errors.New("starved")

const (
	// clientStepTime lets timers of a few milliseconds expire while transactions run.
	clientStepTime = 100 * time.Microsecond
	// A client backs off by up to backoffRounds for each of the first maxBackoffs attempts of a request.
	backoffRounds, maxBackoffs = 4, 20
)

// A loopClient is one of the Clients.
type loopClient struct {
	id      int
	started int          // the number of its requests so far
	current *transaction // nil between attempts
	failed  *transaction // the attempt that it will retry, or nil
	wakes   int          // the round in which its backoff ends
}

// RunClients is RunAtRandom for programs that come from clients. No client gives up of its own accord.
func (e *Execution) RunClients(c Clients, r *rng.Stream) error {
	e.start()
	e.stepTime = clientStepTime
	o := drawOdds(r, AllSteps.Without(StepAbort, StepAbandon, StepTick), maxEvents)
	o.leaderChanges = c.LeaderChanges
	o.txns = []uint64{2}
	var active []*loopClient
	for id := range c.Count {
		active = append(active, &loopClient{id: id})
	}
	// Timers and messages may go on for ever, so only the step of a transaction counts as progress.
	for round, idle := 0, 0; len(active) > 0 && idle < maxEvents && e.failure == nil; round++ {
		active = slices.DeleteFunc(active, func(client *loopClient) bool { return !client.advance(e, c, o, round) })
		step, ok := o.takeStep(e)
		idle++
		if ok && step.Txn != 0 {
			idle = 0
		}
	}
	if len(active) > 0 && e.failure == nil {
		e.fail(e.explainStuck(fmt.Errorf("%w: %d clients have not finished", ErrStuck, len(active))))
	}
	if e.complete() == nil {
		e.checkRest()
	}
	return e.failure
}

// advance begins the client's next attempt if that is due. It returns false after the last request.
func (client *loopClient) advance(e *Execution, c Clients, o *Odds, round int) bool {
	if t := client.current; t != nil {
		if t.a.Outcome != txnproto.Committed && !t.told {
			return true
		}
		client.current, client.failed = nil, nil
		if reason := t.a.Reason; reason != txnproto.NoReason && reason != txnproto.Constraint {
			if t.a.Number >= c.MaxAttempts {
				e.fail(e.withCalls(fmt.Errorf("%w: request %d has been aborted %d times, last for %v", ErrStarved, t.a.Request, t.a.Number, reason), t.a.ID))
			}
			client.failed = t
			client.wakes = round + int(o.random.Uint64n(uint64(backoffRounds*min(t.a.Number, maxBackoffs))))
		}
	}
	var t *transaction
	var begin Step
	switch {
	case round < client.wakes:
		return true
	case client.failed != nil:
		t = e.addTransaction(client.failed.ops...)
		t.rollsBack = client.failed.rollsBack
		begin = Step{Kind: StepRetry, Txn: t.number, Earlier: client.failed.number}
	case client.started < c.Requests:
		program := c.Program(client.id, client.started)
		client.started++
		t = e.addTransaction(withoutRollBack(program)...)
		t.rollsBack = len(t.ops) < len(program)
		begin = Step{Kind: StepBegin, Txn: t.number}
	default:
		return false
	}
	o.addTransaction()
	if !e.try(begin) {
		e.fail(fmt.Errorf("request %d of client %d has no operation", client.started-1, client.id))
		return false
	}
	t.a.Client = txnproto.ClientID(client.id)
	client.current = t
	return true
}

// RandomOp draws an operation on keys 0 to keys-1: half reads and modifies, the rest of every other kind.
func RandomOp(r *rng.Stream, keys txnproto.Key) txnproto.Op {
	op := txnproto.Op{
		Kind: pick(r, txnproto.Read, txnproto.Read, txnproto.Read, txnproto.Modify, txnproto.Modify, txnproto.Write,
			txnproto.Write, txnproto.ReadForUpdate, txnproto.Insert, txnproto.Delete, txnproto.Scan, txnproto.Scan),
		Key:   txnproto.Key(r.Uint64n(uint64(keys))),
		Value: txnproto.Value(1 + r.Uint64n(9)),
	}
	if op.Kind == txnproto.Scan {
		op.End = op.Key + 1 + txnproto.Key(r.Uint64n(uint64(keys)))
	}
	return op
}
