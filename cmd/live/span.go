package live

import (
	"slices"
	"time"

	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim/event"
	"interleave/sim/spec"
)

const (
	// latenciesInSpan is the minimum number of uncontended transactions that fit in a row of a timeline.
	latenciesInSpan = 30
	// maxSpanRatio is the largest ratio between the spans of runs that share a time axis.
	maxSpanRatio = 5
	// idleSpan is the shortest span if clients pause between requests, so that the timeline is not empty.
	idleSpan = 200 * time.Millisecond
	// faultSpan is the shortest span if a run has faults, because an election takes a second or two.
	faultSpan = 2500 * time.Millisecond
	// maxAttempts bounds the memory that a recorder uses.
	maxAttempts = 50_000
)

// recorder keeps the first attempts after the minimum warm-up. It keeps more than the timeline shows, because the
// span depends on the result of the run.
type recorder struct{ timeline.Stretch }

func newRecorder(r *spec.Run) *recorder {
	from := event.Time(r.Warmup)
	return &recorder{timeline.Stretch{From: from, To: from.Add(r.MaxVirtualTime)}}
}

// Keep implements timeline.Keeper.
func (r *recorder) Keep(a *timeline.Attempt) {
	if len(r.Attempts) == maxAttempts {
		r.To = min(r.To, a.End)
	}
	r.Stretch.Keep(a)
}

// Enough implements timeline.Keeper. The run continues to its end.
func (*recorder) Enough(event.Time, event.Time) bool { return false }

// shorten discards the attempts that begin after the given span.
func (r *recorder) shorten(span time.Duration) {
	r.To = min(r.To, r.From.Add(span))
	r.Attempts = slices.DeleteFunc(r.Attempts, func(a *timeline.Attempt) bool { return a.Begin >= r.To })
}

func (r *recorder) span() time.Duration { return r.To.Sub(r.From) }

// spanOf returns the length of time that suits the timeline of a run: 1, 2 or 5 times a power of ten.
func spanOf(run *spec.Run, r *reports.Result) time.Duration {
	var latency time.Duration // of the fastest class
	for _, class := range r.Classes {
		if s := class.Starvation; s != nil && s.Threshold != nil && s.Threshold.UncontendedNS > 0 {
			if own := time.Duration(s.Threshold.UncontendedNS); latency == 0 || own < latency {
				latency = own
			}
		}
	}
	if latency == 0 && r.Throughput > 0 { // The run had no pilot; by Little's law, this is the time per request.
		latency = time.Duration(float64(run.Clients) / r.Throughput * float64(time.Second))
	}
	minSpan := latenciesInSpan * latency
	if latency == 0 || run.Rate > 0 || run.Changes("think") {
		minSpan = max(minSpan, idleSpan)
	}
	for unit := time.Microsecond; ; unit *= 10 {
		for _, n := range []time.Duration{1, 2, 5} {
			if n*unit >= minSpan {
				return n * unit
			}
		}
	}
}

// alignSpans gives the timelines the shortest of their spans, unless that would show too little of a slow run. No
// span extends beyond the measurement.
func alignSpans(runs []played, results []*reports.Result) {
	shortest, longest, window := runs[0].span(), runs[0].span(), time.Duration(1)
	for i := range runs {
		shortest, longest = min(shortest, runs[i].span()), max(longest, runs[i].span())
		window = max(window, time.Duration(results[i].WindowNS))
	}
	for i := range runs {
		if longest <= maxSpanRatio*shortest {
			runs[i].shorten(min(shortest, window))
		} else {
			runs[i].shorten(max(time.Duration(results[i].WindowNS), 1))
		}
	}
}
