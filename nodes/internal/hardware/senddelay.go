package hardware

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto/engine/wire"
)

// Send delay
//
// A controller call takes no virtual time, but its work does. Messages and log
// entries that an event produces leave the node when the CPU has done that event's work.

// eventCPU is the work of a node's controllers in one event. It is per event and not per
// instant, or clients that start together would wait for each other's work.
type eventCPU struct {
	event uint64
	work  time.Duration
	done  event.Time
}

// SubmitControllerCPU submits the work of concurrency control to the CPU. The caller attributes it in Work.
func (s *Server) SubmitControllerCPU(work time.Duration) {
	s.Work.ControlCPU += work
	s.CPU.Submit(work)
}

// ExtendSendDelay adds controller work to the current event.
func (s *Server) ExtendSendDelay(work time.Duration) {
	e := s.currentEvent()
	e.done, e.work = max(e.done, s.loop.Now()).Add(work), e.work+work
}

// DelaySendsUntil holds back what the current event sends until the given time.
func (s *Server) DelaySendsUntil(until event.Time) {
	e := s.currentEvent()
	e.done = max(e.done, until)
}

// currentEvent returns the work of the event that is running.
func (s *Server) currentEvent() *eventCPU {
	if current := s.loop.Processed(); s.eventCPU.event != current {
		s.eventCPU = eventCPU{event: current, done: s.loop.Now()}
	}
	return &s.eventCPU
}

// SendDelay returns how long a message that is sent now waits before it leaves.
func (s *Server) SendDelay() time.Duration {
	if s.eventCPU.event == s.loop.Processed() {
		return max(0, s.eventCPU.done.Sub(s.loop.Now()))
	}
	return 0
}

// BookSendDelay returns the departure time of a message that is sent now, and adds the time
// between from and then to the latency parts.
func (s *Server) BookSendDelay(p *wire.Parts, from event.Time) event.Time {
	departs := s.loop.Now().Add(s.SendDelay())
	if d := departs.Sub(from); d > 0 {
		service := min(d, s.eventCPU.work)
		p[wire.PartCPUService] += service
		p[wire.PartCPUQueue] += d - service
	}
	return departs
}
