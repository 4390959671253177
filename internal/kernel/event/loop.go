package event

import (
	"errors"
	"fmt"
	"math"
	"runtime/debug"
	"time"

	"interleave/internal/base/userbug"
)

// Loop holds the pending events and the clock. The zero Loop is not ready; use New.
type Loop struct {
	// The fields that every event uses come first, to share cache lines.
	now      Time
	live     int // pending events, cancelled ones not counted
	ran      uint64
	handlers []func(uint64)

	// arg and handler identify the event that is running, or that ran last.
	arg     uint64
	handler HandlerID

	stopped bool

	// Pending events are in near if there are few of them and they are due soon, and otherwise in far.
	//
	// Invariant: if near and far contain simultaneous events, those in far were scheduled first.
	crowded bool // near has overflowed, and stays empty until few events are pending
	farFrom Time // no event in far is earlier
	near    wheel
	far     ladder
	// never holds the events scheduled at Never, which do not run.
	never []item

	// gens has a generation number for each timer slot. It is odd while the slot's event is pending, and
	// even once that has run or was cancelled. Slot 0 is reserved for events without a timer.
	gens []uint32
	free []uint32
	dead int // cancelled events still in near, far or never

	names     []string                                    // by HandlerID
	kinds     []Kind                                      // by HandlerID
	intercept func(HandlerID, uint64) (HandlerID, uint64) // see Intercept
}

// New returns an empty loop at time 0.
func New() *Loop {
	l := &Loop{far: newLadder(), gens: make([]uint32, 1)}
	l.near.init()
	return l
}

// Now returns the current virtual time.
func (l *Loop) Now() Time { return l.now }

// Len returns the number of pending events, cancelled ones not counted.
func (l *Loop) Len() int { return l.live }

// Processed returns how many events have run.
func (l *Loop) Processed() uint64 { return l.ran }

// Handle is HandleKind with KindTimer.
func (l *Loop) Handle(name string, fn func(arg uint64)) HandlerID {
	return l.HandleKind(name, KindTimer, fn)
}

// HandleKind registers fn as a handler of events of the given kind, and returns its index. The name
// is used only in messages.
func (l *Loop) HandleKind(name string, kind Kind, fn func(arg uint64)) HandlerID {
	l.handlers = append(l.handlers, fn)
	l.names = append(l.names, name)
	l.kinds = append(l.kinds, kind)
	return HandlerID(len(l.handlers) - 1)
}

// HandlerName returns the name h was registered under.
func (l *Loop) HandlerName(h HandlerID) string {
	if int(h) >= len(l.names) {
		return h.String()
	}
	return l.names[h]
}

// HandlerKind returns the kind that h was registered with.
func (l *Loop) HandlerKind(h HandlerID) Kind { return l.kinds[h] }

// At schedules h(arg) at time at. REQUIRES: at is not before Now. An event at
// Never stays pending and does not run.
func (l *Loop) At(at Time, h HandlerID, arg uint64) {
	l.push(item{at: at, arg: arg, h: h})
}

// After schedules h(arg) at d from now. If that time overflows, it is Never.
//
// REQUIRES: d >= 0.
func (l *Loop) After(d time.Duration, h HandlerID, arg uint64) {
	l.push(item{at: l.now + min(Time(d), Never-l.now), arg: arg, h: h})
}

// Schedule is like At, but returns a Timer with which the event can be cancelled.
func (l *Loop) Schedule(at Time, h HandlerID, arg uint64) Timer {
	var slot uint32
	if n := len(l.free); n > 0 {
		slot = l.free[n-1]
		l.free = l.free[:n-1]
	} else {
		slot = uint32(len(l.gens))
		l.gens = append(l.gens, 0)
	}
	l.gens[slot]++
	l.push(item{at: at, arg: arg, h: h, slot: slot})
	return Timer{slot, l.gens[slot]}
}

// Cancel cancels a scheduled event. It returns false, and does nothing, if the event has run, is running
// or is already cancelled.
func (l *Loop) Cancel(t Timer) bool {
	if t.slot == 0 || l.gens[t.slot] != t.gen {
		return false
	}
	l.gens[t.slot]++
	l.live--
	l.dead++
	if l.dead > l.live && l.dead >= sweepMin {
		l.sweep()
	}
	return true
}

// sweepMin keeps sweeps, which look at every bucket, rare in a small queue.
const sweepMin = 1024

// sweep removes the cancelled events from the queue. Its amortized cost is constant, because it runs only
// when they outnumber the live events.
func (l *Loop) sweep() {
	l.emptyNear()
	l.far.sweep(l.reap)
	k := 0
	for _, it := range l.never {
		if !l.reap(it) {
			l.never[k] = it
			k++
		}
	}
	l.never = l.never[:k]
	if l.dead != 0 {
		panic(fmt.Sprintf("event: %d cancelled events not found at %v", l.dead, l.now))
	}
}

// reap reports whether an event was cancelled. If so, it frees the event's timer slot, and the caller must
// remove the event.
func (l *Loop) reap(it item) bool {
	if it.slot == 0 || l.gens[it.slot]&1 != 0 {
		return false
	}
	l.free = append(l.free, it.slot)
	l.dead--
	return true
}

// Call runs h(arg) immediately, as part of the current event, and does not count it as an event. It lets a
// component deliver several simultaneous notifications in order.
func (l *Loop) Call(h HandlerID, arg uint64) {
	outer, outerArg := l.handler, l.arg
	l.handler, l.arg = h, arg
	l.handlers[h](arg)
	l.handler, l.arg = outer, outerArg
}

// Intercept makes f replace the handler and the argument of every event that is scheduled from now on. The
// order of events does not change. It marks the loop as crowded, so that only the slow path of push needs
// to test for f.
func (l *Loop) Intercept(f func(h HandlerID, arg uint64) (HandlerID, uint64)) {
	l.intercept, l.crowded = f, true
	l.emptyNear()
}

// Stop makes Run and RunUntil return after the current event.
func (l *Loop) Stop() { l.stopped = true }

// NextAt returns the time of the earliest pending event, or Never.
func (l *Loop) NextAt() Time {
	for {
		it := l.near.head()
		far := l.farIsFirst(it.at)
		if far {
			it = l.far.first()
		}
		if !l.reap(*it) {
			return it.at
		}
		if far {
			l.far.pop()
		} else {
			l.near.pop()
		}
	}
}

// farIsFirst reports whether the next event is in far. near is the time of the first event in l.near.
func (l *Loop) farIsFirst(near Time) bool {
	if l.far.head == len(l.far.bottom) && !l.far.refill() {
		l.farFrom = Never
		return false
	}
	l.farFrom = l.far.first().at
	return l.farFrom <= near
}

// Step runs the earliest event. It reports false when none is pending.
func (l *Loop) Step() bool { return l.RunEvents(1, Never-1) == 1 }

// Run runs events until none is pending or Stop is called.
func (l *Loop) Run() { l.RunEvents(math.MaxInt, Never-1) }

// RunUntil runs every event up to and including time t, then sets the clock to
// t, unless t is Never. It returns early, with the clock at the last event,
// when Stop is called.
func (l *Loop) RunUntil(t Time) {
	l.RunEvents(math.MaxInt, t)
	if !l.stopped && l.now < t && t != Never {
		l.now = t
	}
}

// RunEvents runs at most n events up to and including time limit and returns how
// many it ran. It returns early when Stop is called.
func (l *Loop) RunEvents(n int, limit Time) (ran int) {
	defer l.annotate()
	l.stopped = false
	limit = min(limit, Never-1)
	for ran < n && !l.stopped {
		it := l.near.head()
		if it.at >= l.farFrom && l.farIsFirst(it.at) {
			if it = l.far.first(); it.at > limit {
				break
			}
			l.far.pop()
		} else {
			if it.at > limit {
				break
			}
			l.near.pop()
		}
		if it.slot != 0 && !l.expire(it.slot) {
			continue
		}
		ran++
		l.live--
		l.ran++
		h, arg := it.h, it.arg
		l.now, l.handler, l.arg = it.at, h, arg
		l.handlers[h](arg)
	}
	return ran
}

// expire frees the timer slot of an event that is due. It returns false if the event was cancelled.
func (l *Loop) expire(slot uint32) bool {
	l.free = append(l.free, slot)
	if l.gens[slot]&1 == 0 {
		l.dead--
		return false
	}
	l.gens[slot]++
	return true
}

func (l *Loop) push(it item) {
	l.live++
	if it.at < l.now || it.at-l.now >= wheelSpan || it.at == Never || l.crowded || l.near.full() {
		l.pushOther(it)
		return
	}
	l.near.add(it)
}

// pushOther is the slow path of push, for an event that cannot go into near.
func (l *Loop) pushOther(it item) {
	switch {
	case it.at < l.now:
		l.live--
		l.panicPast(it)
	case it.at == Never:
		l.never = append(l.never, it)
		return
	case l.intercept != nil:
		it.h, it.arg = l.intercept(it.h, it.arg)
	case l.crowded:
		l.crowded = l.live > wheelEvents/2
	case l.near.full():
		l.crowded = true
		l.emptyNear()
	}
	l.pushFar(it)
}

func (l *Loop) pushFar(it item) {
	l.farFrom = min(l.farFrom, it.at)
	if it.at > l.far.bottomMax {
		l.far.push(l.now, it)
	} else if !l.far.insert(it) {
		l.far.insertFar(l.now, it)
	}
}

// emptyNear moves the events of near to far, in order.
func (l *Loop) emptyNear() {
	for l.near.first != 0 {
		l.pushFar(*l.near.head())
		l.near.pop()
	}
}

func (l *Loop) panicPast(it item) {
	panic(fmt.Sprintf("event: %s(%d) scheduled in the past: %v is before now, %v",
		l.HandlerName(it.h), it.arg, it.at, l.now))
}

// HandlerPanic is the value that Run, RunUntil and Step panic with if a handler panics.
type HandlerPanic struct {
	At      Time   // virtual time
	Handler string // name of the handler
	Arg     uint64
	Value   any    // what the handler panicked with
	Stack   []byte // the stack at the handler's panic

	bug *userbug.Error // nil unless the panic is due to a user's code
}

// Error returns the virtual time, the handler and the value of the panic.
func (p *HandlerPanic) Error() string {
	return fmt.Sprintf("event: at %v handler %s(%d): %v", p.At, p.Handler, p.Arg, p.Value)
}

// As lets errors.As find out that a user's code has caused the panic.
func (p *HandlerPanic) As(target any) bool { return p.bug != nil && errors.As(p.bug, target) }

// Unwrap returns the value of the panic when it is an error, and otherwise nil.
func (p *HandlerPanic) Unwrap() error {
	err, _ := p.Value.(error)
	return err
}

// annotate wraps a handler's panic in a HandlerPanic. It must be deferred. If loops are nested, the
// innermost loop's HandlerPanic is kept.
func (l *Loop) annotate() {
	switch v := recover().(type) {
	case nil:
	case *HandlerPanic:
		panic(v)
	default:
		panic(&HandlerPanic{l.now, l.HandlerName(l.handler), l.arg, v, debug.Stack(), userbug.Of(v)})
	}
}
