package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/htmlreport"
	"interleave/experiments/search"
	"interleave/internal/base/input"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/why"
	"interleave/reports/finding"
	"interleave/reports/render/export"
	"interleave/reports/render/figures"
	"interleave/reports/render/findings"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/reports/render/summary"
	"interleave/reports/render/whytext"
	"interleave/reports/result"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// outputFormat is a value of --format in the commands that print results.
type outputFormat string

const (
	formatAnswer  outputFormat = "answer"
	formatTable   outputFormat = "table"
	formatJSON    outputFormat = "json"
	formatCSV     outputFormat = "csv"
	formatWideCSV outputFormat = "csv-wide"
	formatBench   outputFormat = "bench"
)

var formats = []outputFormat{formatAnswer, formatTable, formatJSON, formatCSV, formatWideCSV, formatBench}

// isText reports whether the format is meant to be read by people.
func (f outputFormat) isText() bool { return f == formatAnswer || f == formatTable }

// isDataOnly reports whether the format has only measurements, without a ranking or notes.
func (f outputFormat) isDataOnly() bool {
	return f == formatCSV || f == formatWideCSV || f == formatBench
}

// output presents the results of runs as the flags request. The run and report commands share it.
type output struct {
	env     *environment
	format  outputFormat
	details bool
	why     bool // Only run and report have this flag.
	metrics metricFlags
	layout  layoutFlags
	files   reportFiles
	suggest suggest.Context
	part    search.Part        // It is set if the results are only those of one part.
	limits  []result.LoadLimit // They are set if the results are those of --until.
}

// define adds the flags to c.
func (o *output) define(c *cobra.Command) {
	o.format = formatAnswer
	choiceVar(c, &o.format, "format", formats, "output `format`: answer (summary), table (all metrics), json, csv (one row per metric), csv-wide (one row per run) or bench (Go benchmark format, for benchstat)")
	c.Flags().BoolVar(&o.details, "details", false, "verbose output, with all metrics (same as --format table)")
	o.metrics.define(c)
	o.layout.define(c)
	o.files.define(c)
	o.files.defineCharts(c)
}

// resolve rejects conflicting flags, and turns --details into the table format. out is the directory of --out, if any.
func (o *output) resolve(out string) error {
	switch {
	case o.files.charts != nil && o.files.figures == "" && out == "":
		return badf("charts: no output directory: want --figures DIR")
	case !o.details:
	case o.format.isText():
		o.format = formatTable
	default:
		return badf("details: cannot be used with --format %s: want --format answer or table", o.format)
	}
	return nil
}

// record merges --metric, --charts and the flags of the layout with the spec's keys, and checks the layout against the runs.
func (o *output) record(s *spec.Spec, runs []spec.Run) error {
	switch ranking, name := &o.metrics.rank, s.Get("metric"); {
	case ranking.given == nil && name != "":
		if err := ranking.Set(name); err != nil {
			return badf("metric: %w", err)
		}
	case ranking.given != nil:
		if err := s.Set("metric", ranking.String()); err != nil {
			return bad(err)
		}
	}
	if o.files.charts != nil && o.files.figures == "" { // They are those of --out.
		if err := s.Set("figures", o.files.charts.String()); err != nil {
			return bad(err)
		}
	}
	if err := o.layout.record(s); err != nil || !hasLayout(s) {
		return err
	}
	planned, err := store.Planned(s, runs)
	if err != nil {
		return err
	}
	return o.layout.check(o.env, s, planned)
}

// noteUnused prints a note for each flag on which no output depends. saved says that an --out directory gets the report
// and the figures.
func (o *output) noteUnused(saved bool) {
	hasFigures := saved || o.files.figures != ""
	hasCharts := hasFigures || o.files.html != ""
	addsColumn := export.OnRequest(o.metrics.rank.by.Metric()) && o.format != formatBench
	if !o.metrics.rank.by.Default() && !addsColumn && !hasCharts && o.format.isDataOnly() {
		o.env.notef("--metric has no effect with --format %s", o.format)
	}
	for _, flag := range [][2]string{{"x", o.layout.x}, {"relative-to", o.layout.relativeTo}} {
		if flag[1] != "" && !hasCharts && o.format != formatAnswer {
			o.env.notef("--%s has no effect with --format %s", flag[0], o.format)
		}
	}
	for _, flag := range [][2]string{{"panels", o.layout.panels}, {"figure-width", o.layout.width}} {
		if flag[1] != "" && !hasFigures {
			o.env.notef("--%s has no effect without --figures or --out", flag[0])
		}
	}
	if o.why && !hasCharts && o.format.isDataOnly() {
		o.env.notef("--why has no effect with --format %s", o.format)
		o.why = false
	}
	if o.layout.yScale != "" && !hasCharts {
		o.env.note("--y-scale has no effect without --figures, --html or --out")
	}
}

// ranking returns the ranking of --metric, with the layout of s.
func (o *output) ranking(s *spec.Spec) overview.Ranking {
	return o.metrics.rank.by.WithLayout(htmlreport.Layout(s))
}

// print prints the results on standard output.
func (o *output) print(s *spec.Spec, results []*reports.Result) error {
	if o.format.isDataOnly() {
		o.noteFindings(results)
	}
	by, out, width := o.ranking(s), o.env.out, o.env.terminal.width
	text := o.env.newOutput(o.suggest)
	var err error
	switch o.format {
	case formatJSON:
		if o.isPart() || o.limits != nil {
			return o.env.printJSON(func(w io.Writer) error { return o.writeAnnotatedJSON(w, results) })
		}
		return o.env.printJSON(func(w io.Writer) error { return by.WriteJSON(w, results, commitFor(results)) })
	case formatBench:
		return reports.WriteBenchmark(out, results)
	case formatCSV:
		return export.WriteCSV(out, results, o.metrics.named()...)
	case formatWideCSV:
		return export.WriteWideCSV(out, results, o.metrics.named()...)
	case formatTable:
		err = by.WriteTable(text, results, width)
	case formatAnswer:
		if (o.layout.x != "" || o.layout.relativeTo != "") && slices.ContainsFunc(results, (*reports.Result).Faulted) {
			o.env.note("with faults, --x and --relative-to apply only to the charts")
		}
		if measured, _ := runset.Paired(results); measured != nil && (s.Get("x") != "" || s.Get("relative-to") != "") {
			o.env.note("with measurements, --x and --relative-to apply only to the charts")
		}
		err = by.WriteAnswer(text, results, width)
	}
	o.env.show(text.String())
	return err
}

// printWhy prints the explanations of --why below the results. Other formats than text have them as data.
func (o *output) printWhy(results []*reports.Result) {
	if !o.why {
		return
	}
	report := why.Explain(o.metrics.rank.value(), result.Printable(results))
	lacksRuns := func(e why.Explanation) bool {
		return !e.HasRuns() && slices.ContainsFunc(e.Controls, func(c why.Control) bool { return c.Wanted != nil })
	}
	if slices.ContainsFunc(report.Explanations, lacksRuns) {
		o.env.note("these results lack the controls of a lead: add --why to their simulate run command, with the same --metric")
		report.Explanations = slices.DeleteFunc(report.Explanations, lacksRuns)
	}
	if !o.format.isText() {
		return
	}
	text := o.env.newOutput(o.suggest)
	p := prose.For(text, o.env.terminal.width)
	for _, part := range whytext.Parts(report) {
		if block := part.Text(p); block != "" {
			fmt.Fprint(text, "\n", block)
		}
	}
	o.env.show(text.String())
}

func (o *output) isPart() bool { return o.part.Count > 0 }

// markPart says that the results are those of one part: above them in the text formats, and otherwise on standard
// error, unless the JSON has a field for it.
func (o *output) markPart() {
	const what = "These are only the runs of this part."
	switch {
	case !o.isPart():
	case o.format.isText():
		o.env.show(partHeading(o.part, what) + "\n")
	case o.format != formatJSON:
		o.env.notef("part %v: %s %s", o.part, what, partAdvice)
	}
}

// writeAnnotatedJSON writes a result file that also says which part it is, or which limits --until found.
func (o *output) writeAnnotatedJSON(w io.Writer, results []*reports.Result) error {
	file := result.File{Commit: commitFor(results), Limits: o.limits}
	if o.isPart() {
		file.Part = new(result.Part(o.part))
	}
	return export.WriteFile(w, o.metrics.rank.value(), results, file)
}

// noteFindings prints the findings on standard error, for a format that has no place for them.
func (o *output) noteFindings(results []*reports.Result) {
	c := rank.Compare(o.metrics.rank.value(), result.Printable(results))
	for _, text := range slices.Concat(findings.Writer{}.Of(c).Lines(finding.Info)) {
		o.env.note(prose.Breakable(strings.TrimPrefix(text, "note: ")))
	}
}

// checkThresholds applies --require. It writes to standard error, so that every format stays valid.
func (o *output) checkThresholds(results []*reports.Result) {
	thresholds := o.metrics.require.all
	if thresholds == nil || len(results) == 0 {
		return
	}
	noteLostPercent(o.env, metric.Threshold, thresholds.String())
	text, verdict := summary.CheckThresholds(thresholds, results, o.env.terminal.width)
	if verdict == gate.Missed {
		o.env.fail()
	} else if verdict == gate.Inconclusive {
		o.env.withhold()
	}
	_, _ = io.WriteString(o.env.err, input.PrintableLines(text))
}

// writeHTML writes the report of --html, if it was requested.
func (o *output) writeHTML(s *spec.Spec, results []*reports.Result, pictures htmlreport.Pictures) error {
	return o.files.writeHTML(o.env, func(w io.Writer) error {
		return htmlreport.WritePart(w, s, results, pictures, o.metrics.rank.by, o.part)
	})
}

// writeFigures writes the charts of --figures, if they were requested.
func (o *output) writeFigures(s *spec.Spec, results []*reports.Result) error {
	kinds := o.files.charts
	return o.files.writeFigures(o.env, func() ([]figures.File, error) {
		o.warnOfMissingGlyphs(results, kinds)
		files, err := figures.RankedFiles(results, o.ranking(s), kinds...)
		if err != nil {
			return nil, err
		}
		for _, kind := range kinds {
			switch {
			case slices.ContainsFunc(files, func(f figures.File) bool { return strings.HasPrefix(f.Name, kind) }):
			case s.Get("panels") == dimension.ByMetric && slices.ContainsFunc(plot.Main, func(m plot.Measure) bool { return m.Kind == kind }):
			case kind == "latency-cdf" && scopeOfResults(results).old:
				o.env.notef("no %s chart written: results before version 0.7 have no latency histogram", kind)
			default:
				o.env.notef("no %s chart written: these runs have no data for it", kind)
			}
		}
		return files, nil
	})
}

// warnOfMissingGlyphs names the first few characters that the PDF figures cannot show.
func (o *output) warnOfMissingGlyphs(results []*reports.Result, kinds []string) {
	if missing := figures.MissingGlyphs(results, kinds...); missing != "" {
		fmt.Fprintf(o.env.err, "simulate: warning: the PDF font has no glyph for %.12q:\n"+
			"  the PDF figures show boxes instead; use the SVG files or change the names\n", missing)
	}
}

// commitFor returns the commit of the results if they all have the same one, and otherwise the commit
// of this program.
func commitFor(results []*reports.Result) string {
	if len(results) == 0 || slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Commit() != results[0].Commit() }) {
		return commit()
	}
	return cmp.Or(results[0].Commit(), commit())
}
