package labs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/course/labs/labreport"
	"interleave/course/sessions"
	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/reports"
	"interleave/sim/stepwise"
	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
)

// value computes a table cell, with one function for each kind of case that it applies to.
type value struct {
	argument string         // placeholder for the required argument, if any
	tone     labreport.Tone // of a text other than none

	outcome  func(o *Outcome, argument string) string // all kinds
	sessions func(r *sessions.Result, argument string) string
	schedule func(r *stepwise.Result, argument string) string
	run      func(r *reports.Result) string
}

// values are the names allowed in Table.Values. docs/reference/schedules.md describes them.
var values = map[string]value{
	"outcome":  {outcome: summary},
	"measured": {outcome: func(o *Outcome, _ string) string { return o.Measured }},
	"show":     {argument: "COLUMN", outcome: shownColumn},
	"counter":  {argument: "NAME", outcome: counterValue},
	"log":      {outcome: logRecords},

	"class-latency": {argument: "CLASS", outcome: classLatency},

	"waits": {
		tone:     labreport.Waits,
		sessions: func(r *sessions.Result, _ string) string { return lines(r.Waited()) },
		schedule: func(r *stepwise.Result, _ string) string { return lines(scheduleWaits(r)) },
		run:      measured("lock_waits", "%.0f", 1),
	},
	"aborts": {
		tone:     labreport.Bad,
		schedule: func(r *stepwise.Result, _ string) string { return lines(scheduleAborts(r)) },
		run:      measured("aborted_attempts", "%.0f", 1),
	},
	"commits": {
		schedule: func(r *stepwise.Result, _ string) string { return list(commitOrder(r)) },
		run:      measured("committed", "%.0f", 1),
	},

	"reads":        {argument: "SESSION", sessions: queryResults},
	"updated":      {argument: "SESSION", sessions: updatedRows},
	"failed":       {sessions: failedStatements},
	"errors":       {tone: labreport.Bad, sessions: func(r *sessions.Result, _ string) string { return lines(r.Errors()) }},
	"anomalies":    {tone: labreport.Bad, run: runAnomalies, sessions: func(r *sessions.Result, _ string) string { return list(r.AnomalyNames()) }},
	"old-versions": {sessions: func(r *sessions.Result, _ string) string { return fmt.Sprint(r.OldVersions) }},

	"states":           {argument: "TRANSACTION", schedule: func(r *stepwise.Result, txn string) string { return strings.Join(states(r, txn), " → ") }},
	"read-phase":       {argument: "TRANSACTION", schedule: func(r *stepwise.Result, txn string) string { return occPhases(r, txn).read }},
	"validation-phase": {argument: "TRANSACTION", schedule: func(r *stepwise.Result, txn string) string { return occPhases(r, txn).validation }},
	"write-phase":      {argument: "TRANSACTION", schedule: func(r *stepwise.Result, txn string) string { return occPhases(r, txn).write }},

	"attempts":    {run: func(r *reports.Result) string { return fmt.Sprint(r.FinishedAttempts()) }},
	"throughput":  {run: measured("throughput", "%.0f", 1)},
	"latency":     {run: measured("latency_mean_ns", "%.1f", 1e6)},
	"blocked":     {run: func(r *reports.Result) string { return milliseconds(r.LockWaitNS) }},
	"fsyncs":      {run: measured("fsyncs", "%.0f", 1)},
	"escalations": {run: measured("counter_escalations", "%.0f", 1)},
	"unavailable": {run: measured("unavailable_ns", "%.0f", 1e6)},
	"failover":    {run: failoverTimes},

	"commit-wait":  {run: meanCommitWait("commit-wait-time")},
	"exposed-wait": {run: meanCommitWait("commit-wait-exposed")},
}

const (
	none          = "none"
	notApplicable = "n/a"
)

func list(items []string) string  { return cmp.Or(strings.Join(items, ", "), none) }
func lines(items []string) string { return cmp.Or(strings.Join(items, "\n"), none) }

func milliseconds(ns int64) string { return fmt.Sprintf("%.0f", float64(ns)/1e6) }

// measured shows a metric of the run in multiples of unit.
func measured(name, format string, unit float64) func(*reports.Result) string {
	return func(r *reports.Result) string {
		if v, defined := r.Measure("all", name); defined {
			return fmt.Sprintf(format, v/unit)
		}
		return notApplicable
	}
}

// meanCommitWait shows a counter of time in ms per commit that had a commit wait.
func meanCommitWait(counter string) func(*reports.Result) string {
	return func(r *reports.Result) string {
		if n := r.ProtocolExtra["commit-waits"]; n > 0 {
			return fmt.Sprintf("%.1f", float64(r.ProtocolExtra[counter])/float64(n)/1e6)
		}
		return notApplicable
	}
}

func runAnomalies(r *reports.Result) string {
	var names []string
	for _, a := range r.Isolation.Anomalies {
		names = append(names, a.Name)
	}
	return list(names)
}

func failoverTimes(r *reports.Result) string {
	if !r.Faulted() {
		return notApplicable
	}
	var times []string
	for _, f := range r.Availability.Failovers {
		times = append(times, milliseconds(f.DurationNS))
	}
	return list(times)
}

// summary describes a case of any kind in one cell.
func summary(o *Outcome, _ string) string {
	var parts []string
	switch r := o.result; {
	case r == nil:
		return o.Text
	case r.sessions != nil:
		parts = r.sessions.Waited()
		if r.saw != "" {
			parts = append(parts, r.saw+" reads "+queryResults(r.sessions, r.saw))
		}
		parts = append(parts, r.sessions.Describe())
	case r.schedule != nil:
		parts = append(scheduleWaits(r.schedule), "committed: "+list(commitOrder(r.schedule)), "aborted: "+list(scheduleAborts(r.schedule)))
	case r.run != nil:
		if r.shown.Columns != nil {
			parts = append(parts, r.shown.Text())
		}
		parts = append(parts, runCounts(r.run))
	default:
		return "several interleavings (see " + message.Option("details").String() + ")"
	}
	return strings.Join(parts, "; ")
}

func runCounts(r *reports.Result) string {
	return fmt.Sprintf("%d committed, %d aborted, %.0f txn/s", r.Committed, r.AbortedAttempts, r.Throughput)
}

func shownColumn(o *Outcome, name string) string {
	if o.result == nil {
		return ""
	}
	at := slices.Index(o.result.shown.Columns, name)
	if at < 0 {
		return ""
	}
	var cells []string
	for _, row := range o.result.shown.Rows {
		cells = append(cells, input.Printable(row[at]))
	}
	return list(cells)
}

// counterValue shows a protocol's registered counter.
func counterValue(o *Outcome, name string) string {
	registered := slices.ContainsFunc(txnproto.Counters(), func(c *txnproto.Counter) bool { return c.Name == name })
	if !registered || o.result == nil || o.result.run == nil {
		return ""
	}
	return fmt.Sprint(o.result.run.ProtocolExtra[name])
}

func classLatency(o *Outcome, class string) string {
	if o.result == nil || o.result.run == nil {
		return ""
	}
	if ns, defined := o.result.run.Measure(class, "latency_mean_ns"); defined {
		return fmt.Sprintf("%.1f", ns/1e6)
	}
	return ""
}

func logRecords(o *Outcome, _ string) string {
	const limit = 12
	if o.result == nil || o.result.log == nil {
		return ""
	}
	var records []string
	for i, rows := range o.result.log {
		if i == limit {
			records = append(records, fmt.Sprintf("… (%d records)", len(o.result.log)))
			break
		}
		records = append(records, fmt.Sprintf("%d. commit %s", i+1, rows))
	}
	return lines(records)
}

// perStatement joins the non-empty texts of a session's statements. It returns "" if there is no
// such session.
func perStatement(r *sessions.Result, session string, text func(*trace.Reply) string) string {
	var all []string
	for i := range r.Trace {
		if s := &r.Trace[i]; r.SessionNames[s.Txn] == session {
			all = append(all, text(cmp.Or(s.Reply, &trace.Reply{})))
		}
	}
	if all == nil {
		return ""
	}
	return cmp.Or(strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), ", then "), notApplicable)
}

func queryResults(r *sessions.Result, session string) string {
	return perStatement(r, session, func(e *trace.Reply) string {
		switch {
		case e.Columns == nil || e.Error != "":
			return ""
		case len(e.Columns) > 1 || len(e.Rows) == 0:
			return tracefmt.Rows(e.Columns, e.Rows)
		case len(e.Rows) == 1:
			return input.Printable(e.Rows[0][0])
		default:
			return "{" + input.Printable(list(slices.Concat(e.Rows...))) + "}"
		}
	})
}

func updatedRows(r *sessions.Result, session string) string {
	return perStatement(r, session, func(e *trace.Reply) string {
		if count, ok := strings.CutPrefix(e.Tag, "UPDATE "); ok {
			return count
		}
		return ""
	})
}

// failedStatements lists the first keyword of each statement that returned an error.
func failedStatements(r *sessions.Result, _ string) string {
	var verbs []string
	for i := range r.Trace {
		if words := strings.Fields(r.Trace[i].Op.Text); r.Trace[i].Decision == trace.Failed && len(words) > 0 {
			verbs = append(verbs, input.Printable(strings.ToUpper(words[0])))
		}
	}
	return list(verbs)
}
