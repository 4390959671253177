package summary

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// A column says one thing about each variant of a sheet.
type column struct {
	shown    bool   // it applies to the sheet
	head     string // a newline says where it breaks above bars
	priority priority
	prose    bool // it has words instead of a number, which only the last column may have
	cell     func(entry) answer.Cell
}

// priority decides which columns a terminal omits if a table is too wide. The least important goes first.
type priority int

const (
	essential priority = iota // never omitted
	high
	medium
	low
)

// columns returns those of a table with a row for each variant, from left to right, in any medium. To add a column, add an
// entry to this list.
func (s *sheet) columns() []column {
	bars, peaks, deadlines := s.hasBars(), s.HasPeak() && !s.faults, result.HasDeadlines(s.Results...)
	byStarvation := s.By.Metric().CountsStarved()
	// A deadline usually hides starvation, so the missed share takes the place of the starved share.
	missedInstead := deadlines && s.By != rank.ByMissed && !byStarvation
	// Only one remark ends a row. Bars of measurements end with the error of the prediction instead.
	remarks := !s.Faulted() && s.choice == nil && !(bars && s.model != nil)
	worstClass := s.By == rank.ByStarved && s.some((*result.Result).HasClasses)
	rate, percentile := s.By.Metric().Title()+" (txn/s)", s.percentileToShow()
	if s.some(hasBaseline) && !deadlines {
		rate = "txn/s, faults"
	}

	// The best value of a setting that one can choose.
	all := s.optimumColumns()

	// The availability under faults. The loss, the unavailable time and the findings reflect the columns that can be omitted.
	if s.faults {
		failures := s.some((*result.Result).HadFailures)
		all = append(all, []column{
			{shown: s.some(hasBaseline), head: "txn/s, no" + layout.NoBreak + "faults", priority: low, cell: availability(runtext.FaultFreeThroughput)},
			{shown: true, head: rate, cell: rateUnderFaults},
			{shown: s.some(hasLoss), head: "lost", cell: availability(runtext.ThroughputLost)},
			{shown: deadlines, head: metric.Missed, cell: availability(runtext.MissedShare)},
			{shown: failures, head: runtext.UnavailableTime.Title, cell: availability(runtext.UnavailableTime)},
			{shown: s.some(hasDegradedTime), head: runtext.DegradedTime.Title, cell: availability(runtext.DegradedTime)},
			{shown: failures, head: runtext.LongestFailover.Title, priority: medium, cell: availability(runtext.LongestFailover)},
			{shown: true, head: runtext.TimeToRecover.Title, cell: timeToRecover},
		}...)
	}

	all = append(all, []column{
		// The ranked metric. A page has its interval and its mark in one cell, and charts instead of bars.
		{shown: s.page && !s.faults, head: metricHead(s.By), cell: markedValue},
		{shown: bars, head: s.By.Metric().String(), cell: text(ranktext.ValueText)},
		{shown: bars, head: "95% CI", cell: text(relativeInterval)},
		{shown: s.page && s.model != nil, head: "predicted", cell: s.prediction},
		{shown: bars || s.base != nil && !s.faults, head: s.ratioHead(), cell: s.ratio},
		{shown: bars, cell: s.bar},
		{shown: s.faults && s.some(collapsed), head: "main overhead", priority: high, cell: text(overheadOfCollapse)},

		// Other metrics. Bars have room for three of the main ones, so the conditions choose those that suit the ranking.
		{shown: peaks, head: "clients", cell: text(clients)},
		{shown: bars && !peaks && byStarvation, head: "slowest\nvictim", cell: text(slowestVictim)},
		{shown: bars && !peaks && byStarvation, head: "late", cell: share(result.LateMetric.Metric)},
		s.orRanked(rank.ByThroughput, column{shown: bars && !s.By.Default(), head: "txn/s", cell: text(throughput)}),
		s.orRanked(rank.ByGoodput, column{}),
		s.orRanked(rank.ByAbortRate, column{
			shown: bars && !peaks && !byStarvation && s.By != rank.ByAbortRate,
			head:  "abort\nrate", cell: share(result.AbortRateMetric.Metric),
		}),
		s.orRanked(rank.ByP99, column{
			shown: bars && (s.By.Default() || peaks && byStarvation || !peaks && s.By == rank.ByAbortRate),
			head:  percentile.String() + "\nlatency", cell: latency(percentile),
		}),
		s.orRanked(rank.ByStarved, column{
			shown: bars && !byStarvation && !missedInstead || s.faults && !deadlines,
			head:  "starved", cell: text(starved),
		}),
		s.orRanked(rank.ByMissed, column{shown: bars && missedInstead, head: "missed", cell: share(result.MissedMetric.Metric)}),
		{shown: s.By.Metric().Name != metric.Failed && s.some(hasFailedRequests), head: "failed", cell: share(result.FailedMetric.Metric)},
		{shown: !s.faults && s.By.Metric().Name != metric.ShutOut && s.some(shutsOutClients), head: "clients\nshut out", cell: text(clientsShutOut)},
	}...)
	all = append(all, s.classColumns()...)

	all = append(all, []column{
		// What holds a variant back.
		{shown: remarks && peaks, head: "limited by", prose: true, cell: text(peakLimit)},
		{shown: remarks && !peaks && worstClass, head: "worst class", prose: true, cell: text(starvesMost)},
		{shown: remarks && !peaks && !worstClass && s.hasOverheads(), head: "main overhead\n(% of latency)", priority: high, prose: true, cell: s.overhead},
		{shown: bars && s.model != nil, head: "error", cell: s.predictionError},
	}...)
	return slices.DeleteFunc(all, func(c column) bool { return !c.shown })
}

// mostImportant returns the essential columns, and n of the others.
func mostImportant(columns []column, n int) (kept []column) {
	var optional []int
	for i, c := range columns {
		if c.priority != essential {
			optional = append(optional, i)
		}
	}
	slices.SortStableFunc(optional, func(i, j int) int { return cmp.Compare(columns[i].priority, columns[j].priority) })
	for i, c := range columns {
		if !slices.Contains(optional[n:], i) {
			kept = append(kept, c)
		}
	}
	return kept
}

// orRanked returns a column that marks the leaders in a metric if the sheet ranks that too, and otherwise the plain column.
func (s *sheet) orRanked(by rank.By, plain column) column {
	for _, other := range s.others {
		if other.By.Metric() == by.Metric() {
			return s.rankedColumn(other)
		}
	}
	return plain
}

// rankedColumn has the values of one of the other metrics, and its sole leaders.
func (s *sheet) rankedColumn(other *rank.Conclusion) column {
	return column{shown: true, head: metricHead(other.By), cell: func(e entry) answer.Cell {
		standing := other.Standings[e.conf]
		cell := ranktext.MarkedCell(standing, standing.Variant(e.Name))
		switch {
		case s.allIntervals:
			return cell
		case cell.Mark == answer.Best && standing.FairWinner() != nil:
			return answer.Cell{Text: cell.Text, Mark: answer.Best}
		default:
			return answer.Cell{Text: cell.Text}
		}
	}}
}

// classColumns returns a column for each of the other metrics that covers one class.
func (s *sheet) classColumns() (all []column) {
	for _, other := range s.others {
		if other.By.Metric().Class != metric.All {
			all = append(all, s.rankedColumn(other))
		}
	}
	return all
}

// optimumColumns returns the columns with the best value of each protocol, and with the values that tie with it.
func (s *sheet) optimumColumns() (all []column) {
	if !s.atOptima() {
		return nil
	}
	for i, head := range ranktext.OptimumHeads(s.choice) {
		all = append(all, column{shown: true, head: head, cell: func(e entry) answer.Cell { return ranktext.OptimumCells(s.choice, e.Variant)[i] }})
	}
	return all
}

func metricHead(by rank.By) string { return label.InSentence(ranktext.MetricHeading(by)) }

func (s *sheet) ratioHead() string {
	switch {
	case s.base != nil:
		return "vs " + s.base.PlainName
	case s.vsFirst:
		return "vs first"
	default:
		return "vs best"
	}
}

// percentileToShow returns the first percentile that the condition of a peak bounds, and otherwise p99. Beside such a bound,
// p99 could look like a violation.
func (s *sheet) percentileToShow() metric.Metric {
	if s.HasPeak() && s.By.Default() {
		bounds, _ := peakload.ParseCondition(s.Results[0].Settings().SubjectTo) // nil if it names a metric that this build lacks
		for _, m := range bounds.Metrics() {
			if _, ok := metric.ParsePercentile(m.Name); ok {
				return m
			}
		}
	}
	return result.P99Metric.Metric
}

// The conditions of the columns.

func (s *sheet) some(holds func(*result.Result) bool) bool {
	return slices.ContainsFunc(s.Results, holds)
}

func (s *sheet) hasOverheads() bool {
	return slices.ContainsFunc(s.Configurations, func(conf rank.Configuration) bool { return slices.ContainsFunc(conf.Variants, hasOverhead) })
}

func hasOverhead(v rank.Variant) bool { return v.MainOverhead().Share > 0 }

func hasBaseline(r *result.Result) bool {
	return r.Faulted() && r.Availability.FaultFreeThroughput() > 0
}

func hasLoss(r *result.Result) bool { return r.Availability.ThroughputLost != nil }

// hasDegradedTime is false in an open loop, where the degraded time is usually the rest of the time to recover.
func hasDegradedTime(r *result.Result) bool { return !runset.JudgedByBacklog(r) }

func collapsed(r *result.Result) bool { return r.RecoveryVerdict() == result.Collapsed }

// hasFailedRequests reports whether some requests failed, and the missed share does not count them.
func hasFailedRequests(r *result.Result) bool {
	return r.Errors > 0 || r.GivenUp+r.TurnedAway > 0 && !result.HasDeadlines(r)
}

var shutOut = result.KnownMetrics().MustParse(metric.ShutOut)

// shutsOutClients reports whether some clients were not served in the window. It is false for a steady run, where that only
// means that the window is shorter than the slowest requests.
func shutsOutClients(r *result.Result) bool {
	clients, _ := shutOut.Of(r)
	return clients > 0 && r.Outcome().Has(outcome.ShutOut|outcome.NotSteady)
}

// The cells of the columns.

// text returns the cells of a column that has neither intervals nor marks.
func text(of func(*rank.Variant) string) func(entry) answer.Cell {
	return func(e entry) answer.Cell { return answer.Cell{Text: of(e.Variant)} }
}

func share(m metric.Metric) func(entry) answer.Cell {
	return text(func(v *rank.Variant) string { return runtext.ShareCell(m, v.Runs...) })
}

func latency(m metric.Metric) func(entry) answer.Cell {
	return text(func(v *rank.Variant) string {
		mean, defined := metric.Mean(m, v.Runs)
		if !defined {
			return "–"
		}
		return prose.Time(mean)
	})
}

func markedValue(e entry) answer.Cell { return ranktext.MarkedCell(e.standing, e.Variant) }

// relativeInterval formats the half-width of a variant's confidence interval, relative to its value unless that is a share.
func relativeInterval(v *rank.Variant) string {
	switch m, t := v.By.Metric(), v.Value; {
	case t.Known() && m.Unit == metric.Share:
		return "±" + m.FormatDifference(max(t.Half, 0.001))
	case t.Known() && t.Mean > 0:
		return "±" + units.Share(max(t.Half/t.Mean, 0.001))
	default:
		return "–"
	}
}

// ratio returns a variant's value relative to that of the base, the first or the best variant, or says why it has none.
func (s *sheet) ratio(e entry) answer.Cell {
	if s.base != nil {
		if base := e.standing.WithID(s.base.ID); base != nil {
			return answer.Cell{Text: ranktext.RatioCell(e.Variant, base)}
		}
		return answer.Cell{Text: "–"}
	}
	standing := e.standing
	top, best := &standing.Contenders()[0], standing.Best()
	reason := ranktext.Disqualification(standing, e.Variant)
	// A value that is too low is no baseline for one that is not.
	biasedBaseline := top.Bias() != 0 && e.Bias() == 0
	alike := top.Ranked() && standing.Outcome != rank.Unlike && standing.Outcome != rank.Withheld && !e.Unlike(top) && !biasedBaseline
	if s.vsFirst && e.Valid() { // Other conditions are meant to be other work, and none of them is best.
		top, best = &standing.Variants[0], ""
		reason, alike = "", top.Valid()
	}
	switch {
	case reason != "":
		return answer.Cell{Text: reason, Mark: answer.Warning}
	case e.TooShort():
		return answer.Cell{Text: s.Style.Wait(finding.Mark(finding.TooShort))}
	case e.Name == best:
		return answer.Cell{Text: s.Style.Good("best")}
	case alike && top.Value.Mean > 0 && e.Value.Mean >= 0:
		return answer.Cell{Text: prose.MarkUnsteady(e.Unsteady() || top.Unsteady(), units.Digits(e.Value.Mean/top.Value.Mean)+"×")}
	default:
		return answer.Cell{Text: "–"}
	}
}

// bar scales each configuration separately, or an easy one would shrink the others to nothing. Measurements share their scale
// with their predictions.
func (s *sheet) bar(e entry) answer.Cell {
	variants := s.Configurations[e.conf].Variants
	if s.model != nil {
		if predictions, _ := predictionOf(&variants[0], s.model); predictions != nil {
			variants = slices.Concat(variants, predictions.Variants)
		}
	}
	longest := max(e.Value.Mean, 1e-9)
	for _, v := range variants {
		longest = max(longest, v.Value.Mean)
	}
	return answer.Cell{Bar: max(e.Value.Mean, 0) / longest}
}

func throughput(v *rank.Variant) string { return units.Rate(v.Throughput().Mean) }

func starved(v *rank.Variant) string { return runtext.StarvedShare(metric.All, v.Runs...) }

func starvesMost(v *rank.Variant) string { return runset.WorstClass(v.Runs) }

// slowestVictim says how badly the starved requests of the ranked class fare. Their share only says how many there are.
func slowestVictim(v *rank.Variant) string {
	class := v.By.Metric().Class
	if v.By == rank.ByStarved {
		class = runset.WorstClass(v.Runs)
	}
	ns := runset.SlowestVictim(class, v.Runs...)
	return prose.OrDash(uint64(ns), prose.Time(float64(ns)))
}

func clients(v *rank.Variant) string {
	if p := v.Runs[0].Peak; p != nil {
		return strconv.Itoa(p.Clients)
	}
	return runset.Clients(v.Runs[0])
}

func clientsShutOut(v *rank.Variant) string {
	clients, defined := metric.Mean(shutOut, v.Runs)
	if !defined {
		return "–"
	}
	return units.Count(uint64(math.Ceil(clients)))
}

func peakLimit(v *rank.Variant) string {
	if p := v.Runs[0].Peak; p != nil {
		return label.PeakLimit(p)
	}
	return ""
}

func (s *sheet) overhead(e entry) answer.Cell {
	return answer.Cell{Text: ranktext.OverheadCell(e.Variant, s.Style)}
}

func availability(m runtext.AvailabilityMetric) func(entry) answer.Cell {
	return func(e entry) answer.Cell {
		return answer.Cell{Text: runtext.AvailabilityCells(e.Runs, m)[0], Interval: runtext.AvailabilityHalfWidths(e.Runs, m)[0]}
	}
}

func rateUnderFaults(e entry) answer.Cell {
	cell := answer.Cell{Text: units.Rate(e.Value.Mean)}
	if slices.ContainsFunc(e.Runs, func(r *result.Result) bool { return r.Verdict.Failed() }) {
		cell = answer.Cell{Text: "FAILED", Mark: answer.Warning}
	}
	if e.Value.Known() {
		cell.Interval = "±" + units.Rate(e.Value.Half)
	}
	return cell
}

func timeToRecover(e entry) answer.Cell {
	cell := availability(runtext.TimeToRecover)(e)
	if runset.Unrecovered(e.Runs) != nil {
		cell.Mark = answer.Warning
	}
	return cell
}

// overheadOfCollapse describes the seeds that collapsed.
func overheadOfCollapse(v *rank.Variant) string {
	if runs := runset.Unrecovered(v.Runs); runs != nil && collapsed(runs[0]) {
		return prose.Unbroken(finding.Overhead(runset.MeanBacklog(runs)))
	}
	return "–"
}
