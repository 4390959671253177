package reports

import "interleave/internal/analysis/metric"

// formatCell formats a value of the ranking's metric. It omits the unit of a rate, which the heading has.
func formatCell(by rankBy, v float64) string {
	m := by.Metric()
	if m.Unit == metric.Rate {
		m.Unit = metric.Number
	}
	return unbroken(m.Format(v))
}

// formatInSentence formats a value of the ranking's metric for a sentence.
func formatInSentence(by rankBy, v float64) string {
	if by.Metric().Unit == metric.Rate {
		return formatCell(by, v) + " txn/s"
	}
	return by.Metric().Format(v)
}

// metricHeading is "Throughput (txn/s)" or "p99 latency".
func metricHeading(by rankBy) string {
	m := by.Metric()
	title := m.Heading()
	if m.Unit == metric.Rate {
		title += " (txn/s)"
	}
	return title
}

// superlative is "highest throughput" or "lowest p99 latency".
func superlative(by rankBy) string {
	if by.sign() > 0 {
		return "highest " + by.Metric().Title()
	}
	return "lowest " + by.Metric().Title()
}

// rankedByText names the metric and its direction.
func rankedByText(by rankBy) string {
	return "Ranked by " + by.Metric().Title() + " (" + by.Metric().Better.String() + " is better)"
}

// valueCell is c's value for a table, marked if it is not in steady state.
func valueCell(c *contestant) string {
	if c.undefined {
		return "–"
	}
	return doubted(c.unsteady(), formatCell(c.by, c.value.Mean))
}

// valueText is cell with the unit of rates.
func valueText(c *contestant) string {
	if c.undefined || c.by.Metric().Unit != metric.Rate {
		return valueCell(c)
	}
	return valueCell(c) + "/s"
}

// exclusionText returns the text that replaces the rank of a variant that has none, and otherwise "".
func exclusionText(c *contestant) string {
	switch c.exclusion() {
	case collapsed:
		if v := firstCollapsed(c.runs).Verdict; v.NoProgress() {
			return string(v)
		}
		return "unstable"
	case undefinedValue:
		return "undefined"
	case noIsolation:
		return "unranked"
	default:
		return ""
	}
}

const weakerHeading = "weaker than serializable"
