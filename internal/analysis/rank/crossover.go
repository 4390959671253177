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

// Range returns the setting along which the order reverses, and its two values. Along the
// distribution, that setting is theta.
func (c *Crossover) Range() (setting, from, to string) {
	x, y := c.From.Values[c.Axis], c.To.Values[c.Axis]
	if x.Setting == "distribution" {
		return "theta", x.Position().Number, y.Position().Number
	}
	return x.Setting, x.Text, y.Text
}

func (c *Crossover) priority() int {
	if c.Tentative {
		return c.leading - 3 // after all others
	}
	return c.leading
}

// crossoverAlpha bounds the probability of reporting a crossover for a pair of protocols whose
// order never reverses along a series.
const crossoverAlpha = 0.05

// series is scenes that differ only in one numeric setting, in ascending order of it.
type series struct {
	head   int
	scenes []*Configuration
}

// UnlimitedAtZero are the settings for which 0 is above every other value.
var UnlimitedAtZero = []string{"mpl", "max-attempts", "per-client", "bandwidth", "disk-bandwidth", "cpus", "data-disks"}

// position places a value of a setting on its scale, if it is on one.
func position(value runset.Value) (v runset.Position, ok bool) {
	v = value.Position()
	if v.Magnitude == 0 && slices.Contains(UnlimitedAtZero, value.Setting) {
		v.Magnitude = math.Inf(1)
	}
	closedLoop := value.Setting == "rate" && v.Magnitude == 0
	return v, v.Number != "" && !closedLoop
}

func (a *Comparison) series() []series {
	var all []series
	for head := range a.Swept {
		at, start := map[string]int{}, len(all)
		for i := range a.Configurations {
			s := &a.Configurations[i]
			v, ok := position(s.Values[head])
			if !ok {
				continue
			}
			others := s.Texts()
			others[head] = v.Prefix
			key := strings.Join(others, "\x00")
			if _, seen := at[key]; !seen {
				at[key], all = len(all), append(all, series{head: head})
			}
			all[at[key]].scenes = append(all[at[key]].scenes, s)
		}
		for _, line := range all[start:] {
			slices.SortStableFunc(line.scenes, func(s, t *Configuration) int {
				x, _ := position(s.Values[head])
				y, _ := position(t.Values[head])
				return cmp.Compare(x.Magnitude, y.Magnitude)
			})
		}
	}
	return all
}

// Crossovers returns those of all pairs of protocols, with changes of the overall lead first.
func (a *Comparison) Crossovers() []Crossover {
	var all []Crossover
	for _, line := range a.series() {
		var names []string
		for _, s := range line.scenes {
			for i := range s.Variants {
				if name := s.Variants[i].Name; !slices.Contains(names, name) {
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

// duel is the outcome of comparing two protocols in one scene.
type duel struct {
	scene         *Configuration
	winner, loser string // "": no significant difference
	p             float64
}

// duels compares two protocols in each scene where both have a valid result, unless only one of
// them is serializable.
func (l series) duels(x, y string) []duel {
	valid := func(c *Variant) bool {
		return c != nil && c.Ranked() && !slices.ContainsFunc(c.Runs, func(r *result.Result) bool { return r.Verdict.Failed() })
	}
	var all []duel
	for _, s := range l.scenes {
		switch c, o := s.Variant(x), s.Variant(y); {
		case !valid(c) || !valid(o) || c.Serializable() != o.Serializable():
		case c.Beats(o):
			all = append(all, duel{s, x, y, c.pValue(o)})
		case o.Beats(c):
			all = append(all, duel{s, y, x, o.pValue(c)})
		default:
			all = append(all, duel{scene: s})
		}
	}
	return all
}

// crossoversOf finds where the order of two protocols reverses.
//
// Many points of a sweep are ties, and some of those look significant by chance. So each side of a
// crossover needs a lead that survives a Bonferroni correction over the points. From these two
// leads the bracket narrows for as long as the next point has an uncorrected significant lead.
func (l series) crossoversOf(x, y string) []Crossover {
	duels := l.duels(x, y)
	var leads []int // those that survive the correction
	for i, d := range duels {
		if d.winner != "" && d.p <= crossoverAlpha/float64(len(duels)) {
			leads = append(leads, i)
		}
	}
	between := func(from, to int) Crossover {
		for duels[from+1].winner == duels[from].winner {
			from++
		}
		for duels[to-1].winner == duels[to].winner {
			to--
		}
		return newCrossover(l.head, duels[from].scene, duels[to])
	}
	var all []Crossover
	for i := 1; i < len(leads); i++ {
		if duels[leads[i-1]].winner != duels[leads[i]].winner {
			all = append(all, between(leads[i-1], leads[i]))
		}
	}
	if all != nil || leads == nil {
		return all
	}
	// Only one protocol has such leads. The other's best lead before or after them is a hint.
	first, last, hint := leads[0], leads[len(leads)-1], -1
	for i, d := range duels {
		if (i < first || i > last) && d.winner == duels[first].loser && (hint < 0 || d.p < duels[hint].p) {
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

func newCrossover(head int, from *Configuration, d duel) Crossover {
	c := Crossover{Winner: d.winner, Overtaken: d.loser, Axis: head, From: from, To: d.scene}
	if from.Contenders()[0].Name == c.Overtaken {
		c.leading++
	}
	if d.scene.Contenders()[0].Name == c.Winner {
		c.leading++
	}
	return c
}

// stored returns the crossover as result files have it.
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

// Crossovers returns the confirmed crossovers among the results, with changes of the overall lead first.
// docs/sweeps.md describes the test.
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
