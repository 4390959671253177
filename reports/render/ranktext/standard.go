package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Standard states the metrics that the workload's benchmark defines, in one or two sentences.
func Standard(c *rank.Comparison) string {
	var rates, late, unknown []string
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
			late, unknown = appendClasses(late, v, gate.Missed), appendClasses(unknown, v, gate.Inconclusive)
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
	which := func(variants []string) string {
		if len(variants) <= named {
			return ": " + strings.Join(variants, ", ") + "."
		}
		return " in " + strconv.Itoa(len(variants)) + " of " + strconv.Itoa(len(rates)) + " configurations."
	}
	switch {
	case late != nil:
		return text + ". Over the p90 latency limit" + which(late)
	case unknown != nil:
		return text + ". The p90 latency limit is inconclusive" + which(unknown)
	default:
		return text + ". All p90 latency limits are met."
	}
}

// appendClasses appends the name of a variant with its classes that get a verdict on any seed, if there are any.
func appendClasses(texts []string, v *rank.Variant, verdict gate.Verdict) []string {
	var names []string
	for _, r := range v.Runs {
		if r.Standard == nil {
			continue
		}
		for _, x := range r.Standard.Responses {
			if gate.JudgeResponse(x, r) == verdict && !slices.Contains(names, x.Class) {
				names = append(names, x.Class)
			}
		}
	}
	if names == nil {
		return texts
	}
	return append(texts, v.Name+" ("+strings.Join(names, ", ")+")")
}
