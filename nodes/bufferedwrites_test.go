package nodes

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// TestBufferedWritesOpenOneBranch delivers messages about T7 to a shard in orders that a faulty
// network can produce. T7 has not accessed the shard, and writes key 0 there.
func TestBufferedWritesOpenOneBranch(t *testing.T) {
	type step func(h *leadership, m *wire.Message)
	write := txnproto.Op{Kind: txnproto.Write, Value: 100}
	commit := func(h *leadership, m *wire.Message) {
		m.Kind, m.Ops = wire.MsgCommit, append(m.Ops, write)
		m.Participants = append(m.Participants, wire.Participant{Slot: -1, Wrote: true})
	}
	commitAfterRead := func(h *leadership, m *wire.Message) { commit(h, m); m.Slot = 0 }
	status := func(_ *leadership, m *wire.Message) { m.Kind = wire.MsgStatus }
	prepare := func(h *leadership, m *wire.Message) {
		m.Kind, m.OpenTerm, m.Ops = wire.MsgPrepare, uint32(h.term), append(m.Ops, write)
	}
	prepareOtherTerm := func(h *leadership, m *wire.Message) { prepare(h, m); m.OpenTerm++ }
	prepareAfterRead := func(h *leadership, m *wire.Message) { prepare(h, m); m.OpenTerm = 0 }
	abort := func(_ *leadership, m *wire.Message) { m.Kind, m.Outcome = wire.MsgDecide, txnproto.Aborted }

	for _, c := range []struct {
		name               string
		blocks             bool // the controller blocks the write
		steps              []step
		accesses, prepares int
	}{
		{"a commit", false, []step{commit}, 1, 1},
		{"a status query overtakes the commit", false, []step{status, commit}, 0, 0},
		{"a status query finds the write blocked", true, []step{commit, status}, 1, 0},
		{"an earlier leader had the coordinator's branch", false, []step{commitAfterRead}, 0, 0},
		{"a prepare, repeated after the branch has ended", false, []step{prepare, abort, prepare}, 1, 1},
		{"a prepare, repeated while the write is blocked", true, []step{prepare, prepare, abort}, 1, 0},
		{"the abort overtakes the prepare", false, []step{abort, prepare}, 0, 0},
		{"the prepare was first sent to another leader", false, []step{prepareOtherTerm}, 0, 0},
		{"an earlier leader had the participant's branch", false, []step{prepareAfterRead}, 0, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			ctl := &callCounter{blocks: c.blocks}
			w := newWorld(t, setup{seed: 1, shards: 2, scripted: true, clients: client.Config{BufferWrites: true}, protocol: &txnproto.Protocol{
				Name: "counter", New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return ctl },
			}})
			wait := func() { w.loop.RunUntil(w.loop.Now().Add(10 * time.Millisecond)) }
			wait()
			h := w.cluster.serving[0]
			for _, fill := range c.steps {
				m := w.cluster.pool.New(0)
				m.Tx.ID, m.Node, m.From, m.Slot = 7, h.node.hw.ID, 1, -1
				fill(h, m)
				h.node.receive(m)
				wait()
			}
			if ctl.accesses != c.accesses || ctl.prepares != c.prepares || ctl.finishes != c.accesses {
				t.Errorf("the controller saw %d writes, %d prepares and %d ends: want %d, %d and %[4]d",
					ctl.accesses, ctl.prepares, ctl.finishes, c.accesses, c.prepares)
			}
			if !h.host.Idle() || w.cluster.pool.Live() != 0 {
				t.Errorf("%s, and %d messages are left", w.cluster.Unrest(), w.cluster.pool.Live())
			}
		})
	}
}

// callCounter is a controller that counts its calls.
type callCounter struct {
	blocks                       bool
	accesses, prepares, finishes int
}

func (c *callCounter) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer {
	if c.accesses++; c.blocks {
		return txnproto.Waiting
	}
	return txnproto.Granted
}

func (c *callCounter) Prepare(*txnproto.Txn) txnproto.Answer {
	c.prepares++
	return txnproto.Granted
}

func (c *callCounter) Finish(*txnproto.Txn, txnproto.Outcome) { c.finishes++ }
