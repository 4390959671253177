package caveat

import (
	"math"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
)

// lostBeforeDeadline is like lost, without the requests that are shed under load.
func lostBeforeDeadline(_ *result.Result, k *result.Class) (part, whole uint64) {
	return k.GivenUp - k.Abandoned(), ended(k)
}

// longerDeadline finds out whether s owes a lead in m to commits that would have missed the deadlines of its rival.
func (s Side) longerDeadline(m metric.Metric, rival Side) finding.Caveats {
	own, _ := metric.Mean(m, s.Runs)
	other, _ := metric.Mean(m, rival.Runs)
	lead := other - own
	if m.Name == metric.Goodput {
		lead = stats.Ratio(own-other, own)
	}
	group := ""
	if s.Runs[0].Class(m.Class) != nil && m.Class != metric.All {
		group = m.Class
	}
	spared := s.share(group, func(r *result.Result, all *result.Class) (part, whole uint64) {
		for i := range r.Classes {
			if k := &r.Classes[i]; group == "" || k.Name == group {
				part += commitsBetween(k, deadlineOf(rival.Runs[0].Class(k.Name)), deadlineOf(k))
			}
		}
		return part, all.Committed
	}).value()
	if lead <= 0 || spared <= max(lead-runset.MaxExtraLoss, runset.MaxExtraLoss) {
		return nil
	}
	return finding.Caveats{{Kind: finding.LongerDeadline, Side: s.Name, Rival: rival.Name, Group: group, Value: spared}}
}

// deadlineOf returns a time that no request reaches if the class is absent or has no deadline.
func deadlineOf(k *result.Class) int64 {
	if k == nil || k.Misses == nil || k.Misses.DeadlineNS == 0 {
		return math.MaxInt64
	}
	return k.Misses.DeadlineNS
}

func commitsBetween(k *result.Class, fromNS, toNS int64) (n uint64) {
	if fromNS >= toNS {
		return 0 // Most sides have the same deadline, and a histogram is slow to decode.
	}
	latencies, _ := percentile.Decode(k.LatencyHistogram) // ReadJSON has checked it
	for _, b := range latencies {
		if fromNS <= b.Max() && b.Max() < toNS {
			n += b.Count
		}
	}
	return n
}
