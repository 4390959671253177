package hardware

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// The CPU time of messages
//
// A machine spends the same CPU time on each message that it sends or receives. A receiver must also be woken, which
// the messages share that arrive before it gets a CPU. A message is thus cheaper under load.
//
// A receiver queues for a CPU before it sees the message. A sender does not queue, because it is already
// running: as for a controller's work, the time is added at the end of the queue, and delays only what the
// current event sends.

// MessageCosts are the CPU times of communication.
type MessageCosts struct {
	Message time.Duration // to send or to receive one
	Wakeup  time.Duration // to wake a receiver
	Apply   time.Duration // for a follower to apply one row of a log entry
}

// Charged reports whether messages cost CPU time.
func (c MessageCosts) Charged() bool { return c.Message > 0 || c.Wakeup > 0 }

// Traffic says whose message a machine spends CPU time on.
type Traffic uint8

// The kinds of traffic.
const (
	Transactions Traffic = iota // operations, commit protocols, controllers and services
	Replication                 // log entries, their acknowledgements, and the heartbeats that confirm reads
)

// Send charges the CPU for a message that is ready after the given delay, and returns the delay after which it leaves.
// The messages of one event leave one after another.
func (s *Server) Send(t Traffic, ready time.Duration) time.Duration {
	d := s.costs.Message
	if d == 0 {
		return ready
	}
	s.Work.addMessage(t, d)
	s.CPU.Submit(d)
	e, now := s.currentEvent(), s.loop.Now()
	e.done = max(e.done, now).Add(d) // for later messages, this time is queueing and not their own service
	return max(ready+d, e.done.Sub(now))
}

// ReceptionTime returns the CPU time for receiving a message that arrives now.
func (s *Server) ReceptionTime() time.Duration {
	if s.loop.Now() < s.wakesAt {
		return s.costs.Message
	}
	return s.costs.Message + s.costs.Wakeup
}

// ChargeReception records that a message has been queued for its ReceptionTime, which begins at start. It returns how much
// later the message is received, because the wake-up that it shares is still running on another CPU.
func (s *Server) ChargeReception(t Traffic, start event.Time) (delay time.Duration) {
	s.Work.addMessage(t, s.ReceptionTime())
	if s.loop.Now() >= s.wakesAt {
		s.wakesAt = start
		return 0
	}
	return max(0, s.wakesAt.Add(s.costs.Wakeup).Sub(start))
}

// Receive queues a message for the CPU, and returns when its reception begins and ends.
func (s *Server) Receive(t Traffic) (start, done event.Time) {
	start, done = s.CPU.Submit(s.ReceptionTime())
	delay := s.ChargeReception(t, start)
	return start.Add(delay), done.Add(delay)
}

// ReceiveInline is Receive for a message that is handled at once. What the current event sends waits for the CPU instead.
func (s *Server) ReceiveInline(t Traffic) {
	start, done := s.Receive(t)
	s.DelaySendsUntil(start)
	s.ExtendSendDelay(done.Sub(start))
}

// ChargesMessages reports whether messages cost CPU time.
func (s *Server) ChargesMessages() bool { return s.costs.Charged() }

// Apply charges a follower for the rows of the log entries that it has received. Nothing waits for that work.
// Under full replication the log holds inputs and no rows, and each region pays for executing them instead.
func (s *Server) Apply(shard txnproto.ShardID, rows int) {
	if d := time.Duration(rows) * s.costs.Apply; d > 0 {
		s.Work.ApplyCPU += d
		*freelist.At(&s.ApplyByShard, int(shard)) += d
		s.CPU.Submit(d)
	}
}
