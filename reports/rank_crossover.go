package reports

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
)

// crossover is a reversal of the order of two variants between two configurations of a series.
type crossover struct {
	winner, overtaken string // the names of the variants that lead in To and in From
	head              int    // the index of the setting in Comparison.Swept
	from, to          *scene
	tentative         bool // one of the leads is not significant after the Bonferroni correction
	leading           int  // how many of the two variants rank first where they lead
}

// span returns the setting along which the order reverses, and its two values. Along the
// distribution, that setting is theta.
func (c *crossover) span() (setting, from, to string) {
	x, y := c.from.label[c.head], c.to.label[c.head]
	if x.Setting == "distribution" {
		return "theta", x.scale().number, y.scale().number
	}
	return x.Setting, x.Text, y.Text
}

func (c *crossover) priority() int {
	if c.tentative {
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
	scenes []*scene
}

// unlimitedAtZero are the settings for which 0 is above every other value.
var unlimitedAtZero = []string{"mpl", "max-attempts", "per-client", "bandwidth", "disk-bandwidth", "cpus", "data-disks"}

// position places a value of a setting on its scale, if it is on one.
func position(value sweptSetting) (v sweptValue, ok bool) {
	v = value.scale()
	if v.magnitude == 0 && slices.Contains(unlimitedAtZero, value.Setting) {
		v.magnitude = math.Inf(1)
	}
	closedLoop := value.Setting == "rate" && v.magnitude == 0
	return v, v.number != "" && !closedLoop
}

func (a *answer) series() []series {
	var all []series
	for head := range a.heads {
		at, start := map[string]int{}, len(all)
		for i := range a.scenes {
			s := &a.scenes[i]
			v, ok := position(s.label[head])
			if !ok {
				continue
			}
			others := s.texts()
			others[head] = v.prefix
			key := strings.Join(others, "\x00")
			if _, seen := at[key]; !seen {
				at[key], all = len(all), append(all, series{head: head})
			}
			all[at[key]].scenes = append(all[at[key]].scenes, s)
		}
		for _, line := range all[start:] {
			slices.SortStableFunc(line.scenes, func(s, t *scene) int {
				x, _ := position(s.label[head])
				y, _ := position(t.label[head])
				return cmp.Compare(x.magnitude, y.magnitude)
			})
		}
	}
	return all
}

// crossovers returns those of all pairs of protocols, with changes of the overall lead first.
func (a *answer) crossovers() []crossover {
	var all []crossover
	for _, line := range a.series() {
		var names []string
		for _, s := range line.scenes {
			for i := range s.contestants {
				if name := s.contestants[i].name; !slices.Contains(names, name) {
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
	slices.SortStableFunc(all, func(x, y crossover) int { return y.priority() - x.priority() })
	return all
}

// duel is the outcome of comparing two protocols in one scene.
type duel struct {
	scene         *scene
	winner, loser string // "": no significant difference
	p             float64
}

// duels compares two protocols in each scene where both have a valid result, unless only one of
// them is serializable.
func (l series) duels(x, y string) []duel {
	valid := func(c *contestant) bool {
		return c != nil && c.ranked() && !slices.ContainsFunc(c.runs, func(r *Result) bool { return r.Verdict.Failed() })
	}
	var all []duel
	for _, s := range l.scenes {
		switch c, o := s.contestant(x), s.contestant(y); {
		case !valid(c) || !valid(o) || c.serializable() != o.serializable():
		case c.beats(o):
			all = append(all, duel{s, x, y, c.pValue(o)})
		case o.beats(c):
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
func (l series) crossoversOf(x, y string) []crossover {
	duels := l.duels(x, y)
	var leads []int // those that survive the correction
	for i, d := range duels {
		if d.winner != "" && d.p <= crossoverAlpha/float64(len(duels)) {
			leads = append(leads, i)
		}
	}
	between := func(from, to int) crossover {
		for duels[from+1].winner == duels[from].winner {
			from++
		}
		for duels[to-1].winner == duels[to].winner {
			to--
		}
		return newCrossover(l.head, duels[from].scene, duels[to])
	}
	var all []crossover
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
	c.tentative = true
	return []crossover{c}
}

func newCrossover(head int, from *scene, d duel) crossover {
	c := crossover{winner: d.winner, overtaken: d.loser, head: head, from: from, to: d.scene}
	if from.rivals()[0].name == c.overtaken {
		c.leading++
	}
	if d.scene.rivals()[0].name == c.winner {
		c.leading++
	}
	return c
}

// stored returns the crossover as result files have it.
func (c *crossover) stored(m metric.Metric) Crossover {
	out := Crossover{
		Protocol: c.to.contestant(c.winner).id, Overtaken: c.to.contestant(c.overtaken).id,
		Class: m.Class, Metric: m.Name, Settings: map[string]string{},
	}
	out.Setting, out.From, out.To = c.span()
	run := c.from.contestants[0].runs[0]
	for i, v := range c.from.label {
		if i != c.head || v.Setting == "distribution" {
			out.Settings[v.Setting] = run.Setting(v.Setting)
		}
		if i != c.head && v.Keys.Theta != "" {
			out.Settings["theta"] = v.Keys.Theta
		}
	}
	return out
}

// Crossovers returns the confirmed crossovers among the results, with changes of the overall lead first.
// docs/sweeps.md describes the test.
func confirmedCrossovers(by rankBy, results []*Result) []Crossover {
	const least = 4 // two protocols at two values
	if len(results) < least {
		return nil
	}
	var all []Crossover
	for _, c := range newAnswer(by, results).applicable().crossovers() {
		if !c.tentative {
			all = append(all, c.stored(by.Metric()))
		}
	}
	return all
}
