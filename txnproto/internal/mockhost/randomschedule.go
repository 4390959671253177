package mockhost

import (
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Freedoms say what the engine may do to a protocol.
type Freedoms struct {
	Steps                                        StepKinds
	Scans, Buffering, Pipelining, ReadOnly, Skew bool
	// SQL allows savepoints, and operations whose failure the program handles. WaitClauses adds NOWAIT and timeouts.
	SQL, WaitClauses bool
}

// Shape is the kind of programs of a random run.
type Shape int

// The shapes.
const (
	Small    Shape = iota // a few transactions on a few keys; rarely, a stalled one among many or a deep queue
	Single                // one transaction
	Disjoint              // transactions without a key in common, at times beside some that conflict
	Long                  // dozens of transactions, some of them long
	// HotRows finds faults that are rare, or need a controller that has run for long. Thousands of transactions update one
	// row on each shard, so that most reads that go unprotected cause a lost update.
	HotRows
	Ordered // a few transactions on one shard, which access keys in their order
)

// One in so many small runs has a stalled transaction among many, and another has a deep queue.
const largeEvery = 100

// hotRowTxns is the number of transactions of the shape HotRows.
const hotRowTxns = 6000

// DrawSchedule returns the programs of a random run, and the odds for RunAtRandom.
func DrawSchedule(r *rng.Stream, f Freedoms, shape Shape) (Schedule, *Odds) {
	d := drawing{Stream: r, f: f}
	d.Shards = pick(r, 1, 2, 2, 2, 2, 3)
	d.Buffered, d.ReadOnly, d.Skewed = f.Buffering && d.oneIn(3), f.ReadOnly && d.oneIn(2), f.Skew && shape == Long && d.oneIn(3)
	d.Pipelined = f.Pipelining && d.Shards > 1 && d.oneIn(4)
	txns := 3 + d.below(4)
	d.keys, d.ops = pick(r, 1, 2, 2, 2, 2, 2, 3, 3, 4), 2+d.below(2)
	o := drawOdds(r, f.Steps, 2+d.below(txns))
	d.drawKinds(shape != Small)
	switch rare := d.below(largeEvery); {
	case shape == Single:
		txns, d.ops = 1, 6
		o.kinds[StepAbort], o.kinds[StepAbandon] = 0, 0
	case shape == Disjoint:
		return d.disjoint(), o
	case shape == Ordered:
		return d.ordered(txns), o
	case shape == HotRows:
		return d.hotRows(), newOdds(r, 9, StepOp, StepRetry, StepCommit, StepFinish, StepDeliver)
	case shape == Long:
		txns, d.first, d.keys, d.ops = 60, 0, pick(r, 2, 4, 6, 12), pick(r, 2, 3, 5, 9)
		o.open = 3 + d.below(6)
	case rare == 0:
		txns, d.keys = 30+d.below(70), min(d.keys, 2)
		o.open, o.stall = 2, 1+d.below(2)
	case rare == 1:
		txns, d.keys, d.ops = 45, 1, 1
		o.open, o.kinds[StepOp] = txns, 1<<20
	}
	for txn := 1; txn <= txns; txn++ {
		d.addProgram(txn)
	}
	return d.Schedule, o
}

func pick[T any](r *rng.Stream, among ...T) T { return among[r.Uint64n(uint64(len(among)))] }

// A drawing is a schedule whose programs are being drawn.
type drawing struct {
	Schedule
	*rng.Stream
	f           Freedoms
	kinds       []txnproto.OpKind
	first, keys int // the range of the keys
	ops         int // the most in a program
	inSQL       bool
}

func (d *drawing) below(n int) int  { return int(d.Uint64n(uint64(n))) }
func (d *drawing) oneIn(n int) bool { return d.below(n) == 0 }

// drawKinds mostly keeps to reads and writes, which conflict most often, unless the programs are to be varied.
func (d *drawing) drawKinds(varied bool) {
	d.kinds = rowOps[:2+d.below(2)]
	if d.oneIn(3) || varied && d.oneIn(2) {
		d.kinds, d.first = rowOps, d.below(minKeys-d.keys+1)
		if d.f.Scans {
			d.kinds = append(slices.Clip(d.kinds), txnproto.Scan, txnproto.Scan)
		}
		d.inSQL = d.f.SQL && !d.Buffered && d.oneIn(3)
	}
}

func (d *drawing) addProgram(txn int) {
	for i := range 1 + max(d.below(d.ops), d.below(d.ops)) {
		op := txnproto.Op{Kind: pick(d.Stream, d.kinds...), Key: txnproto.Key(d.first + d.below(d.keys))}
		switch {
		case op.Kind == txnproto.Scan:
			op.End = min(op.Key+1+txnproto.Key(d.below(3)), txnproto.Key(max(minKeys, d.keys)))
		case !d.inSQL:
		case i > 0 && d.oneIn(3):
			op = txnproto.Op{Kind: txnproto.RollbackTo, Value: txnproto.Value(1 + d.below(i))}
		default:
			op.Try = d.oneIn(2)
			if d.f.WaitClauses && d.oneIn(3) {
				op.Wait = txnproto.WaitNot
			} else if d.f.WaitClauses && d.oneIn(2) {
				op.Timeout = LockTimeout
			}
		}
		d.Steps = append(d.Steps, Step{Txn: txn, Op: op})
	}
}

func (d *drawing) disjoint() Schedule {
	const txns = 6
	first := txnproto.Key(0)
	if d.oneIn(2) {
		for txn := 1; txn <= txns/2; txn++ {
			d.Steps = append(d.Steps, Step{Txn: txn, Op: txnproto.Op{Kind: pick(d.Stream, rowOps[:3]...), Key: first}})
		}
		first++
	}
	for k := first; k < drawnKeys; k++ {
		if isAbsent(k) || k >= minKeys && d.oneIn(2) {
			continue
		}
		txn := 1 + d.below(txns)
		for range 1 + d.below(2) {
			d.Steps = append(d.Steps, Step{Txn: txn, Op: txnproto.Op{Kind: pick(d.Stream, rowOps[:4]...), Key: k}})
		}
	}
	return d.renumbered()
}

func (d *drawing) ordered(txns int) Schedule {
	s := Schedule{Shards: 1}
	for txn := 1; txn <= txns; txn++ {
		for k := txnproto.Key(d.below(3)); k < 3; k += txnproto.Key(1 + d.below(2)) {
			step := Step{Txn: txn, Op: txnproto.Op{Kind: pick(d.Stream, orderedOps...), Key: k}}
			s.Steps = append(s.Steps, step)
			if step.Op.Kind == txnproto.ReadForUpdate {
				step.Op.Kind = txnproto.Write
				s.Steps = append(s.Steps, step)
			} else if d.oneIn(2) {
				s.Steps = append(s.Steps, step)
			}
		}
	}
	return s
}

func (d *drawing) hotRows() Schedule {
	s := Schedule{Shards: 3}
	for txn := 1; txn <= hotRowTxns; txn++ {
		k := txnproto.Key(d.below(s.Shards))
		for _, kind := range pick(d.Stream, rowOps[:2], rowOps[2:3]) {
			s.Steps = append(s.Steps, Step{Txn: txn, Op: txnproto.Op{Kind: kind, Key: k}})
		}
	}
	return s
}
