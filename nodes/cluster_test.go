package nodes

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// TestScanService: a scan's service time goes by the rows there are, not by the
// width of its range, which may be all keys there can be.
func TestScanService(t *testing.T) {
	w := newWorld(t, setup{shards: 3, accounts: 60, noCPU: true})
	w.loop.RunUntil(event.Time(time.Millisecond))
	store := w.cluster.serving[1].machine.Store
	for k := range txnproto.Key(5) {
		store.Install(&txnproto.Put{Key: 100 + 3*k}, 0)
	}
	for _, c := range []struct {
		lo, hi txnproto.Key
		rows   int
	}{{0, 30, 10}, {0, 60, 20}, {0, 1 << 63, 25}, {0, ^txnproto.Key(0), 25}, {7, 8, 0}} {
		m := wire.Message{Kind: wire.MsgOp, Shard: 1, Op: txnproto.Op{Kind: txnproto.Scan, Key: c.lo, End: c.hi}}
		if got, want := w.cluster.costs.service(&m), time.Duration(c.rows)*w.cluster.cfg.CPURow; got != want {
			t.Errorf("scan of [%d, %d): %v, want %v", c.lo, c.hi, got, want)
		}
	}
}

// TestMessagesDoNotDependOnTheProtocol: the client's n-th request meets the same
// latencies under every protocol, as far as both send the same messages: when
// the first request takes an attempt more, all later attempts have other ids, and
// their messages are the same.
func TestMessagesDoNotDependOnTheProtocol(t *testing.T) {
	run := func(earlier int) []time.Duration {
		var lat []time.Duration
		p := &txnproto.Protocol{Name: "test", New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &refuseFirst{testLocks: newTestLocks(h, txnproto.Params{}).(*testLocks), left: earlier}
		}}
		s := setup{protocol: p}
		s.clients.Clients, s.clients.PerClient = 1, 200
		w := newWorld(t, s)
		w.seen.onRequest = func(r *client.RequestRecord) {
			net := r.Parts[wire.PartNetwork] + r.Parts[wire.PartCPUService] + r.Parts[wire.PartCommit]
			lat = append(lat, net)
		}
		w.clients.Start()
		w.loop.RunUntil(event.Time(5 * time.Second))
		w.finish()
		return lat
	}
	a, b := run(0), run(1)
	if len(a) != 200 || len(b) != 200 {
		t.Fatalf("%d and %d requests", len(a), len(b))
	}
	same := 0
	for i := range a {
		if a[i] == b[i] {
			same++
		}
	}
	if same < 199 { // one was refused at first
		t.Errorf("%d of %d requests have the same latency, though all attempts have other ids", same, len(a))
	}
}

// refuseFirst refuses the first few operations, on the first shard.
type refuseFirst struct {
	*testLocks
	left int
}

func (c *refuseFirst) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if c.left > 0 && c.h.Shard() == 0 {
		c.left--
		return txnproto.Abort(txnproto.NoWait)
	}
	return c.testLocks.Access(tx, op)
}

// forgetful lets the first transaction that comes wait for ever, and aborts all others.
type forgetful struct{ first txnproto.TxnID }

func (c *forgetful) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	if c.first == 0 {
		c.first = tx.ID
		return txnproto.Waiting
	}
	return txnproto.Abort(txnproto.NoWait)
}

func (c *forgetful) Prepare(*txnproto.Txn) txnproto.Answer { return txnproto.Granted }

func (c *forgetful) Finish(*txnproto.Txn, txnproto.Outcome) {}

// TestWhoWaits: who has waited for so long is named, and nobody who came later.
func TestWhoWaits(t *testing.T) {
	w := newWorld(t, setup{shards: 1, protocol: &txnproto.Protocol{
		Name: "test-forgetful", New: func(txnproto.Host, txnproto.Params) txnproto.Controller { return &forgetful{} },
	}})
	w.clients.Start()
	w.loop.RunUntil(event.Time(time.Second))
	for ago, want := range map[time.Duration]string{0: "T1 waits for key ", 900 * time.Millisecond: "T1 waits for key ", time.Second: ""} {
		if got := w.cluster.WhoWaits(w.loop.Now().Add(-ago)); !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("for %v: %q, want %q", ago, got, want)
		}
	}
}

// queue grants the first access, and blocks each later one behind its predecessor. It never ends a wait.
type queue struct {
	forgetful
	host txnproto.Host
	last txnproto.TxnID
}

func (c *queue) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	if c.first == 0 || c.first == tx.ID {
		c.first, c.last = tx.ID, max(c.last, tx.ID)
		return txnproto.Granted
	}
	c.host.Blocked(tx, 7, []txnproto.TxnID{c.last})
	c.last = tx.ID
	return txnproto.Waiting
}

func TestWhoWaitsNamesBlockers(t *testing.T) {
	w := newWorld(t, setup{shards: 1, protocol: &txnproto.Protocol{
		Name: "test-queue", New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return &queue{host: h} },
	}})
	w.clients.Start()
	w.loop.RunUntil(event.Time(time.Second))
	const orphan = "T2 waits for key 7 on s1 (blocked by T1, which has already ended)"
	if got := w.cluster.WhoWaits(w.loop.Now()); !strings.HasPrefix(got, orphan+", ") || !strings.Contains(got, "T3 waits for key 7 on s1 (blocked by T2)") {
		t.Errorf("got %q", got)
	}
	if got := WhoWaitsForEnded(w.cluster, w.loop.Now()); got != orphan {
		t.Errorf("got %q, want %q", got, orphan)
	}
}

// keeper resolves a while later who has ended.
type keeper struct {
	forgetful
	h    txnproto.Host
	last *txnproto.Txn
}

func (c *keeper) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	c.last = tx
	c.h.After(800*time.Microsecond, 0) // before the next attempt comes
}

func (c *keeper) Timer(uint64) { c.h.Resolve(c.last, txnproto.Granted) }

// TestWhoHasEndedCannotBeResolved: the panic names the rule that was broken.
func TestWhoHasEndedCannotBeResolved(t *testing.T) {
	retry := client.Retry{Policy: client.RetryFixed, Base: 5 * time.Millisecond, Max: 5 * time.Millisecond}
	w := newWorld(t, setup{shards: 1, clients: client.Config{Clients: 2, Retry: retry}, protocol: &txnproto.Protocol{
		Name: "test-keeper", New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return &keeper{h: h} },
	}})
	defer func() {
		r := fmt.Sprint(recover())
		if !strings.Contains(r, "Resolve called for a finished transaction") {
			t.Errorf("%s", r)
		}
	}()
	w.clients.Start()
	w.loop.RunUntil(event.Time(time.Second))
}

// TestReplicasUseAllNodes: with as many nodes as replicas each has one, and no node leads
// more shards than it must.
func TestReplicasUseAllNodes(t *testing.T) {
	for _, c := range []struct{ shards, replicas, nodes, leads, holds int }{
		{3, 3, 3, 1, 3}, {3, 3, 9, 1, 1}, {3, 3, 4, 1, 3}, {6, 3, 3, 2, 6}, {5, 3, 8, 1, 2}, {1, 1, 1, 1, 1},
	} {
		leads, holds := make([]int, c.nodes), make([]int, c.nodes)
		for s := range c.shards {
			leads[ReplicaNode(s, 0, c.shards, c.nodes)]++
			for j := range c.replicas {
				holds[ReplicaNode(s, j, c.shards, c.nodes)]++
			}
		}
		if slices.Max(leads) != c.leads || slices.Max(holds) > c.holds {
			t.Errorf("%+v: shards led %v, replicas %v", c, leads, holds)
		}
	}
}
