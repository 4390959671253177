package reports

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// mostSentences is how many an answer has at most: more outcomes are counted.
const mostSentences = 4

// rankingSentences says which serializable protocols lead, and where. Names are in backquotes.
func rankingSentences(a *answer) []string {
	if len(a.scenes) == 0 {
		return nil // every run was interrupted
	}
	if text := unrivalled(a); text != "" {
		return []string{text}
	}
	all := a.stretches()
	if len(all) > mostSentences || len(a.heads) > 1 && len(a.scenes) > mostSentences {
		if peaks := peakSentences(a); peaks != nil {
			return peaks
		}
		return []string{leadCounts(a)}
	}
	var leads, ties []string
	for i := range all {
		if all[i].leaders != nil {
			leads = append(leads, outcome(a, &all[i]))
		} else {
			ties = append(ties, outcome(a, &all[i]))
		}
	}
	return append(leads, ties...)
}

// outcome is the sentence on a stretch.
func outcome(a *answer, t *stretch) string {
	last := t.of[len(t.of)-1]
	best := "the " + superlative(a.by) + " among serializable protocols"
	scope, strong := scope(a, t.of...), last.byRank(true)
	switch {
	case len(t.leaders) > 1:
		return "Protocols " + both(t.leaders) + " have " + best + scope + ", with no statistically significant difference between them."
	case len(t.leaders) == 1:
		if len(t.of) == 1 {
			scope += ": " + formatInSentence(a.by, strong[0].value.Mean)
		}
		return protocolLabel(strong[0].runs[0], t.leaders[0]) + " has " + best + scope + "."
	case len(strong) > 0 && !a.by.Default() && !slices.ContainsFunc(t.of, (*scene).testable):
		return "Differences in " + a.by.Metric().Title() + " are not tested" + scope + ": the best value has no confidence interval."
	case len(t.of) == 1 && len(strong) > 0 && !strong[0].ranked():
		return "Protocols are not ranked" + scope + ": every serializable run has a growing backlog or stopped making progress."
	case len(t.of) == 1 && len(strong) > 0 && !strong[0].value.Known():
		return "Protocols are not ranked" + scope + ": the fastest run is too short or too variable for a confidence interval."
	default:
		return "No serializable protocol has a statistically significant lead" + scope + "."
	}
}

// leadCounts says in how many scenes each protocol leads.
func leadCounts(a *answer) string {
	wins := map[string]int{}
	var names, items []string
	for _, s := range a.ascending() {
		name := cmp.Or(both(s.leaders()), "no significant lead")
		if wins[name] == 0 {
			names = append(names, name)
		}
		wins[name]++
	}
	for _, n := range names {
		items = append(items, n+" ("+strconv.Itoa(wins[n])+" of "+strconv.Itoa(len(a.scenes))+")")
	}
	lead := "Fastest serializable protocol"
	if !a.by.Default() {
		lead = "Serializable protocol with the " + superlative(a.by)
	}
	return lead + ", by number of configurations: " + strings.Join(items, "; ") + "."
}

// loads are the settings that say how much is asked of a protocol at a time.
var loads = []string{"mpl", "clients"}

// peak is the load under which a contestant commits most.
type peak struct {
	contestant
	at string
}

// peakSentences says for each combination of the other settings under which load most requests commit.
// It is nil where no load takes several values, or there are too many combinations.
func peakSentences(a *answer) []string {
	load := slices.IndexFunc(a.heads, func(h string) bool { return slices.Contains(loads, h) })
	if load < 0 || !a.by.Default() {
		return nil
	}
	var titles []string
	peaks := map[string][]peak{}
	for i := range a.scenes {
		s := &a.scenes[i]
		title := titleWithout(s, a.heads[load])
		if !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
		for _, c := range s.byRank(true) {
			at := slices.IndexFunc(peaks[title], func(p peak) bool { return p.name == c.name })
			switch {
			case !c.ranked():
			case at < 0:
				peaks[title] = append(peaks[title], peak{c, s.label[load].Text})
			case c.value.Mean > peaks[title][at].value.Mean:
				peaks[title][at] = peak{c, s.label[load].Text}
			}
		}
	}
	if len(titles) > mostSentences {
		return nil
	}
	var out []string
	for _, title := range titles {
		all := peaks[title]
		if len(all) == 0 {
			continue
		}
		slices.SortStableFunc(all, func(x, y peak) int { return cmp.Compare(y.value.Mean, x.value.Mean) })
		var items []string
		for _, p := range all[:min(len(all), maxListed)] {
			items = append(items, valueText(&p.contestant)+layout.NoBreak+"("+quoted(p.name)+unbroken(", "+a.heads[load]+" "+p.at+")"))
		}
		text := "Peak serializable throughput"
		if title != "" {
			text += " for " + title
		}
		text += ": " + strings.Join(items, ", ")
		if len(all) > 1 && !all[0].beats(&all[1].contestant) {
			text += "; no significant lead"
		}
		out = append(out, text+".")
	}
	return out
}

// classStarvation names the best and the worst protocol for the class that starves most, if they
// differ significantly.
func classStarvation(a *answer) []string {
	s := a.starvationRange()
	if s == nil || !a.by.Default() {
		return nil
	}
	describe := func(o variantOutcome) string {
		return quoted(o.variant) + " (" + units.Share(o.Starved.Mean) + ", p99 " + floatTime(o.P99NS.Mean) + ")"
	}
	text := "Starvation in class " + quoted(s.best.Name) + scope(a, s.in) + ": best with " + describe(s.best) + ", worst with " + describe(s.worst) + "."
	if s.tied > 1 {
		text += " The lowest " + strconv.Itoa(s.tied) + " rates do not differ significantly; p99 latency breaks the tie."
	}
	return []string{text}
}

// unrivalled is the headline if no scene has two serializable protocols to rank, and "" otherwise.
func unrivalled(a *answer) string {
	least, most, subject, text := math.Inf(1), math.Inf(-1), "", ""
	for i := range a.scenes {
		s := &a.scenes[i]
		those := s.byRank(true)
		switch {
		case len(those) > 1:
			return ""
		case len(those) == 0 && len(s.contestants) > 1:
			return "All of these protocols are weaker than serializable."
		case len(those) == 0:
			those = s.contestants
		case len(s.contestants) > 1:
			text = "; the other protocols are weaker than serializable"
		}
		subject = protocolLabel(those[0].runs[0], those[0].name)
		if !those[0].undefined {
			least, most = min(least, those[0].value.Mean), max(most, those[0].value.Mean)
		}
	}
	if !a.by.Default() {
		values := "undefined"
		if least <= most {
			values = strings.Join(slices.Compact([]string{formatInSentence(a.by, least), formatInSentence(a.by, most)}), " to ")
		}
		return subject + ": " + a.by.Metric().Title() + " is " + values + text + "."
	}
	rates := units.Rate(most) + " txn/s"
	if least < most {
		rates = units.Rate(least) + "–" + rates
	}
	return subject + " has a throughput of " + rates + text + "."
}

// rankingCaveats say what limits a ranking by another metric than throughput.
func rankingCaveats(a *answer) []string {
	if a.by.Default() {
		return nil
	}
	var undefined, single, unequal, lossy bool
	for i := range a.scenes {
		first := a.scenes[i].contestants[0].runs[0]
		for _, c := range a.scenes[i].contestants {
			undefined = undefined || c.undefined
			single = single || len(c.runs) == 1 && c.ranked() && !c.unsteady() && !c.value.Known()
			lossy = lossy || slices.ContainsFunc(c.runs, func(r *Result) bool { return 100*(r.GivenUp+r.TurnedAway) > r.Committed })
			unequal = unequal || slices.ContainsFunc(c.runs, func(r *Result) bool {
				return r.WindowNS != first.WindowNS && r.Committed+r.RolledBack+r.GivenUp != first.Committed+first.RolledBack+first.GivenUp
			})
		}
	}
	var all []string
	m := a.by.Metric()
	if undefined {
		all = append(all, "A dash marks a value that is undefined in at least one run.")
	}
	if single {
		all = append(all, "One run gives no confidence interval for "+quoted(m.String())+"; to test differences, use several seeds "+unbroken("(--seed 1..5)."))
	}
	if lossy && m.Unit == metric.Time {
		all = append(all, "Some runs gave up or turned away over 1% of their requests. Latencies leave these out, which favours such runs; see --details.")
	}
	if unequal && m.Total {
		all = append(all, "Totals such as "+quoted(m.String())+" are not comparable between runs of different lengths; set --requests or --duration.")
	}
	return all
}

// faultSentences state the range of the unavailable time, or nothing if no fault was injected.
func faultSentences(a *answer) []string {
	var times []int64
	for _, r := range a.results {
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
