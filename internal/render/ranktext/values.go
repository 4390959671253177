package ranktext

import (
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/render/prose"
)

// FormatCell formats a value of the ranking's metric. It omits the unit of a rate, which the heading has.
func FormatCell(by rank.By, v float64) string {
	m := by.Metric()
	if m.Unit == metric.Rate {
		m.Unit = metric.Number
	}
	return prose.Unbroken(m.Format(v))
}

// formatInSentence formats a value of the ranking's metric for a sentence.
func formatInSentence(by rank.By, v float64) string {
	if by.Metric().Unit == metric.Rate {
		return FormatCell(by, v) + " txn/s"
	}
	return by.Metric().Format(v)
}

// MetricHeading is "Throughput (txn/s)" or "p99 latency".
func MetricHeading(by rank.By) string {
	m := by.Metric()
	title := m.Heading()
	if m.Unit == metric.Rate {
		title += " (txn/s)"
	}
	return title
}

// Superlative is "highest throughput" or "lowest p99 latency".
func Superlative(by rank.By) string {
	if by.Sign() > 0 {
		return "highest " + by.Metric().Title()
	}
	return "lowest " + by.Metric().Title()
}

// RankedBy names the metric and its direction.
func RankedBy(by rank.By) string {
	return "Ranked by " + by.Metric().Title() + " (" + by.Metric().Better.String() + " is better)"
}

// ValueCell is c's value for a table, marked if it is not in steady state.
func ValueCell(c *rank.Variant) string {
	if c.Undefined {
		return "–"
	}
	return prose.MarkUnsteady(c.Unsteady(), FormatCell(c.By, c.Value.Mean))
}

// ValueText is cell with the unit of rates.
func ValueText(c *rank.Variant) string {
	if c.Undefined || c.By.Metric().Unit != metric.Rate {
		return ValueCell(c)
	}
	return ValueCell(c) + "/s"
}

// ExclusionText returns the text that replaces the rank of a variant that has none, and otherwise "".
func ExclusionText(c *rank.Variant) string {
	switch c.Exclusion() {
	case rank.Collapsed:
		if v := runset.FirstCollapsed(c.Runs).Verdict; v.NoProgress() {
			return string(v)
		}
		return "unstable"
	case rank.Undefined:
		return "undefined"
	case rank.NoIsolation:
		return "unranked"
	default:
		return ""
	}
}

const WeakerHeading = "weaker than serializable"
