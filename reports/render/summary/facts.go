package summary

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// This file has what a document says of the runs as a whole, above its tables.

// Facts returns a sentence on the main settings for a caption, and all facts of a page's document.
func Facts(results []*result.Result) (setup string, all []string) {
	c := rank.Compare(rank.By{}, runset.WithoutPredictions(results))
	runs := &runtext.Writer{Set: c.Set}
	return strings.TrimSuffix(runs.Setup()+"; "+seeds(c), "; "), facts(c)
}

// facts returns all that is needed to cite a comparison.
func facts(c *rank.Comparison) []string {
	runs := &runtext.Writer{Set: c.Set}
	all := append(runs.Facts(), seeds(c))
	if own := ranktext.OwnSettingRows(c); own != nil {
		all = append(all, units.Quantity(uint64(len(own)), "protocol with its own settings", "protocols with their own settings"))
	}
	if c.Passed() {
		all = append(all, ranktext.Passed(c))
	}
	return slices.DeleteFunc(all, func(fact string) bool { return fact == "" })
}

// settingsLine returns the few facts that a terminal has: the main settings that the runs share, and those that are not at
// their defaults. It also names the checks if all runs passed them. planElsewhere says that a table has the fault plan.
func settingsLine(c *rank.Comparison, planElsewhere bool) (parts []string, passed string) {
	runs := &runtext.Writer{Set: c.Set}
	get := func(name string) string { v, _ := c.Shared(name); return v }
	parts = []string{get("workload")}
	if d := runset.DistributionOf(c.Results[0]); !c.VariesKeys && d != (runset.Distribution{}) {
		parts = append(parts, label.Keys(d))
	}
	if n := get("clients"); n == result.PeakLoad {
		parts = append(parts, strings.TrimSuffix("peak load with "+get("subject-to"), " with "))
	} else if lowest, highest := runset.ClientRange(c.Results); n != "" && lowest < highest {
		parts = append(parts, fmt.Sprintf("%d to %d clients", lowest, highest))
	} else if n != "" {
		parts = append(parts, prose.Counted(runset.Clients(c.Results[0]), "client"))
	}
	network := runs.SharedNetwork()
	if strings.ContainsAny(network, "0123456789") { // a latency, not the name of a network
		network = "network " + network
	}
	replication := runs.Replication(get("replication"))
	if replication == "none" {
		replication = "unreplicated"
	}
	for _, n := range runset.LibraryShare(c.Results) {
		replication = fmt.Sprintf("raft (exact model in %d of %d runs)", n.Args.Total-n.Args.Count, n.Args.Total)
	}
	parts = append(parts, runs.SharedLogic(), replication, network)
	parts = append(parts, runs.ChosenSkew()...)
	stated := []string{"workload", "clients", "subject-to", "replication", "regions", "network"}
	if planElsewhere {
		stated = append(stated, "fault")
	}
	parts = append(parts, runs.NonDefaultSettings(stated...)...)
	if c.Passed() {
		passed = ranktext.Passed(c)
	}
	return append(parts, seeds(c)), passed
}

// scope names a ranking that is not the default, and a fault plan that all ranked runs share.
func scope(c *rank.Comparison) []string {
	if c.By.Default() {
		return nil
	}
	lines, ranked := []string{ranktext.RankedBy(c.By)}, c.Applicable()
	if plan, one := ranked.Shared("fault"); one && plan != "" && slices.Contains(c.Swept, "fault") {
		lines = append(lines, "Fault plan: "+breakable(plan))
	}
	if !c.By.Metric().Faults {
		lines = append(lines, ranktext.Unavailability(ranked)...)
	}
	return lines
}

// seeds states the number of seeds that the means cover, or returns "" for one. It states a range if
// some runs are missing.
func seeds(c *rank.Comparison) string {
	least, most := len(c.Results), 0
	for _, g := range c.SeedGroups() {
		least, most = min(least, len(g.Seeds)), max(most, len(g.Seeds))
	}
	unit := " seeds"
	if runset.IsRepeated(c.Results) {
		unit = " measurements"
	}
	switch {
	case most < 2:
		return ""
	case least < most:
		return "mean of " + strconv.Itoa(least) + " to " + strconv.Itoa(most) + unit
	default:
		return "mean of " + strconv.Itoa(most) + unit
	}
}

// failures describes every failed or interrupted run in full, regardless of the size of the screen.
func failures(c *rank.Comparison, p prose.Printer) string {
	var failed []*result.Result
	for _, r := range c.Results {
		if r.Verdict != result.VerdictOK {
			failed = append(failed, r)
		}
	}
	failed = append(failed, c.Interrupted...)
	if failed == nil {
		return ""
	}
	w := &runtext.Writer{Set: c.With(failed), Printer: p}
	return w.FailedRuns()
}
