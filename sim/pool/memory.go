package pool

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/units"
	"interleave/sim/internal/footprint"
	"interleave/workloads/sql"
)

// OutOfMemory is the error of a process that has reached l.
func OutOfMemory(l memlimit.Limit) error {
	return fmt.Errorf(footprint.ErrorPrefix+"the command needs more than %v: lower clients, ops, shards, requests or jobs, or use smaller files", l)
}

// AllocationFailed reports whether line opens the runtime's crash report for lack of memory.
// Threads count too, since their stacks take address space.
func AllocationFailed(line string) bool {
	if !strings.HasPrefix(line, "runtime") && !strings.HasPrefix(line, "fatal error: ") {
		return false
	}
	symptoms := []string{"out of memory", "cannot allocate memory", "pthread_create failed", "failed to create new OS thread"}
	return slices.ContainsFunc(symptoms, func(s string) bool { return strings.Contains(line, s) })
}

// workerShortage returns the error of a worker that ended for lack of memory, and nil for others.
func workerShortage(lastWords string) error {
	for line := range strings.Lines(lastWords) {
		switch {
		case strings.HasPrefix(line, "simulate: "+footprint.ErrorPrefix):
			return errors.New(firstLines(line))
		case AllocationFailed(line):
			return OutOfMemory(memlimit.Tightest())
		}
	}
	return nil
}

// RunError adds the command of a run to its error. A run that is too large is bad input, and its
// error already names the settings or the statement.
func RunError(err error, command string) error {
	if _, ok := errors.AsType[*footprint.TooLargeError](err); ok {
		return exit.Bad(err)
	}
	if e, ok := errors.AsType[*sql.Error](err); ok && (e.Code == sql.LimitExceeded || e.Code == sql.NotSupported) {
		return exit.Bad(err)
	}
	return withCommand(err, command)
}

// fitInMemory returns how many of the jobs to run at a time, at most p.Parallel, or an error if one
// does not fit even alone.
func (p Pool) fitInMemory(jobs []Job) (int, error) {
	var largest footprint.Estimate
	for i := range jobs {
		if e := footprint.Of(&jobs[i].Spec); e.Bytes > largest.Bytes {
			largest = e
		}
	}
	// An idle worker holds the memory of its earlier runs, so it is kept only while there is plenty.
	if p.Idle != nil && largest.Parallel(memlimit.Shared().Available()) < 2*p.Parallel {
		p.Idle.Close()
	}
	if err := largest.Check(); err != nil {
		return 0, exit.Bad(err)
	}
	shared := memlimit.Shared()
	if fit := largest.Parallel(shared.Available()); fit < min(p.Parallel, len(jobs)) {
		fmt.Fprintf(p.Log, "simulate: note: limited to %s at a time to fit in %v of memory\n", units.Plural(fit, "run"), shared.Available())
		return fit, nil
	}
	return p.Parallel, nil
}
