package rank

import (
	"cmp"
	"slices"
	"strings"

	"interleave/reports/analysis/dimension"
)

// Sweep has the values of some swept settings as the variants of a configuration, for one row of a comparison. The
// configuration's own values are those of the other settings.
type Sweep struct {
	Row Variant // at the first of the values
	Configuration
}

// Sweeps compares each row with itself, across the swept dimensions for which across is true. It leaves out a row that
// they do not affect.
func (c *Comparison) Sweeps(across func(dimension.Dimension) bool) []Sweep {
	return slices.DeleteFunc(c.allSweeps(across), func(s Sweep) bool { return len(s.Variants) < 2 })
}

func (c *Comparison) allSweeps(across func(dimension.Dimension) bool) (all []Sweep) {
	at := map[string]int{}
	for _, i := range c.Ascending() {
		var rest Configuration
		var point dimension.Point
		for _, value := range c.Configurations[i].Values {
			if !across(value.Dimension()) {
				rest.Values = append(rest.Values, value)
			} else if value.Text != "" {
				point = append(point, value)
			}
		}
		for _, v := range c.Configurations[i].Variants {
			key := strings.Join(append(rest.Texts(), v.Name), "\x00")
			if _, seen := at[key]; !seen {
				at[key], all = len(all), append(all, Sweep{v, rest})
			}
			s := &all[at[key]]
			if !slices.ContainsFunc(s.Variants, func(o Variant) bool { return o.Runs[0] == v.Runs[0] }) { // a baseline is shared
				v.Point = point
				s.Variants = append(s.Variants, v)
			}
		}
	}
	for i := range all {
		all[i].nameValues()
	}
	return all
}

// nameValues reduces the point of each variant to the settings that affect the row, and names the variant after it.
func (s *Sweep) nameValues() {
	var constant []dimension.Dimension
	for _, value := range s.Variants[0].Point {
		if !slices.ContainsFunc(s.Variants, func(o Variant) bool { return !slices.Contains(o.Point, value) }) {
			constant = append(constant, value.Dimension())
		}
	}
	for i := range s.Variants {
		v := &s.Variants[i]
		v.Point = v.Point.Without(constant...)
		var words []string
		for _, value := range v.Point {
			words = append(words, strings.TrimPrefix(value.Dimension().Name()+" "+value.Label(), dimension.Keys.Name()+" "))
		}
		v.Name = cmp.Or(strings.Join(words, ", "), v.Name)
		v.PlainName = v.Name
	}
}

// Choosable reports whether the best value of a swept dimension means anything: one can choose it, and no condition
// varies in step with it.
func (c *Comparison) Choosable(d dimension.Dimension) bool {
	return d.Choosable() && !slices.ContainsFunc(c.Following, func(o dimension.Dimension) bool {
		return !o.Choosable() && d.Within == "" && c.InStep(d.Key(), o.Key())
	})
}

// Optimum is the best value of the swept settings that one can choose, for one row under one set of conditions.
type Optimum struct {
	Row Variant
	Standing
	Top  Variant   // it has the best mean
	Tied []Variant // the others that it does not beat, in the order of their values
	// AtEdge says that Top has the lowest or the highest value of a setting, so that a better one may lie beyond.
	AtEdge       bool
	atEdgeOfLoad bool // that setting is one of LoadSettings
}

// IsTie reports whether all of Tied differ only negligibly from Top. Otherwise more data may tell them apart.
func (o *Optimum) IsTie() bool {
	return !slices.ContainsFunc(o.Tied, func(v Variant) bool { return o.Top.Differs(&v) })
}

// MayLieBeyond reports whether the metric may still improve at an end of the range: its best value is there,
// and is not part of a plateau.
func (o *Optimum) MayLieBeyond() bool {
	if !o.AtEdge || !o.Top.Ranked() {
		return false
	}
	if len(o.Variants) == 2 { // Even if they tie, they may lie on both sides of a peak.
		return true
	}
	plateau := o.Tied != nil && o.IsTie() && len(o.Top.Point) == 1 // A tie in one setting says nothing about another.
	return (o.Outcome == Decided || o.Outcome == Untested) && !plateau
}

// LoadSettings are those that determine the concurrency.
var LoadSettings = []string{"mpl", "clients"}

// withParamsSwept returns the comparison in which the values of the protocols' parameters are configurations.
func (c *Comparison) withParamsSwept() *Comparison {
	if params := dimension.ProtocolParams(c.Set); params != nil {
		return arrange(c.By, c.With(c.Results), dimension.Layout{}, params)
	}
	return c
}

// Optima returns the optimum of each row under each set of conditions. It returns nil if only conditions are swept.
func (c *Comparison) Optima() []Optimum {
	if choice := c.Choice(); choice != nil {
		return choice.optima
	}
	return nil
}

func optimaOf(sweeps []Sweep) (all []Optimum) {
	for _, s := range sweeps {
		if len(s.Variants) < 2 || s.Row.UpperBound() {
			continue
		}
		all = append(all, s.optimum())
	}
	return all
}

func (s *Sweep) optimum() Optimum {
	contenders := s.Contenders()
	o := Optimum{Row: s.Row, Standing: s.Standing(), Top: contenders[0]}
	for _, v := range s.Variants {
		if v.among(contenders[1:]) && v.Ranked() && !o.Top.Beats(&v) {
			o.Tied = append(o.Tied, v)
		}
	}
	o.AtEdge = slices.ContainsFunc(o.Top.Point, s.endsAt)
	o.atEdgeOfLoad = slices.ContainsFunc(o.Top.Point, func(v dimension.Value) bool { return slices.Contains(LoadSettings, v.Setting) && s.endsAt(v) })
	return o
}

// endsAt reports whether a number is the lowest or the highest of its setting in the sweep, although others exist beyond it.
func (s *Sweep) endsAt(value dimension.Value) bool {
	at := value.Position()
	hasLower, hasHigher := at.Magnitude == 0 || at.Magnitude == 1, value.Unlimited()
	if given := s.Variants[len(s.Variants)-1].Runs[0].Settings(); value.Setting == "mpl" && at.Magnitude >= float64(given.Clients) {
		hasHigher = true // it admits every client already
	}
	for _, v := range s.Variants {
		for _, other := range v.Point {
			if other.Dimension() == value.Dimension() && other.Numeric() {
				hasLower = hasLower || other.Position().Magnitude < at.Magnitude
				hasHigher = hasHigher || other.Position().Magnitude > at.Magnitude
			}
		}
	}
	return value.Numeric() && (!hasLower || !hasHigher)
}
