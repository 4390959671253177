package causality

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// point is the execution of an event, or the end of a round within one.
type point struct {
	parent   *point // nil: it has no recorded cause
	at       event.Time
	index    int  // in Recorder.points
	lane     Lane // zero: unknown
	edge          // what happened between the parent and this point
	caused   bool // it descends from a named point
	direct   bool // and does so without a Wait
	critical bool

	handler event.HandlerID
	arg     uint64
}

// round is a queue of a shard's activities, which end in the order in which they began.
type round struct {
	shard txnproto.ShardID
	kind  Kind
}

// Recorder records one run. Its memory grows with every event.
type Recorder struct {
	loop    *event.Loop
	hRun    event.HandlerID
	sample  func(txnproto.ShardID)
	visited []txnproto.ShardID // by the current event
	pending []*point           // by argument of hRun
	points  []*point           // in order of execution
	current *point
	next    *point // of the next event to be scheduled, if it has been described
	rounds  map[round][]*point

	start, reply *point
	holds        []hold
	openHolds    map[Lane]int      // index in holds
	direct       map[Lane][]*point // the direct points, in order of execution
}

// hold is a Hold between two points. end is nil while it lasts.
type hold struct {
	lane       Lane
	start, end *point
	bound      bool
}

// NewRecorder records the events that are scheduled from now on. After each, it calls sample for the shards
// that the event has visited. sample should call Locks.
func NewRecorder(loop *event.Loop, sample func(txnproto.ShardID)) *Recorder {
	r := &Recorder{
		loop: loop, sample: sample, current: &point{},
		rounds: map[round][]*point{}, openHolds: map[Lane]int{}, direct: map[Lane][]*point{},
	}
	r.hRun = loop.Handle("causality.run", r.run)
	loop.Intercept(r.scheduled)
	return r
}

func (r *Recorder) scheduled(h event.HandlerID, arg uint64) (event.HandlerID, uint64) {
	p := r.next
	if r.next = nil; p == nil {
		p = &point{edge: edgeOf(r.loop.HandlerKind(h), r.current.lane)}
	}
	p.parent, p.handler, p.arg = r.current, h, arg
	r.pending = append(r.pending, p)
	return r.hRun, uint64(len(r.pending) - 1)
}

func (r *Recorder) run(i uint64) {
	p := r.pending[i]
	r.enter(p)
	r.loop.Call(p.handler, p.arg)
	if r.start != nil {
		for _, shard := range slices.Compact(r.visited) {
			r.sample(shard)
		}
	}
	r.visited = r.visited[:0]
	r.current = &point{} // the next event may be older than the recorder
}

// enter makes p the cause of what follows.
func (r *Recorder) enter(p *point) {
	p.at, p.index = r.loop.Now(), len(r.points)
	if p.lane == (Lane{}) {
		p.lane = p.parent.lane
	}
	p.caused = p.named || p.parent.caused
	p.direct = p.named || p.parent.direct && !p.waits()
	r.points, r.current = append(r.points, p), p
}

// waits reports whether p follows its parent after a wait.
func (p *point) waits() bool { return p.kind == Wait && p.at > p.parent.at }

// Start reports that the request starts in the current event.
func (r *Recorder) Start(client Lane) {
	r.start = &point{parent: r.current, lane: client, edge: edge{named: true}}
	r.enter(r.start)
}

// Reply reports that the client has its result.
func (r *Recorder) Reply() { r.reply = r.current }

// Send reports a message, whose arrival is the next event to be scheduled. It leaves after delay. from
// need only be a lane at the sender's site: the recorder knows which of several is running. named says
// that the message names a transaction.
func (r *Recorder) Send(from, to Lane, name string, delay time.Duration, named bool) {
	if lane := r.current.lane; lane.Role != 0 && lane.Site == from.Site {
		from = lane
	} else if lane.Role == 0 {
		r.current.lane = from
	}
	r.next = &point{lane: to, edge: edge{kind: Message, name: name, from: from, delay: delay, named: named}}
}

// Postpone is called by the network; see netsim.Net.SetTracer. The event that depart schedules is recorded without a
// cause, which keeps it out of charts. The event that is scheduled within resume is recorded as if the current event had
// scheduled it now.
func (r *Recorder) Postpone(depart func()) (resume func(schedule func())) {
	cause, described := r.current, r.next
	r.scheduleAs(&point{}, nil, depart)
	return func(schedule func()) { r.scheduleAs(cause, described, schedule) }
}

// scheduleAs records the event that schedule creates as next, with the given cause.
func (r *Recorder) scheduleAs(cause, next *point, schedule func()) {
	current := r.current
	r.current, r.next = cause, next
	schedule()
	r.current = current
}

// Describe overrides the kind of the next event to be scheduled, for a handler whose events are of
// several kinds. It does nothing if r is nil.
func (r *Recorder) Describe(kind event.Kind) {
	if r != nil {
		r.next = &point{edge: edgeOf(kind, r.current.lane)}
	}
}

// Timer describes the next event as the timer that owner sets with arg. Timers with equal names count
// as ticks of one periodic timer.
func (r *Recorder) Timer(owner any, arg uint64) {
	if namer, ok := owner.(txnproto.TimerNamer); ok {
		name := namer.TimerName(arg)
		r.next = &point{edge: edge{kind: Wait, name: name, wait: waitID{timer: name}}}
	}
}

// Begin reports the start of a LogWrite or of Heartbeats.
func (r *Recorder) Begin(shard txnproto.ShardID, lane Lane, kind Kind, name string, named bool) {
	if r.current.lane.Role == 0 {
		r.current.lane = lane
	}
	k := round{shard, kind}
	r.rounds[k] = append(r.rounds[k], &point{parent: r.current, lane: lane, edge: edge{kind: kind, name: name, named: named}})
}

// End reports the end of a shard's oldest activity of that kind. It does nothing if r is nil.
func (r *Recorder) End(shard txnproto.ShardID, kind Kind) {
	if r != nil {
		r.end(round{shard, kind})
	}
}

func (r *Recorder) end(k round) {
	if open := r.rounds[k]; len(open) > 0 {
		r.rounds[k] = open[1:]
		r.enter(open[0])
	}
}

// Visit reports that the current event may have changed a shard's locks. It does nothing if r is nil.
func (r *Recorder) Visit(shard txnproto.ShardID) {
	if r != nil {
		r.visited = append(r.visited, shard)
	}
}

// Locks reports whether a shard holds locks now. bound is as in Hold.
func (r *Recorder) Locks(shard Lane, held, bound bool) {
	switch i, open := r.openHolds[shard]; {
	case open && !held:
		r.holds[i].end = r.current
		delete(r.openHolds, shard)
	case held && !open:
		r.openHolds[shard] = len(r.holds)
		r.holds = append(r.holds, hold{lane: shard, start: r.current, bound: bound})
	}
}
