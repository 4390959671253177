package reports

import (
	"math"
	"slices"
	"time"

	"interleave/internal/analysis/stats"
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

// NewSpeed judges the times of pairs of processes, of which there is at least one. Each pair
// was measured in one go: what else the machine does slows down both of it. The factor is
// estimated as Hodges and Lehmann do (1963), its interval is by Wilcoxon's signed ranks:
// single pairs that something has disturbed hardly move them. The results are those of one
// pair.
func NewSpeed(old, new []time.Duration, oldResults, newResults []*Result) Speed {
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

// speedCase is the name under which the programs' speed stands among the runs.
const speedCase = "simulator speed"

// AddSpeed adds how fast the programs are that made the results, and the command that
// measures it again.
func (c *Changes) AddSpeed(s Speed, command string) {
	c.speed = &s
	c.runs = append(c.runs, testCase{speedCase, "speed of the program"})
	if c.slower() {
		c.Worse = true
		c.findings = append(c.findings, finding{run: speedCase, mark: "SLOWER", what: ": " + s.String(), command: command})
	}
}

// slower reports whether the programs' speed counts as worse. That of another version does
// not: its runs may cost more.
func (c *Changes) slower() bool { return c.speed != nil && c.speed.Slower() && c.versions == "" }

// String says what has become of the programs' speed.
func (s *Speed) String() string {
	text := digits(s.Factor) + "× the CPU time, " + formatTime(int64(s.Old)) + " → " + formatTime(int64(s.New))
	between := " (99% CI "
	if !s.known {
		between = " (range "
	}
	text += between + digits(s.Low) + "–" + digits(s.High) + "; " + plural(uint64(s.Pairs), "paired run", "paired runs") + ")"
	switch {
	case s.Slower() && s.Same:
		return text + ". Digests are identical, so the simulator itself is slower."
	case s.Slower() && s.Events > 0:
		return text + ". The runs differ, with " + digits(s.Events) + "× as many events."
	case s.Slower():
		return text + ": slower"
	case !s.known:
		return text + ": too few pairs to test"
	case s.Low <= 1 && s.High >= 1:
		return text + ": not significant"
	case s.Factor < 1:
		return text + ": faster"
	default:
		return text + ": within tolerance"
	}
}

// eventsOf is by how many times the new runs have more events, 0 where results do not say.
func eventsOf(old, new []*Result) float64 {
	count := func(runs []*Result) (sum float64) {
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
