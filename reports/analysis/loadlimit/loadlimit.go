// Package loadlimit defines the outcome of --until: the highest load that each protocol carries before a condition becomes
// true. Package loadsearch finds it, and package summary puts it into words.
package loadlimit

import (
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// Limit is the highest load that a search reached before its stop condition became true, for one protocol and
// one combination of settings.
type Limit struct {
	Load string // the setting that was raised: clients or rate
	// Carried is the highest load at which the condition was false, and Passed the lowest at which it was true.
	// Each is 0 if no such load was found. At and Beyond are the runs at those two loads.
	Carried, Passed int
	At, Beyond      []*result.Result
	// Confirmed is nil unless the runs of At have fresh seeds, which the search for the boundary did not use. It then
	// has the 95% confidence interval of each metric of the condition in these runs.
	Confirmed []result.Interval
	// Provisional says that the search was interrupted before it had established Carried.
	Provisional bool
}

// Undecided reports whether the search ended without confirming any load, although the condition was false at some.
func (l Limit) Undecided() bool { return l.Carried == 0 && l.Passed > 1 && !l.Provisional }

// Report is the outcome of raising the load until a condition becomes true.
type Report struct {
	Condition string             // as the user gave it
	Until     metric.Conjunction // its comparisons
	Limits    []Limit
	Runs      []*result.Result // those on the given seeds, and any others that failed
}

// AtLimits returns the runs that stand for the limits.
func (s *Report) AtLimits() (runs []*result.Result) {
	for _, l := range s.Limits {
		runs = append(runs, l.Nearest()...)
	}
	return runs
}

// Nearest returns the runs at the limit or, if no load was carried, at the lowest load.
func (l *Limit) Nearest() []*result.Result {
	if len(l.At) == 0 {
		return l.Beyond
	}
	return l.At
}

// Records returns the limits as a result file has them.
func (s *Report) Records() (records []result.LoadLimit) {
	for _, l := range s.Limits {
		if len(l.Nearest()) == 0 {
			continue
		}
		run := l.Nearest()[0]
		record := result.LoadLimit{
			Protocol: run.Settings().ProtocolLabel, Row: run.Row, Settings: map[string]string{},
			Setting: l.Load, Load: l.Carried, TooHigh: l.Passed, Confirmed: l.Confirmed != nil,
		}
		for _, name := range runset.New(s.Runs, "seed", l.Load).Columns() {
			if value := run.Setting(name); value != "" && name != "protocol" && name != "seed" {
				record.Settings[name] = value
			}
		}
		for _, r := range l.At {
			record.Commands = append(record.Commands, r.Command)
		}
		for _, r := range l.Beyond {
			record.TooHighCommands = append(record.TooHighCommands, r.Command)
		}
		for i, value := range l.Confirmed {
			if value.Known() {
				m := s.Until[i].Metric
				record.Figures = append(record.Figures, result.SeedFigure{Class: m.Class, Metric: m.Name, Mean: value})
			}
		}
		records = append(records, record)
	}
	return records
}
