// Package caveattext has the only wording of caveats: a mark for a table or a legend, and a sentence.
package caveattext

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/render/prose"
)

// Mark returns a few words for a kind of caveat. Its sentence begins with them.
func Mark(kind caveat.Kind) string { return marks[kind] }

var marks = map[caveat.Kind]string{
	caveat.ClientLimit:     "client limit",
	caveat.Failed:          "failed",
	caveat.Unstable:        "unstable",
	caveat.Collapsed:       "collapse",
	caveat.NotRecovered:    "no recovery",
	caveat.LastingLoss:     "lasting loss",
	caveat.NoFault:         "no fault",
	caveat.PhaseBacklog:    "backlog",
	caveat.PhaseChange:     "other phase",
	caveat.OwnHotSets:      "own hot sets",
	caveat.Errors:          "failed requests",
	caveat.Overloaded:      "overloaded",
	caveat.FreshKeys:       "fresh keys",
	caveat.NoPeak:          "no peak",
	caveat.MissingClass:    "no commits",
	caveat.NeverRan:        "class never ran",
	caveat.GivenUp:         "gave up",
	caveat.RolledBack:      "rollbacks",
	caveat.OtherMix:        "other mix",
	caveat.FewerWrites:     "fewer writes",
	caveat.LongerDeadline:  "other deadline",
	caveat.Weaker:          "weaker",
	caveat.Async:           "async",
	caveat.UnequalSettings: "unequal settings",
	caveat.KeyHints:        "key hints",
	caveat.FreeDecisions:   "free decisions",
	caveat.FewerLatches:    "fewer latches",
	caveat.TradeOff:        "trade-off",
	caveat.OneSeed:         "one seed",
	caveat.HiddenGroup:     "hidden by the total",
	caveat.TooShort:        "too short",
	caveat.Unsteady:        "not in steady state",
	caveat.ShortWindow:     "short window",
	caveat.LowerBound:      "lower bound",
	caveat.MissedCondition: "condition missed",
	caveat.Undefined:       "undefined",
	caveat.UnequalLength:   "other length",
}

// Sentence describes the first of some caveats of one kind, followed by the advice, and names the other sides. Names are in
// backquotes.
func Sentence(same caveat.List, wording message.Renderer, advice string) string {
	c := printable(same[0])
	return prose.Capitalized(Mark(c.Kind)) + ": " + describe(c, wording) + input.Printable(advice) + "." + others(same)
}

// Scope names the sides of some caveats, as in "occ (class long)".
func Scope(caveats caveat.List) []string {
	names := sides(caveats)
	for i, name := range names {
		names[i] += groupOf(caveats, name, "")
	}
	return names
}

// printable escapes the names in a caveat, which may come from a file.
func printable(c caveat.Caveat) caveat.Caveat {
	for _, text := range []*string{&c.Side, &c.Rival, &c.Scope, &c.Group, &c.Metric, &c.Detail, &c.Evidence.Text, &c.Evidence.Args.Detail} {
		*text = input.Printable(*text)
	}
	return c
}

func sides(caveats caveat.List) (names []string) {
	for _, c := range caveats {
		if name := input.Printable(c.Side); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// groupOf returns a text such as " (class long)" for the first caveat of a side, or "" if its group is the implied one.
func groupOf(caveats caveat.List, side, implied string) string {
	c := caveats[slices.IndexFunc(caveats, func(c caveat.Caveat) bool { return input.Printable(c.Side) == side })]
	if c.Group == implied {
		return ""
	}
	return enclosed(" (", group(printable(c)), ")")
}

// others says where else a kind of caveat applies than in the first case.
func others(same caveat.List) string {
	var items []string
	names := slices.DeleteFunc(sides(same)[1:], func(name string) bool { return name == same[0].Rival && same[0].OtherWork() })
	if len(names) > prose.MaxListed {
		items = append(items, strconv.Itoa(len(names))+" others")
	} else {
		for _, name := range names {
			items = append(items, prose.Quoted(name)+groupOf(same, name, same[0].Group))
		}
	}
	if scopes := same.ScopeCount(); scopes > 1 {
		items = append(items, prose.Counted(strconv.Itoa(scopes-1), "more configuration"))
	}
	if items == nil {
		return ""
	}
	return " Also affected: " + strings.Join(items, ", ") + "."
}
