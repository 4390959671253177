package nodes

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// readPages reads the pages of all operations in m in parallel, and returns when they are in memory.
func (n *Node) readPages(m *wire.Message) event.Time {
	done := n.c.loop.Now()
	account := &n.hw.Work.WastedPages
	if n.c.followerReads.handles(m) {
		account = &n.hw.Work.UsefulPages
	} else if h := n.hostOf(m.Shard); h != nil {
		account = h.PageAccount(m)
	}
	draw := n.hw.PageDraw(0, m.Key)
	if !m.Several {
		return max(done, n.readPage(account, m.Shard, &m.Op, draw))
	}
	for i := range m.Ops {
		done = max(done, n.readPage(account, m.Shard, &m.Ops[i], rng.Hash(draw, uint64(i))))
	}
	return done
}

// readPage returns when the pages that op reads are in memory, or 0 if it need not wait.
func (n *Node) readPage(account *time.Duration, s txnproto.ShardID, op *txnproto.Op, draw uint64) event.Time {
	// A duplicate check needs only the index, and a recheck finds the page that its statement has just read.
	checksDuplicate := op.Kind == txnproto.Insert || op.SQL.Has(txnproto.AwaitWriter|txnproto.MustBeVisible)
	if !op.Kind.Reads() || checksDuplicate || op.OnlyLocks() || op.SQL.Has(txnproto.Recheck) {
		return 0
	}
	scanBytes := 0
	if op.Kind == txnproto.Scan || op.Kind == txnproto.Reconnoitre {
		scanBytes = int(n.c.costs.scanned(s, op)) * n.c.costs.valueBytes
	}
	return n.hw.ReadPages(op.Key, scanBytes, draw, account)
}
