// Package process tunes the Go runtime for simulation. The settings affect the whole process, so
// nothing here has any effect until the process's owner calls [Tune]. They change the time and the
// memory that a run takes, never its result.
//
// In a tuned process, the settings follow the work in progress:
//
//	no run                              the process's own settings
//	one run, in a virtual-time bubble   GOMAXPROCS=1; garbage is collected only by CollectIfDue
//	any other runs                      GOGC=40
//
// The first run also allocates a heap ballast, and runs reserve huge pages for the heap. Both are
// permanent, but take only address space.
package process

import (
	"math"
	"runtime"
	"runtime/debug"
	"sync"

	"interleave/internal/base/memlimit"
)

// gcPercent suits a heap that consists mostly of pointer-free tables: frequent collections cost
// little, and keep the peak memory low.
const gcPercent = 40

// state is the package's view of the process.
var state struct {
	sync.Mutex
	tuned   bool
	runs    int    // runs in progress
	bubbles int    // virtual-time bubbles in progress
	restore func() // undoes the last applySettings; nil if the process has its own settings

	heap      heap
	collector collector
}

// Tune enables the tuning. It cannot be undone.
func Tune() {
	state.Lock()
	defer state.Unlock()
	state.tuned = true
	applySettings()
}

// BeginRun tunes the process for a run whose memory is estimated at size. The caller must call end
// after the run.
func BeginRun(size memlimit.Bytes) (end func()) {
	state.Lock()
	defer state.Unlock()
	if state.tuned {
		state.heap.prepare(size)
	}
	return begin(&state.runs)
}

// BeginBubble tunes the process for a virtual-time bubble. The caller must call CollectIfDue
// regularly while the bubble exists, and end afterwards.
func BeginBubble() (end func()) {
	state.Lock()
	defer state.Unlock()
	return begin(&state.bubbles)
}

// begin increments count, and returns a function that decrements it.
//
// REQUIRES: state is locked.
func begin(count *int) (end func()) {
	*count++
	applySettings()
	return func() {
		state.Lock()
		defer state.Unlock()
		*count--
		applySettings()
	}
}

// bubbleIsAlone reports whether a bubble is the only work in progress, apart from the run that it
// belongs to.
func bubbleIsAlone() bool { return state.bubbles == 1 && state.runs <= 1 }

// applySettings selects the settings for the work in progress, as in the table above.
//
// REQUIRES: state is locked.
func applySettings() {
	if !state.tuned {
		return
	}
	if state.restore != nil {
		state.restore()
		state.restore = nil
	}
	switch {
	case bubbleIsAlone():
		// The bubble's goroutines wake each other in turn. They gain nothing from a second
		// processor, and lose time by migrating to it.
		procs := runtime.GOMAXPROCS(1)
		percent := debug.SetGCPercent(-1)
		limit := debug.SetMemoryLimit(math.MaxInt64) // a limit would still start collections
		state.collector.schedule()
		state.restore = func() {
			debug.SetMemoryLimit(limit)
			debug.SetGCPercent(percent)
			runtime.GOMAXPROCS(procs)
		}
	case state.runs > 0:
		percent := debug.SetGCPercent(gcPercent)
		state.restore = func() { debug.SetGCPercent(percent) }
	}
}
