package details

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tally"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// classTable returns a table with a row for each class of each run. It skips a class if cells returns nil for
// it.
func (t runTables) classTable(heads []string, cells func(*result.Result, *result.Class) []string) *layout.Table {
	several := slices.ContainsFunc(t.Results, func(r *result.Result) bool { return len(r.Classes) > 1 })
	g := t.Table(heads...)
	if several {
		g.Heads = slices.Insert(g.Heads, g.Names, "class")
		g.Names++
	}
	for _, r := range t.Results {
		for i := range r.Classes {
			label := t.Label(r)
			if several {
				label = append(label, r.Classes[i].Name)
			}
			if row := cells(r, &r.Classes[i]); row != nil {
				g.Add(append(label, row...)...)
			}
		}
	}
	return g
}

// starvationTable shows, for each class, the starvation threshold, the numbers of late and starved requests, and how
// the latency of the starved ones divides among the causes.
func (t runTables) starvationTable() string {
	if !slices.ContainsFunc(t.Results, func(r *result.Result) bool {
		return r.StarvedCount > 0 || r.Starvation != nil && r.Starvation.ByAttempts+r.Starvation.Late > 0
	}) {
		return ""
	}
	g := t.classTable([]string{"threshold", "late count", "starved count", "lock wait", "retries", "other", "over attempt limit"}, func(r *result.Result, k *result.Class) []string {
		s := k.Starvation
		if s == nil || s.Threshold == nil {
			return []string{runtext.AttemptLimit(r), "–", units.Count(k.Starved), "–", "–", "–", "–"}
		}
		share := func(ns int64) string { return serverSide(r, prose.OrDash(k.Starved, runtext.StarvationShare(s, ns))) }
		late, _ := k.LateRequests()
		return []string{units.Time(s.Threshold.AfterNS), units.Count(late), runtext.StarvedCell(units.Count(k.Starved), k.Name, r), share(s.BlockingNS), share(s.RestartsNS), share(s.OtherNS), units.Count(s.ByAttempts)}
	})
	notes := []string{
		"late: requests that were given up or exceeded the threshold",
		"lock wait, retries, other: shares of the starved requests' latency",
		"retries: aborted attempts and backoff, including short, repeated lock waits",
		"over attempt limit: requests with more than --starvation-attempts attempts",
	}
	for _, r := range t.Results {
		if r.Outcome().Has(outcome.MostlyLate) {
			notes = append(notes, "overloaded (most requests are late): "+t.Name(r))
		}
	}
	return t.Titled("Starvation", g, notes...)
}

// starvedAborts covers the classes that starve through repeated aborts. It shows their abort reasons and what
// makes them prone to conflicts: the size and duration of an attempt, and the commits concurrent with it.
func (t runTables) starvedAborts() string {
	notes := []string{opsNote, "concurrent commits: transactions that commit during an average attempt"}
	g := t.classTable([]string{"ops per txn", "attempt duration", "concurrent commits", "abort reasons"}, func(r *result.Result, k *result.Class) []string {
		if runtext.StarvingReason(k) == "" {
			return nil
		}
		var reasons []string
		for _, reason := range tally.NamesByCount(k.StarvedAborts) {
			reasons = append(reasons, reason+layout.NoBreak+units.Share(stats.Ratio(k.StarvedAborts[reason], tally.Sum(k.StarvedAborts))))
		}
		if hints := t.Wording.RenderAll(runtext.StarvationHints(r, k)); hints != nil {
			notes = append(notes, t.ClassName(r, k)+": "+strings.Join(hints, " "))
		}
		return []string{prose.OrDash(k.Committed, units.Digits(k.OpsMean)), units.Time(k.AttemptMean), units.Digits(r.Throughput * float64(k.AttemptMean) / 1e9), strings.Join(reasons, ", ")}
	})
	if len(g.Rows) == 0 {
		return ""
	}
	g.Prose = 1
	return t.Titled("Starvation caused by repeated aborts", g, notes...)
}

// slowestStarved shows each run's slowest starved request, and the command that traces it.
func (t runTables) slowestStarved() string {
	var commands strings.Builder
	g := t.classTable([]string{"request", "attempts", "elapsed", "outcome", "last abort"}, func(r *result.Result, k *result.Class) []string {
		if len(r.StarvedBy) == 0 || r.StarvedBy[0].Class != k.Name {
			return nil
		}
		s := &r.StarvedBy[0]
		if command := t.TraceCommand(r, s); command != "" {
			commands.WriteString("  trace: " + command + "\n")
		}
		return []string{runtext.StarvedRequest(s), units.Count(uint64(s.Attempts)), units.Time(s.AgeNS), prose.Unbroken(s.Ended), s.Reason}
	})
	if len(g.Rows) == 0 {
		return ""
	}
	g.Prose = 2
	return t.Titled("Slowest starved request", g) + commands.String()
}
