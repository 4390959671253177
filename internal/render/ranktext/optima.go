package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/rank"
	"interleave/internal/render/prose"
)

// BestValues returns a sentence for each optimum, for the terminal and the HTML report.
func BestValues(optima []rank.Optimum) []string { return besideTable.BestValues(optima) }

// BestValues returns a sentence for each optimum, as in "`2pl`: mpl 8 is best (537/s), and ties with 16."
func (w Wording) BestValues(optima []rank.Optimum) (sentences []string) {
	for _, o := range optima {
		if conditions := Title(o.Configuration); w.ShortNames {
			sentences = append(sentences, prose.Quoted(o.Row.PlainName)+prefixed(", ", conditions)+": "+w.optimum(&o)+".")
		} else {
			sentences = append(sentences, "For "+w.name(&o.Row).String()+prefixed(" with ", conditions)+", "+w.optimum(&o)+".")
		}
	}
	return sentences
}

func (w Wording) optimum(o *rank.Optimum) string {
	top, value, edge := w.choice(&o.Top), " ("+ValueText(&o.Top)+")", ""
	if o.AtEdge {
		edge = ", at the edge of the range"
	}
	switch {
	case o.Outcome == rank.Unranked, o.Outcome == rank.Uncontested:
		return "no two of the values can be ranked"
	case o.Outcome == rank.Unlike && o.Top.Runs[0].Settings().DedicatedClients:
		return "no value is best for all classes, so rank by the metric of one"
	case o.Outcome == rank.Unlike:
		return "no value is best, because they lead to different work"
	case o.Outcome == rank.Untested:
		return top + " seems best" + value + edge + ", but " + whyUntested([]rank.Standing{o.Standing})
	case len(o.Tied) == len(o.Variants)-1:
		return "no value has a significant lead"
	case o.Tied == nil:
		return top + " is best" + value + edge
	case !o.IsTie():
		return top + " is best" + value + edge + ", but not significantly better than " + w.tied(o.Tied)
	default:
		return top + " is best" + value + edge + ", and ties with " + w.tied(o.Tied)
	}
}

// choice names the values of the settings that a variant of a sweep stands for.
func (w Wording) choice(v *rank.Variant) string {
	var items []string
	for _, value := range v.Point {
		items = append(items, w.setting(value.Setting, value.Label()))
	}
	return strings.Join(items, " with ")
}

func (w Wording) tied(variants []rank.Variant) string {
	var items []string
	for _, v := range variants {
		switch {
		case len(v.Point) == 1:
			items = append(items, v.Point[0].Label())
		case len(variants) > maxDetailed:
			return strconv.Itoa(len(variants)) + " other combinations"
		default:
			items = append(items, w.choice(&v))
		}
	}
	return prose.JoinAnd(items)
}

// caveatsBetweenValues returns the caveats that one value of a setting has beside another. Those of a value by itself are
// among the caveats of its configuration.
func caveatsBetweenValues(optima []rank.Optimum) (all caveat.List) {
	for _, o := range optima {
		// The values of a protocol's parameter are rivals within their configuration already.
		if !slices.ContainsFunc(o.Top.Point, func(v dimension.Value) bool { return v.Within == "" }) {
			continue
		}
		for _, c := range o.Caveats(len(optima)) {
			if c.Rival != "" {
				c.Side, c.Scope = o.Row.PlainName, PointTitle(slices.Concat(o.Values, o.Variant(c.Side).Point))
				c.Rival = o.Row.PlainName + " (" + c.Rival + ")"
				all = append(all, c)
			}
		}
	}
	return all
}
