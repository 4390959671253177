package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"interleave/internal/base/userbug"
	"interleave/sim/pool"
)

// The grace periods are variables only so that a test of signals can lengthen them.
var (
	// workerGrace is shorter than the pool's grace period, because a worker that the pool has to kill
	// leaves its temporary files behind.
	workerGrace = pool.Grace * 2 / 3
	// reportGrace is longer than the pool's grace period, so that the finished runs can be printed.
	reportGrace = pool.Grace * 2
)

// hangLimit is how long a method of a user's protocol in Go may take.
const hangLimit = 30 * time.Second

// signalContext returns a context that is cancelled by the first SIGINT, SIGTERM or SIGHUP.
//
// A command exits within reportGrace of that signal, so further signals are ignored for a while.
// Duplicates are common: timeout(1) signals both the command and its process group, and a worker
// receives Ctrl-C from both the terminal and its parent. If the command hangs nevertheless, a later
// signal terminates it.
func signalContext() (context.Context, context.CancelFunc) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup sets it to be ignored
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := context.WithCancel(context.Background())
	received := make(chan os.Signal, 1)
	signal.Notify(received, signals...)
	go func() {
		<-received
		stop()
		time.Sleep(2 * reportGrace)
		signal.Stop(received)
	}()
	return ctx, stop
}

// runInterruptibly calls run, and returns when it does or when ctx is cancelled. Most slow
// operations, such as reading from a terminal or a pipe, cannot be cancelled, so it does not wait
// for them. A command that watches ctx sets a grace period, during which it can report its partial
// results.
func runInterruptibly(ctx context.Context, env *environment, run func() error) error {
	done := make(chan error, 1)
	go func() { done <- userbug.Watch(hangLimit, func() error { return pool.CatchPanic(run) }) }()
	return pool.AwaitEnd(ctx, done, func() time.Duration { return time.Duration(env.grace.Load()) })
}
