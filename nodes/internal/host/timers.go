package host

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wrapping"
)

// timers are those that a controller or a commit protocol sets. One that expires during a pause has
// left the event loop, but can still be cancelled by an event that was deferred before it. So in
// runs with faults the pending timers are also tracked here.
type timers struct {
	h       *Host
	hExpire event.HandlerID
	expire  func(arg uint64)

	ids     map[event.Timer]uint64 // nil without faults
	pending map[uint64]pendingTimer
	lastID  uint64
}

type pendingTimer struct {
	handle event.Timer
	arg    uint64
}

func (t *timers) init(h *Host, name string, kind event.Kind, expire func(arg uint64)) {
	t.h, t.hExpire, t.expire = h, h.lead.Register(name, kind, t.onExpiry), expire
	if h.c.cfg.MayPause {
		t.ids, t.pending = map[event.Timer]uint64{}, map[uint64]pendingTimer{}
	}
}

func (t *timers) set(d time.Duration, arg uint64) event.Timer {
	loop, at := t.h.c.loop, t.h.Now().Add(d)
	if t.h.c.Recorder != nil {
		t.describe(arg)
	}
	if t.ids == nil {
		return loop.Schedule(at, t.hExpire, arg)
	}
	t.lastID++
	handle := loop.Schedule(at, t.hExpire, t.lastID)
	t.ids[handle], t.pending[t.lastID] = t.lastID, pendingTimer{handle, arg}
	return handle
}

// describe has the timer's owner name it for the recorder.
func (t *timers) describe(arg uint64) {
	switch h := t.h; t {
	case &h.timers:
		namer, _ := txnproto.As[txnproto.TimerNamer](h.ctl)
		h.c.Recorder.Timer(namer, arg)
	case &h.env.timers:
		h.c.Recorder.Timer(h.role.(txnproto.Timed), arg)
	}
}

func (t *timers) cancel(handle event.Timer) bool {
	cancelled := t.h.c.loop.Cancel(handle)
	if t.ids != nil {
		_, cancelled = t.take(t.ids[handle])
	}
	return cancelled
}

// take removes a pending timer and returns its argument.
func (t *timers) take(id uint64) (arg uint64, ok bool) {
	p, ok := t.pending[id]
	delete(t.pending, id)
	delete(t.ids, p.handle)
	return p.arg, ok
}

func (t *timers) onExpiry(arg uint64) {
	pending := true
	if t.ids != nil {
		arg, pending = t.take(arg)
	}
	if h := t.h; pending && !h.stopped {
		t.expire(arg)
		h.effects.drain()
	}
}

// timed returns the controller, which has set a timer.
func (h *Host) timed() txnproto.Timed {
	timed, ok := txnproto.As[txnproto.Timed](h.ctl)
	if !ok {
		panic(h.breach("the controller has called Host.After, but has no method Timer" + wrapping.Hint[txnproto.Timed](h.ctl)))
	}
	return timed
}
