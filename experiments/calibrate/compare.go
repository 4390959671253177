package calibrate

import (
	"encoding/json"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// compare sets the results of a sample beside the measurements of its row. varying are the settings of its label.
func (s sample) compare(results []*reports.Result, metrics []metric.Metric, varying Settings) calreport.Row {
	r := s.row
	out := calreport.Row{
		UsedForFit: r.usedForFit, Protocol: r.runs[0].Protocol, Command: s.command(),
		Settings: map[string]any{protocolName: r.runs[0].Protocol},
		Measured: calreport.Values{}, MeasuredHalf: calreport.Values{}, Spread: calreport.Values{},
		Predicted: calreport.Values{},
	}
	r.describe(&out, varying)
	for i, result := range results {
		out.Unsteady = out.Unsteady || steady.Of(result).NotSteady()
		if pool.FailedCheck(result) && !out.Failed {
			runs, _ := s.runs() // they have been executed
			out.Failed, out.Verdict, out.Command = true, string(result.Verdict), pool.FailureCommand(runs[i], result)
		} else if result.Verdict.Failed() && out.Verdict == "" {
			out.Verdict = string(result.Verdict)
		}
	}
	metrics = slices.DeleteFunc(slices.Clone(metrics), func(m metric.Metric) bool { return r.values(m) == nil })
	for _, m := range metrics {
		values, key := r.values(m), calreport.Key(m)
		mean, squares := stats.MeanAndSquares(values)
		if out.Measured[key] = mean; len(values) > 1 {
			out.Spread[key], out.MeasuredHalf[key] = math.Sqrt(squares/float64(len(values)-1)), stats.Mean95(values).Half
		} else if half, given := r.measurements[0].halves[m]; given {
			out.MeasuredHalf[key] = half
		}
	}
	if !out.Failed {
		out.Predicted, out.PredictedHalf = calreport.Estimates(metrics, results)
	}
	return out
}

// command returns the command that repeats the runs of a sample.
func (s sample) command() string {
	runs, _ := s.runs() // they have been executed
	if len(runs) == 1 {
		return runs[0].Command()
	}
	var seeds []string
	for i := range runs {
		seeds = append(seeds, runs[i].Get(seedName))
	}
	return s.row.spec.CommandFor(runs[:1], strings.Join(seeds, ","))
}

// describe fills in the fields that identify the row.
func (r *row) describe(out *calreport.Row, varying Settings) {
	for _, m := range r.measurements {
		out.FileRows = append(out.FileRows, m.Number)
	}
	for _, c := range r.measurements[0].settings.overriddenBy(r.own).without(seedName) {
		var typed any = c.Value
		if isLiteral := json.Valid([]byte(c.Value)) && !strings.ContainsAny(c.Value, `"[{n`); isLiteral {
			typed = json.RawMessage(c.Value) // a number or a boolean
		}
		out.Settings[c.Name()] = typed
	}
	var label, conditions []string
	if name := r.own.rowName(); name != "" {
		label = append(label, name)
	}
	var varied Settings
	for _, v := range varying {
		for _, c := range r.own {
			if !(Settings{v}).assigns(c) {
				continue
			}
			varied = append(varied, c)
			if !r.unused.assigns(c) {
				label = append(label, strings.TrimPrefix(names.Shown(c.Name()), out.Protocol+".")+"="+c.Value)
			}
			if c.Setting != protocolParam {
				conditions = append(conditions, c.Name()+"="+c.Value)
			}
		}
	}
	out.Label, out.Conditions = strings.Join(label, " "), strings.Join(conditions, " ")
	out.Scenario = r.scenario(varied)
}

// scenario returns the conditions among the given settings of the row.
func (r *row) scenario(settings Settings) (s calreport.Scenario) {
	var common Settings
	for _, c := range settings {
		setting := settingtable.Named(c.Setting)
		dependsOnDesign := setting.DependsOnProtocol() || slices.ContainsFunc(setting.RequiredSettings(), rank.IsDesign)
		switch {
		case rank.IsDesign(c.Setting):
		case !dependsOnDesign:
			common = append(common, c)
		case r.runs[0].Uses(c.Setting):
			s.Optional = append(s.Optional, calreport.Setting{Name: c.Name(), Value: c.Value})
		}
	}
	s.Common = common.String()
	return s
}

// varyingSettings returns the settings other than the protocol, the named row and the seed that are not the same in all rows.
func varyingSettings(rows []*row) (varying Settings) {
	var seen Settings
	for _, r := range rows {
		for _, c := range r.own.without(protocolName, rowsName, seedName).except(seen.assigns) {
			seen = append(seen, c)
			if c.Param != algorithmMacro && slices.ContainsFunc(rows, func(o *row) bool { return !slices.Contains(o.own, c) }) {
				varying = append(varying, spec.Change{Setting: c.Setting, Param: c.Param})
			}
		}
	}
	return varying
}
