package details

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/analysis/tally"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// outcomes shows the outcomes of the requests, including the unfinished ones.
func (t runTables) outcomes() string {
	type column struct {
		head string
		of   func(r *result.Result) string
	}
	var columns []column
	always := func(head string, of func(*result.Result) string) { columns = append(columns, column{head, of}) }
	ifAny := func(head string, count func(*result.Result) uint64) {
		if slices.ContainsFunc(t.Results, func(r *result.Result) bool { return count(r) > 0 }) {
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
	if slices.ContainsFunc(t.Results, func(r *result.Result) bool { return r.WarmupNS != 0 }) {
		always("warm-up", func(r *result.Result) string { return units.Time(r.WarmupNS) })
	}
	always("window", func(r *result.Result) string { return units.Time(r.WindowNS) })
	var heads []string
	for _, k := range columns {
		heads = append(heads, k.head)
	}
	g := t.Table(heads...)
	for _, r := range t.Results {
		cells := t.Label(r)
		for _, k := range columns {
			cells = append(cells, k.of(r))
		}
		g.Add(cells...)
	}
	return t.Titled("Request outcomes", g, "longest commit gap: longest time a client waited without a commit")
}

// deadlines shows the outcomes of each class in the runs with deadlines.
func (t runTables) deadlines() string {
	if !result.HasDeadlines(t.Results...) {
		return ""
	}
	g := t.Table("class", "goodput", "missed", "abandoned", "finished late")
	g.Names++
	for _, r := range t.Results {
		for _, k := range r.Classes {
			if m := k.Misses; m != nil {
				g.Add(append(t.Label(r), k.Name, units.Rate(result.GoodputMetric.Value(r, k.Name))+"/s",
					runtext.ShareCell(rank.ByMissed.OfClass(k.Name).Metric(), r), units.Count(m.Abandoned), units.Count(m.Committed+m.RolledBack))...)
			}
		}
	}
	return t.Titled("Deadlines", g, "missed: given up, rejected, finished late, or overdue at the end")
}

func (t runTables) breakdown() string {
	var parts []wire.Part
	for p := range wire.NumParts {
		if slices.ContainsFunc(t.Results, func(r *result.Result) bool { return r.Breakdown[p] > 0 }) {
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
	g := t.Table(append([]string{"mean latency"}, heads...)...)
	for _, r := range t.Simulated() {
		cells := append(t.Label(r), prose.OrDash(r.Committed, units.Time(r.Latency.MeanNS)))
		for _, p := range parts {
			cells = append(cells, prose.OrDash(r.Committed, units.Share(r.Breakdown.Share(p))))
		}
		g.Add(cells...)
	}
	return t.Titled("Latency breakdown of committed requests", g, notes...)
}

var partNotes = [wire.NumParts]string{
	wire.PartLockWait:     "in the attempt that committed",
	wire.PartCommit:       "two-phase commit, or a system's own",
	wire.PartLostAttempts: "their whole duration, including their lock waits",
	wire.PartTimestamp:    "waiting for the timestamp oracle or a clock, as in commit wait",
}

func (t runTables) aborts() string {
	if !slices.ContainsFunc(t.Results, func(r *result.Result) bool { return r.AbortedAttempts > 0 }) {
		return "No attempt was aborted.\n"
	}
	g := t.Table("aborts", "attempts", "aborts per commit", "wasted work", "lock waits", "reasons")
	g.Prose = 1
	for _, r := range t.Results {
		var reasons []string
		for _, name := range tally.Names(r.Aborts) {
			reasons = append(reasons, name+layout.NoBreak+units.Count(r.Aborts[name]))
		}
		g.Add(append(t.Label(r), units.Count(r.AbortedAttempts), units.Count(r.FinishedAttempts()-r.RolledBack),
			prose.OrDash(r.Committed, prose.Ratio(r.AbortsPerCommit)), serverSide(r, units.Share(r.WastedWork)), serverSide(r, units.Count(r.LockWaits)), strings.Join(reasons, ", "))...)
	}
	return t.Titled("Aborts", g, t.reasonLegend()...)
}

// reasonLegend defines the abort reasons that occurred in any run.
func (t runTables) reasonLegend() []string {
	var lines []string
	for _, name := range result.ReasonsIn(t.Results) {
		at := slices.IndexFunc(t.Results, func(r *result.Result) bool { return r.Aborts[name] > 0 })
		lines = append(lines, name+": "+t.Results[at].DescribeReason(name))
	}
	return lines
}

const opsNote = "ops per txn: reads and writes; a read-modify-write counts as two"

func (t runTables) classes() string {
	if !slices.ContainsFunc(t.Results, func(r *result.Result) bool { return len(r.Classes) > 1 }) {
		return ""
	}
	g := t.Table("class", "committed", "ops per txn", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range t.Results {
		for i := range r.Classes {
			k := &r.Classes[i]
			g.Add(append(t.Label(r), k.Name, units.Count(k.Committed), prose.OrDash(k.Committed, units.Digits(k.OpsMean)), units.Percent(k.AbortRatio),
				prose.OrDash(k.Committed, units.Count(uint64(k.Attempts.Max))), runtext.StarvedShare(k.Name, r),
				prose.OrDash(k.Committed, units.Time(k.Latency.P50NS)), prose.OrDash(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	return t.Titled("By transaction class", g, opsNote)
}

// standards shows the metrics that the workload's benchmark defines.
func (t runTables) standards() string {
	at := slices.IndexFunc(t.Results, func(r *result.Result) bool { return r.Standard != nil })
	if at < 0 {
		return ""
	}
	first := t.Results[at].Standard
	heads := []string{strings.ReplaceAll(first.Counts, " ", layout.NoBreak) + "/min"}
	for _, x := range first.Responses {
		heads = append(heads, x.Class+" ≤"+layout.NoBreak+strings.ReplaceAll(units.Time(x.LimitNS), " ", layout.NoBreak))
	}
	g := t.Table(heads...)
	for _, r := range t.Results {
		if r.Standard == nil || r.Standard.Counts != first.Counts || len(r.Standard.Responses) != len(first.Responses) {
			continue
		}
		cells := append(t.Label(r), prose.MarkUnsteady(steady.Of(r).NotSteady(), units.Rate(r.Standard.PerMinute)))
		for i, x := range r.Standard.Responses {
			text := prose.OrDash(r.Classes[i].Committed, units.Time(x.P90NS))
			switch verdict := gate.JudgeResponse(x, r); {
			case x.P90NS > x.LimitNS:
				text += " (over)"
			case verdict == gate.Missed:
				text += " (over: unserved)"
			case verdict == gate.Inconclusive:
				text += " (inconclusive)"
			}
			cells = append(cells, text)
		}
		g.Add(cells...)
	}
	return t.Titled("Benchmark metrics: rate, and p90 latency by class with its limit", g)
}

// clientGroups shows the metrics of the clients by their clock offset.
func (t runTables) clientGroups() string {
	if !slices.ContainsFunc(t.Results, func(r *result.Result) bool { return len(r.ClientGroups) > 0 }) {
		return ""
	}
	g := t.Table("clock offset", "committed", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range t.Results {
		for i := range r.ClientGroups {
			k := &r.ClientGroups[i]
			g.Add(append(t.Label(r), k.Name, units.Count(k.Committed), units.Percent(k.AbortRatio),
				prose.OrDash(k.Committed, units.Count(uint64(k.Attempts.Max))), runtext.StarvedCell(units.Share(stats.Ratio(k.Starved, k.Requests())), metric.All, r),
				prose.OrDash(k.Committed, units.Time(k.Latency.P50NS)), prose.OrDash(k.Committed, units.Time(k.Latency.P99NS)))...)
		}
	}
	notes := []string{"clock offset: from true time; negative is behind"}
	if slices.ContainsFunc(t.Results, runtext.ClocksMove) {
		notes = append(notes, "Offsets are initial values and change during the run.")
	}
	if slices.ContainsFunc(t.Results, func(r *result.Result) bool { return len(r.ClientGroups) == result.ClientQuarters }) {
		return t.Titled("By client clock (quartiles)", g, notes...)
	}
	return t.Titled("By client clock (one client per row)", g, notes...)
}

// followerReads is the table of where reads were served, and how stale they were.
func (t runTables) followerReads() string {
	g := t.Table("reads", "at followers", "redirected", "stale txns", "mean staleness", "max staleness")
	for _, r := range t.Results {
		if f := r.FollowerReads; f != nil {
			g.Add(append(t.Label(r), units.Count(f.Served()), prose.OrDash(f.Served(), units.Share(f.FollowerShare())), units.Count(f.Redirected),
				prose.OrDash(f.Transactions, units.Share(stats.Ratio(f.Stale, f.Transactions))),
				prose.OrDash(f.Transactions, units.Time(f.StalenessMeanNS)), prose.OrDash(f.Transactions, units.Time(f.StalenessMaxNS)))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Follower reads of read-only transactions", g, "redirected: to the leader, by a replica that was behind the snapshot")
}
