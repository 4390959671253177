package workloads

import (
	"errors"
	"fmt"
	"slices"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

var waitNames = []string{"block", "nowait", "skip-locked"}

// WaitParam is the name of the parameter for what operations do about a locked row. The
// first of its choices is to wait.
const WaitParam = "wait"

// waitParam is what operations do about a row that is locked.
func waitParam(def string) txnproto.Param {
	return txnproto.Param{
		Name: WaitParam, Kind: txnproto.ParamChoice, Default: def, Choices: waitNames,
		Help: "action on a locked row: block, nowait (abort the attempt) or skip-locked (skip the row); the last two need a protocol that supports NOWAIT and SKIP LOCKED, so the default is block if one of the protocols does not",
	}
}

// waitMode is waitParam's value.
func waitMode(p txnproto.Params) txnproto.WaitMode {
	return txnproto.WaitMode(slices.Index(waitNames, p.Choice("wait")))
}

var queueInfo = Info{
	Name: "queue",
	Help: "job queue: each worker takes the first pending job, skipping locked ones with wait=skip-locked; invariant: no job runs twice",
	Params: []txnproto.Param{
		keysParam(100, maxOps),
		waitParam("skip-locked"),
		valueBytesParam(100), opThinkParam("0s"),
	},
	Requests: queueRequests,
	make:     newQueue,
	actions:  always(updates),
}

// queueRequests is enough to take the jobs there are by default, and to find none
// left. A warm-up would take them before they are counted.
const queueRequests = 120

// queue is a job queue: row k is job k, and its value is how often the job has run. A
// transaction reads jobs for update until it finds a pending one, and runs it. One that
// finds none rolls back.
//
// As with a partial index on pending jobs, the search skips all jobs before the first one that
// is pending in the committed state. The index only chooses what to read: whether a job is taken
// depends on the row that the protocol returns.
type queue struct {
	jobs       uint64
	wait       txnproto.WaitMode
	valueBytes int
	think      rng.Dist

	finished frontier // the index: finished.next is the first pending job
	taken    uint64   // the number of requests that have committed
	clients  int
	programs int // created so far, which is the most requests that were open at once
}

func newQueue(p txnproto.Params, clients int) (txnproto.Workload, error) {
	w := &queue{jobs: uint64(p.Int("keys")), wait: waitMode(p), valueBytes: p.Int("value-bytes"), clients: clients}
	var err error
	w.think, err = opThink(p)
	return w, err
}

// Classes implements txnproto.Workload.
func (w *queue) Classes() []string { return []string{"take"} }

// InitialKeys implements txnproto.Workload.
func (w *queue) InitialKeys() uint64 { return w.jobs }

// Initial implements txnproto.Workload: every job is open.
func (w *queue) Initial(txnproto.Key) txnproto.Value { return 0 }

// ValueBytes implements txnproto.Workload.
func (w *queue) ValueBytes() int { return w.valueBytes }

// Committed removes the jobs that a committed transaction has written from the index.
func (w *queue) Committed(puts []txnproto.Put) {
	for i := range puts {
		w.finished.finish(puts[i].Key)
	}
}

// EnoughRequests returns the number of jobs plus a fifth, which is the margin that queueRequests has.
func (w *queue) EnoughRequests() int { return int(w.jobs + (w.jobs+4)/5) }

// Exhausted reports whether no job is pending, and the workers have learned that their jobs committed.
func (w *queue) Exhausted() bool { return w.taken >= w.jobs && uint64(w.finished.next) == w.jobs }

// Check implements txnproto.Workload: every job is there and none was done twice.
func (w *queue) Check(final txnproto.View) error {
	for k := range changesIn(final).within(0, txnproto.Key(w.jobs)) {
		switch row := final.Get(k); {
		case !row.Exists:
			return fmt.Errorf("job queue: job %d is missing", k)
		case row.Value < 0 || row.Value > 1:
			return fmt.Errorf("job queue: job %d ran %d times", k, row.Value)
		}
	}
	var extra error
	final.Inserted(func(txnproto.Row) { extra = errors.New("job queue: found a job that was never enqueued") })
	return extra
}

// PendingJobs counts the jobs that are still pending, and all jobs. A run of fewer requests than there are jobs
// breaks no invariant.
func (w *queue) PendingJobs(final txnproto.View) (open, total uint64) {
	open = w.jobs
	for k := range changesIn(final).within(0, txnproto.Key(w.jobs)) {
		if final.Get(k).Value != 0 {
			open--
		}
	}
	return open, w.jobs
}

// Generator implements txnproto.Workload.
func (w *queue) Generator(seed rng.Seed, name string, _ txnproto.ClientID) txnproto.Generator {
	return &queueGenerator{w: w, streams: newStreams(seed, name)}
}

// queueGenerator makes one worker's programs: all alike but for their pauses.
type queueGenerator struct {
	w       *queue
	streams streams
	next    uint64
}

// Next implements txnproto.Generator.
func (g *queueGenerator) Next(recycled txnproto.Program) txnproto.Program {
	p, ok := recycled.(*queueProgram)
	if !ok {
		p = &queueProgram{}
		g.w.programs++
	}
	p.gen, p.n, p.attempt = g, g.next, 0
	g.next++
	return p
}

// queueProgram takes one job.
type queueProgram struct {
	gen       *queueGenerator
	n         uint64
	attempt   int
	first     txnproto.Key // the first pending job when the attempt began
	ops       int
	job       txnproto.Key // asked for
	following txnproto.Key // to ask for if job is finished or locked
	asked     bool
	found     bool
	done      bool
	pacer     pacer
}

// RequestEnded implements clienthook.EndObserver.
func (p *queueProgram) RequestEnded(committed bool) {
	if committed {
		p.gen.w.taken++
	}
}

// Class implements txnproto.Program.
func (p *queueProgram) Class() txnproto.ClassID { return 0 }

// Start implements txnproto.Program.
func (p *queueProgram) Start(attempt int, _ bool) {
	// Deterministic execution starts an attempt a second time, and must stay within what it declared.
	if w := p.gen.w; attempt != p.attempt {
		// Polling an empty queue still takes a round trip: it reads the last job.
		p.attempt, p.first = attempt, min(w.finished.next, txnproto.Key(w.jobs-1))
	}
	p.ops, p.job, p.asked, p.found, p.done = 0, p.first, false, false, false
	if p.gen.w.wait == txnproto.WaitBlock {
		// All queue for the same lock. Otherwise a worker that wakes up at a finished job, a round
		// trip away from the next one, would lose that to a newcomer every time.
		p.job = 0
	}
	p.pacer.start(&p.gen.w.think, &p.gen.streams, p.n)
}

// declaredPerWorker is how many jobs an attempt declares for each worker. Before its turn,
// a worker may have finished one that the index still lists, be taking a second, and
// overtake it for a third.
const declaredPerWorker = 3

// Declare implements txnproto.Declarer. The job is not known in advance, so it declares those
// that it may reach. If other workers take them all, the protocol aborts the attempt.
func (p *queueProgram) Declare(ops []txnproto.Op) []txnproto.Op {
	w := p.gen.w
	end := min(p.first+txnproto.Key(declaredPerWorker*max(w.clients, w.programs)), txnproto.Key(w.jobs))
	if p.first > 0 {
		// Ordered locking serves attempts in turn only if all begin with the same lock.
		ops = append(ops, txnproto.Op{Kind: txnproto.Write, Key: 0})
	}
	for k := p.first; k < end; k++ {
		ops = append(ops, txnproto.Op{Kind: txnproto.Write, Key: k})
	}
	return ops
}

// Ahead implements txnproto.Foreteller.
func (p *queueProgram) Ahead(ops []txnproto.Op) []txnproto.Op {
	if p.done {
		return ops
	}
	ops = append(ops, txnproto.Op{Kind: txnproto.Modify, Key: p.job})
	if uint64(p.following) < p.gen.w.jobs {
		ops = append(ops, txnproto.Op{Kind: txnproto.ReadForUpdate, Key: p.following})
	}
	return ops
}

// Next implements txnproto.Program.
func (p *queueProgram) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	w := p.gen.w
	if p.asked && last != nil {
		p.asked = false
		p.found = !last.Row.Skipped && last.Row.Value == 0
		if !p.found {
			p.job = p.following
		}
	}
	switch {
	case p.done:
		return txnproto.StepCommit
	case !p.found && uint64(p.job) == w.jobs:
		return txnproto.StepRollback
	case p.pacer.pause(p.ops, a):
		return txnproto.StepThink
	}
	if p.found {
		a.Op = txnproto.Op{Kind: txnproto.Modify, Key: p.job, Value: 1}
		p.done = true
	} else {
		a.Op = txnproto.Op{Kind: txnproto.ReadForUpdate, Key: p.job, Wait: w.wait}
		p.asked, p.following = true, max(p.job+1, w.finished.next)
	}
	p.ops++
	return txnproto.StepOp
}
