package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"interleave/internal/experiment/pool"
)

const (
	// workerGrace is shorter than the pool's: a worker must end by itself, or its files stay behind.
	workerGrace = pool.Grace * 2 / 3
	// reportGrace is longer: what the runs have handed over is still to be printed.
	reportGrace = pool.Grace * 2
)

// interruptible returns a context that ends with the first SIGINT, SIGTERM or
// SIGHUP (the terminal was closed). A command ends within reportGrace of it, so more of
// them say nothing new: timeout, for one, sends its signal twice, to the command and to
// its process group, and a worker hears of one Ctrl-C from the terminal and from its
// parent. Should a command hang all the same, the next signal after that ends it.
func interruptible() (context.Context, context.CancelFunc) {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup asks to go on
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := context.WithCancel(context.Background())
	heard := make(chan os.Signal, 1)
	signal.Notify(heard, signals...)
	go func() {
		<-heard
		stop()
		time.Sleep(2 * reportGrace)
		signal.Stop(heard)
	}()
	return ctx, stop
}

// attend carries out a command. It returns when the command does, or when ctx has
// ended: at once, since most of what takes long cannot be told to stop, such as
// reading from a terminal or a pipe. Only a command that has set a.patience hears of
// the end itself, and has that long to hand over what it has.
func (a *app) attend(ctx context.Context, command func() error) error {
	ended := make(chan error, 1)
	go func() { ended <- pool.CatchPanic(command) }()
	return pool.AwaitEnd(ctx, ended, func() time.Duration { return time.Duration(a.patience.Load()) })
}
