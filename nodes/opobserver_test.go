package nodes

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/engine/client"
	_ "interleave/txnproto/protocols"
	"interleave/workloads"
)

// latching wraps no-wait locking in a shard-wide latch. Access takes it for an operation that will
// be performed, and only Performed releases it, so a missed or repeated call shows.
type latching struct {
	txnproto.Controller
	t         *testing.T
	host      txnproto.Host
	holder    *txnproto.Txn
	performed *[txnproto.NumOpKinds]int
}

func (c *latching) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if c.holder != nil {
		c.t.Fatalf("the granted operation of %v was not reported", c.holder.ID)
	}
	v := c.Controller.Access(tx, op)
	if v.IsGranted() && (op.Kind != txnproto.Insert || !c.visible(tx, op.Key).Exists) {
		c.holder = tx
	}
	return v
}

// visible is the row of k that tx sees.
func (c *latching) visible(tx *txnproto.Txn, k txnproto.Key) txnproto.Row {
	if p := tx.Put(k); p != nil {
		return txnproto.Row{Key: k, Value: p.Value, Exists: !p.Deleted, Own: true}
	}
	return c.host.Store().Get(k)
}

func (c *latching) Performed(tx *txnproto.Txn, op *txnproto.Op, rows []txnproto.Row) {
	ok := c.holder == tx
	c.holder = nil
	c.performed[op.Kind]++
	switch p := tx.Put(op.Key); op.Kind {
	case txnproto.Write:
		ok = ok && len(rows) == 0 && p.Value == op.Value
	case txnproto.Delete:
		ok = ok && len(rows) == 0 && p.Deleted
	case txnproto.Insert:
		ok = ok && len(rows) == 1 && !rows[0].Exists && p.Value == op.Value
	case txnproto.Modify:
		ok = ok && len(rows) == 1 && p.Value == rows[0].Value+op.Value
	case txnproto.Scan:
		ok = ok && !slices.ContainsFunc(rows, func(r txnproto.Row) bool { return r.Key < op.Key || r.Key >= op.End || r != c.visible(tx, r.Key) })
		if k, found := c.host.Store().NextKey(op.Key); found && k < op.End {
			ok = ok && slices.ContainsFunc(rows, func(r txnproto.Row) bool { return r.Key == k })
		}
	default:
		ok = ok && slices.Equal(rows, []txnproto.Row{c.visible(tx, op.Key)})
	}
	if !ok {
		c.t.Fatalf("%v performed %+v, read %+v and has written %+v", tx.ID, op, rows, tx.Puts)
	}
}

func (c *latching) RollbackTo(tx *txnproto.Txn, save int) {
	c.Controller.(txnproto.Savepointer).RollbackTo(tx, save)
}

// runContended runs contended YCSB with every kind of operation.
func runContended(t *testing.T, p *txnproto.Protocol) {
	t.Helper()
	const clients = 8
	workload, err := workloads.New("ycsb", map[string]string{
		"keys": "100", "ops": "4", "undo": "0.1", "rollback": "0.1", "scan-length-max": "3",
		"classes": "mixed:2:read=0.3,update=0.2,rmw=0.25,insert=0.1,delete=0.05,scan=0.1; reader:1:read=1",
	}, clients)
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, setup{protocol: p, workload: workload, clients: client.Config{Clients: clients}})
	w.clients.Start()
	w.loop.RunUntil(event.Time(60 * time.Millisecond))
}

// Every host reports each granted operation once, with its write and its rows.
func TestOpObserver(t *testing.T) {
	for host, run := range map[string]func(*txnproto.Protocol){ // order: independent cases
		"cluster": func(p *txnproto.Protocol) { runContended(t, p) },
		"controltest": func(p *txnproto.Protocol) {
			config := controltest.Config{Protocol: p, Shards: 2, Keys: 20, Present: []txnproto.Key{0, 2, 3, 5, 8, 13}}
			if _, err := conformance.RunLoad(conformance.Load{Config: config, Clients: 2, Requests: 30, Ops: 4}); err != nil {
				t.Fatal(err)
			}
		},
	} {
		var performed [txnproto.NumOpKinds]int
		inner := txnproto.MustProtocol("2pl-nowait")
		p := *inner
		p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
			return &latching{Controller: inner.New(h, params), t: t, host: h, performed: &performed}
		}
		run(&p)
		for _, kind := range []txnproto.OpKind{txnproto.Read, txnproto.Write, txnproto.Insert, txnproto.Delete, txnproto.Scan} {
			if performed[kind] == 0 {
				t.Errorf("%s: no %v was reported", host, kind)
			}
		}
	}
}
