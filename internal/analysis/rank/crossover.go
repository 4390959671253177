package rank

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/runset"
	"interleave/reports/result"
)

// Crossover is a reversal of the order of two variants between two configurations of a series.
type Crossover struct {
	Winner, Overtaken string // the names of the variants that lead in To and in From
	Axis              int    // the index of the setting in Comparison.Swept
	From, To          *Configuration
	Tentative         bool // one of the leads is not significant after the Bonferroni correction
	leading           int  // how many of the two variants rank first where they lead
}

// Range returns the setting along which the order reverses, and its values before and after the crossover. If
// the swept setting is the key distribution, Range returns its parameter theta instead.
func (c *Crossover) Range() (setting, from, to string) {
	x, y := c.From.Values[c.Axis], c.To.Values[c.Axis]
	if x.Setting == "distribution" {
		return "theta", x.Position().Number, y.Position().Number
	}
	return x.Setting, x.Text, y.Text
}

func (c *Crossover) priority() int {
	if c.Tentative {
		return c.leading - 3 // tentative crossovers sort after all confirmed ones
	}
	return c.leading
}

// crossoverAlpha bounds the probability of reporting a crossover for a pair of protocols whose
// order never reverses along a series.
const crossoverAlpha = 0.05

// series is a sequence of configurations that differ only in one numeric setting, sorted by ascending value of
// that setting.
type series struct {
	head  int
	confs []*Configuration
}

// UnlimitedAtZero lists the settings for which 0 means unlimited, and therefore sorts above every other value.
var UnlimitedAtZero = []string{"mpl", "max-attempts", "per-client", "bandwidth", "disk-bandwidth", "cpus", "data-disks"}

// position returns the position of a setting's value on a numeric scale. ok is false if the value is not
// numeric, or is the rate 0, which selects a closed loop.
func position(value runset.Value) (v runset.Position, ok bool) {
	v = value.Position()
	if v.Magnitude == 0 && slices.Contains(UnlimitedAtZero, value.Setting) {
		v.Magnitude = math.Inf(1)
	}
	closedLoop := value.Setting == "rate" && v.Magnitude == 0
	return v, v.Number != "" && !closedLoop
}

func (c *Comparison) series() []series {
	var all []series
	for head := range c.Swept {
		at, start := map[string]int{}, len(all)
		for i := range c.Configurations {
			conf := &c.Configurations[i]
			v, ok := position(conf.Values[head])
			if !ok {
				continue
			}
			others := conf.Texts()
			others[head] = v.Prefix
			key := strings.Join(others, "\x00")
			if _, seen := at[key]; !seen {
				at[key], all = len(all), append(all, series{head: head})
			}
			all[at[key]].confs = append(all[at[key]].confs, conf)
		}
		for _, line := range all[start:] {
			slices.SortStableFunc(line.confs, func(conf, t *Configuration) int {
				x, _ := position(conf.Values[head])
				y, _ := position(t.Values[head])
				return cmp.Compare(x.Magnitude, y.Magnitude)
			})
		}
	}
	return all
}

// Crossovers returns the crossovers of all pairs of variants. Those in which first place changes come first, and
// the tentative ones last.
func (c *Comparison) Crossovers() []Crossover {
	var all []Crossover
	for _, line := range c.series() {
		var names []string
		for _, conf := range line.confs {
			for i := range conf.Variants {
				if name := conf.Variants[i].Name; !slices.Contains(names, name) {
					names = append(names, name)
				}
			}
		}
		for i, x := range names {
			for _, y := range names[i+1:] {
				all = append(all, line.crossoversOf(x, y)...)
			}
		}
	}
	slices.SortStableFunc(all, func(x, y Crossover) int { return y.priority() - x.priority() })
	return all
}

// pairwise is the outcome of comparing two variants in one configuration.
type pairwise struct {
	conf          *Configuration
	winner, loser string // "" if there is no significant difference
	p             float64
}

// comparePair compares two variants in each configuration where both have a valid result, unless only one of
// them is serializable.
func (l series) comparePair(x, y string) []pairwise {
	valid := func(v *Variant) bool {
		return v != nil && v.Ranked() && !slices.ContainsFunc(v.Runs, func(r *result.Result) bool { return r.Verdict.Failed() })
	}
	var all []pairwise
	for _, conf := range l.confs {
		switch v, o := conf.Variant(x), conf.Variant(y); {
		case !valid(v) || !valid(o) || v.Serializable() != o.Serializable():
		case v.Beats(o):
			all = append(all, pairwise{conf, x, y, v.pValue(o)})
		case o.Beats(v):
			all = append(all, pairwise{conf, y, x, o.pValue(v)})
		default:
			all = append(all, pairwise{conf: conf})
		}
	}
	return all
}

// crossoversOf finds where the order of two protocols reverses.
//
// Many points of a sweep are ties, and some of those look significant by chance. So each side of a crossover
// needs a lead that survives a Bonferroni correction over the points. The reported range starts between these
// two points. Each end then moves inwards while the same variant still leads significantly, without the
// correction, at the next point.
func (l series) crossoversOf(x, y string) []Crossover {
	outcomes := l.comparePair(x, y)
	var leads []int // the points whose lead is significant after the correction
	for i, d := range outcomes {
		if d.winner != "" && d.p <= crossoverAlpha/float64(len(outcomes)) {
			leads = append(leads, i)
		}
	}
	between := func(from, to int) Crossover {
		for outcomes[from+1].winner == outcomes[from].winner {
			from++
		}
		for outcomes[to-1].winner == outcomes[to].winner {
			to--
		}
		return newCrossover(l.head, outcomes[from].conf, outcomes[to])
	}
	var all []Crossover
	for i := 1; i < len(leads); i++ {
		if outcomes[leads[i-1]].winner != outcomes[leads[i]].winner {
			all = append(all, between(leads[i-1], leads[i]))
		}
	}
	if all != nil || leads == nil {
		return all
	}
	// Only one variant has leads that survive the correction. If the other variant leads at a point before or
	// after all of them, its most significant such lead gives a tentative crossover.
	first, last, hint := leads[0], leads[len(leads)-1], -1
	for i, d := range outcomes {
		if (i < first || i > last) && d.winner == outcomes[first].loser && (hint < 0 || d.p < outcomes[hint].p) {
			hint = i
		}
	}
	if hint < 0 {
		return nil
	}
	c := between(min(hint, last), max(hint, first))
	c.Tentative = true
	return []Crossover{c}
}

// CrossoverAlong finds where two variants change their order along a series of points, each of which has both
// under the same names. It returns the indexes of the points on either side of the first confirmed crossover, or
// the ends of the series if there is none.
func CrossoverAlong(points [][2]*Variant) (from, to int) {
	var line series
	for _, p := range points {
		line.confs = append(line.confs, &Configuration{Variants: []Variant{*p[0], *p[1]}})
	}
	for _, c := range line.crossoversOf(points[0][0].Name, points[0][1].Name) {
		if !c.Tentative {
			return slices.Index(line.confs, c.From), slices.Index(line.confs, c.To)
		}
	}
	return 0, len(points) - 1
}

func newCrossover(head int, from *Configuration, d pairwise) Crossover {
	c := Crossover{Winner: d.winner, Overtaken: d.loser, Axis: head, From: from, To: d.conf}
	if from.Contenders()[0].Name == c.Overtaken {
		c.leading++
	}
	if d.conf.Contenders()[0].Name == c.Winner {
		c.leading++
	}
	return c
}

// stored converts the crossover to the form that result files store.
func (c *Crossover) stored(m metric.Metric) result.Crossover {
	out := result.Crossover{
		Protocol: c.To.Variant(c.Winner).ID, Overtaken: c.To.Variant(c.Overtaken).ID,
		Class: m.Class, Metric: m.Name, Settings: map[string]string{},
	}
	out.Setting, out.From, out.To = c.Range()
	run := c.From.Variants[0].Runs[0]
	for i, v := range c.From.Values {
		if i != c.Axis || v.Setting == "distribution" {
			out.Settings[v.Setting] = run.Setting(v.Setting)
		}
		if i != c.Axis && v.Keys.Theta != "" {
			out.Settings["theta"] = v.Keys.Theta
		}
	}
	return out
}

// ConfirmedCrossovers returns the crossovers among the results that are not tentative. Those in which first
// place changes come first. docs/sweeps.md describes the test.
func ConfirmedCrossovers(by By, results []*result.Result) []result.Crossover {
	const least = 4 // two protocols at two values
	if len(results) < least {
		return nil
	}
	var all []result.Crossover
	for _, c := range Compare(by, results).Applicable().Crossovers() {
		if !c.Tentative {
			all = append(all, c.stored(by.Metric()))
		}
	}
	return all
}
