// Package clock models loosely synchronized clocks. Each clock differs from virtual time by an offset that
// never exceeds a bound.
//
// A clock's initial offset is uniformly distributed within the bound. It is derived from the seed and the
// clock's index, so it is the same in every run with that seed, and proportional to the bound. Without
// drift, the offset is constant. With drift, each clock gains or loses time at its own rate, which is
// uniformly distributed between 0 and the maximum. Synchronization reverses the drift when the offset
// reaches the bound:
//
//	+bound      /\
//	           /  \      /
//	0         /    \    /      offset over time
//	               \  /
//	-bound          \/
//
// This is condition PC2 of Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System"
// (CACM 1978), maintained by periodic synchronization. The synchronization messages are not modelled.
package clock

import (
	"fmt"
	"math/bits"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// Config describes a set of clocks.
type Config struct {
	// Bound is the largest difference from virtual time, ahead or behind.
	Bound time.Duration
	// Drift is the largest rate of gain or loss, in parts per million.
	Drift float64
}

// MaxDrift is the largest allowed Drift. It is low enough that a clock never runs backwards.
const MaxDrift = 1e5

// Clocks is a set of clocks.
type Clocks struct {
	bound  time.Duration
	clocks []clock
	moves  uint64
}

// clock is the state of one clock.
type clock struct {
	phase int64         // position in the zigzag at time 0, from 0 (at -bound and gaining) to 4*bound
	rate  float64       // drift, in nanoseconds per nanosecond
	ahead time.Duration // total adjustment by MoveOn
}

// New returns n clocks, whose offsets and rates are derived from seed and name. It panics if the bound is
// not between 0 and rng.LongestParam, or the drift is not between 0 and MaxDrift.
func New(seed rng.Seed, name string, n int, cfg Config) *Clocks {
	if cfg.Bound < 0 || cfg.Bound > rng.LongestParam || !(cfg.Drift >= 0 && cfg.Drift <= MaxDrift) {
		panic(fmt.Sprintf("clock: bound %v and drift %v ppm, want at most %v and %v", cfg.Bound, cfg.Drift, rng.LongestParam, MaxDrift))
	}
	c := &Clocks{bound: cfg.Bound, clocks: make([]clock, n)}
	phases, rates := seed.Key(name+"/offset"), seed.Key(name+"/rate")
	for i := range c.clocks {
		hi, _ := bits.Mul64(rng.Hash(phases, uint64(i)), uint64(4*cfg.Bound))
		c.clocks[i].phase = int64(hi)
		share := float64(rng.Hash(rates, uint64(i))>>11) / (1 << 53)
		c.clocks[i].rate = float64(cfg.Drift*share) / 1e6
	}
	return c
}

// Bound returns the largest possible offset from virtual time.
func (c *Clocks) Bound() time.Duration { return c.bound }

// Len returns the number of clocks.
func (c *Clocks) Len() int { return len(c.clocks) }

// Offset returns how far clock i is ahead of virtual time at time at. It is negative if the clock is
// behind, and its magnitude is at most Bound.
func (c *Clocks) Offset(i int, at event.Time) time.Duration {
	k := &c.clocks[i]
	return min(k.own(c.bound, at)+k.ahead, c.bound)
}

// own returns the clock's offset without the adjustments by MoveOn.
func (k *clock) own(bound time.Duration, at event.Time) time.Duration {
	if bound == 0 {
		return 0
	}
	turn := 4 * int64(bound)
	x := (k.phase + int64(k.rate*float64(at))) % turn
	if x < turn/2 {
		return time.Duration(x) - bound
	}
	return 3*bound - time.Duration(x)
}

// Read returns the reading of clock i at virtual time at. Readings never decrease. They may be negative
// until virtual time reaches Bound.
func (c *Clocks) Read(i int, at event.Time) event.Time { return at.Add(c.Offset(i, at)) }

// MoveOn advances clock i so that it reads at least reading at virtual time at, as far as the bound
// allows. The clock keeps running from there. This is Lamport's rule IR2: a clock that learns of a later
// time adopts it.
func (c *Clocks) MoveOn(i int, at, reading event.Time) {
	k := &c.clocks[i]
	if d := reading.Sub(c.Read(i, at)); d > 0 {
		k.ahead = min(k.ahead+d, c.bound-k.own(c.bound, at))
		c.moves++
	}
}

// Moves returns the number of calls of MoveOn that found the clock behind.
func (c *Clocks) Moves() uint64 { return c.moves }
