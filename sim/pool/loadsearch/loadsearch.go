// Package loadsearch searches over the load of a run. It finds the highest load before a condition holds ([Limit],
// for --until), and the load with the highest throughput ([Peak], for --clients peak).
//
// Both are a [Search], which measures loads and keeps their results as a curve. They differ only in the rule that
// chooses the next loads from the curve. A rule is a function of the curve alone, so a search always asks for the same
// runs, and a caller that stores results can resume it. The package executes no run itself.
package loadsearch

import (
	"slices"

	"interleave/reports/result"
	"interleave/sim/spec"
)

// MaxLoad limits the load that --until or a search for the peak tries.
const MaxLoad = 100_000

// Search measures one row of a comparison at the loads that its rule chooses.
type Search struct {
	curve curve
	// next returns the measurements to add to the curve, or nil if the search is complete.
	next func() []probe
	// runAt returns the run at a load, on the seed with the given index.
	runAt func(load, seed int) (spec.Run, error)
}

// probe asks for a load to have results on its first so many seeds.
type probe struct{ load, seeds int }

// point is the results at one load, one for each seed.
type point struct {
	load    int
	results []*result.Result
}

// curve is the points of a search, in ascending order of load.
type curve []*point

// at returns the point at a load, which it adds if necessary.
func (c *curve) at(load int) *point {
	i, found := slices.BinarySearchFunc(*c, load, func(p *point, load int) int { return p.load - load })
	if !found {
		*c = slices.Insert(*c, i, &point{load: load})
	}
	return (*c)[i]
}

// seedsAt returns the number of results at a load.
func (c curve) seedsAt(load int) int {
	if i := slices.IndexFunc(c, func(p *point) bool { return p.load == load }); i >= 0 {
		return len(c[i].results)
	}
	return 0
}

// Results returns the results of all the loads tried, in ascending order of load.
func (s *Search) Results() (all []*result.Result) {
	for _, p := range s.curve {
		all = append(all, p.results...)
	}
	return all
}

// Executor returns the result of each run, in order. active is the number of searches that are not yet complete.
type Executor func(runs []spec.Run, active int) ([]*result.Result, error)

// Run completes the searches. It advances them in rounds, so that their runs can execute in parallel. After an error,
// each search has the results of the completed rounds.
func Run(searches []*Search, execute Executor) error {
	type destination struct {
		curve *curve
		load  int
	}
	for {
		var runs []spec.Run
		var destinations []destination
		active := 0
		for _, s := range searches {
			probes := s.next()
			active += min(len(probes), 1)
			for _, p := range probes {
				for seed := s.curve.seedsAt(p.load); seed < p.seeds; seed++ {
					r, err := s.runAt(p.load, seed)
					if err != nil {
						return err
					}
					runs, destinations = append(runs, r), append(destinations, destination{&s.curve, p.load})
				}
			}
		}
		if runs == nil {
			return nil
		}
		results, err := execute(runs, active)
		if err != nil {
			return err
		}
		for i, d := range destinations {
			p := d.curve.at(d.load)
			p.results = append(p.results, results[i])
		}
	}
}
