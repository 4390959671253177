package machine

import (
	"context"
	"slices"
	"sort"
	"sync"
	"time"
)

// Timers calls functions at given times, one after another, and measures how late it does so.
type Timers struct {
	Lateness Meter

	ctx     context.Context
	stop    context.CancelFunc
	alarm   *alarm
	mu      sync.Mutex
	pending []timer // in order of time, and then of arrival
}

type timer struct {
	due  time.Time
	call func()
}

// NewTimers returns timers that stop when ctx is done.
func NewTimers(ctx context.Context) (*Timers, error) {
	ctx, stop := context.WithCancel(ctx)
	a, err := newAlarm(ctx)
	if err != nil {
		stop()
		return nil, err
	}
	t := &Timers{ctx: ctx, stop: stop, alarm: a}
	go func() {
		for a.wait() {
			for next, ok := t.takeDue(); ok; next, ok = t.takeDue() {
				t.Lateness.Since(next.due)
				next.call()
			}
		}
	}()
	return t, nil
}

// Stop drops the pending calls, and releases the timers.
func (t *Timers) Stop() { t.stop() }

// takeDue removes the first timer if it is due, and otherwise sets the alarm for it.
func (t *Timers) takeDue() (timer, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.pending) == 0 {
		return timer{}, false
	}
	first := t.pending[0]
	if wait := time.Until(first.due); wait > 0 {
		t.alarm.set(wait)
		return timer{}, false
	}
	t.pending = t.pending[1:]
	return first, true
}

// At schedules a call, which must not block. Calls with equal times keep their order.
func (t *Timers) At(due time.Time, call func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	i := sort.Search(len(t.pending), func(i int) bool { return t.pending[i].due.After(due) })
	t.pending = slices.Insert(t.pending, i, timer{due, call})
	if i == 0 {
		t.alarm.set(max(time.Until(due), 1))
	}
}

// After returns a channel that is closed after d.
func (t *Timers) After(d time.Duration) <-chan struct{} {
	over := make(chan struct{})
	if d <= 0 {
		close(over)
	} else {
		t.At(time.Now().Add(d), func() { close(over) })
	}
	return over
}

// Sleep returns after d, or when the timers stop.
func (t *Timers) Sleep(d time.Duration) {
	select {
	case <-t.After(d):
	case <-t.ctx.Done():
	}
}
