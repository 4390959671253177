package client

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// together returns a step with a batch of operations.
func together(ops ...txnproto.Op) step { return step{s: txnproto.StepOps, ops: ops} }

func op(kind txnproto.OpKind, k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: kind, Key: k} }

// TestSeveral checks that a batch takes one message per shard, and that the program gets the rows in the
// order of its operations.
func TestSeveral(t *testing.T) {
	f := newFake(t, 2)
	f.start(always(
		together(op(txnproto.Read, 3), op(txnproto.Read, 0), op(txnproto.ReadForUpdate, 5), op(txnproto.Write, 2)), toCommit,
	), Config{Clients: 1, PerClient: 1})
	f.run(time.Second)
	f.finish()
	compareText(t, f.messagesOf(1), `
0s op s2, read 3, read-for-update 5
2.1ms op s1, read 0, update 2=0
4.2ms commit s1
`)
	program := f.clients.sessions[0].request.prog.(*stepProgram)
	var keys []txnproto.Key
	for _, r := range program.last[0].Rows {
		keys = append(keys, r.Key)
	}
	if d := cmp.Diff([]txnproto.Key{3, 0, 5, 2}, keys); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff([]ReadVersion{{3, 3}, {5, 3}, {0, 3}}, f.commits[0].Reads); d != "" {
		t.Errorf("recorded reads:\n%s", d)
	}
	if f.requests[0].Ops != 4 {
		t.Errorf("%d operations, want 4", f.requests[0].Ops)
	}
}

// TestSeveralRefused checks that an abort is attributed to the operation that failed, not to the first operation
// in the same message.
func TestSeveralRefused(t *testing.T) {
	f := newFake(t, 1)
	f.answer = func(m *wire.Message) bool {
		if m.Kind == wire.MsgOp && m.Tx.Attempt == 1 {
			m.Turn()
			return refuse(m, txnproto.Deadlock)
		}
		grant(m)
		return true
	}
	f.start(always(together(op(txnproto.Read, 3), op(txnproto.Read, 7)), toCommit), Config{Clients: 1, PerClient: 1})
	f.run(time.Second)
	f.finish()
	if a := &f.attempts[0]; len(f.attempts) != 2 || a.Key != 7 || !a.KeyKnown || a.Ops != 0 {
		t.Errorf("%d attempts, the first %+v", len(f.attempts), a)
	}
}

// plain wraps a stepProgram as a program that does not declare its read/write set.
type plain struct{ of *stepProgram }

func (p plain) Class() txnproto.ClassID { return 0 }
func (p plain) Start(n int, fresh bool) { p.of.Start(n, fresh) }
func (p plain) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	return p.of.Next(last, a)
}

type plainSteps struct{ steps }

func (w plainSteps) Generator(rng.Seed, string, txnproto.ClientID) txnproto.Generator {
	return plainGen(w)
}

type plainGen struct{ steps }

func (g plainGen) Next(txnproto.Program) txnproto.Program {
	return plain{&stepProgram{steps: g.steps(0, 0)}}
}

// TestRehearsal checks the dry run that finds the read/write set of a program that does not declare one. The dry run
// must read its own writes and skip think times. The locks requested afterwards must include the rows of operations
// that were rolled back to a savepoint.
func TestRehearsal(t *testing.T) {
	f := newFake(t, 2)
	f.start(plainSteps{always(
		readKey(0), pause(ms), writeKey(1), readKey(1), step{s: txnproto.StepSavepoint}, writeKey(3), step{s: txnproto.StepRollbackTo},
		together(op(txnproto.Read, 2), op(txnproto.Read, 3)), toCommit,
	)}, Config{Clients: 1, PerClient: 1, Protocol: declares})
	f.run(time.Second)
	f.finish()
	compareText(t, f.messagesOf(1), `
0s op s1
2.1ms op s1
4.2ms op s2
6.3ms op s1, lock-shared 0, lock-shared 2
8.4ms op s2, lock-exclusive 1, lock-exclusive 3
11.5ms op s2, update 1=1
13.6ms commit s2
`)
}

// TestPipeline checks that the messages to all shards are sent at once, and that the program continues
// after the last reply.
func TestPipeline(t *testing.T) {
	f := newFake(t, 2)
	f.start(always(
		together(op(txnproto.Read, 3), op(txnproto.Read, 0), op(txnproto.Write, 5)), writeKey(2), toCommit,
	), Config{Clients: 1, PerClient: 1, Pipeline: true})
	f.run(time.Second)
	f.finish()
	compareText(t, f.messagesOf(1), `
0s op s2, read 3, update 5=0
0s op s1, read 0
2.1ms op s1
4.2ms commit s2
`)
	var keys []txnproto.Key
	for _, r := range f.clients.sessions[0].request.prog.(*stepProgram).last[0].Rows {
		keys = append(keys, r.Key)
	}
	if d := cmp.Diff([]txnproto.Key{3, 0, 5}, keys); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff([]ReadVersion{{3, 3}, {0, 3}}, f.commits[0].Reads); d != "" {
		t.Errorf("recorded reads:\n%s", d)
	}
}

// TestPipelineRefused makes one shard abort the attempt while a parallel operation is blocked at a second shard.
// The second shard must get an abort message, which must not overtake the operation.
func TestPipelineRefused(t *testing.T) {
	f := newFake(t, 2)
	f.answer = func(m *wire.Message) bool {
		if m.Kind == wire.MsgOp && m.Tx.Attempt == 1 {
			return m.Shard == 0 && refuse(m, txnproto.Deadlock)
		}
		grant(m)
		return true
	}
	f.start(always(together(op(txnproto.Read, 0), op(txnproto.Read, 1)), toCommit), Config{Clients: 1, PerClient: 1, Pipeline: true})
	f.run(time.Second)
	f.finish()
	if len(f.attempts) != 2 || f.aborts[1] != 1 || len(f.held) != 0 || len(f.commits) != 1 {
		t.Errorf("%d attempts, %d aborts sent, %d operations held, %d commits", len(f.attempts), f.aborts[1], len(f.held), len(f.commits))
	}
}

// TestSeveralWithoutLeader checks that a batch waits until its shard has a leader, and is then sent in one message.
func TestSeveralWithoutLeader(t *testing.T) {
	for _, pipeline := range []bool{false, true} {
		f := newFake(t, 2)
		f.leaders[1] = -1
		f.start(always(together(op(txnproto.Read, 0), op(txnproto.Read, 1), op(txnproto.Read, 3)), toCommit),
			Config{Clients: 1, PerClient: 1, Pipeline: pipeline})
		f.run(12 * time.Millisecond)
		f.leaders[1] = 1
		f.run(time.Second)
		f.finish()
		if len(f.commits) != 1 || len(f.commits[0].Reads) != 3 {
			t.Errorf("pipeline %v: commits %+v", pipeline, f.commits)
		}
	}
}

// TestSeveralOneByOne checks that the program gets the rows in the order of its operations when Config.OneByOne
// sends a batch one operation at a time.
func TestSeveralOneByOne(t *testing.T) {
	f := newFake(t, 2)
	f.start(always(together(op(txnproto.Read, 3), op(txnproto.Read, 0), op(txnproto.Read, 5)), toCommit),
		Config{Clients: 1, PerClient: 1, OneByOne: true})
	f.run(time.Second)
	f.finish()
	var keys []txnproto.Key
	for _, r := range f.clients.sessions[0].request.prog.(*stepProgram).last[0].Rows {
		keys = append(keys, r.Key)
	}
	if d := cmp.Diff([]txnproto.Key{3, 0, 5}, keys); d != "" {
		t.Error(d)
	}
}
