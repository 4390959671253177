package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// Standard is what the workload's standard asks for, in a sentence or two.
func Standard(a *rank.Comparison) string {
	var rates, late []string
	var ranked, bounds []float64
	counts := ""
	for i := range a.Configurations {
		for j := range a.Configurations[i].Variants {
			c := &a.Configurations[i].Variants[j]
			s := c.Runs[0].Standard
			if s == nil {
				continue
			}
			counts = s.Counts
			rate := c.Mean(func(r *result.Result) float64 {
				if r.Standard == nil {
					return 0
				}
				return r.Standard.PerMinute
			})
			if c.UpperBound() {
				bounds = append(bounds, rate)
			} else {
				ranked = append(ranked, rate)
			}
			rates = append(rates, c.Name+layout.NoBreak+prose.MarkUnsteady(c.Unsteady(), units.Rate(rate)))
			for _, r := range c.Runs {
				if l := lateClasses(r.Standard); l != "" {
					late = append(late, c.Name+" ("+l+")")
					break
				}
			}
		}
	}
	if counts == "" {
		return ""
	}
	const named = 4 // more are in the table
	text := strings.ToUpper(counts[:1]) + counts[1:] + " per minute: "
	if len(a.Configurations) == 1 && len(rates) <= named {
		text += strings.Join(rates, ", ")
	} else {
		if ranked == nil {
			ranked = bounds
		}
		text += units.Rate(slices.Min(ranked)) + " to " + units.Rate(slices.Max(ranked))
	}
	switch {
	case late == nil:
		text += ". All p90 latency limits are met."
	case len(late) <= named:
		text += ". Over the p90 latency limit: " + strings.Join(late, ", ") + "."
	default:
		text += ". Over the p90 latency limit in " + strconv.Itoa(len(late)) + " of " + strconv.Itoa(len(rates)) + " configurations."
	}
	return text
}

// lateClasses names the classes whose requests took too long.
func lateClasses(s *result.Standard) string {
	if s == nil {
		return ""
	}
	var names []string
	for _, x := range s.Responses {
		if !x.OK {
			names = append(names, x.Class)
		}
	}
	return strings.Join(names, ", ")
}
