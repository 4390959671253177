package nodes

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

func (w *world) run(d time.Duration) { w.loop.RunUntil(w.loop.Now().Add(d)) }

// everywhere selects the three nodes and the clients.
var everywhere = []bool{true, true, true, true}

// newFaultyWorld returns a world that has its leaders and detects failures.
func newFaultyWorld(t *testing.T, s setup) *world {
	s.scripted, s.faults = true, true
	w := newWorld(t, s)
	w.run(time.Millisecond)
	w.cluster.DetectFailures()
	return w
}

// TestTransfersSurviveUnreliableMessages drops, duplicates and reorders messages while leaders
// change and clients die. Beyond what the fuzzer checks, finish verifies that no message leaks,
// that all timers stop, and that the parts of each latency sum to it.
func TestTransfersSurviveUnreliableMessages(t *testing.T) {
	for seed := range suite.Choose[uint64](t, 12, 300) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := setup{seed: seed, protocol: testTwoPhase(seed / 3)}
			s.protocol.CoordinatorLog = seed%3 == 1
			if seed%3 == 2 {
				s.protocol = txnproto.MustProtocol("calvin")
			}
			s.clients.AtNodes = seed%4 >= 2
			w := newFaultyWorld(t, s)
			w.clients.Start()
			chaos := rng.Seed(seed).Stream("test/chaos")
			for range 6 {
				link := &fault.LinkFault{From: everywhere, To: everywhere, Duplicate: 0.2}
				switch chaos.Uint64n(3) {
				case 0:
					link.Loss = 0.03
				case 1:
					link.Delay = testRPCTimeout / 10
				default: // one site cannot send
					link.From, link.Loss = make([]bool, len(everywhere)), 1
					link.From[chaos.Uint64n(4)] = true
				}
				victim := txnproto.ClientID(chaos.Uint64n(12))
				w.faults.AddLinkFault(link)
				w.clients.Kill(victim)
				w.run(time.Duration(chaos.Uint64n(uint64(3 * testRPCTimeout))))
				w.script.depose(txnproto.ShardID(chaos.Uint64n(3)))
				w.faults.RemoveLinkFault(link)
				w.clients.Revive(victim)
				w.run(10 * time.Millisecond)
			}
			w.run(5 * testRPCTimeout)
			before := w.seen.ended
			w.run(50 * time.Millisecond)
			if n := w.seen.ended - before; n < 10 {
				t.Errorf("%d requests ended in 50 ms after the faults", n)
			}
			w.finish()
		})
	}
}

// TestLocksOfSilentClientsExpire: a lock is held for as long as its client thinks and sends
// keepalives, and for two RPC timeouts after that client dies. Its waiters never time out.
func TestLocksOfSilentClientsExpire(t *testing.T) {
	w := newFaultyWorld(t, setup{
		seed: 1, shards: 1, accounts: 2, protocol: txnproto.MustProtocol("2pl"), clients: client.Config{Clients: 2, PerClient: 1},
	})
	w.bank.think = 100 * testRPCTimeout
	w.clients.StartClient(0)
	w.run(time.Millisecond)
	w.clients.StartClient(1)
	w.run(10 * testRPCTimeout)
	if w.cluster.Waiting() != 1 || w.seen.attempts != 0 {
		t.Fatalf("%d waiting and %d attempts ended, want 1 and 0", w.cluster.Waiting(), w.seen.attempts)
	}
	w.clients.Kill(0)
	w.run(testRPCTimeout * 3 / 2)
	if w.cluster.Waiting() != 1 {
		t.Error("the lock expired early")
	}
	w.run(testRPCTimeout)
	if w.cluster.Waiting() != 0 || w.seen.attempts != 1 {
		t.Errorf("%d waiting and %d attempts ended, want only the dead client's ended", w.cluster.Waiting(), w.seen.attempts)
	}
	w.clients.Revive(0)
	w.finish()
}

// listener is a controller that records what other controllers and timers tell it.
type listener struct {
	txnproto.Controller
	heard    []uint64
	resets   []txnproto.ShardID
	finished int
}

func (l *listener) Receive(_ txnproto.ShardID, m *txnproto.PeerMessage) {
	l.heard = append(l.heard, m.Args[0])
}

func (l *listener) PeerReset(s txnproto.ShardID) { l.resets = append(l.resets, s) }

func (l *listener) Finish(*txnproto.Txn, txnproto.Outcome) { l.finished++ }

func (l *listener) Timer(arg uint64) { l.heard = append(l.heard, arg) }

func newListenerWorld(t *testing.T) *world {
	return newFaultyWorld(t, setup{seed: 1, protocol: &txnproto.Protocol{
		Name: "listener", DropReadOnly: true,
		New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return &listener{} },
	}})
}

// Only a Sequenced controller may be told to finish an attempt that it knows only from a batch.
func TestBatchOfInteractiveControllerDoesNotExpire(t *testing.T) {
	w := newListenerWorld(t)
	batch := &txnproto.Batch{Txns: []txnproto.BatchTxn{{ID: 7}}}
	w.cluster.serving[0].host.Host().Send(1, &txnproto.PeerMessage{Batch: batch})
	w.run(10 * testRPCTimeout)
	if to := w.cluster.serving[1].host.Controller().(*listener); len(to.heard) != 1 || to.finished != 0 {
		t.Errorf("the controller got %d messages and %d calls of Finish, want 1 and 0", len(to.heard), to.finished)
	}
}

// TestChannel: control messages arrive once and in order, or their receiver is told of a gap.
func TestChannel(t *testing.T) {
	w := newListenerWorld(t)
	link := &fault.LinkFault{From: everywhere, To: everywhere, Loss: 0.4, Duplicate: 0.4, Delay: testRPCTimeout}
	w.faults.AddLinkFault(link)
	to := w.cluster.serving[1].host.Controller().(*listener)
	to.resets = nil
	var want []uint64
	for i := range uint64(200) {
		w.cluster.serving[0].host.Host().Send(1, &txnproto.PeerMessage{Args: [6]uint64{i}})
		want = append(want, i)
		w.run(time.Millisecond)
	}
	w.run(200 * testRPCTimeout)
	if !slices.Equal(to.heard, want) || len(to.resets) > 0 {
		t.Fatalf("heard %v, resets %v", to.heard, to.resets)
	}
	w.script.depose(0)
	w.run(200 * testRPCTimeout)
	if !slices.Equal(to.resets, []txnproto.ShardID{0}) {
		t.Errorf("resets %v after one leader change of s1", to.resets)
	}
	w.faults.RemoveLinkFault(link)
	w.finish()
}

func TestTimerCancelledDuringPause(t *testing.T) {
	w := newListenerWorld(t)
	h := w.cluster.serving[0]
	first := h.host.Host().After(time.Millisecond, 1)
	h.host.Host().After(time.Millisecond, 2)
	w.faults.Pause(int(h.node.hw.ID))
	w.run(2 * time.Millisecond)
	if !h.host.Host().Cancel(first) || h.host.Host().Cancel(first) {
		t.Error("want a timer that expired during the pause cancelled exactly once")
	}
	w.faults.Resume(int(h.node.hw.ID))
	if heard := h.host.Controller().(*listener).heard; !slices.Equal(heard, []uint64{2}) {
		t.Errorf("timers %v fired, want only 2", heard)
	}
}
