package racing

import (
	"cmp"
	"math"
	"slices"

	"interleave/reports/analysis/stats"
)

// goal is what one optimization ranks by.
type goal struct {
	metric      int
	sign        float64
	constraints []int // indexes into Problem.Constraints
}

// score orders candidates by its fields in turn, lower first.
type score struct {
	rejected  int
	violation float64 // of all constraints, each relative to the size of its bound
	loss      float64
	tightness float64 // breaks ties, as among points without any starvation
	changed   int
}

func (x score) compare(y score) int {
	return cmp.Or(cmp.Compare(x.rejected, y.rejected), cmp.Compare(x.violation, y.violation),
		cmp.Compare(x.loss, y.loss), cmp.Compare(x.tightness, y.tightness), cmp.Compare(x.changed, y.changed))
}

// rank sorts candidates by their samples on the seeds, best first. With nil seeds, each is judged
// on its own. A constraint must hold by margin standard errors.
func (s *search) rank(candidates []*candidate, g goal, seeds []Seed, margin float64) []*candidate {
	scores := map[*candidate]score{}
	for _, c := range candidates {
		if seeds == nil {
			scores[c] = s.score(c, g, c.seeds, margin)
		} else {
			scores[c] = s.score(c, g, seeds, margin)
		}
	}
	return slices.SortedStableFunc(slices.Values(candidates), func(a, b *candidate) int { return scores[a].compare(scores[b]) })
}

func (s *search) score(c *candidate, g goal, seeds []Seed, margin float64) score {
	mean, _ := stats.MeanAndError(c.values(g.metric, seeds))
	out := score{loss: -g.sign * mean, changed: len(s.Space.Changed(c.point))}
	if s.rejected(c) {
		out.rejected = 1
	}
	for _, i := range g.constraints {
		slacks, bound := s.slacks(c, i, seeds)
		slack, standardError := stats.MeanAndError(slacks)
		slack -= float64(margin * standardError)
		relative := slack / cmp.Or(math.Abs(bound), 1)
		if !s.Constraints[i].Holds(slack) {
			out.violation += max(-relative, math.SmallestNonzeroFloat64)
		}
		if s.Constraints[i].Of != OfDefault {
			out.tightness -= relative
		}
	}
	return out
}

// Holds reports whether the constraint is met if Sign × (value − bound) is slack.
func (c Constraint) Holds(slack float64) bool { return slack > 0 || slack == 0 && !c.Strict }

// slacks returns by how much c meets constraint i on each seed, and the mean bound. A relative
// bound is paired by seed where the reference has that seed, and is its mean elsewhere.
func (s *search) slacks(c *candidate, i int, seeds []Seed) (slacks []float64, meanBound float64) {
	k, reference := s.Constraints[i], s.references[i]
	var bounds []float64
	for _, seed := range seeds {
		sample, ok := c.samples[seed]
		if !ok {
			continue
		}
		bound := k.Offset
		if best, found := s.rivals[i]; found {
			bound += float64(k.Factor * best)
		} else if reference != nil {
			values := reference.values(k.Metric, []Seed{seed})
			if values == nil {
				values = reference.values(k.Metric, reference.seeds)
			}
			mean, _ := stats.MeanAndError(values)
			bound += float64(k.Factor * mean)
		}
		bounds, slacks = append(bounds, bound), append(slacks, k.Sign*(sample.Values[k.Metric]-bound))
	}
	meanBound, _ = stats.MeanAndError(bounds)
	return slacks, meanBound
}
