package fuzzer

import (
	"context"
	"slices"
	"strconv"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
)

const (
	// shrinkBudget bounds the cases that shrinking tries.
	shrinkBudget = 1200
	// otherSeeds are tried for each smaller plan, since removing a fault shifts all later events.
	otherSeeds = 40
)

// shrinker greedily replaces a failing case by simpler ones that fail in the same way.
type shrinker struct {
	judge
	best  *Failure
	tried int
	// progress is called before each try.
	progress func(tried int, best *Failure)
}

func (s *shrinker) shrink(ctx context.Context) {
	if s.best.c.large {
		s.shorten(ctx)
		return
	}
	for {
		for s.first(ctx, fewerFaults(s.best.c)) {
		}
		before := s.best
		s.simplifySettings(ctx)
		for s.first(ctx, reseeded(fewerFaults(s.best.c))) {
		}
		if _, counted := s.best.c.get("requests"); counted { // another seed may fail sooner
			for s.first(ctx, reseeded(halved(s.best.c, "requests"))) {
			}
		}
		for i := range s.best.c.plan {
			for s.first(ctx, weakerFault(s.best.c, i)) {
			}
		}
		if s.best == before {
			return
		}
	}
}

func (s *shrinker) simplifySettings(ctx context.Context) {
	if steady := s.best.c; steady.phases != nil {
		steady.phases = nil
		s.first(ctx, []Case{steady})
	}
	for _, x := range s.best.c.settings {
		if !x.required {
			s.first(ctx, []Case{s.best.c.without(x.key())})
		}
	}
	if keys, ok := s.best.c.get("distribution"); ok && keys != "uniform" {
		s.first(ctx, []Case{s.best.c.with(setting{"distribution", "uniform", true})})
	}
	for _, name := range []string{"shards", "clients", "ops", "requests"} {
		for s.first(ctx, lower(s.best.c, name)) {
		}
	}
}

// first adopts the first candidate that fails in the same way, and reports whether one did.
func (s *shrinker) first(ctx context.Context, candidates []Case) bool {
	for _, c := range candidates {
		if s.tried == shrinkBudget || ctx.Err() != nil {
			return false
		}
		s.progress(s.tried, s.best)
		s.tried++
		c.patience = recoveries
		o, err := s.try(ctx, c)
		if err != nil || o.failure == nil {
			continue
		}
		if o.failure.Kind == kindHang {
			s.tried = shrinkBudget // each further hang would cost a whole timeout
		}
		if o.failure.Kind == s.best.Kind && (s.best.Kind != kindPanic || o.failure.signature() == s.best.signature()) {
			o.failure.Number = s.best.Number
			s.best = o.failure
			return true
		}
	}
	return false
}

func fewerFaults(c Case) []Case {
	var smaller []Case
	for i := range slices.Backward(c.plan) {
		smaller = append(smaller, c.withoutFault(i))
	}
	return smaller
}

func reseeded(cases []Case) []Case {
	var all []Case
	for seed := range rng.Seed(otherSeeds) {
		for _, c := range cases {
			c.seed = seed + 1
			all = append(all, c)
		}
	}
	return all
}

// weakerFault returns c with fault i shorter, aimed at fewer targets, or without its connection resets.
func weakerFault(c Case, i int) []Case {
	var weaker []Case
	f := c.plan[i]
	if g := f; f.Duration > time.Millisecond {
		g.Duration = (f.Duration / 2).Truncate(time.Millisecond)
		weaker = append(weaker, c.withFault(i, g))
	}
	if g := f; f.Kind == fault.Kill {
		g.Kind = fault.Crash
		weaker = append(weaker, c.withFault(i, g))
	}
	for _, t := range f.A {
		if g := f; len(f.A) > 1 {
			g.A = fault.Side{t}
			weaker = append(weaker, c.withFault(i, g))
		}
	}
	return weaker
}

// halved returns c with half the value of an integer setting that it has, unless that is 1.
func halved(c Case, name string) []Case {
	text, _ := c.get(name)
	if n, _ := strconv.Atoi(text); n > 1 {
		return []Case{c.with(setting{name, strconv.Itoa(n / 2), true})}
	}
	return nil
}

// lower returns c with smaller values of an integer setting, the smallest first.
func lower(c Case, name string) []Case {
	r, _ := c.Run() // it has been executed
	now, _ := strconv.Atoi(r.Get(name))
	if _, set := c.get(name); !set && name == "requests" {
		return nil // the case has a duration instead
	}
	var smaller []Case
	for _, n := range slices.Compact([]int{1, now / 2, now - 1 - now/10}) {
		if 0 < n && n < now {
			smaller = append(smaller, c.with(setting{name, strconv.Itoa(n), true}))
		}
	}
	return smaller
}
