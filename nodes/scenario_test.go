package nodes

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	_ "interleave/txnproto/commit/parallel"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// TestScenarios runs the files of testdata/scenarios: a few transactions, a
// controller whose verdicts the file gives, and a log whose leaders and commits
// it steers. What a command prints is what happened during it, in order: calls
// of the controllers, entries that reached a log, writes installed, and what
// clients heard.
//
//	world [shards=n] [reads-asked] [drop-readonly] [coordinator-log] [commit=name] [declares] [buffered] [cpu=d] [elect=d] [attempts=n]
//	client                       a client with one request on each line: steps separated by ;
//	start                        set the clients going
//	rule call=access|prepare shard=s1 verdict=grant|wait|abort:<reason> [kill=<reason>] [always]
//	hold shard=s1 kind=commit|prepare|finish|commit-all|install    keep such entries from the log
//	release                      let them go
//	survive / vanish             entries under way when a leader falls: kept, lost
//	resolve shard=s1 txn=1 verdict=…
//	kill shard=s1 txn=1 reason=…
//	wound shard=s1 txn=1
//	decide shard=s1 from=s2 txn=1        an abort decision, sent by hand
//	crash / restart node=n1, depose shard=s1 [next=n2]
//	run for=d
//	state                        branches and commits, prepared and decided in the logs
//	rows                         the rows that differ from their initial state
//	finish                       close the clients, check what must hold at the end
func TestScenarios(t *testing.T) {
	datadriven.Walk(t, "testdata/scenarios", func(t *testing.T, path string) {
		s := &scenario{t: t}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			s.t = t
			return s.command(t, d)
		})
	})
}

// scenario is the state of one file.
type scenario struct {
	t        *testing.T
	setup    setup
	programs [][]string // by client and request
	w        *world
	rules    []*rule
	holds    map[string]bool                    // "s1 commit"
	hosts    map[txnproto.ShardID]txnproto.Host // as the controllers have them
	elect    time.Duration                      // how long a shard is without a leader; 0: the default
	trace    strings.Builder
}

type rule struct {
	call    string
	shard   txnproto.ShardID
	verdict txnproto.Answer
	kill    txnproto.AbortReason // what the controller asks its host to abort the transaction for meanwhile
	always  bool
	used    bool
}

func (s *scenario) logf(format string, args ...any) { fmt.Fprintf(&s.trace, format+"\n", args...) }

func (s *scenario) command(t *testing.T, d *datadriven.TestData) string {
	s.trace.Reset()
	a := args{t, d, map[string]bool{}}
	switch d.Cmd {
	case "world":
		s.world(a)
	case "client":
		s.programs = append(s.programs, strings.Split(strings.TrimSpace(d.Input), "\n"))
	case "start":
		s.start()
	case "rule":
		r := &rule{call: a.str("call"), shard: a.shard("shard"), verdict: a.verdict(), always: a.has("always")}
		if a.has("kill") {
			r.kill = a.reason(a.str("kill"))
		}
		s.rules = append(s.rules, r)
	case "hold":
		s.holds[fmt.Sprintf("%v %s", a.shard("shard"), a.str("kind"))] = true
	case "release":
		s.holds = map[string]bool{}
		s.w.script.release()
	case "survive", "vanish":
		yes := d.Cmd == "survive"
		s.w.script.survives = func(txnproto.ShardID, *shardlog.Entry) bool { return yes }
	case "resolve":
		h := s.w.cluster.serving[a.shard("shard")]
		s.hosts[h.shard].Resolve(s.txn(h, a), a.verdict())
		h.host.ApplyEffects()
	case "kill":
		h := s.w.cluster.serving[a.shard("shard")]
		s.logf("killed: %v", s.hosts[h.shard].Kill(s.txn(h, a), a.reason(a.str("reason"))))
		h.host.ApplyEffects()
	case "wound":
		h := s.w.cluster.serving[a.shard("shard")]
		h.host.Host().Wound(s.txn(h, a), txnproto.Wounded)
		h.host.ApplyEffects()
	case "decide":
		s.decide(a)
	case "crash":
		s.w.cluster.Crash(a.node("node"))
	case "restart":
		if err := s.w.cluster.Restart(a.node("node")); err != nil {
			t.Fatal(err)
		}
	case "depose":
		if a.has("next") {
			s.w.script.groups[a.shard("shard")].prefer = int(a.node("next"))
		}
		s.w.script.depose(a.shard("shard"))
	case "run":
		s.w.loop.RunUntil(s.w.loop.Now().Add(a.dur("for")))
	case "state":
		s.state()
	case "rows":
		s.rows()
	case "finish":
		s.w.finish()
	default:
		d.Fatalf(t, "unknown command %s", d.Cmd)
	}
	a.allUsed()
	return s.trace.String()
}

func (s *scenario) world(a args) {
	s.holds, s.hosts = map[string]bool{}, map[txnproto.ShardID]txnproto.Host{}
	s.setup = setup{
		seed: 1, shards: a.num("shards", 2), scripted: true, latency: time.Millisecond, noCPU: true, accounts: 12,
		protocol: &txnproto.Protocol{Name: "scripted", DropReadOnly: a.has("drop-readonly"), Declares: a.has("declares"), New: s.controller},
	}
	if !a.has("reads-asked") {
		s.setup.protocol.Reads = txnproto.ReadsValidated
	}
	if a.has("coordinator-log") {
		s.setup.protocol.DropReadOnly = true
		s.setup.protocol.CoordinatorLog = true
	}
	if a.has("commit") {
		s.setup.commit, _ = commit.Named(a.str("commit"))
	}
	if a.has("elect") {
		s.elect = a.dur("elect")
	}
	if a.has("cpu") {
		s.setup.cpu = a.dur("cpu")
	}
	s.setup.clients.BufferWrites = a.has("buffered")
	s.setup.protocol = guard(s.setup.protocol, s.t.Errorf)
	s.setup.clients.Retry = client.Retry{Policy: client.RetryFixed, Base: 10 * time.Millisecond, MaxAttempts: a.num("attempts", 1)}
}

func (s *scenario) start() {
	s.setup.workload = texts{s}
	s.setup.clients.Clients, s.setup.clients.PerClient = len(s.programs), len(s.programs[0])
	s.w = newWorld(s.t, s.setup)
	s.w.script.hold = func(sh txnproto.ShardID, e *shardlog.Entry) bool {
		return s.holds[fmt.Sprintf("%v %s", sh, entryNames[e.Kind])]
	}
	if s.elect > 0 {
		s.w.script.electDelay = s.elect
	}
	s.w.script.onLog = func(sh txnproto.ShardID, e *shardlog.Entry) {
		outcome := ""
		if e.Kind == shardlog.EntryFinish {
			outcome = " " + e.Outcome.String()
		}
		s.logf("%v: log: %s of %v%s", sh, entryNames[e.Kind], e.Txn, outcome)
	}
	s.w.seen.onAttempt = func(r *client.AttemptRecord) {
		if r.Outcome == txnproto.Committed {
			s.logf("client %d: %v committed", r.Client, r.Txn)
		} else {
			s.logf("client %d: %v aborted: %v", r.Client, r.Txn, r.Reason)
		}
	}
	s.w.seen.onRequest = func(r *client.RequestRecord) {
		s.logf("client %d: request %v after %d attempts", r.Client, r.Ending, r.Attempts)
	}
	s.w.clients.Start()
}

var entryNames = map[shardlog.EntryKind]string{shardlog.EntryNoop: "no-op", shardlog.EntryCommit: "commit", shardlog.EntryPrepare: "prepare", shardlog.EntryFinish: "finish", shardlog.EntryBatch: "batch", shardlog.EntryCommitAll: "commit-all", shardlog.EntryInstall: "install", shardlog.EntryRan: "ran"}

func (s *scenario) txn(h *leadership, a args) *txnproto.Txn {
	for b := range h.host.Branches {
		if b.Tx.ID == txnproto.TxnID(a.num("txn", 0)) {
			return b.Tx
		}
	}
	a.d.Fatalf(s.t, "no such branch")
	return nil
}

// decide sends an abort decision to a participant, as its coordinator would.
func (s *scenario) decide(a args) {
	c, from := s.w.cluster, a.shard("from")
	m := c.pool.New(wire.MsgDecide)
	m.Tx, m.Shard, m.From, m.Outcome = s.txn(c.serving[a.shard("shard")], a).Info, a.shard("shard"), from, txnproto.Aborted
	c.serving[from].ToShard(m)
}

func (s *scenario) state() {
	for sh, h := range s.w.cluster.serving {
		if h == nil {
			s.logf("%v: no leader", txnproto.ShardID(sh))
			continue
		}
		for b := range h.host.Branches {
			s.logf("%v: branch %v %s, %d puts", h.shard, b.Tx.ID, b.State, len(b.Tx.Puts))
		}
		for co := range h.host.Coordinations {
			state, votes, acks := "voting", co.Unanswered(), 0
			if b := co.Local(); b != nil && b.State() == commit.Validating {
				votes++
			}
			if co.Outcome() == txnproto.Committed {
				state, votes, acks = "decided", 0, votes
			} else if h.machine.Prepared.Get(co.Tx().ID) != nil {
				state, votes, acks = "staged", 0, votes
			} else if votes == 0 {
				state = "logging"
			}
			s.logf("%v: commit of %v: %s, %d votes and %d acks missing", h.shard, co.Tx().ID, state, votes, acks)
		}
		for _, p := range h.machine.InDoubt() {
			s.logf("%v: log holds %v prepared", h.shard, p.Info.ID)
		}
		for _, p := range shardlog.ByTxn(&h.machine.Decided) {
			s.logf("%v: log holds the decision on %v for %v", h.shard, p.Info.ID, p.Participants)
		}
	}
}

func (s *scenario) rows() {
	v := s.w.cluster.View()
	for k := range txnproto.Key(s.w.cluster.cfg.Workload.InitialKeys()) {
		if r := v.Get(k); r.Version > 0 {
			s.logf("%d = %d, version %d, exists %v", k, r.Value, r.Version, r.Exists)
		}
	}
	v.Inserted(func(r txnproto.Row) { s.logf("inserted %d = %d, version %d", r.Key, r.Value, r.Version) })
}

// args reads a command's arguments; one that is not read is an error.
type args struct {
	t    *testing.T
	d    *datadriven.TestData
	used map[string]bool
}

func (a args) has(k string) bool {
	a.used[k] = true
	return a.d.HasArg(k)
}

func (a args) str(k string) string {
	a.used[k] = true
	var v string
	a.d.ScanArgs(a.t, k, &v)
	return v
}

func (a args) num(k string, absent int) int {
	if !a.has(k) {
		return absent
	}
	n, err := strconv.Atoi(a.str(k))
	if err != nil {
		a.d.Fatalf(a.t, "%s: %v", k, err)
	}
	return n
}

func (a args) dur(k string) time.Duration {
	v, err := time.ParseDuration(a.str(k))
	if err != nil {
		a.d.Fatalf(a.t, "%s: %v", k, err)
	}
	return v
}

func (a args) nth(k, prefix string) int {
	n, err := strconv.Atoi(strings.TrimPrefix(a.str(k), prefix))
	if err != nil || n < 1 {
		a.d.Fatalf(a.t, "%s: want %s1 and so on", k, prefix)
	}
	return n - 1
}

func (a args) shard(k string) txnproto.ShardID { return txnproto.ShardID(a.nth(k, "s")) }
func (a args) node(k string) txnproto.NodeID   { return txnproto.NodeID(a.nth(k, "n")) }

func (a args) reason(name string) txnproto.AbortReason {
	for r := txnproto.NoReason + 1; r < txnproto.NumReasons; r++ {
		if r.String() == name {
			return r
		}
	}
	a.d.Fatalf(a.t, "no reason is named %q", name)
	return 0
}

func (a args) verdict() txnproto.Answer {
	switch v := a.str("verdict"); {
	case v == "grant":
		return txnproto.Granted
	case v == "wait":
		return txnproto.Waiting
	case strings.HasPrefix(v, "abort:"):
		return txnproto.Abort(a.reason(strings.TrimPrefix(v, "abort:")))
	default:
		a.d.Fatalf(a.t, "no verdict is named %q", v)
		return txnproto.Granted
	}
}

func (a args) allUsed() {
	for _, arg := range a.d.CmdArgs {
		if !a.used[arg.Key] {
			a.d.Fatalf(a.t, "unknown argument %s", arg.Key)
		}
	}
}

// ruled is the controller of a scenario: it grants but where a rule says otherwise.
type ruled struct {
	s     *scenario
	shard txnproto.ShardID
}

func (s *scenario) controller(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
	s.hosts[h.Shard()] = h
	return &ruled{s, h.Shard()}
}

func (c *ruled) rule(call string, tx *txnproto.Txn) txnproto.Answer {
	for _, r := range c.s.rules {
		if r.call == call && r.shard == c.shard && !r.used {
			r.used = !r.always
			if r.kill != txnproto.NoReason {
				c.s.hosts[c.shard].Kill(tx, r.kill)
			}
			return r.verdict
		}
	}
	return txnproto.Granted
}

func (c *ruled) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	v := c.rule("access", tx)
	c.s.logf("%v: %v %v %d: %v", c.shard, tx.ID, op.Kind, op.Key, v)
	return v
}

func (c *ruled) Prepare(tx *txnproto.Txn) txnproto.Answer {
	v := c.rule("prepare", tx)
	c.s.logf("%v: %v prepare: %v", c.shard, tx.ID, v)
	return v
}

func (c *ruled) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	c.s.logf("%v: %v %v", c.shard, tx.ID, o)
}

func (c *ruled) Recover(tx *txnproto.Txn) {
	c.s.logf("%v: %v recovered with %d puts", c.shard, tx.ID, len(tx.Puts))
}

// texts is the workload of a scenario: each client has the program its file gives.
type texts struct{ s *scenario }

func (texts) Classes() []string                   { return []string{"scripted"} }
func (texts) InitialKeys() uint64                 { return 12 }
func (texts) Initial(txnproto.Key) txnproto.Value { return 100 }
func (texts) ValueBytes() int                     { return 10 }
func (texts) Check(txnproto.View) error           { return nil }

func (w texts) Generator(_ rng.Seed, _ string, c txnproto.ClientID) txnproto.Generator {
	return &textGen{s: w.s, client: c, requests: w.s.programs[c]}
}

type textGen struct {
	s        *scenario
	client   txnproto.ClientID
	requests []string
	next     int
}

func (g *textGen) Next(txnproto.Program) txnproto.Program {
	request := g.requests[g.next%len(g.requests)]
	g.next++
	return &text{s: g.s, client: g.client, steps: strings.Split(request, ";")}
}

type text struct {
	s      *scenario
	client txnproto.ClientID
	steps  []string
	at     int
}

func (p *text) Class() txnproto.ClassID { return 0 }

func (p *text) Start(int, bool) { p.at = 0 }

var opsByName = map[string]txnproto.OpKind{
	"read": txnproto.Read, "lock": txnproto.ReadForUpdate, "write": txnproto.Write, "modify": txnproto.Modify,
	"insert": txnproto.Insert, "delete": txnproto.Delete, "scan": txnproto.Scan,
}

func (p *text) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	if last != nil {
		p.report(last)
	}
	f := strings.Fields(p.steps[p.at])
	p.at++
	switch f[0] {
	case "commit":
		return txnproto.StepCommit
	case "rollback":
		return txnproto.StepRollback
	case "think":
		d, err := time.ParseDuration(f[1])
		if err != nil {
			panic(err)
		}
		a.Think = d
		return txnproto.StepThink
	}
	a.Op = p.op(f)
	return txnproto.StepOp
}

// Declare implements txnproto.Declarer.
func (p *text) Declare(ops []txnproto.Op) []txnproto.Op {
	for _, step := range p.steps {
		f := strings.Fields(step)
		if _, ok := opsByName[f[0]]; ok {
			ops = append(ops, p.op(f))
		}
	}
	return ops
}

// op reads an operation.
func (*text) op(f []string) txnproto.Op {
	kind, ok := opsByName[f[0]]
	if !ok {
		panic("no step is named " + f[0])
	}
	n := make([]int, 3)
	for i := range f[1:] {
		var err error
		if n[i], err = strconv.Atoi(f[i+1]); err != nil {
			panic(err)
		}
	}
	if kind == txnproto.Scan {
		return txnproto.Op{Kind: kind, Key: txnproto.Key(n[0]), End: txnproto.Key(n[1])}
	}
	return txnproto.Op{Kind: kind, Key: txnproto.Key(n[0]), Value: txnproto.Value(n[1])}
}

func (p *text) report(r *txnproto.Result) {
	if p.s.w == nil || r.Rows == nil {
		return
	}
	var b strings.Builder
	for _, row := range r.Rows {
		fmt.Fprintf(&b, " %d", row.Key)
		switch {
		case !row.Exists:
			b.WriteString("=absent")
		default:
			fmt.Fprintf(&b, "=%d", row.Value)
		}
		if row.Own {
			b.WriteString("(own)")
		}
	}
	p.s.logf("client %d: scanned%s", p.client, b.String())
}
