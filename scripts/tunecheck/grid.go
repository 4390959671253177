//go:build unix

package main

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/analysis/steady"
	"interleave/internal/experiment/tune"
	"interleave/sim/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// scenario is a workload with one setting to vary beside those of commonGrid.
type scenario struct{ settings, extra string }

var scenarios = []scenario{
	{"protocol=2pl theta=0.99", "2pl.victim=youngest,fewest-locks"},
	{"protocol=occ theta=0.99", "mpl-keep=false,true"},
	{"protocol=to theta=1.1", "mpl-keep=false,true"},
	{"protocol=2pl-nowait theta=0.8", "mpl-keep=false,true"},
	{"protocol=2pl-timeout theta=0.9", "2pl-timeout.lock-timeout=5ms,50ms"},
}

var (
	commonSettings = strings.Fields("distribution=zipfian replication=quorum requests=500")
	commonGrid     = strings.Fields("mpl=2,3,4,6,8,12,16,0 retry=immediate,fixed,exponential,adaptive backoff=100µs,300µs,1ms,3ms,10ms backoff-max=10ms,30ms,100ms")
)

const (
	budget        = 140 // runs of tune and of random search; the default of 200 can exceed a fifth of a grid's CPU time
	gridSeeds     = 3   // also the number of repetitions of tune and of random search
	shortlist     = 10
	shortlistFrom = 101 // the grid's best ten are compared again on seeds from here
	shortlistRuns = 10
	freshFrom     = 201 // no method has seen these seeds
	freshRuns     = 30
)

// point is a configuration with its throughput by seed, 0 for a run that tune would reject.
type point struct {
	run    spec.Run
	bySeed map[int]float64
}

func (p *point) mean(from, n int) float64 {
	var values []float64
	for seed := from; seed < from+n; seed++ {
		if _, done := p.bySeed[seed]; !done {
			r := p.run.Clone()
			r.Seed, p.bySeed[seed] = rng.Seed(seed), 0
			if result := simulate(r); !result.Verdict.Failed() && !steady.Of(result).BacklogGrows() {
				p.bySeed[seed] = result.Throughput
			}
		}
		values = append(values, p.bySeed[seed])
	}
	mean, _ := stats.MeanAndError(values)
	return mean
}

func ranked(points []*point, from, n int) []*point {
	return slices.SortedStableFunc(slices.Values(points), func(a, b *point) int { return cmp.Compare(b.mean(from, n), a.mean(from, n)) })
}

// compare prints one row: each method's choice on fresh seeds, as a share of the grid's.
func (s scenario) compare() {
	settings, vary := slices.Concat(commonSettings, strings.Fields(s.settings)), slices.Concat(commonGrid, []string{s.extra})
	var grid []*point
	byCommand := map[string]*point{}
	for _, r := range must(specOf(slices.Concat(settings, vary)...).Expand()) {
		if byCommand[key(r)] == nil {
			grid = append(grid, &point{r, map[int]float64{}})
			byCommand[key(r)] = grid[len(grid)-1]
		}
	}
	fresh := func(changes string) float64 {
		pairs := strings.Fields(changes)
		for i, pair := range pairs {
			if owner, name, ok := strings.Cut(s.extra, "."); ok && strings.HasPrefix(pair, strings.Split(name, "=")[0]+"=") {
				pairs[i] = owner + "." + pair
			}
		}
		return byCommand[key(must(specOf(slices.Concat(settings, pairs)...).Expand())[0])].mean(freshFrom, freshRuns)
	}
	start := cpuTime()
	order := ranked(grid, 1, gridSeeds)
	gridCPU := cpuTime() - start
	best := ranked(order[:shortlist], shortlistFrom, shortlistRuns)[0].mean(freshFrom, freshRuns)

	var tuned, random, seconds []float64
	for seed := 1; seed <= gridSeeds; seed++ {
		start := cpuTime()
		found := search(specOf(append(settings, "seed="+strconv.Itoa(seed))...), tune.Options{Vary: vary, Budget: budget}, simulate)
		seconds = append(seconds, (cpuTime() - start).Seconds())
		tuned = append(tuned, fresh(found.Tuned.Settings)/best)
		random = append(random, ranked(drawn(grid, seed), seed, 1)[0].mean(freshFrom, freshRuns)/best)
	}
	cpu, _ := stats.MeanAndError(seconds)
	fmt.Printf("| `%s` | %d | %.1f%% | %.0f/s | %s | %s | %.1f s / %.0f s = %.0f%% |\n", s.settings, len(grid), 100*fresh("")/best, best,
		shares(tuned), shares(random), cpu, gridCPU.Seconds(), 100*cpu/gridCPU.Seconds())
}

// key is the same whether a parameter's default is given or not.
func key(r spec.Run) string {
	r = r.Clone()
	for _, p := range txnproto.MustProtocol(r.Protocol).Params {
		if name := r.Protocol + "." + p.Name; r.Param[name] == p.Default {
			delete(r.Param, name)
		}
	}
	return r.Command()
}

// drawn is random search: as many distinct points as tune has runs.
func drawn(grid []*point, seed int) []*point {
	points, random := slices.Clone(grid), rng.Seed(seed).Stream("random search")
	for i := range budget {
		j := i + int(random.Uint64n(uint64(len(points)-i)))
		points[i], points[j] = points[j], points[i]
	}
	return points[:budget]
}

func shares(values []float64) string {
	mean, _ := stats.MeanAndError(values)
	return fmt.Sprintf("%.1f%% (%.1f%%)", 100*mean, 100*slices.Min(values))
}
