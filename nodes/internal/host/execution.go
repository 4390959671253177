package host

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/programs"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// execution implements commit.Execution. It advances by a MsgRows that the host schedules for
// itself, which collects the latency and becomes the reply. Between steps the branch holds that
// message, as it does a blocked operation.
type execution struct {
	r    *runner
	slot int32
	in   *commit.Input
	task commit.Task
	b    *branch
	m    *wire.Message
	next step

	// orderWait is the part of the lock wait in m that the transaction spent waiting for its place in the order. Unlike
	// the waits of a branch, it is not reported when it ends.
	orderWait time.Duration
	set       *commit.ReadSet // of the latest Read; nil before the first

	claims    []txnproto.Claim // being read
	scanned   int              // rows in their ranges
	result    commit.Result
	revisited []txnproto.Key // see wire.Ran
	flushed   int            // of result.Puts, those that need no forced page write any more
}

// step is what an execution does when its message is next served.
type step uint8

const (
	stepStart step = iota
	stepReadPages
	stepReadRows
	stepFetched
	stepCompute
	stepRan
)

func (x *execution) stepAfter(d time.Duration, next step) {
	x.next, x.m.Epoch = next, x.r.h.node.Epoch
	x.r.h.lead.Redeliver(d, x.m)
}

func (x *execution) step() {
	h, m := x.r.h, x.m
	if x.next == stepStart {
		x.b = h.branches.open(&m.Tx)
		x.b.seed = m.Key
	}
	x.b.cpu += m.Bill()
	switch x.next {
	case stepStart:
		if x.afterFailover() || x.in.Recovered {
			m.Parts = x.in.Latency
			m.Parts[wire.PartReplication] += h.Now().Sub(x.in.Since)
		}
		x.idle().Started(x)
	case stepReadPages:
		if d := x.readPages().Sub(h.Now()); d > 0 {
			m.Parts[wire.PartDataDisk] += d
			h.c.Recorder.Describe(event.KindDataDisk)
			x.stepAfter(d, stepReadRows)
			break
		}
		fallthrough
	case stepReadRows:
		x.next = stepFetched
		h.lead.Serve(m, x.readService())
	case stepFetched:
		x.set.Latency, x.set.FetchedAt = m.Parts, h.Now()
		x.idle().Fetched()
	case stepCompute:
		x.next, x.flushed = stepRan, 0
		h.lead.Serve(m, x.runService())
	case stepRan:
		if !x.flushNext() {
			x.idle().Ran(x.result)
		}
	default:
		panic("nodes: unknown step of an execution")
	}
}

// idle ends a step, and returns the task that decides on the next.
func (x *execution) idle() commit.Task {
	x.b.msg, x.b.waitSince = x.m, x.r.h.Now()
	return x.task
}

// busy begins a step, and returns the message.
func (x *execution) busy() *wire.Message {
	if x.b == nil || x.b.msg == nil || x.b.state == branchWaitingOp {
		panic("nodes: an executor uses an Execution that has ended, or whose step is in progress")
	}
	x.b.msg = nil
	return x.m
}

func (x *execution) afterFailover() bool { return x.r.h.since > x.in.Since }

// isLocal reports whether this shard holds row k.
func (x *execution) isLocal(k txnproto.Key) bool {
	h := x.r.h
	return h.c.cfg.Placement.ShardOf(k) == storage.Shard(h.machine.Store)
}

// Lock implements commit.Execution.
func (x *execution) Lock(claims []txnproto.Claim) {
	h, m := x.r.h, x.busy()
	m.Op = txnproto.Op{Kind: txnproto.Begin, Key: claims[0].Key}
	x.b.waitKey = m.Op.Key
	if v := h.interactive.count(h.ctl.Access(&x.b.tx, &m.Op)); v.IsWaiting() {
		h.interactive.block(x.b, m)
	} else {
		x.onLocked(v)
	}
}

// onLocked passes the controller's final answer to the task.
func (x *execution) onLocked(v txnproto.Answer) { x.idle().Locked(v.IsGranted()) }

// Read implements commit.Execution.
func (x *execution) Read(claims []txnproto.Claim, set *commit.ReadSet) {
	h, m := x.r.h, x.busy()
	x.b.state, x.b.local = branchPrepared, true // it can no longer be killed, and is never in doubt
	if x.set != nil && h.executor == nil {
		// A replica reads again after it has waited for the resolution of a deadlock to change the order.
		waited := h.Now().Sub(x.b.waitSince)
		m.Parts[wire.PartLockWait] += waited
		x.orderWait += waited
	}
	x.set = set
	set.ReadAt, set.LockWait, set.AfterFailover = h.Now(), m.Parts[wire.PartLockWait]-x.orderWait, x.afterFailover()
	set.Rows, x.claims, x.scanned = make([]txnproto.Row, 0, len(claims)), claims, 0
	for i := range claims {
		switch c := &claims[i]; {
		case c.Ranged():
			rows, purged := storage.ScanOp(h.machine.Store, &txnproto.Op{Key: c.Key, End: c.End, SQL: c.SQL}, set.Rows)
			x.scanned += len(rows) - len(set.Rows)
			set.Rows, set.Purged = rows, append(set.Purged, purged...)
			h.c.Purges.Omitted = h.c.Purges.Omitted || purged != nil
		case !c.InRange:
			set.Rows = append(set.Rows, h.machine.Store.Get(c.Key))
		}
	}
	h.cpu.chargeController(x.b)
	departs := h.node.BookSendDelay(&m.Parts, h.Now())
	x.stepAfter(bookTurn(&m.Parts, departs, x.b.tx.Turn).Sub(h.Now()), stepReadPages)
}

// readPages returns when the pages of all claimed rows are in memory. The rows of a range share pages.
func (x *execution) readPages() event.Time {
	h := x.r.h
	done := h.Now()
	for i := 0; i < len(x.claims) && h.node.Data != nil; i++ {
		if c := &x.claims[i]; !c.InRange {
			done = max(done, h.node.ReadPages(c.Key, int(c.Rows)*h.c.cfg.RowBytes, h.node.PageDraw(x.b.seed, uint64(i)), &x.b.pages))
		}
	}
	return done
}

// flushNext starts the next forced write of a local page, and reports whether there was one.
func (x *execution) flushNext() bool {
	h := x.r.h
	for h.c.cfg.PagesAtCommit && h.node.Data != nil && x.flushed < len(x.result.Puts) {
		k := x.result.Puts[x.flushed].Key
		if x.flushed++; x.isLocal(k) {
			d := h.node.WritePage(k, h.node.PageDraw(^x.b.seed, uint64(x.flushed)), &x.b.pages).Sub(h.Now())
			x.m.Parts[wire.PartDataDisk] += d
			h.c.Recorder.Describe(event.KindDataDisk)
			x.stepAfter(d, stepRan)
			return true
		}
	}
	return false
}

// readService returns the CPU time of reading the claimed rows.
func (x *execution) readService() time.Duration {
	c := x.r.h.c
	d, op := c.cfg.CPURow*time.Duration(x.scanned), c.cfg.CPUOp(&x.in.Tx)
	x.r.h.node.Work.ScanCPU += d
	for i := range x.claims {
		if !x.claims[i].InRange {
			d += op.At(rng.Hash(x.m.Key, uint64(i)))
		}
	}
	return d
}

// Send implements commit.Execution.
func (x *execution) Send(out commit.Message) {
	out.Tx = x.in.Tx
	h := x.r.h
	if m := h.env.pack(&out); out.To == commit.Client {
		m.Parts = x.m.Parts
		h.router.toClient(m)
	} else {
		h.lead.ToShard(m)
	}
}

// Run implements commit.Execution.
func (x *execution) Run(sets []*commit.ReadSet) {
	c, m := x.r.h.c, x.busy()
	x.bookRowWait(sets)
	var ran wire.Ran
	if p := x.in.Procedure; p != nil && p.Ops != nil {
		ran = programs.RunPiece(p.Ops, sets[0], x.isLocal)
		c.Copies.onPiece(x.in, x.r.h.shard, sets[0])
	} else {
		ran = c.Programs.Run(c.clients, &x.in.Tx, sets)
	}
	x.result = commit.Result{Outcome: ran.Outcome, Reason: ran.Reason, Wrote: int32(len(ran.Puts)), Puts: ran.Puts}
	x.revisited = ran.Revisited
	if ran.Pause > 0 {
		m.Parts[wire.PartThink] += ran.Pause
		c.PausedUntil = max(c.PausedUntil, x.r.h.Now().Add(ran.Pause))
		c.Recorder.Describe(event.KindThinkTime)
		x.stepAfter(ran.Pause, stepCompute)
		return
	}
	x.next = stepCompute
	x.step()
}

// bookRowWait accounts for the wait for other shards' rows. The shards work in parallel, so the transaction's latency
// so far is that of the shard whose rows have arrived last, plus that of their message.
func (x *execution) bookRowWait(sets []*commit.ReadSet) {
	now := x.r.h.Now()
	if now == x.b.waitSince {
		return
	}
	transit := x.r.transit()
	sent := now.Add(-transit.Sum())
	// A shard sends its rows as soon as it has fetched them. Only a retransmission leaves later.
	var last *commit.ReadSet
	for _, set := range sets {
		if set.FetchedAt <= sent && (last == nil || set.FetchedAt >= last.FetchedAt) {
			last = set
		}
	}
	if last == nil || last.FetchedAt == 0 { // another module's executor may pass copies that were made before the fetch
		return
	}
	x.m.Parts = last.Latency
	x.m.Parts.Add(&transit)
	x.orderWait = last.Latency[wire.PartLockWait] - last.LockWait
}

// runService returns the CPU time of the program's operations on local rows. It omits the first operation on each
// row, which readService has charged.
func (x *execution) runService() (d time.Duration) {
	op := x.r.h.c.cfg.CPUOp(&x.in.Tx)
	for i, k := range x.revisited {
		if x.isLocal(k) {
			d += op.At(rng.Hash(x.m.Key, 1<<32+uint64(i)))
		}
	}
	return d
}

// Write implements commit.Execution.
func (x *execution) Write(puts []txnproto.Put, n commit.Note) {
	h := x.r.h
	if h.node.Data != nil && !h.c.cfg.PagesAtCommit && h.c.Copies.writesPages(x.in.Tx.ID, h.shard) {
		seed := x.b.seed
		if h.c.Copies != nil { // That seed also draws the page reads, and the first replica is the one with the shortest.
			seed = x.in.Seed
		}
		h.node.WriteBehind(puts, seed, &x.b.pages)
	}
	x.r.results.install(x.in, puts, n)
}

// End implements commit.Execution.
func (x *execution) End(r commit.Result) { x.r.h.c.pool.Free(x.end(r)) }

// Reply implements commit.Execution.
func (x *execution) Reply(r commit.Result) {
	x.r.results.onReply(x.in, r, x.orderWait)
	m := x.end(r)
	m.OpSeq = x.in.Call
	x.r.reply(m, r)
}

func (x *execution) end(r commit.Result) *wire.Message {
	m := x.busy()
	x.b.rolledBack = r.Outcome == txnproto.Aborted && r.Reason == txnproto.NoReason
	x.r.results.onExecuted(x.in)
	x.r.h.branches.end(x.b, r.Outcome)
	x.b, x.r.free = nil, append(x.r.free, x)
	return m
}
