package reports

import (
	"slices"
	"strings"

	"interleave/internal/base/units"
)

func (c *runWriter) failedRuns() string {
	var b strings.Builder
	for _, r := range c.results {
		if r.Verdict == VerdictOK {
			continue
		}
		text := c.style.Bad("FAILED") + "  " + c.name(r) + ": " + failureLabel(r)
		if r.Verdict == VerdictCutShort {
			text = c.style.Bad("INCOMPLETE") + "  " + c.name(r) + ": " + r.Why
		}
		b.WriteString(c.wrap(strings.TrimRight(text, " ")))
		b.WriteString(c.anomalyExamples(r))
		for _, l := range r.Laws {
			if !l.OK {
				b.WriteString("  " + wrap("failed check: "+l.Label()+": "+units.Digits(l.Expected)+" expected, "+units.Digits(l.Measured)+" measured", c.width-2, "    ") + "\n")
			}
		}
		b.WriteString("  reproduce: " + r.Command + "\n")
	}
	return b.String()
}

func (c *runWriter) anomalyExamples(r *Result) string {
	var b strings.Builder
	for _, a := range r.Isolation.Anomalies {
		b.WriteString("  " + a.Name + " × " + anomalyCount(&a) + ", smallest example:\n")
		for _, edge := range a.Cycle {
			b.WriteString("    " + wrap(edge, c.width-4, "      ") + "\n")
		}
	}
	return b.String()
}

// upperBoundAnomalies describes the runs without isolation, if there are any: what they bound, in the
// given sentence, and their anomalies.
func (c *runWriter) upperBoundAnomalies(bounds string) []string {
	var sums []Anomaly
	var last *Result
	runs, checked := uint64(0), false
	for _, r := range c.results {
		if !r.UpperBound() {
			continue
		}
		runs, last, checked = runs+1, r, checked || r.Isolation.Found != Unchecked
		for _, a := range r.Isolation.Anomalies {
			at := slices.IndexFunc(sums, func(s Anomaly) bool { return s.Name == a.Name })
			if at < 0 {
				at, sums = len(sums), append(sums, Anomaly{Name: a.Name})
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
		found = append(found, unbroken(a.Name+" × "+anomalyCount(&a)))
	}
	text := strings.TrimSpace(protocolLabel(last, last.Setting("protocol"))+" guarantees no isolation. "+bounds) + " "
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

// checksWith returns the names of the checks that have the status.
func checksWith(r *Result, status CheckStatus) string {
	var names []string
	for _, c := range r.Checks {
		if c.Status == status {
			names = append(names, c.Name)
		}
	}
	return strings.Join(names, ", ")
}

// checks names the checks other than isolation that passed in all runs that made them, or those that
// any of them skipped. Beside measured runs, a check has passed only if it was made on the real servers.
func (c *runWriter) checks(status CheckStatus) string {
	var names, others []string
	notMeasured := func(name string) bool {
		return slices.ContainsFunc(c.results, func(r *Result) bool {
			return r.Measured != nil && !slices.ContainsFunc(r.Checks, func(k Check) bool { return k.Name == name })
		})
	}
	for _, r := range c.results {
		for _, k := range r.Checks {
			switch {
			case k.Status != status || k.Name == IsolationCheck || k.Status == CheckSkipped && anomalousUpperBound(r) && k.Name == InvariantCheck:
				others = append(others, k.Name)
			case !slices.Contains(names, k.Name):
				names = append(names, k.Name)
			}
		}
	}
	lead := "Skipped (see --details): "
	if status == CheckPassed {
		lead, names = "Passed: ", slices.DeleteFunc(names, func(n string) bool { return slices.Contains(others, n) || notMeasured(n) })
	}
	if len(names) == 0 {
		return ""
	}
	return lead + strings.Join(names, ", ")
}
