package userbug

import (
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
)

var beats atomic.Uint64

// Beat tells Watch that a simulation is advancing.
func Beat() { beats.Add(1) }

// samples is the number of times in a row that Watch must find the same method running.
const samples = 40

// Watch returns the result of f, or an *Error as soon as a method of a user's protocol in Go has run for limit without a
// Beat. Go cannot stop that call, so the caller should exit soon. Watch counts samples instead of reading a clock,
// because the process may be suspended.
func Watch(limit time.Duration, f func() error) error {
	inGo := func(e registry.Extension) bool { return e.Kind != registry.Workload && protofile.Named(e.Name) == nil }
	if !slices.ContainsFunc(registry.Extensions(), inGo) {
		return f()
	}
	ended := make(chan error, 1)
	go func() { ended <- f() }()
	var last call
	for seen, lastBeat := 0, beats.Load(); seen < samples; {
		select {
		case err := <-ended:
			return err
		case <-time.After(limit / samples):
		}
		if beat := beats.Load(); beat != lastBeat {
			seen, lastBeat = 0, beat
		} else if c, ok := runningCall(); !ok || c.entry.Function != last.entry.Function {
			seen, last = 0, c
		} else {
			seen, last = seen+1, c
		}
	}
	return &Error{Text: fmt.Sprintf("%s has not returned for %v: is a loop endless?", last, limit), Hang: true}
}

// runningCall returns a call into a user's protocol that some goroutine is in.
func runningCall() (call, bool) {
	records := make([]runtime.StackRecord, 2*runtime.NumGoroutine())
	n, complete := runtime.GoroutineProfile(records)
	for i := 0; complete && i < n; i++ {
		if c, ok := findCall(records[i].Stack(), hosts); ok {
			return c, true
		}
	}
	return call{}, false
}
