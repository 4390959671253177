package rank

import (
	"cmp"
	"slices"
	"strings"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// Crossover is a change of the leader of two variants along a numeric setting: one beats the other in From, and is
// beaten by it in To. Neither beats the other in any configuration between the two.
type Crossover struct {
	Winner, Overtaken string // the names of the variants that lead in To and in From
	Axis              int    // the index of the setting in Comparison.Swept
	From, To          *Configuration
	before, after     *streak // the leads of Overtaken and of Winner
	leading           int     // how many of the two variants rank first where they lead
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

// Crossovers returns the crossovers of all pairs of variants. Those in which first place changes come first.
func (c *Comparison) Crossovers() (all []Crossover) {
	for axis := range c.Swept {
		for _, line := range c.series(axis) {
			var names []string
			for _, conf := range line {
				for i := range conf.Variants {
					if name := conf.Variants[i].Name; !slices.Contains(names, name) {
						names = append(names, name)
					}
				}
			}
			for i, x := range names {
				for _, y := range names[i+1:] {
					all = append(all, crossoversOf(x, y, line, axis)...)
				}
			}
		}
	}
	slices.SortStableFunc(all, func(x, y Crossover) int { return y.leading - x.leading })
	return all
}

// series returns the sequences of configurations that differ only in one numeric setting, each in ascending order of
// that setting.
func (c *Comparison) series(axis int) (all [][]*Configuration) {
	at := map[string]int{}
	for _, i := range c.Ascending() {
		conf := &c.Configurations[i]
		value := conf.Values[axis]
		if !value.Numeric() || value.ClosedLoop() {
			continue
		}
		others := conf.Texts()
		others[axis] = value.Position().Prefix
		key := strings.Join(others, "\x00")
		if _, seen := at[key]; !seen {
			at[key], all = len(all), append(all, nil)
		}
		all[at[key]] = append(all[at[key]], conf)
	}
	return all
}

// crossoversOf finds where the leader of two variants changes along a series.
func crossoversOf(x, y string, line []*Configuration, axis int) (all []Crossover) {
	var from *Configuration // the last configuration in which one of them leads
	var leader string
	current := &streak{tests: len(line)}
	for _, conf := range line {
		winner, loser := conf.Variant(x), conf.Variant(y)
		if winner == nil || loser == nil || winner.Serializable() != loser.Serializable() {
			continue
		}
		if conf.beats(loser, winner) {
			winner, loser = loser, winner
		} else if !conf.beats(winner, loser) {
			continue
		}
		if !winner.Supported(*loser) {
			continue
		}
		if leader == loser.Name {
			c := newCrossover(winner.Name, loser.Name, axis, from, conf)
			c.before, c.after = current, &streak{tests: len(line)}
			all, current = append(all, c), c.after
		}
		current.leads = append(current.leads, [2]*Variant{winner, loser})
		from, leader = conf, winner.Name
	}
	return all
}

func newCrossover(winner, overtaken string, axis int, from, to *Configuration) Crossover {
	c := Crossover{Winner: winner, Overtaken: overtaken, Axis: axis, From: from, To: to}
	if from.Contenders()[0].Name == overtaken {
		c.leading++
	}
	if to.Contenders()[0].Name == winner {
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
	// The stored form has all workload parameters as the value of one setting.
	holder := func(v dimension.Value) string { return cmp.Or(v.Within, v.Setting) }
	axis := c.From.Values[c.Axis]
	if axis.Within != "" {
		out.Setting, out.From, out.To = axis.Within, run.Setting(axis.Within), c.To.Variants[0].Runs[0].Setting(axis.Within)
	}
	for i, v := range c.From.Values {
		if holder(v) != holder(axis) || v.Setting == "distribution" {
			out.Settings[holder(v)] = run.Setting(holder(v))
		}
		if i != c.Axis && v.Keys.Theta != "" {
			out.Settings["theta"] = v.Keys.Theta
		}
	}
	return out
}
