package summary

import (
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// maxFaultRows is the maximum number of rows in the summary of runs with faults.
const maxFaultRows = 40

// faultSummary returns the summary of a comparison in which faults were injected. The runs without faults appear
// only as baselines.
func (s *screen) faultSummary() string {
	faulted := s.OnlyFaulted()
	confs := skewFirst(faulted.Configurations, firstRun)
	shown := layout.Sampled(confs, max(2, maxFaultRows/(1+len(confs[0].Variants))))
	// A plan that all configurations share is named once, above the table.
	planOf := func(conf rank.Configuration) string { return conf.Variants[0].Runs[0].Settings().Fault }
	title, omitted := "", ""
	if first := planOf(confs[0]); first != "" && !slices.ContainsFunc(confs, func(conf rank.Configuration) bool { return planOf(conf) != first }) {
		title, omitted = s.Wrap("Fault plan: "+breakable(first)), "fault"
	}
	if timeout := electionTimeout(s.Results); timeout != "" {
		title += s.Wrap("Election timeout: " + timeout)
	}
	compared := slices.ContainsFunc(s.Results, hasBaseline)
	columns := s.faultColumns(faulted.Results, compared)
	g := s.faultTable(shown, omitted, columns, intervalsBeside)
	if s.splits(g) {
		g = s.faultTable(shown, omitted, columns, intervalsBelow)
	}
	// Rather than split the table, omit what the loss, the unavailable time and the caveats already reflect.
	for _, head := range []string{baselineHead, runtext.LongestFailover.Title, overheadHead} {
		if column := slices.Index(g.Heads, head); column >= 0 && s.splits(g) {
			dropColumn(g, column)
		}
	}
	table := title + g.Text(s.Width) + omissionNote(s.Printer, prose.OfAll(len(shown), len(confs), "configurations"))
	planned := s.of(faulted, s.Printer)
	return prose.Sections(s.heading("fault"), s.failures(), table, ranktext.OwnSettingLines(s.Comparison, s.Width),
		planned.phaseTable()+s.Sentences(changingLead(faulted))+planned.victims()+s.faultRemarks(compared)+planned.closingRemarks())
}

func hasBaseline(r *result.Result) bool {
	return r.Faulted() && r.Availability.FaultFreeThroughput() > 0
}

// splits reports whether a table is too wide to be printed in one piece.
func (s *screen) splits(g *layout.Table) bool { return strings.Contains(g.Text(s.Width), "\n\n") }

// faultTable has the rows of each configuration under its title, which lacks the omitted setting.
func (s *screen) faultTable(confs []rank.Configuration, omitted string, columns []faultColumn, rows func(*rank.Variant, []faultColumn) [][]string) *layout.Table {
	g := &layout.Table{Heads: []string{"protocol"}, Names: 1}
	for _, c := range columns {
		g.Heads = append(g.Heads, c.head)
	}
	for i := range confs {
		conf := &confs[i]
		if name := ranktext.TitleWithout(conf, omitted); name != "" {
			g.Add(breakable(name))
		}
		for _, v := range rank.InRowOrder(conf.ByRank(true)) {
			g.Rows = append(g.Rows, rows(&v, columns)...)
		}
		for j, v := range rank.InRowOrder(conf.ByRank(false)) {
			if j == 0 {
				g.Add(s.Style.Faint(ranktext.WeakerHeading))
			}
			g.Rows = append(g.Rows, rows(&v, columns)...)
		}
	}
	return g
}

// changingLead returns the conclusion if the lead changes hands, and otherwise nil.
func changingLead(c *rank.Comparison) []string {
	if conclusion := c.Conclusion(); len(conclusion.SoleLeads()) > 1 {
		return ranktext.Headline(conclusion)
	}
	return nil
}

func dropColumn(g *layout.Table, column int) {
	g.Heads = slices.Delete(g.Heads, column, column+1)
	for i, row := range g.Rows {
		if len(row) > column {
			g.Rows[i] = slices.Delete(row, column, column+1)
		}
	}
}

// breakable puts a space after each comma, so that a line can break between the faults of a plan.
func breakable(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, ", ", ","), ",", ", ")
}

// faultRemarks returns the lines below the fault table.
func (s *screen) faultRemarks(compared bool) (text string) {
	needsNoBaseline := func(r *result.Result) bool {
		return r.Availability == nil || r.Availability.SurgesOnly || r.Settings().Crash != ""
	}
	if !compared && !slices.ContainsFunc(s.Results, needsNoBaseline) {
		text += s.Style.Faint(s.baselineAdvice())
	}
	return text
}

// baselineAdvice names the flags that add a run without faults. If they would replace the plans of a spec file,
// they repeat those.
func (s *screen) baselineAdvice() string {
	flags := []string{"--fault none"}
	if !slices.Contains(s.Suggest.Overridden, "fault") {
		return "To see the throughput lost, add " + flags[0] + ".\n"
	}
	for _, r := range s.Results {
		if flag := shell.Portable("--fault", r.Settings().Fault); !slices.Contains(flags, flag) {
			flags = append(flags, flag)
		}
	}
	return s.Offer("To see the throughput lost, add", strings.Join(flags, " "))
}

// electionTimeout formats the range of election timeouts, or returns "" if it differs between the runs
// with faults, or if these have only surges.
func electionTimeout(results []*result.Result) string {
	var ns int64
	for _, r := range results {
		if r.HadFailures() && !r.Unlogged() {
			if ns != 0 && ns != r.Availability.ElectionTimeoutNS {
				return ""
			}
			ns = r.Availability.ElectionTimeoutNS
		}
	}
	if ns == 0 {
		return ""
	}
	return prose.Unbroken(units.Time(ns) + " to " + units.Time(2*ns))
}
