package ranktext

import (
	"interleave/internal/base/layout"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
)

// FormatCell formats a value of the ranking's metric for a table, whose heading has the unit of a rate.
func FormatCell(by rank.By, v float64) string { return prose.Unbroken(by.Metric().FormatCell(v)) }

// formatInSentence formats a value of the ranking's metric for a sentence.
func formatInSentence(by rank.By, v float64) string {
	if by.Metric().Unit == metric.Rate {
		return FormatCell(by, v) + " txn/s"
	}
	return by.Metric().Format(v)
}

// MetricHeading returns a heading such as "Throughput (txn/s)" or "p99 latency".
func MetricHeading(by rank.By) string {
	m := by.Metric()
	title := m.Heading()
	if m.Unit == metric.Rate {
		title += " (txn/s)"
	}
	return title
}

// Superlative returns a phrase such as "highest throughput" or "lowest p99 latency".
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

// ValueCell formats a variant's value for a table, with its marks.
func ValueCell(v *rank.Variant) string {
	if v.Undefined {
		return "–"
	}
	return marked(v, FormatCell(v.By, v.Value.Mean))
}

// RatioCell formats the ratio of a variant's value to that of base for a table, with its confidence interval.
func RatioCell(v, base *rank.Variant) string {
	ratio, ok := v.RatioTo(base)
	switch {
	case !v.Valid() && !v.Undefined:
		return ExclusionText(v)
	case !ok:
		return "–"
	}
	text := prose.MarkUnsteady(v.Unsteady() || base.Unsteady(), prose.Ratio(ratio.Mean)+"×")
	if c, found := v.OtherWork(base); found {
		return prose.Unbroken(text + " " + finding.Mark(c.Kind))
	}
	if ratio.Known() && v.ID != base.ID {
		text += layout.NoBreak + "±" + prose.Ratio(ratio.Half)
	}
	return text
}

// marked marks the text of v's value if that is a lower bound, or if the runs are not in steady state.
func marked(v *rank.Variant, text string) string {
	text = prose.MarkUnsteady(v.Unsteady(), text)
	if v.LowerBound() {
		return "≥" + text
	}
	return text
}

// ValueText is like ValueCell, but appends "/s" if the metric is a rate.
func ValueText(v *rank.Variant) string {
	if v.Undefined || v.By.Metric().Unit != metric.Rate {
		return ValueCell(v)
	}
	return ValueCell(v) + "/s"
}

// ExclusionText returns the text to show instead of a rank for an unranked variant, or "" for a ranked one.
func ExclusionText(v *rank.Variant) string {
	switch v.Exclusion() {
	case rank.Collapsed:
		if verdict := v.State().Evidence.Verdict; verdict.NoProgress() {
			return string(verdict)
		}
		if v.State().Has(outcome.ShutOut) {
			return finding.Mark(finding.ShutOut)
		}
		return finding.Mark(finding.Unstable)
	case rank.NoPeak:
		return finding.Mark(finding.NoPeak)
	case rank.Undefined:
		return finding.Mark(finding.Undefined)
	case rank.NoIsolation, rank.OtherWorkload:
		return "unranked"
	case rank.Failed:
		return finding.Mark(finding.Failed)
	default:
		return ""
	}
}

// Disqualification returns the mark that takes the place of a variant's rank in a standing, or "" if it has a rank.
func Disqualification(s rank.Standing, v *rank.Variant) string {
	if !v.Valid() {
		return ExclusionText(v)
	}
	for _, o := range s.Contenders() {
		if c, found := v.OtherWork(&o); found && o.Ranked() && v.Ranked() {
			return finding.Mark(c.Kind)
		}
	}
	return ""
}

// WeakerHeading introduces the protocols that do not guarantee serializability.
const WeakerHeading = "weaker than serializable"
