package nodes_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
	"interleave/nodes"
	"interleave/nodes/replication"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
	_ "interleave/txnproto/protocols"
)

// agree runs commands on both hosts.
func agree(t *testing.T, p *txnproto.Protocol, shards int, commands []command) error {
	var texts []string
	for i := range commands {
		texts = append(texts, commands[i].text)
	}
	want, d := controltest.Play(controltest.Config{Protocol: p, Shards: shards, Keys: steppedKeys, Present: steppedPresent}, texts)
	w := newStepped(t, p, shards)
	for i := range commands {
		if got := w.run(&commands[i]); got != want[i] {
			return fmt.Errorf("after\n%s\nhere:        %s\ncontroltest: %s", strings.Join(texts[:i+1], "\n"), got, want[i])
		}
	}
	for k := range txnproto.Key(steppedKeys) {
		if here, there := w.cluster.View().Get(k), d.Row(k); here.Exists != there.Exists || here.Value != there.Value {
			return fmt.Errorf("after\n%s\nhere:        %+v\ncontroltest: %+v", strings.Join(texts, "\n"), here, there)
		}
	}
	return nil
}

// command is a step of a transaction, or lets time pass.
type command struct {
	text     string        // for controltest
	txn      int           // from 1; 0: time passes
	wait     time.Duration // how much
	declared []txnproto.Op // what it begins with; nil: it has begun
	step     txnproto.Step
	act      txnproto.Action
}

// randomCommands mixes the steps of random transactions, and lets all of them end.
func randomCommands(r *rng.Stream, p *txnproto.Protocol) []command {
	var all []command
	add := func(c command) {
		all = append(all, c)
		if p.Sequenced { // an epoch comes to its end
			all = append(all, command{text: "wait 50ms", wait: 50 * time.Millisecond})
		}
	}
	var programs [steppedTxns][]command
	for i := range programs {
		programs[i] = randomProgram(r, p, i+1)
	}
	for begun, ended := 0, 0; ended < steppedTxns; {
		i := int(r.Uint64n(uint64(min(begun+1, steppedTxns))))
		if len(programs[i]) == 0 {
			continue
		}
		begun = max(begun, i+1)
		add(programs[i][0])
		if programs[i] = programs[i][1:]; len(programs[i]) == 0 {
			ended++
		}
	}
	for range steppedTxns {
		all = append(all, command{text: "wait 1s", wait: time.Second})
		for i := range steppedTxns {
			add(commit(i + 1))
		}
	}
	return all
}

func commit(txn int) command {
	return command{text: fmt.Sprintf("t%d commit", txn), txn: txn, step: txnproto.StepCommit}
}

// randomProgram makes a transaction's steps from its begin to its commit.
func randomProgram(r *rng.Stream, p *txnproto.Protocol, txn int) []command {
	begin := command{text: fmt.Sprintf("t%d begin", txn), txn: txn}
	var steps []command
	onlyReads := true
	for range 1 + r.Uint64n(4) {
		op := controltest.RandomOp(r, steppedKeys)
		op.Value = txnproto.Value(txn) // as controltest has it
		text := fmt.Sprintf("t%d %v %d", txn, op.Kind, op.Key)
		if op.Kind == txnproto.Scan {
			text += fmt.Sprintf(" %d", op.End)
		}
		steps = append(steps, command{text: text, txn: txn, step: txnproto.StepOp, act: txnproto.Action{Op: op}})
		onlyReads = onlyReads && (op.Kind == txnproto.Read || op.Kind == txnproto.Scan)
		begin.declared = append(begin.declared, op)
	}
	switch {
	case p.Declares || p.Sequenced:
		begin.text = fmt.Sprintf("t%d declare", txn)
		for i := range begin.declared {
			op := &begin.declared[i]
			begin.text += fmt.Sprintf(" %d", op.Key)
			if op.Kind == txnproto.Scan {
				begin.text += fmt.Sprintf("-%d", op.End)
			} else {
				op.Kind = txnproto.Write
			}
		}
	case onlyReads:
		begin.text += " read-only"
	}
	if r.Uint64n(3) == 0 {
		save := command{text: fmt.Sprintf("t%d savepoint", txn), txn: txn, step: txnproto.StepSavepoint}
		back := command{text: fmt.Sprintf("t%d rollback-to 1", txn), txn: txn, step: txnproto.StepRollbackTo}
		at := int(r.Uint64n(uint64(len(steps))))
		steps = slices.Insert(steps, at+1, back)
		steps = slices.Insert(steps, int(r.Uint64n(uint64(at+1))), save)
	}
	return append(append([]command{begin}, steps...), commit(txn))
}

const (
	steppedKeys = 6
	steppedTxns = 4
)

var steppedPresent = []txnproto.Key{0, 1, 2, 5}

// stepped is a cluster whose clients have one transaction each, and take its steps when
// they are told to. It is their workload, too.
type stepped struct {
	loop     *event.Loop
	cluster  *nodes.Cluster
	clients  *client.Clients
	programs []*steppedProgram
	next     event.Time // when the next step comes
}

func newStepped(t *testing.T, p *txnproto.Protocol, shards int) *stepped {
	params, err := txnproto.NewParams(p.Name, p.Params, nil)
	if err != nil {
		t.Fatal(err)
	}
	w := &stepped{loop: event.New()}
	for range steppedTxns {
		w.programs = append(w.programs, &steppedProgram{w: w})
	}
	short := rng.Constant(100 * time.Nanosecond)
	net, err := netsim.New(w.loop, 1, netsim.Config{
		Zones: []string{"here"}, Sites: []netsim.Zone{0, 0}, Machines: 1,
		Latency: [][]rng.Dist{{short}}, Loopback: short, Kinds: wire.KindNames(),
	})
	if err != nil {
		t.Fatal(err)
	}
	place, err := storage.NewPlacement("hash", shards, steppedKeys)
	if err != nil {
		t.Fatal(err)
	}
	w.cluster = nodes.NewCluster(nodes.Config{
		Loop: w.loop, Net: net, Seed: 1, Workload: w, Placement: place,
		Shards: shards, Replicas: 1, Machines: 1, Protocol: p, Params: params,
		CPUs: 1, Disk: station.DiskConfig{Sync: short},
		ClientSite: func(txnproto.ClientID) netsim.Site { return 1 }, RPCTimeout: time.Second,
	})
	repl := replication.NewQuorum(replication.Under(w.cluster))
	w.cluster.SetReplication(repl)
	w.clients = client.New(w.loop, 1, w, w.cluster, client.Config{
		Clients: steppedTxns, PerClient: 1, RPCTimeout: time.Second, Protocol: p, Observer: w,
		Retry: client.Retry{MaxAttempts: 1},
	})
	w.cluster.SetClients(w.clients)
	if err := repl.Start(); err != nil {
		t.Fatal(err)
	}
	for !w.cluster.Led() && w.loop.Step() {
	}
	return w
}

// run carries out a command, unless its transaction waits or has ended, and returns how all
// stand after it.
func (w *stepped) run(c *command) string {
	w.next = w.loop.Now().Add(c.wait + 10*time.Microsecond)
	if c.txn > 0 {
		switch p := w.programs[c.txn-1]; {
		case c.declared != nil:
			p.declared, p.state = c.declared, "waits"
			w.clients.StartClient(txnproto.ClientID(c.txn - 1))
		case p.state == "ready":
			p.now = c
		}
	}
	w.loop.RunUntil(w.next - 1)
	var all []string
	for i, p := range w.programs {
		if p.state != "" {
			all = append(all, fmt.Sprintf("t%d %s", i+1, p.state))
		}
	}
	return strings.Join(all, ", ")
}

func (w *stepped) AttemptEnded(a *client.AttemptRecord) {
	p := w.programs[a.Client]
	if p.state = a.Reason.String(); a.Outcome == txnproto.Committed {
		p.state = "committed"
	}
}

func (w *stepped) RequestEnded(*client.RequestRecord)  {}
func (w *stepped) Classes() []string                   { return []string{"stepped"} }
func (w *stepped) InitialKeys() uint64                 { return steppedKeys }
func (w *stepped) Initial(txnproto.Key) txnproto.Value { return 0 }
func (w *stepped) ValueBytes() int                     { return 8 }
func (w *stepped) Check(txnproto.View) error           { return nil }

// From implements txnproto.Sparse.
func (w *stepped) From(k txnproto.Key) (txnproto.Key, bool) {
	for _, p := range steppedPresent {
		if p >= k {
			return p, true
		}
	}
	return 0, false
}

func (w *stepped) Generator(_ rng.Seed, _ string, c txnproto.ClientID) txnproto.Generator {
	return theOnly{w.programs[c]}
}

// theOnly is the generator of one program.
type theOnly struct{ p txnproto.Program }

func (g theOnly) Next(txnproto.Program) txnproto.Program { return g.p }

// steppedProgram is a transaction that thinks until it is told its next step.
type steppedProgram struct {
	w        *stepped
	state    string // "": not begun
	declared []txnproto.Op
	now      *command // nil: none, or taken
	saved    bool
}

func (p *steppedProgram) Class() txnproto.ClassID                 { return 0 }
func (p *steppedProgram) Start(int, bool)                         {}
func (p *steppedProgram) Declare(ops []txnproto.Op) []txnproto.Op { return append(ops, p.declared...) }

func (p *steppedProgram) Next(_ *txnproto.Result, a *txnproto.Action) txnproto.Step {
	c := p.now
	if p.now = nil; c == nil || c.step == txnproto.StepRollbackTo && !p.saved {
		p.state = "ready"
		a.Think = p.w.next.Sub(p.w.loop.Now())
		return txnproto.StepThink
	}
	p.state, p.saved = "waits", p.saved || c.step == txnproto.StepSavepoint
	*a = c.act
	return c.step
}
