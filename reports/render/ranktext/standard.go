package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Standard states the metrics that the workload's benchmark defines, in one or two sentences.
func Standard(c *rank.Comparison) string {
	var rates, late []string
	var ranked, bounds []float64
	counts := ""
	for i := range c.Configurations {
		for j := range c.Configurations[i].Variants {
			v := &c.Configurations[i].Variants[j]
			s := v.Runs[0].Standard
			if s == nil {
				continue
			}
			counts = s.Counts
			rate := v.Mean(func(r *result.Result) float64 {
				if r.Standard == nil {
					return 0
				}
				return r.Standard.PerMinute
			})
			if v.UpperBound() {
				bounds = append(bounds, rate)
			} else {
				ranked = append(ranked, rate)
			}
			rates = append(rates, v.Name+layout.NoBreak+prose.MarkUnsteady(v.Unsteady(), units.Rate(rate)))
			for _, r := range v.Runs {
				if l := lateClasses(r.Standard); l != "" {
					late = append(late, v.Name+" ("+l+")")
					break
				}
			}
		}
	}
	if counts == "" {
		return ""
	}
	const named = 4 // the most variants to name; beyond that, only --details lists them
	text := strings.ToUpper(counts[:1]) + counts[1:] + " per minute: "
	if len(c.Configurations) == 1 && len(rates) <= named {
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

// lateClasses names the classes that exceed the benchmark's limit on response time.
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
