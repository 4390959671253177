package timeline

import (
	"bufio"
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// Trace writes a whole run in Chrome's trace event format, which Perfetto reads:
//
//	clients    a thread for each, with nested attempts, operations and waits,
//	           and an arrow from each blocker to the wait that it caused;
//	           a span for each request, from its arrival to its end
//	shards     operations and commits from their arrival at a shard until the reply leaves
//
// See "Trace Event Format", Google, 2016. Trace implements Keeper. It writes each attempt when it ends,
// so it needs memory only for each client's latest attempts.
type Trace struct {
	out       *bufio.Writer
	began     bool
	first     bool // the next event is the first of the file
	open      bool // the current event has an "args" object that is not closed yet
	clients   []clientTrack
	line      []byte
	spans     []span       // the spans of the current attempt
	enclosing []event.Time // a stack with the ends of the enclosing spans
	ids       uint64       // the last ID given to a request, an arrow or a step at a shard
}

// clientTrack remembers a client's latest attempts, from which arrows may start.
type clientTrack struct {
	latest [4]Attempt // without steps and waits
	n      int
}

// span is the time interval of a step or a wait, which is drawn as a slice on the thread of its client.
type span struct {
	from, to event.Time
	step     *Step // exactly one of step and wait is set
	wait     *Wait
}

// maxBlockers is the maximum number of blocking attempts that the trace names and draws arrows from for one wait.
// The limit is needed because, in a long queue, each attempt waits for all those ahead of it.
const maxBlockers = 3

// The process IDs of the trace, and the ID of the shards' single thread. Thread IDs are unique, and
// none is 0, which some viewers take for an idle processor.
const (
	clientsProcess = 1
	shardsProcess  = 2
	shardsThread   = 1 << 30
)

// threadOf returns the thread ID of a client.
func threadOf(c txnproto.ClientID) int { return int(c) + 1 }

// NewTrace returns a Trace that writes to w.
func NewTrace(w io.Writer) *Trace { return &Trace{out: bufio.NewWriter(w)} }

// Enough implements Keeper. A trace covers the whole run.
func (*Trace) Enough(_, _ event.Time) bool { return false }

// Close completes the file, and returns the first write error.
func (t *Trace) Close() error {
	t.start()
	_, _ = t.out.WriteString("\n]}\n") // bufio.Writer errors are sticky, so Flush reports them
	return t.out.Flush()
}

func (t *Trace) start() {
	if t.began {
		return
	}
	t.began, t.first = true, true
	_, _ = t.out.WriteString(`{"displayTimeUnit":"ms","traceEvents":[`)
	t.name("process_name", clientsProcess, threadOf(0), "clients")
	t.name("process_name", shardsProcess, shardsThread, "shards")
}

// Keep implements Keeper.
func (t *Trace) Keep(a *Attempt) {
	t.start()
	for int(a.Client) >= len(t.clients) {
		t.name("thread_name", clientsProcess, threadOf(txnproto.ClientID(len(t.clients))), "client "+strconv.Itoa(len(t.clients)))
		t.clients = append(t.clients, clientTrack{})
	}
	t.slice(a.Client, a.Begin, a.End, a.title(), "attempt")
	t.number("transaction", uint64(a.Txn))
	t.number("request", uint64(a.Request))
	t.number("attempt", uint64(a.Number))
	if a.KeyKnown {
		t.number("key", uint64(a.Key))
	}
	t.end()
	t.nest(a)
	for i := range t.spans {
		t.span(a, &t.spans[i])
	}
	for i := range a.Steps {
		t.atShard(a, &a.Steps[i])
	}
	c := &t.clients[a.Client]
	own := &c.latest[c.n%len(c.latest)]
	*own = *a
	own.Steps, own.Waits = nil, nil
	c.n++
}

// requestEnded implements requestKeeper. It writes a span of the request's whole latency. A client's requests overlap
// in an open loop and in a retry buffer, so they are asynchronous events.
func (t *Trace) requestEnded(r client.RequestRecord) {
	t.start()
	t.ids++
	edge := func(phase string, at event.Time) {
		t.begin(phase, clientsProcess, threadOf(r.Client), at, "request", "request")
		t.raw(`,"id":`, t.ids)
	}
	edge("b", r.Arrival)
	t.args()
	t.number("request", uint64(r.Request))
	t.text("outcome", r.Ending.String())
	if r.Reason == clienthook.DeadlineAbort {
		t.text("reason", r.Reason.String())
	}
	for p, d := range r.Parts {
		if d > 0 {
			t.number(wire.Part(p).String()+"_ns", uint64(d))
		}
	}
	t.end()
	edge("e", r.End)
	t.end()
}

// title returns the name of the attempt's slice, which is its outcome. Trace viewers choose a slice's colour by
// its name, ignoring digits.
func (a *Attempt) title() string {
	switch a.Ending {
	case Committed:
		return "committed"
	case RolledBack:
		return "rolled back"
	case Unfinished:
		return "unfinished"
	case Aborted:
		return "aborted: " + a.Reason.String()
	default:
		panic("timeline: unknown ending")
	}
}

// nest sorts the attempt's steps and waits so that they nest properly, as the slices of one thread
// must. If two waits at different shards overlap during a commit, it truncates the second.
func (t *Trace) nest(a *Attempt) {
	t.spans = t.spans[:0]
	for i := range a.Steps {
		s := &a.Steps[i]
		to := s.Answered
		if to == 0 {
			to = a.End
		}
		t.spans = append(t.spans, span{from: s.Sent, to: to, step: s})
	}
	for i := range a.Waits {
		if w := &a.Waits[i]; w.End > w.Begin {
			t.spans = append(t.spans, span{from: w.Begin, to: w.End, wait: w})
		}
	}
	slices.SortStableFunc(t.spans, func(x, y span) int {
		return cmp.Or(cmp.Compare(x.from, y.from), cmp.Compare(y.to, x.to))
	})
	t.enclosing = t.enclosing[:0]
	for i := range t.spans {
		s := &t.spans[i]
		for len(t.enclosing) > 0 && t.enclosing[len(t.enclosing)-1] <= s.from {
			t.enclosing = t.enclosing[:len(t.enclosing)-1]
		}
		if n := len(t.enclosing); n > 0 {
			s.to = min(s.to, t.enclosing[n-1])
		}
		t.enclosing = append(t.enclosing, s.to)
	}
}

func (t *Trace) span(a *Attempt, s *span) {
	if s.step != nil {
		t.slice(a.Client, s.from, s.to, s.step.title(), "operation")
		t.aboutStep(s.step)
		t.end()
		return
	}
	w := s.wait
	title := "waits"
	if w.Epoch {
		title = "waits for the epoch's end"
	}
	t.slice(a.Client, s.from, s.to, title, "wait")
	t.text("shard", w.Shard.String())
	if len(w.For) > 0 {
		t.number("key", uint64(w.Key))
		var names []string
		for _, who := range w.For[:min(len(w.For), maxBlockers)] {
			names = append(names, who.String())
		}
		t.text("for", strings.Join(names, "; "))
		t.number("others", uint64(len(w.For)-len(names)))
	}
	t.end()
	for _, who := range w.For[:min(len(w.For), maxBlockers)] {
		t.arrow(who, a.Client, s)
	}
}

// title returns the kind of the step.
func (s *Step) title() string {
	if s.Commit {
		return "commit"
	}
	return s.Op.String()
}

func (t *Trace) aboutStep(s *Step) {
	t.text("shard", s.Shard.String())
	if !s.Commit {
		t.number("key", uint64(s.Key))
	}
	if s.Refused != txnproto.NoReason {
		t.text("refused", s.Refused.String())
	}
}

// arrow draws an arrow from a blocking attempt to the end of a wait. The arrow starts at the end of the
// blocker or of the wait, whichever is earlier.
func (t *Trace) arrow(who Who, to txnproto.ClientID, wait *span) {
	if who.Request == 0 {
		return
	}
	end := wait.to - 1 // 1 ns early, so that the arrow ends inside the wait's slice
	from, known := t.lastMoment(who, end)
	if !known {
		return
	}
	t.ids++
	t.begin("s", clientsProcess, threadOf(who.Client), from, "in the way", "wait")
	t.raw(`,"id":`, t.ids)
	t.end()
	t.begin("f", clientsProcess, threadOf(to), end, "in the way", "wait")
	t.raw(`,"id":`, t.ids)
	t.line = append(t.line, `,"bp":"e"`...)
	t.end()
}

// lastMoment returns the latest time at which the attempt who was in progress, but no later than the argument
// most. It returns false if the attempt is too old to be remembered.
func (t *Trace) lastMoment(who Who, most event.Time) (event.Time, bool) {
	if int(who.Client) >= len(t.clients) {
		return most, true // this is its client's first attempt
	}
	newest := txnproto.TxnID(0)
	for i := range t.clients[who.Client].latest {
		a := &t.clients[who.Client].latest[i]
		if a.Txn == who.Txn {
			return max(min(most, a.End-1), a.Begin), true
		}
		newest = max(newest, a.Txn)
	}
	return most, newest < who.Txn
}

// atShard writes the time that a step spent at its shard. Steps overlap there, so they are asynchronous
// events and not slices of a thread.
func (t *Trace) atShard(a *Attempt, s *Step) {
	if s.Left == 0 {
		return
	}
	t.ids++
	for _, end := range []struct {
		phase string
		at    event.Time
	}{{"b", s.Reached}, {"e", s.Left}} {
		t.begin(end.phase, shardsProcess, shardsThread, end.at, s.Shard.String()+" "+s.title(), "shard")
		t.raw(`,"id":`, t.ids)
		if end.phase == "b" {
			t.args()
			t.text("for", a.Who.String())
			t.aboutStep(s)
		}
		t.end()
	}
}
