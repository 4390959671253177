package host

import (
	"slices"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// flusher writes a validated branch's pages, one at a time, before its shard votes. This is the
// force policy of PageConfig.AtCommit.
type flusher struct {
	h           *Host
	flushes     []flush
	freeFlushes []int32
	lastOrder   uint64
	hStep       event.HandlerID
}

// flush is the page writes of one branch.
type flush struct {
	b     *branch
	txn   txnproto.TxnID // guards against a reused slot
	since event.Time
	next  int // index of the next write

	order   uint64   // validation order
	waiters []uint64 // later flushes that must not overtake this one
}

// active reports whether the branch is still flushing. It is not once another shard has voted no.
func (f *flush) active() bool {
	return f.b != nil && f.b.tx.ID == f.txn && f.b.state == branchPrepared
}

// needed reports whether b has pages to write before its shard votes.
func (fl *flusher) needed(b *branch) bool {
	return fl.h.node.Data != nil && fl.h.c.cfg.PagesAtCommit && !b.flushed && len(b.tx.Puts) > 0
}

// start begins to write b's pages.
func (fl *flusher) start(b *branch) {
	h := fl.h
	b.flushed = true
	fl.lastOrder++
	f := flush{b: b, order: fl.lastOrder, txn: b.tx.ID, since: h.Now().Add(h.node.SendDelay())}
	if co := b.coordination; co != nil {
		co.latency.onValidated(h)
	}
	i := freelist.Index(&fl.flushes, &fl.freeFlushes)
	fl.flushes[i] = f
	h.c.loop.At(f.since, fl.hStep, uint64(i))
}

// step writes the next page of flush i. After the last, the commit protocol continues.
func (fl *flusher) step(i uint64) {
	h, f := fl.h, &fl.flushes[i]
	b := f.b
	cancelled := h.stopped || !f.active()
	if !cancelled && f.next < len(b.tx.Puts) {
		k := b.tx.Puts[f.next].Key
		f.next++
		h.c.loop.At(h.node.WritePage(k, h.node.PageDraw(b.seed, uint64(f.next)), &b.pages), fl.hStep, i)
		return
	}
	if !cancelled {
		if o := fl.earlierWriter(f); o != nil {
			o.waiters = append(o.waiters, i)
			return
		}
	}
	for _, w := range f.waiters {
		h.c.loop.After(0, fl.hStep, w)
	}
	f.b = nil
	fl.freeFlushes = append(fl.freeFlushes, int32(i))
	if cancelled {
		return
	}
	h.c.flushTimes.record(b.tx.Client, f.since, h.Now())
	if co := b.coordination; co != nil {
		co.latency.bookUntil(h.Now(), wire.PartDataDisk)
	}
	h.validator.onAnswer(b, txnproto.Granted)
	h.effects.drain()
}

// earlierWriter returns an earlier flush that writes one of f's rows, or nil. Optimistic
// protocols let two validated transactions write the same row and rely on the log to keep their
// order, so the one with fewer pages to write must not vote first.
func (fl *flusher) earlierWriter(f *flush) *flush {
	shared := func(p txnproto.Put) bool { return f.b.tx.Put(p.Key) != nil }
	for i := range fl.flushes {
		if o := &fl.flushes[i]; o.order < f.order && o.active() && slices.ContainsFunc(o.b.tx.Puts, shared) {
			return o
		}
	}
	return nil
}
