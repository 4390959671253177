// Package racing optimizes a noisy function of discrete settings under constraints. It knows
// nothing of the simulator: the caller evaluates batches of trials.
//
//	reference searches ─► races ─► climb ─► pruning ─► confirmation ─► ablation
//	└────────────────── search seeds ─────────────┘    └───── fresh seeds ─────┘
//
// The method is iterated racing (López-Ibáñez, Dubois-Lacoste, Pérez Cáceres, Stützle and
// Birattari 2016): each race sets the elites of the last one against candidates sampled near them,
// all on the same seeds. It departs from irace in two ways. A race eliminates by successive halving
// (Jamieson and Talwalkar 2016), because its few seeds give a statistical test little power. And
// candidates come from mutation and crossover of elites, not from a distribution per setting.
//
// A local search, the climb, then sets the best candidates against their neighbours.
//
// The races screen with short trials, for as long as those can rank the candidates. The climb and
// the confirmation have at least the standard length. Each is longer if the noise of the stage
// before it calls for that (see length.go), or if its trials prove too short (see lengthen.go).
//
// The outcome depends only on the Problem and the samples, so a search can be replayed from stored
// samples.
package racing

import (
	"cmp"

	"interleave/internal/kernel/rng"
)

// Problem is one search. Its objective is Sample.Values[0].
type Problem struct {
	Space       Space
	Sign        float64 // 1 to maximize the objective, -1 to minimize it
	Constraints []Constraint
	// Budget is a number of trials, and at least MinBudget. It includes the confirmation, but not its repeats if it
	// proves too short or rejects the winner. It has a share for the ablation, which takes more if it needs to.
	Budget  int
	Seed    rng.Seed
	Lengths Lengths
	// TooShort reports whether the trials of a point on the first so many fresh seeds need to be longer. It is called
	// only if Lengths.Limit is set.
	TooShort func(p Point, seeds int) bool
	// Gains reports whether the trials on the first so many fresh seeds show that one point is preferable to another.
	// Both meet the constraints.
	Gains func(p, over Point, seeds int) bool
	// Rival, if set, lets several searches share the bound of a constraint of kind OfBest. It takes this search's best
	// point for the constraint, and returns the value to use instead, if there is one. It is called twice for each such
	// constraint: before the main search, and on the fresh seeds.
	Rival func(constraint int, own Measured) (best float64, found bool)
}

// MinBudget returns the smallest budget for a number of constraints of kind OfBest.
func MinBudget(references int) int { return 40 * (1 + references) }

// Constraint requires that Sign × (Values[Metric] − bound) is at least 0, or above 0 if Strict.
// The bound is Offset plus Factor times the value of the reference.
type Constraint struct {
	Metric         int
	Sign           float64
	Strict         bool
	Of             Reference
	Factor, Offset float64
}

// Reference is the point that a bound is relative to.
type Reference int

// The references.
const (
	Absolute  Reference = iota // none
	OfBest                     // the best point for the constraint's metric, found by a search of its own; see also Problem.Rival
	OfDefault                  // the default; these constraints also bind the searches for OfBest
)

// Stage says what a trial is for.
type Stage int

// The stages.
const (
	Probe     Stage = iota // looks for a rejection of a leader that short trials have chosen
	Screening              // selects among many candidates
	Final                  // selects among the last few candidates
	Soak                   // a single long trial, which only decides whether a point is acceptable
	Fresh                  // measures, and decides which settings of the winner to keep
)

// Seed names a random seed. Different stages must map to different seeds.
type Seed struct {
	Stage Stage
	Index int // from 0, below MaxSeeds
}

// MaxSeeds bounds the seeds of a stage.
const MaxSeeds = 100

// Trial is one evaluation. A search repeats one only on the fresh seeds.
type Trial struct {
	Point  Point
	Seed   Seed
	Length float64 // see Lengths; it is the same for all trials of a seed
}

// Sample is the result of a trial.
type Sample struct {
	Values   []float64 // all finite, also in a rejected sample
	Rejected string    // why the point is unacceptable, whatever its other samples are
	Suspect  string    // why it is unacceptable if most of its samples say so
	Short    bool      // the trial was too short for its point, which may explain Suspect
}

// Evaluator returns a sample for each trial, in order.
type Evaluator func([]Trial) ([]Sample, error)

// Run searches and confirms. It returns the first error of evaluate.
func Run(p Problem, evaluate Evaluator) (*Outcome, error) {
	s := &search{Problem: p, evaluate: evaluate, random: p.Seed.Stream("racing"), byKey: map[string]*candidate{}, lengths: map[Seed]float64{}}
	s.screeningLength, s.Lengths.Longest = cmp.Or(p.Lengths.Shortest, 1), cmp.Or(p.Lengths.Longest, 1)
	s.base = s.candidate(p.Space.Default())
	s.references, s.rivals = make([]*candidate, len(p.Constraints)), map[int]float64{}
	var relative []int
	var guards []int
	for i, c := range p.Constraints {
		switch c.Of {
		case OfBest:
			relative = append(relative, i)
		case OfDefault:
			s.references[i], guards = s.base, append(guards, i)
		case Absolute:
		default:
			panic("racing: unknown reference")
		}
	}
	fresh := freshSeeds(p.Budget)
	forAblation := min(3*fresh, p.Budget/8)
	if len(p.Space.Dimensions) == 1 {
		forAblation = 0 // Resetting the only setting gives the default.
	}
	limit := p.Budget - 1 - fresh*(2+len(relative)) - forAblation
	for n, i := range relative {
		c := p.Constraints[i]
		// The main search gets the largest share, although it also inherits these samples.
		share := limit * 4 * (n + 1) / (5 * (len(relative) + 1))
		best, _ := s.optimize(goal{c.Metric, c.Sign, guards}, share)
		if len(best.seeds) == 0 { // There was nothing to vary, but other searches may need the value.
			s.measure([]*candidate{best}, s.newSeeds(Final, raceSeeds, 1), limit)
		}
		s.setReference(i, best, best.seeds)
	}
	main := goal{0, p.Sign, nil}
	for i := range p.Constraints {
		main.constraints = append(main.constraints, i)
	}
	winner, length := s.optimize(main, limit-min(len(p.Space.Dimensions), limit/20))
	if s.gainsNothing(winner, main) {
		winner = s.base
	}
	length = s.lengthFor(length, winner, s.base)
	o := s.confirm(s.prune(winner, limit), s.newSeeds(Fresh, fresh, length))
	if s.err != nil {
		return nil, s.err
	}
	return o, nil
}

// setReference makes the bound of constraint i relative to c, or to the best value of a rival search.
func (s *search) setReference(i int, c *candidate, seeds []Seed) {
	s.references[i] = c
	delete(s.rivals, i)
	if s.Rival == nil || s.err != nil {
		return
	}
	if best, found := s.Rival(i, s.measured(c, seeds)); found {
		s.rivals[i] = best
	}
}

func freshSeeds(budget int) int { return min(max(budget/25, 5), 30) }
