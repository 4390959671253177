// Package rng has the randomness that workloads, protocols and policies may use. Its results are the same on every
// processor, which is not true of package math.
//
// A run has one [Seed]. Each consumer derives its own [Stream] from that seed and a name, so that its draws never change
// the numbers of another.
package rng

import "interleave/internal/kernel/rng"

// Seed is the root seed of a run. It is an integer type with these methods:
//
//	func (s Seed) Stream(name string) *Stream // the stream of one consumer
//	func (s Seed) Key(name string) uint64     // a key for Hash and StreamOf
type Seed = rng.Seed

// Stream is one consumer's sequence of random numbers. It has these methods:
//
//	func (s *Stream) Uint64() uint64
//	func (s *Stream) Uint64n(n uint64) uint64 // in [0, n), for n > 0
//	func (s *Stream) Float64() float64        // in [0, 1)
type Stream = rng.Stream

// StreamOf returns stream number n of the family that key identifies. It suits many short-lived streams, such as one for
// each row, because they need no names.
func StreamOf(key, n uint64) Stream { return rng.StreamOf(key, n) }

// Hash combines two words into 64 uniformly distributed bits. Use it for a value that must not depend on the order of draws.
func Hash(a, b uint64) uint64 { return rng.Hash(a, b) }

// Dist is a distribution of durations. The zero Dist is the constant 0. Its main methods are:
//
//	func (d *Dist) Draw(s *Stream) time.Duration
//	func (d *Dist) At(u uint64) time.Duration // the value for 64 random bits
//	func (d Dist) Mean() time.Duration
type Dist = rng.Dist

// ParseDist reads a distribution as a setting spells it, such as "2ms", "exp:1ms" or "lognormal:1ms,0.5".
func ParseDist(s string) (Dist, error) { return rng.ParseDist(s) }

// Chooser draws keys, some more often than others. Consumers may share one. Its main methods are:
//
//	N() uint64             // the number of keys
//	Next(s *Stream) uint64 // a key in [0, N)
type Chooser = rng.Chooser

// NewChooser returns a chooser of n keys. The name and the parameters, such as "zipfian" and "theta", are those of
// --distribution. A parameter that params lacks has its default.
func NewChooser(name string, n uint64, params map[string]float64) (Chooser, error) {
	return rng.NewChooser(name, n, params)
}

// Distinct draws the keys of one transaction without replacement. The zero Distinct is ready for use. Its main method
// appends k different keys to dst:
//
//	func (d *Distinct) Draw(dst []uint64, c Chooser, s *Stream, k int) ([]uint64, error)
type Distinct = rng.Distinct

// Exp returns e to the power of x.
func Exp(x float64) float64 { return rng.Exp(x) }

// Ln returns the natural logarithm of x, which must be positive.
func Ln(x float64) float64 { return rng.Ln(x) }
