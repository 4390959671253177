package pgbench

import (
	"math/bits"

	"interleave/workloads/sql"
)

// fnv is FNV-1a over the bytes of the value, the lowest first.
func fnv(_ *evaluation, a []sql.Value) sql.Value {
	value, seed := uint64(whole(a[0])), uint64(whole(a[1]))
	h := uint64(0xcbf29ce484222325) ^ seed
	for range 8 {
		h = (h ^ value&0xff) * 0x100000001b3
		value >>= 8
	}
	return sql.IntValue(int64(h))
}

// murmur is MurmurHash2 of the value.
func murmur(_ *evaluation, a []sql.Value) sql.Value {
	const m = 0xc6a4a7935bd1e995
	value, seed := uint64(whole(a[0])), uint64(whole(a[1]))
	k := value * m
	k = (k ^ k>>47) * m
	h := (seed ^ 0x35253c9ade8f4ca8 ^ k) * m // the constant is 8 times m
	h = (h ^ h>>47) * m
	return sql.IntValue(int64(h ^ h>>47))
}

// permute is the pseudorandom permutation of [0, size) of pgbench 15 and later. Each round scrambles
// the lowest and the highest 2^width values, which together cover the range, and rotates the range.
func permute(_ *evaluation, a []sql.Value) sql.Value {
	if whole(a[1]) <= 0 {
		mistakef("permute size must be greater than zero (not %v)", a[1])
	}
	size, g := uint64(whole(a[1])), newXoroshiro(uint64(whole(a[2])))
	x, last, width := uint64(whole(a[0]))%size, size-1, bits.Len64(size)-1
	for round := 0; round < 6 && size > 1; round++ {
		x = g.scramble(x, width)
		x = last - g.scramble(last-x, width)
		x = (x + g.upTo(last)) % size
	}
	return sql.IntValue(int64(x))
}

// xoroshiro is Blackman and Vigna's xoroshiro128** generator.
type xoroshiro [2]uint64

// newXoroshiro expands a seed with SplitMix64.
func newXoroshiro(seed uint64) (g xoroshiro) {
	for i := range g {
		seed += 0x9e3779b97f4a7c15
		z := (seed ^ seed>>30) * 0xbf58476d1ce4e5b9
		z = (z ^ z>>27) * 0x94d049bb133111eb
		g[i] = z ^ z>>31
	}
	return g
}

func (g *xoroshiro) next() uint64 {
	a, b := g[0], g[0]^g[1]
	g[0], g[1] = bits.RotateLeft64(a, 24)^b^b<<16, bits.RotateLeft64(b, 37)
	return bits.RotateLeft64(a*5, 7) * 9
}

// upTo draws from [0, last]. At least half of the draws are accepted.
func (g *xoroshiro) upTo(last uint64) uint64 {
	for {
		if x := g.next() >> bits.LeadingZeros64(last); x <= last {
			return x
		}
	}
}

// scramble permutes the values below 2^width and leaves the others.
func (g *xoroshiro) scramble(x uint64, width int) uint64 {
	factor, flips, mask := g.next()|1, g.next(), uint64(1)<<width-1
	if x > mask {
		return x
	}
	x = (x*factor ^ flips) & mask
	return (x<<1 | x>>(width-1)) & mask
}
