package vtime

import (
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"testing"
	"testing/synctest"
	"time"

	"interleave/internal/base/process"
	"interleave/internal/kernel/event"
)

// ErrBusy is returned by Run if its caller is already in a bubble. Bubbles cannot be nested.
var ErrBusy = errors.New("vtime: the caller is already in a testing/synctest bubble")

// Panic is the value that Run panics with if its function panics.
type Panic struct {
	Value any
	Stack []byte // of the panic
}

// Error returns the panic's value and stack trace.
func (p *Panic) Error() string { return fmt.Sprintf("%v\n\n%s", p.Value, p.Stack) }

// Unwrap returns the value of the panic when it is an error, and otherwise nil.
func (p *Panic) Unwrap() error {
	err, _ := p.Value.(error)
	return err
}

// Bubble is the handle of a call of Run. Only the driver, the goroutine that executes Run's function,
// may call its methods.
type Bubble struct {
	start  time.Time // the bubble's clock when the driver started
	inputs uint64    // calls of Settle so far
	procs  int       // GOMAXPROCS before Shuffle; 0 if Shuffle was not called
}

// Run calls f in a new bubble, and returns f's error once f and all other goroutines in the bubble
// have ended. Calls on different goroutines are independent. Run changes no runtime settings unless
// the program has called sim.TuneProcess.
//
// Run fails without calling f if the caller is in a bubble (ErrBusy).
//
// If f panics, Run panics with a *Panic. If f calls runtime.Goexit, as testing.T.FailNow does, so
// does Run. In these cases, and if f returns an error, any goroutines that f leaves behind stay
// blocked forever. If f returns nil and leaves goroutines behind, Run panics.
func Run(f func(*Bubble) error) error {
	defer process.BeginBubble()()
	b := &Bubble{}
	defer b.endShuffle()

	out := b.enter(f)
	switch {
	case !out.started:
		return ErrBusy
	case out.panicked != nil:
		panic(out.panicked)
	case out.exited:
		runtime.Goexit()
	case out.synctestPanic != nil && out.err == nil:
		panic(out.synctestPanic)
	}
	return out.err
}

// outcome describes how Run's function ended.
type outcome struct {
	started       bool // false if synctest refused to create the bubble
	err           error
	panicked      *Panic
	exited        bool // by runtime.Goexit
	synctestPanic any  // synctest panics if the bubble is nested, or if goroutines remain in it
}

// enter runs f in a bubble. f has its own goroutine, so that the bubble's main goroutine returns
// normally even if f panics or calls runtime.Goexit.
func (b *Bubble) enter(f func(*Bubble) error) (out outcome) {
	defer func() { out.synctestPanic = recover() }()
	synctest.Test(new(testing.T), func(*testing.T) {
		out.started = true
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

// The numbers of inputs between calls of dropAbandonedTimers and of process.CollectIfDue.
const dropTimersEvery, collectEvery = 2048, 512

// Settle waits until the bubble is quiescent: every other goroutine in it is blocked, and only the
// driver or the clock can wake it.
func (b *Bubble) Settle() {
	synctest.Wait()
	b.inputs++
	if b.inputs%dropTimersEvery == 0 {
		dropAbandonedTimers()
	}
	if b.inputs%collectEvery == 0 {
		process.CollectIfDue()
	}
}

// dropAbandonedTimers frees the timers that no goroutine waits for any more, such as that of a
// time.After in a select that has ended. The runtime keeps them in the bubble's timer heap until
// they are due, which never happens while the clock stands still. However, it sweeps the heap when a
// timer that was reset to an earlier time becomes due.
func dropAbandonedTimers() {
	time.AfterFunc(time.Hour, func() {}).Reset(0)
	synctest.Wait()
}

// Now returns the bubble's clock, which starts at 0 and moves only in AdvanceTo.
func (b *Bubble) Now() event.Time { return event.Time(time.Since(b.start)) }

// AdvanceTo moves the bubble's clock to t, and then calls Settle. The timers that are due fire in
// order, and the bubble becomes quiescent after each. If the clock has already reached t, AdvanceTo
// does nothing.
func (b *Bubble) AdvanceTo(t event.Time) {
	d := t.Sub(b.Now())
	if d <= 0 {
		return
	}
	time.Sleep(d)
	b.Settle()
}
