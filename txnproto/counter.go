package txnproto

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/internal/base/registry"
)

// Counter declares a protocol's own statistic. Register it in a package variable:
//
//	var probes = txnproto.RegisterCounter(txnproto.Counter{
//		Name: "probes-sent", Help: "probe messages sent", Better: txnproto.LowerIsBetter,
//	})
//	…
//	probes.Add(host.Stats(), 1)
//
// [Counter.Add] adds to the shard's value, and [Counter.Observe] keeps the largest value seen.
// Counters restart at zero when the warm-up ends, and survive a leader change.
//
// A counter appears in --details, CSV and compare. In metric expressions it is counter_probes_sent;
// CSV keeps the hyphens. A result file includes the declaration, so report and compare need not
// link the protocol.
type Counter struct {
	Name    string      `json:"name"`              // the name, of lower-case letters, digits and hyphens
	Help    string      `json:"help"`              // a phrase that defines it
	Unit    CounterUnit `json:"unit,omitempty"`    // the unit of the counter, which is a count by default
	Combine Combine     `json:"combine,omitempty"` // how the values of the shards are aggregated, which is their sum by default
	// Better is the direction of an improvement. It is required for --metric, tune objectives and regression tests.
	Better Direction `json:"better,omitempty"`
	// Gauge is true for an instantaneous value, such as a queue length. Any other counter is a total that grows with
	// the length of the run, so runs are compared by its value per commit.
	Gauge bool `json:"gauge,omitempty"`
	// Diagnostic is true if simulate compare and simulate nightly omit the counter. It can still rank runs.
	Diagnostic bool `json:"diagnostic,omitempty"`
}

// CounterUnit is the unit of a counter.
type CounterUnit string

// The units.
const (
	UnitCount       CounterUnit = ""
	UnitBytes       CounterUnit = "bytes"
	UnitNanoseconds CounterUnit = "ns"
)

// Combine says how the values of a counter are aggregated over shards.
type Combine string

// The aggregations.
const (
	SumOfShards Combine = ""
	MaxOfShards Combine = "max"
)

// Direction says which values of a counter are better. A counter without one is reported, but
// cannot rank runs or count as a regression.
type Direction string

// The directions.
const (
	NoDirection    Direction = ""
	LowerIsBetter  Direction = "lower"
	HigherIsBetter Direction = "higher"
)

// Counters of other modules take precedence over built-in ones of the same name. Both lists are
// sorted, so that the order of initialization does not matter.
var extensionCounters, builtinCounters []*Counter

// RegisterCounter declares a counter. Call it during package initialization. It panics on an invalid
// declaration. Packages may use the same name: a run reports the declaration that it used, and a
// counter of another module takes precedence over a built-in one.
func RegisterCounter(c Counter) *Counter {
	checkDeclaration("counter", c.Name, c.Help)
	checkChoice(c.Name, "Unit", c.Unit, UnitCount, UnitBytes, UnitNanoseconds)
	checkChoice(c.Name, "Combine", c.Combine, SumOfShards, MaxOfShards)
	checkChoice(c.Name, "Better", c.Better, NoDirection, LowerIsBetter, HigherIsBetter)
	list := &extensionCounters
	if registry.ByBuiltin() {
		list = &builtinCounters
	}
	at, _ := slices.BinarySearchFunc(*list, &c, func(a, b *Counter) int {
		if a.Name != b.Name {
			return cmp.Compare(a.Name, b.Name)
		}
		return cmp.Compare(fmt.Sprint(*a), fmt.Sprint(*b))
	})
	*list = slices.Insert(*list, at, &c)
	return &c
}

func checkChoice[T ~string](counter, field string, value T, allowed ...T) {
	if !slices.Contains(allowed, value) {
		panic(fmt.Sprintf("txnproto: counter %s: %s %q is not allowed: want one of %q", counter, field, value, allowed))
	}
}

// Counters returns the registered counters in order of name, one for each name.
func Counters() []*Counter {
	all := slices.Concat(extensionCounters, builtinCounters)
	slices.SortStableFunc(all, func(a, b *Counter) int { return cmp.Compare(a.Name, b.Name) })
	return slices.CompactFunc(all, func(a, b *Counter) bool { return a.Name == b.Name })
}

// Add adds n to the counter of the shard that s belongs to. It costs one map update.
func (c *Counter) Add(s *ControlStats, n uint64) {
	if s.Extra == nil {
		s.Extra = map[string]uint64{}
	}
	names := len(s.Extra)
	s.Extra[c.Name] += n
	if len(s.Extra) > names {
		s.Declared = append(s.Declared, c)
	}
}

// Observe raises the shard's counter to v, so that it holds the largest value observed.
func (c *Counter) Observe(s *ControlStats, v uint64) {
	if old := s.Extra[c.Name]; v > old {
		c.Add(s, v-old)
	}
}

// Declaration returns the Counter that defines a name in s.Extra, or nil if there is none.
func (s *ControlStats) Declaration(name string) *Counter {
	for _, list := range [][]*Counter{s.Declared, extensionCounters, builtinCounters} {
		if at := slices.IndexFunc(list, func(c *Counter) bool { return c.Name == name }); at >= 0 {
			return list[at]
		}
	}
	return nil
}
