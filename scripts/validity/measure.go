package main

import (
	"context"
	"fmt"
	"math"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

const (
	// seeds is how many independent runs there are of each setting.
	seeds = 10
	// fewSeeds are enough for a very large lead.
	fewSeeds = 3
)

// t999 has the factor of a two-sided 99.9 % interval, by the number of runs: Student's t with one
// degree of freedom fewer. One row in a thousand that is right fails by chance.
var t999 = map[int]float64{fewSeeds: 31.599, seeds: 4.781}

// series is the runs of one combination of settings, one for each seed.
type series struct {
	name    string // what tells it from the claim's others
	spec    spec.Run
	results []*reports.Result
}

// figure is a number that a run has measured, with its unit.
type figure struct {
	unit string
	of   func(*reports.Result) float64
}

// estimate is a mean over the seeds, with the half width of its 99.9 % interval.
type estimate struct{ mean, half float64 }

// String shows two digits of the half width, and the mean to the same place.
func (e estimate) String() string {
	if e.half == 0 {
		return number(e.mean)
	}
	decimals := max(0, 1-int(math.Floor(math.Log10(e.half))))
	return fmt.Sprintf("%.*f ±%.*f", decimals, e.mean, decimals, e.half)
}

func number(x float64) string { return strconv.FormatFloat(x, 'g', 3, 64) }

// over estimates a figure from the results of s.
func (f figure) over(s series) estimate {
	values := make([]float64, len(s.results))
	for i, r := range s.results {
		values[i] = f.of(r)
	}
	return estimateOf(values)
}

func estimateOf(values []float64) estimate {
	n := float64(len(values))
	var mean, squares float64
	for _, x := range values {
		mean += x / n
	}
	for _, x := range values {
		squares += (x - mean) * (x - mean)
	}
	return estimate{mean, t999[len(values)] * math.Sqrt(squares/(n-1)/n)}
}

// exceeds reports whether f is greater in a than in b, beyond what may be chance. Runs
// with one seed have the same clients: it is their differences that are judged.
func (f figure) exceeds(a, b series) bool {
	differences := make([]float64, len(a.results))
	for i := range differences {
		differences[i] = f.of(a.results[i]) - f.of(b.results[i])
	}
	d := estimateOf(differences)
	return d.mean > d.half
}

// ratio estimates f in a, divided by f in b, seed by seed.
func (f figure) ratio(a, b series) estimate {
	ratios := make([]float64, len(a.results))
	for i := range ratios {
		ratios[i] = f.of(a.results[i]) / f.of(b.results[i])
	}
	return estimateOf(ratios)
}

// slots bounds the runs that go on at a time.
var slots = make(chan struct{}, runtime.GOMAXPROCS(0))

// measure carries out the runs of each line of settings, and returns their series in the
// order in which the settings are given.
func measure(lines []string, seeds int) ([]series, error) {
	var all []series
	for _, line := range lines {
		runs, err := runsOf(line + seedFlag(seeds))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", line, err)
		}
		results, err := carryOutOnce(runs)
		if err != nil {
			return nil, err
		}
		begin, places := len(all), map[string]int{}
		for i, r := range runs {
			r.Seed = 0
			key := r.Command()
			at, known := places[key]
			if !known {
				at = len(all)
				places[key] = at
				all = append(all, series{spec: r})
			}
			all[at].results = append(all[at].results, results[i])
		}
		if len(all)-begin != len(runs)/seeds {
			panic("validity: different settings print the same command: " + line)
		}
	}
	name(all)
	return all, nil
}

// runsOf returns the runs of flags. A flag without a value is a switch that is on. The value of --spec is a
// built-in study.
func runsOf(flags string) ([]spec.Run, error) {
	s := spec.New()
	words := strings.Fields(flags)
	for i := 0; i < len(words); i++ {
		name, value := strings.TrimPrefix(words[i], "--"), "true"
		if i+1 < len(words) && !strings.HasPrefix(words[i+1], "--") {
			i++
			value = words[i]
		}
		var err error
		if name == "spec" {
			err = s.Load(value, spec.Experiment(value))
		} else {
			err = s.Set(name, value)
		}
		if err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

// seedFlag asks for each of the seeds.
func seedFlag(seeds int) string { return fmt.Sprintf(" --seed 1..%d", seeds) }

// carryOut returns the results of runs in their order, whichever ends first.
func carryOut(runs []spec.Run) ([]*reports.Result, error) {
	return executeJobs(pool.NewJobs(runs), nil)
}

// claimRuns holds the results of the claims' runs, by identity. Many claims compare with the same baseline.
var claimRuns sync.Map

// carryOutOnce is like carryOut, but reuses the results of its earlier calls. The caller must not change them.
func carryOutOnce(runs []spec.Run) ([]*reports.Result, error) {
	missing := slices.DeleteFunc(slices.Clone(runs), func(r spec.Run) bool {
		_, known := claimRuns.Load(r.Identity())
		return known
	})
	fresh, err := carryOut(missing)
	if err != nil {
		return nil, err
	}
	for i := range missing {
		claimRuns.Store(missing[i].Identity(), fresh[i])
	}
	results := make([]*reports.Result, len(runs))
	for i := range runs {
		r, _ := claimRuns.Load(runs[i].Identity())
		results[i] = r.(*reports.Result)
	}
	return results, nil
}

// executeJobs is like carryOut, but accepts some verdicts other than ok.
func executeJobs(jobs []pool.Job, tolerated []reports.Verdict) ([]*reports.Result, error) {
	results, errs := make([]*reports.Result, len(jobs)), make([]error, len(jobs))
	var all sync.WaitGroup
	for i, job := range jobs {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			results[i], errs[i] = pool.Engine(sim.Run).Execute(context.Background(), job, nil)
		})
	}
	all.Wait()
	for i, err := range errs {
		if err != nil {
			return nil, fmt.Errorf("%s: %w", jobs[i].Spec.Command(), err)
		}
		if r := results[i]; r.Verdict.Failed() && !slices.Contains(tolerated, r.Verdict) {
			return nil, fmt.Errorf("%s: %s: %s", r.Command, r.Verdict, r.Why)
		}
	}
	return results, nil
}

// name calls each series by the settings in which they differ.
func name(all []series) {
	for _, setting := range spec.RunSettings() {
		same := func(s series) bool { return s.spec.Get(setting) == all[0].spec.Get(setting) }
		if !slices.ContainsFunc(all, func(s series) bool { return !same(s) }) {
			continue
		}
		for i := range all {
			value := all[i].spec.Get(setting)
			if setting != "protocol" && strings.IndexAny(value, "0123456789") == 0 {
				value = setting + " " + value
			}
			all[i].name = strings.TrimSpace(all[i].name + " " + value)
		}
	}
}
