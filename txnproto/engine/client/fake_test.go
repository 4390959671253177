package client

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

const fakeOneWay = time.Millisecond

// fake is a Cluster that replies to messages after a fixed service time. Its answer field decides each reply.
type fake struct {
	tb      testing.TB
	loop    *event.Loop
	clients *Clients
	pool    wire.Pool
	leaders []txnproto.NodeID // the leader of each shard, or -1 if the shard has no leader
	service time.Duration
	// answer is called when a message has reached its node, and rewrites the message into the reply. If answer
	// returns false, no reply is sent, and the message is appended to f.held.
	answer func(m *wire.Message) bool
	held   []*wire.Message
	hears  func(m *wire.Message) // an optional callback that receives each message that a client sends
	sent   []sentMsg
	aborts map[txnproto.TxnID]int // the number of abort messages that have arrived for each attempt

	hArrive, hServed, hClient, hOracle event.HandlerID

	attempts []AttemptRecord
	requests []RequestRecord
	commits  []CommitRecord
}

// sentMsg holds the fields of a sent message that tests check.
type sentMsg struct {
	at      event.Time
	kind    wire.MsgKind
	tx      txnproto.Info
	opSeq   int32
	shard   txnproto.ShardID
	key     uint64
	ops     []txnproto.Op // the operations of a message that carries several
	nBranch int
	first   txnproto.ShardID // the shard of the message's first participant
}

func newFake(tb testing.TB, shards int) *fake {
	f := &fake{tb: tb, loop: event.New(), service: 100 * time.Microsecond, aborts: map[txnproto.TxnID]int{}}
	for s := range shards {
		f.leaders = append(f.leaders, txnproto.NodeID(s))
	}
	f.answer = func(m *wire.Message) bool { grant(m); return true }
	f.hArrive = f.loop.Handle("fake.arrive", func(i uint64) { f.loop.After(f.service, f.hServed, i) })
	f.hServed = f.loop.Handle("fake.served", f.served)
	f.hOracle = f.loop.Handle("fake.oracle", func(i uint64) {
		m := f.pool.At(i)
		m.Kind, m.Tx.TS = wire.MsgTimestampReply, f.clients.NewTS()
		f.loop.After(fakeOneWay, f.hClient, i)
	})
	f.hClient = f.loop.Handle("fake.client", func(i uint64) { f.clients.Deliver(f.pool.At(i)) })
	return f
}

// start creates the clients and starts them.
func (f *fake) start(w txnproto.Workload, cfg Config) {
	cfg.Observer, cfg.Recorder = f, f
	if cfg.Protocol == nil {
		cfg.Protocol = &txnproto.Protocol{}
	}
	if cfg.RPCTimeout == 0 {
		cfg.RPCTimeout = 50 * time.Millisecond
	}
	f.clients = New(f.loop, 11, w, f, cfg)
	f.clients.Start()
}

func (f *fake) run(d time.Duration) { f.loop.RunUntil(f.loop.Now().Add(d)) }

// finish closes the clients, and checks that no message has leaked and that latency components add up.
func (f *fake) finish() {
	f.tb.Helper()
	f.clients.Close()
	f.loop.Run()
	if f.clients.Busy() {
		f.tb.Error("a client is busy for ever")
	}
	if n := f.pool.Live(); n != 0 {
		f.tb.Errorf("%d messages are still in use", n)
	}
	for i := range f.requests {
		r := &f.requests[i]
		if r.Ending == EndGivenUp {
			continue
		}
		if sum, whole := r.Parts.Sum(), r.End.Sub(r.Arrival); sum != whole {
			f.tb.Errorf("request %d: its parts sum to %v, its latency is %v: %v", r.Request, sum, whole, r.Parts)
		}
		for p, d := range r.Parts {
			if d < 0 {
				f.tb.Errorf("request %d: %v of %v", r.Request, d, wire.Part(p))
			}
		}
	}
}

// grant turns m into a successful reply.
func grant(m *wire.Message) {
	switch m.Kind {
	case wire.MsgOp:
		m.Kind, m.Slot = wire.MsgReply, 4
		for more := true; more; more = m.Several && m.Turn() {
			m.Result.Row = txnproto.Row{Key: m.Op.Key, Version: 3, Value: 5, Exists: true}
		}
	case wire.MsgCommit, wire.MsgStatus:
		m.Kind, m.Outcome = wire.MsgOutcome, txnproto.Committed
	default:
		panic("nothing to grant: " + m.Kind.String())
	}
}

// refuse turns m into a reply that aborts its attempt.
func refuse(m *wire.Message, r txnproto.AbortReason) bool {
	if m.Kind == wire.MsgOp {
		m.Kind = wire.MsgReply
	} else {
		m.Kind, m.Outcome = wire.MsgOutcome, txnproto.Aborted
	}
	m.Reason = r
	return true
}

func (f *fake) served(i uint64) {
	m := f.pool.At(i)
	if m.Kind == wire.MsgRelease || m.Kind == wire.MsgEnd {
		f.pool.Free(m)
		return
	}
	if m.Kind == wire.MsgAbort {
		f.aborts[m.Tx.ID]++
		for j, h := range f.held {
			if h.Tx.ID == m.Tx.ID && h.Shard == m.Shard {
				f.pool.Free(h)
				f.held = append(f.held[:j], f.held[j+1:]...)
				break
			}
		}
		f.pool.Free(m)
		return
	}
	m.Parts[wire.PartCPUService] += f.service
	if !f.answer(m) {
		f.held = append(f.held, m)
		return
	}
	f.reply(m)
}

func (f *fake) reply(m *wire.Message) { f.loop.After(fakeOneWay, f.hClient, m.Index()) }

// letGo sends a successful reply to every message in f.held.
func (f *fake) letGo() {
	for _, m := range f.held {
		grant(m)
		f.reply(m)
	}
	f.held = nil
}

func (f *fake) ShardOf(k txnproto.Key) txnproto.ShardID {
	return txnproto.ShardID(int(k) % len(f.leaders))
}
func (f *fake) Shards() int { return len(f.leaders) }

func (f *fake) Covers(s txnproto.ShardID, lo, hi txnproto.Key) bool {
	for k := lo; k < hi; k++ {
		if f.ShardOf(k) == s {
			return true
		}
	}
	return false
}

func (f *fake) Leader(s txnproto.ShardID) (txnproto.NodeID, bool) {
	return f.leaders[s], f.leaders[s] >= 0
}
func (f *fake) Pool() *wire.Pool { return &f.pool }

// Nearest puts all nodes in one zone.
func (f *fake) Nearest(_ txnproto.ClientID, all []txnproto.NodeID) []txnproto.NodeID { return all }

// HostOf, Place and ToClient are stubs, because these tests do not set Config.AtNodes.
func (f *fake) HostOf(_ txnproto.ClientID, _ []txnproto.NodeID, _ bool, _ []txnproto.NodeID) txnproto.NodeID {
	return 0
}
func (f *fake) Place(txnproto.ClientID, txnproto.NodeID)      {}
func (f *fake) ToClient(_ txnproto.ClientID, m *wire.Message) { f.reply(m) }

// AskOracle replies with the next timestamp from the clients' counter. The request and the reply each take
// fakeOneWay.
func (f *fake) AskOracle(_ txnproto.ClientID, m *wire.Message) {
	f.sent = append(f.sent, sentMsg{at: f.loop.Now(), kind: m.Kind, tx: m.Tx, opSeq: m.OpSeq, shard: m.Shard, key: m.Key})
	f.loop.After(fakeOneWay, f.hOracle, m.Index())
}

func (f *fake) FromClient(_ txnproto.ClientID, m *wire.Message) event.Time {
	s := sentMsg{at: f.loop.Now(), kind: m.Kind, tx: m.Tx, opSeq: m.OpSeq, shard: m.Shard, key: m.Key, ops: slices.Clone(m.Ops), nBranch: len(m.Participants)}
	if s.nBranch > 0 {
		s.first = m.Participants[0].Shard
	}
	f.sent = append(f.sent, s)
	if f.hears != nil {
		f.hears(m)
	}
	at := f.loop.Now().Add(fakeOneWay)
	f.loop.At(at, f.hArrive, m.Index())
	return at
}

func (f *fake) AttemptEnded(a *AttemptRecord) { f.attempts = append(f.attempts, *a) }
func (f *fake) RequestEnded(r *RequestRecord) { f.requests = append(f.requests, *r) }

func (f *fake) Committed(c *CommitRecord) {
	r := *c
	r.Reads = append([]ReadVersion(nil), c.Reads...)
	r.Scans = append([]ScanRecord(nil), c.Scans...)
	f.commits = append(f.commits, r)
}

// kinds returns the kinds of the messages that an attempt has sent.
func (f *fake) kinds(t txnproto.TxnID) (ks []wire.MsgKind) {
	for i := range f.sent {
		if f.sent[i].tx.ID == t {
			ks = append(ks, f.sent[i].kind)
		}
	}
	return ks
}

// steps is a workload defined by a function, which returns the steps of client c's nth request.
type steps func(c txnproto.ClientID, n int) []step

// step is one step of a program.
type step struct {
	s     txnproto.Step
	op    txnproto.Op
	ops   []txnproto.Op
	think time.Duration

	savepoint int

	undeclared bool
}

func readKey(k txnproto.Key) step { return step{op: txnproto.Op{Kind: txnproto.Read, Key: k}} }
func writeKey(k txnproto.Key) step {
	return step{op: txnproto.Op{Kind: txnproto.Write, Key: k, Value: 1}}
}

func scanKeys(lo, hi txnproto.Key) step {
	return step{op: txnproto.Op{Kind: txnproto.Scan, Key: lo, End: hi}}
}
func pause(d time.Duration) step { return step{s: txnproto.StepThink, think: d} }

var (
	toCommit   = step{s: txnproto.StepCommit}
	toRollback = step{s: txnproto.StepRollback}
)

// always returns a workload whose requests all have the given steps.
func always(ss ...step) steps { return func(txnproto.ClientID, int) []step { return ss } }

func (steps) Classes() []string                   { return []string{"only"} }
func (steps) InitialKeys() uint64                 { return 100 }
func (steps) Initial(txnproto.Key) txnproto.Value { return 0 }
func (steps) ValueBytes() int                     { return 10 }
func (steps) Check(txnproto.View) error           { return nil }

func (w steps) Generator(_ rng.Seed, _ string, c txnproto.ClientID) txnproto.Generator {
	return &stepGen{w: w, client: c}
}

type stepGen struct {
	w      steps
	client txnproto.ClientID
	n      int
}

func (g *stepGen) Next(txnproto.Program) txnproto.Program {
	g.n++
	return &stepProgram{steps: g.w(g.client, g.n)}
}

type stepProgram struct {
	steps []step
	at    int
	fresh []bool // records the value of the parameter "fresh" in each call of Start
	last  []txnproto.Result
}

func (p *stepProgram) Class() txnproto.ClassID { return 0 }

func (p *stepProgram) Start(_ int, fresh bool) { p.at, p.fresh = 0, append(p.fresh, fresh) }

func (p *stepProgram) Next(last *txnproto.Result, a *txnproto.Action) txnproto.Step {
	if last != nil {
		p.last = append(p.last, *last)
	}
	s := &p.steps[p.at]
	p.at++
	a.Op, a.Ops, a.Think, a.Savepoint = s.op, s.ops, s.think, s.savepoint
	return s.s
}

// Declare implements txnproto.Declarer.
func (p *stepProgram) Declare(ops []txnproto.Op) []txnproto.Op {
	for i := range p.steps {
		if s := &p.steps[i]; s.s == txnproto.StepOp && !s.undeclared {
			ops = append(ops, s.op)
		}
		ops = append(ops, p.steps[i].ops...)
	}
	return ops
}
