package stepwise

import (
	"fmt"
	"strings"
	"time"

	"interleave/internal/base/webcore"
	"interleave/internal/course/schedule"
	"interleave/internal/engine/execmode"
	"interleave/sim/event"
	"interleave/sim/recording"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/history"
)

const (
	// downTimeout is how long somebody waits for a node that is down. Here none ever is.
	downTimeout = 200 * time.Millisecond
	// schedulePath is what a message takes one way, and a write of the log.
	schedulePath = 100 * time.Nanosecond
	// scheduleSame is the time between operations that a schedule gives one time.
	scheduleSame = 10 * time.Microsecond
	// schedulePatience is how long after the last operation something may still happen:
	// longer than any database's lock timeout.
	schedulePatience = 10 * time.Minute
	// scheduleEvents bounds a run's events.
	scheduleEvents = 10_000_000
)

// execution is one schedule being run.
type execution struct {
	s        *schedule.Schedule // every transaction has an end
	written  int                // the number of operations in the input; implicit commits follow them
	opt      Options
	protocol *txnproto.Protocol
	out      *Result
	stamps   *stamps
	states   *states

	loop     *event.Loop
	base     event.Time    // when the schedule starts
	epoch    time.Duration // for which transactions are collected before they get places; 0: are not
	stepTime time.Duration // between two operations of a schedule without times
	finish   func() error  // completes the steps and notes under a system; otherwise nil
	at       []event.Time  // when each operation is submitted
	workload *workload
	programs []*program // by client
	*Bench
	recorder *recording.Recorder
	commit   client.CommitRecord

	controller txnproto.Controller // of the shard
	owner      map[txnproto.TxnID]*program
	ends       map[txnproto.TxnID]bool               // attempts whose end is in the steps
	writers    map[client.ReadVersion]txnproto.TxnID // of installed versions
	installs   map[txnproto.TxnID][]txnproto.Key
	skipped    map[txnproto.TxnID][]schedule.Item // writes that a younger version had overtaken
	newest     []txnproto.Version                 // by key
	takenBack  map[txnproto.TxnID]int             // the numbers of attempts whose writes others have seen and that aborted
	call       *call                              // the Access or Prepare that is being answered, or nil
	waiting    []schedule.WaitEdge                // edges of the waits-for graph now
	outlived   []schedule.WaitEdge                // edges that were dropped because the blocker ended, while the wait goes on
	ended      int                                // transactions
	sequenced  int                                // places given, under protocols that have a global order
	state      string                             // the controller's, as last shown
	looks      int                                // still to come
}

func newExecution(p *txnproto.Protocol, params txnproto.Params, s *schedule.Schedule, opt Options) (*execution, error) {
	r := &execution{
		s: s, opt: opt, protocol: p, loop: event.New(), stepTime: StepTime,
		out: &Result{
			Protocol: p.Name, Help: p.Help, Promised: p.Promised(params),
			Steps: []Step{}, Final: []schedule.ItemValue{}, Waits: schedule.WaitsFor{Edges: []schedule.WaitEdge{}},
		},
		owner:    map[txnproto.TxnID]*program{},
		ends:     map[txnproto.TxnID]bool{},
		writers:  map[client.ReadVersion]txnproto.TxnID{},
		installs: map[txnproto.TxnID][]txnproto.Key{},
		skipped:  map[txnproto.TxnID][]schedule.Item{},

		takenBack: map[txnproto.TxnID]int{},
	}
	r.workload = newWorkload(r)
	r.stamps, r.states = newStamps(r, params), newStates(r)
	r.newest = make([]txnproto.Version, len(r.workload.items))
	for i, t := range s.Txns() {
		prog := &program{r: r, client: txnproto.ClientID(i), txn: t, at: -1, reached: -1}
		for j, op := range s.Ops {
			if op.Txn == t {
				prog.ops = append(prog.ops, j)
			}
		}
		r.programs = append(r.programs, prog)
		r.out.Transactions = append(r.out.Transactions, Txn{Txn: t, Outcome: "waiting"})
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
	if p.System != nil && !webcore.Enabled {
		return r, r.assembleSystem(params)
	}
	r.assemble(params)
	return r, nil
}

// assemble makes the machine and its clients.
func (r *execution) assemble(params txnproto.Params) {
	traced := *r.protocol
	traced.New = func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
		r.controller = r.protocol.New(&tracedHost{h, r}, p)
		r.stamps.preset(r.controller)
		r.states.inspector, _ = r.controller.(txnproto.Inspector)
		return &tracedController{r.controller, r}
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

// play runs the schedule and judges what came of it.
func (r *execution) play() error {
	if err := r.Start(); err != nil {
		return err
	}
	r.base = r.loop.Now()
	r.plan()
	bound := r.base.Add(schedulePatience)
	if n := len(r.at); n > 0 {
		bound = r.at[n-1].Add(schedulePatience)
	}
	done := func() bool { return r.ended == len(r.programs) && r.looks == 0 && r.Cluster.Quiet() }
	for n := 0; !done() && n < scheduleEvents && r.loop.NextAt() <= bound && r.loop.Step(); n++ {
		r.states.settle()
	}
	r.out.Stuck = r.ended < len(r.programs)
	r.look()
	r.placeVictims()
	r.attributeWounds()
	r.stamps.explain()
	if r.finish != nil {
		if err := r.finish(); err != nil {
			return err
		}
	}
	r.judge()
	return nil
}

// plan says when each operation is submitted and each transaction begins.
func (r *execution) plan() {
	hLook := r.loop.Handle("schedule.look", func(uint64) {
		r.looks--
		r.look()
	})
	gap := r.stepTime
	if r.s.Timed {
		gap = scheduleSame
	} else {
		gap = max(gap, 4*r.epoch) // under a sequencer, an operation takes more than an epoch
	}
	next := r.base
	for i := range r.s.Ops {
		next = max(next, r.base.Add(time.Duration(r.s.Ops[i].At)))
		r.at = append(r.at, next)
		if r.opt.Explain || r.states.enabled {
			r.looks++
			r.loop.At(next.Add(gap/2), hLook, 0)
		}
		next = next.Add(gap)
	}
	hBegin := r.loop.Handle("schedule.begin", func(c uint64) { r.Clients.StartClient(txnproto.ClientID(c)) })
	for _, p := range r.programs {
		r.loop.At(r.at[p.ops[p.startsAt]], hBegin, uint64(p.client))
	}
}

// look shows the controller's state where it has changed.
func (r *execution) look() {
	if r.states.refresh(); !r.opt.Explain {
		return
	}
	text := r.describe()
	if n := len(r.out.Steps); n > 0 && text != r.state {
		r.state = text
		lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
		if text == "" {
			lines = []string{"(empty)"}
		}
		r.out.Steps[n-1].State = lines
	}
}

// describe is the controller's state in text.
func (r *execution) describe() string {
	switch c := r.controller.(type) {
	case txnproto.Describer:
		return c.Describe(&txnproto.Names{Keys: r.workload.name, Txns: func(t txnproto.TxnID) string {
			if p := r.owner[t]; p != nil {
				return p.txn.String()
			}
			return t.String()
		}})
	case fmt.Stringer:
		return c.String()
	default:
		return ""
	}
}
