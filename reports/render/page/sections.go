package page

import (
	"fmt"
	"html"
	"html/template"
	"slices"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/why"
	"interleave/reports/render/answer"
	"interleave/reports/render/charts"
	"interleave/reports/render/frame"
	"interleave/reports/render/label"
	"interleave/reports/render/plot"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/render/sequence"
	"interleave/reports/render/summary"
	"interleave/reports/render/whytext"
	"interleave/reports/timeline"
)

// report makes the parts of a comparison's page.
type report struct {
	*charts.Set
	details summary.Details
	results []*reports.Result
	focus   int
	main    []charts.Group // those that the first screen does not have
}

func newReport(s *charts.Set, details summary.Details, results []*reports.Result) *report {
	focus := s.Overview.View.Focus()
	return &report{s, details, results, focus, s.Main(focus)}
}

// takeOpening returns the charts of the first screen, and removes them from main.
func (r *report) takeOpening() template.HTML {
	if len(r.main) == 0 { // nothing committed
		return ""
	}
	scene, ranking := &r.Overview.Scenes[r.focus], r.Overview.Ranking
	if r.ShowsPhases() || r.Overview.View.Faulted() && ranking.Default() {
		// The course of a fault or of phases says more than the means do. That of the focus comes first.
		all := chartsOf(r.OverTime()...)
		if r.ShowsRecovery() {
			all = slices.DeleteFunc(all, func(c charts.Chart) bool { return c.Of == "aborts" })
		}
		at := max(0, slices.IndexFunc(all, func(c charts.Chart) bool { return c.Under == scene.Title }))
		return sharedGrid(slices.Concat(all[at:], all[:at])[:min(chartsInRow, len(all))]...)
	}
	first := r.main[0].Charts
	r.main = r.main[1:]
	if curve := r.PeakCurve(scene); curve != nil && ranking.Default() && r.Overview.View.Choice() == nil {
		// The curves that lead to the peaks take the place of the abort rate, which the table has. They are those of one
		// configuration, whereas the table of a choice has each protocol in another.
		first = slices.Insert(slices.DeleteFunc(first, func(c charts.Chart) bool { return c.Kind == plot.AbortRate.Kind }), 0, *curve)
	}
	return sharedGrid(first...)
}

// section returns a section that begins with an explanation, unless its body is empty.
func section(title string, body template.HTML, explanation ...string) frame.Section {
	if body != "" {
		body = frame.Note(explanation...) + body
	}
	return frame.Section{Title: title, Body: body}
}

func chartsOf(groups ...charts.Group) (all []charts.Chart) {
	for _, g := range groups {
		all = append(all, g.Charts...)
	}
	return all
}

// withData returns the charts of the groups in one grid, and then the data of each.
func (r *report) withData(file string, groups ...charts.Group) template.HTML {
	body := sharedGrid(chartsOf(groups...)...)
	if body == "" {
		return ""
	}
	for _, g := range groups {
		body += data(g.Data, r.Caption(g.Title), file, false)
	}
	return body
}

func (r *report) withLegend(file string, g charts.Group) template.HTML {
	if len(g.Charts) == 0 {
		return ""
	}
	return legend(g.Legend) + r.withData(file, g)
}

func (r *report) causes() frame.Section {
	explained := why.Stored(r.Overview.View.By, r.results)
	if len(explained.Explanations) == 0 {
		return frame.Section{}
	}
	return section("Causes", frame.Parts(whytext.Parts(explained))+grid(r.Controls(explained)...))
}

func (r *report) namedTables() frame.Section {
	heading, tables := r.Overview.Ranking.NamedTables(runset.WithoutPredictions(r.results))
	var body template.HTML
	for _, t := range tables {
		body += frame.Table(t)
	}
	return section(heading, body)
}

func (r *report) predictions() frame.Section {
	measured, predicted := runset.Paired(r.results)
	if measured == nil {
		return frame.Section{}
	}
	byMetric, byRow := summary.PredictionErrors(r.Overview.View.By, measured, predicted)
	machines := (&runtext.Writer{Set: runset.New(measured)}).Machines()
	return section("Errors of the predictions", frame.Table(byMetric)+frame.Folded("All rows", frame.Table(byRow))+frame.Paragraphs(machines...),
		"A positive error means that the prediction is too high.")
}

func (r *report) classes() frame.Section {
	var body template.HTML
	for _, g := range r.ByClass(r.focus) {
		for _, class := range r.results[0].Classes {
			body += sharedGrid(slices.DeleteFunc(slices.Clone(g.Charts), func(c charts.Chart) bool { return c.Of != class.Name })...)
		}
	}
	return section("Transaction classes", body)
}

func (r *report) metrics() frame.Section {
	sampled := ""
	if r.Omitted() {
		sampled = "The charts of this report show a sample of the settings."
	}
	judged := rank.Compare(r.Overview.View.By, runset.WithoutPredictions(r.results)).Applicable()
	best := ranktext.Optima(judged.Choice())
	for _, row := range best.Rows {
		if row.Cells != nil && r.results[0].Row == nil {
			row.Cells[0].Text = label.Capitals(row.Cells[0].Text)
		}
	}
	optima := frame.Folded("Optimal values", frame.Table(best))
	return section("Main metrics", sharedGrid(chartsOf(r.main...)...)+optima+data(r.Figures(), "", "figures", false), sampled)
}

// availabilityNotes explains the columns of the availability table, by their headings.
var availabilityNotes = map[string]string{
	runtext.ThroughputLost.Title:  "`Throughput lost`: against the same run with --fault none.",
	runtext.UnavailableTime.Title: "`Unavailable`: a shard that clients need commits nothing.",
	runtext.LongestFailover.Title: "`Failover`: until a new leader takes over.",
	runtext.TimeToRecover.Title:   "`Time to recover`: from the start of a fault until the outage and the degraded time are over.",
	runtext.DegradedTime.Title: "`Degraded`: throughput is below 70% of its mean before the fault, by more than noise; " +
		"in an open loop, the backlog or the share of lost requests is above its former level.",
}

func (r *report) availability() frame.Section {
	t := r.Availability()
	var notes []string
	for i, empty := range emptyColumns(t) {
		if text := availabilityNotes[t.Heads[i].Shown]; text != "" && !empty {
			notes = append(notes, text)
		}
	}
	return section("Availability", data(t, "", "availability", true), notes...)
}

func (r *report) peaks() frame.Section {
	return section("Peak throughput", data(r.Peaks(), "", "peaks", true),
		"Each protocol runs with the number of clients (load) that a search chose for it.",
		"The limit is what keeps more clients from raising its throughput.")
}

func (r *report) loadCurves() frame.Section {
	return section("Latency against throughput", r.withData("load-curve", r.LoadCurves()...))
}

func (r *report) starvation() frame.Section {
	return section("Starvation", firstAndFolded(r.details.Starved, "Details by run"))
}

func firstAndFolded(texts []string, others string) template.HTML {
	if len(texts) == 0 {
		return ""
	}
	return frame.Paragraphs(texts[0]) + frame.Folded(others, frame.Paragraphs(texts[1:]...))
}

func (r *report) distributions() frame.Section {
	const title = "Latency distribution"
	cdfs := r.LatencyCDFs()
	if cdfs == nil && slices.ContainsFunc(r.results, (*reports.Result).LacksHistograms) {
		return section(title, frame.Paragraphs("Results before version 0.7 have no latency histogram. Repeat the runs to get this chart."))
	}
	return section(title, r.withData("latency-cdf", cdfs...), "The vertical axis stretches the tail.")
}

func (r *report) breakdown() frame.Section {
	return section("Latency breakdown", r.withLegend("time", r.Time()),
		"The bars divide the mean latency of committed requests.")
}

func (r *report) reasons() frame.Section {
	return section("Abort reasons", r.withLegend("reasons", r.Reasons()))
}

func (r *report) keys() frame.Section {
	return section("Hot keys", r.withLegend("keys", r.Keys()),
		"These are the lock waits and aborts on each key, per commit, under the settings with the most conflicts.")
}

func (r *report) overTime() frame.Section {
	return section("Over time", r.withData("over-time", r.OverTime()...))
}

func (r *report) zones() frame.Section {
	body := data(r.Zones(), "", "zones", true)
	if placements := r.details.Placements; body != "" && placements != nil {
		body += frame.Heading("Placement at the start") + frame.Paragraphs(placements...)
	}
	return section("Zones", body,
		"Latency of the clients in each zone and, with home regions, of local, foreign and multi-home transactions.",
		"Bytes between zones include replication, aborted attempts and background traffic.")
}

func clientTimelines(clients *timeline.Clients) frame.Section {
	if clients == nil {
		return frame.Section{}
	}
	var keys []template.HTML
	for _, k := range timeline.Keys() {
		keys = append(keys, template.HTML(k.Sample()+html.EscapeString(k.Text)))
	}
	return section("Timelines", `<div class="clients">`+frame.Legend(keys...)+template.HTML(clients.SVG())+"</div>", clients.Title+".",
		"Each row is a client, and gaps are idle time. Lock waits and other blocking are purple, whether the attempt commits or aborts.")
}

func sequences(e sequence.Examples) frame.Section {
	if len(e.Charts) == 0 {
		return frame.Section{}
	}
	heads, rows := sequence.Table(e.Charts)
	t := answer.TableOf(&layout.Table{Heads: heads, Rows: rows, Names: 1})
	if e.Omitted > 0 {
		t.Note = fmt.Sprintf("Configurations omitted: %d.", e.Omitted)
	}
	var pictures template.HTML
	for _, c := range e.Charts {
		pictures += template.HTML("<figure>" + c.SVG() + "</figure>\n")
	}
	return section("One transaction without contention", frame.Table(t)+frame.Folded("Sequence charts", `<div class="sequences">`+pictures+"</div>"),
		"It reads and writes one row on each of two shards, or two rows if there is one shard, whatever the workload above.",
		"`simulate explain` draws other transactions.", sequence.TableNote)
}

func (r *report) notes(source string) frame.Section {
	body := firstAndFolded(r.details.Notes, "More notes")
	if own := r.details.OwnSettings; own != nil {
		body += frame.Heading("Settings that a protocol chooses itself") + frame.Paragraphs(own...)
	}
	if source != "" {
		body += frame.Paragraphs("Source: " + source)
	}
	return section("Notes", body)
}

func (r *report) commands() frame.Section {
	const few = 8
	each := "Each"
	if slices.ContainsFunc(r.results, runset.IsMeasured) {
		each = "A measurement cannot be reproduced, and its command gives other values each time. Each other"
	}
	return section("Reproducing the runs", data(runs(r.results), "digests and commands", "runs", len(r.results) <= few),
		each+" command reproduces one run exactly, and takes the flags that this report mentions.", "The digest is a hash of the events of the run.")
}
