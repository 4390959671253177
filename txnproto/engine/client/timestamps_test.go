package client

import (
	"reflect"
	"testing"
	"time"

	"interleave/internal/kernel/clock"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// TestOracleIsAskedAtBegin follows a request whose first attempt is aborted. Under DrawsBegin, each attempt asks
// the oracle for a timestamp. Under DrawsFirst, only the first attempt does.
func TestOracleIsAskedAtBegin(t *testing.T) {
	for _, c := range []struct {
		draws txnproto.Draws
		// ts and first are the expected TS and FirstTS of each attempt. The timestamps skip values because attempt
		// IDs are drawn from the same counter.
		ts, first []txnproto.Timestamp
		lost      time.Duration
	}{
		{txnproto.DrawsBegin, []txnproto.Timestamp{2, 4}, []txnproto.Timestamp{2, 2}, 2 * fakeOneWay},
		{txnproto.DrawsFirst, []txnproto.Timestamp{2, 3}, []txnproto.Timestamp{2, 2}, 0},
		{0, []txnproto.Timestamp{1, 2}, []txnproto.Timestamp{1, 1}, 0},
	} {
		f := newFake(t, 1)
		f.answer = func(m *wire.Message) bool {
			if m.Tx.Attempt == 1 {
				return refuse(m, txnproto.TSOrder)
			}
			grant(m)
			return true
		}
		f.start(always(readKey(0), toCommit), Config{
			Clients: 1, PerClient: 1, Retry: Retry{Policy: RetryFixed, Base: ms},
			Protocol: &txnproto.Protocol{Draws: c.draws}, Stamping: Stamping{Source: FromOracle},
		})
		f.run(time.Second)
		f.finish()
		if len(f.requests) != 1 || f.requests[0].Parts[wire.PartTimestamp] != c.lost {
			t.Fatalf("draws %v: %+v, want %v at the oracle in the attempt that committed", c.draws, f.requests, c.lost)
		}
		var ts, first []txnproto.Timestamp
		for _, m := range f.sent {
			if m.kind == wire.MsgOp {
				ts, first = append(ts, m.tx.TS), append(first, m.tx.FirstTS)
			}
		}
		if !reflect.DeepEqual(ts, c.ts) || !reflect.DeepEqual(first, c.first) {
			t.Errorf("draws %v: timestamps %v, of the requests %v; want %v and %v", c.draws, ts, first, c.ts, c.first)
		}
	}
}

// Client 0 needs two attempts for each request, and client 1 only one. A retry keeps its age, but advances the count.
func TestAgeByCount(t *testing.T) {
	f := newFake(t, 1)
	f.answer = func(m *wire.Message) bool {
		if m.Tx.Client == 0 && m.Tx.Attempt == 1 {
			return refuse(m, txnproto.Wounded)
		}
		grant(m)
		return true
	}
	f.start(always(readKey(0), toCommit), Config{
		Clients: 2, PerClient: 2, Retry: Retry{Policy: RetryFixed, Base: ms}, Protocol: &txnproto.Protocol{AgeByCount: true},
	})
	f.run(time.Second)
	f.finish()
	var got [2][]txnproto.Timestamp
	for _, m := range f.sent {
		if m.kind == wire.MsgOp {
			got[m.tx.Client] = append(got[m.tx.Client], m.tx.FirstTS)
		}
	}
	const one = 1 << 31
	if want := [2][]txnproto.Timestamp{{one, one, 3 * one, 3 * one}, {one + 1, 2*one + 1}}; !reflect.DeepEqual(got, want) {
		t.Errorf("the attempts of the two clients have the ages %v, want %v", got, want)
	}
}

// TestOracleIsAskedPerStatement checks that the oracle is asked before each read and scan, but not before a
// write.
func TestOracleIsAskedPerStatement(t *testing.T) {
	f := newFake(t, 2)
	var snapshots []txnproto.Version
	f.answer = func(m *wire.Message) bool {
		if m.Kind == wire.MsgOp {
			snapshots = append(snapshots, m.Op.Snapshot)
		}
		grant(m)
		return true
	}
	f.start(always(readKey(0), writeKey(1), scanKeys(0, 2), toCommit), Config{
		Clients: 1, PerClient: 1, Protocol: &txnproto.Protocol{Draws: txnproto.DrawsStatement | txnproto.DrawsCommit}, Stamping: Stamping{Source: FromOracle},
	})
	f.run(time.Second)
	f.finish()
	if want := []txnproto.Version{2, 0, 3, 3}; !reflect.DeepEqual(snapshots, want) {
		t.Errorf("snapshots %v, want %v: a scan has one for its shards", snapshots, want)
	}
	if want := []wire.MsgKind{wire.MsgTimestamp, wire.MsgOp, wire.MsgOp, wire.MsgTimestamp, wire.MsgOp, wire.MsgOp, wire.MsgCommit}; !reflect.DeepEqual(f.kinds(1), want) {
		t.Errorf("sent %v, want %v", f.kinds(1), want)
	}
	if got := f.requests[0].Parts[wire.PartTimestamp]; got != 4*fakeOneWay {
		t.Errorf("%v at the oracle, want %v", got, 4*fakeOneWay)
	}
}

// TestAbortedWhileAsking aborts an attempt while it is waiting for the oracle to return a statement's timestamp.
// The oracle's late reply must be discarded.
func TestAbortedWhileAsking(t *testing.T) {
	f := newFake(t, 1)
	f.answer = func(m *wire.Message) bool {
		if m.Kind == wire.MsgOp && m.Tx.ID == 1 {
			k := f.pool.New(wire.MsgKilled)
			k.Tx, k.Reason = m.Tx, txnproto.Wounded
			f.loop.After(fakeOneWay+ms/2, f.hClient, k.Index())
		}
		grant(m)
		return true
	}
	f.start(always(readKey(0), readKey(0), toCommit), Config{
		Clients: 1, PerClient: 1, Protocol: &txnproto.Protocol{Draws: txnproto.DrawsStatement}, Stamping: Stamping{Source: FromOracle},
	})
	f.run(time.Second)
	f.finish()
	if len(f.attempts) != 2 || f.attempts[0].Reason != txnproto.Wounded || f.attempts[1].Outcome != txnproto.Committed {
		t.Fatalf("attempts %+v", f.attempts)
	}
	if want := []wire.MsgKind{wire.MsgTimestamp, wire.MsgOp, wire.MsgTimestamp, wire.MsgAbort}; !reflect.DeepEqual(f.kinds(1), want) {
		t.Errorf("the first attempt sends %v, want %v", f.kinds(1), want)
	}
}

// TestClockTimestamps draws timestamps from many clocks. They must be unique, increasing for each client,
// within the skew bound of the true time, and no older than an earlier result of OldestTS.
func TestClockTimestamps(t *testing.T) {
	const clients = 5
	f := newFake(t, 1)
	bound := 3 * ms
	clocks := clock.New(11, "clocks", clients, clock.Config{Bound: bound, Drift: 1000})
	seen, last := map[txnproto.Timestamp]bool{}, [clients]txnproto.Timestamp{}
	var floor txnproto.Timestamp
	f.answer = func(m *wire.Message) bool {
		ts := m.Tx.TS
		if m.Kind != wire.MsgOp {
			grant(m)
			return true
		}
		if seen[ts] {
			t.Errorf("timestamp %d is drawn twice", ts)
		}
		seen[ts] = true
		if ts <= last[m.Tx.Client] {
			t.Errorf("client %d has timestamp %d after %d", m.Tx.Client, ts, last[m.Tx.Client])
		}
		last[m.Tx.Client] = ts
		if ts < floor {
			t.Errorf("timestamp %d is older than %d, which was said to be the oldest", ts, floor)
		}
		drawn := f.loop.Now().Add(-fakeOneWay - f.service)
		if off := time.Duration(ts>>clientBits(clients)) - bound - 1 - time.Duration(drawn); off > bound+1 || off < -bound-1 {
			t.Errorf("timestamp %d is off by %v, the bound is %v", ts, off, bound)
		}
		floor = max(floor, f.clients.OldestTS())
		if newest := f.clients.NewestTS(); newest < ts {
			t.Errorf("timestamp %d is newer than the newest, %d", ts, newest)
		}
		grant(m)
		return true
	}
	f.start(always(readKey(0), toCommit), Config{
		Clients: clients, PerClient: 40, Protocol: &txnproto.Protocol{Draws: txnproto.DrawsBegin}, Stamping: Stamping{Source: FromClock, Clocks: clocks},
	})
	f.run(time.Second)
	f.finish()
	if len(f.requests) != clients*40 {
		t.Fatalf("%d requests", len(f.requests))
	}
}

// TestCatchUp checks that a client whose timestamp was too old advances its clock, within the skew bound.
func TestCatchUp(t *testing.T) {
	for _, catchUp := range []bool{false, true} {
		f := newFake(t, 1)
		clocks := clock.New(3, "clocks", 2, clock.Config{Bound: 50 * ms})
		slow := 0
		if clocks.Offset(1, 0) < clocks.Offset(0, 0) {
			slow = 1
		}
		var met txnproto.Timestamp
		refused := 0
		f.answer = func(m *wire.Message) bool {
			if m.Kind == wire.MsgOp {
				if m.Tx.TS < met {
					refused++
					m.MaxSeenTS = met
					return refuse(m, txnproto.TSOrder)
				}
				met = m.Tx.TS
			}
			grant(m)
			return true
		}
		f.start(always(readKey(0), toCommit), Config{
			Clients: 2, PerClient: 50, Retry: Retry{Policy: RetryImmediate},
			Protocol: &txnproto.Protocol{Draws: txnproto.DrawsBegin}, Stamping: Stamping{Source: FromClock, Clocks: clocks, CatchUp: catchUp},
		})
		apart := clocks.Offset(1-slow, 0) - clocks.Offset(slow, 0)
		f.run(200 * ms)
		if left := clocks.Offset(1-slow, f.loop.Now()) - clocks.Offset(slow, f.loop.Now()); catchUp != (left < apart/2) {
			t.Errorf("catch up %v: the clocks were %v apart and are %v", catchUp, apart, left)
		}
		if catchUp != (refused < 20) {
			t.Errorf("catch up %v: %d refusals", catchUp, refused)
		}
		f.run(10 * time.Second)
		f.finish()
	}
}
