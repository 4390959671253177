package reports

import "interleave/internal/analysis/collect"

// A Collector turns the events of a run into a Result. sim.Run creates and feeds one, so only a program
// with its own event loop needs these types. For their fields and methods, see
//
//	go doc interleave/internal/analysis/collect Collector
type (
	Collector  = collect.Collector  // accumulates the measurements
	Config     = collect.Config     // configures what a Collector measures
	ClockRange = collect.ClockRange // a range of clock offsets
	Open       = collect.Open       // a request that is unfinished at the end
)

// NewCollector returns a collector whose measurement window starts at time 0.
func NewCollector(cfg Config) *Collector { return collect.New(cfg) }
