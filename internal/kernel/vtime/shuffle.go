package vtime

import "runtime"

// shuffleProcs is the value of GOMAXPROCS after Shuffle.
const shuffleProcs = 4

// Shuffle raises GOMAXPROCS until Run returns, so that the bubble's goroutines run in parallel. Tests
// use it to check that a result does not depend on the order of the goroutines.
func (b *Bubble) Shuffle() {
	if b.procs == 0 {
		b.procs = runtime.GOMAXPROCS(shuffleProcs)
	}
}

func (b *Bubble) endShuffle() {
	if b.procs != 0 {
		runtime.GOMAXPROCS(b.procs)
	}
}
