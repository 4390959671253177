package loadsearch

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"

	"interleave/internal/base/reportjson"
	"interleave/reports/analysis/loadlimit"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// NewOutcome returns the outcome of --until, so far without limits and runs.
func NewOutcome(condition *Condition) *loadlimit.Report {
	return &loadlimit.Report{Condition: condition.Text, Until: condition.all}
}

// ReadOutcome reads the JSON of a finished --until, as this release or an earlier one wrote it. That file has only the
// commands of the runs on fresh seeds, whose results must be among stored. The outcome has no limits if the file has
// none, as before release 0.9.
func ReadOutcome(text []byte, condition *Condition, stored []*result.Result) (*loadlimit.Report, error) {
	s := NewOutcome(condition)
	var err error
	if s.Runs, err = result.ReadJSON(bytes.NewReader(text)); err != nil {
		return nil, err
	}
	var file struct{ Limits []result.LoadLimit }
	if err := reportjson.Decode(text, &file); err != nil {
		return nil, err
	}
	if err := addTooHighCommands(file.Limits, condition, s.Runs, stored); err != nil {
		return nil, err
	}
	byCommand := map[string]*result.Result{}
	for _, r := range slices.Concat(stored, s.Runs) {
		byCommand[r.Command] = r
	}
	for i, record := range file.Limits {
		l := loadlimit.Limit{Load: record.Setting, Carried: record.Load, Passed: record.TooHigh}
		if l.At, err = runsAt(record.Load, record.Commands, byCommand); err == nil {
			l.Beyond, err = runsAt(record.TooHigh, record.TooHighCommands, byCommand)
		}
		if err != nil {
			return nil, fmt.Errorf("limit %d: %w", i+1, err)
		}
		if record.Confirmed {
			l.Confirmed = intervalsIn(record.Figures, s.Until.Metrics())
		}
		s.Limits = append(s.Limits, l)
	}
	return s, nil
}

// runsAt returns the results of the commands that a limit has for a load, which is 0 if there is none.
func runsAt(load int, commands []string, byCommand map[string]*result.Result) (runs []*result.Result, _ error) {
	if load != 0 && len(commands) == 0 {
		return nil, fmt.Errorf("no run at the load %d is stored", load)
	}
	for _, command := range commands {
		r := byCommand[command]
		if r == nil {
			return nil, fmt.Errorf("a run at the load %d is not stored", load)
		}
		runs = append(runs, r)
	}
	return runs, nil
}

// intervalsIn returns the confidence interval of each metric. It is unknown if the figures lack the metric.
func intervalsIn(figures []result.SeedFigure, metrics []metric.Metric) (intervals []result.Interval) {
	for _, m := range metrics {
		interval := result.Interval{Half: stats.NoInterval}
		if at := slices.IndexFunc(figures, func(f result.SeedFigure) bool { return f.Class == m.Class && f.Metric == m.Name }); at >= 0 {
			interval = figures[at].Mean
		}
		intervals = append(intervals, interval)
	}
	return intervals
}

// addTooHighCommands completes the limits of releases 0.9 to 0.11, which do not say which runs showed a load to be too
// high. Those are the row's runs on the given seeds if they meet the condition, and otherwise its runs on fresh seeds.
// tried are the runs of the JSON, whose rows are in the order of the limits.
func addTooHighCommands(limits []result.LoadLimit, condition *Condition, tried, stored []*result.Result) error {
	if !slices.ContainsFunc(limits, func(l result.LoadLimit) bool { return l.TooHigh != 0 && l.TooHighCommands == nil }) {
		return nil
	}
	rowOf := rowKeys(tried, stored)
	var rows []string
	for _, r := range tried {
		if row := rowOf(r); !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
	}
	if len(rows) != len(limits) {
		return fmt.Errorf("limits has %d entries: want one for each of the %d rows", len(limits), len(rows))
	}
	for i := range limits {
		l := &limits[i]
		isOther := func(r *result.Result) bool {
			return r.Setting(l.Setting) != strconv.Itoa(l.TooHigh) || rowOf(r) != rows[i]
		}
		runs := slices.DeleteFunc(slices.Clone(tried), isOther)
		fresh := slices.DeleteFunc(slices.Clone(stored), func(r *result.Result) bool {
			return isOther(r) || slices.ContainsFunc(runs, func(given *result.Result) bool { return given.Command == r.Command })
		})
		if len(fresh) > 0 && (len(runs) == 0 || !condition.Holds(runs)) {
			runs = fresh
		}
		l.TooHighCommands = nil
		for _, r := range runs {
			l.TooHighCommands = append(l.TooHighCommands, r.Command)
		}
	}
	return nil
}

// rowKeys returns a function whose value is the same for all runs of a row, whatever their load and their seed.
func rowKeys(tried, stored []*result.Result) func(*result.Result) string {
	// The length of a run follows its load and is greater on fresh seeds, so it only counts if the user has swept it. A
	// failed run may be one on a fresh seed.
	lengths := []string{"requests", "warmup", "extend", "run-length", "shorten"}
	if given := slices.DeleteFunc(slices.Clone(tried), func(r *result.Result) bool { return r.Verdict.Failed() }); len(given) > 0 {
		swept := runset.New(given, "shorten")
		lengths = slices.DeleteFunc(lengths, swept.Varies)
	}
	names := slices.DeleteFunc(result.SettingNames(slices.Concat(tried, stored)), func(name string) bool {
		return name == "seed" || slices.Contains(lengths, name)
	})
	return func(r *result.Result) string {
		if r.Settings().Rate > 0 {
			return runset.Key(r, names, "rate")
		}
		return runset.Key(r, names, "clients")
	}
}
