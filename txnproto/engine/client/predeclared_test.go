package client

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

var declares = &txnproto.Protocol{Declares: true, Reads: txnproto.ReadsLocked}

// messagesOf returns an attempt's messages, one per line, with their time, kind and destination.
func (f *fake) messagesOf(txn txnproto.TxnID) string {
	var b strings.Builder
	first := -1
	for i := range f.sent {
		s := &f.sent[i]
		if s.tx.ID != txn {
			continue
		}
		if first < 0 {
			first = i
		}
		fmt.Fprintf(&b, "%v %v %v", time.Duration(s.at-f.sent[first].at), s.kind, s.shard)
		for _, op := range s.ops {
			fmt.Fprintf(&b, ", %v %d", op.Kind, op.Key)
			if op.Kind == txnproto.Write {
				fmt.Fprintf(&b, "=%d", op.Value)
			}
		}
		b.WriteString("\n")
	}
	return b.String()
}

func compareText(t *testing.T, got, want string) {
	t.Helper()
	if want = strings.TrimPrefix(want, "\n"); got != want {
		t.Errorf("sent\n%swant\n%s", got, want)
	}
}

// TestDeclared checks that locks are acquired one shard after another, that the program runs without messages, and
// that its writes are sent in parallel. The read set must omit reads of the program's own writes, and reads that
// were rolled back.
func TestDeclared(t *testing.T) {
	add := func(k txnproto.Key, v txnproto.Value) step {
		return step{op: txnproto.Op{Kind: txnproto.Modify, Key: k, Value: v}}
	}
	f := newFake(t, 3)
	f.start(always(
		readKey(0), add(4, 10), add(4, 10), readKey(4), step{op: txnproto.Op{Kind: txnproto.Delete, Key: 2}},
		step{s: txnproto.StepSavepoint}, add(4, 100), writeKey(1), readKey(3), step{s: txnproto.StepRollbackTo},
		readKey(1), toCommit,
	), Config{Clients: 1, PerClient: 1, Protocol: declares})
	f.run(time.Second)
	program := f.clients.sessions[0].request.prog.(*stepProgram)
	f.finish()
	compareText(t, f.messagesOf(1), `
0s op s1, lock-shared 0, lock-shared 3
2.1ms op s2, lock-exclusive 1, lock-exclusive 4
4.2ms op s3, lock-exclusive 2
6.3ms op s2, update 4=25
6.3ms op s3, delete 2
8.4ms commit s2
`)
	if len(f.commits) != 1 {
		t.Fatalf("%d commits", len(f.commits))
	}
	if got, want := f.commits[0].Reads, []ReadVersion{{0, 3}, {4, 3}, {1, 3}}; !slices.Equal(got, want) {
		t.Errorf("reads %v, want %v", got, want)
	}
	var found []txnproto.Value
	for i := range program.last {
		found = append(found, program.last[i].Row.Value)
	}
	if want := []txnproto.Value{5, 5, 15, 25, 0, 25, 0, 5, 5}; !slices.Equal(found, want) {
		t.Errorf("the program finds %v, want %v", found, want)
	}
	if f.requests[0].Ops != 9 {
		t.Errorf("%d operations", f.requests[0].Ops)
	}
}

// TestDeclaredScan checks that a program with a scan sends its operations to the shards, since only the shards
// know which rows a range contains.
func TestDeclaredScan(t *testing.T) {
	f := newFake(t, 1)
	f.start(always(writeKey(7), scanKeys(0, 3), toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares})
	f.run(time.Second)
	f.finish()
	compareText(t, f.messagesOf(1), `
0s op s1, lock-shared 0, lock-exclusive 7
2.1ms op s1
4.2ms op s1
6.3ms commit s1
`)
}

// TestUndeclared checks that an operation without a sufficient declared lock is sent to its shard, which
// refuses it.
func TestUndeclared(t *testing.T) {
	for _, op := range []txnproto.Op{
		{Kind: txnproto.Read, Key: 1}, {Kind: txnproto.Write, Key: 0}, {Kind: txnproto.Scan, Key: 0, End: 2},
	} {
		f := newFake(t, 1)
		f.answer = func(m *wire.Message) bool {
			if m.Kind == wire.MsgOp && !m.Several {
				return refuse(m, txnproto.CannotLock)
			}
			grant(m)
			return true
		}
		f.start(always(readKey(0), step{op: op, undeclared: true}, toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares, Retry: Retry{MaxAttempts: 1}})
		f.run(time.Second)
		f.finish()
		if a := &f.attempts[0]; a.Reason != txnproto.CannotLock || a.Ops != 1 {
			t.Errorf("%v: attempt %+v", op.Kind, a)
		}
	}
}

// TestDeclaredConstraint checks that a duplicate insert is detected on the cached row, without a message.
func TestDeclaredConstraint(t *testing.T) {
	f := newFake(t, 1)
	f.start(always(step{op: txnproto.Op{Kind: txnproto.Insert, Key: 7}}, toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares})
	f.run(time.Second)
	f.finish()
	if a := &f.attempts[0]; a.Reason != txnproto.Constraint || !a.KeyKnown || a.Key != 7 || a.End != f.sent[1].at {
		t.Errorf("attempt %+v", a)
	}
	compareText(t, f.messagesOf(1), `
0s op s1, lock-exclusive 7
2.1ms abort s1
`)
}

// TestRefusedAmongSeveral checks that an abort is attributed to the lock request that failed, not to the first
// lock request in the same message.
func TestRefusedAmongSeveral(t *testing.T) {
	f := newFake(t, 1)
	f.answer = func(m *wire.Message) bool {
		m.Turn()
		return refuse(m, txnproto.NoWait)
	}
	f.start(always(writeKey(3), writeKey(5), toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares, Retry: Retry{MaxAttempts: 1}})
	f.run(time.Second)
	f.finish()
	if a := &f.attempts[0]; a.Reason != txnproto.NoWait || !a.KeyKnown || a.Key != 5 {
		t.Errorf("attempt %+v", a)
	}
}

// TestHandInFails checks the abort of an attempt whose locks are lost at one of two shards while the client flushes
// its cached writes. The other shard must receive the writes before the abort message.
func TestHandInFails(t *testing.T) {
	for _, c := range []struct {
		name     string
		noLeader bool
		want     string
	}{
		{"refused", false, `
0s op s1, lock-exclusive 0
2.1ms op s2, lock-exclusive 1
4.2ms op s1, update 0=1
4.2ms op s2, update 1=1
6.3ms abort s2
`},
		{"no leader", true, `
0s op s1, lock-exclusive 0
2.1ms op s2, lock-exclusive 1
4.2ms op s1, update 0=1
4.2ms abort s2
5.2ms abort s1
`},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newFake(t, 2)
			f.answer = func(m *wire.Message) bool {
				if m.Kind == wire.MsgOp && m.Op.Kind == txnproto.Write && m.Shard == 0 {
					return refuse(m, txnproto.LeaderChange)
				}
				if m.Shard == 1 && c.noLeader {
					f.leaders[1] = -1
				}
				grant(m)
				return true
			}
			f.start(always(writeKey(0), writeKey(1), toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares, Retry: Retry{MaxAttempts: 1}})
			f.run(time.Second)
			f.finish()
			compareText(t, f.messagesOf(1), c.want)
			if a := &f.attempts[0]; a.Reason != txnproto.LeaderChange || len(f.commits) != 0 {
				t.Errorf("attempt %+v, %d commits", a, len(f.commits))
			}
		})
	}
}

// TestHandInTimesOut makes one of two shards ignore the flush of the cached writes. The attempt must time out, and
// its retry must commit.
func TestHandInTimesOut(t *testing.T) {
	f := newFake(t, 2)
	lose := true
	f.answer = func(m *wire.Message) bool {
		if lose && m.Kind == wire.MsgOp && m.Op.Kind == txnproto.Write && m.Shard == 0 {
			return false
		}
		grant(m)
		return true
	}
	f.start(always(writeKey(0), writeKey(1), toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares, Retry: Retry{Policy: RetryFixed, Base: ms}})
	f.run(20 * ms)
	f.clients.NodeDown(0)
	lose = false
	f.run(time.Second)
	f.finish()
	if len(f.attempts) != 2 || f.attempts[0].Reason != txnproto.RPCTimeout || f.attempts[1].Outcome != txnproto.Committed {
		t.Errorf("attempts %+v", f.attempts)
	}
}

// TestReadsWhatItWouldOnlyWrite reads a row that was declared only for a blind write. Such a row is not returned
// with its lock, so the client must fetch it, but only once.
func TestReadsWhatItWouldOnlyWrite(t *testing.T) {
	read := readKey(1)
	read.undeclared = true
	f := newFake(t, 2)
	f.start(always(read, read, writeKey(1), read, toCommit), Config{Clients: 1, PerClient: 1, Protocol: declares})
	f.hears = func(m *wire.Message) {
		if m.Kind == wire.MsgOp && m.Op.Kind == txnproto.LockExclusive && !m.Op.LockOnly {
			t.Errorf("the row of key %d is asked for with its lock", m.Op.Key)
		}
	}
	f.run(time.Second)
	f.finish()
	compareText(t, f.messagesOf(1), `
0s op s2, lock-exclusive 1
2.1ms op s2
4.2ms op s2, update 1=1
6.3ms commit s2
`)
	if got, want := f.commits[0].Reads, []ReadVersion{{1, 3}, {1, 3}}; !slices.Equal(got, want) {
		t.Errorf("reads %v, want %v", got, want)
	}
}
