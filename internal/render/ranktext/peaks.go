package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/peakload"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// PeakCaveats returns sentences about the peaks that cannot be taken at face value.
func PeakCaveats(c *rank.Comparison) (sentences []string) {
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		for j := range conf.Variants {
			if v := &conf.Variants[j]; peakCaveat(v) != "" {
				sentences = append(sentences, prose.Quoted(v.PlainName)+scope(c, conf)+" "+peakCaveat(v)+".")
			}
		}
	}
	return append(sentences, kneeCaveat(c)...)
}

// kneeCaveat returns one sentence for all the peaks at which a search stopped early, because a sweep can have many.
func kneeCaveat(c *rank.Comparison) []string {
	var names []string
	knees, headroom, backoff := 0, 0.0, true
	for _, conf := range c.Configurations {
		for _, v := range conf.Variants {
			p := v.Runs[0].Peak
			if p == nil || p.Shape != result.PeakKnee {
				continue
			}
			if name := prose.Quoted(v.PlainName); !slices.Contains(names, name) {
				names = append(names, name)
			}
			knees++
			headroom = max(headroom, p.Headroom)
			backoff = backoff && p.Limit == result.LimitBackoff
		}
	}
	if knees == 0 {
		return nil
	}
	where, reason := "", "take too long to reach a steady state"
	if knees < len(names)*len(c.Configurations) {
		where = " in some configurations"
	}
	if backoff {
		reason = "mostly wait in backoff"
	}
	return []string{"The peak throughput of " + prose.JoinAnd(names) + " is a lower bound (≥)" + where + ": further clients " + reason +
		", but may add up to " + units.Share(headroom) + "."}
}

func peakCaveat(v *rank.Variant) string {
	p := v.Runs[0].Peak
	if p == nil || v.Exclusion() == rank.Collapsed || v.Runs[0].Verdict.Failed() {
		return ""
	}
	clients := units.Quantity(uint64(p.Clients), "client", "clients")
	condition, _ := peakload.ParseCondition(p.SubjectTo) // nil if it names a metric that this build lacks
	unmeasured := slices.IndexFunc(condition, func(c metric.Comparison) bool {
		_, defined := metric.Mean(c.Metric, v.Runs)
		return !defined && c.Metric.NeedsHistogram()
	})
	switch missed := v.Missed(condition); {
	case p.Shape == result.PeakRising:
		return "has no peak: its throughput still rises at " + clients + ", where the search ends"
	case p.Shape == result.PeakNone && slices.ContainsFunc(condition.Metrics(), func(m metric.Metric) bool { return peakload.TooRare(m, v.Runs[0]) }):
		return "cannot be tested for " + prose.Unbroken(p.SubjectTo) + ": the class has too few commits in the search; it is shown with " + clients
	case p.Shape == result.PeakNone && p.SubjectTo != "":
		return "meets " + prose.Unbroken(p.SubjectTo) + " at no load; it is shown with " + clients
	case p.Shape == result.PeakNone:
		return "is stable at no load; it is shown with " + clients
	case missed != nil:
		value, _ := metric.Mean(missed[0].Metric, v.Runs)
		return "met " + prose.Unbroken(missed[0].String()) + " in the search, but has " + prose.Unbroken(missed[0].Metric.Format(value)) + " on fresh seeds"
	case unmeasured >= 0:
		c := condition[unmeasured]
		return "met " + prose.Unbroken(c.String()) + " in the search, but on fresh seeds it is " + c.Metric.FormatUndefined()
	default:
		return ""
	}
}

// LatencyBoundScope reports whether a ranking by throughput is only one by latency, because the load is light. where is
// "" if that is so in every configuration. Otherwise it names those in which some protocol leads.
func LatencyBoundScope(c *rank.Comparison) (where string, found bool) {
	if !c.By.Default() {
		return "", false
	}
	all := len(c.Configurations) > 0
	var titles []string
	for i := range c.Configurations {
		switch conf := &c.Configurations[i]; {
		case !conf.LatencyBound():
			all = false
		case conf.Standing().Outcome == rank.Decided:
			titles = append(titles, Title(conf))
		}
	}
	switch {
	case all:
		return "", true
	case titles == nil || slices.ContainsFunc(c.Swept, func(name string) bool { return slices.Contains(loads, name) }):
		return "", false
	case len(titles) == 1:
		return " for " + titles[0], true
	default:
		return " in " + strconv.Itoa(len(titles)) + " of " + strconv.Itoa(len(c.Configurations)) + " configurations", true
	}
}

// loads are the settings that determine the concurrency.
var loads = []string{"mpl", "clients"}

// maxPeakSentences is the maximum number of sentences of SweptPeaks.
const maxPeakSentences = 4

// SweptPeaks states the highest throughput of each protocol in a sweep of the load and of other settings, with the load at
// which it occurs. There is a sentence for each combination of the other settings, unless there are too many.
func SweptPeaks(c *rank.Comparison) (sentences []string) {
	load := slices.IndexFunc(c.Swept, func(h string) bool { return slices.Contains(loads, h) })
	if load < 0 || len(c.Swept) == 1 || len(c.Configurations) <= maxPeakSentences || !c.By.Default() {
		return nil
	}
	peaks := c.PeaksAlong(load)
	if len(peaks) > maxPeakSentences {
		return nil
	}
	for _, conf := range peaks {
		var items []string
		for _, v := range conf.Contenders()[:min(len(conf.Variants), prose.MaxListed)] {
			items = append(items, ValueText(&v)+layout.NoBreak+"("+prose.Quoted(v.Name)+prose.Unbroken(", "+c.Swept[load]+" "+v.Runs[0].Setting(c.Swept[load])+")"))
		}
		text := "Peak serializable throughput for " + Title(&conf) + ": " + strings.Join(items, ", ")
		if s := conf.Standing(); len(conf.Variants) > 1 && s.Best() == "" {
			text += "; no single leader"
		}
		sentences = append(sentences, text+".")
	}
	return sentences
}
