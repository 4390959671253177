package calibrate

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/experiments/calibrate/leastsq"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/sim/pool"
)

const (
	// maxFactor bounds the search: a factor stays between its inverse and it.
	maxFactor = 1000
	// minEffect is the elasticity below which a cost has no effect on a row: doubling it changes the row by about 1%.
	minEffect = 0.015
	// maxInflation is the variance inflation factor from which an imprecise cost is blamed on collinearity.
	maxInflation = 25
	// minNoise is the least standard deviation that is assumed for a row. The residuals of a few rows can be small
	// by chance.
	minNoise = 0.03
)

// observation is one measured value that the fit tries to match.
type observation struct {
	row    *row
	metric metric.Metric
	values []float64 // the repetitions, all above 0
}

// observationsOf returns what the fit matches. By default that is one metric of each row, because the metrics of
// one run are not independent: in a closed loop, throughput determines the mean latency.
func (t *table) observationsOf(rows []*row, measured []metric.Metric, args []string) (all []observation, _ error) {
	var chosen []metric.Metric
	for _, arg := range args {
		for name := range strings.SplitSeq(arg, ",") {
			m, err := result.KnownMetrics().Parse(name)
			if c := t.renamedColumn(name); c != nil && c.role == metricColumn {
				m = c.metric
			} else if err != nil {
				return nil, err
			}
			if !slices.Contains(measured, m) || slices.Contains(chosen, m) {
				return nil, fmt.Errorf("metric: %q is not allowed: want distinct metrics that the file has values of", name)
			}
			chosen = append(chosen, m)
		}
	}
	for _, r := range rows {
		if !r.usedForFit {
			continue
		}
		metrics := chosen
		if chosen == nil {
			metrics = r.defaultMetric(measured)
		}
		before := len(all)
		for _, m := range metrics {
			if err := t.checkPositive(r, m); err != nil {
				return nil, fmt.Errorf("fit: %w", err)
			}
			if values := r.values(m); values != nil {
				all = append(all, observation{r, m, values})
			}
		}
		if len(all) == before {
			return nil, fmt.Errorf("fit: row %d has no value to fit on: want throughput, a latency or a value of --metric, or an --on that excludes the row", r.number())
		}
	}
	return all, nil
}

// checkPositive refuses a measurement of 0 in a row of the fit.
func (t *table) checkPositive(r *row, m metric.Metric) error {
	for _, one := range r.measurements {
		if x, measured := one.values[m]; measured && x == 0 {
			i := slices.IndexFunc(t.columns, func(c column) bool { return c.role == metricColumn && c.metric == m && c.protocol == one.protocol })
			return cellError(one.Number, i, fmt.Errorf("%s is 0, which has no relative error: want a positive value, or an --on that excludes the row", m))
		}
	}
	return nil
}

// defaultMetric returns the first rate or time that the row has, if any. In an open loop, a time comes first, since
// throughput equals the arrival rate whatever the costs.
func (r *row) defaultMetric(measured []metric.Metric) []metric.Metric {
	order := []metric.Unit{metric.Rate, metric.Time}
	if r.runs[0].Rate > 0 {
		slices.Reverse(order)
	}
	for _, unit := range order {
		for _, m := range measured {
			if m.Unit == unit && m.Better != metric.Neither && r.values(m) != nil {
				return []metric.Metric{m}
			}
		}
	}
	return nil
}

// unusedLatencies returns the times that a row of the fit has, but that no observation uses.
func unusedLatencies(observations []observation, measured []metric.Metric) (unused []metric.Metric) {
	for _, m := range measured {
		isMeasured := slices.ContainsFunc(observations, func(o observation) bool { return o.row.values(m) != nil })
		isUsed := slices.ContainsFunc(observations, func(o observation) bool { return o.metric == m })
		if m.Unit == metric.Time && isMeasured && !isUsed {
			unused = append(unused, m)
		}
	}
	return unused
}

// fit estimates the logarithms of the factors.
type fit struct {
	sampler      *sampler
	unknowns     []unknown
	observations []observation
}

// samplesAt returns a sample for each observation at each point, ordered by point.
func (f *fit) samplesAt(points ...[]float64) (samples []sample) {
	for _, x := range points {
		factors := make([]float64, len(x))
		for j := range x {
			factors[j] = factorOf(x[j])
		}
		for _, o := range f.observations {
			samples = append(samples, sample{o.row, scaledCosts(o.row, f.unknowns, factors)})
		}
	}
	return samples
}

// residuals implements leastsq.Residuals. A residual is the logarithm of the ratio of the predicted value to the
// mean measured value.
func (f *fit) residuals(points ...[]float64) ([][]float64, error) {
	results, err := f.sampler.run("fitting", f.samplesAt(points...))
	if err != nil {
		return nil, err
	}
	all := make([][]float64, len(points))
	for i, runs := range results {
		point, o := i/len(f.observations), f.observations[i%len(f.observations)]
		if failed := slices.IndexFunc(runs, pool.FailedCheck); failed >= 0 {
			return nil, fmt.Errorf("cannot fit on row %d, because a run failed a check (%s): %s", o.row.number(), runs[failed].Verdict, shell.Requote(runs[failed].Command))
		}
		// A run without commits has a throughput of 0 and no latency. Either counts as a very large error.
		const largestRatio = 1e6
		measured, _ := stats.MeanAndSquares(o.values)
		ratio := largestRatio
		if predicted, defined := metric.Mean(o.metric, runs); defined {
			ratio = max(predicted/measured, 1/largestRatio)
		}
		all[point] = append(all[point], math.Log(ratio))
	}
	return all, nil
}

// factorOf rounds a factor to four digits, so that the runs do not depend on the last bits of the arithmetic.
func factorOf(logarithm float64) float64 {
	factor, _ := strconv.ParseFloat(strconv.FormatFloat(math.Exp(logarithm), 'g', 4, 64), 64)
	return factor
}

// solve fits the unknowns, and returns a cost for each.
func (f *fit) solve() ([]calreport.Cost, error) {
	n := len(f.unknowns)
	if n == 0 {
		return nil, nil
	}
	solution, err := leastsq.Minimize(f.residuals, make([]float64, n), math.Log(maxFactor))
	if err != nil {
		return nil, err
	}
	jacobian, err := leastsq.JacobianAt(f.residuals, solution.X)
	if err != nil {
		return nil, err
	}
	for j := range n {
		if jacobian.Effect(j) >= minEffect {
			continue
		}
		if inert, err := f.isInert(j, solution); err != nil {
			return nil, err
		} else if inert {
			return f.solveWithout(j)
		}
	}
	noise, err := f.simulationNoise(solution.X)
	if err != nil {
		return nil, err
	}
	margin, hasInterval := noiseMargin(f.observations, solution.Residuals, n)
	costs := make([]calreport.Cost, n)
	for j, u := range jacobian.Uncertainties() {
		x, half := solution.X[j], math.Hypot(margin*u.StandardError, simulationMargin(noise, u.Influence))
		c := calreport.Cost{Name: f.unknowns[j].name, Factor: factorOf(x)}
		isWide := half > math.Log1p(calreport.Precision)
		switch {
		case math.Abs(x) >= math.Log(maxFactor) || jacobian.Effect(j) < minEffect:
			c.Status = calreport.AtBound
		case len(f.observations) < n:
			c.Status = calreport.TooFewRows
		case isWide && u.Inflation > maxInflation && u.Closest >= 0:
			c.Status, c.CollinearWith = calreport.Collinear, f.unknowns[u.Closest].name
		case !solution.Converged:
			c.Status = calreport.NotConverged
		case !hasInterval && (isWide || !matches(jacobian[j], solution.Residuals)):
			c.Status = calreport.TooFewRows
		case !hasInterval:
			c.Status = calreport.NoInterval
		case isWide:
			c.Status = calreport.Imprecise
		default:
			c.Status = calreport.Determined
		}
		if c.Status == calreport.Determined || c.Status == calreport.Imprecise && half < math.Log(maxFactor) {
			c.Low, c.High = factorOf(x-half), factorOf(x+half)
		}
		costs[j] = c
	}
	return costs, nil
}

// simulationNoise returns the relative half-width of the 95% confidence interval of each observation's prediction at x.
// A single run has no interval if it is very short, or for the metric of a class. Its noise is then measured by
// repeating it with other seeds.
func (f *fit) simulationNoise(x []float64) ([]float64, error) {
	const seeds = 5
	samples := f.samplesAt(x)
	results, err := f.sampler.run("fitting", samples)
	if err != nil {
		return nil, err
	}
	scales := slices.Repeat([]float64{1}, len(samples))
	for i, o := range f.observations {
		if _, known := o.relativeHalf(results[i]); !known && len(results[i]) == 1 {
			samples[i], scales[i] = samples[i].withSeeds(seeds), math.Sqrt(seeds) // the fit has used one run, not the mean
		}
	}
	if results, err = f.sampler.run("measuring noise", samples); err != nil {
		return nil, err
	}
	noise := make([]float64, len(samples))
	for i, o := range f.observations {
		half, known := o.relativeHalf(results[i])
		if noise[i] = scales[i] * half; !known {
			noise[i] = 1 // some seeds give no value at all, or the runs are not in steady state
		}
	}
	return noise, nil
}

func (o observation) relativeHalf(runs []*reports.Result) (half float64, known bool) {
	means, halves := calreport.Estimates([]metric.Metric{o.metric}, runs)
	half, known = halves[calreport.Key(o.metric)]
	mean := means[calreport.Key(o.metric)]
	return half / mean, known && mean > 0
}

// simulationMargin returns the half-width that the noise of the simulations alone gives an unknown. The rows share
// their seeds, so their errors are correlated in an unknown way. The margin assumes the worst case, in which they add up.
func simulationMargin(noise, influence []float64) (margin float64) {
	for i := range noise {
		margin += float64(math.Abs(influence[i]) * noise[i])
	}
	return margin
}

// matches reports whether the fit reproduces every observation that an unknown with these derivatives affects.
func matches(derivatives, residuals []float64) bool {
	for i, r := range residuals {
		if math.Abs(derivatives[i]) >= minEffect && math.Abs(r) > minNoise {
			return false
		}
	}
	return true
}

// isInert reports whether an unknown that has no effect at the solution could as well keep its starting value.
// Otherwise the fit has made the cost negligible, because even 0 is too much.
func (f *fit) isInert(unknown int, s leastsq.Solution) (bool, error) {
	x := slices.Clone(s.X)
	x[unknown] = 0
	reset, err := f.residuals(x)
	if err != nil {
		return false, err
	}
	for i, r := range reset[0] {
		if math.Abs(r-s.Residuals[i]) > minNoise {
			return false, nil
		}
	}
	return true, nil
}

// solveWithout is like solve, but one unknown keeps its starting value.
func (f *fit) solveWithout(unknown int) ([]calreport.Cost, error) {
	rest := *f
	rest.unknowns = slices.Delete(slices.Clone(f.unknowns), unknown, unknown+1)
	costs, err := rest.solve()
	if err != nil {
		return nil, err
	}
	return slices.Insert(costs, unknown, calreport.Cost{Name: f.unknowns[unknown].name, Status: calreport.NoEffect, Factor: 1}), nil
}

// noiseMargin returns the half-width of the 95% confidence interval of one observation. The variance has two
// estimates: the residuals, which include the error of the model, and the repetitions. They are pooled, unless the
// residuals are clearly larger. If no degree of freedom is left, the margin is that of minNoise, and estimated is false.
func noiseMargin(observations []observation, residuals []float64, unknowns int) (margin float64, estimated bool) {
	const normal95 = 1.96
	var misfit, repeats float64 // sums of squares, on the scale of a row's mean
	misfitDF, repeatsDF := len(observations)-unknowns, 0
	for i, o := range observations {
		mean, squares := stats.MeanAndSquares(o.values)
		misfit += float64(residuals[i] * residuals[i])
		repeats += squares / (mean * mean) / float64(len(o.values))
		repeatsDF += len(o.values) - 1
	}
	if misfitDF < 0 || misfitDF+repeatsDF == 0 {
		return normal95 * minNoise, false
	}
	const clearlyLarger = 4
	squares, df := misfit+repeats, misfitDF+repeatsDF
	if misfitDF > 0 && misfit*float64(repeatsDF) > clearlyLarger*repeats*float64(misfitDF) {
		squares, df = misfit, misfitDF
	}
	return max(stats.Student95(df)*math.Sqrt(squares/float64(df)), normal95*minNoise), true
}
