package details

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// saturatedCPUs names the saturated stations other than log disks. A log disk can be fully utilized
// without being a bottleneck, because group commit covers all waiting writes with one sync.
func saturatedCPUs(r *result.Result) string {
	var names []string
	processors := []result.StationKind{result.StationCPU, result.StationOracle, result.StationStage}
	for i := range r.Resources.Stations {
		if s := &r.Resources.Stations[i]; runset.Saturated(s) && slices.Contains(processors, s.Kind) {
			names = append(names, s.Name)
		}
	}
	return strings.Join(names, ", ")
}

// resources shows the busiest station, any CPU bottleneck, and the cost per commit.
func (t runTables) resources() string {
	if !slices.ContainsFunc(t.Results, func(r *result.Result) bool { return len(r.Resources.Stations) > 0 }) {
		return ""
	}
	busiest, costs := t.Table("resource", "utilization", "useful work", "mean queue"), t.Table("messages", "kB sent", "log entries", "log batches", "fsyncs")
	busiest.Names++
	limits := ""
	for _, r := range t.Simulated() {
		cells := []string{"–", "", "", ""}
		if len(r.Resources.Stations) > 0 {
			s := slices.MaxFunc(r.Resources.Stations, func(a, b result.Station) int { return cmp.Compare(a.Utilisation, b.Utilisation) })
			cells = []string{s.Name, units.Share(s.Utilisation), units.Share(s.Useful), units.Digits(s.QueueMean)}
			if s.Service || s.Kind == result.StationStage {
				cells[2] = "–"
			}
		}
		busiest.Add(append(t.Label(r), cells...)...)
		res := &r.Resources
		cells = t.Label(r)
		for _, n := range []uint64{res.MessageCount, res.MessageBytes / 1000, res.LogEntries, res.LogBatches, res.Fsyncs} {
			cells = append(cells, prose.OrDash(r.Committed, units.Digits(stats.Ratio(n, r.Committed))))
		}
		costs.Add(cells...)
		if l := saturatedCPUs(r); l != "" {
			limits += t.Wrap("CPU bottleneck for " + t.Name(r) + ": " + l)
		}
	}
	return t.Titled("Busiest CPU or disk", busiest, "useful work: utilization by committed attempts, excluding follower writes") +
		limits + t.cpuUse() + "\n" + t.Titled("Cost per commit, including aborted attempts and background traffic", costs)
}

// cpuUse shows how the time of each run's busiest CPUs divides.
func (t runTables) cpuUse() string {
	g := t.Table("resource", "busy", "operations", "control", "messages", "replication")
	g.Names++
	for _, r := range t.Simulated() {
		if s := runset.BusiestCPU(r); s != nil {
			g.Add(append(t.Label(r), s.Name, units.Share(s.Utilisation), units.Share(s.Use.Operations), units.Share(s.Use.ConcurrencyControl),
				units.Share(s.Use.Messages), units.Share(s.Use.Replication))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return "\n" + t.Titled("Division of the busiest machine's CPU time", g,
		"control: concurrency control", "replication: its messages, log writes, and applying the log as a follower")
}

// oracles shows the utilization of the timestamp oracle.
func (t runTables) oracles() string {
	g := t.Table("utilization", "mean queue", "max queue", "requests", "requests per commit")
	for _, r := range t.Results {
		for _, s := range r.Resources.Stations {
			if s.Kind != result.StationOracle {
				continue
			}
			var asked uint64
			for _, m := range r.Resources.Messages {
				if m.Kind == wire.MsgTimestamp.String() {
					asked = m.Count
				}
			}
			g.Add(append(t.Label(r), units.Share(s.Utilisation), units.Digits(s.QueueMean), units.Count(uint64(s.QueueMax)),
				units.Count(asked), prose.OrDash(r.Committed, units.Digits(stats.Ratio(asked, r.Committed))))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Timestamp oracle", g)
}

// counters shows the protocols' own counters, such as skipped writes.
func (t runTables) counters() string {
	g := t.Table("counters")
	g.Prose = 1
	for _, r := range t.Results {
		var cells []string
		for _, d := range result.CounterMetrics(r) {
			cells = append(cells, prose.Unbroken(d.Title()+" "+d.Format(d.Value(r, metric.All))))
		}
		if len(cells) > 0 {
			g.Add(append(t.Label(r), strings.Join(cells, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	var legend []string
	for _, d := range result.CounterMetrics(t.Results...) {
		if d.Help != "" {
			legend = append(legend, d.Title()+": "+d.Help)
		}
	}
	return t.Titled("Protocol counters", g, legend...)
}

func (t runTables) hotKeys() string {
	const shown = 5
	g := t.Table("key: lock waits + aborts")
	g.Prose = 1
	for _, r := range t.Results {
		var keys []string
		for _, k := range r.HottestKeys[:min(shown, len(r.HottestKeys))] {
			text := cmp.Or(k.Name, "key "+strconv.FormatInt(int64(k.Key), 10)) + ": " + strconv.FormatUint(k.Waits, 10) + " + " + strconv.FormatUint(k.Aborts, 10)
			keys = append(keys, strings.ReplaceAll(text, " ", layout.NoBreak))
		}
		if len(keys) > 0 {
			g.Add(append(t.Label(r), strings.Join(keys, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return t.Titled("Most contended keys", g)
}

// accessPaths lists the access paths of each SQL statement, over all runs. If only some runs used a path, it
// names those runs.
func (t runTables) accessPaths() string {
	var statements []string
	var paths []result.AccessPath
	for _, r := range t.Results {
		for _, a := range r.AccessPaths {
			if !slices.Contains(statements, a.Statement) {
				statements = append(statements, a.Statement)
			}
			if !slices.Contains(paths, a) {
				paths = append(paths, a)
			}
		}
	}
	if len(paths) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("Access paths\n")
	for _, statement := range statements {
		b.WriteString("  " + statement + "\n")
		for _, a := range paths {
			if a.Statement == statement {
				b.WriteString(prose.Wrap("    "+t.describePath(a), t.Width, "      ") + "\n")
			}
		}
	}
	return b.String()
}

func (t runTables) describePath(a result.AccessPath) string {
	text := a.Method + " on " + a.Table
	if a.Index != "" {
		text = a.Method + " using " + a.Index + " on " + a.Table
	}
	var runs []string
	for _, r := range t.Results {
		if slices.Contains(r.AccessPaths, a) {
			runs = append(runs, strings.TrimSpace(strings.Join(t.Label(r), " ")))
		}
	}
	if len(runs) == len(t.Results) {
		return text
	}
	return text + " (" + strings.Join(slices.Compact(runs), ", ") + ")"
}
