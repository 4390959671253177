package reports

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
	"interleave/txnproto/wire"
)

// saturatedCPUs names the processors that limit the run, none when they do not. A disk may be busy all
// the time and limit nothing: one sync covers all that wait, so more clients get more done.
func saturatedCPUs(r *Result) string {
	var names []string
	for i := range r.Resources.Stations {
		if s := &r.Resources.Stations[i]; s.Utilisation >= note.Saturated && s.Device() != StationLogDisk {
			names = append(names, s.Name)
		}
	}
	return strings.Join(names, ", ")
}

// resources shows the busiest station, what limits a run, and what a commit costs.
func (c runTables) resources() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.Resources.Stations) > 0 }) {
		return ""
	}
	busiest, costs := c.grid("resource", "utilization", "useful work", "mean queue"), c.grid("messages", "kB sent", "log entries", "log batches", "fsyncs")
	busiest.Names++
	limits := ""
	for _, r := range c.simulated() {
		cells := []string{"–", "", "", ""}
		if len(r.Resources.Stations) > 0 {
			s := slices.MaxFunc(r.Resources.Stations, func(a, b Station) int { return cmp.Compare(a.Utilisation, b.Utilisation) })
			cells = []string{s.Name, units.Share(s.Utilisation), units.Share(s.Useful), units.Digits(s.QueueMean)}
			if s.Service {
				cells[2] = "–"
			}
		}
		busiest.Add(append(c.label(r), cells...)...)
		res := &r.Resources
		cells = c.label(r)
		for _, n := range []uint64{res.MessageCount, res.MessageBytes / 1000, res.LogEntries, res.LogBatches, res.Fsyncs} {
			cells = append(cells, ofCommits(r.Committed, units.Digits(stats.Ratio(n, r.Committed))))
		}
		costs.Add(cells...)
		if l := saturatedCPUs(r); l != "" {
			limits += c.wrap("CPU bottleneck for " + c.name(r) + ": " + l)
		}
	}
	return c.titled("Busiest CPU or disk", busiest, "useful work: utilization by committed attempts, excluding follower writes") +
		limits + "\n" + c.titled("Cost per commit, including aborted attempts and background traffic", costs)
}

// oracles shows how far timestamp oracles are used.
func (c runTables) oracles() string {
	g := c.grid("utilization", "mean queue", "max queue", "requests", "requests per commit")
	for _, r := range c.results {
		for _, s := range r.Resources.Stations {
			if s.Device() != StationOracle {
				continue
			}
			var asked uint64
			for _, m := range r.Resources.Messages {
				if m.Kind == wire.MsgTimestamp.String() {
					asked = m.Count
				}
			}
			g.Add(append(c.label(r), units.Share(s.Utilisation), units.Digits(s.QueueMean), units.Count(uint64(s.QueueMax)),
				units.Count(asked), ofCommits(r.Committed, units.Digits(stats.Ratio(asked, r.Committed))))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Timestamp oracle", g)
}

// counters shows what protocols count for themselves: writes skipped, versions kept.
func (c runTables) counters() string {
	g := c.grid("counters")
	g.Prose = 1
	for _, r := range c.results {
		var cells []string
		for _, d := range counterMetrics(r) {
			cells = append(cells, unbroken(d.Title()+" "+d.Format(d.valueIn(r, metric.All))))
		}
		if len(cells) > 0 {
			g.Add(append(c.label(r), strings.Join(cells, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	var legend []string
	for _, d := range counterMetrics(c.results...) {
		if d.Help != "" {
			legend = append(legend, d.Title()+": "+d.Help)
		}
	}
	return c.titled("Protocol counters", g, legend...)
}

func (c runTables) hottest() string {
	const shown = 5
	g := c.grid("key: lock waits + aborts")
	g.Prose = 1
	for _, r := range c.results {
		var keys []string
		for _, k := range r.HottestKeys[:min(shown, len(r.HottestKeys))] {
			text := cmp.Or(k.Name, "key "+strconv.FormatInt(int64(k.Key), 10)) + ": " + strconv.FormatUint(k.Waits, 10) + " + " + strconv.FormatUint(k.Aborts, 10)
			keys = append(keys, strings.ReplaceAll(text, " ", layout.NoBreak))
		}
		if len(keys) > 0 {
			g.Add(append(c.label(r), strings.Join(keys, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Most contended keys", g)
}

// accessPaths lists the paths of all runs by statement. It names the runs that used a path only if
// others did not.
func (c runTables) accessPaths() string {
	var statements []string
	var paths []AccessPath
	for _, r := range c.results {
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
				b.WriteString(wrap("    "+c.describePath(a), c.width, "      ") + "\n")
			}
		}
	}
	return b.String()
}

func (c runTables) describePath(a AccessPath) string {
	text := a.Method + " on " + a.Table
	if a.Index != "" {
		text = a.Method + " using " + a.Index + " on " + a.Table
	}
	var runs []string
	for _, r := range c.results {
		if slices.Contains(r.AccessPaths, a) {
			runs = append(runs, strings.TrimSpace(strings.Join(c.label(r), " ")))
		}
	}
	if len(runs) == len(c.results) {
		return text
	}
	return text + " (" + strings.Join(slices.Compact(runs), ", ") + ")"
}
