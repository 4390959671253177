package ranktext

import (
	"math"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/label"
	"interleave/reports/render/plot"
)

// MarkedCell returns a variant's value with its place in a standing. If it has no rank, the reason takes the place of
// its confidence interval.
func MarkedCell(s rank.Standing, v *rank.Variant) answer.Cell {
	cell := answer.Cell{Text: ValueCell(v)}
	if mark := s.Mark(v); mark == rank.MarkBest {
		cell.Mark = answer.Best
	} else if mark == rank.MarkShared && s.IsTied(v) {
		cell.Mark = answer.Tied
	}
	switch reason := Disqualification(s, v); {
	case v.Exclusion() == rank.Undefined:
		cell.Text = reason
	case reason != "":
		cell.Interval, cell.Mark = reason, answer.Warning
	case v.TooShort():
		cell.Interval, cell.Mark = finding.Mark(finding.TooShort), answer.Warning
	case v.Value.Known() && v.Value.Half > 0:
		cell.Interval = IntervalText(v)
	}
	return cell
}

// IntervalText returns the half-width of a variant's confidence interval or, if that is wide or would
// take a share beyond 100%, its ends.
func IntervalText(v *rank.Variant) string {
	switch m, i := v.By.Metric(), v.Value; {
	case i.Mean >= 0 && i.Half > i.Mean/2, m.Unit == metric.Share && i.Mean <= 1 && i.Mean+i.Half > 1:
		e := plot.Measure{By: v.By}.Ends(i, v.Runs)
		return "(" + FormatCell(v.By, max(e.Low, 0)) + " to " + FormatCell(v.By, e.High) + ")"
	case m.Unit == metric.Rate && !units.HasDecimals(i.Mean):
		return "±" + units.Count(uint64(max(1, math.Round(i.Half))))
	case m.Unit == metric.Time && i.Mean > 0: // a time could have another unit than the mean
		return "±" + units.Share(max(i.Half/i.Mean, 0.001))
	default:
		return "±" + m.FormatDifference(i.Half)
	}
}

// RowName returns the name of a variant in a table with marks. It has the capitals that papers use, since "to" reads as a word.
func RowName(v *rank.Variant) string {
	if v.Runs[0].Row == nil {
		return label.Capitals(v.Name)
	}
	return v.Name
}

// LeaderCell names the winner of a standing, or says why it has none, and gives the best value. Unless the table has
// rivals anywhere, it gives only the value.
func LeaderCell(s rank.Standing, rivals bool) answer.Cell {
	switch top := &s.Contenders()[0]; {
	case !top.Valid():
		return MarkedCell(s, top)
	case !rivals:
		return answer.Cell{Text: ValueCell(top)}
	case s.Verdict() == rank.Won:
		return answer.Cell{Text: RowName(top), Interval: ValueCell(top)}
	case s.Verdict() == rank.Tied:
		return answer.Cell{Text: Verdicts[rank.Tied], Interval: ValueCell(top)}
	default:
		return answer.Cell{Interval: Verdicts[s.Verdict()]}
	}
}
