package caveattext

import (
	"cmp"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// A row has all that the outputs know about one kind of caveat. Its remedy depends on the runs, so the detector supplies
// that as the caveat's Advice. Package gate decides whether it is critical.
type row struct {
	kind caveat.Kind
	mark string                 // a few words for a table or a legend, with which the sentence begins
	text func(statement) string // the clause that follows the mark

	supersedes []caveat.Kind // the caveats of the same side that are mere consequences
	restates   []note.Kind   // the notes of single runs that add nothing to it
	overrules  []note.Kind   // the notes that it judges over all seeds, so that they are details even if it is absent
	yieldsTo   note.Kind     // a note that says more than the caveat
}

// table is in the order in which the caveats are shown.
var table = []row{
	{kind: caveat.ClientLimit, mark: "client limit", text: clientLimit, overrules: []note.Kind{note.ClientsSaturated}},
	{kind: caveat.Failed, mark: "failed", text: func(c statement) string {
		return "a run of " + c.side + " has the verdict " + c.Detail
	}},
	{kind: caveat.ShutOut, mark: "shut out", text: shutOut, supersedes: []caveat.Kind{caveat.Unstable, caveat.Unsteady, caveat.TooShort}},
	{kind: caveat.Unstable, mark: "unstable", text: unstable},
	{kind: caveat.Collapsed, mark: "collapse", text: unrecovered},
	{kind: caveat.NotRecovered, mark: "no recovery", text: unrecovered},
	{kind: caveat.LastingLoss, mark: "lasting loss", text: unrecovered},
	{kind: caveat.PhaseChange, mark: "other phase", text: func(c statement) string {
		return "the recovery of " + c.side + " is judged against the time before the first fault, so a change of phase may explain the loss"
	}},
	{kind: caveat.PhaseBacklog, mark: "backlog", text: phaseBacklog},
	{kind: caveat.OwnHotSets, mark: "own hot sets", text: func(c statement) string {
		return "each client of " + c.side + " moved its own hot set, so the clients drifted apart and conflicted too rarely; this version moves one hot set for all"
	}},
	{
		kind: caveat.NoFault, mark: "no fault", restates: []note.Kind{note.FaultNotStarted, note.FaultWithoutEffect},
		text: func(c statement) string { return c.leadIn + ", " + c.Evidence.Text },
	},
	{kind: caveat.NoPeak, mark: "no peak", text: noPeak},
	{
		kind: caveat.MissingClass, mark: "no commits", text: work,
		supersedes: []caveat.Kind{caveat.ShutOut, caveat.Unstable, caveat.Unsteady, caveat.TooShort, caveat.HiddenGroup},
	},
	{kind: caveat.NeverRan, mark: "class never ran", text: neverRan},
	{kind: caveat.Errors, mark: "failed requests", restates: []note.Kind{note.ScriptFailures}, text: func(c statement) string {
		return c.leadIn + ", errors ended " + units.Share(c.Value) + " of " + cmp.Or(c.group, "the requests") +
			", which the abort rate and latencies leave out" + enclosed("; first error: ", c.Evidence.Args.Detail, "")
	}},
	{kind: caveat.GivenUp, mark: "gave up", text: work, supersedes: []caveat.Kind{caveat.HiddenGroup}, restates: []note.Kind{note.ArrivalsRejected}},
	{kind: caveat.Overloaded, mark: "overloaded", text: overloaded},
	{kind: caveat.RolledBack, mark: "rollbacks", text: work},
	{kind: caveat.OtherMix, mark: "other mix", text: work, supersedes: []caveat.Kind{caveat.HiddenGroup}},
	{kind: caveat.FewerWrites, mark: "fewer writes", text: func(c statement) string {
		return c.side + " logs less, and a transaction" + enclosed(" of ", c.group, "") + " has " + units.Digits(c.Value) + " operations, against " +
			units.Digits(c.RivalValue) + " for " + c.rival
	}},
	{kind: caveat.LongerDeadline, mark: "other deadline", text: func(c statement) string {
		return units.Share(c.Value) + " of the commits of " + c.side + enclosed(" in ", c.group, "") + " would miss the deadline of " + c.rival
	}},
	{kind: caveat.Weaker, mark: "weaker", text: func(c statement) string {
		return c.side + " guarantees less isolation (" + c.Detail + ") than " + c.rival
	}},
	{kind: caveat.Async, mark: "async", yieldsTo: note.RegionLoss, text: func(c statement) string {
		return c.side + " can lose commits with a region, unlike " + c.rival
	}},
	{kind: caveat.Unlogged, mark: "no log", text: func(c statement) string {
		return c.side + " loses commits if most replicas of a shard crash, unlike " + c.rival
	}},
	{kind: caveat.UnequalSettings, mark: "unequal settings", text: unequalSettings},
	{kind: caveat.FewerLatches, mark: "fewer latches", text: func(c statement) string {
		return c.side + " takes no latch for " + prose.JoinAnd(strings.Split(c.Detail, ",")) + ", which may explain its lead over " + c.rival
	}},
	{kind: caveat.KeyHints, mark: "key hints", restates: []note.Kind{note.KeyHints}, text: func(c statement) string {
		return c.side + " has a policy that knows keys in advance and takes no time, which may explain its lead over " + c.rival
	}},
	{kind: caveat.FreeDecisions, mark: "free decisions", restates: []note.Kind{note.FreeDecisions}, text: func(c statement) string {
		return c.side + " leads " + c.rival + ", but is charged no time for the decisions of its policy " + c.Detail
	}},
	{kind: caveat.FreshKeys, mark: "fresh keys", text: func(c statement) string {
		return c.Sprintf("%s aborts %s of its attempts, and their retries escape the contended keys (%v), which favours aborting over waiting",
			c.side, units.Share(c.Value), message.Setting("fresh-keys"))
	}},
	{kind: caveat.HiddenGroup, mark: "hidden by the total", text: worseGroup},
	{kind: caveat.TradeOff, mark: "trade-off", text: worseGroup},
	{kind: caveat.OneSeed, mark: "one seed", text: oneSeed},
	{kind: caveat.TooShort, mark: "too short", text: func(c statement) string {
		return "the runs of " + c.side + " cannot show whether it is stable"
	}},
	{kind: caveat.Unsteady, mark: "not in steady state", overrules: steady.NoteKinds, text: func(c statement) string {
		return "the values of " + c.side + " depend on the length of the run" + enclosed("; ", c.Evidence.Args.Detail, "")
	}},
	{kind: caveat.ShortWindow, mark: "short window", text: func(c statement) string {
		return "the runs of " + c.side + " are so brief that their bias may exceed the confidence interval"
	}},
	{kind: caveat.LowerBound, mark: "lower bound", text: lowerBound},
	{kind: caveat.MissedCondition, mark: "condition missed", text: func(c statement) string {
		return c.side + " met " + prose.Unbroken(c.Detail) + " in the search, but has " + c.metric().Format(c.Value) + " on fresh seeds"
	}},
	{kind: caveat.Undefined, mark: "undefined", text: func(c statement) string {
		if c.Ending.Verdict == result.NoBaseline {
			return "the time to recover of " + c.side + " needs a longer baseline; start the first fault later"
		}
		return "in a run of " + c.side + ", " + prose.Quoted(c.Metric) + " is " + c.metric().FormatUndefined()
	}},
	{kind: caveat.UnequalLength, mark: "other length", text: func(c statement) string {
		return c.Sprintf("%s is a total, over %s requests of %s but %s of %s; set %v or %v", prose.Quoted(c.Metric),
			units.Count(uint64(c.Value)), c.side, units.Count(uint64(c.RivalValue)), c.rival, message.Setting("requests"), message.Setting("duration"))
	}},
}
