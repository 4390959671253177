package ranktext

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// maxSentences is the maximum number of sentences in a headline. A headline that would need more gives the peak
// throughputs instead, or the number of configurations in which each protocol leads.
const maxSentences = 4

// Headline says which serializable protocols lead, and where. Names are in backquotes.
func Headline(c *rank.Comparison) []string {
	if len(c.Configurations) == 0 {
		return nil // every run was interrupted
	}
	if text := WithoutRanking(c); text != "" {
		return []string{text}
	}
	all := c.Spans()
	if len(all) > maxSentences || len(c.Swept) > 1 && len(c.Configurations) > maxSentences {
		if peaks := Peaks(c); peaks != nil {
			return peaks
		}
		return []string{leadCounts(c)}
	}
	var leads, ties []string
	for i := range all {
		if all[i].Leaders != nil {
			leads = append(leads, outcome(c, &all[i]))
		} else {
			ties = append(ties, outcome(c, &all[i]))
		}
	}
	return append(leads, ties...)
}

// outcome states which protocols lead in a range of consecutive configurations.
func outcome(c *rank.Comparison, t *rank.Span) string {
	last := t.Configurations[len(t.Configurations)-1]
	best := "the " + Superlative(c.By) + " among serializable protocols"
	scope, strong := scope(c, t.Configurations...), last.ByRank(true)
	switch {
	case len(t.Leaders) > 1:
		return "Protocols " + prose.QuotedList(t.Leaders) + " have " + best + scope + ", with no statistically significant difference between them."
	case len(t.Leaders) == 1:
		if len(t.Configurations) == 1 {
			scope += ": " + formatInSentence(c.By, strong[0].Value.Mean)
		}
		return label.Protocol(strong[0].Runs[0], t.Leaders[0]) + " has " + best + scope + "."
	case len(strong) > 0 && !c.By.Default() && !slices.ContainsFunc(t.Configurations, (*rank.Configuration).Testable):
		return "Differences in " + c.By.Metric().Title() + " are not tested" + scope + ": the best value has no confidence interval."
	case len(t.Configurations) == 1 && len(strong) > 0 && !strong[0].Ranked():
		return "Protocols are not ranked" + scope + ": every serializable run has a growing backlog or stopped making progress."
	case len(t.Configurations) == 1 && len(strong) > 0 && !strong[0].Value.Known():
		return "Protocols are not ranked" + scope + ": the fastest run is too short or too variable for a confidence interval."
	default:
		return "No serializable protocol has a statistically significant lead" + scope + "."
	}
}

// leadCounts says in how many configurations each protocol leads.
func leadCounts(c *rank.Comparison) string {
	wins := map[string]int{}
	var names, items []string
	for _, conf := range c.Ascending() {
		name := cmp.Or(prose.QuotedList(conf.Leaders()), "no significant lead")
		if wins[name] == 0 {
			names = append(names, name)
		}
		wins[name]++
	}
	for _, n := range names {
		items = append(items, n+" ("+strconv.Itoa(wins[n])+" of "+strconv.Itoa(len(c.Configurations))+")")
	}
	lead := "Fastest serializable protocol"
	if !c.By.Default() {
		lead = "Serializable protocol with the " + Superlative(c.By)
	}
	return lead + ", by number of configurations: " + strings.Join(items, "; ") + "."
}

// loads are the settings that determine the concurrency.
var loads = []string{"mpl", "clients"}

// peak is a variant at the load with its highest throughput.
type peak struct {
	rank.Variant
	at string
}

// Peaks states the peak throughput of each protocol and the load at which it occurs, for each combination of the
// other settings. It returns nil if no load is swept, or if there are too many combinations.
func Peaks(c *rank.Comparison) []string {
	load := slices.IndexFunc(c.Swept, func(h string) bool { return slices.Contains(loads, h) })
	if load < 0 || !c.By.Default() {
		return nil
	}
	var titles []string
	peaks := map[string][]peak{}
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		title := TitleWithout(conf, c.Swept[load])
		if !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
		for _, v := range conf.ByRank(true) {
			at := slices.IndexFunc(peaks[title], func(p peak) bool { return p.Name == v.Name })
			switch {
			case !v.Ranked():
			case at < 0:
				peaks[title] = append(peaks[title], peak{v, conf.Values[load].Text})
			case v.Value.Mean > peaks[title][at].Value.Mean:
				peaks[title][at] = peak{v, conf.Values[load].Text}
			}
		}
	}
	if len(titles) > maxSentences {
		return nil
	}
	var out []string
	for _, title := range titles {
		all := peaks[title]
		if len(all) == 0 {
			continue
		}
		slices.SortStableFunc(all, func(x, y peak) int { return cmp.Compare(y.Value.Mean, x.Value.Mean) })
		var items []string
		for _, p := range all[:min(len(all), prose.MaxListed)] {
			items = append(items, ValueText(&p.Variant)+layout.NoBreak+"("+prose.Quoted(p.Name)+prose.Unbroken(", "+c.Swept[load]+" "+p.at+")"))
		}
		text := "Peak serializable throughput"
		if title != "" {
			text += " for " + title
		}
		text += ": " + strings.Join(items, ", ")
		if len(all) > 1 && !all[0].Beats(&all[1].Variant) {
			text += "; no significant lead"
		}
		out = append(out, text+".")
	}
	return out
}

// ClassStarvation names the best and the worst protocol for the class that starves most, if they
// differ significantly.
func ClassStarvation(c *rank.Comparison) []string {
	s := c.StarvationRange()
	if s == nil || !c.By.Default() {
		return nil
	}
	describe := func(o rank.VariantOutcome) string {
		return prose.Quoted(o.Variant) + " (" + units.Share(o.Starved.Mean) + ", p99 " + prose.Time(o.P99NS.Mean) + ")"
	}
	text := "Starvation in class " + prose.Quoted(s.Best.Name) + scope(c, s.Configuration) + ": best with " + describe(s.Best) + ", worst with " + describe(s.Worst) + "."
	if s.Tied > 1 {
		text += " The lowest " + strconv.Itoa(s.Tied) + " rates do not differ significantly; p99 latency breaks the tie."
	}
	return []string{text}
}

// WithoutRanking returns the headline if no configuration has two serializable protocols to rank, and
// otherwise "".
func WithoutRanking(c *rank.Comparison) string {
	least, most, subject, text := math.Inf(1), math.Inf(-1), "", ""
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		those := conf.ByRank(true)
		switch {
		case len(those) > 1:
			return ""
		case len(those) == 0 && len(conf.Variants) > 1:
			return "All of these protocols are weaker than serializable."
		case len(those) == 0:
			those = conf.Variants
		case len(conf.Variants) > 1:
			text = "; the other protocols are weaker than serializable"
		}
		subject = label.Protocol(those[0].Runs[0], those[0].Name)
		if !those[0].Undefined {
			least, most = min(least, those[0].Value.Mean), max(most, those[0].Value.Mean)
		}
	}
	if !c.By.Default() {
		values := "undefined"
		if least <= most {
			values = strings.Join(slices.Compact([]string{formatInSentence(c.By, least), formatInSentence(c.By, most)}), " to ")
		}
		return subject + ": " + c.By.Metric().Title() + " is " + values + text + "."
	}
	rates := units.Rate(most) + " txn/s"
	if least < most {
		rates = units.Rate(least) + "–" + rates
	}
	return subject + " has a throughput of " + rates + text + "."
}

// Caveats states the limitations of a ranking by a metric other than throughput.
func Caveats(c *rank.Comparison, wording message.Renderer) []string {
	if c.By.Default() {
		return nil
	}
	var undefined, single, unequal, lossy bool
	for i := range c.Configurations {
		first := c.Configurations[i].Variants[0].Runs[0]
		for _, v := range c.Configurations[i].Variants {
			undefined = undefined || v.Undefined
			single = single || len(v.Runs) == 1 && v.Ranked() && !v.Unsteady() && !v.Value.Known()
			lossy = lossy || slices.ContainsFunc(v.Runs, func(r *result.Result) bool { return 100*(r.GivenUp+r.TurnedAway) > r.Committed })
			unequal = unequal || slices.ContainsFunc(v.Runs, func(r *result.Result) bool {
				return r.WindowNS != first.WindowNS && r.Committed+r.RolledBack+r.GivenUp != first.Committed+first.RolledBack+first.GivenUp
			})
		}
	}
	var all []string
	m := c.By.Metric()
	if undefined {
		all = append(all, "A dash marks a value that is undefined in at least one run.")
	}
	if single {
		seeds := prose.Unbroken(wording.Render(message.SettingValue("seed", "1..5")))
		all = append(all, "Some runs have no confidence interval for "+prose.Quoted(m.String())+"; to test differences, use several seeds ("+seeds+").")
	}
	if lossy && m.Unit == metric.Time {
		all = append(all, wording.Sprintf("Some runs gave up or turned away over 1%% of their requests. Latencies leave these out, which favours such runs%v.",
			message.CommandLineOnly("; see --details")))
	}
	if unequal && m.Total {
		all = append(all, wording.Sprintf("Totals such as %s are not comparable between runs of different lengths; set %v or %v.",
			prose.Quoted(m.String()), message.Setting("requests"), message.Setting("duration")))
	}
	return all
}

// Unavailability states the range of the unavailable time, or returns nil if no fault was injected.
func Unavailability(c *rank.Comparison) []string {
	var times []int64
	for _, r := range c.Results {
		if r.Faulted() {
			times = append(times, r.Availability.UnavailableNS)
		}
	}
	if times == nil {
		return nil
	}
	span := slices.Compact([]string{units.Time(slices.Min(times)), units.Time(slices.Max(times))})
	return []string{"With faults, the unavailable time is " + strings.Join(span, " to ") + "."}
}
