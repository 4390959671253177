package sim

import (
	"context"
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"

	"interleave/internal/base/memlimit"
	"interleave/internal/base/memory"
)

// process is what the runs of one process share. A run on raft has it to itself, since it
// sets the processors and the garbage collector of the whole process. All others go side by
// side.
type process struct {
	mu      sync.Mutex
	changed *sync.Cond
	onRaft  bool // a run on raft is under way
	others  int  // other runs under way
	waiting int  // runs on raft that wait; they go before others, or might wait for ever
	percent int  // the garbage collector's, as it was before the others

	// ballast has the capacity ballastBytes. A Builder does not zero its memory, whereas make does
	// if the allocation overlaps freed pages, which makes all of it resident.
	ballast  strings.Builder
	reserved memlimit.Bytes // the most that reserveHeap has asked for
}

var shared = newProcess()

func newProcess() *process {
	p := &process{}
	p.changed = sync.NewCond(&p.mu)
	return p
}

// enter waits until a run may begin, and returns what to call after it. It fails when
// ctx ends while it waits.
func (p *process) enter(ctx context.Context, raft bool, estimate memlimit.Bytes) (leave func(), err error) {
	defer context.AfterFunc(ctx, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.changed.Broadcast()
	})()
	p.mu.Lock()
	defer p.mu.Unlock()
	if raft {
		p.waiting++
		defer func() {
			p.waiting--
			p.changed.Broadcast() // who gave up keeps nobody waiting
		}()
	}
	for p.onRaft || raft && p.others > 0 || !raft && p.waiting > 0 {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("waiting for other runs of this process to end: %w", context.Cause(ctx))
		}
		p.changed.Wait()
	}
	p.reserveHeap(estimate)
	if raft {
		p.onRaft = true
		return p.leaveRaft, nil
	}
	if p.others == 0 {
		p.percent = debug.SetGCPercent(gcPercent)
	}
	if p.ballast.Cap() == 0 {
		p.ballast.Grow(ballastBytes)
		runtime.GC() // so that the ballast counts as live
	}
	p.others++
	return p.leaveOthers, nil
}

func (p *process) leaveRaft() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.onRaft = false
	p.changed.Broadcast()
}

func (p *process) leaveOthers() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.others--; p.others == 0 {
		debug.SetGCPercent(p.percent)
	}
	p.changed.Broadcast()
}

// gcPercent sets the garbage collector for a heap that is mostly pointer-free tables:
// collecting sooner costs little and keeps the peak low.
const gcPercent = 40

// ballastBytes is the size of what the garbage collector takes for a part of the heap, and
// nobody writes to: it takes no memory. Garbage is collected when gcPercent as much has been
// allocated as is in use. In a short run that would be every few milliseconds. With the
// ballast, 25 MB are allocated first.
const ballastBytes = 64 << 20

// largeRun is the footprint.Estimate from which a run's state far exceeds the CPU's caches.
const largeRun = 8 * memlimit.MB

// reserveHeap puts the heap on huge pages. On small ones, a short run would wait for thousands of page
// faults, and most accesses of a long run to its tables would miss the TLB.
func (p *process) reserveHeap(estimate memlimit.Bytes) {
	const heapPerEstimate, least, most = 8, 256 * memlimit.MB, 1500 * memlimit.MB
	if want := ballastBytes + min(max(heapPerEstimate*estimate, least), most); want > p.reserved {
		p.reserved = want
		if 2*want <= memlimit.Tightest().Available() { // it takes address space, which may be limited
			memory.Reserve(int(want))
		}
	}
}
