package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"interleave/internal/footprint"
	"interleave/internal/memlimit"
	"interleave/workloads/sql"
)

// Go cannot recover from a failed allocation. Three guards report a memory shortage as bad input:
//
//   - fitInMemory rejects runs whose estimate exceeds the limit, before any starts.
//   - exitOnExhaustion ends a process that has nearly used up the machine's or container's memory.
//   - The parent of a process whose allocation has failed replaces the runtime's crash report:
//     see worker.perform and supervise.
//
// The last two are installed during initialization, when supervise is sure to be on the main thread.
func init() {
	if _, err := memlimit.Configured(); err != nil {
		exitBad(err)
	}
	if len(os.Args) < 2 || os.Args[1] != workerName {
		supervise()
	}
	go exitOnExhaustion()
}

func exitOnExhaustion() { exitBad(outOfMemory(memlimit.AwaitExhaustion())) }

// exitBad ends the process without waiting for the command to return.
func exitBad(err error) {
	discardUnfinished()
	fmt.Fprintln(os.Stderr, "simulate: "+err.Error())
	os.Exit(exitBadInput)
}

func outOfMemory(l memlimit.Limit) error {
	return fmt.Errorf("memory: the command needs more than %v: lower clients, ops, shards, requests or jobs, or use smaller files", l)
}

// allocationFailed reports whether line opens the runtime's crash report for lack of memory.
// Threads count too, since their stacks take address space.
func allocationFailed(line string) bool {
	if !strings.HasPrefix(line, "runtime") && !strings.HasPrefix(line, "fatal error: ") {
		return false
	}
	symptoms := []string{"out of memory", "cannot allocate memory", "pthread_create failed", "failed to create new OS thread"}
	return slices.ContainsFunc(symptoms, func(s string) bool { return strings.Contains(line, s) })
}

// crashLog collects a worker's standard error and kills the worker once an allocation has failed:
// printing the stacks of thousands of goroutines would take a long time.
type crashLog struct {
	text   *bytes.Buffer
	worker *exec.Cmd
}

func (l crashLog) Write(p []byte) (int, error) {
	lastLine := bytes.LastIndexByte(l.text.Bytes(), '\n') + 1
	l.text.Write(p)
	if slices.ContainsFunc(strings.Split(string(l.text.Bytes()[lastLine:]), "\n"), allocationFailed) {
		_ = l.worker.Process.Kill() // it may have exited
	}
	return len(p), nil
}

// workerShortage returns the error of a worker that ended for lack of memory, and nil for others.
func workerShortage(stderr string) error {
	for line := range strings.Lines(stderr) {
		switch {
		case strings.HasPrefix(line, "simulate: memory: "):
			return errors.New(firstLines(line))
		case allocationFailed(line):
			return outOfMemory(memlimit.Tightest())
		}
	}
	return nil
}

// runError adds the command of a run to its error. A run that is too large is bad input, and its
// error already names the settings or the statement.
func runError(err error, command string) error {
	if _, ok := errors.AsType[*footprint.TooLargeError](err); ok {
		return bad(err)
	}
	if e, ok := errors.AsType[*sql.Error](err); ok && (e.Code == sql.LimitExceeded || e.Code == sql.NotSupported) {
		return bad(err)
	}
	return fmt.Errorf("%w (%s)", err, command)
}

// fitInMemory returns how many of the jobs to run at a time, at most parallel, or an error if one
// does not fit even alone.
func (a *app) fitInMemory(jobs []job, parallel int) (int, error) {
	var largest footprint.Estimate
	for i := range jobs {
		if e := footprint.Of(&jobs[i].Spec); e.Bytes > largest.Bytes {
			largest = e
		}
	}
	if err := largest.Check(); err != nil {
		return 0, bad(err)
	}
	shared := memlimit.Shared()
	if fit := largest.Parallel(shared.Available()); fit < min(parallel, len(jobs)) {
		fmt.Fprintf(a.err, "simulate: note: limited to %s at a time to fit in %v of memory\n", plural(fit, "run"), shared.Available())
		return fit, nil
	}
	return parallel, nil
}
