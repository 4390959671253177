package labs

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/course/sessions"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/workloads/pgbench"
)

// Setup is the run that a case is, under a protocol with parameters.
func (l *Lab) Setup(c *Case, protocol string, given map[string]string) (spec.Run, error) {
	return l.expand(spec.New(), c, protocol, given)
}

// expand puts a case into empty settings, and returns their one run.
func (l *Lab) expand(settings *spec.Spec, c *Case, protocol string, given map[string]string) (spec.Run, error) {
	settings.Files = l.files
	if err := settings.Set("protocol", protocol); err != nil {
		return spec.Run{}, err
	}
	params := map[string]string{}
	if p, found := txnproto.ProtocolNamed(protocol); found {
		if name, value, ok := stepwise.FixedOrder(p); ok {
			params[name] = value
		}
	}
	maps.Copy(params, given)
	for _, k := range slices.Sorted(maps.Keys(params)) {
		if err := settings.Set("param", protocol+"."+k+"="+params[k]); err != nil {
			return spec.Run{}, err
		}
	}
	own := l.settings(c)
	for _, k := range slices.Sorted(maps.Keys(own)) {
		if err := settings.Set(k, own[k]); err != nil {
			return spec.Run{}, err
		}
	}
	runs, err := settings.Expand()
	if err != nil {
		return spec.Run{}, err
	}
	if len(runs) != 1 {
		return spec.Run{}, fmt.Errorf("run: the settings expand to %d runs: want a single value for %s", len(runs), sweptSetting(settings, own))
	}
	return runs[0], nil
}

// settings merges the case's run settings over the lab's.
func (l *Lab) settings(c *Case) map[string]string {
	own := map[string]string{}
	maps.Copy(own, l.Run)
	maps.Copy(own, c.Run)
	return own
}

// sweptSetting names the first setting that differs between runs. The distribution does by default.
func sweptSetting(s *spec.Spec, own map[string]string) string {
	for _, name := range append(slices.Sorted(maps.Keys(own)), "distribution") {
		// Duration distributions, crash plans and queries have commas within one value.
		if value := s.Get(name); strings.Contains(value, ",") && !strings.ContainsAny(value, ":@ ") {
			return name + " (now " + value + ")"
		}
	}
	return "each setting"
}

// pairs lists settings as NAME=VALUE, sorted by name.
func pairs(settings map[string]string) []string {
	var out []string
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		out = append(out, input.Printable(name+"="+settings[name]))
	}
	return out
}

// inputs lists a run's settings and SQL scripts.
func (l *Lab) inputs(c *Case) string {
	own := l.settings(c)
	var b strings.Builder
	b.WriteString(paragraphs("settings: " + list(pairs(own))))
	for _, script := range l.scripts(own["sql"]) {
		for line := range strings.Lines(script.Text) {
			line = strings.ReplaceAll(strings.TrimRight(line, "\r\n"), "\t", "  ")
			b.WriteString("  " + input.Printable(line) + "\n")
		}
	}
	return b.String()
}

// run runs a full simulation and queries its final state.
func (l *Lab) run(ctx context.Context, o *Outcome, c *Case, given map[string]string) error {
	settings := spec.New()
	config, err := l.expand(settings, c, o.Protocol, given)
	if err != nil {
		return err
	}
	o.result.caveats = settings.Notes()
	var workload *pgbench.Workload
	var failed error
	options := sim.Options{Final: func(w txnproto.Workload, v txnproto.View) {
		if workload, _ = w.(*pgbench.Workload); workload != nil && c.Show != "" {
			o.result.shown, failed = ask(workload, c.Show, v)
		}
	}}
	var recorded bytes.Buffer
	if l.selects("log") {
		options.History = &recorded
	}
	res, err := sim.Run(ctx, config, options)
	if err = cmp.Or(err, failed); err != nil {
		return err
	}
	if server, found := note.Find(res.NoteDetails, finding.ModelledServer); found {
		o.Server = server.Args.Detail
	}
	o.result.run, o.result.inputs, o.Text = res, l.inputs(c), ofRun(res)
	if answer := assignments(o.result.shown); answer != "" {
		o.Text = answer + "; " + o.Text
	}
	if workload != nil && recorded.Len() > 0 {
		o.result.log, err = commitRecords(&recorded, workload)
	}
	return err
}

// ofRun summarizes a run for Outcome.Text.
func ofRun(r *reports.Result) string {
	parts := []string{fmt.Sprintf("%d committed", r.Committed)}
	if r.AbortedAttempts > 0 {
		parts = append(parts, fmt.Sprintf("%d tried again", r.AbortedAttempts))
	}
	parts = append(parts, units.Duration(time.Duration(r.WindowNS).Round(time.Millisecond)))
	if r.Verdict != reports.VerdictOK {
		parts = append(parts, r.Why)
	}
	return strings.Join(parts, ", ")
}

// ask runs a query on the final state.
func ask(w *pgbench.Workload, query string, v txnproto.View) (sessions.Table, error) {
	columns, rows, err := w.Ask(query, v)
	t := sessions.Table{Columns: columns, Rows: make([][]string, len(rows))}
	for i, row := range rows {
		for _, v := range row {
			t.Rows[i] = append(t.Rows[i], v.String())
		}
	}
	return t, err
}

// assignments lists each value with its column's name.
func assignments(t sessions.Table) string {
	var parts []string
	for _, row := range t.Rows {
		for i, v := range row {
			parts = append(parts, strings.ReplaceAll(t.Columns[i], "_", " ")+" = "+v)
		}
	}
	return strings.Join(parts, ", ")
}
