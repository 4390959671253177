package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// LatencyBound says where a ranking by throughput reflects only latency, without a full stop, or returns "".
func LatencyBound(c *rank.Comparison, wording message.Renderer) string {
	where, found := latencyBoundScope(c)
	if !found {
		return ""
	}
	return "At this load the ranking" + where + " reflects latency; try " + prose.Unbroken(wording.Render(message.SettingValue("clients", result.PeakLoad)))
}

// latencyBoundScope reports whether a ranking by throughput is only one by latency, because the load is light. where is
// "" if that is so in every configuration. Otherwise it names those in which some protocol leads.
func latencyBoundScope(c *rank.Comparison) (where string, found bool) {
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
