package rng

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/param"
)

// MaxKeys is the largest number of keys of a Chooser. Up to this limit, rounding a continuous
// sample to a key causes no visible error.
const MaxKeys = uint64(1) << 48

// Chooser picks keys in [0, N), some more often than others. A draw takes
// constant time and a Chooser constant memory, whatever N.
//
// A chooser is a distribution of ranks and a bijection from ranks to keys. Rank
// 0 is the most likely, and probability does not increase with rank (except
// in ycsb-zipfian, whose ranks are unordered). A draw does not modify the chooser,
// so consumers may share one. Each consumer sets the mutable state of a Stepper or
// a Grower before its own draws.
type Chooser interface {
	// N returns the number of keys.
	N() uint64
	// Next draws a key: Key(RankFrom(s, 0)).
	Next(s *Stream) uint64
	// RankFrom draws a rank, conditional on its being least or greater. If all those
	// ranks have probability zero, they are equally likely.
	// REQUIRES: least < N.
	RankFrom(s *Stream, least uint64) uint64
	// Key returns the key at rank, and no other rank has that key.
	// REQUIRES: rank < N.
	Key(rank uint64) uint64
}

// Stepper is a Chooser whose hot keys move over time. The consumer counts time in steps, such as
// the requests per client. Consumers that are to conflict must agree on the step.
type Stepper interface{ Step(step uint64) }

// Grower is a Chooser whose hot keys are the most recent ones of a growing set.
type Grower interface{ SetN(n uint64) }

// ChooserInfo is a chooser's entry in the registry.
type ChooserInfo struct {
	Name, Help string
	Params     []Param // derived from declared

	declared []param.Param
	make     func(n uint64, v []float64) Chooser
}

// Choosers lists the registered choosers in the order in which help shows them.
func Choosers() []ChooserInfo { return slices.Clone(choosers) }

var (
	theta = param.Param{
		Name: "theta", Help: "Zipfian skew: the key of rank k has probability proportional to 1/k^theta; 0 = uniform",
		Kind: param.Float, Default: "0.8", Min: 0, Max: math.Inf(1), MaxOpen: true,
	}
	hotData = param.Param{
		Name: "hot-data", Help: "fraction of keys in the hot set",
		Kind: param.Float, Default: "0.2", Min: 0, Max: 1, MinOpen: true,
	}
	hotOps = param.Param{
		Name: "hot-ops", Help: "fraction of accesses that go to the hot set",
		Kind: param.Float, Default: "0.8", Min: 0, Max: 1,
	}
	percentile = param.Param{
		Name: "percentile", Help: "percentage of samples that fall on the hottest keys, before out-of-range samples are redrawn",
		Kind: param.Float, Default: "95", Min: 0, Max: 100, MinOpen: true, MaxOpen: true,
	}
	fraction = param.Param{
		Name: "fraction", Help: "fraction of keys that percentile refers to",
		Kind: param.Float, Default: "0.8571428571", Min: 0, Max: 1, MinOpen: true,
	}
)

var choosers = withParams([]ChooserInfo{
	{
		Name: "uniform", Help: "all keys are equally likely",
		make: func(n uint64, _ []float64) Chooser { return NewUniform(n) },
	},
	{
		Name: "zipfian", Help: "power law with skew theta: key 0 is the hottest, then key 1, and so on", declared: []param.Param{theta},
		make: func(n uint64, v []float64) Chooser { return NewZipf(n, v[0]) },
	},
	{
		Name: "scrambled-zipfian", Help: "Zipfian, with the hot keys scattered over the key space",
		declared: []param.Param{theta, {
			Name: "salt", Help: "seed of the key permutation", Kind: param.Float, Default: "0", Min: 0, Max: 1 << 32,
		}},
		make: func(n uint64, v []float64) Chooser { return NewScrambled(NewZipf(n, v[0]), uint64(v[1])) },
	},
	{
		Name: "hotspot", Help: "a fixed fraction of accesses goes to a hot set (the lowest keys); uniform within the hot and cold sets",
		declared: []param.Param{hotData, hotOps},
		make:     func(n uint64, v []float64) Chooser { return NewHotspot(n, v[0], v[1]) },
	},
	{
		Name: "moving-hotspot", Help: "hotspot whose hot set periodically shifts by its own size",
		declared: []param.Param{hotData, hotOps, {
			Name: "every", Help: "virtual time, or requests per client, between shifts of the hot set",
			Kind: param.Float, Default: "1000", Min: 1, Max: 1e12,
		}},
		make: func(n uint64, v []float64) Chooser { return NewMovingHotspot(n, v[0], v[1], uint64(v[2])) },
	},
	{
		Name: "latest", Help: "Zipfian by recency: the most recently inserted key is the hottest", declared: []param.Param{theta},
		make: func(n uint64, v []float64) Chooser { return NewLatest(n, v[0]) },
	},
	{
		Name: "exponential", Help: "truncated exponential: key 0 is the hottest; by default, 98% of accesses go to the first 86% of keys",
		declared: []param.Param{percentile, fraction},
		make:     func(n uint64, v []float64) Chooser { return NewGeometric(n, v[0]/100, v[1]) },
	},
	{
		Name: "latest-exponential", Help: "exponential by recency, as in YCSB: the most recently inserted key is the hottest",
		declared: []param.Param{percentile, fraction},
		make:     func(n uint64, v []float64) Chooser { return &latestGeometric{*NewGeometric(n, v[0]/100, v[1])} },
	},
	{
		Name: "ycsb-zipfian", Help: "YCSB's own Zipfian generator: 10^10 items at theta 0.99, hashed onto the keys; the hottest key gets about 3.8% of the accesses",
		make: func(n uint64, _ []float64) Chooser { return newHashedZipf(n) },
	},
	{
		Name: "sequential", Help: "keys in ascending order, wrapping around, as in YCSB",
		make: func(n uint64, _ []float64) Chooser { return &sequential{n: n} },
	},
})

// FindChooser returns the entry named name, or an error that lists the names.
func FindChooser(name string) (ChooserInfo, error) {
	names := make([]string, len(choosers))
	for i, c := range choosers {
		if c.Name == name {
			return c, nil
		}
		names[i] = c.Name
	}
	return ChooserInfo{}, fmt.Errorf("unknown distribution %q%s: want one of %s",
		name, didYouMean(name, names), strings.Join(names, ", "))
}

// NewChooser returns the chooser named name over n keys, 1 to MaxKeys.
// Parameters not in params have their defaults. The error names the parameter,
// its value and what is allowed.
func NewChooser(name string, n uint64, params map[string]float64) (Chooser, error) {
	info, err := FindChooser(name)
	if err != nil {
		return nil, err
	}
	if n == 0 || n > MaxKeys {
		return nil, fmt.Errorf("distribution %s over %d keys: want 1 to %d", name, n, MaxKeys)
	}
	values := make([]float64, len(info.Params))
	for i, p := range info.Params {
		values[i] = p.Default
		if v, given := params[p.Name]; given {
			if err := p.Check(v); err != nil {
				return nil, fmt.Errorf("distribution %s: %w", name, err)
			}
			values[i] = v
		}
	}
	known := param.Names(info.declared)
	for _, given := range slices.Sorted(maps.Keys(params)) {
		if !slices.Contains(known, given) {
			return nil, fmt.Errorf("distribution %s: unknown parameter %q%s: %s",
				name, given, didYouMean(given, known), allowedParams(known))
		}
	}
	return info.make(n, values), nil
}

func allowedParams(known []string) string {
	if len(known) == 0 {
		return "it takes no parameters"
	}
	return "want one of " + strings.Join(known, ", ")
}

// didYouMean returns ` (did you mean "x"?)` for the known name that is most similar to got, or ""
// if none is similar.
func didYouMean(got string, known []string) string {
	if n := names.Nearest(got, known); n != "" {
		return fmt.Sprintf(" (did you mean %q?)", n)
	}
	return ""
}

// ErrExhausted means that more distinct keys were requested than exist.
var ErrExhausted = errors.New("not enough distinct keys")
