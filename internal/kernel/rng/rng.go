// Package rng provides all randomness of a run: named streams, distributions of durations and choosers of
// keys.
//
// A run has one root seed. Each consumer has its own stream, derived from that seed and the consumer's
// name, so an extra draw by one consumer never changes the numbers of another. A value that must not
// depend on the order of draws, such as the latency of a message, is derived from a hash of its identity;
// see Hash and Dist.At.
//
// Results are bit-identical on every processor. The package uses integer arithmetic where possible. It has
// its own elementary functions, because those of package math are implemented differently on different
// processors. It also converts each product to float64 explicitly before adding it, which the language
// defines as preventing a fused multiply-add.
package rng

import "math/bits"

// Seed is the root seed of a run.
type Seed uint64

// Stream returns the stream named name, for example "client/17/keys".
func (s Seed) Stream(name string) *Stream {
	st := StreamOf(s.Key(name), 0)
	return &st
}

// Key returns the 64-bit key named name under s, for use with Hash and StreamOf.
func (s Seed) Key(name string) uint64 {
	h := uint64(14695981039346656037) // FNV-1a
	for i := range len(name) {
		h = (h ^ uint64(name[i])) * 1099511628211
	}
	return Hash(uint64(s), h)
}

// StreamOf returns stream number n of the family identified by key. It suits a consumer with many
// short-lived streams, such as one for each arrival of an open loop, because it needs no name for each.
func StreamOf(key, n uint64) Stream {
	state := Hash(key, n)
	return Stream{state: state, gamma: oddGamma(state ^ golden)}
}

// golden is 2^64 divided by the golden ratio, made odd.
const golden = 0x9e3779b97f4a7c15

// Stream is one consumer's sequence of random numbers.
//
// The generator is SplitMix64, from Steele, Lea and Flood, "Fast splittable pseudorandom number
// generators" (OOPSLA 2014): a Weyl sequence whose terms go through Stafford's mixer 13. As in the paper,
// each stream has its own increment, so streams are not segments of one cycle and cannot overlap.
type Stream struct{ state, gamma uint64 }

// Uint64 returns 64 random bits.
func (s *Stream) Uint64() uint64 {
	s.state += s.gamma
	return mix(s.state)
}

// Float64 returns a number in [0, 1), a multiple of 2^-53.
func (s *Stream) Float64() float64 { return float64(s.Uint64()>>11) / (1 << 53) }

// Uint64n returns a number in [0, n), without bias. REQUIRES: n > 0.
//
// It multiplies instead of dividing (Lemire, "Fast random integer generation in
// an interval", 2019): a division is needed only when the low word of the
// product falls below n.
func (s *Stream) Uint64n(n uint64) uint64 {
	hi, lo := bits.Mul64(s.Uint64(), n)
	if lo < n {
		for reject := -n % n; lo < reject; {
			hi, lo = bits.Mul64(s.Uint64(), n)
		}
	}
	return hi
}

// oddGamma derives a stream's increment from z. The increment is odd, and has enough transitions between
// adjacent bits that its Weyl sequence is not too regular.
func oddGamma(z uint64) uint64 {
	z = mix(z) | 1
	if bits.OnesCount64(z^z>>1) < 24 {
		z ^= 0xaaaaaaaaaaaaaaaa
	}
	return z
}

func mix(x uint64) uint64 {
	x ^= x >> 30
	x *= 0xbf58476d1ce4e5b9
	x ^= x >> 27
	x *= 0x94d049bb133111eb
	return x ^ x>>31
}

// Hash combines two words into a hash, all of whose bits are uniformly distributed.
func Hash(a, b uint64) uint64 { return mix(mix(a+golden) ^ (b * 0xd6e8feb86659fd93)) }
