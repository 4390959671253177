package vtime

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"interleave/sim/event"
)

// ErrBusy is returned by Run while another Run of the process is under way:
// they would share the one processor.
var ErrBusy = errors.New("vtime: another run is in progress in this process")

var errAsyncTimers = errors.New("GODEBUG: raft cannot run in virtual time with asynctimerchan enabled: want asynctimerchan=0 or unset, or replication quorum")

// asyncTimers reports whether timer channels are buffered as they were before Go 1.23, which
// synctest does not support. Probing a timer also covers a default that is set at build time.
func asyncTimers() bool {
	t := time.NewTimer(time.Hour)
	defer t.Stop()
	return cap(t.C) != 0
}

// Panic is what Run panics with when the function it runs does.
type Panic struct {
	Value any
	Stack []byte // of the panic
}

// Error gives the value and where it came from.
func (p *Panic) Error() string { return fmt.Sprintf("%v\n\n%s", p.Value, p.Stack) }

// Unwrap returns the value of the panic when it is an error, and otherwise nil.
func (p *Panic) Unwrap() error {
	err, _ := p.Value.(error)
	return err
}

// Bubble is a run under way. Its methods are for the driver, the goroutine that
// Run calls its function on.
type Bubble struct {
	start     time.Time // the bubble's clock when the run began
	stimuli   uint64
	collector collector
}

var busy atomic.Bool

// Run calls f in a new bubble and returns when f has returned and no goroutine
// is left in the bubble. For the time of the run, GOMAXPROCS is 1 and the
// garbage collector runs between stimuli only.
//
// It fails with ErrBusy, with f's error, or if GODEBUG enables asynctimerchan.
// When f panics, Run panics with a
// *Panic, and when f calls runtime.Goexit (as testing.T.FailNow does) so does
// Run. After each of these, goroutines that f left behind stay blocked for ever;
// left behind by an f that returned nil they are a fault of f's, and Run panics.
// REQUIRES: the caller is not in a bubble.
func Run(f func(*Bubble) error) error {
	if asyncTimers() {
		return errAsyncTimers
	}
	if !busy.CompareAndSwap(false, true) {
		return ErrBusy
	}
	defer busy.Store(false)

	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	// A memory limit would start the collector in spite of the percentage.
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(noMemoryLimit))

	b := &Bubble{}
	out := b.enter(f)
	switch {
	case out.panicked != nil:
		panic(out.panicked)
	case out.exited:
		runtime.Goexit()
	case out.left != nil && out.err == nil:
		panic(out.left)
	}
	return out.err
}

// outcome is how f ended.
type outcome struct {
	err      error
	panicked *Panic
	exited   bool // by runtime.Goexit
	left     any  // the bubble's complaint that goroutines are left
}

// enter runs f in a bubble. f has a goroutine of its own, so that whatever it
// does to end, the bubble's main goroutine returns in good order.
func (b *Bubble) enter(f func(*Bubble) error) (out outcome) {
	defer func() { out.left = recover() }()
	synctest.Test(new(testing.T), func(*testing.T) {
		done := make(chan struct{})
		go func() {
			defer close(done)
			out.exited = true
			defer func() {
				if v := recover(); v != nil {
					out.exited = false
					out.panicked = asPanic(v)
				}
			}()
			b.start = time.Now()
			b.collector.reset()
			out.err = f(b)
			out.exited = false
		}()
		<-done
	})
	return out
}

func asPanic(v any) *Panic {
	if p, ok := v.(*Panic); ok {
		return p
	}
	return &Panic{Value: v, Stack: debug.Stack()}
}

// Settle ends a stimulus: it returns when every goroutine of the bubble is
// blocked on something only the driver, or the clock, can give it.
func (b *Bubble) Settle() {
	synctest.Wait()
	b.stimuli++
	if b.stimuli%collectEvery == 0 && b.collector.due() {
		b.collector.collect()
	}
}

// Now returns the bubble's clock. It starts at 0 and never passes what AdvanceTo
// was given.
func (b *Bubble) Now() event.Time { return event.Time(time.Since(b.start)) }

// AdvanceTo moves the bubble's clock to t, running every timer that is due on
// the way, each when the goroutines woken by the one before have settled. It is
// a stimulus of its own and settles. When the clock is at t or later it does
// nothing.
func (b *Bubble) AdvanceTo(t event.Time) {
	d := t.Sub(b.Now())
	if d <= 0 {
		return
	}
	time.Sleep(d)
	b.Settle()
}

// shuffleProcs is GOMAXPROCS of a shuffled run.
const shuffleProcs = 4

// Shuffle lets the goroutines of the bubble run at once from now on. It is for
// tests of the claim that any order will do: a run must come to the same outcome
// with it.
func (b *Bubble) Shuffle() { runtime.GOMAXPROCS(shuffleProcs) }
