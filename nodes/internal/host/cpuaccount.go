package host

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/hardware"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// cpuAccount charges a host's CPU time to attempts, and gives the controller's work to the CPU.
//
// The controller counts the rows that it checks and the entries that it traverses
// (txnproto.Work). After each call, the CPU is charged a fixed time for each. The call's results
// are known at once, but leave the node only when that time has passed (see hardware.Server):
//
//	operation ─► CPU ─► controller ─► CPU ─► reply, vote or log entry
//
// The CPU that served the operation continues with this work immediately. The station cannot
// know that in advance, so the time is added at the end of its queue: the result is not delayed
// by other jobs, and the total load is the same as if they had waited.
//
// Messages to other controllers are sent during the call, so they do not wait for its work.
//
// A single-threaded stage, such as Calvin's scheduler, processes transactions in turn
// (txnproto.Stage). Each is answered when its own turn is over, and the earlier turns count as
// queueing. The CPU gets the turns of one call as a single job, which again adds to its load
// without delaying their results.
//
// A client's request for a deterministic stored procedure does not wait for a CPU, because the sequencer's thread
// receives it. The transaction joins the batch that is open when its turn ends.
type cpuAccount struct {
	h                *Host
	counted, charged *txnproto.Work // the controller's work, and the part given to the CPU

	stages   []runningStage // those that this leader has used
	turnWork time.Duration  // of turns not yet given to the CPU
	scanWork time.Duration  // of scanned rows, not yet given to the CPU; see storage.TakeWork

	reconnaissance []reconnaissanceCost // by client
	// messages has the CPU time of the messages of a leaderless protocol, whose attempts may have no branch here.
	messages map[txnproto.TxnID]time.Duration
}

// runningStage is a stage's thread, with its CPU time per transaction.
type runningStage struct {
	*hardware.Thread
	cost time.Duration
}

// reconnaissanceCost is the CPU time of an attempt's reconnaissance, before it has a branch.
type reconnaissanceCost struct {
	txn txnproto.TxnID
	cpu time.Duration
}

// chargeController gives the CPU the controller's work since the last charge, on behalf of b.
// If b is nil, it counts as shared work.
func (a *cpuAccount) chargeController(b *branch) {
	if !a.collectWork() {
		return
	}
	if a.turnWork != 0 {
		a.chargeTurns()
	}
	h, counted, charged := a.h, a.counted, a.charged
	d := time.Duration(counted.Checks-charged.Checks)*h.c.cfg.CPUCheck + time.Duration(counted.Steps-charged.Steps)*h.c.cfg.CPUStep
	*charged = *counted
	d += a.scanWork
	h.node.Work.ScanCPU += a.scanWork
	a.scanWork = 0
	if d == 0 {
		return
	}
	if b != nil {
		b.cpu += d
	} else {
		h.node.Work.SharedCPU += d
	}
	h.node.SubmitControllerCPU(d)
	h.node.ExtendSendDelay(d)
}

// collectWork adds the store's work to the controller's, and reports whether any is not yet charged.
func (a *cpuAccount) collectWork() bool {
	steps, rows := storage.TakeWork(a.h.machine.Store)
	a.counted.Steps += steps
	a.scanWork += time.Duration(rows) * a.h.c.cfg.CPURow
	return *a.counted != *a.charged || a.turnWork != 0 || a.scanWork != 0
}

// inStage appends a turn with the given number of checks to a stage.
func (a *cpuAccount) inStage(s txnproto.Stage, checks int) txnproto.Turn {
	h, stage := a.h, a.running(s)
	a.counted.Checks += uint64(checks)
	a.charged.Checks += uint64(checks)
	d := stage.cost + time.Duration(checks)*h.c.cfg.CPUCheck
	a.turnWork += d
	return txnproto.Turn{Done: stage.Submit(h.Now().Add(h.node.SendDelay()), d), Work: d}
}

// running returns the thread of a stage, and starts it on first use.
func (a *cpuAccount) running(s txnproto.Stage) runningStage {
	for _, stage := range a.stages {
		if stage.Stage == s {
			return stage
		}
	}
	h := a.h
	stage := runningStage{h.node.Thread(h.shard, s), h.c.cfg.StageTimes[s]}
	a.stages = append(a.stages, stage)
	return stage
}

// stopStages drops the queues of the stages, at the end of the leadership.
func (a *cpuAccount) stopStages() {
	for _, stage := range a.stages {
		stage.Clear()
	}
}

// chargeTurns gives the CPU the turns since the last charge.
func (a *cpuAccount) chargeTurns() {
	a.h.node.Work.SharedCPU += a.turnWork
	a.h.node.SubmitControllerCPU(a.turnWork)
	a.turnWork = 0
}

// bookTurn postpones a reply's departure to the end of its turn, adds the delay to the latency
// parts, and returns the new departure time.
func bookTurn(p *wire.Parts, departs event.Time, t txnproto.Turn) event.Time {
	d := t.Done.Sub(departs)
	if d <= 0 {
		return departs
	}
	service := min(d, t.Work)
	p[wire.PartCPUService] += service
	p[wire.PartCPUQueue] += d - service
	return t.Done
}

// chargeMessage charges m's service time to b. If b is nil, it counts as wasted.
func (a *cpuAccount) chargeMessage(b *branch, m *wire.Message) {
	if b == nil {
		a.h.node.Work.WastedCPU += m.Bill()
		return
	}
	b.cpu += m.Bill()
}

// chargeInstall charges for writes that reach the shard without a branch, as those from a service do.
func (a *cpuAccount) chargeInstall(tx *txnproto.Info, puts []txnproto.Put) {
	h := a.h
	if h.node.Data != nil && h.c.Copies.writesPages(tx.ID, h.shard) {
		h.node.WriteBehind(puts, uint64(tx.ID), &h.node.Work.UsefulPages)
	}
	for i := 0; h.c.cfg.ChargeInstalls && i < len(puts); i++ {
		d := h.c.cfg.CPUOp(tx).At(rng.Hash(uint64(tx.ID), uint64(puts[i].Key)))
		h.node.Work.UsefulCPU += d
		h.node.CPU.Submit(d)
	}
}

// chargeReconnaissance keeps m's service time until its attempt opens a branch.
func (a *cpuAccount) chargeReconnaissance(m *wire.Message) {
	r := freelist.At(&a.reconnaissance, int(m.Tx.Client))
	if r.txn != m.Tx.ID {
		a.h.node.Work.WastedCPU += r.cpu // that attempt never opened a branch
		*r = reconnaissanceCost{txn: m.Tx.ID}
	}
	r.cpu += m.Bill()
}

// takeReconnaissance removes and returns the CPU time of an attempt's reconnaissance.
func (a *cpuAccount) takeReconnaissance(i *txnproto.Info) time.Duration {
	c := int(i.Client)
	if c >= len(a.reconnaissance) || a.reconnaissance[c].txn != i.ID {
		return 0
	}
	d := a.reconnaissance[c].cpu
	a.reconnaissance[c] = reconnaissanceCost{}
	return d
}

// takeMessages removes and returns the CPU time of an attempt's messages under a leaderless protocol.
func (a *cpuAccount) takeMessages(txn txnproto.TxnID) time.Duration {
	d := a.messages[txn]
	delete(a.messages, txn)
	return d
}

// closeBranch adds b's CPU and disk time to the node's totals for its outcome.
func (a *cpuAccount) closeBranch(b *branch, o txnproto.Outcome) {
	work := &a.h.node.Work
	switch {
	case o == txnproto.Committed:
		work.UsefulCPU += b.cpu
		work.UsefulDisk += b.disk
		work.UsefulPages += b.pages
	case b.rolledBack:
		work.RolledBackCPU += b.cpu
		work.RolledBackDisk += b.disk
		work.RolledBackPages += b.pages
	default:
		work.WastedCPU += b.cpu
		work.WastedDisk += b.disk
		work.WastedPages += b.pages
	}
}

// pending returns the CPU and log disk time spent on attempts that have not ended.
func (a *cpuAccount) pending() (cpu, disk time.Duration) {
	for i := range a.reconnaissance {
		cpu += a.reconnaissance[i].cpu
	}
	for _, d := range a.messages { // order: a sum
		cpu += d
	}
	for _, b := range a.h.branches.slots {
		if b.state != branchFree {
			cpu += b.cpu
			disk += b.disk
		}
	}
	return cpu, disk
}

// writeOff counts the pending time as wasted, at the end of the leadership.
func (a *cpuAccount) writeOff() {
	cpu, disk := a.pending()
	a.h.node.Work.WastedCPU += cpu
	a.h.node.Work.WastedDisk += disk
}
