package details

import (
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/analysis/tally"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/runtext"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// endings shows how the requests ended, and those that did not.
func (c runTables) endings() string {
	type column struct {
		head string
		of   func(r *result.Result) string
	}
	var columns []column
	always := func(head string, of func(*result.Result) string) { columns = append(columns, column{head, of}) }
	ifAny := func(head string, count func(*result.Result) uint64) {
		if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return count(r) > 0 }) {
			always(head, func(r *result.Result) string { return units.Count(count(r)) })
		}
	}
	always("committed", func(r *result.Result) string { return units.Count(r.Committed) })
	ifAny("rolled back", func(r *result.Result) uint64 { return r.RolledBack })
	ifAny("given up", func(r *result.Result) uint64 { return r.GivenUp })
	ifAny("rejected", func(r *result.Result) uint64 { return r.TurnedAway })
	always("unfinished", func(r *result.Result) string { return units.Count(r.Unfinished) })
	always("oldest unfinished", func(r *result.Result) string { return units.Time(r.OldestNS) })
	always("longest commit gap", func(r *result.Result) string { return units.Time(r.LongestWaitNS) })
	always("p99/p50", func(r *result.Result) string { return prose.OrDash(r.Committed, units.Digits(r.AgeRatio)) })
	if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.WarmupNS != 0 }) {
		always("warm-up", func(r *result.Result) string { return units.Time(r.WarmupNS) })
	}
	always("window", func(r *result.Result) string { return units.Time(r.WindowNS) })
	var heads []string
	for _, k := range columns {
		heads = append(heads, k.head)
	}
	g := c.Table(heads...)
	for _, r := range c.Results {
		cells := c.Label(r)
		for _, k := range columns {
			cells = append(cells, k.of(r))
		}
		g.Add(cells...)
	}
	return c.Titled("Request outcomes", g, "longest commit gap: longest time a client waited without a commit")
}

func (c runTables) breakdown() string {
	var parts []wire.Part
	for p := range wire.NumParts {
		if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.Breakdown[p] > 0 }) {
			parts = append(parts, p)
		}
	}
	if len(parts) == 0 {
		return ""
	}
	var heads, notes []string
	for _, p := range parts {
		heads = append(heads, label.Part(p))
		if partNotes[p] != "" {
			notes = append(notes, label.Part(p)+": "+partNotes[p])
		}
	}
	g := c.Table(append([]string{"mean latency"}, heads...)...)
	for _, r := range c.Simulated() {
		cells := append(c.Label(r), prose.OrDash(r.Committed, units.Time(r.Latency.MeanNS)))
		for _, p := range parts {
			cells = append(cells, prose.OrDash(r.Committed, units.Share(r.Breakdown.Share(p))))
		}
		g.Add(cells...)
	}
	return c.Titled("Latency breakdown of committed requests", g, notes...)
}

var partNotes = [wire.NumParts]string{
	wire.PartLockWait:     "in the attempt that committed",
	wire.PartCommit:       "two-phase commit, or a system's own",
	wire.PartLostAttempts: "their whole duration, including their lock waits",
	wire.PartTimestamp:    "waiting for the timestamp oracle or a clock, as in commit wait",
}

func (c runTables) aborts() string {
	if !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return r.AbortedAttempts > 0 }) {
		return "No attempt was aborted.\n"
	}
	g := c.Table("aborts", "attempts", "aborts per commit", "wasted work", "lock waits", "reasons")
	g.Prose = 1
	for _, r := range c.Results {
		var reasons []string
		for _, name := range tally.Names(r.Aborts) {
			reasons = append(reasons, name+layout.NoBreak+units.Count(r.Aborts[name]))
		}
		g.Add(append(c.Label(r), units.Count(r.AbortedAttempts), units.Count(r.FinishedAttempts()-r.RolledBack),
			prose.OrDash(r.Committed, prose.Ratio(r.AbortsPerCommit)), serverSide(r, units.Share(r.WastedWork)), serverSide(r, units.Count(r.LockWaits)), strings.Join(reasons, ", "))...)
	}
	return c.Titled("Aborts", g, c.reasonLegend()...)
}

// reasonLegend defines the abort reasons that occurred in any run.
func (c runTables) reasonLegend() []string {
	var lines []string
	for _, name := range result.ReasonsIn(c.Results) {
		at := slices.IndexFunc(c.Results, func(r *result.Result) bool { return r.Aborts[name] > 0 })
		lines = append(lines, name+": "+c.Results[at].DescribeReason(name))
	}
	return lines
}

const opsNote = "ops per txn: reads and writes; a read-modify-write counts as two"

func (c runTables) classes() string {
	if !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return len(r.Classes) > 1 }) {
		return ""
	}
	g := c.Table("class", "committed", "ops per txn", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.Results {
		for i := range r.Classes {
			k := &r.Classes[i]
			g.Add(append(c.Label(r), k.Name, units.Count(k.Committed), prose.OrDash(k.Committed, units.Digits(k.OpsMean)), units.Percent(k.AbortRatio),
				prose.OrDash(k.Committed, units.Count(uint64(k.Attempts.Max))), units.Count(k.Starved),
				prose.OrDash(k.Committed, units.Time(k.Latency.P50NS)), prose.OrDash(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	return c.Titled("By transaction class", g, opsNote)
}

// standards is the table of what the workload's standard asks for.
func (c runTables) standards() string {
	at := slices.IndexFunc(c.Results, func(r *result.Result) bool { return r.Standard != nil })
	if at < 0 {
		return ""
	}
	first := c.Results[at].Standard
	heads := []string{strings.ReplaceAll(first.Counts, " ", layout.NoBreak) + "/min"}
	for _, x := range first.Responses {
		heads = append(heads, x.Class+" ≤"+layout.NoBreak+strings.ReplaceAll(units.Time(x.LimitNS), " ", layout.NoBreak))
	}
	g := c.Table(heads...)
	for _, r := range c.Results {
		if r.Standard == nil || r.Standard.Counts != first.Counts || len(r.Standard.Responses) != len(first.Responses) {
			continue
		}
		cells := append(c.Label(r), prose.MarkUnsteady(r.Unsteady != "", units.Rate(r.Standard.PerMinute)))
		for i, x := range r.Standard.Responses {
			text := prose.OrDash(r.Classes[i].Committed, units.Time(x.P90NS))
			if !x.OK {
				text += " (over)"
			}
			cells = append(cells, text)
		}
		g.Add(cells...)
	}
	return c.Titled("Benchmark metrics: rate, and p90 latency by class with its limit", g)
}

// clientGroups shows who suffers where clients are not equal.
func (c runTables) clientGroups() string {
	if !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return len(r.ClientGroups) > 0 }) {
		return ""
	}
	g := c.Table("clock offset", "committed", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.Results {
		for i := range r.ClientGroups {
			k := &r.ClientGroups[i]
			g.Add(append(c.Label(r), k.Name, units.Count(k.Committed), units.Percent(k.AbortRatio),
				prose.OrDash(k.Committed, units.Count(uint64(k.Attempts.Max))), units.Count(k.Starved),
				prose.OrDash(k.Committed, units.Time(k.Latency.P50NS)), prose.OrDash(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	notes := []string{"clock offset: from true time; negative is behind"}
	if slices.ContainsFunc(c.Results, runtext.ClocksMove) {
		notes = append(notes, "Offsets are initial values and change during the run.")
	}
	if slices.ContainsFunc(c.Results, func(r *result.Result) bool { return len(r.ClientGroups) == result.ClientQuarters }) {
		return c.Titled("By client clock (quartiles)", g, notes...)
	}
	return c.Titled("By client clock (one client per row)", g, notes...)
}

// followerReads is the table of where reads were served, and how stale they were.
func (c runTables) followerReads() string {
	g := c.Table("reads", "at followers", "redirected", "stale txns", "mean staleness", "max staleness")
	for _, r := range c.Results {
		if f := r.FollowerReads; f != nil {
			g.Add(append(c.Label(r), units.Count(f.Served()), prose.OrDash(f.Served(), units.Share(f.FollowerShare())), units.Count(f.Redirected),
				prose.OrDash(f.Transactions, units.Share(stats.Ratio(f.Stale, f.Transactions))),
				prose.OrDash(f.Transactions, units.Time(f.StalenessMeanNS)), prose.OrDash(f.Transactions, units.Time(f.StalenessMaxNS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.Titled("Follower reads of read-only transactions", g, "redirected: to the leader, by a replica that was behind the snapshot")
}
