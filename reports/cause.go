package reports

import (
	"slices"
	"strings"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/reports/internal/label"
	"interleave/txnproto/wire"
)

// minCause is the share of what was added to the latency that a part of it must have to be
// named, minAbortCause the share of all attempts by which an abort reason must have grown.
const (
	minCause      = 0.15
	minAbortCause = 0.02
)

// cause says what new runs spend more time on than old ones, and why more of their attempts
// are aborted: a slower lock table and another choice of victims both cost throughput, and
// differ in this.
func cause(old, new *Entry) string {
	was, is := old.Parts(), new.Parts()
	more := is.Sum() - was.Sum()
	type part struct {
		name string
		more time.Duration
	}
	var parts []part
	for p := range wire.NumParts {
		if grown := is[p] - was[p]; more > 0 && float64(grown) >= minCause*float64(more) {
			parts = append(parts, part{label.Part(p), grown})
		}
	}
	slices.SortStableFunc(parts, func(a, b part) int { return int(b.more - a.more) })
	var b strings.Builder
	if len(parts) > 0 && old.Committed() > 0 {
		b.WriteString("Mean latency +" + formatTime(int64(more)) + ":")
		for i, p := range parts {
			b.WriteString([]string{" ", ", "}[min(i, 1)] + p.name + " +" + formatTime(int64(p.more)))
		}
		b.WriteString(".")
	}
	for _, r := range ReasonsIn(new.Runs) {
		if was, is := old.Aborted(r), new.Aborted(r); is-was >= minAbortCause {
			b.WriteString("\nAbort rate (" + r + "): " + formatShare(was) + " → " + formatShare(is) + ".")
		}
	}
	if was, is := old.mostAttempts(), new.mostAttempts(); is >= was*5/4 && is > was+1 {
		b.WriteString("\nAttempts per request (p99): " + formatCount(uint64(was)) + " → " + formatCount(uint64(is)) + ".")
	}
	return strings.TrimSpace(b.String())
}

// mostAttempts is the 99th percentile of attempts a request, in the middle of all seeds.
func (e *Entry) mostAttempts() float64 {
	var all []float64
	for _, r := range e.Runs {
		all = append(all, float64(r.Attempts.P99))
	}
	return stats.Median(all)
}
