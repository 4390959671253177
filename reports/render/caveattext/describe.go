package caveattext

import (
	"cmp"
	"math"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// A statement is a caveat with its names as a sentence has them.
type statement struct {
	caveat.Caveat
	message.Renderer
	side, rival, group string
	leadIn             string // such as "under 2pl", for a sentence whose subject is not the side
}

func newStatement(c caveat.Caveat, wording message.Renderer) statement {
	side, seeds := prose.Quoted(c.Side)+enclosed(" (", c.Scope, ")"), ""
	if c.Affected > 0 {
		seeds = onSeeds(c.Affected, c.Seeds)
	}
	return statement{c, wording, seeds + side, prose.Quoted(c.Rival), group(c), seeds + "under " + side}
}

func (c statement) clients() string { return units.Plural(c.Clients, "client") }

func clientLimit(c statement) string {
	text := c.leadIn + ", arrivals" + enclosed(" in ", c.group, "") + " wait for a free client (" + units.Share(c.Value) +
		" of latency), so the result reflects the " + c.clients() + " as well as the protocol"
	if c.Detail == caveat.Contended {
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
	return "unlike " + c.rival + ", " + c.side + " " + prose.JoinAnd(all) + ". That may explain its lead"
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
		text += " " + prose.Unbroken("(over "+units.Time(c.ThresholdNS)+")")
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
	if c.Backlog != nil {
		return c.Sprintf("the recovery of %s depends on chance; use %v", c.side, seeds)
	}
	return c.Sprintf("the outages of %s can double by chance, so do not compare them; use %v", c.side, seeds)
}

func worseGroup(c statement) string {
	m := c.metric()
	return "the " + m.Label + enclosed(" of ", c.group, "") + " is " + m.Format(c.Value) + " under " + c.side + ", but " + m.Format(c.RivalValue) + " under " + c.rival
}

// work says what a side left undone.
func work(c statement) string {
	share, requests := units.Share(c.Value), cmp.Or(c.group, "its requests")
	text := map[caveat.Kind]string{
		caveat.MissingClass: "committed no request" + enclosed(" of ", c.group, ""),
		caveat.GivenUp:      "abandoned " + share + " of " + requests,
		caveat.RolledBack:   "rolled back or failed " + share + " of " + requests,
		caveat.OtherMix:     "has " + share + " of its commits in " + requests,
	}[c.Kind]
	if c.Rejected == 1 {
		text = c.Sprintf("rejected %s of %s at %v", share, requests, message.Setting("max-open"))
	} else if c.Rejected > 0 {
		text = c.Sprintf("rejected (%v) or %s", message.Setting("max-open"), text)
	}
	switch {
	case c.Rival == "" && c.Kind == caveat.GivenUp:
		text += ", which latencies leave out"
	case c.Rival == "":
	case c.Kind == caveat.MissingClass:
		text += ", unlike " + c.rival
	default:
		text += ", against " + units.Share(c.RivalValue) + " for " + c.rival
	}
	return c.side + " " + text + enclosed("; main abort reason: ", c.Detail, "")
}

func noPeak(c statement) string {
	why := "is stable at no load"
	if c.Group != "" {
		why = "cannot be tested for " + prose.Unbroken(c.Detail) + ", because the class has too few commits in the search"
	} else if c.Detail != "" {
		why = "meets " + prose.Unbroken(c.Detail) + " at no load"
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

// group returns a text such as "class long", "zone tokyo" or "phase sale", or "" for all requests.
func group(c caveat.Caveat) string {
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
