package reports

import (
	"math"
	"slices"

	"interleave/internal/analysis/stats"
)

// assessment is the outcome of testing the change of one metric.
type assessment int

// The assessments.
const (
	notAssessed       assessment = iota // the metric is unchanged, or has no better direction
	markWorse                           // significantly worse, beyond the tolerance
	markBetter                          // significantly better, beyond the tolerance
	notSignificant                      // the uncorrected confidence interval includes 0
	withinTolerance                     // the change is too small to matter
	tooFewSeeds                         // not significant after the correction, or with too few seeds
	seedsNeeded                         // not tested: there is one seed, and no interval
	tooFewCommits                       // not tested: a run has too few commits
	versionsDiffer                      // worse, but under another cost model or other defaults
	definitionsDiffer                   // the two sides define the metric differently
)

// A large change keeps a comparison from passing, even if it is not confirmed. These are the
// factors by which a metric is then worse, and the difference of a share. Percentiles and outages
// vary more than means: two seeds of a leader crash often differ by largeFactor.
const largeFactor, largeTailFactor, largeShare = 1.5, 1.75, 0.2

// minTailSeeds is how many seeds it takes to confirm a moderate change of a percentile, an
// outage or a counter without the runs' own intervals. Such metrics often take a few distinct values,
// so fewer seeds can agree by chance and leave the t-test without a variance.
const minTailSeeds = 4

// figure is a metric of runs that differ in their seeds alone, with its change.
type figure struct {
	*judged
	seeds            int     // for which both sides have the metric
	old, new, change float64 // means over the seeds
	scale            float64 // what a change is a share of
	floor            float64 // the metric's resolution, if it has one
	few              bool    // commits, in some run, for a statistic of them
	sustained        bool    // the loss lasts throughout every run

	shift float64 // the change on the scale of the test
	err   float64 // standard error of shift
	df    int     // degrees of freedom of err; 0: the change cannot be tested
	tests float64 // number of tests of which this is the most significant
	own   bool    // err includes the runs' own intervals

	mark assessment
}

// worthOfRun is how many seeds more the runs' own intervals count for when they and the
// differences between seeds are made one variance, weighted by their degrees of freedom
// (Smyth 2004, Linear models and empirical Bayes methods for assessing differential
// expression; there the weight is estimated, here it is fixed). Five seeds alone have so few
// degrees of freedom that among many figures hardly any change is beyond chance.
const worthOfRun = 8

// figure returns the metric with its change, not yet judged.
func (m *judged) figure(pairs []pair) figure {
	f := figure{judged: m, scale: 1, tests: 1}
	pairs = slices.DeleteFunc(slices.Clone(pairs), func(p pair) bool {
		_, inOld := m.of(p.old)
		_, inNew := m.of(p.new)
		return !inOld || !inNew
	})
	if f.seeds = len(pairs); f.seeds == 0 {
		return f
	}
	for _, p := range pairs {
		was, _ := m.of(p.old)
		is, _ := m.of(p.new)
		f.old, f.new = f.old+was, f.new+is
		f.few = f.few || m.samples != nil && min(m.samples(p.old), m.samples(p.new)) < minBatches*minPerBatch
		if m.resolution != nil {
			f.floor = max(f.floor, m.resolution(p.old), m.resolution(p.new))
		}
	}
	f.old, f.new = f.old/float64(f.seeds), f.new/float64(f.seeds)
	f.change = f.new - f.old
	if !m.share {
		f.scale = f.old
	}
	f.sustained = m.worseThroughout != nil && !slices.ContainsFunc(pairs, func(p pair) bool { return !m.worseThroughout(p) })
	f.estimate(pairs)
	return f
}

// estimate sets the shift and its standard error, for a t-test paired by seed.
//
// Without the runs' own intervals, that test has few degrees of freedom. The two-sample test has
// twice as many, and is more powerful if a change has decorrelated the pairs. The more
// significant of the two is used, with a Bonferroni correction.
func (f *figure) estimate(pairs []pair) {
	var was, is, by []float64
	own, n := 0.0, float64(len(pairs))
	f.own = true
	for _, p := range pairs {
		x, y := f.scaled(p.old), f.scaled(p.new)
		was, is, by = append(was, x), append(is, y), append(by, y-x)
		v, known := f.variance(p)
		own, f.own = own+v, f.own && known
	}
	var squares float64
	f.shift, squares = stats.MeanAndSquares(by)
	f.df = len(pairs) - 1
	if f.own {
		squares += worthOfRun * own / n
		f.df += worthOfRun
	}
	if f.df == 0 {
		return
	}
	f.err = math.Sqrt(squares / float64(f.df) / n)
	if f.own {
		return
	}
	_, oldSquares := stats.MeanAndSquares(was)
	_, newSquares := stats.MeanAndSquares(is)
	f.tests = 2
	unpaired := *f
	unpaired.err, unpaired.df = math.Sqrt((oldSquares+newSquares)/(n-1)/n), 2*f.df
	if direction := math.Copysign(1, f.shift); unpaired.pValue(direction) < f.pValue(direction) {
		*f = unpaired
	}
}

// pValue is the one-sided p-value of an increase (direction 1) or a decrease (-1).
func (f *figure) pValue(direction float64) float64 {
	if f.shift == 0 {
		return 0.5
	}
	return min(1, f.tests*stats.StudentAbove(direction*f.shift/f.err, f.df))
}

// critical is the t statistic from which a change is significant as one of so many figures.
func (f *figure) critical(figures, df int) float64 {
	return stats.StudentQuantile(falseAlarms/f.tests/float64(figures), df)
}

// loss is the smallest share of the old value that is found nine times in ten when it is
// lost, as one of so many figures that are judged together; 1 where there is none.
func (f *figure) loss(figures int, tolerance float64) float64 {
	if f.df == 0 || f.old == 0 {
		return 1
	}
	err := f.err / f.old
	least := max(tolerance, f.critical(figures, f.df)*err)
	return min(1, least+stats.StudentQuantile(0.1, f.df)*err)
}

// seedsToTell is how many seeds it takes to find a change like this nine times in ten, as one
// of so many figures that are judged together.
func (f *figure) seedsToTell(figures int) int {
	const usual, most = 5, 1000
	if f.df == 0 {
		return usual
	}
	n := f.seeds + 1
	for ; n < most; n++ {
		df := f.df + n - f.seeds
		err := f.err * math.Sqrt(float64(f.seeds)/float64(n))
		if (f.critical(figures, df)+stats.StudentQuantile(0.1, df))*err <= math.Abs(f.shift) {
			break
		}
	}
	return n
}

func (f *figure) worsened() bool { return f.change*f.sign < 0 }

func (f *figure) exceeds(tolerance float64) bool {
	return math.Abs(f.change) > tolerance*f.scale && max(f.old, f.new) > f.floor
}

// large reports whether the metric is too much worse for the comparison to pass.
func (f *figure) large(tolerance float64) bool {
	switch {
	case !f.exceeds(tolerance), f.secondary:
		return false
	case f.share:
		return -f.sign*f.change > largeShare
	case f.sign > 0:
		return f.new*largeFactor < f.old
	case f.resolution != nil:
		return f.new > max(f.old, f.floor)*largeTailFactor
	default:
		return f.new > f.old*largeFactor
	}
}

// suspect reports whether the metric is worse, and no test has either confirmed or dismissed it.
func (f *figure) suspect(tolerance float64) bool {
	return !f.secondary && f.worsened() && f.exceeds(tolerance) && slices.Contains([]assessment{tooFewSeeds, seedsNeeded, tooFewCommits, versionsDiffer}, f.mark)
}

// judge returns the assessment of the change.
func (f *figure) judge(significant bool, tolerance float64) assessment {
	switch {
	case f.change == 0, f.sign == 0:
		return f.mark
	case f.sustained && f.large(tolerance):
		return markWorse
	case f.df == 0 && f.few:
		return tooFewCommits
	case f.df == 0:
		return seedsNeeded
	case math.Abs(f.shift) <= stats.Student95(f.df)*f.err && !f.large(tolerance):
		return notSignificant
	case !f.exceeds(tolerance):
		return withinTolerance
	case !significant, (f.resolution != nil || f.secondary) && !f.own && f.seeds < minTailSeeds && !f.large(tolerance):
		return tooFewSeeds
	case f.worsened():
		return markWorse
	default:
		return markBetter
	}
}

// half95 is half of the uncorrected 95 % interval of the change. An interval on the logarithmic
// scale is asymmetric, and this is its side towards the old value.
func (f *figure) half95() float64 {
	half := stats.Student95(f.df) * f.err
	if f.resolution == nil {
		return half
	}
	return f.new * math.Abs(math.Expm1(math.Copysign(half, -f.change)))
}
