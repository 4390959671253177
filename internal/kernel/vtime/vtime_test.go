package vtime

import (
	"errors"
	"runtime"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
)

// echo starts a goroutine that replies to each n with n+1, until stop is called.
func echo() (in chan int, out chan int, stop func()) {
	in, out = make(chan int, 1), make(chan int, 1)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for n := range in {
			out <- n + 1
		}
	}()
	return in, out, func() { close(in); <-done }
}

func TestSettleWaitsForTheAnswer(t *testing.T) {
	err := Run(func(b *Bubble) error {
		in, out, stop := echo()
		defer stop()
		for n := range 1000 {
			in <- n
			b.Settle()
			select {
			case got := <-out:
				if got != n+1 {
					t.Errorf("echo of %d is %d", n, got)
				}
			default:
				t.Fatalf("no answer to %d after Settle", n)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestAdvanceToRunsTimers(t *testing.T) {
	err := Run(func(b *Bubble) error {
		fired := make(chan event.Time, 3)
		go func() {
			defer close(fired)
			for range 3 {
				time.Sleep(10 * time.Millisecond)
				fired <- b.Now()
			}
		}()
		b.AdvanceTo(event.Time(9_999_999))
		if n := len(fired); n != 0 {
			t.Errorf("%d timers fired before their time", n)
		}
		b.AdvanceTo(event.Time(20_000_000))
		if n := len(fired); n != 2 {
			t.Fatalf("%d timers fired in 20ms, want 2", n)
		}
		if first, second := <-fired, <-fired; first != 10_000_000 || second != 20_000_000 {
			t.Errorf("fired at %v and %v, want 10ms and 20ms", first, second)
		}
		b.AdvanceTo(event.Time(5_000_000)) // an earlier time has no effect
		if b.Now() != 20_000_000 {
			t.Errorf("the clock went to %v", b.Now())
		}
		b.AdvanceTo(event.Time(time.Second))
		if _, open := <-fired; !open {
			t.Error("the third timer did not fire")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestRunsCannotBeNested(t *testing.T) {
	err := Run(func(*Bubble) error {
		err := Run(func(*Bubble) error { return nil })
		return err
	})
	if !errors.Is(err, ErrBusy) {
		t.Errorf("a run within a run gave %v, want ErrBusy", err)
	}
	if err := Run(func(*Bubble) error { return nil }); err != nil {
		t.Errorf("a run after a run gave %v", err)
	}
}

func TestBubblesRunConcurrently(t *testing.T) {
	entered, release := make(chan struct{}), make(chan struct{})
	first := make(chan error)
	go func() {
		first <- Run(func(*Bubble) error {
			close(entered)
			<-release
			return nil
		})
	}()
	<-entered
	if err := Run(func(b *Bubble) error { b.Settle(); return nil }); err != nil {
		t.Errorf("a run during another goroutine's run gave %v", err)
	}
	close(release)
	if err := <-first; err != nil {
		t.Error(err)
	}
}

// recovered runs f and returns what it panicked with.
func recovered(f func()) (v any) {
	defer func() { v = recover() }()
	f()
	return nil
}

func TestPanicKeepsItsStack(t *testing.T) {
	cause := errors.New("broken invariant")
	v := recovered(func() {
		_ = Run(func(*Bubble) error {
			echo() // a leaked goroutine must not hide the panic
			deepPanic(cause)
			return nil
		})
	})
	p, ok := v.(*Panic)
	if !ok {
		t.Fatalf("panicked with %v, want a *Panic", v)
	}
	if !errors.Is(p, cause) || !strings.Contains(p.Error(), "deepPanic") {
		t.Errorf("panic lost its cause or its stack: %v", p)
	}
	if err := Run(func(*Bubble) error { return nil }); err != nil {
		t.Errorf("a run after a panic gave %v", err)
	}
}

func deepPanic(err error) { panic(err) }

func TestGoexitEndsTheCaller(t *testing.T) {
	returned := true
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = Run(func(*Bubble) error {
			echo()
			runtime.Goexit()
			return nil
		})
		returned = false
	}()
	<-done
	if !returned {
		t.Error("Run returned after its function's Goexit")
	}
}

func TestGoroutineLeftBehind(t *testing.T) {
	v := recovered(func() {
		_ = Run(func(*Bubble) error {
			echo()
			return nil
		})
	})
	if v == nil {
		t.Error("a goroutine left behind went unnoticed")
	}
	cause := errors.New("failed half-way")
	if err := Run(func(*Bubble) error { echo(); return cause }); !errors.Is(err, cause) {
		t.Errorf("a goroutine left behind hid the error: %v", err)
	}
}

// Like a leader of hashicorp/raft, each goroutine abandons a timer at every input.
func TestAbandonedTimersAreFreed(t *testing.T) {
	const inputs = 5 * dropTimersEvery
	var before, after runtime.MemStats
	err := Run(func(b *Bubble) error {
		defer time.AfterFunc(time.Minute, func() {}).Stop() // the runtime does free the earliest timer
		in := make(chan bool)
		defer close(in)
		for range 8 {
			go func() {
				for open := true; open; {
					select {
					case _, open = <-in:
					case <-time.After(time.Hour):
					}
				}
			}()
		}
		runtime.GC()
		runtime.ReadMemStats(&before)
		for range inputs {
			in <- true
			b.Settle()
		}
		runtime.GC()
		runtime.ReadMemStats(&after)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if kept := int64(after.HeapObjects - before.HeapObjects); kept > inputs/10 {
		t.Errorf("%d objects are live after %d abandoned timers", kept, inputs)
	}
}

func TestShuffleEndsWithTheRun(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	err := Run(func(b *Bubble) error {
		b.Shuffle()
		if n := runtime.GOMAXPROCS(0); n != shuffleProcs {
			t.Errorf("GOMAXPROCS is %d in a shuffled run", n)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if n := runtime.GOMAXPROCS(0); n != 2 {
		t.Errorf("GOMAXPROCS is %d after the run, want 2", n)
	}
}

func BenchmarkInput(bm *testing.B) {
	err := Run(func(b *Bubble) error {
		in, out, stop := echo()
		defer stop()
		for range bm.N {
			in <- 1
			b.Settle()
			<-out
		}
		return nil
	})
	if err != nil {
		bm.Fatal(err)
	}
}
