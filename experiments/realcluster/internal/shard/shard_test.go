package shard

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	_ "interleave/txnproto/protocols"
)

// pair is two shards whose messages and log entries wait until a test lets them pass. Shard 0 has the even keys.
type pair struct {
	*testing.T
	db      *transport.Database
	leaders []*Leader
	logs    [2][][]byte
	flying  []*transport.Message
	events  []string
}

type testNode struct {
	*pair
	id txnproto.ShardID
}

func (n testNode) Send(m *transport.Message) {
	n.flying = append(n.flying, m)
	n.events = append(n.events, strings.TrimSuffix(fmt.Sprint(m.Kind, " ", m.Tx.ID, " ", m.Reason), " none"))
}

func (n testNode) Propose(entry []byte) {
	n.logs[n.id] = append(n.logs[n.id], entry)
	n.events = append(n.events, "log "+n.id.String())
}

func newPair(t *testing.T, protocol string) *pair {
	db, err := (&transport.Plan{Protocol: protocol, Workload: "ycsb", Clients: 2, Replicas: [][]int{{0}, {1}}, Placement: "hash"}).NewDatabase()
	if err != nil {
		t.Fatal(err)
	}
	p := &pair{T: t, db: db}
	for id := range txnproto.ShardID(2) {
		p.leaders = append(p.leaders, NewLeader(id, db, NewState(id, db), testNode{p, id}))
	}
	return p
}

// info gives the odd transactions to one client, and the even ones to another.
func info(id int) txnproto.Info {
	return txnproto.Info{ID: txnproto.TxnID(id), Client: txnproto.ClientID(id % 2), TS: txnproto.Timestamp(id), FirstTS: txnproto.Timestamp(id)}
}

func (p *pair) expect(want string) {
	p.Helper()
	if got := strings.Join(p.events, ", "); got != want {
		p.Fatalf("got %q, want %q", got, want)
	}
	p.events = nil
}

func (p *pair) write(id int, key txnproto.Key) *pair {
	p.leaders[key%2].Receive(&transport.Message{Kind: transport.Op, Tx: info(id), Ops: []txnproto.Op{{Kind: txnproto.Write, Key: key, Value: 7}}})
	return p
}

func (p *pair) commit(id int) *pair {
	p.leaders[0].Receive(&transport.Message{Kind: transport.Commit, Tx: info(id), Participants: []txnproto.ShardID{1}})
	return p
}

// deliver delivers the messages between the shards that have been sent so far.
func (p *pair) deliver() *pair {
	flying := p.flying
	p.flying = nil
	for _, m := range flying {
		if m.To != transport.Clients {
			p.leaders[m.To].Receive(m)
		}
	}
	return p
}

func (p *pair) apply(id int) *pair {
	l := p.leaders[id]
	e, err := l.state.Apply(p.logs[id][l.state.applied])
	if err != nil {
		p.Fatal(err)
	}
	l.Applied(e)
	return p
}

// decided takes T1 up to the point where its client knows of the commit, and its participant does not.
func decided(t *testing.T) *pair {
	p := newPair(t, "2pl-nowait")
	p.write(1, 0).write(1, 1).expect("reply T1, reply T1")
	p.commit(1).expect("prepare T1")
	p.deliver().expect("log s2")
	p.apply(1).expect("vote T1")
	p.deliver().expect("log s1")
	p.apply(0).expect("installed T1, outcome T1, decide T1")
	return p
}

func TestTwoPhaseCommit(t *testing.T) {
	p := decided(t)
	p.deliver().expect("installed T1, log s2")
	p.apply(1).expect("ack T1")
	if !p.leaders[0].Busy() || p.deliver().leaders[0].Busy() || p.leaders[1].Busy() {
		t.Error("the commit does not end with its acknowledgement")
	}
}

func TestClientDoesNotConflictWithItself(t *testing.T) {
	p := decided(t)
	p.write(2, 1).expect("reply T2 no-wait")
	p.write(3, 3).expect("reply T3")
	p.write(3, 1).expect("")
	p.deliver().expect("installed T1, log s2, reply T3")
}

func TestKilledParticipantVotesNo(t *testing.T) {
	p := newPair(t, "2pl-woundwait")
	p.write(2, 0).write(2, 1).write(1, 1).expect("reply T2, reply T2, killed T2 wounded, reply T1")
	p.commit(2).deliver().deliver().expect("prepare T2, vote T2 wounded, outcome T2 wounded")
}

func TestWoundAbortsAStagedParticipant(t *testing.T) {
	p := newPair(t, "2pl-woundwait")
	p.write(2, 0).write(2, 1).commit(2).deliver().expect("reply T2, reply T2, prepare T2, log s2")
	l := p.leaders[1]
	l.host.Wound(&l.branches.slots[0].tx, txnproto.Wounded)
	l.drain()
	p.deliver().deliver().apply(1).expect("wound T2 wounded, outcome T2 wounded, decide T2 wounded")
	p.write(3, 0).write(3, 1).commit(3).deliver().apply(1)
	if len(l.state.staged) != 1 || l.state.staged[3] == nil {
		t.Errorf("staged %v, want only T3", l.state.staged)
	}
}

func TestDeadlockAcrossShardsNeedsMessages(t *testing.T) {
	p := newPair(t, "2pl")
	p.write(1, 0).write(2, 1).write(1, 1).write(2, 0)
	const victim = "reply T2 deadlock"
	if slices.Contains(p.events, victim) {
		t.Fatal("the deadlock was found without a message")
	}
	for len(p.flying) > 0 {
		p.deliver()
	}
	if !slices.Contains(p.events, victim) {
		t.Errorf("no victim in %q", p.events)
	}
}

func TestTimerOfAController(t *testing.T) {
	p := newPair(t, "2pl-timeout")
	l := p.leaders[0]
	l.Advance(event.Time(time.Hour))
	p.write(1, 0).write(2, 0)
	l.Advance(l.NextTimer() - 1)
	p.expect("reply T1")
	l.Advance(l.NextTimer())
	p.expect("reply T2 lock-timeout")
}

// A leader installs a participant's writes before it logs that. A follower must end with the same rows, whether it gets
// the leader's snapshot before or after that moment.
func TestSnapshotOfALeaderAheadOfItsLog(t *testing.T) {
	p := decided(t)
	leader := p.leaders[1].state
	inDoubt := leader.Snapshot()
	p.deliver()
	ahead := leader.Snapshot()
	p.apply(1)
	for _, snapshot := range [][]byte{inDoubt, ahead} {
		follower := NewState(1, p.db)
		if follower.Restore(snapshot[:len(snapshot)-1]) == nil || follower.Restore(snapshot) != nil {
			t.Fatal("want an error only for the truncated snapshot")
		}
		_, err := follower.Apply(p.logs[1][1])
		want := []txnproto.Row{{Key: 1, Value: 7, Version: 1, Exists: true}}
		if err != nil || !slices.Equal(follower.Written(), want) || !bytes.Equal(follower.Snapshot(), leader.Snapshot()) {
			t.Errorf("rows %v (%v), want %v", follower.Written(), err, want)
		}
	}
}

// ownPrepare replaces the Prepare of a controller.
type ownPrepare struct {
	txnproto.Wrapper
	prepare func(*txnproto.Txn) txnproto.Answer
}

func (c ownPrepare) Prepare(tx *txnproto.Txn) txnproto.Answer { return c.prepare(tx) }

func TestKillAgreesWithTheVote(t *testing.T) {
	for resolvesFirst, want := range map[bool]string{true: "log s2", false: "vote T1 " + txnproto.Wounded.String()} {
		p := newPair(t, "2pl-nowait")
		l := p.leaders[1]
		l.controller = ownPrepare{txnproto.Wrapper{Controller: l.controller}, func(tx *txnproto.Txn) txnproto.Answer {
			answer := txnproto.Granted
			if resolvesFirst {
				l.host.Resolve(tx, answer)
				answer = txnproto.Waiting
			}
			if killed := l.host.Kill(tx, txnproto.Wounded); killed == resolvesFirst {
				t.Errorf("Kill returned %v", killed)
			}
			return answer
		}}
		p.write(1, 0).write(1, 1).commit(1).expect("reply T1, reply T1, prepare T1")
		p.deliver().expect(want)
	}
}
