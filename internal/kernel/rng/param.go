package rng

import (
	"math"

	"interleave/internal/base/param"
)

// Param is a read-only view of one parameter of a chooser: a number in a range. To declare a
// parameter, use txnproto.Param.
type Param struct {
	Name, Help       string
	Default          float64
	Min, Max         float64
	MinOpen, MaxOpen bool // the bound itself is not allowed
}

// Range returns the range as help shows it, such as "(0, 1]".
func (p Param) Range() string { return p.interval().String() }

// Check returns an error that names the parameter, v and what is allowed if v is out of range.
func (p Param) Check(v float64) error { return p.interval().Check(p.Name, v) }

func (p Param) interval() param.Interval {
	return param.Interval{Min: p.Min, Max: p.Max, MinOpen: p.MinOpen, MaxOpen: p.MaxOpen || math.IsInf(p.Max, 1)}
}

// withParams derives the field Params of each chooser from its declarations.
func withParams(all []ChooserInfo) []ChooserInfo {
	for i := range all {
		for _, d := range all[i].declared {
			byDefault, _ := param.Parse(d, d.Default) // a default is valid
			all[i].Params = append(all[i].Params, Param{
				Name: d.Name, Help: d.Help, Default: byDefault.Float,
				Min: d.Min, Max: d.Max, MinOpen: d.MinOpen, MaxOpen: d.MaxOpen && !math.IsInf(d.Max, 1),
			})
		}
	}
	return all
}
