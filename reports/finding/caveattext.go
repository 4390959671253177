package finding

import (
	"cmp"
	"math"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// This file has the longer wordings of the table's caveats, and the parts that they share.

// Describe words a caveat, as the clause that follows its mark. Names are in backquotes. REQUIRES: HasCaveats(c.Kind).
func (c Caveat) Describe(wording message.Renderer) string {
	return rowOf(c.Kind).caveat(newStatement(c, wording))
}

// A statement is a caveat with its names as a sentence has them.
type statement struct {
	Caveat
	message.Renderer
	side, rival, group string
	leadIn             string // such as "under 2pl", for a sentence whose subject is not the side
}

func newStatement(c Caveat, wording message.Renderer) statement {
	side, seeds := quoted(c.Side)+enclosed(" (", c.Scope, ")"), ""
	if c.Affected > 0 {
		seeds = onSeeds(c.Affected, c.Seeds)
	}
	return statement{c, wording, seeds + side, enclosed("`", c.Rival, "`"), c.GroupName(), seeds + "under " + side}
}

func (c statement) clients() string { return units.Plural(c.Clients, "client") }

func clientLimit(c statement) string {
	text := c.leadIn + ", arrivals" + enclosed(" in ", c.group, "") + " wait for a free client (" + units.Share(c.Value) +
		" of latency), so the result reflects the " + c.clients() + " as well as the protocol"
	if c.Detail == Contended {
		text += "; because of conflicts, more clients may not help"
	}
	return text
}

func unstable(c statement) string {
	if why := c.Evidence.Args.Detail; why != "" {
		return c.side + " does not sustain the load; " + why
	}
	return c.side + " does not sustain the load (" + cmp.Or(c.Detail, "its backlog keeps growing") + ")"
}

func shutOut(c statement) string {
	why := map[string]string{
		result.CauseBlocking: ": their requests keep waiting for locks", result.CauseRestarts: ": their requests keep aborting",
		result.CauseOther: ": their requests wait in a queue while newer ones go first",
	}[c.Detail]
	who := units.Count(uint64(math.Round(c.Value))) + " of its " + c.clients()
	if c.group != "" {
		return c.side + " does not serve " + who + " in " + c.group + why + ". Latency and the starved share count each of these requests at most once"
	}
	return c.side + " never serves " + who + why + ". Latency leaves these requests out, and the starved share counts each only once"
}

// advantages says what a protocol gains by choosing a setting itself.
var advantages = map[string]string{
	"logic":       "runs transactions on the nodes, without a round trip per operation",
	"commit":      "uses another commit protocol",
	"log-writes":  "keeps working while its log is written to disk",
	"leader-sync": "replicates its log while writing it to disk",
	"write-path":  "sends its writes with the commit request",
	"pipeline":    "sends operations without waiting for earlier ones",
	"fsync":       "waits for no disk",
	"shards":      "has a single shard",
	"replicas":    "keeps fewer replicas of its data",

	"full-replication": "commits without waiting for another region",
}

func unequalSettings(c statement) string {
	var all []string
	for setting := range strings.SplitSeq(c.Detail, ",") {
		all = append(all, cmp.Or(advantages[setting], "chose its own "+setting))
	}
	return "unlike " + c.rival + ", " + c.side + " " + joinAnd(all) + ". That may explain its lead"
}

func overloaded(c statement) string {
	if c.Ending.Verdict != "" {
		return unrecovered(c) + "; lower the load"
	}
	text := c.side + enclosed(", ", c.group, "") + ", " + units.Share(c.Value) + " late"
	if c.Metric == metric.LateOverall {
		text += " overall"
	}
	if c.ThresholdNS > 0 {
		text += " " + unbroken("(over "+units.Time(c.ThresholdNS)+")")
	}
	return text
}

func neverRan(c statement) string {
	text := c.side + " had no request of " + c.group
	if c.Value < 1 {
		text += " on " + units.Share(c.Value) + " of its seeds"
	}
	return text
}

func oneSeed(c statement) string {
	seeds := message.Either(message.SettingValue("seed", "1..5"), message.Sprintf("several seeds")) // Watch takes only one
	return c.Sprintf("the recovery of %s depends on chance; use %v", c.side, seeds)
}

func worseGroup(c statement) string {
	m := c.metric()
	return "the " + m.Label + enclosed(" of ", c.group, "") + " is " + m.Format(c.Value) + " under " + c.side + ", but " + m.Format(c.RivalValue) + " under " + c.rival
}

// sideThat says what a side left undone, and why.
func (c statement) sideThat(did string) string {
	return c.side + " " + did + enclosed("; main abort reason: ", c.Detail, "")
}

func (c statement) shareOfRequests() string {
	return units.Share(c.Value) + " of " + cmp.Or(c.group, "its requests")
}

func (c statement) againstRival() string {
	return enclosed(", against "+units.Share(c.RivalValue)+" for ", c.rival, "")
}

func missingClass(c statement) string {
	return c.sideThat("committed no request" + enclosed(" of ", c.group, "") + enclosed(", unlike ", c.rival, ""))
}

func givenUp(c statement) string {
	text := "abandoned " + c.shareOfRequests()
	if c.Rejected == 1 {
		text = c.Sprintf("rejected %s at %v", c.shareOfRequests(), message.Setting("max-open"))
	} else if c.Rejected > 0 {
		text = c.Sprintf("rejected (%v) or %s", message.Setting("max-open"), text)
	}
	return c.sideThat(text + cmp.Or(c.againstRival(), ", which latencies leave out"))
}

func noPeak(c statement) string {
	why := "is stable at no load"
	if c.Group != "" {
		why = "cannot be tested for " + unbroken(c.Detail) + ", because the class has too few commits in the search"
	} else if c.Detail != "" {
		why = "meets " + unbroken(c.Detail) + " at no load"
	}
	return c.side + " " + why + "; it is shown with " + c.clients()
}

func lowerBound(c statement) string {
	if c.Value == 0 {
		return "the throughput of " + c.side + " still rises at " + c.clients() + ", where the search ends"
	}
	why := "take too long to reach a steady state"
	if result.PeakLimit(c.Detail) == result.LimitBackoff {
		why = "mostly wait in backoff"
	}
	return "further clients of " + c.side + " " + why + ", but may add up to " + units.Share(c.Value) + " to its peak"
}

func phaseBacklog(c statement) string {
	text := c.leadIn + ", " + units.Count(uint64(c.Value)) + " requests pile up in " + c.group
	switch {
	case c.Drained:
		return text + ", and take another " + units.Time(c.LastsNS) + " to drain"
	case c.LastsNS > 0:
		return text + ", and have not drained when the run ends " + units.Time(c.LastsNS) + " later"
	default:
		return text + ", with which the run ends"
	}
}

// GroupName returns a text such as "class long", "zone tokyo" or "phase sale", or "" for all requests.
func (c Caveat) GroupName() string {
	if phase, ok := strings.CutPrefix(c.Group, metric.PhasePrefix); ok {
		return "phase " + phase
	}
	if zone, ok := strings.CutPrefix(c.Group, metric.ZonePrefix); ok {
		return "zone " + zone
	}
	return enclosed("class ", c.Group, "")
}

// metric looks up the metric of a caveat, which may have been stored by a program with other metrics.
func (c statement) metric() metric.Metric {
	if m, err := result.KnownMetrics().ParseStored(c.Metric); err == nil {
		return m
	}
	return metric.Named(c.Metric)
}

// enclosed returns text between before and after, or "" if it is empty.
func enclosed(before, text, after string) string {
	if text == "" {
		return ""
	}
	return before + text + after
}

func quoted(name string) string { return "`" + name + "`" }

// unbroken keeps text on one line.
func unbroken(text string) string { return strings.ReplaceAll(text, " ", layout.NoBreak) }

// joinAnd joins items as in "a, b and c". REQUIRES: there is one.
func joinAnd(items []string) string {
	last := len(items) - 1
	return enclosed("", strings.Join(items[:last], ", "), " and ") + items[last]
}
