package rank

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/note"
	"interleave/reports/result"
)

// SeverityOf returns the severity that a note has in this comparison.
func (c *Comparison) SeverityOf(n note.Note) note.Severity {
	withoutPeak := func(r *result.Result) bool { return r.Peak == nil }
	switch {
	case n.Kind == note.DesignDeparture && c.DependsOn(n):
		return note.SeverityWarning
	case n.Category == note.Bottleneck && !slices.ContainsFunc(c.Results, withoutPeak), // a peak is meant to reach a limit
		n.Kind == note.AdmissionSaturated && slices.Contains(c.Swept, "mpl"): // the sweep shows what the limit costs
		return note.SeverityInfo
	default:
		return note.SeverityOf(n)
	}
}

// DependsOn reports whether the ranking of some configuration could differ without a departure from a published design.
// That cannot be ruled out if its effect is unknown. An advantage matters unless all rivals beat the protocol anyway. A
// handicap matters if it is large enough to have cost the protocol a place, or the sole lead.
func (c *Comparison) DependsOn(departure note.Note) bool {
	if departure.Args.Effect == "" {
		return true
	}
	for _, conf := range c.Configurations {
		rivals := slices.DeleteFunc(slices.Clone(conf.Variants), func(o Variant) bool {
			_, shared := o.costOf(departure)
			return shared || o.UpperBound()
		})
		for _, v := range conf.Variants {
			if cost, found := v.costOf(departure); found && v.mayChangePlace(rivals, departure.Args.Effect, cost) {
				return true
			}
		}
	}
	return false
}

// costOf returns the largest share of the latency that a departure costs in any run of v, and whether v has it at all.
func (v *Variant) costOf(departure note.Note) (cost float64, found bool) {
	for _, r := range v.Runs {
		for _, n := range r.TypedNotes() {
			if n.Kind == departure.Kind && n.Args.Protocol == departure.Args.Protocol && n.Args.Detail == departure.Args.Detail {
				cost, found = max(cost, n.Args.Share), true
			}
		}
	}
	return cost, found
}

func (v *Variant) mayChangePlace(rivals []Variant, effect note.Effect, cost float64) bool {
	m := v.By.Metric()
	unbeaten := !slices.ContainsFunc(rivals, func(o Variant) bool { return o.Serializable() == v.Serializable() && o.Beats(v) })
	return slices.ContainsFunc(rivals, func(o Variant) bool {
		switch {
		case m.Unit != metric.Rate && m.Unit != metric.Time: // a slower protocol may, for example, abort less
			return true
		case effect == note.Advantage:
			return !o.Beats(v)
		case v.Beats(&o):
			return false
		case !v.By.Default(): // a small share of all latency may be most of a tail, or of a class
			return true
		default:
			return (unbeaten || o.Value.Mean > v.Value.Mean) && v.reaches(&o, cost)
		}
	})
}

// reaches reports whether the throughput of v would rise noticeably, and at least to that of o, if its latency fell by a share.
func (v *Variant) reaches(o *Variant, share float64) bool {
	potential := v.Value.Mean / max(1-share, 1e-9)
	if offered := float64(max(v.Runs[0].Settings().Rate, o.Runs[0].Settings().Rate)); offered > 0 && !v.faulted() { // a surge adds arrivals
		potential = min(potential, max(offered, v.Value.Mean))
	}
	return !Negligible(metric.Rate, potential, v.Value.Mean) && (potential > o.Value.Mean || Negligible(metric.Rate, potential, o.Value.Mean))
}
