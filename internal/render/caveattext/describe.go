package caveattext

import (
	"cmp"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/metric"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
)

// describe returns the clause that follows the mark of a caveat.
func describe(c caveat.Caveat, wording message.Renderer) string {
	side, rival, m := prose.Quoted(c.Side)+enclosed(" (", c.Scope, ")"), prose.Quoted(c.Rival), metricOf(c)
	clients := units.Plural(c.Clients, "client")
	if c.Affected > 0 {
		side = onSeeds(c.Affected, c.Seeds) + side
	}
	switch c.Kind {
	case caveat.ClientLimit:
		text := "under " + side + ", arrivals" + enclosed(" in ", group(c), "") + " wait for a free client (" + units.Share(c.Value) +
			" of latency), so the result reflects the " + clients + " as well as the protocol"
		if c.Detail == caveat.Contended {
			text += "; because of conflicts, more clients may not help"
		}
		return text
	case caveat.PhaseBacklog:
		return "under " + side + ", " + phaseBacklog(c)
	case caveat.PhaseChange:
		return "the recovery of " + side + " is judged against the time before the first fault, so a change of phase may explain the loss"
	case caveat.OwnHotSets:
		return "each client of " + side + " moved its own hot set, so the clients drifted apart and conflicted too rarely"
	case caveat.Failed:
		return "a run of " + side + " has the verdict " + c.Detail
	case caveat.Unstable:
		if why := c.Evidence.Args.Detail; why != "" {
			return side + " does not sustain the load; " + why
		}
		return side + " does not sustain the load (" + cmp.Or(c.Detail, "its backlog keeps growing") + ")"
	case caveat.NoFault:
		return "under " + side + ", " + c.Evidence.Text
	case caveat.Errors:
		return "under " + side + ", errors ended " + units.Share(c.Value) + " of " + cmp.Or(group(c), "the requests") +
			", which the abort rate and latencies leave out" + enclosed("; first error: ", c.Evidence.Args.Detail, "")
	case caveat.Overloaded:
		text := side + enclosed(", ", group(c), "") + ", " + units.Share(c.Value) + " late"
		if c.ThresholdNS > 0 {
			text += " " + prose.Unbroken("(over "+units.Time(c.ThresholdNS)+")")
		}
		return text
	case caveat.FreshKeys:
		return wording.Sprintf("%s aborts %s of its attempts, and their retries escape the contended keys (%v), which favours aborting over waiting",
			side, units.Share(c.Value), message.Setting("fresh-keys"))
	case caveat.Collapsed, caveat.NotRecovered, caveat.LastingLoss:
		return unrecovered(c, side)
	case caveat.NoPeak:
		return side + " " + whyNoPeak(c) + "; it is shown with " + clients
	case caveat.MissingClass, caveat.GivenUp, caveat.RolledBack, caveat.OtherMix:
		return side + " " + work(c, wording) + enclosed("; main abort reason: ", c.Detail, "")
	case caveat.NeverRan:
		text := side + " had no request of " + group(c)
		if c.Value < 1 {
			text += " on " + units.Share(c.Value) + " of its seeds"
		}
		return text
	case caveat.FewerWrites:
		return side + " logs less, and a transaction" + enclosed(" of ", group(c), "") + " has " + units.Digits(c.Value) + " operations, against " +
			units.Digits(c.RivalValue) + " for " + rival
	case caveat.LongerDeadline:
		return units.Share(c.Value) + " of the commits of " + side + enclosed(" in ", group(c), "") + " would miss the deadline of " + rival
	case caveat.Weaker:
		return side + " guarantees less isolation (" + c.Detail + ") than " + rival
	case caveat.Async:
		return side + " can lose commits with a region, unlike " + rival
	case caveat.UnequalSettings:
		return side + " chose its own " + prose.JoinAnd(strings.Split(c.Detail, ",")) + ", which may explain its lead over " + rival
	case caveat.KeyHints:
		return side + " has a policy that knows keys in advance and takes no time, which may explain its lead over " + rival
	case caveat.FreeDecisions:
		return side + " leads " + rival + ", but is charged no time for the decisions of its policy " + c.Detail
	case caveat.FewerLatches:
		return side + " takes no latch for " + prose.JoinAnd(strings.Split(c.Detail, ",")) + ", which may explain its lead over " + rival
	case caveat.OneSeed:
		seeds := message.Either(message.SettingValue("seed", "1..5"), message.Sprintf("several seeds")) // Watch takes only one
		if c.Backlog != nil {
			return wording.Sprintf("the recovery of %s depends on chance; use %v", side, seeds)
		}
		return wording.Sprintf("the outages of %s can double by chance, so do not compare them; use %v", side, seeds)
	case caveat.HiddenGroup, caveat.TradeOff:
		return "the " + m.Label + enclosed(" of ", group(c), "") + " is " + m.Format(c.Value) + " under " + side + ", but " + m.Format(c.RivalValue) + " under " + rival
	case caveat.TooShort:
		return "the runs of " + side + " cannot show whether it is stable"
	case caveat.Unsteady:
		return "the values of " + side + " depend on the length of the run" + enclosed("; ", c.Evidence.Args.Detail, "")
	case caveat.ShortWindow:
		return "the runs of " + side + " are so brief that their bias may exceed the confidence interval"
	case caveat.LowerBound:
		if c.Value == 0 {
			return "the throughput of " + side + " still rises at " + clients + ", where the search ends"
		}
		return "further clients of " + side + " " + whyKnee(c) + ", but may add up to " + units.Share(c.Value) + " to its peak"
	case caveat.MissedCondition:
		return side + " met " + prose.Unbroken(c.Detail) + " in the search, but has " + m.Format(c.Value) + " on fresh seeds"
	case caveat.Undefined:
		if c.Ending.Verdict == result.NoBaseline {
			return "the time to recover of " + side + " needs a longer baseline; start the first fault later"
		}
		return "in a run of " + side + ", " + prose.Quoted(c.Metric) + " is " + m.FormatUndefined()
	case caveat.UnequalLength:
		return wording.Sprintf("%s is a total, over %s requests of %s but %s of %s; set %v or %v", prose.Quoted(c.Metric),
			units.Count(uint64(c.Value)), side, units.Count(uint64(c.RivalValue)), rival, message.Setting("requests"), message.Setting("duration"))
	default:
		panic("caveattext: no wording for the kind " + c.Kind)
	}
}

// work says what a side left undone.
func work(c caveat.Caveat, wording message.Renderer) string {
	share, requests := units.Share(c.Value), cmp.Or(group(c), "its requests")
	text := map[caveat.Kind]string{
		caveat.MissingClass: "committed no request" + enclosed(" of ", group(c), ""),
		caveat.GivenUp:      "abandoned " + share + " of " + requests,
		caveat.RolledBack:   "rolled back or failed " + share + " of " + requests,
		caveat.OtherMix:     "has " + share + " of its commits in " + requests,
	}[c.Kind]
	if c.Rejected == 1 {
		text = wording.Sprintf("rejected %s of %s at %v", share, requests, message.Setting("max-open"))
	} else if c.Rejected > 0 {
		text = wording.Sprintf("rejected (%v) or %s", message.Setting("max-open"), text)
	}
	switch {
	case c.Rival == "" && c.Kind == caveat.GivenUp:
		return text + ", which latencies leave out"
	case c.Rival == "":
		return text
	case c.Kind == caveat.MissingClass:
		return text + ", unlike " + prose.Quoted(c.Rival)
	default:
		return text + ", against " + units.Share(c.RivalValue) + " for " + prose.Quoted(c.Rival)
	}
}

func whyNoPeak(c caveat.Caveat) string {
	switch {
	case c.Group != "":
		return "cannot be tested for " + prose.Unbroken(c.Detail) + ", because the class has too few commits in the search"
	case c.Detail != "":
		return "meets " + prose.Unbroken(c.Detail) + " at no load"
	default:
		return "is stable at no load"
	}
}

func whyKnee(c caveat.Caveat) string {
	if result.PeakLimit(c.Detail) == result.LimitBackoff {
		return "mostly wait in backoff"
	}
	return "take too long to reach a steady state"
}

func phaseBacklog(c caveat.Caveat) string {
	text := units.Count(uint64(c.Value)) + " requests pile up in " + group(c)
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

// metricOf looks up the metric of a caveat, which may have been stored by a program with other metrics.
func metricOf(c caveat.Caveat) metric.Metric {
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
