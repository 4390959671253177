package loadsearch

import (
	"fmt"
	"testing"
	"time"

	"interleave/reports/analysis/peakload"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

func measured(throughput float64, commits uint64, notes ...note.Kind) *result.Result {
	r := &result.Result{Spec: []byte(`{"clients":10}`), Verdict: result.VerdictOK, Throughput: throughput, Committed: commits, WindowNS: 1e9}
	for _, kind := range notes {
		r.NoteDetails = append(r.NoteDetails, result.Note{Kind: kind, Args: note.Args{Subject: "sequencer"}})
	}
	return r
}

func inBackoff(r *result.Result, percent time.Duration) *result.Result {
	r.Breakdown = result.Breakdown{wire.PartBackoff: percent, wire.PartNetwork: 100 - percent}
	return r
}

func TestThroughputAndItsError(t *testing.T) {
	of := func(results ...*result.Result) string {
		mean, stdErr := throughputOf(results)
		return fmt.Sprintf("%.0f±%.1f", mean, stdErr)
	}
	// A Poisson count of 100 has a deviation of 10%.
	r := measured(1000, 100)
	want(t, "1000±60.0 1000±34.6 1000±0.0", of(inBackoff(r, 19)), of(r, r, r), of(r, r, r, r))
	want(t, "1000±200.0 0±0.0", of(inBackoff(r, 20)), of(&result.Result{}))
	r.Confidence = result.Confidence{Batches: 20, Throughput: result.Interval{Half: 630}}
	want(t, "1000±300.0", of(r))
	r.Confidence.Throughput.Half = 400
	want(t, "1000±200.0", of(r))
	slow, fast := measured(100, 10_000), measured(500, 10_000)
	want(t, "300±200.0", of(slow, fast))
	slow.WindowNS *= 3
	want(t, "200±173.2", of(slow, fast)) // the variance is ¾ × 100² + ¼ × 300²
}

func TestEstimateOfALoad(t *testing.T) {
	of := func(results ...*result.Result) estimate { return estimateOf(&point{8, results}, nil) }
	e := of(measured(1, 10), inBackoff(measured(1, 20), 100))
	want(t, "8 2 30 0.5 true", e.load, e.seeds, e.commits, e.pressure, e.eligible())
	want(t, "false false false true", e.saturated, e.truncated, e.backingOff, of(inBackoff(measured(1, 1), 51)).backingOff)
	want(t, "true false", of(measured(1, 1, finding.ShortWindow)).truncated, of(measured(1, 1)).truncated)
	r := measured(1, 100, finding.CPUSaturated)
	r.Evidence().Backlog.Grows = true
	want(t, "unstable false true false", of(measured(1, 1), r).excluded, of(r).undecided, of(r).saturated, of(r).truncated)
	r.OldestNS = r.WindowNS
	want(t, "unstable true", of(r).excluded, of(r).undecided)
	r.Verdict = result.VerdictStalled
	want(t, "failed", of(measured(1, 1), r).excluded)
}

// The four runs have a mean of 100 and a standard error of 10. With three times the commits of a reported run, the
// margin is √(1+3) × 10, and the doubt is another 20.
func TestConditionHoldsByAMargin(t *testing.T) {
	under := func(text string, commits uint64, seeds int) string {
		condition, err := peakload.ParseCondition(text)
		if err != nil {
			t.Fatal(err)
		}
		low := measured(90, commits)
		e := estimateOf(&point{1, []*result.Result{low, low, low, measured(130, commits)}[:seeds]}, condition)
		return fmt.Sprint(e.eligible(), e.borderline)
	}
	for _, c := range [][2]string{
		{"< 59", "false false"},
		{"< 61", "false true"},
		{"< 119", "false true"},
		{"< 121", "true true"},
		{"< 139", "true true"},
		{"< 141", "true false"},
		{"> 81", "false true"},
		{"> 79 and throughput < 900", "true true"},
	} {
		want(t, c[0]+" "+c[1], c[0], under("throughput "+c[0], 13_500, 4))
	}
	// A reported run is at least as long as one of these, so the margin is at most √(1+4) × 10.
	want(t, "false true true true", under("throughput < 122", 1e6, 4), under("throughput < 123", 1e6, 4))
	want(t, "true true false false", under("throughput < 900", 1, 3), under("p99 < 1s", 0, 3))
}

func TestWhatLimitsAPeak(t *testing.T) {
	limit := func(results ...*result.Result) string {
		var p Peak
		for i, r := range results {
			p.curve = append(p.curve, &point{i + 1, []*result.Result{r}})
		}
		kind, resource := limitAt(p.curve, p.estimates(), 0)
		return string(kind) + "/" + resource
	}
	at := func(throughput float64, notes ...note.Kind) *result.Result {
		return measured(throughput, 1e6, notes...)
	}
	want(t, "stage/sequencer resource/sequencer", limit(at(100, finding.StageSaturated), at(100, finding.CPUSaturated)), limit(at(100, finding.ServiceSaturated)))
	want(t, "resource/cpu /", limit(at(100), at(91, finding.ShortWindow, finding.CPUSaturated), at(1)), limit(at(100), at(89, finding.CPUSaturated)))
	want(t, "contention/ /", limit(at(100), at(100), inBackoff(at(100), 20)), limit(inBackoff(at(100), 19)))
	want(t, "backoff/ contention/", limit(at(100), inBackoff(at(99), 60)), limit(at(100), inBackoff(at(97), 60)))
	stuck := at(100)
	stuck.Verdict = result.VerdictStalled
	want(t, "/", limit(at(100), stuck))
	stuck.Aborts = map[string]uint64{"deadlock": 1}
	want(t, "contention/", limit(at(100), stuck))
	want(t, "contention/", limit(at(100), inBackoff(stuck, 60)))
}
