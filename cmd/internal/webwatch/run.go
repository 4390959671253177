package webwatch

import (
	"context"
	"strings"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webresult"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/steady"
	"interleave/internal/base/units"
	"interleave/internal/render/runtext"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// transactionsInRow is the number of uncontended transactions that fit in a row of a card's timeline.
const transactionsInRow = 20

type runParams struct {
	Link string `json:"link"`
	Run  int    `json:"run"` // the index of a card
}

// An Outcome is what a card shows of its run. It does not depend on the other runs.
type Outcome struct {
	Readings []Reading          `json:"readings"` // one for each of the four metrics
	Findings []Finding          `json:"findings"`
	Overhead Overhead           `json:"overhead"`
	Failure  string             `json:"failure"`
	Timeline timelines.Segments `json:"timeline"`
	Axis     Axis               `json:"axis"`
	Finished Finished           `json:"finished"`
}

// Finished is the part of an Outcome that the page passes on to watch.summarize.
type Finished struct {
	Result string        `json:"result"` // see package webresult
	Span   time.Duration `json:"span"`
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

// Overhead is the dominant part of latency, as a sentence that begins with Share.
type Overhead struct {
	Share string `json:"share"` // "" if conflicts are negligible
	Text  string `json:"text"`
}

func run(ctx context.Context, params runParams, progress webapi.Progress) (*Outcome, error) {
	o, err := openRun(params.Link, params.Run)
	if err != nil {
		return nil, err
	}
	recording, err := timelines.Record(ctx, o.runs, params.Run, transactionsInRow, progress)
	if err != nil {
		return nil, err
	}
	r := recording.Result
	encoded, err := webresult.Encode(r)
	return &Outcome{
		Readings: readingsOf(r), Findings: findingsOf(r), Overhead: describeOverhead(r), Failure: timelines.Failure(r),
		Timeline: recording.Segments(), Axis: axisOf(recording.Span()), Finished: Finished{encoded, recording.Span()},
	}, err
}

type previewParams struct {
	runParams
	Span time.Duration `json:"span"` // of the timeline
}

// preview returns the timeline of a run, which takes a small part of the time that its metrics take.
func preview(ctx context.Context, params previewParams, _ webapi.Progress) (*timelines.Segments, error) {
	o, err := openRun(params.Link, params.Run)
	if err != nil {
		return nil, err
	}
	recording, err := timelines.Replay(ctx, &o.runs[params.Run], o.runs[params.Run].Warmup, params.Span)
	if err != nil {
		return nil, err
	}
	return new(recording.Segments()), nil
}

// readingsOf returns throughput, abort rate, p99 latency and starvation.
func readingsOf(r *result.Result) []Reading {
	undefined := Reading{Text: "–", Detail: "No request finished."}
	throughput := Reading{Value: r.Throughput, Text: units.Rate(r.Throughput), Unit: "txn/s"}
	if i := r.Confidence.Throughput; i.Known() {
		throughput.Detail = "95% confidence interval: ±" + units.Rate(i.Half) + " txn/s"
	}
	if steady.Of(r).NotSteady() {
		throughput.Text, throughput.Detail = reports.Doubt+throughput.Text, "The run is too short, or not in steady state."
	}
	aborts, p99 := undefined, undefined
	if attempts := r.FinishedAttempts(); attempts > 0 {
		aborts = Reading{Value: r.AbortRatio, Text: units.Share(r.AbortRatio), Detail: units.Quantity(r.AbortedAttempts, "attempt", "attempts") + " aborted"}
	}
	if r.Committed > 0 {
		p99 = Reading{Value: float64(r.Latency.P99NS), Detail: "median: " + units.Time(r.Latency.P50NS)}
		p99.Text, p99.Unit, _ = strings.Cut(units.Time(r.Latency.P99NS), " ")
	}
	return []Reading{throughput, aborts, p99, starvedReading(r)}
}

// starvedReading returns the starved share by which r is ranked. The runs choose their own lengths, so only a share can be
// compared.
func starvedReading(r *result.Result) Reading {
	runs := []*result.Result{r}
	if runset.StarvedUndefined(metric.All, r) {
		return Reading{Text: "–", Detail: "The run is too short for transactions to starve."}
	}
	class, of := metric.All, ""
	if worst := runset.WorstClass(runs); worst != "" && rank.ByStarved.For(runs) == rank.ByWorstClass {
		class, of = worst, " of class "+worst
	}
	k, share := r.MeasuredClass(class), result.StarvedMetric.Value(r, class)
	detail := units.Count(k.Starved) + " of " + units.Quantity(k.Requests(), "transaction", "transactions") + of
	if slowest := runset.SlowestVictim(class, r); slowest > 0 {
		detail += "; the slowest took " + units.Time(slowest)
	}
	if r.Overloaded {
		detail += "; " + runtext.Overload(r)
	}
	return Reading{Value: share, Text: units.Share(share), Detail: detail, Worst: worstRequest(r)}
}

func describeOverhead(r *result.Result) Overhead {
	if r.Committed == 0 {
		return Overhead{Text: "No transaction committed"}
	}
	o := rank.NewVariant(r.Protocol(), rank.By{}, []*result.Result{r}).MainOverhead()
	if o.Share == 0 {
		return Overhead{Text: "Conflicts add little latency"}
	}
	part := map[wire.Part]string{wire.PartLockWait: "lock waits", wire.PartBackoff: "backoff", wire.PartLostAttempts: "aborted attempts"}[o.Part]
	return Overhead{units.Share(o.Share), "of latency is " + part}
}
