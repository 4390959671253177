package netsim

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
)

// recovery implements Config.FastRetransmit. It treats each directed link as one TCP connection.
//
// The sender retransmits a lost message at the earlier of two times:
//
//   - One round trip after the link's next transmission that is not lost. That transmission's acknowledgement
//     reveals the loss, as in RACK (RFC 8985) without a reordering window.
//   - When the message's retransmission timer expires. Each expiry doubles the timeout (RFC 6298, section 5.5).
//
// The receiver delivers no message before the lost ones that were transmitted before it. In this example, A is lost,
// and B waits for A's retransmission:
//
//	sender    A ── B ─────────── A again
//	           ╲    ╲          ╱  ╲
//	receiver   lost  holds B ─     delivers A, then B
//
// Unlike in TCP, acknowledgements are never lost, there are no tail loss probes, a retransmission uses no bandwidth,
// and a loss does not reduce the sending rate.
//
// A message's arrival thus depends on later messages, and cannot be scheduled when it is sent. Instead, each
// transmission is an event, which schedules the arrivals that it makes possible.
type recovery struct {
	net         *Net
	connections []*connection // indexed like Net.links; nil until the link is used
	segments    []segment
	free        []uint32
	tracer      tracer // nil unless SetTracer was called

	hDepart, hRetransmit event.HandlerID
}

// connection is the state of loss recovery on one directed link. Its lists have indexes into recovery.segments.
type connection struct {
	*route
	// held has the segments that have departed and whose arrivals are not yet scheduled, in order of departure. The
	// latest transmission of the first one was lost.
	held []uint32
	// unnoticed has the segments that were lost since the last transmission that was not.
	unnoticed []uint32
	// releasedAt is the arrival time of the last segment that was held. No later segment arrives before it.
	releasedAt event.Time
	// lastFIFO is the departure time of the latest FIFO message.
	lastFIFO event.Time
}

// segment is a message whose arrival is not yet scheduled.
type segment struct {
	conn    *connection
	handler event.HandlerID
	arg     uint64
	resume  func(schedule func()) // from tracer.Postpone; nil without a tracer

	latency time.Duration // of the transmission that is not lost
	arrives event.Time    // the earliest possible arrival; it is final once lost is false
	losses  int           // how many further transmissions will be lost
	lost    bool          // the latest transmission was lost

	timeouts     int        // how often the retransmission timer has expired
	timesOutAt   event.Time // when it expires next
	retransmitAt event.Time // timesOutAt, or earlier if the sender will notice the loss before then
	timer        event.Timer
}

// A tracer records which event causes which. It would otherwise attribute a message's arrival to the event that
// schedules it, which under Config.FastRetransmit is not the event that sent the message.
// In the drawing of a single request, the wait of a client's message for a fast retransmission is part of the reply.
type tracer interface {
	// Postpone is called when a message is sent. It must call depart, which schedules an event that is internal to
	// the network. The message's arrival is later scheduled within a call of resume.
	Postpone(depart func()) (resume func(schedule func()))
}

// SetTracer reports the messages that are sent from now on to t.
func (n *Net) SetTracer(t tracer) {
	if n.recovery != nil {
		n.recovery.tracer = t
	}
}

// Blocked reports whether a message that is sent now may have to wait for an earlier one that was lost on its link.
// It is always false without Config.FastRetransmit.
func (n *Net) Blocked(from, to Site) bool {
	if n.recovery == nil {
		return false
	}
	c := n.recovery.connections[n.linkIndex(from, to)]
	return c != nil && (len(c.held) > 0 || c.releasedAt >= n.loop.Now())
}

// HeldBack returns the number of messages that wait for an earlier one that was lost on their link. Every other message
// in flight has an event pending, but these have none.
func (n *Net) HeldBack() (count int) {
	if n.recovery == nil {
		return 0
	}
	for _, c := range n.recovery.connections {
		if c == nil {
			continue
		}
		for _, i := range c.held {
			if !n.recovery.segments[i].lost {
				count++
			}
		}
	}
	return count
}

func newRecovery(n *Net) *recovery {
	r := &recovery{net: n, connections: make([]*connection, len(n.links))}
	r.hDepart = n.loop.Handle("netsim.depart", r.depart)
	r.hRetransmit = n.loop.Handle("netsim.retransmit", r.retransmit)
	return r
}

// send schedules the first transmission of s, which carries m.
func (r *recovery) send(m *Parcel, departs event.Time, s segment) {
	link := r.net.linkIndex(m.From, m.To)
	if r.connections[link] == nil {
		r.connections[link] = &connection{route: r.net.links[link].route, releasedAt: -1}
	}
	s.conn = r.connections[link]
	if m.FIFO {
		departs = max(departs, s.conn.lastFIFO)
		s.conn.lastFIFO = departs
	}
	i := freelist.Index(&r.segments, &r.free)
	r.segments[i] = s
	if r.tracer != nil {
		r.segments[i].resume = r.tracer.Postpone(func() { r.net.loop.At(departs, r.hDepart, uint64(i)) })
	} else {
		r.net.loop.At(departs, r.hDepart, uint64(i))
	}
}

// depart makes the first transmission of segment i.
func (r *recovery) depart(i uint64) {
	s := &r.segments[i]
	c := s.conn
	if s.losses == 0 && len(c.held) == 0 {
		r.scheduleArrival(uint32(i), max(s.arrives, c.releasedAt))
		return
	}
	c.held = append(c.held, uint32(i))
	r.transmit(uint32(i))
}

func (r *recovery) retransmit(i uint64) {
	if s := &r.segments[i]; s.retransmitAt == s.timesOutAt {
		s.timeouts++
	}
	r.transmit(uint32(i))
}

// transmit makes one transmission of segment i, which is held.
func (r *recovery) transmit(i uint32) {
	s, now := &r.segments[i], r.net.loop.Now()
	c := s.conn
	if s.lost = s.losses > 0; s.lost {
		s.losses--
		s.timesOutAt = now.Add(c.timeoutAfter(s.timeouts))
		r.scheduleRetransmission(i, s.timesOutAt)
		c.unnoticed = append(c.unnoticed, i)
		r.net.latest = max(r.net.latest, s.timesOutAt.Add(s.latency))
		return
	}
	s.arrives = max(s.arrives, now.Add(s.latency))
	r.noticeLosses(c, now.Add(c.roundTrip))
	r.release(c)
}

func (r *recovery) scheduleRetransmission(i uint32, at event.Time) {
	s := &r.segments[i]
	s.retransmitAt, s.timer = at, r.net.loop.Schedule(at, r.hRetransmit, uint64(i))
}

// noticeLosses brings the retransmissions of c's unnoticed segments forward to the time of an acknowledgement.
func (r *recovery) noticeLosses(c *connection, acknowledged event.Time) {
	for _, i := range c.unnoticed {
		if s := &r.segments[i]; s.lost && acknowledged < s.retransmitAt {
			r.net.loop.Cancel(s.timer)
			r.scheduleRetransmission(i, acknowledged)
		}
	}
	c.unnoticed = c.unnoticed[:0]
}

// release schedules the arrivals of c's held segments, up to the first that is still lost.
func (r *recovery) release(c *connection) {
	for len(c.held) > 0 && !r.segments[c.held[0]].lost {
		i := c.held[0]
		c.held, c.releasedAt = c.held[1:], max(c.releasedAt, r.segments[i].arrives)
		r.scheduleArrival(i, c.releasedAt)
	}
}

// scheduleArrival schedules the handler of segment i, and frees the segment.
func (r *recovery) scheduleArrival(i uint32, at event.Time) {
	if s := &r.segments[i]; s.resume != nil {
		s.resume(func() { r.net.loop.At(at, s.handler, s.arg) })
	} else {
		r.net.loop.At(at, s.handler, s.arg)
	}
	r.free = append(r.free, i)
}
