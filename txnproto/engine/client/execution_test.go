package client

import (
	"maps"
	"testing"
	"time"

	"pgregory.net/rapid"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// TestDeadlockVictim checks the messages of a deadlock victim and of its retry, as in the example in the package
// comment. The victim must send MsgAbort only to the shard that has not aborted it, and retry after the backoff.
func TestDeadlockVictim(t *testing.T) {
	const x, y = 0, 1
	f := newFake(t, 2)
	f.answer = func(m *wire.Message) bool {
		if m.Tx.Attempt == 1 && m.Op.Key == y {
			return refuse(m, txnproto.Deadlock)
		}
		grant(m)
		return true
	}
	f.start(always(writeKey(x), writeKey(y), toCommit), Config{Clients: 1, PerClient: 1, Retry: Retry{Policy: RetryFixed, Base: 10 * time.Millisecond}})
	f.run(time.Second)
	f.finish()
	if len(f.attempts) != 2 {
		t.Fatalf("%d attempts, want 2", len(f.attempts))
	}
	victim, retry := f.attempts[0], f.attempts[1]
	compareText(t, f.messagesOf(victim.Txn), "0s op s1\n2.1ms op s2\n4.2ms abort s1\n")
	compareText(t, f.messagesOf(retry.Txn), "0s op s1\n2.1ms op s2\n4.2ms commit s1\n")
	if victim.Reason != txnproto.Deadlock || !victim.KeyKnown || victim.Key != y || retry.Begin.Sub(victim.End) != 10*time.Millisecond {
		t.Errorf("attempts %+v: want a deadlock on y, and a retry 10ms later", f.attempts)
	}
}

// TestRollbackOfUnsentWrites checks that a rollback to a savepoint undoes writes that are still at the client, as
// they are under the types buffered and predeclared. The test compares the client with a reference model that copies
// its state at each savepoint. The shards must receive exactly the writes that remain in the model.
func TestRollbackOfUnsentWrites(t *testing.T) {
	for name, cfg := range map[string]Config{
		"buffered":    {BufferWrites: true},
		"predeclared": {Protocol: declares},
	} {
		t.Run(name, rapid.MakeCheck(func(rt *rapid.T) {
			program, want := drawSavepointProgram(rt)
			got := map[txnproto.Key]txnproto.Value{}
			f := newFake(t, 2)
			f.hears = func(m *wire.Message) {
				for _, op := range m.Ops {
					if op.Kind == txnproto.Write {
						got[op.Key] = op.Value
					}
				}
			}
			cfg.Clients, cfg.PerClient = 1, 1
			f.start(always(program...), cfg)
			f.run(time.Second)
			f.finish()
			if !maps.Equal(got, want) {
				rt.Fatalf("the shards received %v, want %v", got, want)
			}
		}))
	}
}

// drawSavepointProgram returns a program of writes, savepoints and rollbacks, and its final writes.
func drawSavepointProgram(t *rapid.T) (program []step, state map[txnproto.Key]txnproto.Value) {
	state = map[txnproto.Key]txnproto.Value{}
	var saved []map[txnproto.Key]txnproto.Value
	for i := range rapid.IntRange(1, 20).Draw(t, "steps") {
		switch choice := rapid.IntRange(0, 3).Draw(t, "step"); {
		case choice == 0:
			program = append(program, step{s: txnproto.StepSavepoint, savepoint: len(saved)})
			saved = append(saved, maps.Clone(state))
		case choice == 1 && len(saved) > 0:
			target := rapid.IntRange(0, len(saved)-1).Draw(t, "target")
			program = append(program, step{s: txnproto.StepRollbackTo, savepoint: target})
			state, saved = maps.Clone(saved[target]), saved[:target+1]
		default:
			key, value := txnproto.Key(rapid.IntRange(0, 3).Draw(t, "key")), txnproto.Value(i+1)
			program = append(program, step{op: txnproto.Op{Kind: txnproto.Write, Key: key, Value: value}})
			state[key] = value
		}
	}
	return append(program, toCommit), state
}
