package vtime

import (
	"math"
	"runtime"
	"runtime/metrics"
	"testing/synctest"
	"time"
)

const (
	noMemoryLimit = math.MaxInt64

	// collectEvery is how many stimuli pass between two looks at the heap.
	collectEvery = 512

	// The least and, unless more is live, the most that is allocated between two collections.
	// Collecting early keeps the heap in the processor's cache and saves page faults.
	minGarbage = 16 << 20
	maxGarbage = 64 << 20
	// garbagePerScanned is how many bytes are allocated for each that a collection has to scan.
	garbagePerScanned = 4
)

// collector collects garbage between stimuli. A collection takes time in proportion to the part
// of the heap that holds pointers, so that part sets the interval.
type collector struct {
	sample [3]metrics.Sample
	next   uint64 // collect when the process has allocated this much in all
}

func (c *collector) reset() {
	c.sample[0].Name = "/gc/heap/allocs:bytes"
	c.sample[1].Name = "/gc/heap/live:bytes"
	c.sample[2].Name = "/gc/scan/heap:bytes"
	c.note()
}

// due reports whether enough was allocated since the last collection.
func (c *collector) due() bool {
	metrics.Read(c.sample[:1])
	return c.sample[0].Value.Uint64() >= c.next
}

func (c *collector) collect() {
	dropAbandonedTimers()
	runtime.GC()
	c.note()
}

// dropAbandonedTimers frees the timers that no goroutine waits for any more, such as that of a
// time.After in a select that has ended. The runtime keeps them in the bubble's timer heap until
// they are due, which is never while the clock stands still. It does sweep the heap when a timer
// that was moved forward is due.
func dropAbandonedTimers() {
	time.AfterFunc(time.Hour, func() {}).Reset(0)
	synctest.Wait()
}

func (c *collector) note() {
	metrics.Read(c.sample[:])
	allocated, live, scanned := c.sample[0].Value.Uint64(), c.sample[1].Value.Uint64(), c.sample[2].Value.Uint64()
	c.next = allocated + min(max(minGarbage, garbagePerScanned*scanned), max(maxGarbage, live))
}
