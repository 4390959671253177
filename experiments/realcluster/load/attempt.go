package load

import (
	"errors"
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/policies"
)

// attempt is one execution of a request's program.
type attempt struct {
	s  *session
	tx txnproto.Info
	// inbox has room for all that can be outstanding: one reply and one Killed message of each shard.
	inbox chan *transport.Message
	// mustFinish is set once others may depend on the attempt's outcome. Neither its deadline nor the end of the run then
	// cancels it.
	mustFinish bool

	branches []*branch // in order of first access
	readsAt  txnproto.Timestamp
	reads    readSet
	opsDone  int
	wrote    int // the number of rows, as the coordinator has reported it
}

// branch is what the client knows of the attempt at one shard.
type branch struct {
	shard                     txnproto.ShardID
	wrote, locked, readsFinal bool
}

// executor is a way to run the operations of a program: interactive, earlyRelease, predeclared or dryRun.
type executor interface {
	run(op txnproto.Op) (txnproto.Result, error)
	runBatch(ops []txnproto.Op) (txnproto.Result, error)
}

var errUnsupportedStep = errors.New("workload: savepoints and scripts of several transactions cannot be measured")

func newAttempt(s *session, tx txnproto.Info) *attempt {
	return &attempt{s: s, tx: tx, inbox: make(chan *transport.Message, 2*s.db.Shards())}
}

// execute runs the program and commits.
func (a *attempt) execute() (err error) {
	if _, ok := a.s.Program.(txnproto.Conductor); ok {
		return errUnsupportedStep
	}
	protocol := a.s.db.Protocol
	a.startProgram()
	a.tx.ReadOnly = protocol.TellReadOnly && declaresReadOnly(a.s.Program)
	a.s.checks.ledger.Started(&a.tx)
	switch {
	case execmode.Of(protocol).NeedsAccessSet():
		err = executePredeclared(a)
	case execmode.ReleasesEarly(protocol):
		err = a.runProgram(&earlyRelease{a: a})
	default:
		err = a.runProgram(interactive{a: a})
	}
	if err != nil {
		return err
	}
	return a.commit()
}

func (a *attempt) startProgram() {
	a.s.Program.Start(a.tx.Attempt, a.s.Retry.FreshKeys && a.tx.Attempt > 1)
}

func declaresReadOnly(program txnproto.Program) bool {
	if p, ok := program.(txnproto.Declarer); ok {
		return !slices.ContainsFunc(p.Declare(nil), func(op txnproto.Op) bool { return op.Kind != txnproto.Read && op.Kind != txnproto.Scan })
	}
	p, ok := program.(txnproto.Reader)
	return ok && p.OnlyReads()
}

// runProgram returns nil when the program asks to commit.
func (a *attempt) runProgram(x executor) error {
	var last *txnproto.Result
	var action txnproto.Action
	ledger := a.s.checks.ledger
	for {
		step := a.s.Program.Next(last, &action)
		switch step {
		case txnproto.StepCommit:
			ledger.Stepped(&a.tx, step, &action)
			return nil
		case txnproto.StepRollback:
			return ErrRolledBack
		case txnproto.StepThink:
			if _, err := a.receive(a.s.timers.After(action.Think)); err != nil {
				return err
			}
			last = nil
		default:
			result, ops, err := runStep(x, step, &action)
			if err != nil {
				return err
			}
			a.opsDone += ops
			ledger.Returned(&a.tx, step, &action, &result)
			last = &result
		}
	}
}

// runStep runs the operations of a step, and also returns their number.
func runStep(x executor, step txnproto.Step, action *txnproto.Action) (result txnproto.Result, ops int, err error) {
	switch step {
	case txnproto.StepOp:
		result, err = x.run(action.Op)
		return result, 1, err
	case txnproto.StepOps:
		result, err = x.runBatch(action.Ops)
		return result, len(action.Ops), err
	default:
		return result, 0, errUnsupportedStep
	}
}

func (a *attempt) send(to txnproto.ShardID, m *transport.Message) {
	m.Tx = a.tx
	a.s.send(to, m)
}

// sendOps sends operations to a shard, where the first ones open a branch.
func (a *attempt) sendOps(to txnproto.ShardID, m *transport.Message) {
	if a.branchAt(to) == nil {
		a.branches = append(a.branches, &branch{shard: to})
	}
	values := 0
	for _, op := range m.Ops {
		if op.Kind == txnproto.Write || op.Kind == txnproto.Insert {
			values++
		}
	}
	m.Kind, m.Padding = transport.Op, a.s.db.RowBytes(values)
	a.send(to, m)
}

// receive returns the next reply, or nil when the timer expires. An abort at any shard is an error, and so are the
// deadline and the attempt timeout.
func (a *attempt) receive(timer <-chan struct{}) (*transport.Message, error) {
	limit, reason := a.s.attemptLimit()
	over, deadline := a.s.stopped, a.s.alarm(limit)
	if a.mustFinish {
		over, deadline = nil, nil
	}
	m, err := a.s.wait(a.inbox, timer, over, deadline)
	switch {
	case err == nil && deadline != nil && a.s.now() >= limit:
		return nil, &AbortError{Reason: reason}
	case m == nil || m.Reason == txnproto.NoReason || m.Refused:
		return m, err
	case m.Kind == transport.Killed:
		return nil, &AbortError{Reason: m.Reason}
	default: // The shard has ended its branch.
		a.branches = slices.DeleteFunc(a.branches, func(b *branch) bool { return b.shard == m.From })
		if policies.ArisesAtOperation(m.Reason) {
			a.s.policies.Conflicted(a.tx.ID, m.Ops[0].Key)
		}
		return nil, &AbortError{m.Reason, m.Ops[0].Key}
	}
}

// noteReply updates a branch from the reply to its operations.
func (a *attempt) noteReply(ops []txnproto.Op, reply *transport.Message) {
	b := a.branchAt(reply.From)
	b.readsFinal = reply.ReadsFinal
	a.readsAt = max(a.readsAt, reply.ReadsAt)
	if reply.Refused {
		ops = ops[:min(len(ops), len(reply.Rows))-1]
	}
	for i, op := range ops {
		b.locked = b.locked || commitpath.Locks(op.Kind)
		b.wrote = b.wrote || op.Kind.Writes() && !reply.Rows[i].Skipped
	}
}

// call sends operations to one shard, and waits for the reply.
func (a *attempt) call(to txnproto.ShardID, m *transport.Message) (*transport.Message, error) {
	a.sendOps(to, m)
	reply, err := a.receive(nil)
	if err == nil {
		a.noteReply(m.Ops, reply)
	}
	return reply, err
}

func (a *attempt) branchAt(shard txnproto.ShardID) *branch {
	if i := slices.IndexFunc(a.branches, func(b *branch) bool { return b.shard == shard }); i >= 0 {
		return a.branches[i]
	}
	return nil
}

// endBranches sends a last message to the selected branches, and forgets them.
func (a *attempt) endBranches(kind transport.Kind, selected func(*branch) bool) {
	for _, b := range a.branches {
		if selected(b) {
			a.send(b.shard, &transport.Message{Kind: kind})
		}
	}
	a.branches = slices.DeleteFunc(a.branches, selected)
}
