// Package calibrate fits the simulator's costs to a table of measurements, and predicts the rows that it did not
// fit on.
//
//	text ─► columns ─► measurements ─► rows ─► fit on the selected rows ─► predict all rows ─► calreport.Report
//
// A heading is one of the simulator's names (column.go) or a synonym (synonym.go). One error lists all columns that
// cannot be read (problem.go). A measurement is one row of the file, or one protocol's part of it (measurement.go).
//
// A row joins the measurements that differ only in their seed or in incidental columns (ignored.go), and has the runs
// that predict them (row.go). repetition.go warns if they disagree.
//
// Each row's settings are loaded together with the spec file, as flags would be, so that a testbed's configuration
// is converted for the row's own protocol and threads (source.go). A column may also edit a macro of it (macro.go).
//
// Each unknown is a factor on the starting value of one or more settings (cost.go). The fit minimizes the squared
// logarithms of the ratios of predicted to measured values (fit.go). All trials of a row use the same seeds.
//
// Invariant: the fit sees only the measurements that --on selects, and none of those counts towards accuracy.
package calibrate

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/sim"
	"interleave/sim/pool/seeds"
	"interleave/sim/spec"
)

// Limits of the file.
const (
	MaxBytes = 16 << 20 // bytes of a table of measurements for calibrate
	maxRows  = 10_000   // rows of a table of measurements for calibrate
)

// Options are the flags of simulate calibrate, as the user wrote them.
type Options struct {
	Fit    []string `json:"fit,omitempty"`    // costs: NAME,NAME or NAME=per-protocol
	On     []string `json:"on,omitempty"`     // conditions that select the rows of the fit; none selects all
	Metric []string `json:"metric,omitempty"` // metrics to fit on; none lets each row choose
	Ignore []string `json:"ignore,omitempty"` // headings or numbers of columns, or HEADING=VALUE for rows
	Column []string `json:"column,omitempty"` // HEADING=NAME
}

// Plan is a validated calibration.
type Plan struct {
	// Notes are warnings about the file and the settings.
	Notes []string

	source       Source
	metrics      []metric.Metric
	rows         []*row
	unknowns     []unknown
	observations []observation
}

// New validates a calibration against the decoded text of a file. Every error is one of the input. An error in the
// file begins with name, and gives the row and the column.
func New(name, text string, source Source, o Options) (*Plan, error) {
	p, err := newPlan(name, text, source, o)
	if _, isList := errors.AsType[*ColumnsError](err); err != nil && !isList && len(err.Error()) > maxMessageBytes {
		return nil, errors.New(shorten(err.Error()))
	}
	return p, err
}

func newPlan(name, text string, source Source, o Options) (*Plan, error) {
	if err := o.check(source); err != nil {
		return nil, err
	}
	costs, err := parseCosts(o.Fit)
	if err != nil {
		return nil, err
	}
	t, err := readTable(name, text, source, o)
	if err == nil {
		err = newGrouper(source, t).resolveMacros()
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	on, err := t.parseSelection(o.On)
	if err != nil {
		return nil, fmt.Errorf("on: %w", err)
	}
	if source.HasFile {
		t.dropConstant(costs)
	} else {
		source.Flags = source.Flags.overriddenBy(t.assumeDefaults(source))
	}
	p := &Plan{source: source}
	p.rows, err = newGrouper(source, t).rowsOf(func(m *measurement, run *spec.Run) bool { return costs != nil && on.selects(m, run) })
	if err == nil {
		err = t.checkIgnored(p.rows)
	}
	if err == nil {
		p.metrics, err = t.comparableMetrics(p.rows)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if costs != nil {
		if err := p.planFit(t, costs, o); err != nil {
			return nil, err
		}
	}
	t.noteIgnored(on, p.rows)
	p.noteSpec(&t.notes)
	p.noteRepetitions(&t.notes)
	t.noteDisagreements(p.rows, p.metrics)
	for _, text := range t.notes {
		p.Notes = append(p.Notes, shorten(text))
	}
	return p, nil
}

func (p *Plan) planFit(t *table, costs []cost, o Options) (err error) {
	if !slices.ContainsFunc(p.rows, func(r *row) bool { return r.usedForFit }) {
		return fmt.Errorf("on: %q selects no row: want a condition that some rows meet", strings.Join(o.On, " and "))
	}
	if p.unknowns, err = unknownsOf(costs, t, p.rows); err != nil {
		return fmt.Errorf("fit: %w", err)
	}
	p.observations, err = t.observationsOf(p.rows, p.metrics, o.Metric)
	return err
}

// noteSpec adds the notes on the settings of the rows.
func (p *Plan) noteSpec(n *notes) {
	unchanged := slices.Repeat([]float64{1}, len(p.unknowns))
	var protocols []string
	for _, r := range p.rows {
		protocols = append(protocols, r.runs[0].Protocol)
	}
	var texts notes
	rowsWith := map[string]int{}
	for i, r := range p.rows {
		s := r.spec
		if fitted := testbedCosts(scaledCosts(r, p.unknowns, unchanged)); len(fitted) > 0 && s.Provenance().Testbed.Summary != "" {
			if e, err := p.source.expand(r.flags.overriddenBy(fitted)); err == nil {
				s = e.spec
			}
		}
		for _, text := range s.Provenance().NotesAmong(protocols) {
			switch {
			case text != s.Provenance().Testbed.Summary:
				texts.add(text)
				rowsWith[text]++
			case i == 0: // The number of a testbed's ignored settings depends on the row, so only one summary is shown.
				texts.add(text)
				rowsWith[text] = len(p.rows)
			}
		}
	}
	for _, text := range texts {
		// What one row ignores may apply in the others.
		if rows := rowsWith[text]; rows < len(p.rows) {
			text = fmt.Sprintf("in %d of %d rows, %s", rows, len(p.rows), text)
		}
		n.add(text)
	}
}

// noteRepetitions names the held-out rows that have the settings of a row of the fit.
func (p *Plan) noteRepetitions(n *notes) {
	fitted := map[string]bool{}
	for _, o := range p.observations {
		fitted[seeds.Key(o.row.runs[0])] = true
	}
	var repeated []string
	for _, r := range p.rows {
		if !r.usedForFit && len(fitted) > 0 && fitted[seeds.Key(r.runs[0])] {
			repeated = append(repeated, strconv.Itoa(r.number()))
		}
	}
	if repeated != nil {
		n.add("held-out rows with the settings of a fitted row test only whether the measurement repeats: " + units.Values(repeated))
	}
}

func (o Options) check(source Source) error {
	switch {
	case o.Fit == nil && o.On != nil:
		return errors.New("on: selects the rows of a fit: want --fit too, such as --fit cpu")
	case o.Fit == nil && o.Metric != nil:
		return errors.New("metric: selects the metrics of a fit: want --fit too, such as --fit cpu")
	}
	for _, name := range outputSettings {
		if source.Flags.has(name) {
			return fmt.Errorf("%s: cannot be used with calibrate: want simulate run with the calibrated spec", name)
		}
	}
	return nil
}

// Row returns the first run of a row of the report, at the starting costs, and the cells of its first measurement.
func (p *Plan) Row(i int) (run *spec.Run, cells []string) {
	return &p.rows[i].runs[0], p.rows[i].measurements[0].Cells
}

// Run fits the costs and predicts every row.
func (p *Plan) Run(execute search.Executor) (*calreport.Report, error) {
	costs, samples, results, err := p.fitAndPredict(execute, execute)
	if err != nil {
		return nil, err
	}
	report := &calreport.Report{FormatVersion: calreport.FormatVersion, Version: sim.Version, Metrics: p.metrics, Costs: []calreport.Cost{}}
	if p.unknowns != nil {
		report.Costs, report.Unused = costs, unusedLatencies(p.observations, p.metrics)
	}
	for i := range report.Costs {
		report.Costs[i].Settings = p.unknowns[i].commonValues(samples, results)
	}
	varying := varyingSettings(p.rows)
	for i := range samples {
		report.Rows = append(report.Rows, samples[i].compare(results[i], p.metrics, varying))
	}
	all := slices.Concat(results...)
	failed := slices.DeleteFunc(slices.Clone(all), func(r *reports.Result) bool { return !r.Verdict.Failed() })
	report.Facts = search.Facts(all, len(failed))
	report.Summarize()
	return report, nil
}

// RunPart executes a part's share of the runs of Run. The parts divide the predictions, and each needs the whole fit.
func (p *Plan) RunPart(execute search.Executor, part search.Part) error {
	_, _, _, err := p.fitAndPredict(part.OwnFirst(execute), part.Only(execute))
	return err
}

// fitAndPredict returns the fitted costs, and the sample of each row at those costs with its results.
func (p *Plan) fitAndPredict(fitting, predicting search.Executor) (costs []calreport.Cost, samples []sample, results [][]*reports.Result, err error) {
	s := &sampler{search.Sampler{Execute: fitting}}
	if costs, err = (&fit{s, p.unknowns, p.observations}).solve(); err != nil {
		return nil, nil, nil, err
	}
	for _, r := range p.rows {
		samples = append(samples, sample{r, scaledCosts(r, p.unknowns, factorsOf(costs))})
	}
	s.Execute = predicting
	results, err = s.run("predicting", samples)
	return costs, samples, results, err
}

func factorsOf(costs []calreport.Cost) (factors []float64) {
	for _, c := range costs {
		factors = append(factors, c.Factor)
	}
	return factors
}

// notes is a list of warnings without duplicates.
type notes []string

func (n *notes) add(texts ...string) {
	for _, text := range texts {
		if !slices.Contains(*n, text) {
			*n = append(*n, text)
		}
	}
}
