package ranktext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

var starvationCauses = map[string]string{
	result.CauseBlocking: " by waiting", result.CauseRestarts: " by restarts", result.CauseOther: " by queueing",
}

// WorstStarvation says who starves most, and why. It returns "" if no request starved.
func WorstStarvation(c *rank.Comparison) string {
	v, conf := c.WorstStarvation()
	if conf == nil {
		return ""
	}
	text := "Worst starvation" + scope(c, conf) + ": " + v.Variant.PlainName
	if len(v.Run.Classes) > 1 {
		text += ", class " + v.Class
	}
	return text + ", " + ShareAndCause(v) + severity(v) + unbounded(v)
}

// ShareAndCause returns a text such as "12% by restarts". A seed that is too short makes the share a lower bound.
func ShareAndCause(v rank.Victim) string {
	text := units.Share(v.Share) + starvationCauses[v.Cause]
	if runset.StarvedUndefined(v.Class, v.Variant.Runs...) {
		if strings.HasPrefix(text, "<") { // A tiny share is written as an upper bound.
			return "some" + starvationCauses[v.Cause]
		}
		return "at least " + text
	}
	return text
}

// severity says how badly a victim's requests fare, as in " (slowest 2.3 s)", or returns "" if that is unknown.
func severity(v rank.Victim) string {
	switch k := v.Run.Class(v.Class); {
	case k.Starvation == nil || k.Starvation.Threshold == nil:
		return " (more than " + runtext.AttemptLimit(v.Run) + ", or unfinished)"
	case runset.StarvedOverThreshold(k) == 0:
		return " " + prose.Unbroken("(given up)")
	case v.SlowestNS == 0:
		return ""
	case v.Run.StarvationRule() == result.RuleLate:
		return " " + prose.Unbroken("(over "+units.Time(k.Starvation.Threshold.AfterNS)+",") + " " + prose.Unbroken("slowest "+units.Time(v.SlowestNS)+")")
	default:
		return " " + prose.Unbroken("(slowest "+units.Time(v.SlowestNS)+")")
	}
}

// unbounded says what makes a victim worse than its share suggests, or returns "".
func unbounded(v rank.Victim) string {
	switch {
	case !v.Unbounded:
		return ""
	case v.Variant.Exclusion() == rank.Collapsed:
		return "; " + ExclusionText(v.Variant)
	default:
		return "; a request is unfinished after " + units.Time(v.Run.OldestNS)
	}
}

// StarvedClasses says which classes starve under each variant, and why, in the configuration with the worst starvation.
// A row has the name of a variant and its victims, and the worst row is first. There are no rows unless the workload has
// several classes. The victims for which omit is true are left out.
func StarvedClasses(c *rank.Comparison, omit func(rank.Victim) bool) (title string, rows [][2]string) {
	worst, conf := c.WorstStarvation()
	if c.Faulted() {
		worst, conf = c.WorstStarvationWithFaults()
	}
	if conf == nil || len(worst.Run.Classes) == 1 {
		return "", nil
	}
	var variants []*rank.Variant
	victims := map[*rank.Variant][]rank.Victim{}
	for _, v := range slices.DeleteFunc(conf.Victims(), omit) {
		if victims[v.Variant] == nil {
			variants = append(variants, v.Variant)
		}
		victims[v.Variant] = append(victims[v.Variant], v)
	}
	for _, v := range variants {
		rows = append(rows, [2]string{v.PlainName, victimList(victims[v])})
	}
	return "Starved classes" + scope(c, conf) + ", worst first:", rows
}

// WhoStarves is StarvedClasses as running text. It returns nil if that has no rows.
func WhoStarves(c *rank.Comparison) []string {
	title, rows := StarvedClasses(c, func(rank.Victim) bool { return false })
	if rows == nil {
		return nil
	}
	var items []string
	for _, row := range rows {
		items = append(items, "under "+row[0]+", "+row[1])
	}
	return []string{title + " " + strings.Join(items, "; ") + "."}
}

// victimList describes the worst classes of one variant.
func victimList(all []rank.Victim) string {
	const most = 2
	var items []string
	for _, v := range all[:min(len(all), most)] {
		items = append(items, prose.Unbroken(v.Class+" "+ShareAndCause(v)))
	}
	if all[0].SlowestNS > 0 {
		items[0] += severity(all[0])
	}
	if len(all) > most {
		items = append(items, prose.Unbroken(strconv.Itoa(len(all)-most)+" more"))
	}
	return strings.Join(items, ", ") + unbounded(all[0])
}
