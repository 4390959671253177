package webwatch

import (
	"context"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webresult"
	"interleave/experiments/followup"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// transactionsInRow is the number of uncontended transactions that fit in a row of a card's timeline.
const transactionsInRow = 20

type runParams struct {
	Link string `json:"link"`
	Run  int    `json:"run"` // the index of a card
}

// An Outcome is what a card shows of its run. It does not depend on the other runs.
type Outcome struct {
	Readings []Reading          `json:"readings"` // one for each Metric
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
	// An exercise needs an unknown number of follow-up runs. Its progress is 1/2 after the first run, 2/3 after the second, and so on.
	finished := 0.0
	advance := func(fraction float64) {
		if o.link.Goal != "" {
			runs := finished + min(fraction, 1)
			fraction = runs / (runs + 1)
		}
		progress(fraction)
	}
	followUp := func(ctx context.Context, r spec.Run, options sim.Options) (*result.Result, error) {
		finished++
		options.Progress = func(done, total int64) { advance(stats.Ratio(done, total)) }
		return sim.Run(ctx, r, options)
	}
	recording, err := timelines.Record(ctx, o.runs, params.Run, o.link.During, transactionsInRow, advance)
	if err != nil {
		return nil, err
	}
	results, err := followup.ForBounds(o.link.Bounds(), o.runs[params.Run:params.Run+1], []*result.Result{recording.Result}, followup.InProcess(ctx, followUp))
	if err != nil {
		return nil, err
	}
	r := results[0]
	encoded, err := webresult.Encode(r)
	out := &Outcome{
		Readings: readingsOf(r, o.class()), Findings: findingsOf(r), Overhead: describeOverhead(r, recording.Waited), Failure: timelines.Failure(r),
		Timeline: recording.Segments(), Axis: axisOf(recording.Span()), Finished: Finished{encoded, recording.Span()},
	}
	if o.link.During != "" { // A phase has only the readings.
		const whole = " in the whole run"
		out.Overhead.Text += whole
		for i := range out.Findings {
			out.Findings[i].Title += whole
		}
	}
	return out, err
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

func describeOverhead(r *result.Result, waited timelines.Waited) Overhead {
	if r.Committed == 0 {
		return Overhead{Text: "No transaction committed"}
	}
	o := rank.NewVariant(r.Protocol(), rank.By{}, []*result.Result{r}).MainOverhead()
	if o.Share == 0 {
		return Overhead{Text: "Conflicts add little latency"}
	}
	part := map[wire.Part]string{wire.PartAdmission: "waits for admission", wire.PartBackoff: "backoff", wire.PartLostAttempts: "aborted attempts"}[o.Part]
	fraction := 1.0
	if o.Part == wire.PartLockWait {
		part, fraction = mainWait(r, waited)
	}
	return Overhead{units.Share(o.Share * fraction), "of latency is " + part}
}

// mainWait names the largest part of what a result counts as lock waits, and returns its fraction of them.
func mainWait(r *result.Result, w timelines.Waited) (name string, fraction float64) {
	epoch := stats.Ratio(w.Epoch, w.Epoch+w.Blockers+w.Unnamed)
	switch {
	case r.Unlogged(): // The replicas of a leaderless protocol order transactions by their dependencies.
		return "waits for dependencies", 1
	case w.Epoch > w.Blockers+w.Unnamed:
		return "waits for the end of an epoch", epoch
	case w.Unnamed > w.Blockers:
		return "waits for other transactions", 1 - epoch
	default:
		return "lock waits", 1 - epoch
	}
}
