package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// This file has the sentences of a document, apart from its findings.

// conclusionOf returns the sentence that answers a comparison, followed by any that its faults need.
func conclusionOf(c *rank.Comparison) []string {
	outages := ranktext.Unavailability(c)
	if c.JudgedByFaults() {
		if all := slices.Concat(ranktext.Recoveries(c.OnlyFaulted()), outages, changingLead(c.OnlyFaulted())); all != nil {
			return all
		}
	}
	if c.By.Metric().Faults {
		outages = nil
	}
	tieBreakers := []rank.By{rank.ByStarved, rank.ByP99}
	if c.Results[0].HasClasses() { // The p99 latency favours a protocol that starves a rare class.
		tieBreakers = []rank.By{rank.ByStarved}
	}
	return append(ranktext.Headline(c.Applicable().Conclusion(), tieBreakers...), outages...)
}

// changingLead returns the conclusion if the lead changes hands, and otherwise nil.
func changingLead(c *rank.Comparison) []string {
	if conclusion := c.Conclusion(); len(conclusion.SoleLeads()) > 1 {
		return ranktext.Headline(conclusion)
	}
	return nil
}

// firstOf returns the first sentence, or "" if there is none.
func firstOf(sentences []string) string {
	if len(sentences) == 0 {
		return ""
	}
	return sentences[0]
}

// caveats returns those that only a page's marks need: of rows at different values, and of the leaders in other metrics.
func (s *sheet) caveats() (all finding.Caveats) {
	if s.atOptima() {
		all = slices.DeleteFunc(ranktext.CaveatsOf(s.Conclusion()), func(c finding.Caveat) bool { return c.Rival == "" })
	}
	for _, other := range s.others {
		if other.Leads != nil || other.By == rank.ByStarved { // even a tie can hide that a rare class starves
			all = append(all, ranktext.CaveatsOf(other).Only(finding.HiddenGroup)...)
		}
	}
	return all
}

// unbracketedOptima warns if the optimum of a contender may lie beyond the range.
func unbracketedOptima(c *rank.Comparison) []string {
	if c.JudgedByFaults() {
		return nil
	}
	choice := c.Applicable().Choice()
	if choice == nil || choice.OfValues { // The sentence on a single row says itself if its optimum is at an edge.
		return nil
	}
	var places []string
	for _, o := range choice.AtEdges() {
		places = append(places, prose.Quoted(o.Row.PlainName)+" at "+ranktext.PointTitle(o.Top.Point))
	}
	if places = slices.Compact(slices.Sorted(slices.Values(places))); places == nil {
		return nil
	}
	if len(places) > prose.MaxListed {
		places = append(places[:prose.MaxListed-1], "others")
	}
	return []string{"The sweep does not bracket every optimum (" + strings.Join(places, "; ") + "); add values around these."}
}

// furtherResults returns what a terminal says below its tables, before the findings.
func (b *builder) furtherResults(c *rank.Comparison) (lines []string) {
	if b.model != nil {
		lines = (&runtext.Writer{Set: c.Set}).Machines()
	}
	if !b.hasFaultTable() {
		lines = append(lines, ranktext.Standard(c))
	}
	return append(append(lines, manyAttempts(c)), followerReadsNote(c.Results)...)
}

// followerReadsNote is the summary's line on the follower reads of all results together, if any.
func followerReadsNote(results []*result.Result) []string {
	if !slices.ContainsFunc(results, func(r *result.Result) bool { return r.FollowerReads != nil }) {
		return nil
	}
	var all result.FollowerReads
	for _, r := range results {
		if f := r.FollowerReads; f != nil {
			all.AtFollowers, all.AtLeaders = all.AtFollowers+f.AtFollowers, all.AtLeaders+f.AtLeaders
			all.StalenessMaxNS = max(all.StalenessMaxNS, f.StalenessMaxNS)
		}
	}
	if all.Served() == 0 {
		return []string{"follower reads: none, since no transaction was declared read-only"}
	}
	stale := "none was stale"
	if all.StalenessMaxNS > 0 {
		stale = "up to " + units.Time(all.StalenessMaxNS) + " stale"
	}
	return []string{"follower reads: " + units.Share(all.FollowerShare()) + " served by followers; " + stale}
}

// ownSettings lists the settings that protocols choose themselves, unless that would crowd out the ranking.
func (b *builder) ownSettings() answer.Part {
	if len(ranktext.OwnSettingRows(b.judged)) > prose.MaxListed && !b.hasFaultTable() {
		return answer.Part{Heading: "Many of these protocols choose some settings themselves: " + prose.Unbroken("see --details")}
	}
	return ranktext.OwnSettings(b.judged)
}
