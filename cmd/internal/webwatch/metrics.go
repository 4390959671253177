package webwatch

import (
	"strings"

	"interleave/internal/base/units"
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
	read  func(r *result.Result, class string, value result.Interval) Reading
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

// readingsOf returns the metrics of all requests, or of those of a phase.
func readingsOf(r *result.Result, class string) (all []Reading) {
	for _, m := range plot.Main {
		value, defined := r.Estimate(class, m.By.Metric().Name)
		reading := Reading{Text: "–", Detail: "No request finished."}
		if defined {
			reading = cardMetrics[m].read(r, class, value)
			reading.Value = value.Mean
		} else if m == plot.Starvation && runset.StarvedUndefined(class, r) {
			reading.Detail = "The run is too short for transactions to starve."
		}
		all = append(all, reading)
	}
	return all
}

func throughputReading(r *result.Result, _ string, value result.Interval) Reading {
	out := Reading{Text: units.Rate(value.Mean), Unit: "txn/s"}
	if value.Known() {
		out.Detail = "95% confidence interval: ±" + units.Rate(value.Half) + " txn/s"
	}
	if steady.Of(r).NotSteady() {
		out.Text, out.Detail = prose.UnsteadyMark+out.Text, "The run is too short, or not in steady state."
	}
	return out
}

func abortsReading(r *result.Result, class string, value result.Interval) Reading {
	return Reading{Text: units.Share(value.Mean), Detail: units.Quantity(r.MeasuredClass(class).Aborted, "attempt", "attempts") + " aborted"}
}

func latencyReading(r *result.Result, class string, value result.Interval) Reading {
	text, unit, _ := strings.Cut(units.Time(int64(value.Mean)), " ")
	return Reading{Text: text, Unit: unit, Detail: "median: " + units.Time(r.MeasuredClass(class).Latency.P50NS)}
}

// starvedReading names the class that has the share. The runs choose their own lengths, so only a share can be compared.
func starvedReading(r *result.Result, class string, value result.Interval) Reading {
	out, m, of := Reading{Text: units.Share(value.Mean)}, plot.Starvation.In(class).By.Metric(), ""
	if m.OfWorstClass() {
		out.Worst = worstRequest(r)
		if worst := runset.WorstClass([]*result.Result{r}); worst != "" && r.HasClasses() {
			class, of = worst, " of class "+worst
		}
	}
	k := r.MeasuredClass(class)
	out.Detail = units.Count(k.Starved) + " of " + units.Quantity(k.Requests(), "transaction", "transactions") + of
	if slowest := runset.SlowestVictim(class, r); slowest > 0 {
		out.Detail += "; the slowest took " + units.Time(slowest)
	}
	if why := runtext.Hidden(m, r); why != "" {
		out.Detail += "; " + why
	}
	return out
}
