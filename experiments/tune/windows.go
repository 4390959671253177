package tune

import (
	"math"
	"slices"
	"strconv"

	"interleave/experiments/internal/racing"
	"interleave/reports/analysis/metric"
	"interleave/sim/spec"
	"interleave/txnproto/engine/client"
)

const (
	// shortestWindow and longestWindow are multiples of the minimum of the automatic window.
	shortestWindow, longestWindow = 0.15, 2.5
	// windowLimit is the multiple up to which a search lengthens windows that prove too short.
	windowLimit = 10
	// leastRequestsPerClient bounds a screening window from below in a closed loop.
	leastRequestsPerClient = 8
)

// windows gives the runs of a search fixed measurement windows. They replace the automatic window, which takes up to
// twenty times its minimum under frequent retries.
type windows struct {
	racing.Lengths
	standard int // requests in a window of length 1; 0 if every run keeps the length that the user gave
	// If automatic is set, the user asked for an automatic window, and every stage after screening has one.
	automatic bool
	// If equal is set, the stability run of the winner also has a fixed window.
	equal bool
}

// newWindows returns the windows of the search that starts from r, a run of s.
func newWindows(s *spec.Spec, r *spec.Run, g *goal) windows {
	if !r.Length().ExtendsRequests() {
		return windows{}
	}
	// A total grows with the window, so totals are comparable only between windows of one length.
	if slices.ContainsFunc(g.metrics, func(m metric.Metric) bool { return m.Total }) {
		return windows{standard: int(float64(r.Requests) * longestWindow), equal: true}
	}
	w := windows{standard: r.Requests, automatic: s.GivenFor(r, "extend")}
	if !w.automatic {
		w.Longest, w.Limit = longestWindow, windowLimit
	}
	if s.GivenFor(r, "requests") || !suitsShortWindows(r, g) {
		return w
	}
	if w.Shortest = shortestWindow; r.Rate == 0 {
		w.Shortest = min(max(shortestWindow, float64(leastRequestsPerClient*r.Clients)/float64(r.Requests)), 1)
	}
	return w
}

// suitsShortWindows reports whether short windows can rank the configurations around r. They cannot if:
//
//   - The objective is anything but throughput or a typical latency. A tail has too few samples in a short window.
//   - A constraint is relative to the best value, which would be as noisy as the value that it bounds. The same holds
//     for the safeguard on lost requests, if requests can be given up.
//   - A metric belongs to a class, which may be too rare to appear in every short window.
//   - A metric is a percentile that a short window may leave undefined.
func suitsShortWindows(r *spec.Run, g *goal) bool {
	return slices.Contains([]string{"throughput", "mean", "p50"}, g.metrics[0].Short) &&
		g.references() == 0 && r.MaxAttempts == 0 && r.Retry != client.RetryRegistered && r.Deadline == "" &&
		!slices.ContainsFunc(g.metrics, func(m metric.Metric) bool { return m.Class != metric.All || m.NeedsHistogram() })
}

// apply sets the window of r, which is the run of t.
func (w *windows) apply(r *spec.Run, t racing.Trial) {
	if w.standard == 0 || w.automatic && t.Seed.Stage > racing.Screening {
		return
	}
	_ = r.Set("requests", strconv.Itoa(int(math.Round(float64(w.standard)*t.Length)))) // a valid count
	switch {
	case t.Seed.Stage != racing.Soak || w.equal:
	case r.Length().ExtendsWarmup():
		_ = r.Set("extend", "both") // a valid choice
	default:
		_ = r.Set("extend", "requests")
	}
}
