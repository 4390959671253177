package nodes

import (
	"fmt"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// purchases is a workload whose requests are several transactions, conducted by the program:
//
//	claim   insert the receipt of the purchase. Where there is one it is refused, and
//	        the request ends with that
//	pay     the amount goes from one account to another, in two statements
//	count   one statement without a transaction: one more purchase
//
// Two requests in a row are about the same receipt, as when an answer was lost.
type purchases struct {
	bank
	refused, paid int
	levels        map[txnproto.Level]int
}

const purchaseReceipts txnproto.Key = 1 << 20

func (w *purchases) Generator(seed rng.Seed, name string, c txnproto.ClientID) txnproto.Generator {
	return &purchaseGen{w: w, client: c, s: seed.Stream(name)}
}

// Check holds the money together, and each receipt with its payment.
func (w *purchases) Check(v txnproto.View) error {
	receipts := 0
	v.Inserted(func(txnproto.Row) { receipts++ })
	if count := v.Get(txnproto.Key(w.accounts - 1)).Value; count != 1000+txnproto.Value(w.paid) || receipts < w.paid {
		return fmt.Errorf("%d payments, %d receipts, %d counted", w.paid, receipts, count-1000)
	}
	var sum txnproto.Value
	for k := range w.accounts - 1 {
		sum += v.Get(txnproto.Key(k)).Value
	}
	if want := txnproto.Value(1000 * (w.accounts - 1)); sum != want {
		return fmt.Errorf("the balances sum to %d, want %d", sum, want)
	}
	return nil
}

type purchaseGen struct {
	w      *purchases
	client txnproto.ClientID
	s      *rng.Stream
	n      int
}

func (g *purchaseGen) Next(txnproto.Program) txnproto.Program {
	p := &purchase{w: g.w, receipt: purchaseReceipts + txnproto.Key(int(g.client)<<12+g.n/2)}
	g.n++
	n := g.w.accounts - 1
	p.from = txnproto.Key(g.s.Uint64n(n))
	p.to = txnproto.Key((uint64(p.from) + 1 + g.s.Uint64n(n-1)) % n)
	return p
}

type purchase struct {
	w                 *purchases
	receipt, from, to txnproto.Key
	part, step        int
	refused           bool
}

func (p *purchase) Class() txnproto.ClassID { return 0 }
func (p *purchase) Start(int, bool)         { p.step = 0 }

func (p *purchase) Level() txnproto.Level {
	return []txnproto.Level{txnproto.ReadCommitted, txnproto.Serializable, txnproto.DefaultLevel}[p.part]
}

func (p *purchase) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	p.step++
	switch p.part*10 + p.step {
	case 1:
		a.Op = txnproto.Op{Kind: txnproto.Insert, Key: p.receipt, Value: 1, Try: true}
	case 2:
		p.refused = last.Refused != txnproto.NoReason
		if p.refused && (last.Refused != txnproto.Constraint || !last.Row.Exists) {
			panic(fmt.Sprintf("a receipt is refused: %+v", last))
		}
		return txnproto.StepCommit
	case 11:
		a.Op = txnproto.Op{Kind: txnproto.Modify, Key: p.from, Value: -10}
	case 12:
		return txnproto.StepTalk
	case 13:
		a.Op = txnproto.Op{Kind: txnproto.Modify, Key: p.to, Value: 10}
	case 21:
		a.Op = txnproto.Op{Kind: txnproto.Modify, Key: txnproto.Key(p.w.accounts - 1), Value: 1}
	default:
		return txnproto.StepCommit
	}
	return txnproto.StepOp
}

func (p *purchase) Ended(e txnproto.End) txnproto.After {
	switch {
	case e.Reason != txnproto.NoReason:
		return txnproto.AfterRetry
	case p.refused:
		p.w.refused++
		return txnproto.AfterEnd
	}
	p.w.levels[p.Level()]++
	if p.part == 2 {
		p.w.paid++
		return txnproto.AfterEnd
	}
	p.part++
	return txnproto.AfterAnother
}

// TestConductor runs requests of several transactions, whose programs decide what comes next
// and hear of what is refused, at clients, at nodes, and where transactions run at their shards.
func TestConductor(t *testing.T) {
	for i, protocol := range []*txnproto.Protocol{nil, nil, txnproto.MustProtocol("calvin")} {
		atNodes := i > 0
		w := &purchases{bank: bank{accounts: 12}, levels: map[txnproto.Level]int{}}
		seen := newWorld(t, setup{seed: 5, workload: w, protocol: protocol, clients: client.Config{Clients: 12, AtNodes: atNodes, PerClient: 100}})
		attempts := map[txnproto.RequestID]int{}
		seen.seen.onAttempt = func(a *client.AttemptRecord) { attempts[a.Request]++ }
		longest := 0
		seen.seen.onRequest = func(r *client.RequestRecord) {
			longest = max(longest, r.Attempts)
			if others := attempts[r.Request] - r.Attempts; others < 0 || others > 2 {
				t.Errorf("request %d: %d attempts in all, %d of them of its last transaction", r.Request, attempts[r.Request], r.Attempts)
			}
		}
		seen.seen.several = true
		seen.clients.Start()
		seen.loop.RunUntil(seen.loop.Now().Add(20 * time.Second))
		seen.finish()
		if err := w.Check(seen.cluster.View()); err != nil {
			t.Errorf("at nodes %v: %v", atNodes, err)
		}
		if w.refused != 600 || w.paid != 600 || w.levels[txnproto.ReadCommitted] != 600 || w.levels[txnproto.Serializable] != 600 {
			t.Errorf("at nodes %v: %d refused, %d paid, levels %v, want 600 of each", atNodes, w.refused, w.paid, w.levels)
		}
		if longest < 2 && protocol == nil {
			t.Error("no transaction was tried twice: the test has no contention")
		}
	}
}
