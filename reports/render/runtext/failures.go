package runtext

import (
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// FailedRuns describes each failed or interrupted run, with the command that reproduces it.
func (w *Writer) FailedRuns() string {
	var b strings.Builder
	for _, r := range w.Results {
		if r.Verdict == result.VerdictOK {
			continue
		}
		text := w.Style.Bad("FAILED") + "  " + w.Name(r) + ": " + w.Wording.Render(label.Failure(r))
		if r.Verdict == result.VerdictCutShort {
			text = w.Style.Bad("INCOMPLETE") + "  " + w.Name(r) + ": " + r.Why
		}
		b.WriteString(w.Wrap(strings.TrimRight(text, " ")))
		b.WriteString(w.AnomalyExamples(violations(r)))
		for _, l := range r.Laws {
			if !l.OK {
				b.WriteString("  " + prose.Wrap("failed check: "+l.Label()+": "+units.Digits(l.Expected)+" expected, "+units.Digits(l.Measured)+" measured", w.Width-2, "    ") + "\n")
			}
		}
		lead := "  reproduce: "
		if r.Measured != nil {
			lead = "  measure again: "
		}
		b.WriteString(lead + w.Suggest.Repeat(r) + "\n")
	}
	return b.String()
}

// violations returns the anomalies that have failed a run. Those that its isolation level allows need have nothing to do with
// its failure. If the result does not say which have violated the level, any of them may have.
func violations(r *result.Result) []result.Anomaly {
	prohibited := slices.DeleteFunc(slices.Clone(r.Isolation.Anomalies), func(a result.Anomaly) bool { return !a.Prohibited })
	if len(prohibited) == 0 && (r.Verdict == result.VerdictIsolation || BrokeUsersInvariant(r)) {
		return r.Isolation.Anomalies
	}
	return prohibited
}

// BrokeUsersInvariant reports whether a run failed the invariant of SQL scripts. Unlike that of a built-in workload, it does not
// name its cause, so the failure shows the allowed anomalies too.
func BrokeUsersInvariant(r *result.Result) bool {
	return r.Verdict == result.VerdictInvariant && r.Settings().Workload == "sql"
}

// AnomalyExamples shows the smallest dependency cycle of each anomaly.
func (w *Writer) AnomalyExamples(anomalies []result.Anomaly) string {
	var b strings.Builder
	for _, a := range anomalies {
		b.WriteString("  " + label.CountedAnomaly(a.Name, &a) + ", smallest example:\n")
		for _, edge := range a.Cycle {
			b.WriteString("    " + prose.Wrap(edge, w.Width-4, "      ") + "\n")
		}
	}
	return b.String()
}

// UpperBoundAnomalies describes the runs without isolation and their anomalies, or returns nil if there
// are no such runs. bounds is the sentence that says for which protocols they are an upper bound.
func (w *Writer) UpperBoundAnomalies(bounds string) []string {
	var sums []result.Anomaly
	var last *result.Result
	runs, checked := uint64(0), false
	for _, r := range w.Results {
		if !r.UpperBound() {
			continue
		}
		runs, last, checked = runs+1, r, checked || r.Isolation.Found != result.Unchecked
		for _, a := range r.Isolation.Anomalies {
			at := slices.IndexFunc(sums, func(s result.Anomaly) bool { return s.Name == a.Name })
			if at < 0 {
				at, sums = len(sums), append(sums, result.Anomaly{Name: a.Name})
			}
			sums[at].Count += a.Count
			sums[at].AtLeast = sums[at].AtLeast || a.AtLeast
		}
	}
	if runs == 0 {
		return nil
	}
	var found []string
	for _, a := range sums {
		found = append(found, label.CountedAnomaly(a.Name, &a))
	}
	text := strings.TrimSpace(label.Protocol(last, last.Settings().ProtocolLabel)+" guarantees no isolation. "+bounds) + " "
	switch {
	case found != nil:
		text += "Anomalies in " + units.Quantity(runs, "run", "runs") + ": " + strings.Join(found, ", ") + "."
	case checked:
		text += "No anomalies occurred."
	default:
		text += "Its history was not checked."
	}
	return []string{text}
}

// ChecksWith returns the names of the checks that have the status.
func ChecksWith(r *result.Result, status result.CheckStatus) string {
	var names []string
	for _, c := range r.Checks {
		if c.Status == status {
			names = append(names, c.Name)
		}
	}
	return strings.Join(names, ", ")
}

// Checks returns a line that names checks other than the isolation check. For CheckPassed, it names the checks
// that passed in every run that made them; for CheckSkipped, those that any run skipped. If some runs were
// measured on real servers or executed by the model of Raft, a check counts as passed only if those runs made it too.
func (w *Writer) Checks(status result.CheckStatus) string {
	var names, others []string
	notMade := func(name string) bool {
		return slices.ContainsFunc(w.Results, func(r *result.Result) bool {
			return (r.Measured != nil || r.RaftModel || r.Settings().Replication == "quorum") && !slices.ContainsFunc(r.Checks, func(k result.Check) bool { return k.Name == name })
		})
	}
	for _, r := range w.Results {
		for _, k := range r.Checks {
			switch {
			case k.Status != status || k.Name == result.IsolationCheck || k.Status == result.CheckSkipped && runset.AnomalousUpperBound(r) && k.Name == result.InvariantCheck:
				others = append(others, k.Name)
			case !slices.Contains(names, k.Name):
				names = append(names, k.Name)
			}
		}
	}
	lead := w.Wording.Sprintf("Skipped%v: ", message.CommandLineOnly(" (see --details)"))
	if status == result.CheckPassed {
		lead, names = "Passed: ", slices.DeleteFunc(names, func(n string) bool { return slices.Contains(others, n) || notMade(n) })
	}
	if len(names) == 0 {
		return ""
	}
	return lead + strings.Join(names, ", ")
}
