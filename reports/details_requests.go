package reports

import (
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/analysis/tally"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/txnproto/wire"
)

// endings shows how the requests ended, and those that did not.
func (c runTables) endings() string {
	type column struct {
		head string
		of   func(r *Result) string
	}
	var columns []column
	always := func(head string, of func(*Result) string) { columns = append(columns, column{head, of}) }
	ifAny := func(head string, count func(*Result) uint64) {
		if slices.ContainsFunc(c.results, func(r *Result) bool { return count(r) > 0 }) {
			always(head, func(r *Result) string { return units.Count(count(r)) })
		}
	}
	always("committed", func(r *Result) string { return units.Count(r.Committed) })
	ifAny("rolled back", func(r *Result) uint64 { return r.RolledBack })
	ifAny("given up", func(r *Result) uint64 { return r.GivenUp })
	ifAny("rejected", func(r *Result) uint64 { return r.TurnedAway })
	always("unfinished", func(r *Result) string { return units.Count(r.Unfinished) })
	always("oldest unfinished", func(r *Result) string { return units.Time(r.OldestNS) })
	always("longest commit gap", func(r *Result) string { return units.Time(r.LongestWaitNS) })
	always("p99/p50", func(r *Result) string { return ofCommits(r.Committed, units.Digits(r.AgeRatio)) })
	if slices.ContainsFunc(c.results, func(r *Result) bool { return r.WarmupNS != 0 }) {
		always("warm-up", func(r *Result) string { return units.Time(r.WarmupNS) })
	}
	always("window", func(r *Result) string { return units.Time(r.WindowNS) })
	var heads []string
	for _, k := range columns {
		heads = append(heads, k.head)
	}
	g := c.grid(heads...)
	for _, r := range c.results {
		cells := c.label(r)
		for _, k := range columns {
			cells = append(cells, k.of(r))
		}
		g.Add(cells...)
	}
	return c.titled("Request outcomes", g, "longest commit gap: longest time a client waited without a commit")
}

func (c runTables) breakdown() string {
	var parts []wire.Part
	for p := range wire.NumParts {
		if slices.ContainsFunc(c.results, func(r *Result) bool { return r.Breakdown[p] > 0 }) {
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
	g := c.grid(append([]string{"mean latency"}, heads...)...)
	for _, r := range c.simulated() {
		cells := append(c.label(r), ofCommits(r.Committed, units.Time(r.Latency.MeanNS)))
		for _, p := range parts {
			cells = append(cells, ofCommits(r.Committed, units.Share(r.Breakdown.Share(p))))
		}
		g.Add(cells...)
	}
	return c.titled("Latency breakdown of committed requests", g, notes...)
}

var partNotes = [wire.NumParts]string{
	wire.PartLockWait:     "in the attempt that committed",
	wire.PartCommit:       "two-phase commit, or a system's own",
	wire.PartLostAttempts: "their whole duration, including their lock waits",
	wire.PartTimestamp:    "waiting for the timestamp oracle or a clock, as in commit wait",
}

func (c runTables) aborts() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return r.AbortedAttempts > 0 }) {
		return "No attempt was aborted.\n"
	}
	g := c.grid("aborts", "attempts", "aborts per commit", "wasted work", "lock waits", "reasons")
	g.Prose = 1
	for _, r := range c.results {
		var reasons []string
		for _, name := range tally.Names(r.Aborts) {
			reasons = append(reasons, name+layout.NoBreak+units.Count(r.Aborts[name]))
		}
		g.Add(append(c.label(r), units.Count(r.AbortedAttempts), units.Count(r.FinishedAttempts()-r.RolledBack),
			ofCommits(r.Committed, formatRatio2(r.AbortsPerCommit)), serverSide(r, units.Share(r.WastedWork)), serverSide(r, units.Count(r.LockWaits)), strings.Join(reasons, ", "))...)
	}
	return c.titled("Aborts", g, c.reasonLegend()...)
}

// reasonLegend defines the abort reasons that occurred in any run.
func (c runTables) reasonLegend() []string {
	var lines []string
	for _, name := range reasonsIn(c.results) {
		at := slices.IndexFunc(c.results, func(r *Result) bool { return r.Aborts[name] > 0 })
		lines = append(lines, name+": "+c.results[at].reasonHelp(name))
	}
	return lines
}

const opsNote = "ops per txn: reads and writes; a read-modify-write counts as two"

func (c runTables) classes() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.Classes) > 1 }) {
		return ""
	}
	g := c.grid("class", "committed", "ops per txn", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.results {
		for i := range r.Classes {
			k := &r.Classes[i]
			g.Add(append(c.label(r), k.Name, units.Count(k.Committed), ofCommits(k.Committed, units.Digits(k.OpsMean)), units.Percent(k.AbortRatio),
				ofCommits(k.Committed, units.Count(uint64(k.Attempts.Max))), units.Count(k.Starved),
				ofCommits(k.Committed, units.Time(k.Latency.P50NS)), ofCommits(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	return c.titled("By transaction class", g, opsNote)
}

// standards is the table of what the workload's standard asks for.
func (c runTables) standards() string {
	at := slices.IndexFunc(c.results, func(r *Result) bool { return r.Standard != nil })
	if at < 0 {
		return ""
	}
	first := c.results[at].Standard
	heads := []string{strings.ReplaceAll(first.Counts, " ", layout.NoBreak) + "/min"}
	for _, x := range first.Responses {
		heads = append(heads, x.Class+" ≤"+layout.NoBreak+strings.ReplaceAll(units.Time(x.LimitNS), " ", layout.NoBreak))
	}
	g := c.grid(heads...)
	for _, r := range c.results {
		if r.Standard == nil || r.Standard.Counts != first.Counts || len(r.Standard.Responses) != len(first.Responses) {
			continue
		}
		cells := append(c.label(r), doubted(r.Unsteady != "", units.Rate(r.Standard.PerMinute)))
		for i, x := range r.Standard.Responses {
			text := ofCommits(r.Classes[i].Committed, units.Time(x.P90NS))
			if !x.OK {
				text += " (over)"
			}
			cells = append(cells, text)
		}
		g.Add(cells...)
	}
	return c.titled("Benchmark metrics: rate, and p90 latency by class with its limit", g)
}

// clientGroups shows who suffers where clients are not equal.
func (c runTables) clientGroups() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.ClientGroups) > 0 }) {
		return ""
	}
	g := c.grid("clock offset", "committed", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.results {
		for i := range r.ClientGroups {
			k := &r.ClientGroups[i]
			g.Add(append(c.label(r), k.Name, units.Count(k.Committed), units.Percent(k.AbortRatio),
				ofCommits(k.Committed, units.Count(uint64(k.Attempts.Max))), units.Count(k.Starved),
				ofCommits(k.Committed, units.Time(k.Latency.P50NS)), ofCommits(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	notes := []string{"clock offset: from true time; negative is behind"}
	if slices.ContainsFunc(c.results, clocksMove) {
		notes = append(notes, "Offsets are initial values and change during the run.")
	}
	if slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.ClientGroups) == ClientQuarters }) {
		return c.titled("By client clock (quartiles)", g, notes...)
	}
	return c.titled("By client clock (one client per row)", g, notes...)
}

// followerReads is the table of where reads were served, and how stale they were.
func (c runTables) followerReads() string {
	g := c.grid("reads", "at followers", "redirected", "stale txns", "mean staleness", "max staleness")
	for _, r := range c.results {
		if f := r.FollowerReads; f != nil {
			g.Add(append(c.label(r), units.Count(f.served()), ofCommits(f.served(), units.Share(f.followerShare())), units.Count(f.Redirected),
				ofCommits(f.Transactions, units.Share(stats.Ratio(f.Stale, f.Transactions))),
				ofCommits(f.Transactions, units.Time(f.StalenessMeanNS)), ofCommits(f.Transactions, units.Time(f.StalenessMaxNS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Follower reads of read-only transactions", g, "redirected: to the leader, by a replica that was behind the snapshot")
}
