package rng

import (
	"math"
	"math/bits"
)

// UniformKeys draws all keys with equal probability.
type UniformKeys struct{ n uint64 }

// NewUniform returns the uniform chooser. REQUIRES: 1 <= n <= MaxKeys.
func NewUniform(n uint64) *UniformKeys {
	mustKeys(n)
	return &UniformKeys{n}
}

// N implements Chooser.
func (c *UniformKeys) N() uint64 { return c.n }

// Next implements Chooser.
func (c *UniformKeys) Next(s *Stream) uint64 { return s.Uint64n(c.n) }

// RankFrom implements Chooser.
func (c *UniformKeys) RankFrom(s *Stream, least uint64) uint64 { return least + s.Uint64n(c.n-least) }

// Key implements Chooser.
func (c *UniformKeys) Key(rank uint64) uint64 { return rank }

// Scrambled spreads another chooser's ranks over all keys with a permutation. Unlike hashing modulo n,
// that never maps two ranks to the same key.
//
// The permutation uses odd multipliers and shifts, on the smallest power of two that is at least n. It is
// applied repeatedly until the result is below n (cycle walking, Black and Rogaway 2002), which takes at
// most two rounds on average.
type Scrambled struct {
	ranks    Chooser
	n        uint64
	mask     uint64
	shift    uint8
	mul, add [3]uint64
}

// NewScrambled returns a chooser that permutes the keys of ranks. salt selects the permutation.
func NewScrambled(ranks Chooser, salt uint64) *Scrambled {
	n := ranks.N()
	width := bits.Len64(n - 1)
	c := &Scrambled{ranks: ranks, n: n, mask: 1<<width - 1, shift: uint8(width+1) / 2}
	s := StreamOf(salt, 0x5c4a3b1ed)
	for i := range c.mul {
		c.mul[i], c.add[i] = s.Uint64()|1, s.Uint64()
	}
	return c
}

// N implements Chooser.
func (c *Scrambled) N() uint64 { return c.n }

// Next implements Chooser.
func (c *Scrambled) Next(s *Stream) uint64 { return c.Key(c.ranks.Next(s)) }

// RankFrom implements Chooser.
func (c *Scrambled) RankFrom(s *Stream, least uint64) uint64 { return c.ranks.RankFrom(s, least) }

// Key implements Chooser.
func (c *Scrambled) Key(rank uint64) uint64 {
	x := rank
	for {
		for i := range c.mul {
			x = (x*c.mul[i] + c.add[i]) & c.mask
			x ^= x >> c.shift
		}
		if x < c.n {
			return x
		}
	}
}

// Hotspot sends a fraction of the accesses to the lowest keys, the hot set, and the rest to the other
// keys. Accesses are uniform within each set.
type Hotspot struct {
	n, hot uint64
	ops    float64 // share of the accesses that are hot
	// The dense set is the one whose keys are more likely, and has the lowest ranks. It is the hot set,
	// unless the parameters give the hot keys less than a uniform share of the accesses.
	dense      uint64  // ranks in the denser set
	denseOps   float64 // its share of the accesses
	denseStart uint64  // its first key
	offset     uint64  // how far a MovingHotspot has moved
}

// NewHotspot returns a chooser over n keys that sends the fraction ops of the accesses to the fraction
// data of the keys. The hot set has at least one key.
//
// REQUIRES: data is in (0, 1], and ops is in [0, 1].
func NewHotspot(n uint64, data, ops float64) *Hotspot {
	mustKeys(n)
	if !(data > 0 && data <= 1 && ops >= 0 && ops <= 1) {
		panic("rng: share of a hotspot out of range")
	}
	hot := min(max(uint64(math.Ceil(float64(data*float64(n)))), 1), n)
	c := &Hotspot{n: n, hot: hot, ops: ops, dense: hot, denseOps: ops}
	switch {
	case hot == n:
		c.denseOps = 1
	case float64(ops*float64(n-hot)) < float64((1-ops)*float64(hot)):
		c.dense, c.denseOps, c.denseStart = n-hot, 1-ops, hot
	}
	return c
}

// N implements Chooser.
func (c *Hotspot) N() uint64 { return c.n }

// Next implements Chooser.
func (c *Hotspot) Next(s *Stream) uint64 { return c.Key(c.RankFrom(s, 0)) }

// RankFrom implements Chooser.
func (c *Hotspot) RankFrom(s *Stream, least uint64) uint64 {
	if least >= c.dense {
		return least + s.Uint64n(c.n-least)
	}
	dense, sparse := c.denseOps, 1-c.denseOps
	if least > 0 {
		dense = float64(dense*float64(c.dense-least)) / float64(c.dense)
	}
	if float64(s.Float64()*(dense+sparse)) < dense {
		return least + s.Uint64n(c.dense-least)
	}
	return c.dense + s.Uint64n(c.n-c.dense)
}

// Key implements Chooser.
func (c *Hotspot) Key(rank uint64) uint64 {
	return (rank + c.denseStart + c.offset) % c.n
}

// MovingHotspot is a Hotspot whose hot set periodically moves on to the next keys, wrapping around at the
// end.
type MovingHotspot struct {
	Hotspot
	every uint64
}

// NewMovingHotspot returns a hotspot that moves by its own width whenever the given number of steps has
// passed.
//
// REQUIRES: the conditions of NewHotspot hold, and every > 0.
func NewMovingHotspot(n uint64, data, ops float64, every uint64) *MovingHotspot {
	if every == 0 {
		panic("rng: a hotspot that moves every 0 steps")
	}
	return &MovingHotspot{*NewHotspot(n, data, ops), every}
}

// Step implements Stepper.
func (c *MovingHotspot) Step(step uint64) {
	moves := step / c.every
	hi, lo := bits.Mul64(moves, c.hot)
	_, c.offset = bits.Div64(hi%c.n, lo, c.n)
}

// Latest is zipfian by recency: the last of a growing set of keys is the
// hottest, key n-1-k having rank k.
type Latest struct{ Zipf }

// NewLatest returns a Latest chooser that initially has n keys.
func NewLatest(n uint64, theta float64) *Latest { return &Latest{*NewZipf(n, theta)} }

// SetN implements Grower. REQUIRES: 1 <= n <= MaxKeys.
func (c *Latest) SetN(n uint64) {
	if n == c.n {
		return
	}
	mustKeys(n)
	c.n = n
	c.whole.last = float64(n)
	c.whole.hi = c.integral(float64(n) + 0.5)
}

// Next implements Chooser.
func (c *Latest) Next(s *Stream) uint64 { return c.Key(c.Zipf.Next(s)) }

// Key implements Chooser.
func (c *Latest) Key(rank uint64) uint64 { return c.n - 1 - rank }

// Geometric draws keys from an exponential distribution that is rounded down to integers and truncated at
// n. It inverts the truncated distribution function, which is equivalent to redrawing every value beyond
// n.
type Geometric struct {
	n uint64
	// rate is the decay rate: each key is e^-rate times as likely as the one before it.
	rate float64
	// below is the negated probability that the untruncated distribution gives a value below n.
	below float64
}

// NewGeometric returns a chooser over n keys. Before truncation, the fraction ops of the accesses falls on
// the lowest fraction data of the keys.
//
// REQUIRES: ops is in (0, 1), data is in (0, 1], and 1 <= n <= MaxKeys.
func NewGeometric(n uint64, ops, data float64) *Geometric {
	mustKeys(n)
	if !(ops > 0 && ops < 1 && data > 0 && data <= 1) {
		panic("rng: share of an exponential chooser out of range")
	}
	rate := -ln1p(-ops) / float64(data*float64(n))
	return &Geometric{n: n, rate: rate, below: expm1(-float64(rate * float64(n)))}
}

// N implements Chooser.
func (c *Geometric) N() uint64 { return c.n }

// Next implements Chooser.
func (c *Geometric) Next(s *Stream) uint64 { return c.draw(s, c.n, c.below) }

// RankFrom implements Chooser. The distribution is memoryless, so the ranks from least
// onwards have the same distribution, truncated at fewer keys.
func (c *Geometric) RankFrom(s *Stream, least uint64) uint64 {
	if least == 0 {
		return c.draw(s, c.n, c.below)
	}
	left := c.n - least
	return least + c.draw(s, left, expm1(-float64(c.rate*float64(left))))
}

func (c *Geometric) draw(s *Stream, n uint64, below float64) uint64 {
	k := -ln1p(float64(s.Float64()*below)) / c.rate
	return min(uint64(k), n-1)
}

// Key implements Chooser.
func (c *Geometric) Key(rank uint64) uint64 { return rank }
