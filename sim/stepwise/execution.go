package stepwise

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/recording"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

const (
	// rpcTimeout is the timeout of a request to a node that is down. It never expires, because no node fails.
	rpcTimeout = 200 * time.Millisecond
	// hopLatency is the one-way latency of a message, and the latency of a log write.
	hopLatency = 100 * time.Nanosecond
	// tieGap separates operations to which a schedule gives the same time.
	tieGap = 10 * time.Microsecond
	// maxWait is how long the run continues after the last operation. It exceeds the lock timeout of any database.
	maxWait = 10 * time.Minute
	// maxEvents bounds the events of a run.
	maxEvents = 10_000_000
)

// An execution runs one schedule under one protocol.
//
// Each transaction is a program, which sleeps until its next operation is due and then submits it to its client. The
// request reaches the controller as in any simulation. The execution observes it from both sides of the controller:
//
//	program ──▶ client ──▶ host ──▶ tracedController ──▶ controller
//	                         ▲             │                 │
//	                         │          record ◀──────── tracedHost
//	                         └───────────────────────────────┘
//
// tracedController records the answer to each call, and tracedHost the waits, grants and aborts that the controller
// reports later or for other transactions. Under a system, a systemTrace takes the place of both (system.go).
//
// When the event loop has ended, play completes the steps with what is known only afterwards: which wait each victim
// belongs to (victims.go), which timestamps decided (timestamps.go), and which writes were not seen (unseen.go).
// conclude then checks the history, and derives the executed schedule (executed.go).
//
// Invariant: observing changes no decision of the controller. Each attempt has one step for its begin, and at most
// one for its commit or abort.
type execution struct {
	// input is the schedule with an implicit commit for each transaction that has no end. Its first inputOps
	// operations are those that the user has written.
	input    *schedule.Schedule
	inputOps int
	opt      Options
	protocol *txnproto.Protocol
	result   *Result

	*Bench
	loop       *event.Loop
	workload   *workload
	programs   []*program          // by client
	controller txnproto.Controller // nil under a system
	recorder   *recording.Recorder
	commit     client.CommitRecord // a buffer for the recorder

	start    event.Time    // of the schedule, after the node has become the leader
	submitAt []event.Time  // when each operation is due
	stepTime time.Duration // between two operations of a schedule without times
	epoch    time.Duration // of the protocol's sequencer, or 0 if it has none
	finish   func() error  // completes the steps and notes under a system; otherwise nil

	stamps *stamps
	states *states
	waits  waitGraph

	fileCalls fileCalls // Its log is nil unless the calls are recorded.
	// call is the Access or Prepare in progress, or nil.
	call *call

	// These have an entry for each attempt to which they apply.
	owner       map[txnproto.TxnID]*program
	endRecorded map[txnproto.TxnID]bool            // its commit or abort is a step
	installs    map[txnproto.TxnID][]txnproto.Key  // the keys that it has installed
	skipped     map[txnproto.TxnID][]schedule.Item // its writes that the Thomas write rule has ignored
	takenBack   map[txnproto.TxnID]int             // its number, if it has aborted after exposing its writes

	writers  map[client.ReadVersion]txnproto.TxnID // of each version that can be read
	versions map[installedWrite]txnproto.Version
	newest   []txnproto.Version // installed, by key

	finishedTxns    int    // that have committed or will not be restarted
	sequenced       int    // positions assigned in the global order
	inspectionsDue  int    // scheduled calls of inspect
	lastExplanation string // the controller's state as a step has last shown it
}

func newExecution(p *txnproto.Protocol, params txnproto.Params, s *schedule.Schedule, opt Options) (*execution, error) {
	r := &execution{
		input: s, opt: opt, protocol: p, loop: event.New(), stepTime: StepTime,
		result: &Result{
			Protocol: p.Name, Help: p.Help, Promised: p.Promised(params),
			Steps: []Step{}, Final: []schedule.ItemValue{}, Waits: schedule.WaitsFor{Edges: []schedule.WaitEdge{}},
		},
		owner:       map[txnproto.TxnID]*program{},
		endRecorded: map[txnproto.TxnID]bool{},
		writers:     map[client.ReadVersion]txnproto.TxnID{},
		versions:    map[installedWrite]txnproto.Version{},
		installs:    map[txnproto.TxnID][]txnproto.Key{},
		skipped:     map[txnproto.TxnID][]schedule.Item{},
		takenBack:   map[txnproto.TxnID]int{},
	}
	r.workload = newWorkload(r)
	if opt.Calls != nil {
		opt.Calls.Names = txnproto.Names{Keys: r.workload.name, Txns: r.attemptName}
		r.fileCalls.log = opt.Calls
	}
	r.stamps, r.states = newStamps(r, params), newStates(r)
	r.newest = make([]txnproto.Version, len(r.workload.items))
	for i, t := range s.Txns() {
		prog := &program{r: r, client: txnproto.ClientID(i), txn: t, current: -1, furthest: -1}
		for j, op := range s.Ops {
			if op.Txn == t {
				prog.ops = append(prog.ops, j)
			}
		}
		r.programs = append(r.programs, prog)
		r.result.Transactions = append(r.result.Transactions, Txn{Txn: t, Outcome: "waiting"})
	}
	var err error
	r.recorder, err = recording.New(history.Options{
		ShardOf: func(history.Key) history.ShardID { return 0 },
		Present: func(k history.Key) bool { return !r.workload.absent[k] },
		KeyName: func(k history.Key) string { return r.workload.name(txnproto.Key(k)) },
		TxnName: r.historyTxnName,
	}, p, params)
	if err != nil {
		return nil, err
	}
	r.epoch, _ = execmode.Epoch(p, params)
	if p.System != nil {
		return r, r.assembleSystem(params)
	}
	r.assemble(params)
	return r, nil
}

// writesInPlace reports whether the schedule runs as written; see withWritesInPlace.
func (r *execution) writesInPlace() bool {
	_, ok := r.controller.(*inPlace)
	return ok
}

// assemble builds the bench around a traced controller.
func (r *execution) assemble(params txnproto.Params) {
	traced := *r.protocol
	traced.New = func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
		r.controller = r.protocol.New(&tracedHost{h, r}, p)
		r.stamps.preset(r.controller)
		r.states.inspector, _ = txnproto.As[txnproto.Inspector](r.controller)
		return &tracedController{txnproto.Wrapper{Controller: r.controller}, r}
	}
	attempts := 1
	if r.opt.Retry {
		attempts = maxAttempts
	}
	r.Bench = NewBench(BenchConfig{
		Loop: r.loop, Workload: r.workload, Protocol: &traced, Params: params, Installs: r,
		Clients: client.Config{
			Clients: len(r.programs), PerClient: 1,
			Retry:    client.Retry{Policy: client.RetryFixed, Base: StepTime, MaxAttempts: attempts},
			Protocol: r.protocol, OneByOne: true, Observer: r, Recorder: r, Stamper: r.stamps,
		},
	})
}

// play runs the event loop until all transactions have ended or the run has stalled, and completes the result.
func (r *execution) play() error {
	if err := r.Start(); err != nil {
		return err
	}
	r.start = r.loop.Now()
	r.planSubmissions()
	deadline := r.start.Add(maxWait)
	if n := len(r.submitAt); n > 0 {
		deadline = r.submitAt[n-1].Add(maxWait)
	}
	done := func() bool { return r.finishedTxns == len(r.programs) && r.inspectionsDue == 0 && r.Cluster.Quiet() }
	for range maxEvents {
		if done() || r.loop.NextAt() > deadline || !r.loop.Step() {
			break
		}
		r.states.settle()
	}
	r.result.Stuck = r.finishedTxns < len(r.programs)
	r.inspect()
	r.placeVictims()
	r.attributeWounds()
	r.stamps.explain()
	if r.finish != nil {
		if err := r.finish(); err != nil {
			return err
		}
	}
	r.explainUnseenWrites()
	r.conclude()
	return nil
}

// planSubmissions computes when each operation is due, and schedules the start of each client.
func (r *execution) planSubmissions() {
	inspect := r.loop.Handle("schedule.look", func(uint64) {
		r.inspectionsDue--
		r.inspect()
	})
	gap := r.stepTime
	if r.input.Timed {
		gap = tieGap
	} else {
		gap = max(gap, 4*r.epoch) // under a sequencer, an operation takes more than an epoch
	}
	next := r.start
	for i := range r.input.Ops {
		next = max(next, r.start.Add(time.Duration(r.input.Ops[i].At)))
		r.submitAt = append(r.submitAt, next)
		if r.opt.Explain || r.states.enabled {
			r.inspectionsDue++
			r.loop.At(next.Add(gap/2), inspect, 0)
		}
		next = next.Add(gap)
	}
	begin := r.loop.Handle("schedule.begin", func(c uint64) { r.Clients.StartClient(txnproto.ClientID(c)) })
	for _, p := range r.programs {
		r.loop.At(r.submitAt[p.ops[p.startsAt]], begin, uint64(p.client))
	}
}

// inspect attaches the controller's state to the last step. It runs halfway between two operations, when all
// effects of the first are complete.
func (r *execution) inspect() {
	r.states.refresh()
	if !r.opt.Explain {
		return
	}
	if r.fileCalls.log != nil {
		r.fileCalls.attach(r.result.Steps)
		return
	}
	text := r.describe()
	if n := len(r.result.Steps); n > 0 && text != r.lastExplanation {
		r.lastExplanation = text
		lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
		if text == "" {
			lines = []string{"(empty)"}
		}
		r.result.Steps[n-1].State = lines
	}
}

// describe returns the controller's state as text.
func (r *execution) describe() string {
	if c, ok := txnproto.As[txnproto.Describer](r.controller); ok {
		return c.Describe(&txnproto.Names{Keys: r.workload.name, Txns: func(t txnproto.TxnID) string {
			if p := r.owner[t]; p != nil {
				return p.txn.String()
			}
			return t.String()
		}})
	}
	if c, ok := txnproto.As[fmt.Stringer](r.controller); ok {
		return c.String()
	}
	return ""
}
