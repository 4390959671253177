package nodes

import (
	"time"

	"interleave/sim/event"
	"interleave/txnproto"
)

// controllerTimers are the timers that a controller sets. One that expires during a pause has
// left the event loop, but can still be cancelled by an event that was deferred before it. So in
// runs with faults the pending timers are also tracked here.
type controllerTimers struct {
	h       *Host
	hExpire event.HandlerID

	ids     map[event.Timer]uint64 // nil without faults
	pending map[uint64]pendingTimer
	lastID  uint64
}

type pendingTimer struct {
	handle event.Timer
	arg    uint64
}

func (t *controllerTimers) init(h *Host) {
	t.h, t.hExpire = h, h.lead.register("controller.timer", t.onExpiry)
	if h.c.cfg.Faults != nil {
		t.ids, t.pending = map[event.Timer]uint64{}, map[uint64]pendingTimer{}
	}
}

func (t *controllerTimers) set(d time.Duration, arg uint64) event.Timer {
	loop, at := t.h.c.loop, t.h.Now().Add(d)
	if t.ids == nil {
		return loop.Schedule(at, t.hExpire, arg)
	}
	t.lastID++
	handle := loop.Schedule(at, t.hExpire, t.lastID)
	t.ids[handle], t.pending[t.lastID] = t.lastID, pendingTimer{handle, arg}
	return handle
}

func (t *controllerTimers) cancel(handle event.Timer) bool {
	cancelled := t.h.c.loop.Cancel(handle)
	if t.ids != nil {
		_, cancelled = t.take(t.ids[handle])
	}
	return cancelled
}

// take removes a pending timer and returns its argument.
func (t *controllerTimers) take(id uint64) (arg uint64, ok bool) {
	p, ok := t.pending[id]
	delete(t.pending, id)
	delete(t.ids, p.handle)
	return p.arg, ok
}

func (t *controllerTimers) onExpiry(arg uint64) {
	pending := true
	if t.ids != nil {
		arg, pending = t.take(arg)
	}
	if h := t.h; pending && !h.stopped {
		h.ctl.(txnproto.Timed).Timer(arg)
		h.effects.drain()
	}
}
