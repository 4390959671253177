package result

import (
	"fmt"
	"slices"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
)

// LacksHistograms reports whether the run is from before version 0.7, and so has requests but no histogram of them.
// Its only percentiles are those of Latency.
func (r *Result) LacksHistograms() bool {
	return len(r.Classes) == 0 || slices.ContainsFunc(r.Classes, func(k Class) bool {
		return k.Committed > 0 && k.LatencyHistogram == "" || k.Unfinished > 0 && k.UnfinishedHistogram == ""
	})
}

// definePercentile returns the metric of a percentile that is read from the histograms.
func definePercentile(p float64) Definition {
	value := func(r *Result, k *Class) float64 {
		// The last bucket ends above the maximum, which is known exactly.
		committed, _ := r.Histograms(k)
		return float64(min(committed.At(p), k.Latency.MaxNS))
	}
	present := func(r *Result, k *Class) bool { return k.Committed >= percentile.MinSamples(p) && !r.LacksHistograms() }
	return Definition{Metric: metric.Percentile(p), source: ofClassIn(value).onlyIf(present)}
}

// Histograms returns the latencies of the committed requests of k, and the ages of its unfinished ones. Those of all requests
// are not stored, but merged from those of the classes.
func (r *Result) Histograms(k *Class) (committed, unfinished percentile.Histogram) {
	return r.merged(k, func(k *Class) string { return k.LatencyHistogram }), r.unfinishedAges(k)
}

func (r *Result) unfinishedAges(k *Class) percentile.Histogram {
	return r.merged(k, func(k *Class) string { return k.UnfinishedHistogram })
}

// merged decodes one histogram of k.
func (r *Result) merged(k *Class, stored func(*Class) string) percentile.Histogram {
	classes := []Class{*k}
	if k.Name == metric.All {
		classes = r.Classes
	}
	parts := make([]percentile.Histogram, len(classes))
	for i := range classes {
		parts[i], _ = percentile.Decode(stored(&classes[i])) // ReadJSON has checked the histograms.
	}
	return percentile.Merge(parts...)
}

// checkHistograms rejects a histogram that is malformed, or that contradicts the other fields of its class.
func (r *Result) checkHistograms() error {
	classes := slices.Concat(r.Classes, r.groups())
	if !slices.ContainsFunc(classes, func(k Class) bool { return k.LatencyHistogram != "" || k.UnfinishedHistogram != "" }) {
		return nil // a result before version 0.7
	}
	for i := range classes {
		k := &classes[i]
		if err := checkHistogram(k.LatencyHistogram, k.Committed, min(k.Latency.MaxNS, percentile.MaxLatency), k.Latency.MaxNS); err != nil {
			return fmt.Errorf("latency_histogram of class %q is damaged: %w", k.Name, err)
		}
		if err := checkHistogram(k.UnfinishedHistogram, k.Unfinished, 0, r.OldestNS); err != nil {
			return fmt.Errorf("unfinished_histogram of class %q is damaged: %w", k.Name, err)
		}
	}
	return nil
}

// checkHistogram requires so many requests, the longest of which took between least and most.
func checkHistogram(text string, requests uint64, least, most int64) error {
	switch h, err := percentile.Decode(text); {
	case err != nil:
		return err
	case h.Count() != requests:
		return fmt.Errorf("it counts %d requests: want %d", h.Count(), requests)
	case h.At(100) < least:
		return fmt.Errorf("it ends at %d ns: want at least %d", h.At(100), least)
	case h.At(100) > percentile.Of(max(most, 0)).At(100):
		return fmt.Errorf("it ends at %d ns: want at most %d", h.At(100), most)
	default:
		return nil
	}
}

// LowerBounds says which percentiles of Result.Latency may be below their true values. A simulation measures all of them exactly.
type LowerBounds struct{ P90, P99, P999 bool }

// LowerBounds returns the percentiles of the run's latency that are only lower bounds.
func (r *Result) LowerBounds() LowerBounds { return r.lowerBounds }
