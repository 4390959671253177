package reports

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// standardText is what the workload's standard asks for, in a sentence or two.
func standardText(a *answer) string {
	var rates, late []string
	var ranked, bounds []float64
	counts := ""
	for i := range a.scenes {
		for j := range a.scenes[i].contestants {
			c := &a.scenes[i].contestants[j]
			s := c.runs[0].Standard
			if s == nil {
				continue
			}
			counts = s.Counts
			rate := c.mean(func(r *Result) float64 {
				if r.Standard == nil {
					return 0
				}
				return r.Standard.PerMinute
			})
			if c.upperBound() {
				bounds = append(bounds, rate)
			} else {
				ranked = append(ranked, rate)
			}
			rates = append(rates, c.name+layout.NoBreak+doubted(c.unsteady(), units.Rate(rate)))
			for _, r := range c.runs {
				if l := lateClasses(r.Standard); l != "" {
					late = append(late, c.name+" ("+l+")")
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
	if len(a.scenes) == 1 && len(rates) <= named {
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
func lateClasses(s *Standard) string {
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
