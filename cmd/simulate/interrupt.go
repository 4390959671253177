package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"
	"time"
)

const (
	// grace is how long runs have to hand over what they have after a signal.
	grace = 900 * time.Millisecond
	// workerGrace is shorter: a worker must end by itself, or its files stay behind.
	workerGrace = grace * 2 / 3
	// reportGrace is longer: what the runs have handed over is still to be printed.
	reportGrace = grace * 2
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
	go func() { ended <- unbroken(command) }()
	return awaitEnd(ctx, ended, func() time.Duration { return time.Duration(a.patience.Load()) })
}

// unbroken carries out f, and makes an error of a panic. The exit code of a panic is that
// of bad input, which git bisect run, for one, takes for a commit that cannot be judged.
func unbroken(f func() error) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("internal error: %v\n\n%s", v, debug.Stack())
		}
	}()
	return f()
}

// awaitEnd returns what comes from ended or, when nothing does within patience
// of the end of ctx, removes the files that are being written.
func awaitEnd(ctx context.Context, ended <-chan error, patience func() time.Duration) error {
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-ended:
		return err
	case <-time.After(patience()):
		discardUnfinished()
		return errInterrupted{"interrupted"}
	}
}
