package regress

import (
	"math"
	"slices"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// Speed is how much processor time two programs take for the same runs.
type Speed struct {
	Old, New  time.Duration // medians
	Factor    float64       // by which New is longer, estimated from the pairs
	Low, High float64       // its 99 % interval or, of few pairs, the least and the greatest
	Pairs     int
	Same      bool    // whether the runs were the same event by event
	Events    float64 // by how many times the new ones had more events; 0: unknown
	known     bool    // whether Low and High are an interval
}

// slowdown is the factor from which on a program counts as slower.
const slowdown = 1.1

// chanceOfSpeed is the probability with which chance alone puts one end of the interval of
// a factor on the wrong side of 1.
const chanceOfSpeed = 0.005

// MeasureSpeed judges the times of pairs of processes, of which there is at least one. Each pair
// was measured in one go: what else the machine does slows down both of it. The factor is
// estimated as Hodges and Lehmann do (1963), its interval is by Wilcoxon's signed ranks:
// single pairs that something has disturbed hardly move them. The results are those of one
// pair.
func MeasureSpeed(old, new []time.Duration, oldResults, newResults []*result.Result) Speed {
	logs := make([]float64, len(old))
	for i := range old {
		logs[i] = math.Log(float64(max(new[i], 1)) / float64(max(old[i], 1)))
	}
	center, low, high, known := stats.HodgesLehmann(logs, chanceOfSpeed)
	return Speed{
		Old: stats.Median(old), New: stats.Median(new), Factor: math.Exp(center), Low: math.Exp(low), High: math.Exp(high), Pairs: len(old), known: known,
		Same: slices.EqualFunc(oldResults, newResults, sameRun), Events: eventsOf(oldResults, newResults),
	}
}

// collapse is the ratio of CPU times that a few pairs suffice to confirm.
const collapse = 2

// Slower reports whether the new program is slower by enough, and by more than chance. What
// takes more than collapse times as long in each of several pairs needs no interval.
func (s *Speed) Slower() bool {
	return s.Factor >= slowdown && s.Low > 1 && (s.known || s.Collapsed())
}

// Collapsed reports whether more pairs would tell nothing new.
func (s *Speed) Collapsed() bool { return s.Pairs >= 3 && s.Low > collapse }

// eventsOf is by how many times the new runs have more events, 0 where results do not say.
func eventsOf(old, new []*result.Result) float64 {
	count := func(runs []*result.Result) (sum float64) {
		for _, r := range runs {
			if r.Wall != nil {
				sum += float64(r.Wall.Events)
			}
		}
		return sum
	}
	if count(old) == 0 {
		return 0
	}
	return count(new) / count(old)
}

// HasInterval reports whether Low and High are a confidence interval, and not just the range.
func (s *Speed) HasInterval() bool { return s.known }
