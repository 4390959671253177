package process

import (
	"runtime"
	"runtime/metrics"
)

const (
	// At least minGarbage bytes are allocated between two collections, and at most maxGarbage or
	// the size of the live heap, whichever is larger. Collecting early keeps the heap in the CPU's
	// cache, and saves page faults.
	minGarbage = 16 << 20
	maxGarbage = 64 << 20
	// garbagePerScanned is the number of bytes allocated for each byte that a collection must scan.
	garbagePerScanned = 4
)

// CollectIfDue collects garbage if BeginBubble has turned the runtime's collector off and enough has
// been allocated since the last collection.
func CollectIfDue() {
	state.Lock()
	defer state.Unlock()
	if state.tuned && bubbleIsAlone() && state.collector.due() {
		runtime.GC()
		state.collector.schedule()
	}
}

// collector schedules collections while the runtime's collector is off. A collection takes time in
// proportion to the part of the heap that holds pointers, so that part determines the interval.
type collector struct {
	samples [3]metrics.Sample
	next    uint64 // the process's total allocation at which a collection is due
}

// schedule sets the next collection from the present state of the heap.
func (c *collector) schedule() {
	c.samples[0].Name = "/gc/heap/allocs:bytes"
	c.samples[1].Name = "/gc/heap/live:bytes"
	c.samples[2].Name = "/gc/scan/heap:bytes"
	metrics.Read(c.samples[:])
	allocated, live, scanned := c.samples[0].Value.Uint64(), c.samples[1].Value.Uint64(), c.samples[2].Value.Uint64()
	live -= state.heap.ballastSize()
	c.next = allocated + min(max(minGarbage, garbagePerScanned*scanned), max(maxGarbage, live))
}

func (c *collector) due() bool {
	metrics.Read(c.samples[:1])
	return c.samples[0].Value.Uint64() >= c.next
}
