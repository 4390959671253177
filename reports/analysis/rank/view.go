package rank

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// View is a comparison that is arranged for charts and tables. If a dimension of the design is on its x-axis or in its
// panels, such as a protocol's parameter, then the values of that dimension are configurations instead of variants.
type View struct {
	*Comparison
	Layout dimension.Layout
	Axis   dimension.Axis
	Panels dimension.Dimension // the dimension that Layout.Panels names, if any
	Base   string              // the ID of the variant that Layout.RelativeTo names, or ""
	Of     *Choice             // set if it is the result of AtBestValues
}

// NewView arranges results for a layout. The view is usable even with an error, and then has the default in place of
// each choice that names nothing.
func NewView(by By, results []*result.Result, l dimension.Layout) (*View, error) {
	results = result.WithLosses(results)
	v := &View{Comparison: arrange(by, runset.New(results), l, nil), Layout: l}
	if len(v.Configurations) == 0 {
		return v, nil
	}
	all := v.dimensions()
	x, errX := find("x", l.X, all)
	var errPanels error
	if l.Panels != dimension.ByMetric {
		v.Panels, errPanels = find("panels", l.Panels, all, dimension.ByMetric)
	}
	if x == v.Panels && l.X != "" && errX == nil {
		v.Panels, errPanels = dimension.Dimension{}, fmt.Errorf("panels: %s is also the x-axis: want another dimension, or %s", l.Panels, dimension.ByMetric)
	}
	var promoted []dimension.Dimension
	for _, d := range []dimension.Dimension{x, v.Panels} {
		if d != dimension.Rows && (d.Within == dimension.ProtocolParam || d.Within == "" && IsDesign(d.Setting)) {
			promoted = append(promoted, d)
		}
	}
	if promoted != nil {
		v.Comparison = arrange(by, runset.New(results), l, promoted)
	}
	switch x {
	case dimension.Rows: // the bars of each configuration
	case dimension.Dimension{}:
		v.chooseAxis(results, promoted)
	default:
		v.Axis = dimension.Chosen(v.Points(), x, l.X)
		v.Axis.Following = slices.DeleteFunc(v.Axis.Following, func(d dimension.Dimension) bool { return d == v.Panels })
	}
	return v, cmp.Or(errX, errPanels, v.findBase())
}

// dimensions returns everything that is swept.
func (c *Comparison) dimensions() (all []dimension.Dimension) {
	for _, v := range c.Configurations[0].Values {
		all = append(all, v.Dimension())
	}
	all = append(all, c.Following...)
	for _, name := range c.Varying {
		if d := (dimension.Dimension{Setting: name}); IsDesign(name) && name != dimension.ProtocolParam && c.VariesWithinRows(d.Text) {
			all = append(all, d)
		}
	}
	return append(append(all, dimension.ProtocolParams(c.Set)...), dimension.Rows)
}

// find returns the dimension that an option names, or none if name is "". others are the option's other values.
func find(option, name string, all []dimension.Dimension, others ...string) (dimension.Dimension, error) {
	var known []string
	for _, d := range all {
		if d.IsNamed(name) {
			return d, nil
		}
		if known = append(known, d.Name()); d == dimension.Keys {
			known = append(known, "theta")
		}
	}
	if name == "" {
		return dimension.Dimension{}, nil
	}
	return dimension.Dimension{}, fmt.Errorf("%s: %.80q is not swept: want one of %s", option, name, strings.Join(append(known, others...), ", "))
}

// chooseAxis puts the dimension with the most numeric values on the x-axis. A protocol's parameter must have more than
// any condition, because its values can otherwise be lines of the same chart.
func (v *View) chooseAxis(results []*result.Result, promoted []dimension.Dimension) {
	var most int
	v.Axis, most = dimension.Longest(v.Points(), v.Panels)
	for _, d := range dimension.ProtocolParams(v.Set) {
		if d == v.Panels {
			continue
		}
		c := arrange(v.By, runset.New(results), v.Layout, append(slices.Clone(promoted), d))
		if axis, n := dimension.Longest(c.Points(), v.Panels); axis.Dimension == d && n > most {
			v.Comparison, v.Axis, most = c, axis, n
		}
	}
}

// findBase sets Base. A protocol's name stands for its variant if it has only one.
func (v *View) findBase() error {
	name := v.Layout.RelativeTo
	if name == "" {
		return nil
	}
	var known, ofProtocol []string
	for _, x := range v.Rows() {
		if name == x.PlainName || name == x.Name {
			v.Base = x.ID
			return nil
		}
		if known = append(known, x.PlainName); name == x.Runs[0].Protocol() {
			ofProtocol = append(ofProtocol, x.ID)
		}
	}
	if len(ofProtocol) != 1 {
		return fmt.Errorf("relative-to: %.80q is not a row: want one of %s", name, input.Printable(strings.Join(known, ", ")))
	}
	v.Base = ofProtocol[0]
	return nil
}

// Focus returns the index of the configuration to show first: the one with the largest relative difference in throughput.
// These take precedence, in order: a collapse, a fault, a place on the x-axis, the leader's optimum and a steady state.
func (v *View) Focus() (focus int) {
	optima := v.Optima()
	var highest []float64
	for _, p := range v.Axis.Panels(v.Points()) {
		for _, i := range p.Members {
			conf := &v.Configurations[i]
			leader := conf.Contenders()[0].Runs[0]
			collapse := slices.ContainsFunc(conf.Variants, func(x Variant) bool { return runset.Unrecovered(x.Runs) != nil })
			optimal := slices.ContainsFunc(optima, func(o Optimum) bool { return o.Top.Runs[0] == leader })
			steady := slices.ContainsFunc(conf.Variants, func(x Variant) bool { return !x.Unsteady() })
			var interest []float64
			for _, holds := range []bool{collapse, conf.faulted(), p.Xs != nil, optimal, steady} {
				interest = append(interest, map[bool]float64{true: 1}[holds])
			}
			interest = append(interest, conf.spread())
			if slices.Compare(interest, highest) >= 0 { // Of equals, the last usually has the most contention.
				focus, highest = i, interest
			}
		}
	}
	return focus
}

// Telling returns the indexes of the configurations that a sample should have: the focus, and the one with the largest lead.
func (v *View) Telling() []int {
	focus := v.Focus()
	widest, largest := focus, 0.0
	for i := range v.Configurations {
		if m, _ := v.Configurations[i].Standing().Margin(); m.Factor > largest {
			widest, largest = i, m.Factor
		}
	}
	return []int{focus, widest}
}

// spread returns the range of the throughputs, as a share of the highest.
func (conf *Configuration) spread() float64 {
	var rates []float64
	for _, v := range conf.Variants {
		rates = append(rates, v.Throughput().Mean)
	}
	return (slices.Max(rates) - slices.Min(rates)) / cmp.Or(slices.Max(rates), 1)
}

// Rows returns one variant of each name. Named rows come first, in order, and the others in order of appearance.
func (c *Comparison) Rows() (rows []Variant) {
	for i := range c.Configurations {
		for _, v := range c.Configurations[i].Variants {
			if !v.among(rows) {
				rows = append(rows, v)
			}
		}
	}
	return InRowOrder(rows)
}
