package workloads

import (
	"sort"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// A ycsb transaction may do all its reads before its writes, as in the model of Agrawal, Carey
// and Livny (1987), whose transactions read what they write, and think in between.

const (
	writeThinkName = "write-think"
	rmwThinkName   = "rmw-think"
)

func (w *ycsb) setWrites(p txnproto.Params) error {
	w.byKey, w.last = p.Choice("order") == orderByKey, p.Choice("writes") == writesLast
	w.atomic = p.Choice("writes") == writesAtomic
	var err error
	if w.writeThink, err = parseTime(writeThinkName, p.String(writeThinkName)); err != nil {
		return err
	}
	if !w.last && !w.writeThink.IsZero() {
		return clashf([]string{writeThinkName, "writes"}, "%s is %s, but writes are interleaved with reads: want writes=%s", writeThinkName, w.writeThink, writesLast)
	}
	if w.rmwThink, err = parseTime(rmwThinkName, p.String(rmwThinkName)); err != nil {
		return err
	}
	if (w.last || w.atomic) && !w.rmwThink.IsZero() {
		const format = "%s is %s, but with writes=%s a read-modify-write has no read for update: want writes=%s"
		return clashf([]string{rmwThinkName, "writes"}, format, rmwThinkName, w.rmwThink, p.Choice("writes"), writesInTurn)
	}
	return nil
}

// order makes the steps from the operations.
func (p *ycsbProgram) order() {
	p.steps, p.reads = p.ops, -1
	w := p.gen.w
	if !w.byKey && !w.last {
		return
	}
	p.sorted = p.sorted[:0]
	if w.last {
		p.readsFirst()
	} else {
		p.sorted = append(p.sorted, p.ops...)
	}
	p.steps = p.sorted
	if w.byKey {
		reads := max(p.reads, 0)
		for _, ops := range [][]ycsbOp{p.steps[:reads], p.steps[reads:]} {
			sort.Slice(ops, func(i, j int) bool { return ops[i].key < ops[j].key }) // keys are distinct
		}
	}
}

// readsFirst appends the reads, and then the writes, to p.sorted.
func (p *ycsbProgram) readsFirst() {
	for _, op := range p.ops {
		if op.kind == txnproto.Modify {
			op.kind, op.value = txnproto.Read, 0
		}
		if !op.kind.Writes() {
			p.sorted = append(p.sorted, op)
		}
	}
	p.reads = len(p.sorted)
	for _, op := range p.ops {
		if op.kind == txnproto.Modify {
			op.kind = txnproto.Write
		}
		if op.kind.Writes() {
			p.sorted = append(p.sorted, op)
		}
	}
}

// thinkOfWrites fills in the pause before the writes, if one is due. Without reads there is
// nothing to think of.
func (p *ycsbProgram) thinkOfWrites(a *txnproto.Action) bool {
	think := p.gen.w.writeThink
	if p.thought || p.reads == 0 || think.IsZero() {
		return false
	}
	p.thought = true
	a.Think = think.At(rng.Hash(p.pacer.key, ^uint64(0)))
	return true
}
