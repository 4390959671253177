package webwatch

import (
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/txnproto"
)

// A Metric has the words for one of the values on a card. Every list of metrics or readings is in the order of plot.Main.
type Metric struct {
	Name    string `json:"name"`
	Short   string `json:"short"` // for the table of a narrow screen
	Meaning string `json:"meaning"`
}

// A Reading is the value of a metric.
type Reading struct {
	Value float64 `json:"value"` // for the length of its bar
	Text  string  `json:"text"`
	Unit  string  `json:"unit"`
	// Detail has the confidence interval or the counts behind the value, or is "".
	Detail string `json:"detail"`
	// Worst is the worst of the requests in a starved share, or 0.
	Worst txnproto.RequestID `json:"worst,omitempty"`
}

// cardMetrics says how a card shows each measure of plot.Main.
var cardMetrics = map[plot.Measure]struct {
	words Metric
	read  func(*result.Result) Reading
}{
	plot.Throughput: {Metric{"Throughput", "txn/s", "commits per second"}, throughputReading},
	plot.AbortRate:  {Metric{"Abort rate", "Aborts", "share of attempts that abort"}, abortsReading},
	plot.Latency:    {Metric{"p99 latency", "p99", "99% of transactions are faster"}, latencyReading},
	plot.Starvation: {Metric{"Starved", "Starved", "took very long while many others overtook it"}, starvedReading},
}

func metrics() (all []Metric) {
	for _, m := range plot.Main {
		all = append(all, cardMetrics[m].words)
	}
	return all
}

func readingsOf(r *result.Result) (all []Reading) {
	for _, m := range plot.Main {
		all = append(all, cardMetrics[m].read(r))
	}
	return all
}

var nothingFinished = Reading{Text: "–", Detail: "No request finished."}

func throughputReading(r *result.Result) Reading {
	out := Reading{Value: r.Throughput, Text: units.Rate(r.Throughput), Unit: "txn/s"}
	if i := r.Confidence.Throughput; i.Known() {
		out.Detail = "95% confidence interval: ±" + units.Rate(i.Half) + " txn/s"
	}
	if steady.Of(r).NotSteady() {
		out.Text, out.Detail = prose.UnsteadyMark+out.Text, "The run is too short, or not in steady state."
	}
	return out
}

func abortsReading(r *result.Result) Reading {
	if r.FinishedAttempts() == 0 {
		return nothingFinished
	}
	return Reading{Value: r.AbortRatio, Text: units.Share(r.AbortRatio), Detail: units.Quantity(r.AbortedAttempts, "attempt", "attempts") + " aborted"}
}

func latencyReading(r *result.Result) Reading {
	if r.Committed == 0 {
		return nothingFinished
	}
	text, unit, _ := strings.Cut(units.Time(r.Latency.P99NS), " ")
	return Reading{Value: float64(r.Latency.P99NS), Text: text, Unit: unit, Detail: "median: " + units.Time(r.Latency.P50NS)}
}

// starvedReading returns the starved share, and names the class that has it. The runs choose their own lengths, so only a share can be
// compared.
func starvedReading(r *result.Result) Reading {
	runs := []*result.Result{r}
	if runset.StarvedUndefined(metric.All, r) {
		return Reading{Text: "–", Detail: "The run is too short for transactions to starve."}
	}
	class, of := metric.All, ""
	if worst := runset.WorstClass(runs); worst != "" && r.HasClasses() {
		class, of = worst, " of class "+worst
	}
	k, share := r.MeasuredClass(class), result.StarvedMetric.Value(r, metric.All)
	detail := units.Count(k.Starved) + " of " + units.Quantity(k.Requests(), "transaction", "transactions") + of
	if slowest := runset.SlowestVictim(class, r); slowest > 0 {
		detail += "; the slowest took " + units.Time(slowest)
	}
	if why := runtext.Hidden(result.StarvedMetric.Metric, r); why != "" {
		detail += "; " + why
	}
	return Reading{Value: share, Text: units.Share(share), Detail: detail, Worst: worstRequest(r)}
}
