package racing

import (
	"math"

	"interleave/reports/analysis/stats"
)

// Lengths bounds the length of a trial, as a multiple of the standard length. A trial that is shorter than the
// standard may be biased, and may miss a reason to reject its point. In the zero value, every trial has the length 1.
type Lengths struct {
	Shortest float64 // of screening trials; at most 1
	Longest  float64 // that noise can call for in the climb and the confirmation; at least 1
	Limit    float64 // of trials that replace others which were too short; 0 if there are to be none
}

const (
	// screeningNoise is the largest coefficient of variation of the objective at which screening uses short trials.
	screeningNoise = 0.2
	// finalNoise is the coefficient of variation of the objective at which a planned length aims.
	finalNoise = 0.075
	// clearance is the number of standard deviations by which a planned length aims to separate a constrained metric
	// from its bound. With eight seeds, the 95% interval then excludes the bound 95% of the time.
	clearance = 1.5
)

// probeSeed is the seed of all probes, which are therefore paired.
var probeSeed = Seed{Stage: Probe}

// reviewScreening is called between races, with the elites, best first, and the seeds that ranked them. It ends the
// use of short trials if they are too noisy to rank the elites, or if the leader fails its probe.
func (s *search) reviewScreening(g goal, elites []*candidate, seeds []Seed, limit int) {
	if s.screeningLength < 1 && (variation(elites, g.metric, seeds) > screeningNoise || s.failsProbe(g, elites[0], seeds, limit)) {
		s.screeningLength = 1
	}
}

// failsProbe gives c a trial of the standard length. It reports whether that trial rejects c, or misses a constraint
// although the short trials on the given seeds met them all.
func (s *search) failsProbe(g goal, c *candidate, short []Seed, limit int) bool {
	if s.seeds[Probe] == 0 {
		s.newSeeds(Probe, 1, 1)
	}
	probe := []Seed{probeSeed}
	if !s.measure([]*candidate{c}, probe, limit) {
		return false
	}
	if s.mayRetest(c, probe) {
		s.retest(c, limit)
	}
	return c.rejection(probe) != "" || s.score(c, g, probe, 0).violation > 0 && s.score(c, g, short, 0).violation == 0
}

// planLength returns the length of the next stage, from the samples that the field has on the seeds of the last one.
// The field is ordered best first, and the seeds have equal lengths. The result is from 1 to Lengths.Longest.
//
// The plan assumes that variance is inversely proportional to length. It never depends on the samples of the stage
// that it plans, so the intervals of that stage need no correction for optional stopping.
func (s *search) planLength(g goal, field []*candidate, seeds []Seed) float64 {
	if len(seeds) < 2 {
		return s.Lengths.Longest
	}
	excess := variation(field, g.metric, seeds) / finalNoise // by this factor, the standard deviation is too large
	for _, i := range g.constraints {
		slacks, _ := s.slacks(field[0], i, seeds)
		if slack, standardError := stats.MeanAndError(slacks); standardError > 0 {
			excess = max(excess, clearance*standardError*math.Sqrt(float64(len(slacks)))/math.Abs(slack))
		}
	}
	halves := math.Round(2 * s.lengths[seeds[0]] * excess * excess)
	return min(max(halves/2, 1), s.Lengths.Longest)
}

// variation returns the coefficient of variation of a metric between seeds, pooled over the candidates. It is infinite
// if that cannot be estimated. This includes a mean of zero, since trials may be too short to contain a rare event.
func variation(candidates []*candidate, metric int, seeds []Seed) float64 {
	sum, degrees := 0.0, 0
	for _, c := range candidates {
		values := c.values(metric, seeds)
		if len(values) < 2 || c.rejection(c.seeds) != "" {
			continue
		}
		mean, squares := stats.MeanAndSquares(values)
		if mean == 0 {
			return math.Inf(1)
		}
		sum, degrees = sum+squares/(mean*mean), degrees+len(values)-1
	}
	if degrees == 0 {
		return math.Inf(1)
	}
	return math.Sqrt(sum / float64(degrees))
}

// latestSeeds returns up to n screening seeds of the current length, the most recent first.
func (s *search) latestSeeds(n int) []Seed {
	var seeds []Seed
	for i := s.seeds[Screening] - 1; i >= 0 && len(seeds) < n; i-- {
		if seed := (Seed{Screening, i}); s.lengths[seed] == s.screeningLength {
			seeds = append(seeds, seed)
		}
	}
	return seeds
}
