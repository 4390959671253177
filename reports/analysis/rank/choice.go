package rank

import (
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/result"
)

// Choice answers a sweep of settings that one can choose. Its comparison has a configuration for each set of conditions.
// If the sweep has several rows, the variants are these rows, each at its best value. If it has one, they are the values.
type Choice struct {
	*Comparison
	Chosen   []dimension.Dimension
	OfValues bool // the variants are the values
	optima   []Optimum
}

// Choice returns nil if only conditions are swept. All calls return the same value, which the caller must not change.
func (c *Comparison) Choice() *Choice {
	if c.choiceOf != c {
		c.choice, c.choiceOf = c.withParamsSwept().choose(), c
		// The map of such a sweep has the cells from which the best values are taken, so both need the same test.
		if c.choice != nil && !c.choice.OfValues && len(c.choice.Swept) < 2 {
			c.choice.setFamily(c.Configurations[0].family)
		}
	}
	return c.choice
}

func (c *Comparison) choose() *Choice {
	sweeps := c.allSweeps(c.Choosable)
	optima := optimaOf(sweeps)
	if optima == nil {
		return nil
	}
	out := &Choice{Comparison: &Comparison{Set: c.Set, By: c.By}, OfValues: len(c.Rows()) == 1, optima: optima}
	out.choiceOf = out.Comparison // nothing is left to choose
	for _, value := range c.Configurations[0].Values {
		if d := value.Dimension(); c.Choosable(d) {
			out.Chosen = append(out.Chosen, d)
		} else {
			out.Swept = append(out.Swept, d.Setting)
		}
	}
	for i := range c.Configurations {
		if conditions := c.Configurations[i].Values.Without(out.Chosen...); out.under(conditions) == nil {
			out.Configurations = append(out.Configurations, Configuration{Values: conditions})
		}
	}
	for _, s := range sweeps {
		conf := out.under(s.Values)
		if out.OfValues {
			conf.Variants = s.Variants
			continue
		}
		best := s.optimum().Top
		best.Name, best.PlainName = s.Row.Name, s.Row.PlainName
		conf.Variants = append(conf.Variants, best)
	}
	for _, o := range out.AtEdges() {
		if conf := out.under(o.Values); o.atEdgeOfLoad && !out.OfValues && len(conf.Contenders()) > 1 {
			conf.missesPeak = true
		}
	}
	out.formFamily()
	return out
}

func (c *Choice) under(conditions dimension.Point) *Configuration {
	for i := range c.Configurations {
		if slices.Equal(c.Configurations[i].Values, conditions) {
			return &c.Configurations[i]
		}
	}
	return nil
}

// OptimumOf returns the optimum whose best value is v, or nil.
func (c *Choice) OptimumOf(v *Variant) *Optimum {
	for i := range c.optima {
		if o := &c.optima[i]; o.Top.Runs[0].Command == v.Runs[0].Command && o.Top.ID == v.ID && slices.Equal(o.Top.Point, v.Point) {
			return o
		}
	}
	return nil
}

// Summarizes reports whether the variants can stand for the sweep. They cannot if a row's best mean comes from doing other
// work, or if the choice is among policies, each of which is a design that deserves its row. Nor can they if the sweep has
// missed an optimal load under all conditions.
func (c *Choice) Summarizes() bool {
	isPolicy := func(v dimension.Value) bool { return v.Within == dimension.ProtocolParam && !v.Numeric() }
	misleads := func(o Optimum) bool {
		return o.Outcome == Unlike || o.Outcome == Withheld || len(c.Chosen) == 1 && slices.ContainsFunc(o.Top.Point, isPolicy)
	}
	bracketed := func(conf Configuration) bool { return !conf.missesPeak }
	return c.OfValues || !slices.ContainsFunc(c.optima, misleads) && slices.ContainsFunc(c.Configurations, bracketed)
}

// AtEdges returns the optima of the contenders that may do better beyond the range of the sweep.
func (c *Choice) AtEdges() (all []*Optimum) {
	for i := range c.Configurations {
		for _, v := range c.Configurations[i].Contenders() {
			if o := c.OptimumOf(&v); o != nil && o.MayLieBeyond() {
				all = append(all, o)
			}
		}
	}
	return all
}

// AtBestValues returns a view of the values that the table of a Choice has. Its configurations are the sets of conditions,
// and each has those variants of v that are the best of their rows. It returns nil if one chart of v has these already:
// as lines of their own, or as the optima along its x-axis.
func (v *View) AtBestValues() *View {
	choice := v.Applicable().Choice()
	if choice == nil || choice.OfValues || !choice.Summarizes() || v.JudgedByFaults() {
		return nil
	}
	best := &View{Comparison: new(*choice.Comparison), Layout: v.Layout, Axis: v.Axis, Base: v.Base, Of: choice}
	best.choiceOf = best.Comparison // nothing is left to choose
	if v.Layout.X == "" || slices.Contains(choice.Chosen, v.Axis.Dimension) {
		best.Axis, _ = dimension.Longest(best.Points(), dimension.Dimension{})
	}
	apart := slices.DeleteFunc(slices.Clone(choice.Chosen), func(d dimension.Dimension) bool { return !slices.Contains(v.Swept, d.Setting) })
	alongAxis := slices.Equal(apart, []dimension.Dimension{v.Axis.Dimension})
	// Unless the user has asked for that axis, a condition takes its place, as it does in the table.
	if len(apart) == 0 || alongAxis && (best.Axis.Setting == "" || v.Layout.X != "") {
		return nil
	}
	own := map[*result.Result]Variant{} // The choice may name the same runs differently.
	for _, conf := range v.Configurations {
		for _, x := range conf.Variants {
			own[x.Runs[0]] = x
		}
	}
	best.Configurations = slices.Clone(choice.Configurations)
	for i, conf := range choice.Configurations {
		best.Configurations[i].Variants = nil
		for _, x := range conf.Variants {
			variant := own[x.Runs[0]]
			variant.Point = x.Point
			best.Configurations[i].Variants = append(best.Configurations[i].Variants, variant)
		}
	}
	return best
}
