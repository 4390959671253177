package regress

import (
	"math"
	"slices"

	"interleave/internal/analysis/stats"
)

// Assessment is the outcome of testing the change of one metric.
type Assessment int

// The assessments.
const (
	NotAssessed       Assessment = iota // the metric is unchanged, or has no better direction
	Regression                          // significantly worse, beyond the tolerance
	Improvement                         // significantly better, beyond the tolerance
	NotSignificant                      // the uncorrected confidence interval includes 0
	WithinTolerance                     // the change is too small to matter
	TooFewSeeds                         // not significant after the correction, or with too few seeds
	SeedsNeeded                         // not tested: there is one seed, and no interval
	TooFewCommits                       // not tested: a run has too few commits
	VersionsDiffer                      // worse, but under another cost model or other defaults
	DefinitionsDiffer                   // the two sides define the metric differently
)

// A large change keeps a comparison from passing, even if it is not confirmed. These are the
// factors by which a metric is then worse, and the difference of a share. Percentiles and outages
// vary more than means: two seeds of a leader crash often differ by largeFactor.
const largeFactor, largeTailFactor, largeShare = 1.5, 1.75, 0.2

// minTailSeeds is how many seeds it takes to confirm a moderate change of a percentile, an
// outage or a counter without the runs' own intervals. Such metrics often take a few distinct values,
// so fewer seeds can agree by chance and leave the t-test without a variance.
const minTailSeeds = 4

// Change is a metric of runs that differ in their seeds alone, with its change.
type Change struct {
	*Metric
	Seeds                int     // for which both sides have the metric
	Old, New, Difference float64 // means over the seeds
	Scale                float64 // what a change is a share of
	floor                float64 // the metric's resolution, if it has one
	FewCommits           bool    // commits, in some run, for a statistic of them
	sustained            bool    // the loss lasts throughout every run

	shift float64 // the change on the scale of the test
	err   float64 // standard error of shift
	DF    int     // degrees of freedom of err; 0: the change cannot be tested
	tests float64 // number of tests of which this is the most significant
	own   bool    // err includes the runs' own intervals

	Assessment Assessment
}

// worthOfRun is how many seeds more the runs' own intervals count for when they and the
// differences between seeds are made one variance, weighted by their degrees of freedom
// (Smyth 2004, Linear models and empirical Bayes methods for assessing differential
// expression; there the weight is estimated, here it is fixed). Five seeds alone have so few
// degrees of freedom that among many figures hardly any change is beyond chance.
const worthOfRun = 8

// figure returns the metric with its change, not yet judged.
func (m *Metric) figure(pairs []pair) Change {
	f := Change{Metric: m, Scale: 1, tests: 1}
	pairs = slices.DeleteFunc(slices.Clone(pairs), func(p pair) bool {
		_, inOld := m.of(p.old)
		_, inNew := m.of(p.new)
		return !inOld || !inNew
	})
	if f.Seeds = len(pairs); f.Seeds == 0 {
		return f
	}
	for _, p := range pairs {
		was, _ := m.of(p.old)
		is, _ := m.of(p.new)
		f.Old, f.New = f.Old+was, f.New+is
		f.FewCommits = f.FewCommits || m.samples != nil && min(m.samples(p.old), m.samples(p.new)) < minCommits
		if m.resolution != nil {
			f.floor = max(f.floor, m.resolution(p.old), m.resolution(p.new))
		}
	}
	f.Old, f.New = f.Old/float64(f.Seeds), f.New/float64(f.Seeds)
	f.Difference = f.New - f.Old
	if !m.Share {
		f.Scale = f.Old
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
func (f *Change) estimate(pairs []pair) {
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
	f.DF = len(pairs) - 1
	if f.own {
		squares += worthOfRun * own / n
		f.DF += worthOfRun
	}
	if f.DF == 0 {
		return
	}
	f.err = math.Sqrt(squares / float64(f.DF) / n)
	if f.own {
		return
	}
	_, oldSquares := stats.MeanAndSquares(was)
	_, newSquares := stats.MeanAndSquares(is)
	f.tests = 2
	unpaired := *f
	unpaired.err, unpaired.DF = math.Sqrt((oldSquares+newSquares)/(n-1)/n), 2*f.DF
	if direction := math.Copysign(1, f.shift); unpaired.pValue(direction) < f.pValue(direction) {
		*f = unpaired
	}
}

// pValue is the one-sided p-value of an increase (direction 1) or a decrease (-1).
func (f *Change) pValue(direction float64) float64 {
	if f.shift == 0 {
		return 0.5
	}
	return min(1, f.tests*stats.StudentAbove(direction*f.shift/f.err, f.DF))
}

// critical is the t statistic from which a change is significant as one of so many figures.
func (f *Change) critical(figures, df int) float64 {
	return stats.StudentQuantile(falseAlarms/f.tests/float64(figures), df)
}

// loss is the smallest share of the old value that is found nine times in ten when it is
// lost, as one of so many figures that are judged together; 1 where there is none.
func (f *Change) loss(figures int, tolerance float64) float64 {
	if f.DF == 0 || f.Old == 0 {
		return 1
	}
	err := f.err / f.Old
	least := max(tolerance, f.critical(figures, f.DF)*err)
	return min(1, least+stats.StudentQuantile(0.1, f.DF)*err)
}

// RequiredSeeds is how many seeds it takes to find a change like this nine times in ten, as one
// of so many figures that are judged together.
func (f *Change) RequiredSeeds(figures int) int {
	const usual, most = 5, 1000
	if f.DF == 0 {
		return usual
	}
	n := f.Seeds + 1
	for ; n < most; n++ {
		df := f.DF + n - f.Seeds
		err := f.err * math.Sqrt(float64(f.Seeds)/float64(n))
		if (f.critical(figures, df)+stats.StudentQuantile(0.1, df))*err <= math.Abs(f.shift) {
			break
		}
	}
	return n
}

func (f *Change) worsened() bool { return f.Difference*f.sign < 0 }

func (f *Change) exceeds(tolerance float64) bool {
	return math.Abs(f.Difference) > tolerance*f.Scale && max(f.Old, f.New) > f.floor
}

// large reports whether the metric is too much worse for the comparison to pass.
func (f *Change) large(tolerance float64) bool {
	switch {
	case !f.exceeds(tolerance), f.secondary:
		return false
	case f.Share:
		return -f.sign*f.Difference > largeShare
	case f.sign > 0:
		return f.New*largeFactor < f.Old
	case f.resolution != nil:
		return f.New > max(f.Old, f.floor)*largeTailFactor
	default:
		return f.New > f.Old*largeFactor
	}
}

// suspect reports whether the metric is worse, and no test has either confirmed or dismissed it.
func (f *Change) suspect(tolerance float64) bool {
	return !f.secondary && f.worsened() && f.exceeds(tolerance) && slices.Contains([]Assessment{TooFewSeeds, SeedsNeeded, TooFewCommits, VersionsDiffer}, f.Assessment)
}

// judge returns the assessment of the change.
func (f *Change) judge(significant bool, tolerance float64) Assessment {
	switch {
	case f.Difference == 0, f.sign == 0:
		return f.Assessment
	case f.sustained && f.large(tolerance):
		return Regression
	case f.DF == 0 && f.FewCommits:
		return TooFewCommits
	case f.DF == 0:
		return SeedsNeeded
	case math.Abs(f.shift) <= stats.Student95(f.DF)*f.err && !f.large(tolerance):
		return NotSignificant
	case !f.exceeds(tolerance):
		return WithinTolerance
	case !significant, (f.resolution != nil || f.secondary) && !f.own && f.Seeds < minTailSeeds && !f.large(tolerance):
		return TooFewSeeds
	case f.worsened():
		return Regression
	default:
		return Improvement
	}
}

// HalfWidth is half of the uncorrected 95 % interval of the change. An interval on the logarithmic
// scale is asymmetric, and this is its side towards the old value.
func (f *Change) HalfWidth() float64 {
	half := stats.Student95(f.DF) * f.err
	if f.resolution == nil {
		return half
	}
	return f.New * math.Abs(math.Expm1(math.Copysign(half, -f.Difference)))
}
