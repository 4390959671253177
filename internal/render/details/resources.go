package details

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
	"interleave/reports/result"
	"interleave/txnproto/wire"
)

// saturatedCPUs names the processors that limit the run, none when they do not. A disk may be busy all
// the time and limit nothing: one sync covers all that wait, so more clients get more done.
func saturatedCPUs(r *result.Result) string {
	var names []string
	for i := range r.Resources.Stations {
		if s := &r.Resources.Stations[i]; s.Utilisation >= note.Saturated && s.Device() != result.StationLogDisk {
			names = append(names, s.Name)
		}
	}
	return strings.Join(names, ", ")
}

// resources shows the busiest station, what limits a run, and what a commit costs.
func (c runTables) resources() string {
	if !slices.ContainsFunc(c.Results, func(r *result.Result) bool { return len(r.Resources.Stations) > 0 }) {
		return ""
	}
	busiest, costs := c.Table("resource", "utilization", "useful work", "mean queue"), c.Table("messages", "kB sent", "log entries", "log batches", "fsyncs")
	busiest.Names++
	limits := ""
	for _, r := range c.Simulated() {
		cells := []string{"–", "", "", ""}
		if len(r.Resources.Stations) > 0 {
			s := slices.MaxFunc(r.Resources.Stations, func(a, b result.Station) int { return cmp.Compare(a.Utilisation, b.Utilisation) })
			cells = []string{s.Name, units.Share(s.Utilisation), units.Share(s.Useful), units.Digits(s.QueueMean)}
			if s.Service {
				cells[2] = "–"
			}
		}
		busiest.Add(append(c.Label(r), cells...)...)
		res := &r.Resources
		cells = c.Label(r)
		for _, n := range []uint64{res.MessageCount, res.MessageBytes / 1000, res.LogEntries, res.LogBatches, res.Fsyncs} {
			cells = append(cells, prose.OrDash(r.Committed, units.Digits(stats.Ratio(n, r.Committed))))
		}
		costs.Add(cells...)
		if l := saturatedCPUs(r); l != "" {
			limits += c.Wrap("CPU bottleneck for " + c.Name(r) + ": " + l)
		}
	}
	return c.Titled("Busiest CPU or disk", busiest, "useful work: utilization by committed attempts, excluding follower writes") +
		limits + "\n" + c.Titled("Cost per commit, including aborted attempts and background traffic", costs)
}

// oracles shows how far timestamp oracles are used.
func (c runTables) oracles() string {
	g := c.Table("utilization", "mean queue", "max queue", "requests", "requests per commit")
	for _, r := range c.Results {
		for _, s := range r.Resources.Stations {
			if s.Device() != result.StationOracle {
				continue
			}
			var asked uint64
			for _, m := range r.Resources.Messages {
				if m.Kind == wire.MsgTimestamp.String() {
					asked = m.Count
				}
			}
			g.Add(append(c.Label(r), units.Share(s.Utilisation), units.Digits(s.QueueMean), units.Count(uint64(s.QueueMax)),
				units.Count(asked), prose.OrDash(r.Committed, units.Digits(stats.Ratio(asked, r.Committed))))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.Titled("Timestamp oracle", g)
}

// counters shows what protocols count for themselves: writes skipped, versions kept.
func (c runTables) counters() string {
	g := c.Table("counters")
	g.Prose = 1
	for _, r := range c.Results {
		var cells []string
		for _, d := range result.CounterMetrics(r) {
			cells = append(cells, prose.Unbroken(d.Title()+" "+d.Format(d.Value(r, metric.All))))
		}
		if len(cells) > 0 {
			g.Add(append(c.Label(r), strings.Join(cells, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	var legend []string
	for _, d := range result.CounterMetrics(c.Results...) {
		if d.Help != "" {
			legend = append(legend, d.Title()+": "+d.Help)
		}
	}
	return c.Titled("Protocol counters", g, legend...)
}

func (c runTables) hottest() string {
	const shown = 5
	g := c.Table("key: lock waits + aborts")
	g.Prose = 1
	for _, r := range c.Results {
		var keys []string
		for _, k := range r.HottestKeys[:min(shown, len(r.HottestKeys))] {
			text := cmp.Or(k.Name, "key "+strconv.FormatInt(int64(k.Key), 10)) + ": " + strconv.FormatUint(k.Waits, 10) + " + " + strconv.FormatUint(k.Aborts, 10)
			keys = append(keys, strings.ReplaceAll(text, " ", layout.NoBreak))
		}
		if len(keys) > 0 {
			g.Add(append(c.Label(r), strings.Join(keys, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.Titled("Most contended keys", g)
}

// accessPaths lists the paths of all runs by statement. It names the runs that used a path only if
// others did not.
func (c runTables) accessPaths() string {
	var statements []string
	var paths []result.AccessPath
	for _, r := range c.Results {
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
				b.WriteString(prose.Wrap("    "+c.describePath(a), c.Width, "      ") + "\n")
			}
		}
	}
	return b.String()
}

func (c runTables) describePath(a result.AccessPath) string {
	text := a.Method + " on " + a.Table
	if a.Index != "" {
		text = a.Method + " using " + a.Index + " on " + a.Table
	}
	var runs []string
	for _, r := range c.Results {
		if slices.Contains(r.AccessPaths, a) {
			runs = append(runs, strings.TrimSpace(strings.Join(c.Label(r), " ")))
		}
	}
	if len(runs) == len(c.Results) {
		return text
	}
	return text + " (" + strings.Join(slices.Compact(runs), ", ") + ")"
}
