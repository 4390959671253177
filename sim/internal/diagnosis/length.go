package diagnosis

import (
	"cmp"
	"strconv"
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// noteRunLength has package steady decide whether the run is in steady state. It also notes the other limits that were
// too small for the run's requests, such as the maximum backoff.
func (r *run) noteRunLength() {
	res := r.result
	finished := steady.Finished{
		Plan: r.Plan, Snapshot: r.Snapshot, Gap: max(r.Window.SlowestUncontended, r.Settings.Think.Mean()),
		Disturbed: r.Window.Finite || len(r.Faults.Log) > 0 || res.Resources.LeaderlessNS > 0 || res.Resources.Elections > 0,
	}
	if r.Settings.Rate > 0 {
		finished.Gap = max(finished.Gap, time.Duration(float64(time.Second)/r.Settings.Rate))
	}
	finished.FallingBehind = r.fallingBehind()
	finished.Assess(res)
	if n := r.result.TurnedAway; n > 0 {
		r.note(finding.ArrivalsRejected, note.Args{
			Count: n, Share: float64(n) / float64(n+res.Requests()-res.Unfinished), Setting: "max-open", Value: strconv.Itoa(r.Settings.MaxOpen),
		})
	}
	if r.Window.SlowestUncontended == 0 && r.Settings.StarvationAfter == 0 && r.result.Latency.MaxNS > 0 {
		typical := time.Duration(cmp.Or(r.result.Latency.P50NS, r.result.Latency.MeanNS, r.result.Latency.MaxNS))
		r.note(finding.NoStarvationThreshold, note.Args{Changes: note.Changes{}.Set("starvation-after", oneDigit(metric.StarvationFactor*typical))})
	}
	finished.AssessPrecision(res)
	r.noteCappedBackoff()
}
