package stepwise

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/webcore"
	"interleave/internal/course/schedule"
	"interleave/internal/course/trace"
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

// block is what a transaction waits for.
type block struct {
	key txnproto.Key
	on  []txnproto.TxnID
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

// Installed implements nodes.InstallRecorder.
func (r *execution) Installed(shard txnproto.ShardID, _ uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	for i := range puts {
		k, v := puts[i].Key, puts[i].Version
		r.writers[client.ReadVersion{Key: k, Version: v}] = txn
		if r.protocol.Versioning == txnproto.VersionByAge && v < r.newest[k] {
			r.skipped[txn] = append(r.skipped[txn], r.workload.items[k])
			r.stamps.compareItem(txn, k, txnproto.Timestamp(r.newest[k]), trace.WTS)
			continue
		}
		r.newest[k] = v
		r.states.installed(txn, &puts[i])
		r.installs[txn] = append(r.installs[txn], k)
	}
	r.recorder.Installed(shard, r.historyTxn(txn), puts)
}

// TakenBack implements nodes.InstallRecorder.
func (r *execution) TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	r.takenBack[txn] = r.owner[txn].attempt
	r.recorder.TakenBack(shard, r.historyTxn(txn), puts)
}

// Committed implements txnproto.Recorder.
func (r *execution) Committed(c *client.CommitRecord) {
	r.commit = *c
	r.commit.Txn = r.historyTxn(c.Txn)
	r.recorder.Committed(&r.commit)
}

// historyTxn is an attempt's number in the history: that of its transaction in the
// schedule. An attempt whose writes are taken back has one of its own, since its
// transaction may be tried again, and commit.
func (r *execution) historyTxn(t txnproto.TxnID) txnproto.TxnID {
	if _, ok := r.takenBack[t]; ok {
		return schedule.MaxTxn + 1 + t
	}
	if n := r.owner[t].txn; n > 0 {
		return txnproto.TxnID(n)
	}
	return schedule.MaxTxn + 1 // 0 names no transaction there
}

// historyTxnName is what a transaction of the history is called: as in the schedule, an
// attempt that was not the last with its number.
func (r *execution) historyTxnName(t history.TxnID) string {
	if t <= schedule.MaxTxn {
		return t.String()
	}
	id := txnproto.TxnID(t - schedule.MaxTxn - 1)
	if id == 0 {
		return schedule.Txn(0).String()
	}
	p := r.owner[id]
	if id == p.id {
		return p.txn.String()
	}
	return fmt.Sprintf("%v (attempt %d)", p.txn, r.takenBack[id])
}

// AttemptEnded implements txnproto.Observer.
func (r *execution) AttemptEnded(a *client.AttemptRecord) {
	p := r.programs[a.Client]
	t := &r.out.Transactions[p.client]
	t.committed = a.Outcome == txnproto.Committed
	switch {
	case t.committed:
		t.Outcome, t.Reason = "committed", ""
		r.end(p, a.Txn, Step{Event: StepCommitted, Skipped: r.skipped[a.Txn]})
	case a.Reason == txnproto.NoReason:
		t.Outcome = "rolled back"
		r.end(p, a.Txn, Step{Event: StepRolledBack})
	default:
		t.Outcome, t.Reason = "aborted", a.Reason.String()
		r.end(p, a.Txn, abortStep(a.Reason))
	}
}

// RequestEnded implements txnproto.Observer.
func (r *execution) RequestEnded(*client.RequestRecord) { r.ended++ }

// judge fills in what is known at the end.
func (r *execution) judge() {
	for _, p := range r.programs {
		t := &r.out.Transactions[p.client]
		t.Txn, t.Attempts = p.txn, p.attempt
		if t.committed {
			continue
		}
		for _, op := range r.notRun(p) {
			t.NotRun = append(t.NotRun, op.String())
			t.skipsAssignment = t.skipsAssignment || op.Variable != ""
		}
	}
	view := r.Cluster.View()
	for k, it := range r.workload.items {
		if !slices.Contains(r.workload.placeholders, it) {
			r.out.Final = append(r.out.Final, r.workload.value(view.Get(txnproto.Key(k)), it))
		}
	}
	if r.out.Stuck {
		r.recorder.MarkUnfinished()
		for _, w := range r.outlived {
			if !slices.ContainsFunc(r.waiting, func(live schedule.WaitEdge) bool { return live.From == w.From }) {
				r.out.unwoken = append(r.out.unwoken, w)
			}
		}
	}
	res := r.recorder.Check()
	r.out.Found, r.out.Kept = res.Found.String(), res.OK
	for i := range res.Anomalies {
		r.out.Anomalies = append(r.out.Anomalies, strings.Split(strings.TrimRight(res.Anomalies[i].Explain(), "\n"), "\n"))
		r.out.AnomalyNames = append(r.out.AnomalyNames, res.Anomalies[i].Title())
	}
	r.execute(view)
}

// notRun lists the operations of p in the input that its last attempt did not reach.
func (r *execution) notRun(p *program) []schedule.Op {
	var out []schedule.Op
	for _, i := range p.ops {
		came := r.s.Ops[i].Kind == schedule.Begin && p.attempt > 0
		for j := range r.out.Steps {
			s := &r.out.Steps[j]
			came = came || s.attempt == p.id && s.op == i
		}
		if !came && i < r.written {
			out = append(out, r.s.Ops[i])
		}
	}
	return out
}

// unseen notes that an operation computes with an item of which its transaction has read
// no value.
func (r *execution) unseen(p *program, it schedule.Item) {
	note := fmt.Sprintf("%s writes an unknown value: %v has not read a value of %s.", r.s.Ops[p.at], p.txn, it)
	if op := p.operation(); op.Kind == schedule.Compute {
		note = fmt.Sprintf("%s is unknown: %v has not read or computed %s. If that is a constant, declare it as %[3]s=5 before the first operation.", op.Value, p.txn, it)
	}
	if !slices.Contains(r.out.Notes, note) {
		r.out.Notes = append(r.out.Notes, note)
	}
}

// waitsFor notes the edges of a new wait, and keeps the graph with the most.
func (r *execution) waitsFor(p *program, b block) {
	for _, o := range r.txnsOf(b.on) {
		w := schedule.WaitEdge{From: p.txn, To: o, Over: r.workload.name(b.key)}
		if o != p.txn && !slices.Contains(r.waiting, w) {
			r.waiting = append(r.waiting, w)
		}
	}
	if len(r.waiting) > len(r.out.Waits.Edges) {
		r.out.Waits = schedule.NewWaitsFor(r.waiting)
	}
}

// goesOn drops the edges of a wait that is over; with over, those to the transaction too.
func (r *execution) goesOn(t schedule.Txn, over bool) {
	r.outlived = slices.DeleteFunc(r.outlived, func(w schedule.WaitEdge) bool { return w.From == t })
	for _, w := range r.waiting {
		if over && w.To == t {
			r.outlived = append(r.outlived, w)
		}
	}
	r.waiting = slices.DeleteFunc(r.waiting, func(w schedule.WaitEdge) bool { return w.From == t || over && w.To == t })
}

// txnsOf are the transactions of attempts, in order of number, each once.
func (r *execution) txnsOf(on []txnproto.TxnID) []schedule.Txn {
	var out []schedule.Txn
	for _, id := range on {
		if p := r.owner[id]; p != nil {
			out = append(out, p.txn)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
